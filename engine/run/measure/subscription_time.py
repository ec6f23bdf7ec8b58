"""Adds up how long the subscriptions of a run have lasted."""

from collections import Counter
from math import fsum

from engine.commands.node_registry import NodeRegistry
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.run.state import RunState


def subscription_seconds(run: RunState, begin_s: float | None = None) -> float:
    """Return the sum of the durations of all subscriptions since `begin_s`, by default since the warm-up, in seconds.

    Nodes renew the subscriptions of many others in one message. So each subscription gets an equal share of all
    messages about subscriptions, for as long as it lasts. It does not count while its node is off or removed.
    """
    begin_s = run.scenario.warmup_s if begin_s is None else begin_s
    registry, changes_s = NodeRegistry(run.schedule.registry.network), []
    held = Counter[str]()  # the number of subscriptions by node
    for index in run.applied:
        # The schedule has the document's commands with the nodes that their selections have chosen.
        command, change = run.executed_command(index).ordinary_command(), 0
        if isinstance(command, Subscribe | Unsubscribe):
            subscribers = registry.subscribers.setdefault(command.subject, {})
            before = len(subscribers)
            command.follow(registry)
            change = len(subscribers) - before  # a failed node ignores requests
            held[command.node] += change
        elif command.outage and command.outage.of == "nodes":
            targets = run.schedule.targets[index]
            nodes = {node for (node,) in targets}
            before = sum(held[node] for node in nodes & registry.failed)
            command.outage.record(targets, registry)
            change = before - sum(held[node] for node in nodes & registry.failed)
        if change:
            changes_s.append(change * max(0.0, run.now - max(command.t, begin_s)))
    return fsum(changes_s)

"""Adds up how long the subscriptions of a run have lasted."""

from math import fsum

from engine.commands.node_registry import NodeRegistry
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.run.state import RunState


def subscription_seconds(run: RunState, begin_s: float | None = None) -> float:
    """Return the sum of the durations of all subscriptions since `begin_s`, by default since the warm-up, in seconds.

    Nodes renew the subscriptions of many others in one message. So each subscription gets an equal share of all
    messages about subscriptions, for as long as it lasts.
    """
    begin_s = run.scenario.warmup_s if begin_s is None else begin_s
    registry, changes_s = NodeRegistry(run.schedule.registry.network), []
    for index in run.applied:
        # The schedule has the document's commands with the nodes that their selections have chosen.
        command = run._executed(index)
        if isinstance(command, Subscribe | Unsubscribe):
            subscribers = registry.subscribers.setdefault(command.subject, {})
            before = len(subscribers)
            command.follow(registry)
            changes_s.append((len(subscribers) - before) * max(0.0, run.now - max(command.t, begin_s)))
        else:
            command.follow(registry)  # a failed node ignores requests
    return fsum(changes_s)

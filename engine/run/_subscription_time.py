"""Adds up how long the subscriptions of a run have lasted."""

from engine.commands.node_registry import NodeRegistry
from engine.commands.publish import Publish
from engine.run.state import RunState


def subscription_seconds(run: RunState, begin_s: float | None = None) -> float:
    """Return the sum of the durations of all subscriptions since `begin_s`, by default since the warm-up, in seconds.

    Nodes renew the subscriptions of many others in one message. So each subscription gets an equal share of all
    messages about subscriptions, for as long as it lasts.
    """
    registry, total, subscriptions = NodeRegistry(run.schedule.registry.network), 0.0, 0
    counted_s = run.scenario.warmup_s if begin_s is None else begin_s
    for index in run.applied:
        _, command = run.event(index)
        if not isinstance(command, Publish):
            total += subscriptions * max(0.0, command.t - counted_s)
            counted_s = max(counted_s, command.t)
            command.follow(registry)
            subscriptions = sum(map(len, registry.subscribers.values()))
    return total + subscriptions * max(0.0, run.now - counted_s)

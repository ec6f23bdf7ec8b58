"""Decides whether faults go on at a given time, so that a run which ends then has no healing time."""

from collections.abc import Iterable

from engine.commands.command import Command
from engine.commands.losses import LossBurst
from engine.commands.storm import Storm

LASTING = ("storm", "loss-burst")
"""The names of the commands that cause faults for a while."""


def lasting_until_s(events: Iterable[Command], t: float, traffic_s: tuple[float, float]) -> float | None:
    """Return the end of the fault storms and loss bursts that last at time t, including their last instant, or None.

    `traffic_s` has the start of the traffic and the end of the run.
    """
    spans = (span for event in events if event.do in LASTING and (span := _span(event, traffic_s)))
    return max((end for begin, end in spans if begin <= t and round(t, 9) <= round(end, 9)), default=None)


def _span(event: Command, traffic_s: tuple[float, float]) -> tuple[float, float] | None:
    """Return when a command begins and ceases to cause faults. A change of subscriptions is no fault."""
    if isinstance(event, Storm) and event.rates.keys() - {"churn_per_s"}:
        return event.span(traffic_s)
    return (event.t, event.t + event.duration_s) if isinstance(event, LossBurst) and event.loss else None

"""Decides whether faults go on at a given time, so that a run which ends then has no healing time."""

from collections.abc import Iterable, Sequence

from engine.commands.command import Command
from engine.commands.losses import LossBurst
from engine.commands.storm import Storm
from engine.commands.subscribe import Subscribe, Unsubscribe

LASTING = ("storm", "loss-burst")
"""The names of the commands that cause faults for a while."""


def faults_last(events: Sequence[Command], t: float, traffic_s: tuple[float, float]) -> bool:
    """Return whether a storm or a loss burst lasts at time t, or a command causes a fault at this instant.

    Only the scenario's commands count, so that a sweep can tell without a run. A change by a trace, or a repair after a
    storm, counts like one just before t. For `traffic_s`, see `lasting_until_s`.
    """
    return lasting_until_s(events, t, traffic_s) is not None or any(
        0 < x.t == t and x.disturbs and not isinstance(x, Subscribe | Unsubscribe) for x in events
    )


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

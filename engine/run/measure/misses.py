"""Counts the deliveries that a command has cost. The story, the chart and the comparison show this count.

`engine.run.records.charges` says which deliveries belong to a command, and `delivery_states` which of them are missed.
A delivery that is still on its way or kept is pending, so the count of a fault never includes one that arrives later.
The report counts by the same rule, but once the copies have come to rest (`books`).
"""

from collections.abc import Iterable, Sequence
from math import inf, nextafter
from typing import Annotated, NotRequired, TypedDict

from pydantic import Field, with_config

from engine.run.measure import delivery_states
from engine.run.measure.healing_warnings import is_repair, is_written
from engine.run.records.charges import Charged, charges
from engine.run.records.deliveries import made_between
from engine.run.records.recoveries import Recovery
from engine.run.state import RunState

RECENT_S = 60.0
"""The window of `recent_misses`, before a slow radio stretches it. The timeline's delivery ratio has the same window."""


@with_config(extra="forbid")
class DeliveryTally(TypedDict):
    """Expected deliveries by their state."""

    expected: int
    arrived: int
    missed: int
    pending: Annotated[int, Field(description="on their way, or kept")]


@with_config(extra="forbid")
class MissedPublication(TypedDict):
    """A publication that a subscriber has missed. A miss is dated by the time of its publication."""

    number: int
    t: float


@with_config(extra="forbid")
class FaultMisses(TypedDict):
    """The deliveries that the latest fault or repair has cost so far, or else the start-up."""

    total: Annotated[
        DeliveryTally,
        Field(description="in flight at the command, or published from then until all layers recovered"),
    ]
    earlier: Annotated[
        DeliveryTally, Field(description="the part of `total` that was in flight at the command")
    ]
    last_earlier: Annotated[MissedPublication | None, Field(description="the latest miss in `earlier`")]
    later: Annotated[int, Field(description="the misses of later publications, which are not in `total`")]
    last: Annotated[MissedPublication | None, Field(description="the latest miss in `total` or `later`")]
    is_repair: NotRequired[
        Annotated[
            bool,
            Field(
                description="the command has ended a fault; all steps of a fault storm count as faults",
                json_schema_extra={"x-optional": True},
            ),
        ]
    ]


def tally_now(run: RunState, pairs: Iterable[Charged]) -> DeliveryTally:
    """Count these deliveries by their state at the run's present time."""
    total = DeliveryTally(expected=0, arrived=0, missed=0, pending=0)
    for p, subscribers in pairs:
        missing = subscribers.difference(p.delivered)
        waiting = len(missing.intersection(delivery_states.pending(run, p))) if missing else 0
        total["expected"] += len(subscribers)
        total["arrived"] += len(subscribers) - len(missing)
        total["missed"] += len(missing) - waiting
        total["pending"] += waiting
    return total


def misses_of(run: RunState) -> FaultMisses:
    """Return what the latest fault has cost until the run's present time."""
    return _misses(run, run.recoveries.last_fault)


def subscription_misses_of(run: RunState) -> FaultMisses | None:
    """Return the same for a change of subscriptions, if that has opened the latest episode."""
    last = run.recoveries.last
    if last.kind != "subscription":
        return None
    return _misses(run, last)


def recent_misses(run: RunState) -> int:
    """Count the missed deliveries of the last minute's publications, whatever has caused them."""
    since_s = nextafter(run.now - RECENT_S * run.scenario.radio.time_scale, inf)
    return tally_now(run, ((p, p.expected) for p in made_between(run.publications, since_s)))["missed"]


def has_misses(run: RunState) -> bool:
    """Return whether a delivery has been missed since the warm-up, so that the accounts have a cause to show."""
    counted = made_between(run.publications, run.scenario.warmup_s)
    return any(p.missing() and delivery_states.missed(run, p) for p in counted)


def _misses(run: RunState, episode: Recovery) -> FaultMisses:
    _, made, pairs = charges(run.recoveries.all, run.protocol, run.publications, episode.t)[0]
    earlier = [pair for pair in pairs if pair[0].t < episode.t]
    # A long run has many later publications, and most of them have reached everybody.
    after = run.publications[made[-1].number :] if made else made_between(run.publications, episode.t)
    later = [(p, p.expected) for p in after if p.missing()]
    misses = FaultMisses(
        total=tally_now(run, pairs),
        earlier=tally_now(run, earlier),
        last_earlier=_last_missed(run, earlier),
        later=tally_now(run, later)["missed"],
        last=_last_missed(run, pairs + later),
    )
    if is_repair(episode) and (is_written(episode) or "loss-burst-over" in episode.caused_by):
        misses["is_repair"] = True
    return misses


def _last_missed(run: RunState, pairs: Sequence[Charged]) -> MissedPublication | None:
    found = (p for p, subscribers in reversed(pairs) if subscribers & delivery_states.missed(run, p))
    return next((MissedPublication(number=p.number, t=p.t) for p in found), None)

"""Counts the deliveries that a fault has cost. The story, the chart and the comparison show this count.

`engine.run.records.healing` says which deliveries a fault concerns, and `delivery_states` which of them are missed.
A delivery that is still on its way or kept is pending, so the count of a fault never includes one that arrives later.
The report counts by the same rule, but for the last fault that did harm, and once the copies have come to rest (`books`).
"""

from collections.abc import Iterable, Sequence
from math import inf, nextafter
from typing import Annotated, TypedDict

from pydantic import Field, with_config

from engine.run.measure import delivery_states
from engine.run.records.deliveries import Publication, made_between
from engine.run.records.healing import affected, since_fault
from engine.run.records.recoveries import Recovery
from engine.run.state import RunState

RECENT_S = 60.0
"""The window of `recent_misses`, before a slow radio stretches it. The timeline's delivery ratio has the same window."""

Concerned = tuple[Publication, set[int]]
"""A publication, and those of its expected subscribers that count."""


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
    """The deliveries that the latest fault has cost so far, or else the start-up."""

    total: Annotated[
        DeliveryTally,
        Field(
            description="in flight at the fault, in the outage that it ends, and until all layers recovered"
        ),
    ]
    earlier: Annotated[
        DeliveryTally, Field(description="the part of `total` that was published before the fault")
    ]
    last_earlier: Annotated[MissedPublication | None, Field(description="the latest miss in `earlier`")]
    later: Annotated[int, Field(description="the misses of later publications, which are not in `total`")]
    last: Annotated[MissedPublication | None, Field(description="the latest miss in `total` or `later`")]


def concerned_by(run: RunState, k: int) -> list[Concerned]:
    """Return the deliveries that count for episode k of `Recoveries.of_faults`, in order of publication."""
    episodes = run.recoveries.of_faults
    next_fault_s = episodes[k + 1].t if k + 1 < len(episodes) else inf
    return affected(since_fault(episodes[: k + 1], k), run.protocol, run.publications, next_fault_s)


def tally_now(run: RunState, pairs: Iterable[Concerned]) -> DeliveryTally:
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
    return _misses(run, run.recoveries.last_fault, concerned_by(run, len(run.recoveries.of_faults) - 1))


def subscription_misses_of(run: RunState) -> FaultMisses | None:
    """Return the same for a change of subscriptions, if that has opened the latest episode."""
    last = run.recoveries.last
    if last.kind != "subscription":
        return None
    return _misses(run, last, affected([last], run.protocol, run.publications))


def recent_misses(run: RunState) -> int:
    """Count the missed deliveries of the last minute's publications, whatever has caused them."""
    since_s = nextafter(run.now - RECENT_S * run.scenario.radio.time_scale, inf)
    return tally_now(run, ((p, p.expected) for p in made_between(run.publications, since_s)))["missed"]


def _misses(run: RunState, episode: Recovery, pairs: list[Concerned]) -> FaultMisses:
    earlier = [pair for pair in pairs if pair[0].t < episode.t]
    healed_s = episode.end if episode.end is not None and episode.is_judged(run.protocol) else inf
    # A long run has many such publications, and most of them have reached everybody.
    later = [(p, p.expected) for p in made_between(run.publications, healed_s) if p.missing()]
    return FaultMisses(
        total=tally_now(run, pairs),
        earlier=tally_now(run, earlier),
        last_earlier=_last_missed(run, earlier),
        later=tally_now(run, later)["missed"],
        last=_last_missed(run, pairs + later),
    )


def _last_missed(run: RunState, pairs: Sequence[Concerned]) -> MissedPublication | None:
    found = (p for p, subscribers in reversed(pairs) if subscribers & delivery_states.missed(run, p))
    return next((MissedPublication(number=p.number, t=p.t) for p in found), None)

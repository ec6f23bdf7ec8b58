"""Determines the reach of runs that are still going on, for the rule in `engine.run.measure.reach`.

Under traffic, some deliveries are always on their way. Counting them as missed would make stars flicker, and counting them
as received would reward a protocol that never delivers them. The reach therefore covers only the *settled* publications,
which are those before the first recent publication that a subscriber in any of the runs still waits for. The cut is a time,
because a choice by outcome would favour whichever outcome is known sooner.

Totals such as bytes cover all publications, so the deliveries that a run still awaits count as `Reach.postponed`.

Nodes that choose their links begin without any, so a run gets no star for its few links while it is still starting up.
"""

from collections.abc import Sequence
from math import inf
from typing import NamedTuple

from engine.core.declare import NONE
from engine.run.measure.delivery_states import pending
from engine.run.measure.live_metric_types import SettledDeliveries
from engine.run.measure.metrics import LATE_S
from engine.run.measure.reach import Reach, Standing, connected_share, recovery_standings, standings
from engine.run.records.deliveries import made_between, received_since, tally
from engine.run.state import RunState

PATIENCE_S = 30.0
"""A publication is recent for this long (longer on LoRa). After that, only the deliveries that have arrived count."""


class LiveStanding(NamedTuple):
    """The arguments of `standing_for` for a compared run, and the deliveries that they are based on."""

    usual: Standing
    of_recovery: Standing | None
    settled: SettledDeliveries


def live_standings(runs: Sequence[RunState]) -> list[LiveStanding]:
    """Return the standing of each of these runs at the same simulated time."""
    until_s = min(map(_unsettled_from_s, runs))
    reaches, counts = zip(*(_reach(run, until_s) for run in runs), strict=True)
    if have_other_starts(runs):  # a run whose traffic has yet to start has not failed to reach anybody
        reaches = tuple(x if x.deliveries else Reach() for x in reaches)
    with_nodes = [x._replace(connected=connected_now(run)) for x, run in zip(reaches, runs, strict=True)]
    of_recovery = recovery_standings(with_nodes) or standings(with_nodes)
    return [
        LiveStanding(usual, None if _is_starting(run) else of_nodes, settled)
        for run, usual, of_nodes, settled in zip(runs, standings(reaches), of_recovery, counts, strict=True)
    ]


def have_other_starts(runs: Sequence[RunState]) -> bool:
    """Return whether the traffic starts at different times, as it may on different radios, so that publications differ."""
    return len({run.scenario.workload.start_s for run in runs if run.scenario.workload}) > 1


def connected_now(run: RunState) -> float | None:
    """Return the share of the pairs of working nodes, except clients, that are connected; None without judges."""
    if not run.layers:
        return None
    simulation = run.simulation
    parts = enumerate(simulation.trees().part)
    return connected_share(part for v, part in parts if part != NONE and not simulation.is_client(v))


def _is_starting(run: RunState) -> bool:
    recovery = run.recoveries.last_fault
    return recovery.kind == "start" and recovery.end is None


def _unsettled_from_s(run: RunState) -> float:
    """Return the time of the first recent publication that is on its way or kept for a subscriber, or infinity."""
    recent = made_between(run.publications, max(run.scenario.warmup_s, run.now - run.scaled_time(PATIENCE_S)))
    return next((p.t for p in recent if pending(run, p)), inf)


def _reach(run: RunState, until_s: float) -> tuple[Reach, SettledDeliveries]:
    """Return the reach and the deliveries of the publications between the warm-up and `until_s`."""
    published = made_between(run.publications, run.scenario.warmup_s)
    total, settled = tally(published), tally(made_between(published, run.scenario.warmup_s, until_s))
    share = Reach.of(settled["received"], settled["subscribed"], settled["expected"]).share
    waiting = [p.t for p in published for _ in pending(run, p)]
    # A rival that holds publications back delays the cut. That must not hide this run's later missed deliveries.
    if share is not None:
        share = min(share, (total["received"] + len(waiting)) / total["subscribed"])
    # Traffic always has some deliveries in flight, so they count as postponed only once any of them is late.
    received = total["received"] + len(waiting) * (
        min(waiting, default=inf) < run.now - run.scaled_time(LATE_S)
    )
    timing = received_since(run.publications, run.scenario.warmup_s)
    # Who subscribes and who is reachable is known as soon as a publication is made.
    return Reach.of(received, total["subscribed"], total["expected"], *timing)._replace(share=share), {
        "publications": settled["publications"],
        "expected": settled["expected"],
        "delivered": settled["delivered"],
        "subscribed": settled["subscribed"],
        "received": settled["received"],
    }

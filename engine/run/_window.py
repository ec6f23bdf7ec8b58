"""Measures a run over a window of time: after its warm-up, or in one interval of a time series.

The engines' counters run from the start and are never reset, so a window cannot change a run or its digest. A *reading*
is a copy of all counters, and the counts of a window are the difference between two readings. A window includes the events
at its first instant, so its first reading is taken `just_before` that instant.
"""

from bisect import bisect_left
from collections.abc import Sequence
from functools import cached_property
from itertools import zip_longest
from math import inf, nextafter
from operator import attrgetter
from typing import Any, Literal

from engine.core._own_metrics import totals_between, totals_in_state
from engine.core.simulator import Simulator
from engine.run import energy, views
from engine.run.deliveries import Publication
from engine.run.simulation import Simulation
from engine.run.state import RunState

Reading = dict[str, Any]
"""The values of all counters at one moment, as plain data."""
Coverage = Literal["publications", "time", "state", "run"]

_METRICS: dict[Coverage, tuple[str, ...]] = {
    "publications": (
        "delivery_ratio", "delivery_of_published", "delivery_of_routed", "delay_s", "last_delivery_s", "late_ratio",
        "hops_per_delivery", "most_hops", "transmissions_per_delivery", "publications", "unfinished", "kept", "missed",
        "on_its_way", "out_of_reach", "expected", "delivered", "subscribed", "received", "routed", "duplicates",
        "transmissions", "hops",
    ),
    "time": (
        "messages_per_publication", "messages", "sent_by", "upkeep", "bytes", "bytes_for", "air_time_s", "energy_j",
        "listening_j", "most_bytes", "most_air_time_s", "most_energy_j", "sent", "count", "mean", "travel", "dropped",
    ),
    "state": ("memory", "records", "wrong"),
    "run": ("overflows", "events", "end_s", "healed_s", "stabilised_s", "stabilised_rounds", "legitimate_s"),
}  # fmt: skip
COVERS = {name: coverage for coverage, names in _METRICS.items() for name in names}
"""What each entry of METRICS covers.

publications: the publications that were made in the window, with everything that happened to them later.
time: what happened in the window. state: the state at the window's end. run: the whole run, whatever the window.
`overflows` covers the whole run, because an entry that was lost during the warm-up can spoil the results afterwards.
"""


def just_before(t: float) -> float:
    """Return the latest time before `t` that a float can hold."""
    return nextafter(t, -inf)


def counters(simulation: Simulation) -> dict[str, float]:
    """Return the running totals for the metrics that the protocol itself defines, summed over all nodes, by name.

    See `engine.core._own_metrics`.
    """
    sim, spec = simulation.sim, simulation.spec
    if spec.own_metrics and spec.objects is None:
        return totals_in_state(spec, sim.st, range(sim.n))
    return dict(sim.own_counters) if isinstance(sim, Simulator) else {}


def read(run: RunState) -> Reading:
    """Return the current values of the run's counters."""
    simulation = run.simulation
    return {
        "counts": run.counts,
        "travel": run.travel,
        "dropped": views.dropped(simulation),
        "counters": counters(simulation),
        "sent_by": list(simulation.sim.sent_by),
        "empty_frames": simulation.sim.empty_frames,
        "ignored_requests": simulation.interventions.ignored_requests,
        "radio": energy._read_meter(simulation),
    }


def _difference(later: Any, earlier: Any) -> Any:
    """Subtract nested counters. A counter that did not exist earlier, such as that of a new node, began at 0."""
    if not earlier:
        return later
    if isinstance(later, dict):
        return {name: _difference(value, earlier.get(name)) for name, value in later.items()}
    if isinstance(later, list):
        return [_difference(a, b) for a, b in zip_longest(later, earlier)]
    return later - earlier


def made_between(
    publications: Sequence[Publication], begin_s: float, end_s: float = inf
) -> list[Publication]:
    """Return the publications that were made from `begin_s` on and before `end_s`. They must be in order of time."""
    first, after = (bisect_left(publications, t, key=attrgetter("t")) for t in (begin_s, end_s))
    return list(publications[first:after])


class Window:
    """The counts of a run from `begin_s` until its current time.

    `first` is the reading just before `begin_s`, and None for a window that begins with the run.
    """

    def __init__(self, run: RunState, begin_s: float = 0.0, first: Reading | None = None) -> None:
        self._radio, self.begin_s, self.seconds = run.simulation.radio, begin_s, max(0.0, run.now - begin_s)
        self.last = read(run)
        counted = _difference(self.last, first)
        self.counts: dict[str, int] = counted["counts"]
        self.travel: dict[str, dict[str, int]] = counted["travel"]
        self.dropped: dict[str, int] = counted["dropped"]
        self.counters = totals_between(self.last["counters"], first["counters"] if first else {})
        self.sent_by: list[int] = counted["sent_by"]
        self.empty_frames: int = counted["empty_frames"]
        self.ignored_requests: int = counted["ignored_requests"]
        self._meter = counted["radio"]

    @cached_property
    def radio_use(self) -> energy.RadioUse:
        """The bytes, air time and energy of each node."""
        return energy._use_of(self._radio, self._meter)


def warmup_reading(run: RunState) -> Reading | None:
    """Return what the run has counted during its warm-up so far, or None if it has no warm-up."""
    return (run._warmup_reading or read(run)) if run.scenario.warmup_s else None


def after_warmup(run: RunState) -> Window:
    """Return the window that a run's metrics cover. It is empty while the warm-up lasts."""
    return Window(run, run.scenario.warmup_s, warmup_reading(run))

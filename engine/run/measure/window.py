"""Measures a run over a window of time: after its warm-up, or in one interval of a time series.

The engines' counters run from the start and are never reset, so a window cannot change a run or its digest. A *reading*
is a copy of all counters, and the counts of a window are the difference between two readings. A window includes the events
at its first instant, so its first reading is taken `just_before` that instant.
"""

from functools import cached_property
from itertools import zip_longest
from math import inf, nextafter
from typing import Any

from engine.core.medium.meter import UPKEEP
from engine.core.own_metrics import totals_between, totals_in_state
from engine.interpreted.simulator import Simulator
from engine.run import views
from engine.run.measure.radio_budget import RadioBudget
from engine.run.simulation import energy
from engine.run.simulation.simulation import Simulation
from engine.run.state import RunState

Reading = dict[str, Any]
"""The values of all counters at one moment, as plain data."""


def just_before(t: float) -> float:
    """Return the latest time before `t` that a float can hold."""
    return nextafter(t, -inf)


def counters(simulation: Simulation) -> dict[str, float]:
    """Return the running totals for the metrics that the protocol itself defines, summed over all nodes, by name.

    See `engine.core.own_metrics`.
    """
    sim, spec = simulation.sim, simulation.spec
    in_state = totals_in_state(spec, sim.st, range(sim.n)) if spec.own_metrics else {}
    return in_state | sim.own_counters if isinstance(sim, Simulator) else in_state


def read(run: RunState) -> Reading:
    """Return the current values of the run's counters."""
    simulation = run.simulation
    return {
        "counts": run.counts,
        "transmissions": run.transmissions,
        "travel": run.travel,
        "dropped": views.dropped(simulation),
        "counters": counters(simulation),
        "messages_by": list(simulation.sim.messages_by),
        "sent_by": list(simulation.sim.sent_by),
        "by_kind": [list(row) for row in simulation.sim.by_kind],
        "ignored_requests": simulation.interventions.ignored_requests,
        "radio": energy.read_meter(simulation),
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


class Window:
    """The counts of a run from `begin_s` until its current time.

    `first` is the reading just before `begin_s`, and None for a window that begins with the run.
    """

    def __init__(self, run: RunState, begin_s: float = 0.0, first: Reading | None = None) -> None:
        self._radio, self.begin_s, self.seconds = run.simulation.radio, begin_s, max(0.0, run.now - begin_s)
        self._powers_dbm = run.network.powers_dbm()
        self.last = read(run)
        counted = _difference(self.last, first)
        self.counts: dict[str, int] = counted["counts"]
        self.transmissions: dict[str, int] = counted["transmissions"]
        self.travel: dict[str, dict[str, int]] = counted["travel"]
        self.dropped: dict[str, int] = counted["dropped"]
        self.counters = totals_between(self.last["counters"], first["counters"] if first else {})
        self.messages_by: list[int] = counted["messages_by"]
        self.sent_by: list[int] = counted["sent_by"]
        self.by_kind: list[list[int]] = counted["by_kind"]
        kinds = zip(run.protocol.messages, self.by_kind, strict=True)
        self.empty_frames = sum(row[UPKEEP] for m, row in kinds if m.shape == "publication")
        """The transmissions of messages of the shape `publication` that had no publication in them."""
        self.ignored_requests: int = counted["ignored_requests"]
        self._meter = counted["radio"]

    @cached_property
    def radio_use(self) -> energy.RadioUse:
        """The bytes, air time and energy of each node."""
        return energy.use_of(self._radio, self._meter, self._powers_dbm)

    @cached_property
    def radio_budget(self) -> RadioBudget:
        """Each node's share of time spent sending, and its projected battery life."""
        trains_s, overlap_s = self._meter.get("trains_s", ()), self._meter["overlap_s"]
        return RadioBudget(self._radio, self.radio_use, self.seconds, self._powers_dbm, trains_s, overlap_s)

    @cached_property
    def presence(self) -> list[float]:
        """The share of the window in which each node was switched on. In an empty window, all nodes count fully."""
        # Rounding makes the share exactly 0 or 1 although the first reading is taken an instant early.
        return [round(on_s / self.seconds, 9) if self.seconds else 1.0 for on_s in self._meter["on_s"]]


def warmup_reading(run: RunState) -> Reading | None:
    """Return what the run has counted during its warm-up so far, or None if it has no warm-up."""
    return (run.warmup_reading or read(run)) if run.scenario.warmup_s else None


def after_warmup(run: RunState) -> Window:
    """Return the window that a run's metrics cover. It is empty while the warm-up lasts."""
    return Window(run, run.scenario.warmup_s, warmup_reading(run))

"""Estimates roughly how long the runs of a sweep take, by simulating the beginning of a few runs and extrapolating.

Only the interpreted engine is used, since it can stop at any time and needs no compilation. The caller passes the clock.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from statistics import fmean

from engine.core.errors import OutsideSubset, ProtocolBug, ScenarioError
from engine.core.warning_kinds import RunWarning
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps.engine_choice import uses_compiled_code
from engine.sweeps.grid import Sweep

EVENTS_PER_SLICE = 2_000
SPEEDUP = {"interpreted": 1.0, "compiled": 25.0, "routes": 4_000.0}
"""How much faster each method is than the interpreted engine, on any machine. Measured for `compiled`: 23 at 50 nodes
and 46 at 400 (PSVR)."""
MIN_RUN_S = 0.0015
"""The fixed cost of every run: checking its document and writing its row."""


@dataclass(frozen=True)
class Sample:
    """The estimated seconds of a run with the method that the sweep will use for it, or None if the run has failed."""

    method: str
    seconds: float | None
    warnings: Sequence[RunWarning] = ()
    """The warnings that the run has at its start."""


def sample_runs(sweep: Sweep, max_s: float, clock: Callable[[], float]) -> list[Sample]:
    """Sample the first run of the first, the last and the middle point, for about `max_s` in total."""
    points = dict.fromkeys((0, sweep.points - 1, sweep.points // 2))
    return [_sample(sweep, point * sweep.repetitions, max_s / len(points), clock) for point in points]


def mean_seconds(samples: Sequence[Sample]) -> float | None:
    """Return the mean duration of the sampled runs, or None if all have failed."""
    seconds = [sample.seconds for sample in samples if sample.seconds is not None]
    return fmean(seconds) if seconds else None


def _sample(sweep: Sweep, number: int, max_s: float, clock: Callable[[], float]) -> Sample:
    """Simulate a run for up to about `max_s`, and extrapolate its duration. A run that stalls at time 0 has failed."""
    method = sweep.method
    if method == "auto":
        method = "compiled" if uses_compiled_code(sweep, number) else "interpreted"
    started_at = clock()
    try:
        run = Run(load_scenario(sweep.document(number)), trace="none", drawn=False)
        warnings = run.warnings()
        set_up_at, duration_s = clock(), run.scenario.duration_s
        while not run.advance(duration_s, EVENTS_PER_SLICE) and clock() - started_at < max_s:
            pass
    except (ScenarioError, ProtocolBug, OutsideSubset):
        return Sample(method, None)
    if run.now <= 0.0:
        return Sample(method, None)
    speedup = 1.0 if method == "compiled" and not run.protocol.compiled else SPEEDUP[method]
    simulation_s = (clock() - set_up_at) * duration_s / run.now / speedup
    return Sample(method, MIN_RUN_S + set_up_at - started_at + simulation_s, warnings)

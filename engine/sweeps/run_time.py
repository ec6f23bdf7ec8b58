"""Estimates roughly how long the runs of a sweep take, by simulating the beginning of a few runs and extrapolating.

Only the interpreted engine is used, since it can stop at any time and needs no compilation. The caller passes the clock.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from statistics import fmean

from engine.commands.request import Request
from engine.core.errors import OutsideSubset, ProtocolBug, ScenarioError
from engine.core.warning_kinds import RunWarning
from engine.networks.steiner import MOST_NODES, MOST_SUBSCRIBERS
from engine.registry import protocol
from engine.run.measure.optimum import METRICS_OF_OPTIMA
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps.engine_choice import uses_compiled_code
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import need_judges

EVENTS_PER_SLICE = 2_000
SPEEDUP = {"interpreted": 1.0, "compiled": 15.0, "routes": 4_000.0}
"""About how much faster each method simulates a whole run than the interpreted engine, on any machine."""
WITH_CAUSES = 1.5
"""About how much longer a run takes if it finds the causes of its misses."""
STEP_S, NODE_S = 5e-10, 5e-5
"""The time of a step of the exact optimum, and of a node in the approximation."""
MIN_RUN_S = 0.0015
"""The fixed cost of every run: checking its document and writing its row."""


@dataclass(frozen=True)
class Sample:
    """The estimated seconds of a run with the method that the sweep will use for it, or None if the run has failed."""

    method: str
    seconds: float | None
    warnings: Sequence[RunWarning] = ()
    """The warnings that the run has at its start."""
    error: str = ""
    """Why the run has failed."""


def sample_runs(sweep: Sweep, max_s: float, clock: Callable[[], float]) -> list[Sample]:
    """Sample the first run of the first, the last and the middle point, for about `max_s` in total."""
    points = dict.fromkeys((0, sweep.points - 1, sweep.points // 2))
    return [_sample(sweep, point * sweep.repetitions, max_s / len(points), clock) for point in points]


def mean_seconds(samples: Sequence[Sample]) -> float | None:
    """Return the mean duration of the sampled runs, or None if all have failed."""
    seconds = [sample.seconds for sample in samples if sample.seconds is not None]
    return fmean(seconds) if seconds else None


def _sample(sweep: Sweep, number: int, max_s: float, clock: Callable[[], float]) -> Sample:
    """Simulate a run for up to about `max_s`, and extrapolate its duration. A run that stalls at time 0 has failed.

    The set-up and the commands of time 0 happen only once, and may take longer than `max_s`, so they are timed apart.
    """
    method = sweep.method
    if method == "auto":
        method = "compiled" if uses_compiled_code(sweep, number) else "interpreted"
    started_at = clock()
    try:
        scenario = load_scenario(sweep.document(number))
        if method == "compiled" and not protocol(scenario.protocol.name).compiled:
            speedup = 1.0
        else:
            speedup = SPEEDUP[method]
        # The interpreted judges say little about the compiled judges, and take seconds for many subscriptions.
        run = Run(scenario, trace="none", drawn=False, judged=speedup == 1.0 and need_judges(sweep.metrics))
        warnings, duration_s = run.warnings(), run.scenario.duration_s
        run.advance(0.0, EVENTS_PER_SLICE)
        set_up_at = clock()
        deadline = max(started_at + max_s, set_up_at + max_s / 2)
        while not run.advance(duration_s, EVENTS_PER_SLICE) and clock() < deadline:
            pass
        simulated_at = clock()
        optima_s = 0.0 if METRICS_OF_OPTIMA.isdisjoint(sweep.metrics) else optima_seconds(run)
    except (ScenarioError, ProtocolBug, OutsideSubset) as error:
        return Sample(method, None, error=str(error))
    if run.now <= 0.0:
        return Sample(method, None, error="the simulated time does not advance")
    simulation_s = (simulated_at - set_up_at) * duration_s / run.now / speedup
    if any(name.startswith("missed_by.") for name in sweep.metrics):
        simulation_s *= WITH_CAUSES
    return Sample(method, MIN_RUN_S + set_up_at - started_at + simulation_s + optima_s, warnings)


def optima_seconds(run: Run) -> float:
    """Return the rough time for all optima of a run. Publications share the work unless subscribers or links change."""
    scenario, demand = run.scenario, run.sizes.demand
    channels = scenario.workload.channels if scenario.workload else 1
    n, k = demand.nodes, demand.subscriptions // channels
    is_exact = k <= MOST_SUBSCRIBERS and n <= MOST_NODES
    changes = (
        demand.movers or demand.unsubscriptions or any(not isinstance(x, Request) for x in scenario.events)
    )
    count = demand.publications_within(scenario.duration_s)
    if not changes:  # an exact table serves all publishers of a channel, but an approximation only one
        count = min(count, channels * (1 if is_exact else n))
    return count * (NODE_S * n + (STEP_S * (3.0**k * n + 2.0**k * n**2 + n**3) if is_exact else 0.0))

"""Estimates the duration and size of a sweep by simulating the beginning of a few runs and extrapolating.

Only the interpreted engine is used, since it can stop at any time and needs no compilation. `COMPILED_SPEEDUP` is how much
faster the compiled engine is; it is about the same on all machines.
"""

import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from backend.catalogue.run_problems import details
from backend.jobs.schemas import SweepEstimate
from backend.system.platforms import cores
from engine.core.errors import OutsideSubset, ProtocolBug, ScenarioError
from engine.core.warning_kinds import RunWarning
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep, checks
from engine.sweeps.engine_choice import uses_compiled_code
from engine.sweeps.metrics import ROUTE_METRICS, metrics_of, replacement_notes
from engine.sweeps.rows import disk_bytes

SAMPLE_S = 0.9
"""The time allowed for all sample runs together."""
EVENTS_PER_SLICE = 2_000
COMPILED_SPEEDUP = 25.0
"""Measured: 23 at 50 nodes and 46 at 400 (PSVR, two cores)."""
ROUTES_SPEEDUP = 4_000.0
"""How much faster the kernels compute routes than a simulation reaches the publications."""
MIN_RUN_S = 0.0015
"""The fixed cost of every run: checking its document and writing its row."""
START_S = 8.0
"""The time that the batch process takes to start."""

LONG_S = 3_600.0


@dataclass
class Sample:
    """The timing of a run on the interpreted engine: seconds to set it up, and estimated seconds to simulate all of it."""

    setup_s: float
    play_s: float
    nodes: int
    can_compile: bool = True
    warnings: Sequence[RunWarning] = ()
    """The warnings that the run has at its start."""


def sample_runs(sweep: Sweep) -> list[int]:
    """Return the runs to time: the first run of the first, the last and the middle parameter combination."""
    points = dict.fromkeys((0, sweep.points - 1, sweep.points // 2))
    return [point * sweep.repetitions for point in points]


def play_sample(document: Mapping[str, Any], max_s: float) -> Sample | None:
    """Simulate a run for up to about `max_s`, and extrapolate its duration. Return None if it fails or stalls at time 0."""
    started_at = time.perf_counter()
    try:
        run = Run(load_scenario(dict(document)), trace="none", drawn=False)
        warnings = run.warnings()
        set_up_at = time.perf_counter()
        duration_s = run.scenario.duration_s
        # Simulate in short slices, until the run is complete or the time is used up.
        while not run.advance(duration_s, EVENTS_PER_SLICE) and time.perf_counter() - started_at < max_s:
            pass
    except (ScenarioError, ProtocolBug, OutsideSubset):
        return None
    simulated_fraction = run.now / duration_s
    if simulated_fraction <= 0.0:
        return None
    return Sample(
        set_up_at - started_at,
        (time.perf_counter() - set_up_at) / simulated_fraction,
        len(run.network.ids),
        run.protocol.compiled,
        warnings,
    )


def workers_of(master: str) -> int:
    """Return how many runs this Spark master simulates at a time. A cluster, of unknown size, counts as this machine."""
    # This matches `local`, `local[4]`, `local[*]` and `local[4,2]`. The group is the thread count, which defaults to 1.
    local = re.fullmatch(r"local(?:\[(\*|\d+)[^\]]*\])?", master or "local[*]")
    if local is None or local[1] == "*":
        return cores()
    return int(local[1] or 1)


def method_of(sweep: Sweep) -> tuple[str, list[str]]:
    """Return the fastest method that the runs can use, and the titles of the protocols that cannot be compiled."""
    interpreted = [spec.title for spec in sweep.protocols if not spec.compiled]
    if sweep.method in ("routes", "interpreted"):
        return sweep.method, []
    return ("interpreted" if len(interpreted) == len(sweep.protocols) else "compiled"), interpreted


def estimate(sweep: Sweep, master: str, warm: bool, max_s: float = SAMPLE_S) -> SweepEstimate:
    """Estimate the sweep's duration and size by simulating a few sample runs, for `max_s` seconds in total.

    `master` is the URL of the Spark master. `warm` means that the batch process is running, so its start takes no time.
    """
    method, interpreted = method_of(sweep)
    runs = sample_runs(sweep)
    samples = [play_sample(sweep.document(run), max_s / len(runs)) for run in runs]
    methods = [method] * len(runs)
    if sweep.method == "auto":
        methods = ["compiled" if uses_compiled_code(sweep, run) else "interpreted" for run in runs]
        method = "compiled" if "compiled" in methods else "interpreted"
    durations = [
        _run_s(sample, own) for sample, own in zip(samples, methods, strict=True) if sample is not None
    ]
    seconds = None
    if durations:
        parallel = min(workers_of(master), sweep.runs)
        seconds = sum(durations) / len(durations) * sweep.runs / parallel
        # Add the start of the batch process and one more second, and round to two significant digits.
        seconds = float(f"{seconds + (0.0 if warm else START_S) + 1.0:.2g}")
    of_samples = (warning for sample in samples if sample is not None for warning in sample.warnings)
    of_runs = checks.first_of_each([*checks.of_documents(sweep), *of_samples]).values()
    # A text may begin with the name of a field, so its first letter keeps its case.
    warnings = [f"{warning.text.removesuffix('.')}." for warning in of_runs]
    warnings += _warnings(sweep, master, seconds, interpreted, samples)
    answer = _answer(sweep, master, method, seconds, warnings)
    answer.warning_details = details(of_runs, None)  # the runs may have different protocols
    return answer


def without_samples(sweep: Sweep, master: str) -> SweepEstimate:
    """Return the estimate for a sweep whose sample runs exceed a limit. It has no duration."""
    warning = "A single run needs so much time or memory that the total time cannot be estimated."
    return _answer(sweep, master, method_of(sweep)[0], None, [warning])


def _answer(
    sweep: Sweep, master: str, method: str, seconds: float | None, warnings: list[str]
) -> SweepEstimate:
    """Build the response from the estimated duration and the warnings."""
    return SweepEstimate(
        runs=sweep.runs,
        points=sweep.points,
        seconds=seconds,
        disk_mb=float(f"{disk_bytes(sweep) / 1e6:.2g}"),
        method=method,
        workers=workers_of(master),
        metrics=list(sweep.metrics),
        measurable=list(ROUTE_METRICS) if sweep.method == "routes" else metrics_of(sweep.protocols),
        warnings=[*warnings, *replacement_notes(sweep)],
    )


def _run_s(sample: Sample, method: str) -> float:
    """Return the estimated seconds for one run with this method, given its timing on the interpreted engine."""
    speedup = {"compiled": COMPILED_SPEEDUP if sample.can_compile else 1.0, "routes": ROUTES_SPEEDUP}.get(
        method, 1.0
    )
    return MIN_RUN_S + sample.setup_s + sample.play_s / speedup


def _warnings(
    sweep: Sweep, master: str, seconds: float | None, interpreted: list[str], samples: list[Sample | None]
) -> list[str]:
    """Return the warnings about the sweep as a whole, to show before it starts.

    `interpreted` lists the protocols that cannot be compiled. A sample is None if its run has failed.
    """
    warnings = []
    if failed := samples.count(None):
        warnings.append(
            f"{failed} of {len(samples)} trial runs failed. The rows of failed runs will show why."
        )
    if interpreted:
        warnings.append(
            f"The sweep uses the slow interpreted engine, because {', '.join(interpreted)} cannot be compiled."
        )
    if sweep.repetitions == 1:
        warnings.append("With one seed per point there are no confidence intervals.")
    if seconds is not None and seconds > LONG_S:
        warnings.append("This takes more than an hour. Use fewer values or seeds to see the trend sooner.")
    if master and not master.startswith("local"):
        warnings.append("Spark runs on other machines, but the estimate is for a machine like this server.")
    return warnings

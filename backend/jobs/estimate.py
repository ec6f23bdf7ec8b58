"""Estimates the duration and size of a sweep for the web UI's form, from the beginning of a few runs."""

import re
import time

from backend.catalogue.run_problems import details
from backend.jobs.schemas import SweepEstimate
from backend.system.platforms import cores
from engine.sweeps import Sweep, checks
from engine.sweeps.chart_names import measures_of
from engine.sweeps.metrics import ROUTE_METRICS, metrics_of, replacement_notes
from engine.sweeps.names import Names
from engine.sweeps.rows import disk_bytes
from engine.sweeps.run_time import Sample, mean_seconds, sample_runs

SAMPLE_S = 0.9
"""The time allowed for all sample runs together."""
START_S = 8.0
"""The time that the batch process takes to start."""

LONG_S = 3_600.0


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


def estimate(
    sweep: Sweep, master: str, warm: bool, max_s: float = SAMPLE_S, kept_runs: int = 0
) -> SweepEstimate:
    """Estimate the sweep's duration and size by simulating a few sample runs, for `max_s` seconds in total.

    `master` is the URL of the Spark master. `warm` means that the batch process is running, so its start takes no time.
    `kept_runs` need not be simulated.
    """
    method, interpreted = method_of(sweep)
    samples = sample_runs(sweep, max_s, time.perf_counter)
    if sweep.method == "auto":
        method = "compiled" if any(sample.method == "compiled" for sample in samples) else "interpreted"
    seconds, missing = None, sweep.runs - kept_runs
    if (run_s := mean_seconds(samples)) is not None:
        seconds = run_s * missing / min(workers_of(master), missing or 1)
        # Add the start of the batch process and one more second, and round to two significant digits.
        seconds = float(f"{seconds + (0.0 if warm else START_S) + 1.0:.2g}")
    of_samples = (warning for sample in samples for warning in sample.warnings)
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
        measures=measures_of(Names(sweep), sweep.metrics),
        warnings=[*warnings, *replacement_notes(sweep)],
    )


def _warnings(
    sweep: Sweep, master: str, seconds: float | None, interpreted: list[str], samples: list[Sample]
) -> list[str]:
    """Return the warnings about the sweep as a whole, to show before it starts.

    `interpreted` lists the protocols that cannot be compiled.
    """
    warnings = []
    if errors := [sample.error for sample in samples if sample.seconds is None]:
        warnings.append(f"{len(errors)} of {len(samples)} trial runs failed: {errors[0].removesuffix('.')}.")
    if interpreted:
        warnings.append(
            f"The runs of {', '.join(interpreted)} cannot be compiled, so they use the slow interpreted engine."
        )
    if sweep.repetitions == 1:
        warnings.append("With one seed per point there are no confidence intervals.")
    if seconds is not None and seconds > LONG_S:
        warnings.append("This takes more than an hour. Use fewer values or seeds to see the trend sooner.")
    if master and not master.startswith("local"):
        warnings.append("Spark runs on other machines, but the estimate is for a machine like this server.")
    return warnings

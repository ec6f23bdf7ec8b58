"""Pairs all finished runs of a sweep, for relative charts and the failure map. Call these functions in workers.

Each metric takes 8 bytes for each run of the sweep, and the workers limit the time and the memory of a request.
"""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from backend.jobs import folders
from backend.jobs.results import check_measured, finished_rows
from backend.jobs.schemas import SweepLosses, SweepRelative
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep
from engine.sweeps.failure_losses import COUNTS, failure_maps
from engine.sweeps.metrics import declaration
from engine.sweeps.relative import relative_to

MOST_LOSSES = 50_000
"""The largest number of points in the failure maps of one sweep. Each takes about 150 bytes of the response."""


def relative(root: Path, id: str, metric: str, axis: int, at: int, limit: int) -> SweepRelative:
    """Relate a metric to the value with the index `at` on an axis, with about `limit` dots. Raises ScenarioError."""
    sweep = folders.sweep_of(root, id)
    _check_index("axis", axis, len(sweep.axes))
    _check_index("at", at, sweep.axes[axis].size)
    is_finished, columns = _by_run(Folder(root / id), sweep, [metric])
    values = columns[metric].reshape([*(x.size for x in sweep.axes), sweep.repetitions])
    points, shares = relative_to(values, axis, at, declaration(metric).better, limit)
    dots = {
        "run": list(shares),
        "point": [run // sweep.repetitions for run in shares],
        "seed": list(map(sweep.seed, shares)),
        "value": list(shares.values()),
        "of": int(is_finished.sum()),
    }
    return SweepRelative.model_validate({"points": points, "dots": dots})


def losses(root: Path, id: str, axis: int) -> SweepLosses:
    """Return what each value of an axis loses beyond its first value. Raises ScenarioError."""
    sweep, folder = folders.sweep_of(root, id), Folder(root / id)
    _check_index("axis", axis, len(sweep.axes))
    if sweep.points > MOST_LOSSES:
        allowed = f"at most {MOST_LOSSES:,} points"
        raise ScenarioError("axes", f"{sweep.points:,} points", allowed, "too many points for a failure map")
    is_finished, counts = _by_run(folder, sweep, COUNTS)
    maps = failure_maps(sweep, axis, is_finished, counts, folder.engine)
    return SweepLosses.model_validate({"maps": list(maps), "of": int(is_finished.sum())})


def _check_index(name: str, index: int, size: int) -> None:
    if not 0 <= index < size:
        raise ScenarioError(name, index, f"an index below {size:,}", "the sweep has no such axis or value")


def _by_run(
    folder: Folder, sweep: Sweep, metrics: Sequence[str]
) -> tuple[NDArray[np.bool_], dict[str, NDArray[np.float64]]]:
    """Return which runs are finished, and the metrics of all runs, with NaN for a missing value. Raises ScenarioError."""
    for metric in metrics:
        check_measured(sweep, metric)
    is_finished = np.zeros(sweep.runs, bool)
    columns = {metric: np.full(sweep.runs, np.nan) for metric in metrics}
    for table in finished_rows(folder, ["run", *metrics]):
        runs = table["run"].to_numpy()
        is_finished[runs] = True
        for metric, column in columns.items():
            column[runs] = table[metric].to_numpy()
    return is_finished, columns

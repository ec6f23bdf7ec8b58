"""Defines the columns of a sweep's result rows, builds the row of each run, and estimates the size of the results."""

from collections.abc import Mapping
from typing import Any

from engine import ENGINE_VERSION
from engine.run.measure.columns import with_ratios
from engine.scenario.scenario import dump
from engine.sweeps.axes import RowType
from engine.sweeps.columns import NUMBERING, axis_columns, result_columns
from engine.sweeps.grid import Sweep


def row_columns(sweep: Sweep) -> dict[str, RowType]:
    """The type of every column by name. All but `run`, `point`, `seed` and `engine` may be null."""
    axes = {name: sweep.types[path] for path, name in axis_columns(sweep).items()}
    return NUMBERING | axes | result_columns(sweep)


class Rows:
    """Builds the result rows of a sweep, one for each run."""

    def __init__(self, sweep: Sweep) -> None:
        self.sweep, self.columns = sweep, row_columns(sweep)
        self._axes, self._point, self._shown = axis_columns(sweep), -1, dict[str, Any]()

    def of(self, run: int, played: Mapping[str, Any]) -> dict[str, Any]:
        """Return the row of a run. `played` is the simulation's result from `engine.run.batch.play_one`; gaps are null."""
        values = with_ratios(played) | {"engine": ENGINE_VERSION}
        if "automatic" in played:
            values["automatic"] = dump(played["automatic"] | self.sweep.shared_values(played)).decode()
        point = run // self.sweep.repetitions
        # Consecutive runs mostly share their point (combination of axis values), so its values are cached.
        if point != self._point:
            self._point = point
            self._shown = {self._axes[c.path]: c.cell(j) for c, j in self.sweep.indices(point)}
        row = {"run": run, "point": point, "seed": self.sweep.seed(run), **self._shown}
        return row | {
            name: _convert(values.get(name), kind) for name, kind in self.columns.items() if name not in row
        }


def run_bytes(sweep: Sweep) -> int:
    """Estimate the compressed size of one row in bytes, from its digest and its numbers."""
    # Allow 16 bytes for the digest, and 5 bytes for each metric and for five other values.
    return 16 + 5 * (len(sweep.metrics) + 5)


def disk_bytes(sweep: Sweep) -> int:
    """Estimate the compressed size of all results in bytes: the rows, and the statistics of the points."""
    # Allow 400 bytes for the statistics of each point and metric, and 100 kB for everything else.
    return sweep.runs * run_bytes(sweep) + min(sweep.points, sweep.runs) * len(sweep.metrics) * 400 + 100_000


def _convert(value: Any, kind: RowType) -> Any:
    """Convert a value to the column type `kind`. None stays None."""
    if value is None:
        return None
    return float(value) if kind == "double" else int(value) if kind == "int64" else str(value)

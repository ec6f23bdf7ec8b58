"""Builds the summary of a sweep from its stored rows, for sweeps whose stored summary may lack finished runs."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from typing import TYPE_CHECKING, Any, TypeAlias

from engine.sweeps import Folder, Plan, extension
from engine.sweeps.automatic import AUTOMATIC_COLUMNS, AutomaticValues
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.problems import COLUMNS, Problems
from engine.sweeps.reach import REACH_COLUMNS, Reaches
from engine.sweeps.statistics import PAIR_COLUMNS, POINT_COLUMNS, Pairs, described, for_json
from engine.sweeps.unhealed import unhealed_rule

if TYPE_CHECKING:
    from backend.jobs.grown_rows import Read

Columns: TypeAlias = dict[str, tuple[Any, ...]]


class StoredRows:
    """The rows in a folder, read one point at a time. With `plan`, each chunk must hold the runs of the plan.

    `read` returns columns of a Parquet file. The runs of the protocols `unjudged` have no healing time.
    """

    def __init__(self, folder: Folder, plan: Plan | None, read: Read, unjudged: Sequence[str]) -> None:
        self._folder, self._plan, self._sweep = folder, plan, folder.sweep()
        self._read = read
        self._means_unhealed = unhealed_rule(
            self._sweep, judges_lasting_faults=folder.format.judges_lasting_faults, unjudged=unjudged
        )

    def by_point(self, metrics: Sequence[str]) -> Iterator[tuple[int, Columns]]:
        """Yield each point (parameter combination) that has rows, in order, with its columns. Raises DamagedFile."""
        from backend.jobs import grown_rows, parquet

        names = list(dict.fromkeys(["point", "run", *COLUMNS, *metrics]))
        if extension.earlier_files(self._folder):
            parts = grown_rows.merged_rows(self._folder, self._sweep, names, self._read).to_batches(10_000)
        else:
            numbers = sorted(self._folder.chunks())
            parts = (self._read(parquet.chunk(self._folder, self._plan, number), names) for number in numbers)
        rows = (row for part in parts for row in zip(*part.to_pydict().values(), strict=True))
        # The rows are stored in order of their point, which is their first field. Each group is transposed into columns.
        for point, point_rows in groupby(rows, itemgetter(0)):
            yield point, dict(zip(names, zip(*point_rows, strict=True), strict=True))

    def _described(self, point: int, columns: Columns, metric: str) -> dict[str, Any]:
        failed = [error is not None for error in columns["error"]]
        return described(metric, columns["run"], columns[metric], failed, self._means_unhealed(point, metric))

    def worst(self, point: int, columns: Columns, metric: str) -> tuple[int | None, int | None]:
        """Return the number of the worst run by this metric, and how many runs never recovered from their faults.

        `columns` holds the rows of one `point` (parameter combination). The count is None if the protocol is unknown.
        """
        found = self._described(point, columns, metric)
        return found["worst_run"], found["unhealed"]

    def points(self) -> Iterator[dict[str, Any]]:
        """The statistics of all points, as summary.json lists them."""
        return (self._point(point, columns) for point, columns in self.by_point(self._sweep.metrics))

    def _point(self, point: int, columns: Columns) -> dict[str, Any]:
        """Return the statistics of one point, as summary.json lists them."""
        metrics = {
            x: for_json(self._described(point, columns, x), POINT_COLUMNS) for x in self._sweep.metrics
        }
        return {"point": point, "values": self._sweep.shown(point), "metrics": metrics}

    def summary(self) -> dict[str, Any]:
        """Return what summary.json would hold for all stored rows, without the versions.

        That is the counts of finished, failed and warned runs, the automatic values, the statistics of the first
        MAX_POINTS points (parameter combinations), and the paired differences between the points that the sweep compares.
        """
        sweep, runs_done, problems, points = self._sweep, 0, Problems(), []
        pairs, automatic, reaches = Pairs(sweep, sweep.metrics), AutomaticValues(sweep), Reaches(sweep)
        for point, columns in self.by_point([*sweep.metrics, *AUTOMATIC_COLUMNS, *REACH_COLUMNS]):
            automatic.add(columns)
            reaches.add(columns)
            runs_done, problems = runs_done + len(columns["run"]), problems + Problems.of_rows(columns)
            if point < MAX_POINTS:
                points.append(self._point(point, columns))
                pairs.add(point, columns)
        times = automatic.varying_times
        return {
            **problems.as_summary(sweep, runs_done),
            "automatic": automatic.as_summary(),
            **({"incomparable": incomparable_points(sweep, MAX_POINTS, times)} if times else {}),
            "reach_warning": reaches.warning(),
            "points": reaches.added_to(points),
            "differences": [for_json(pair, PAIR_COLUMNS) for pair in pairs.differences()],
            "truncated": sweep.points > MAX_POINTS,
        }

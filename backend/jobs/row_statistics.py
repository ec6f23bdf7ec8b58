"""Builds the summary of a sweep from its stored rows, for sweeps whose stored summary may lack finished runs.

The worst run of a point has the highest value, or the lowest where more is better. For a time to heal, a run that did
not heal is the worst.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import groupby
from math import inf
from operator import itemgetter
from typing import TYPE_CHECKING, Any, TypeAlias

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan, extension
from engine.sweeps.automatic import AUTOMATIC_COLUMNS, AutomaticValues
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.lasting_faults import is_cut_off
from engine.sweeps.metrics import declaration, needs_end_of_faults, null_is_unhealed
from engine.sweeps.problems import COLUMNS, Problems
from engine.sweeps.reach import REACH_COLUMNS, Reaches
from engine.sweeps.statistics import Pairs, distribution

if TYPE_CHECKING:
    from backend.jobs.grown_rows import Read

Columns: TypeAlias = dict[str, tuple[Any, ...]]


class StoredRows:
    """The rows in a folder, read one point at a time. With `plan`, each chunk must hold the runs of the plan.

    `read` returns columns of a Parquet file. The runs of the protocols `unjudged` have no healing time.
    """

    def __init__(self, folder: Folder, plan: Plan | None, read: Read, unjudged: Sequence[str]) -> None:
        self._folder, self._plan, self._sweep = folder, plan, folder.sweep()
        self._read, self._unjudged, self._format = read, unjudged, folder.format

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

    @cached_property
    def _protocols(self) -> tuple[int, list[ProtocolSpec]] | None:
        """The sweep's protocols, preceded by the number of consecutive points that share a protocol (the stride).

        It is None if a plug-in is missing.
        """
        try:
            return self._sweep.protocol_axis
        except ScenarioError:  # a plug-in that this server lacks
            return None

    def worst(self, point: int, columns: Columns, metric: str) -> tuple[int | None, int | None]:
        """Return the number of the worst run by this metric, and how many runs never recovered from their faults.

        `columns` holds the rows of one `point` (parameter combination). The count is None if the protocol is unknown.
        """
        # Multiplying a value by `sign` gives its badness, for which higher is always worse.
        sign, missing_means_unhealed = (
            -1 if declaration(metric).better == "more" else 1,
            self._is_judged(point, metric),
        )
        rows = list(zip(columns["run"], columns["error"], columns[metric], strict=True))
        # Rank by (badness, -run): a run that never healed is the worst, and the lowest run number wins a tie.
        unhealed = [
            (inf, -run)
            for run, error, value in rows
            if missing_means_unhealed and value is None and error is None
        ]
        ranked = unhealed or [(sign * value, -run) for run, _, value in rows if value is not None]
        return -max(ranked)[1] if ranked else None, None if missing_means_unhealed is None else len(unhealed)

    def _is_judged(self, point: int, metric: str) -> bool | None:
        """Return whether a missing value of the metric means that a run at this point never recovered from its faults.

        That holds for recovery times that the point's protocol can measure. Return None if the protocol is unknown.
        """
        if not declaration(metric).null_is_worst:
            return False
        if (
            needs_end_of_faults(metric)
            and not self._format.judges_lasting_faults
            and is_cut_off(self._sweep, point)
        ):
            return False
        if self._protocols is None:
            return None
        stride, specs = self._protocols
        spec = specs[point // stride % len(specs)]
        return spec.name not in self._unjudged and null_is_unhealed(metric, spec)

    def points(self) -> Iterator[dict[str, Any]]:
        """The statistics of all points, as summary.json lists them."""
        return (self._point(point, columns) for point, columns in self.by_point(self._sweep.metrics))

    def _point(self, point: int, columns: Columns) -> dict[str, Any]:
        """Return the statistics of one point, as summary.json lists them."""
        metrics = {}
        for name in self._sweep.metrics:
            worst_run, unhealed = self.worst(point, columns, name)
            metrics[name] = distribution(columns["run"], columns[name])
            metrics[name] |= {"worst_run": worst_run, "unhealed": unhealed}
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
            "differences": [
                {name: x for name, x in pair.items() if name != "sd"} for pair in pairs.differences()
            ],
            "truncated": sweep.points > MAX_POINTS,
        }

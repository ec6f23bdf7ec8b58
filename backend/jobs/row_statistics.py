"""Computes the statistics of `spark_batch.statistics` without Spark, for sweeps that no batch process will summarise."""

from array import array
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import asdict
from functools import cached_property
from itertools import chain, groupby
from math import fsum, inf, isnan, nan, sqrt
from operator import itemgetter
from typing import Any, TypeAlias

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.run._percentiles import percentile
from engine.sweeps import Folder, Plan, _extension
from engine.sweeps.folder import MAX_POINTS, MIN_FOR_QUANTILES
from engine.sweeps.metrics import declaration, null_is_unhealed
from engine.sweeps.problems import Problems
from engine.sweeps.student_t import half_width

Columns: TypeAlias = dict[str, tuple[Any, ...]]
UNJUDGED_IN_FORMAT_1 = ("aodv",)
"""The protocols that had no judge in format 1, so that their runs have no healing time."""


class StoredRows:
    """The rows in a folder, read one point at a time. With `plan`, each chunk must hold the runs of the plan."""

    def __init__(self, folder: Folder, plan: Plan | None) -> None:
        self._folder, self._plan, self._sweep = folder, plan, folder.sweep()
        self._unjudged = UNJUDGED_IN_FORMAT_1 if folder.versions().format == 1 else ()

    def by_point(self, metrics: Sequence[str]) -> Iterator[tuple[int, Columns]]:
        """Yield each point (parameter combination) that has rows, in order, with its columns. Raises DamagedFile."""
        from backend.jobs import parquet

        names = ["point", "run", "error", "warnings", *metrics]
        chunks = (parquet.chunk(self._folder, self._plan, number) for number in sorted(self._folder.chunks()))
        rows: Iterable[tuple[Any, ...]] = (
            row for chunk in chunks for row in zip(*parquet.read(chunk, names).values(), strict=True)
        )
        # After an interrupted extension, a run may be in a chunk, among the earlier rows, or in both places.
        if _extension.earlier_files(self._folder):
            by_run = {row[1]: row for row in chain(self._earlier_rows(names[2:]), rows)}
            rows = (by_run[run] for run in sorted(by_run))
        # The rows are stored in order of their point, which is their first field. Each group is transposed into columns.
        for point, point_rows in groupby(rows, itemgetter(0)):
            yield point, dict(zip(names, zip(*point_rows, strict=True), strict=True))

    def _earlier_rows(self, names: Sequence[str]) -> Iterator[tuple[Any, ...]]:
        """Yield the point, the current run number and these columns of each row from before an extension."""
        from backend.jobs import parquet

        sweep = self._sweep
        for name, data in _extension.read_earlier(self._folder, sweep):
            columns = parquet.read(parquet._earlier(self._folder, name, data), ["point", "seed", *names])
            for point, seed, *values in zip(*columns.values(), strict=True):
                yield point, point * sweep.repetitions + seed - sweep.first_seed, *values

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
            metrics[name] = _spread(columns["run"], columns[name])
            metrics[name] |= {"worst_run": worst_run, "unhealed": unhealed}
        return {"point": point, "values": self._sweep.shown(point), "metrics": metrics}

    def summary(self) -> dict[str, Any]:
        """Return what summary.json would hold for all stored rows, without the versions.

        That is the counts of finished, failed and warned runs, the statistics of the first MAX_POINTS points (parameter
        combinations), and the paired differences between the points that the sweep compares.
        """
        sweep, runs_done, problems, points = self._sweep, 0, Problems(), []
        # This holds each run's value by point, metric and repetition, so that runs with the same seed can be paired.
        by_seed: dict[int, dict[str, array[float]]] = {}
        for point, columns in self.by_point(sweep.metrics):
            runs_done, problems = runs_done + len(columns["run"]), problems + Problems.of_rows(columns)
            if point < MAX_POINTS:
                points.append(self._point(point, columns))
                if sweep.compared is not None:
                    by_seed[point] = {name: self._by_seed(columns, name) for name in sweep.metrics}
        return {
            "runs_done": runs_done,
            **asdict(problems),
            "points": points,
            "differences": list(self._differences(by_seed)),
            "truncated": sweep.points > MAX_POINTS,
        }

    def _by_seed(self, columns: Columns, metric: str) -> "array[float]":
        """Return the metric's values by repetition, up to the last stored run, with NaN where a value is missing."""
        repetitions = self._sweep.repetitions
        values = array("d", [nan] * (max(run % repetitions for run in columns["run"]) + 1))
        for run, value in zip(columns["run"], columns[metric], strict=True):
            values[run % repetitions] = nan if value is None else value
        return values

    def _differences(self, by_seed: "dict[int, dict[str, array[float]]]") -> Iterator[dict[str, Any]]:
        """Yield the mean paired difference for each metric and each two points that differ only on the compared axis."""
        # The compared axis has `size` values, and the numbers of two neighbouring points on it differ by `stride`.
        stride, size = self._sweep.compared or (1, 1)
        for a in by_seed:
            # The points that differ from point a only by a later value on the compared axis.
            later = range(a + stride, min(a + (size - a // stride % size) * stride, MAX_POINTS), stride)
            for b in filter(by_seed.__contains__, later):
                for metric in self._sweep.metrics:
                    # Runs with the same seed form a pair. A pair with a missing value (NaN) is left out.
                    pairs = zip(by_seed[a][metric], by_seed[b][metric], strict=False)
                    if differences := [y - x for x, y in pairs if not isnan(y - x)]:
                        mean = _mean(differences)
                        del mean["sd"]
                        yield {"point_a": a, "point_b": b, "metric": metric, **mean}


def _mean(values: Sequence[float]) -> dict[str, Any]:
    """The number of values, their mean and standard deviation, and the 95 % confidence interval of the mean."""
    n = len(values)
    mean = fsum(values) / n if n else None
    if mean is None or n == 1:
        return {"n": n, "mean": mean, "sd": None, "ci95_low": None, "ci95_high": None}
    sd = sqrt(fsum((x - mean) ** 2 for x in values) / (n - 1))
    half = half_width(n, sd)
    return {"n": n, "mean": mean, "sd": sd, "ci95_low": mean - half, "ci95_high": mean + half}


def _spread(runs: Sequence[int], column: Sequence[float | None]) -> dict[str, Any]:
    """Return the mean, confidence interval, extremes, percentiles and median run of a column, ignoring missing values."""
    by_run = {run: float(x) for run, x in zip(runs, column, strict=True) if x is not None}
    if not (values := sorted(by_run.values())):
        return _mean(values) | dict.fromkeys(("min", "max", "q", "median_run"))
    median, has_quantiles = percentile(values, 50), len(values) >= MIN_FOR_QUANTILES
    return _mean(values) | {
        "min": values[0],
        "max": values[-1],
        # `q` lists the percentiles 0 to 100, with six significant digits.
        "q": [float(f"{percentile(values, k):.6g}") for k in range(101)] if has_quantiles else None,
        "median_run": min(by_run, key=lambda run: (abs(by_run[run] - median), run)),
    }

"""Computes the statistics of `spark_batch.spark.statistics` without Spark, for the server, `read_sweep` and the figures."""

from array import array
from collections.abc import Iterator, Mapping, Sequence
from math import fsum, isnan, nan, sqrt
from typing import Any

from engine.run.measure.percentiles import percentile
from engine.sweeps.folder import MIN_FOR_QUANTILES
from engine.sweeps.grid import Sweep
from engine.sweeps.student_t import half_width


def interval(values: Sequence[float]) -> dict[str, Any]:
    """Return the number of values, their mean and standard deviation, and the 95 % confidence interval of the mean."""
    n = len(values)
    mean = _sum(values) / n if n else None
    if mean is None or n == 1:
        return {"n": n, "mean": mean, "sd": None, "ci95_low": None, "ci95_high": None}
    sd = sqrt(_sum([(x - mean) * (x - mean) for x in values]) / (n - 1))
    half = half_width(n, sd)
    return {"n": n, "mean": mean, "sd": sd, "ci95_low": mean - half, "ci95_high": mean + half}


def _sum(values: Sequence[float]) -> float:
    try:
        return fsum(values)
    except OverflowError, ValueError:  # a protocol's own metrics can be huge or infinite
        return sum(values)


def spread(values: Sequence[float]) -> dict[str, Any]:
    """Return the `interval` of the values, and their extremes."""
    return interval(values) | {"min": min(values, default=None), "max": max(values, default=None)}


def distribution(runs: Sequence[int], column: Sequence[float | None]) -> dict[str, Any]:
    """Return the `spread`, the percentiles and the median run of a column, ignoring missing values."""
    by_run = {run: float(x) for run, x in zip(runs, column, strict=True) if x is not None}
    values = sorted(by_run.values())
    median, has_quantiles = percentile(values, 50) if values else nan, len(values) >= MIN_FOR_QUANTILES
    return spread(values) | {
        # `q` lists the percentiles 0 to 100, with six significant digits.
        "q": [float(f"{percentile(values, k):.6g}") for k in range(101)] if has_quantiles else None,
        "median_run": min(by_run, key=lambda run: (abs(by_run[run] - median), run), default=None),
    }


class Pairs:
    """Collects the runs of a sweep's points, and pairs the runs that differ only on the compared axis."""

    def __init__(self, sweep: Sweep, metrics: Sequence[str]) -> None:
        self._sweep, self._metrics = sweep, metrics
        self._values: dict[int, list[array[float]]] = {}  # by point, metric and repetition; NaN: missing

    def add(self, point: int, columns: Mapping[str, Sequence[Any]]) -> None:
        """Add a point's rows, given as the column `run` and a column for each metric. Add points in ascending order."""
        if self._sweep.compared is None:
            return
        repetitions = [run % self._sweep.repetitions for run in columns["run"]]
        self._values[point] = [array("d", [nan]) * (max(repetitions) + 1) for _ in self._metrics]
        for metric, values in zip(self._metrics, self._values[point], strict=True):
            for repetition, value in zip(repetitions, columns[metric], strict=True):
                values[repetition] = nan if value is None else value

    def differences(self) -> Iterator[dict[str, Any]]:
        """Yield the `interval` of the paired differences b - a, for each metric and each two points a < b with pairs."""
        # The compared axis has `size` values, and the numbers of two neighbouring points on it differ by `stride`.
        (stride, size), end = self._sweep.compared or (1, 1), max(self._values, default=0) + 1
        for a, values_of_a in self._values.items():
            later = range(a + stride, min(a + (size - a // stride % size) * stride, end), stride)
            for b in filter(self._values.__contains__, later):
                for metric, xs, ys in zip(self._metrics, values_of_a, self._values[b], strict=True):
                    # Runs with the same seed form a pair. A pair with a missing value is left out.
                    if differences := [y - x for x, y in zip(xs, ys, strict=False) if not isnan(y - x)]:
                        yield {"point_a": a, "point_b": b, "metric": metric, **interval(differences)}

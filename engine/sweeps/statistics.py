"""Defines the statistics of a sweep's points and their paired differences, for Spark's tasks and for all other readers.

In a column, None or NaN is a missing value. Sums are exact, so no digit depends on the machine or on how rows were divided.
"""

from array import array
from collections.abc import Callable, Iterator, Mapping, Sequence
from math import fsum, isfinite, isnan, nan, sqrt
from typing import Any, NamedTuple

from engine.run.measure.percentiles import percentile
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import declaration
from engine.sweeps.student_t import half_width

PAIR_COLUMNS = ("point_a", "point_b", "metric", "n", "mean", "ci95_low", "ci95_high")
POINT_COLUMNS = (
    "n", "mean", "sd", "ci95_low", "ci95_high", "min", "max", "q", "median_run", "worst_run", "unhealed",
)  # fmt: skip
MIN_FOR_QUANTILES = 5
"""Quantiles of fewer values mean little."""


def interval(values: Sequence[float]) -> dict[str, Any]:
    """Return the number of values, their mean and standard deviation, and the 95 % confidence interval of the mean."""
    if (n := len(values)) < 2:
        return {
            "n": n,
            "mean": float(values[0]) if n else None,
            "sd": None,
            "ci95_low": None,
            "ci95_high": None,
        }
    # The division could round the mean of equal values, which would then seem to vary.
    mean = float(values[0]) if all(x == values[0] for x in values) else _sum(values) / n
    sd = sqrt(_sum(array("d", ((x - mean) * (x - mean) for x in values))) / (n - 1))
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
    """Return the `spread`, the percentiles 0 to 100 (`q`) and the median run of a column. `runs` are in ascending order."""
    values = [float(x) for x in column if x is not None and not isnan(x)]
    values.sort()
    n, median_run = len(values), None
    if n:
        below, above = values[(n - 1) // 2], values[n // 2]
        median = below + (above - below) / 2
        # Only rounding makes one of the two middle values closer to the median. Otherwise the lowest run wins.
        distances = [abs(x - median) for x in (below, above)]
        median_run = runs[min(zip(distances, map(column.index, (below, above)), strict=True))[1]]
    quantiles = [percentile(values, k) for k in range(101)] if n >= MIN_FOR_QUANTILES else None
    return spread(values) | {"q": quantiles, "median_run": median_run}


def described(
    metric: str,
    runs: Sequence[int],
    column: Sequence[float | None],
    failed: Sequence[object],
    missing_is_unhealed: bool | None,
) -> dict[str, Any]:
    """Return the POINT_COLUMNS of one point and metric. `failed` tells for each run whether it has an error.

    The worst run has the highest value, or the lowest where more is better. A run that never healed is worse than any
    other, and the lowest run wins a tie. `unhealed` is None if `missing_is_unhealed` is unknown.
    """
    found, unhealed = distribution(runs, column), []
    if missing_is_unhealed:
        rows = zip(runs, column, failed, strict=True)
        unhealed = [run for run, x, has_failed in rows if (x is None or isnan(x)) and not has_failed]
    worst = found["min" if declaration(metric).better == "more" else "max"]
    worst_run = unhealed[0] if unhealed else None if worst is None else runs[column.index(worst)]
    return found | {
        "worst_run": worst_run,
        "unhealed": None if missing_is_unhealed is None else len(unhealed),
    }


def for_json(statistics: Mapping[str, Any], names: Sequence[str]) -> dict[str, Any]:
    """Return these statistics as summary.json has them: None unless finite, and quantiles with six digits."""

    def value(x: Any) -> Any:
        if isinstance(x, list):
            return [float(f"{q:.6g}") for q in x] if all(map(isfinite, x)) else None
        return None if isinstance(x, float) and not isfinite(x) else x

    return {name: value(statistics[name]) for name in names}


def paired(xs: Sequence[float], ys: Sequence[float]) -> dict[str, Any]:
    """Return the `interval` of the differences y - x of two columns by repetition, without the pairs that have a NaN."""
    return interval([y - x for x, y in zip(xs, ys, strict=False) if not (isnan(x) or isnan(y))])


class Pairing(NamedTuple):
    """The two attributes of a sweep that tell which runs form pairs."""

    repetitions: int
    compared: tuple[int, int] | None


def later_rivals(sweep: Sweep | Pairing, point: int, end: int) -> range:
    """Return the points between `point` and `end` that differ from it only on the compared axis."""
    # The compared axis has `size` values, and the numbers of two neighbouring points on it differ by `stride`.
    stride, size = sweep.compared or (1, 1)
    return range(point + stride, min(point + (size - point // stride % size) * stride, end), stride)


class Pairs:
    """Collects the runs of a sweep's points, and pairs the runs that differ only on the compared axis."""

    def __init__(self, sweep: Sweep | Pairing, metrics: Sequence[str]) -> None:
        self._sweep, self._metrics = sweep, metrics
        self._values: dict[int, list[array[float]]] = {}  # by point, metric and repetition; NaN: missing

    def add(self, point: int, columns: Mapping[str, Sequence[Any]]) -> None:
        """Add a point's rows, given as the column `run` and a column for each metric. Add points in ascending order."""
        if self._sweep.compared is None:
            return
        count = self._sweep.repetitions
        self._values[point] = [array("d", [nan]) * (max(columns["run"]) % count + 1) for _ in self._metrics]
        for metric, values in zip(self._metrics, self._values[point], strict=True):
            for run, value in zip(columns["run"], columns[metric], strict=True):
                values[run % count] = nan if value is None else value

    def differences(
        self, is_wanted: Callable[[int, int], bool] = lambda a, b: True
    ) -> Iterator[dict[str, Any]]:
        """Yield the `interval` of the paired differences b - a, for each metric and each two points a < b with pairs."""
        end = max(self._values, default=0) + 1
        for a, values_of_a in self._values.items():
            for b in later_rivals(self._sweep, a, end):
                if b in self._values and is_wanted(a, b):
                    for metric, xs, ys in zip(self._metrics, values_of_a, self._values[b], strict=True):
                        if (found := paired(xs, ys))["n"]:
                            yield {"point_a": a, "point_b": b, "metric": metric, **found}

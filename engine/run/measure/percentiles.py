"""Computes percentiles, and defines the metrics such as `delay_s.p95` that hold percentiles of the delay."""

import re
from collections.abc import Iterable, Sequence
from statistics import fmean

from engine.core.errors import ScenarioError
from engine.run.measure.report_types import ReportedDelay

USUAL = ("p50", "p90", "p95", "p99")
"""The percentiles that reports list and that the web UI offers. A sweep can ask for any other percentile by name."""
NAME_RULE = (
    "delay_s.p and a number from 0 to 100 with at most three decimals and no padding with zeros, "
    "such as delay_s.p95, delay_s.p5 or delay_s.p99.9"
)
_NAME = re.compile(r"delay_s\.p(100|[1-9]?[0-9](\.[0-9]{0,2}[1-9])?)")


def percentile(ordered: Sequence[float], percent: float) -> float:
    """Return a percentile of sorted values, by linear interpolation between the two nearest ranks.

    This is definition 7 of Hyndman and Fan (1996), which is also the default of NumPy, pandas, R and Spark.
    """
    rank, rest = divmod((len(ordered) - 1) * percent, 100)
    k = int(rank)
    if not rest or ordered[k] == ordered[k + 1]:
        return ordered[k]
    return ordered[k] * (1 - rest / 100) + ordered[k + 1] * (rest / 100)


def check_percentile(path: str, name: str) -> None:
    """Raise ScenarioError for the field at `path`, unless `name` is a percentile of the delay."""
    if not is_percentile(name):
        raise ScenarioError(path, name, NAME_RULE, "not a percentile")


def is_percentile(name: str) -> bool:
    """Return whether a metric is a percentile of the delay. Each percentile has only one valid spelling."""
    return _NAME.fullmatch(name) is not None


def delay_percentiles(delays_s: Iterable[float], metrics: Iterable[str]) -> dict[str, float | None]:
    """Return the values of the `metrics` that are percentiles of the delay. They are None if there are no delays."""
    percents = {name: float(found[1]) for name in metrics if (found := _NAME.fullmatch(name))}
    ordered = sorted(delays_s) if percents else []
    return {name: percentile(ordered, percent) if ordered else None for name, percent in percents.items()}


def delay_summary(delays_s: Iterable[float]) -> ReportedDelay:
    """Return the report's `delay_s`: the number of deliveries, and the mean, percentiles and maximum of their delays."""
    ordered = sorted(delays_s)

    def delay_at(percent: float) -> float | None:
        return round(percentile(ordered, percent), 9) if ordered else None

    return {
        "deliveries": len(ordered),
        "mean": round(fmean(ordered), 9) if ordered else None,
        "p50": delay_at(50),
        "p90": delay_at(90),
        "p95": delay_at(95),
        "p99": delay_at(99),
        "max": delay_at(100),
    }

"""Computes metrics by the names of their columns, such as `delay_s.p95`, for comparisons, time series and sweeps."""

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any

from engine.documents.wording import one_of
from engine.run.measure.comparability import Incomparable, Rival
from engine.run.measure.metrics import METRICS, Metric, Results
from engine.run.measure.percentiles import delay_percentiles
from engine.run.measure.reach import Standing, standing_for

RATIOS = {metric.name: metric.ratio for metric in METRICS if metric.ratio is not None}
"""The numerator and the denominator of each ratio metric. A ratio has no value if its denominator is 0."""
_BY_NAME = {metric.name: metric for metric in METRICS}


def declaration(name: str) -> Metric:
    """The entry of METRICS for a column, such as `wrong.tree`. Raises: KeyError"""
    return _BY_NAME[name.partition(".")[0]]


def alternatives(name: str, known: Sequence[str]) -> str:
    """Return the phrase of an error message that suggests known columns instead of `name`."""
    return one_of(name, known, 40)


def incomparable(names: Sequence[str], rivals: Sequence[Rival]) -> dict[str, Incomparable]:
    """Return those of the columns by which these rivals must not be ranked, each with the reason and an alternative."""
    applies = cache(lambda obstacle: len(rivals) > 1 and obstacle.applies(rivals))

    def why_not(name: str, tried: tuple[str, ...] = ()) -> Incomparable | None:
        for obstacle, instead in declaration(name).obstacles:
            if applies(obstacle):
                # The alternative may meet an obstacle too, and then its own alternative is tried.
                # Only the metrics of energy refer to each other, and the air time then remains as a measure of cost.
                instead = "air_time_s" if instead in tried else instead
                if instead and (further := why_not(instead, (*tried, name))):
                    instead = further["instead"]
                return {"reason": obstacle.reason, "instead": instead}
        return None

    return {name: why for name in names if (why := why_not(name))}


def metric_standings(
    declared: Mapping[str, Metric], usual: Standing, of_recovery: Standing | None
) -> dict[str, Standing]:
    """Return a value's standing for each of these columns, unless it equals the `usual` standing."""
    found = {name: standing_for(metric.barred_by, usual, of_recovery) for name, metric in declared.items()}
    return {name: standing for name, standing in found.items() if standing != usual}


def parts_of(names: Sequence[str]) -> set[Metric]:
    """Return the entries of METRICS that these columns need, including the numerators and denominators of ratios."""
    return {declaration(part) for name in names for part in (name, *(declaration(name).ratio or ()))}


def measure(results: Results, names: Sequence[str]) -> dict[str, Any]:
    """Return the values of these columns. A column that the run lacks is None."""
    row = with_ratios(dict(column for metric in parts_of(names) for column in metric.columns(results)))
    row |= delay_percentiles(results.delays_s, names)
    return {name: row.get(name) for name in names}


def with_ratios(row: Mapping[str, Any]) -> dict[str, Any]:
    """Return a row of `run_batch` extended by the ratio metrics."""
    result = dict(row)
    for name, (numerator, denominator) in RATIOS.items():
        dividend, divisor = result.get(numerator), result.get(denominator)
        result[name] = dividend / divisor if dividend is not None and divisor else None
    return result

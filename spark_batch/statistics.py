"""Computes the statistics of a sweep's rows entirely in Spark, from DataFrame to DataFrame.

The rows are first converted to long format, with one row for each run and metric. So the size of the query plans does not
depend on the number of metrics, and Spark makes them quickly.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product
from typing import TYPE_CHECKING

from engine.run._measure.metrics import METRICS
from engine.sweeps import Sweep
from engine.sweeps.folder import MIN_FOR_QUANTILES
from engine.sweeps.metrics import null_is_unhealed
from engine.sweeps.student_t import TABLE, beyond_table

if TYPE_CHECKING:
    from pyspark.sql import Column, DataFrame

QUANTILES = tuple(k / 100 for k in range(101))
HIGH_IS_BETTER = tuple(metric.name for metric in METRICS if metric.better == "more")
NULL_IS_WORST = tuple(metric.name for metric in METRICS if metric.null_is_worst)
POINT_COLUMNS = (
    "n",
    "mean",
    "sd",
    "ci95_low",
    "ci95_high",
    "min",
    "max",
    "q",
    "median_run",
    "worst_run",
    "unhealed",
)
PAIR_COLUMNS = ("n", "mean", "ci95_low", "ci95_high")


def column(name: str) -> Column:
    """Refer to a column whose name may contain dots and backticks."""
    from pyspark.sql import functions as f

    return f.col(_quoted(name))


def _quoted(name: str) -> str:
    return f"`{name.replace('`', '``')}`"


def _numbers(values: Sequence[float]) -> Column:
    """Return a constant array column, parsed from one string, since Spark visits every literal in each planning step."""
    from pyspark.sql import functions as f

    return f.split(f.lit(" ".join(map(repr, values))), " ").cast("array<double>")


def to_long(rows: DataFrame, metrics: Sequence[str], *keys: str) -> DataFrame:
    """Convert rows to long format, with a row for each run and metric.

    The columns are `keys`, `metric` (its index in `metrics`) and `value` (null if the run has no value).
    """
    from pyspark.sql import functions as f

    values = f.array(*(column(name).cast("double") for name in metrics))
    return rows.select(*map(column, keys), f.posexplode(values).alias("metric", "value"))


def by_point(
    rows: DataFrame,
    metrics: Sequence[str],
    axes: Sequence[str] = (),
    *,
    single_partition: bool = False,
    sweep: Sweep | None = None,
) -> DataFrame:
    """Return statistics with a row for each point and metric: `point`, the axes, `metric` (its name) and POINT_COLUMNS.

    single_partition: `rows` are few and lie in one partition, so no further exchange is necessary.
    sweep: tells which layers the protocol of each point has. Without it, every protocol is assumed to have all layers.
    """
    from pyspark.sql import Window
    from pyspark.sql import functions as f

    run, metric, value = f.col("run"), f.col("metric"), f.col("value")
    # A window, because joins with the medians would triple the plan.
    median = f.percentile(value, 0.5).over(Window.partitionBy("point", metric))
    long_rows = to_long(
        rows.coalesce(1) if single_partition else rows, metrics, "run", "point", "error", *axes
    )
    long_rows, distance = long_rows.withColumn("distance", f.abs(value - median)), f.col("distance")
    high_is_better = [k for k, name in enumerate(metrics) if name.partition(".")[0] in HIGH_IS_BETTER]
    # For some metrics, a missing value in a run without an error means that the network never healed.
    unhealed = value.isNull() & f.col("error").isNull() & _null_is_unhealed(metrics, sweep)
    infinite = f.when(unhealed, f.lit(float("inf")))
    # Higher is worse for every metric, and a run that never healed is infinitely bad.
    badness = f.coalesce(f.when(metric.isin(high_is_better), -value).otherwise(value), infinite)
    quantiles = f.percentile(value, _numbers(QUANTILES))
    points = long_rows.groupBy("point", "metric").agg(
        *(f.first(column(axis)).alias(axis) for axis in axes),
        f.count(value).alias("n"),
        f.count_if(unhealed).alias("unhealed"),
        f.avg(value).alias("mean"),
        f.stddev_samp(value).alias("sd"),
        f.min(value).alias("min"),
        f.max(value).alias("max"),
        f.when(f.count(value) >= MIN_FOR_QUANTILES, quantiles).alias("q"),
        # Pick the run closest to the median and the worst run. In both, the lowest run number breaks a tie.
        f.min_by(run, f.when(distance.isNotNull(), f.struct(distance, run))).alias("median_run"),
        f.max_by(run, f.when(badness.isNotNull(), f.struct(badness, -run))).alias("worst_run"),
    )
    table = _with_interval(points)
    # Replace the metric's index with its name. Spark's arrays count from 1.
    name = f.element_at(f.array(*map(f.lit, metrics)), metric + 1).alias("metric")
    return table.orderBy("point", "metric").select("point", *map(column, axes), name, *POINT_COLUMNS)


def _null_is_unhealed(metrics: Sequence[str], sweep: Sweep | None) -> Column:
    """Return a column that tells whether a null for a row's `point` and `metric` means that the run did not heal."""
    from pyspark.sql import functions as f

    # Without the sweep, the protocol is unknown, so the answer depends only on the metric.
    if sweep is None:
        return f.col("metric").isin(
            [k for k, name in enumerate(metrics) if name.partition(".")[0] in NULL_IS_WORST]
        )
    stride, specs = sweep.protocol_axis
    pairs = [k for k, (spec, name) in enumerate(product(specs, metrics)) if null_is_unhealed(name, spec)]
    # `pairs` numbers the combinations of a protocol and a metric; compute the same number for each row.
    protocol = f.floor(f.col("point") / stride) % len(specs)
    return (protocol * len(metrics) + f.col("metric")).isin(pairs)


def differences(
    rows: DataFrame, metrics: Sequence[str], stride: int, size: int, *, single_partition: bool = False
) -> DataFrame:
    """Return the mean paired difference b - a between points that differ only on the compared axis.

    A point is one parameter combination, and runs with the same seed form a pair. The compared axis has `size` values,
    and one step on it adds `stride` to the point's number. For `single_partition`, see `by_point`.

    The result has a row for each metric and a < b: `point_a`, `point_b`, `metric` (its name) and PAIR_COLUMNS.
    """
    from pyspark.sql import functions as f

    values, metric = to_long(rows, metrics, "point", "seed").where("value is not null"), f.col("metric")
    # `digit` is the index on the compared axis, and `rest` identifies the values of all other axes.
    digit = f.floor(f.col("point") / stride) % size
    keyed = values.withColumn("rest", f.col("point") - digit * stride)
    # Join the table with itself, to pair the runs that share the seed, the metric and all other axes.
    a = keyed.select("seed", "rest", "metric", f.col("point").alias("point_a"), f.col("value").alias("a"))
    b = keyed.select("seed", "rest", "metric", f.col("point").alias("point_b"), f.col("value").alias("b"))
    difference = f.col("b") - f.col("a")
    pairs = (
        a.join(_joinable(b, single_partition), ["rest", "seed", "metric"])
        .where("point_a < point_b")
        .groupBy("point_a", "point_b", "metric")
        .agg(
            f.count(difference).alias("n"),
            f.avg(difference).alias("mean"),
            f.stddev_samp(difference).alias("sd"),
        )
    )
    # Replace the metric's index with its name. Spark's arrays count from 1.
    name = f.element_at(f.array(*map(f.lit, metrics)), metric + 1).alias("metric")
    ordered = _with_interval(pairs).orderBy("point_a", "point_b", "metric")
    return ordered.select("point_a", "point_b", name, *PAIR_COLUMNS)


def _joinable(table: DataFrame, single_partition: bool) -> DataFrame:
    """Prepare a table for a join, with a hint if it is one partition: Spark does not always notice that."""
    return table.coalesce(1).hint("merge") if single_partition else table


def _with_interval(table: DataFrame) -> DataFrame:
    """Add Student's 95 % confidence interval of the mean, from n, mean and sd. It is null for one value."""
    from pyspark.sql import functions as f

    df = (f.col("n") - 1).cast("int")
    # The t quantile for `df` degrees of freedom comes from a table (with the index clamped), or from a series beyond it.
    t_from_table = f.element_at(_numbers(TABLE), f.greatest(f.lit(1), f.least(df, f.lit(len(TABLE)))))
    t_from_series = beyond_table(df)
    half_width = f.when(
        df >= 1,
        f.when(df <= len(TABLE), t_from_table).otherwise(t_from_series) * f.col("sd") / f.sqrt("n"),
    )
    return table.withColumns(
        {"ci95_low": f.col("mean") - half_width, "ci95_high": f.col("mean") + half_width}
    )

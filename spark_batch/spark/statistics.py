"""Computes the statistics of a sweep's rows entirely in Spark, from DataFrame to DataFrame.

The rows are first converted to long format, with one row for each run and metric. So the size of the query plans does not
depend on the number of metrics, and Spark makes them quickly.

One task then collects the values of a point and metric into an array, in the order of their runs, and computes the
statistics from that array. Spark's own `avg` and `stddev_samp` add values in the order of their arrival, so their last
digits depend on the partitions, and its `percentile` copies all values for each quantile.
"""

from collections.abc import Iterable, Sequence
from itertools import product

lazy from pyspark.sql import Column, DataFrame
lazy from pyspark.sql import functions as f

from engine.run.measure.metrics import METRICS
from engine.sweeps import Sweep
from engine.sweeps.folder import MIN_FOR_QUANTILES
from engine.sweeps.lasting_faults import cut_off_points
from engine.sweeps.metrics import needs_end_of_faults, null_is_unhealed
from engine.sweeps.student_t import TABLE, beyond_table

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
_BLOCK_RUNS = 10_000
"""The values of a point with more runs are first collected in blocks of this many runs.

Several tasks can then share the point, and a value in a finished block needs a fraction of the memory.
"""
_VALUES_IN_MEMORY = 2_000_000
"""Fewer tasks join blocks if they would together hold more values, because all tasks may share one Java process."""
_MEAN = "aggregate(values, 0D, (total, x) -> total + x) / nullif(n, 0)"
_SD = """case when n > 1 then sqrt(aggregate(
    values,
    named_struct('k', 0D, 'mean', 0D, 'squares', 0D),
    (s, x) -> named_struct(
        'k', s.k + 1,
        'mean', s.mean + (x - s.mean) / (s.k + 1),
        'squares', s.squares + (x - s.mean) * (x - s.mean - (x - s.mean) / (s.k + 1))
    )
).squares / (n - 1)) end"""
"""The standard deviation of the `n` numbers in the array `values`, by Welford's method, which gives 0 for equal numbers."""


def column(name: str) -> Column:
    """Refer to a column whose name may contain dots and backticks."""
    return f.col(quoted(name))


def quoted(name: str) -> str:
    return f"`{name.replace('`', '``')}`"


def _numbers(values: Sequence[float]) -> str:
    """Return SQL for a constant array, parsed from one string, since Spark visits every literal in each planning step."""
    return f"cast(split('{' '.join(map(repr, values))}', ' ') as array<double>)"


def to_long(rows: DataFrame, metrics: Sequence[str], *keys: str) -> DataFrame:
    """Convert rows to long format, with a row for each run and metric.

    The columns are `keys`, `metric` (its index in `metrics`) and `value` (null if the run has no value).
    """
    values = f.array(*(column(name).cast("double") for name in metrics))
    return rows.select(*map(column, keys), f.posexplode(values).alias("metric", "value"))


def by_point(
    rows: DataFrame,
    metrics: Sequence[str],
    axes: Sequence[str] = (),
    *,
    single_partition: bool = False,
    sweep: Sweep | None = None,
    tasks: int | None = None,
) -> DataFrame:
    """Return statistics with a row for each point and metric: `point`, the axes, `metric` (its name) and POINT_COLUMNS.

    single_partition: `rows` are few and lie in one partition, so no further exchange is necessary.
    sweep: tells which layers the protocol of each point has. Without it, every protocol is assumed to have all layers.
    tasks: the number of tasks that share the work, unless `single_partition` is set. By default, Spark chooses it.
    """
    # The axes get plain names until the end, because an axis may have the name of an intermediate column.
    keys = {f"axis_{k}": axis for k, axis in enumerate(axes)}
    long_rows = to_long(rows, metrics, "run", "point", "error", *axes)
    long_rows = long_rows.toDF("run", "point", "error", *keys, "metric", "value")
    if sweep is None or sweep.repetitions <= _BLOCK_RUNS:
        group = ["point", "metric"]
        points = _collected(_spread(long_rows, single_partition, tasks, *group), group, keys, metrics, sweep)
    else:
        group, limit = ["point", "metric", "block"], max(1, _VALUES_IN_MEMORY // sweep.repetitions)
        long_rows = long_rows.selectExpr("*", f"run div {_BLOCK_RUNS} as block")
        blocks = _collected(_spread(long_rows, single_partition, tasks, *group), group, keys, metrics, sweep)
        blocks = _spread(blocks, single_partition, min(tasks or limit, limit), "point", "metric")
        points = _joined_blocks(blocks, keys)
    return _in_order(_with_interval(_described(points)), single_partition, "point", "metric").select(
        "point", *(f.col(key).alias(axis) for key, axis in keys.items()), _name(metrics), *POINT_COLUMNS
    )


def _collected(
    long_rows: DataFrame,
    group: Sequence[str],
    axes: Iterable[str],
    metrics: Sequence[str],
    sweep: Sweep | None,
) -> DataFrame:
    """Return a row for each `group`, with the axes, `unhealed`, the `worst` run, and the arrays `runs` and `values`."""
    high_is_better = [k for k, name in enumerate(metrics) if name.partition(".")[0] in HIGH_IS_BETTER]
    # For some metrics, a missing value in a run without an error means that the network never healed.
    unhealed = f"value is null and error is null and {_null_is_unhealed(metrics, sweep)}"
    # Higher is worse for every metric, and a run that never healed is infinitely bad.
    badness = f"if({unhealed}, double('inf'), if({_is_in('metric', high_is_better)}, -value, value))"
    groups = long_rows.groupBy(*group).agg(
        f.expr("sort_array(collect_list(if(value is null, null, struct(run, value)))) as pairs"),
        *(f.expr(f"first({axis}) as {axis}") for axis in axes),
        f.expr(f"count_if({unhealed}) as unhealed"),
        # The lowest run number breaks a tie.
        f.expr(f"max(if(value is not null or {unhealed}, struct({badness}, -run, run), null)) as worst"),
    )
    return groups.selectExpr(*group, *axes, "unhealed", "worst", "pairs.run as runs", "pairs.value as values")


def _joined_blocks(blocks: DataFrame, axes: Iterable[str]) -> DataFrame:
    """Join the blocks of each point and metric, and keep the order of the runs."""
    points = blocks.groupBy("point", "metric").agg(
        f.expr("sort_array(collect_list(struct(block, runs, values))) as blocks"),
        *(f.first(axis).alias(axis) for axis in axes),
        f.expr("coalesce(sum(unhealed), 0) as unhealed"),  # a sum alone would be nullable
        f.expr("max(worst) as worst"),
    )
    return points.selectExpr("*", "flatten(blocks.runs) as runs", "flatten(blocks.values) as values")


def _described(points: DataFrame) -> DataFrame:
    """Add the statistics that follow from the columns of `_collected`."""
    points = points.selectExpr("*", "bigint(size(values)) as n", "sort_array(values) as sorted")
    positions = f"transform({_numbers(QUANTILES)}, share -> (n - 1) * share)"
    # A quantile is never null, but only `coalesce` makes the column's type say so.
    quantiles = f"transform({positions}, k -> coalesce({_quantile('k')}, 0D))"
    # The outer `transform` computes the median once, instead of once for each run.
    median = _quantile("((n - 1) * 0.5D)")
    distances = f"transform(array({median}), median -> transform(values, x -> abs(x - median)))[0]"
    points = points.selectExpr(
        "*",
        f"{_MEAN} as mean",
        f"{_SD} as sd",
        "array_min(values) as min",
        "array_max(values) as max",
        "worst.run as worst_run",
        f"case when n >= {MIN_FOR_QUANTILES} then {quantiles} end as q",
        f"case when n > 0 then {distances} end as distances",
    )
    # Of the runs that are closest to the median, this finds the first. Positions count from 1, and indices from 0.
    closest = "runs[int(array_position(distances, array_min(distances))) - 1]"
    return points.selectExpr("*", f"case when n > 0 then {closest} end as median_run")


def _quantile(position: str) -> str:
    """Return SQL for the value at a fractional position in the array `sorted`, by linear interpolation."""
    below, above = f"sorted[int({position})]", f"sorted[int(ceil({position}))]"
    return f"if({below} = {above}, {below}, {below} + ({position} - int({position})) * ({above} - {below}))"


def _spread(table: DataFrame, single_partition: bool, tasks: int | None, *keys: str) -> DataFrame:
    """Put the rows with equal keys into the same partition. Adaptive execution keeps a given number of `tasks`."""
    if single_partition:
        return table.coalesce(1)
    return table.repartition(tasks, *keys) if tasks else table.repartition(*keys)


def _in_order(table: DataFrame, single_partition: bool, *keys: str) -> DataFrame:
    """Sort results in one partition. `orderBy` would compute them twice, since it first samples their keys."""
    return (table if single_partition else table.repartition(1)).sortWithinPartitions(*keys)


def _name(metrics: Sequence[str]) -> Column:
    """Return the column `metric` with the metric's name instead of its index."""
    # Spark's arrays count from 1.
    return f.element_at(f.array(*map(f.lit, metrics)), f.col("metric") + 1).alias("metric")


def _null_is_unhealed(metrics: Sequence[str], sweep: Sweep | None) -> str:
    """Return SQL that tells whether a null for a row's `point` and `metric` means that the run did not heal."""
    # Without the sweep, the protocol is unknown, so the answer depends only on the metric.
    if sweep is None:
        return _is_in(
            "metric", [k for k, name in enumerate(metrics) if name.partition(".")[0] in NULL_IS_WORST]
        )
    stride, specs = sweep.protocol_axis
    pairs = [k for k, (spec, name) in enumerate(product(specs, metrics)) if null_is_unhealed(name, spec)]
    # `pairs` numbers the combinations of a protocol and a metric; compute the same number for each row.
    is_measured = _is_in(f"point div {stride} % {len(specs)} * {len(metrics)} + metric", pairs)
    if not (times := [k for k, name in enumerate(metrics) if needs_end_of_faults(name)]):
        return is_measured
    axes, points = cut_off_points(sweep)
    first_alike = " + ".join(f"point div {step} % {size} * {step}" for step, size in axes) or "0"
    return f"{is_measured} and not ({_is_in('metric', times)} and {_is_in(first_alike, points)})"


def _is_in(number: str, numbers: Sequence[int]) -> str:
    """Return SQL that tells whether the expression `number` is one of `numbers`."""
    return f"{number} in ({', '.join(map(str, numbers))})" if numbers else "false"


def differences(
    rows: DataFrame,
    metrics: Sequence[str],
    stride: int,
    size: int,
    *,
    single_partition: bool = False,
    tasks: int | None = None,
) -> DataFrame:
    """Return the mean paired difference b - a between points that differ only on the compared axis.

    A point is one parameter combination, and runs with the same seed form a pair. The compared axis has `size` values,
    and one step on it adds `stride` to the point's number. For `single_partition` and `tasks`, see `by_point`.

    The result has a row for each metric and a < b: `point_a`, `point_b`, `metric` (its name) and PAIR_COLUMNS.
    """
    # `rest` identifies the values of all axes but the compared axis.
    rest = f"point - point div {stride} % {size} * {stride} as rest"
    values = to_long(rows, metrics, "point", "seed").where("value is not null").selectExpr("*", rest)
    # Each run is paired with the runs that share its seed, its metric and all other axes.
    rivals = "collect_list(struct(point, value)) over (partition by rest, metric, seed) as rivals"
    pairs = (
        _spread(values, single_partition, tasks, "rest", "metric", "seed")
        .selectExpr("metric", "seed", "point as point_a", "value as a", rivals)
        .selectExpr("metric", "seed", "point_a", "a", "inline(rivals) as (point_b, b)")
        .where("point_a < point_b")
        .selectExpr("metric", "seed", "point_a", "point_b", "b - a as difference")
    )
    # The aggregation needs no further exchange, so it adds the differences in the order of their seeds.
    keys = ("metric", "point_a", "point_b")
    if not single_partition:  # otherwise the window has left the rows in that order
        pairs = _spread(pairs, False, tasks, *keys).sortWithinPartitions("seed")
    pairs = pairs.groupBy(*keys).agg(
        *map(f.expr, ("count(*) as n", "avg(difference) as mean", "stddev_samp(difference) as sd"))
    )
    ordered = _in_order(_with_interval(pairs), single_partition, "point_a", "point_b", "metric")
    return ordered.select("point_a", "point_b", _name(metrics), *PAIR_COLUMNS)


def _with_interval(table: DataFrame) -> DataFrame:
    """Add Student's 95 % confidence interval of the mean, from n, mean and sd. It is null for one value."""
    # The t quantile for n - 1 degrees of freedom comes from a table, or from a series beyond it.
    t_from_table = f.expr(f"get({_numbers(TABLE)}, int(n) - 2)")  # null for fewer than two values
    t = f.when(f.expr(f"n - 1 <= {len(TABLE)}"), t_from_table).otherwise(beyond_table(f.expr("int(n - 1)")))
    return table.withColumn("t", t).selectExpr(
        "*", "mean - t * sd / sqrt(n) as ci95_low", "mean + t * sd / sqrt(n) as ci95_high"
    )

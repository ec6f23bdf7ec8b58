"""Computes the statistics of a sweep's rows with pandas, for `SweepResults`.

They equal the statistics in the summary files of a result folder. They come from the rows because an exported file has no
summary, the summary of an unfinished sweep lags behind, and summary.json covers only the first points of a large sweep.
"""

from collections.abc import Callable, Sequence
from itertools import combinations

import pandas as pd

from engine.sweeps import Sweep
from engine.sweeps.student_t import half_width

INTERVAL = ["n", "mean", "sd", "ci95_low", "ci95_high"]


def summary(
    sweep: Sweep, rows: pd.DataFrame, metrics: Sequence[str], unhealed: Callable[[int, str, int], int | None]
) -> pd.DataFrame:
    """Return a row of statistics for each point (parameter combination) and metric, from the `rows` of a sweep's runs.

    `unhealed` takes a point, a metric and the number of its successful runs without a value, and returns how many of these
    runs never recovered from their faults.
    """
    values = rows[list(metrics)].astype("float64")
    table = _spread(values, rows["point"])
    successful = rows["error"].isna().groupby(rows["point"]).sum()
    runs_without_value = table["point"].map(successful) - table["n"]
    unhealed_counts = map(unhealed, table["point"], table["metric"], runs_without_value)
    table["unhealed"] = pd.array(list(unhealed_counts), dtype="Int64")
    table = table.join(_axes(sweep, rows), on="point")
    return table[["point", *sweep.types, "metric", *INTERVAL, "min", "max", "unhealed"]]


def differences(sweep: Sweep, rows: pd.DataFrame, metrics: Sequence[str]) -> pd.DataFrame:
    """Return the mean paired difference, with its confidence interval, between values of the sweep's compared axis.

    There is a row for each metric and each two points (parameter combinations) that differ only on that axis. Runs with
    the same seed are paired. The sweep must have a compared axis.
    """
    assert sweep.compared is not None
    # The compared axis has `size` values, and one step on it adds `stride` to the number of a point.
    stride, size = sweep.compared
    # Index the rows by the other axes and the seed, so that subtracting two tables pairs the right runs.
    value_index = rows["point"] // stride % size
    values = (
        rows[list(metrics)].astype("float64").set_index([rows["point"] - value_index * stride, rows["seed"]])
    )
    by_value = [values[(value_index == k).to_numpy()] for k in range(size)]
    tables = []
    for a, b in list(combinations(range(size), 2)) or [(0, 0)]:  # a single value still needs the columns
        paired_differences = by_value[b] - by_value[a]
        table = _spread(paired_differences, paired_differences.index.get_level_values("point"))
        table = table.assign(point_a=table["point"] + a * stride, point_b=table["point"] + b * stride)
        tables.append(table[(table["n"] > 0) & (a != b)])
    table = pd.concat(tables).sort_values(["point_a", "point_b"], kind="stable", ignore_index=True)
    # Add the values of the other axes, and the two compared values as the columns `a` and `b`.
    axes = _axes(sweep, rows)
    compared_axis = next(axis for axis in sweep.axes if any(c.path == sweep.compare for c in axis.columns))
    other_paths = [path for path in sweep.types if all(c.path != path for c in compared_axis.columns)]
    table = table.join(axes[other_paths], on="point_a")
    table = table.assign(
        a=table["point_a"].map(axes[sweep.compare]), b=table["point_b"].map(axes[sweep.compare])
    )
    return table[["point_a", "point_b", *other_paths, "a", "b", "metric", *INTERVAL]]


def _axes(sweep: Sweep, rows: pd.DataFrame) -> pd.DataFrame:
    """Return the values of the axes, indexed by point."""
    return rows.drop_duplicates("point").set_index("point")[list(sweep.types)]


def _spread(values: pd.DataFrame, points: pd.Series | pd.Index) -> pd.DataFrame:
    """Return the count, mean, standard deviation, minimum, maximum and 95 % confidence interval of grouped values.

    `points` gives the point (parameter combination) of each row of `values`, whose columns are metrics. The result has a
    row for each point and metric, ordered by point and then by metric.
    """
    groups = values.groupby(points)
    statistics = {
        "n": groups.count(),
        "mean": groups.mean(),
        "sd": groups.std(),
        "min": groups.min(),
        "max": groups.max(),
    }
    index = pd.MultiIndex.from_product([statistics["n"].index, values.columns], names=["point", "metric"])
    table = pd.DataFrame(
        {name: frame.to_numpy().ravel() for name, frame in statistics.items()}, index
    ).reset_index()
    # The half-width is proportional to the standard deviation, so Student's t is evaluated once for each sample size.
    margin = table["n"].map({n: half_width(n, 1.0) for n in table["n"].unique()}) * table["sd"]
    return table.assign(ci95_low=table["mean"] - margin, ci95_high=table["mean"] + margin)

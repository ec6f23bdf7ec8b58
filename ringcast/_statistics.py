"""Arranges the statistics of a sweep's rows as pandas DataFrames, for `SweepResults`.

They come from the rows because an exported file has no summary, the summary of an unfinished sweep lags behind, and
summary.json covers only the first points of a large sweep.
"""

from collections.abc import Callable, Iterator, Sequence
from math import isnan
from typing import Any

import pandas as pd

from engine.sweeps import Sweep
from engine.sweeps.columns import axis_columns
from engine.sweeps.decision.decide import Read, decide
from engine.sweeps.goal import SweepGoal
from engine.sweeps.reach import REACH_COLUMNS, Reaches
from engine.sweeps.statistics import Pairs, spread

INTERVAL = {"n": "int64"} | dict.fromkeys(("mean", "sd", "ci95_low", "ci95_high"), "float64")


def summary(
    sweep: Sweep, rows: pd.DataFrame, metrics: Sequence[str], unhealed: Callable[[int, str, int], int | None]
) -> pd.DataFrame:
    """Return a row of statistics for each point (parameter combination) and metric, from the `rows` of a sweep's runs.

    `unhealed` takes a point, a metric and the number of its successful runs without a value, and returns how many of these
    runs never recovered from their faults.
    """
    records = []
    for point, columns in _by_point(rows, metrics):
        for metric in metrics:
            values = [x for x in columns[metric] if not isnan(x)]
            count = unhealed(point, metric, sum(columns["succeeded"]) - len(values))
            records.append({"point": point, "metric": metric, **spread(values), "unhealed": count})
    types = INTERVAL | {"min": "float64", "max": "float64", "unhealed": "Int64"}
    table = pd.DataFrame(records, columns=["point", "metric", *types]).astype(types | {"point": "int64"})
    table["reach"] = table["point"].map(_reach(sweep, rows))
    return table.join(axes := _axes(sweep, rows), on="point")[["point", *axes, "metric", *types, "reach"]]


def differences(sweep: Sweep, rows: pd.DataFrame, metrics: Sequence[str]) -> pd.DataFrame:
    """Return the paired differences along the compared axis, which the sweep must have, with the values of all axes."""
    pairs, axes, names = Pairs(sweep, metrics), _axes(sweep, rows), axis_columns(sweep)
    for point, columns in _by_point(rows, metrics):
        pairs.add(point, columns)
    table = pd.DataFrame(pairs.differences(), columns=["point_a", "point_b", "metric", *INTERVAL])
    table = table.astype(INTERVAL | {"point_a": "int64", "point_b": "int64"})
    reach = _reach(sweep, rows)
    for end in "ab":
        table[f"reach_{end}"] = table[f"point_{end}"].map(reach)
        table[end] = table[f"point_{end}"].map(axes[names[str(sweep.compare)]])
    other_axes = [axis for axis in sweep.axes if all(c.path != sweep.compare for c in axis.columns)]
    others = [names[c.path] for axis in other_axes for c in axis.columns]
    return table.join(axes[others], on="point_a")[
        ["point_a", "point_b", *others, "a", "b", "metric", *INTERVAL, "reach_a", "reach_b"]
    ]


def decision(sweep: Sweep, rows: pd.DataFrame, goal: SweepGoal) -> pd.DataFrame:
    """Return a row for each cell, with its axes as in `rows`, and the engine's verdict. Raises: ScenarioError"""
    goal = sweep.by_paths(goal)
    answer, names = decide(sweep, goal, reader(rows)), axis_columns(sweep)
    records = [
        {
            names[c.path]: c.cell(j)
            for axis, j in zip(sweep.axes, sweep.digits(cell.results[0].point), strict=True)
            if axis.columns[0].path not in goal.choose
            for c in axis.columns
        }
        | {
            "verdict": cell.verdict,
            "choices": [answer.choices[k].label for k in cell.contenders],
            "reason": cell.reason,
            "notes": [*cell.notes, *(edge.note for edge in cell.edges)],
            "provisional": answer.provisional is not None,
        }
        for cell in answer.cells
    ]
    table = pd.DataFrame(records)
    table.attrs = {"headline": answer.standalone_headline, "notes": answer.notes}
    return table


def reader(rows: pd.DataFrame) -> Read:
    """Return the function through which the engine's verdicts read these rows."""

    def read(names: list[str]) -> Iterator[dict[str, list[Any]]]:
        present = rows[[name for name in names if name in rows]].astype(object)
        yield {name: column.tolist() for name, column in present.where(present.notna(), None).items()}

    return read


def _reach(sweep: Sweep, rows: pd.DataFrame) -> pd.Series:
    """Return the reach, indexed by point."""
    reaches = Reaches(sweep)
    reaches.add({name: rows[name].tolist() for name in ("point", *REACH_COLUMNS) if name in rows})
    return pd.Series({point: reaches.of(point).share for point in rows["point"].unique()}, dtype="float64")


def _by_point(rows: pd.DataFrame, metrics: Sequence[str]) -> Iterator[tuple[int, dict[str, list[Any]]]]:
    """Yield each point with its columns `run` and `succeeded` and its metrics, in which NaN marks a missing value."""
    columns = {name: rows[name].astype("float64").to_numpy() for name in metrics}
    columns |= {"run": rows["run"].to_numpy(), "succeeded": rows["error"].isna().to_numpy()}
    for point, indices in sorted(rows.groupby("point").indices.items()):
        yield int(point), {name: column[indices].tolist() for name, column in columns.items()}


def _axes(sweep: Sweep, rows: pd.DataFrame) -> pd.DataFrame:
    """Return the values of the axes, indexed by point."""
    return rows.drop_duplicates("point").set_index("point")[list(axis_columns(sweep).values())]

"""Names the columns of a sweep's rows, so that no two names are equal, even if letter case is ignored as in Spark."""

import re

from engine.core.errors import ScenarioError
from engine.run.measure.tables import TABLES
from engine.sweeps.axes import RowType
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import CAVEATS

AXIS_PREFIX = "axis."
NUMBERING: dict[str, RowType] = {"run": "int64", "point": "int64", "seed": "int64"}
COUNTS = ("expected", "delivered", "missed", *CAVEATS)
"""Every row has these counts, whichever metrics the sweep names."""
_BESIDE_AXES = {
    *("metric", "n", "mean", "sd", "ci95_low", "ci95_high", "min", "max", "q", "p5", "p25", "p50", "p75", "p95"),
    *("median_run", "worst_run", "unhealed", "reach", "partial", "chunk", "warning_kinds"),
    *("point_a", "point_b", "a", "b", "reach_a", "reach_b", "verdict", "choices", "reason", "notes", "provisional"),
    *(name for table in TABLES.values() for name in table.types),
}  # fmt: skip
"""The further columns of the summary, the differences, the verdicts, the exports and the tables of deliveries and nodes."""


def result_columns(sweep: Sweep) -> dict[str, RowType]:
    """Return the type of each column that follows the axes, by name."""
    return {
        "method": "string",
        "digest": "string",
        "events": "int64",
        "end_s": "double",
        **{name: "double" for name in sweep.metrics if name not in ("events", "end_s", *COUNTS)},
        "worst_s": "double",
        "worst_why": "string",
        "error": "string",
        "engine": "string",
        **dict.fromkeys(COUNTS, "int64"),
        # If the sweep names these counts as metrics, they have their usual place and type.
        **{name: "int64" for name in ("subscribed", "received") if name not in sweep.metrics},
        "received_in_time": "int64",
        "received_backlog": "int64",
        "connected_share": "double",
        "warnings": "string",
        "warnings_by_kind": "string",
        "titled_warnings": "string",
        "automatic": "string",
    }


def axis_columns(sweep: Sweep) -> dict[str, str]:
    """Return the name of each axis's column in rows and summaries, by path.

    It is the axis's `name` or else its path, with AXIS_PREFIX in front for as long as a result or an earlier axis has it.
    """
    names, taken = {}, {name.casefold() for name in (*NUMBERING, *result_columns(sweep))}
    for c in sweep.columns:
        name = c.steps.name or c.path
        while name.casefold() in taken:
            name = AXIS_PREFIX + name
        names[c.path] = name
        taken.add(name.casefold())
    return names


def check_axis_names(sweep: Sweep) -> None:
    """Raise ScenarioError unless each `name` of an axis is a column of its own that Spark can select without quotes."""
    results = {name.casefold() for name in (*NUMBERING, *result_columns(sweep), *_BESIDE_AXES)}
    for k, axis in enumerate(sweep.axes):
        for i, c in enumerate(axis.columns):
            if (name := c.steps.name) is None:
                continue
            at = f"axes[{k}]{f'.zip[{i}]' * ('zip' in sweep.plain['axes'][k])}.name"
            if not re.fullmatch("[A-Za-z][A-Za-z0-9_]*", name):
                allowed = "ASCII letters, digits and _, beginning with a letter, as in flaps_per_s"
                raise ScenarioError(at, name, allowed, "not usable as the name of a column")
            others = {
                (x or "").casefold() for o in sweep.columns if o is not c for x in (o.path, o.steps.name)
            }
            if name.casefold() in results | others:
                owner = "another axis" if name.casefold() in others else "a column of the results"
                allowed = "a name that differs by more than letter case"
                raise ScenarioError(at, name, allowed, f"{owner} has this name")

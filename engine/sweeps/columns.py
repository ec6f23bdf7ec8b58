"""Names the columns of a sweep's rows, so that no two names are equal, even if letter case is ignored as in Spark."""

from engine.sweeps.axes import RowType
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import CAVEATS

AXIS_PREFIX = "axis."
NUMBERING: dict[str, RowType] = {"run": "int64", "point": "int64", "seed": "int64"}
COUNTS = ("expected", "delivered", "missed", *CAVEATS)
"""Every row has these counts, whichever metrics the sweep names."""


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

    The name is the path, with AXIS_PREFIX in front for as long as a result or an earlier axis has that name.
    """
    names, taken = {}, {name.casefold() for name in (*NUMBERING, *result_columns(sweep))}
    for path in sweep.types:
        name = path
        while name.casefold() in taken:
            name = AXIS_PREFIX + name
        names[path] = name
        taken.add(name.casefold())
    return names

"""Converts the rows and summaries of sweeps from other engine versions to the current format, without changing any file.

This is the second half of the door `engine.sweeps.earlier`, whose records say what each format lacks. It is apart from the
first half because reading rows needs Arrow. Arrow is in the extra `spark` and loads slowly, so functions import it late.

The summary of a stopped sweep, of any version, would lag behind its rows for ever. It is computed from the rows instead.
The rows also give the unhealed runs, the worst runs, the reach and the total energy that a summary lacks. The incomparable
points follow from the document, and the standings by metric from the other standings.
"""

import json
import re
from array import array
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, Any

from backend.jobs.row_statistics import StoredRows
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan, Sweep, extension
from engine.sweeps.columns import AXIS_PREFIX, axis_columns
from engine.sweeps.damage import DamagedFile, checksum
from engine.sweeps.earlier.definition_warnings import OF_DELIVERIES, format_warning
from engine.sweeps.earlier.formats import UNRECORDED_ENGINE, Format, format_written_by
from engine.sweeps.earlier.stored_metrics import with_stored_metrics
from engine.sweeps.earlier.total_energy import PARTS, TOTAL, with_total_energy
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.metrics import declaration
from engine.sweeps.problems import Problems
from engine.sweeps.reach import REACH_COLUMNS, Reaches, with_metric_standings

if TYPE_CHECKING:
    import pyarrow as pa

    from backend.jobs.parquet import Source

_WRONG_WORST = ("delivery_of_published", "delivery_of_routed", "received", "healed_s")
MAX_COMPUTED_RUNS = 1_000_000
"""A stopped sweep with more runs keeps its last summary, because a new summary could exceed a worker's limits."""


# --- rows


def read_table(source: Source, columns: Sequence[str]) -> pa.Table:
    """Read these columns of a chunk, filling in the columns and default metrics that an old chunk lacks."""
    import pyarrow as pa

    from backend.jobs.parquet import file_of

    file = file_of(source)
    names = _current_names(file.schema_arrow.names, columns)
    needed = {*columns, *(PARTS if TOTAL in columns else ())}
    table = file.read([stored for stored, name in names.items() if name in needed], use_threads=False)
    table = _with_total_column(table.rename_columns([names[stored] for stored in table.column_names]))
    for name in set(columns) - set(table.column_names):
        # `repeat` imports pandas, which takes longer than reading a small sweep.
        column = pa.repeat(UNRECORDED_ENGINE, len(table)) if name == "engine" else pa.nulls(len(table))
        table = table.append_column(name, column)
    return table.select(list(columns))


def read_columns(
    source: Source, columns: Sequence[str], indices: Sequence[int] | None = None
) -> dict[str, list[Any]]:
    """Read these columns of a chunk as lists; with `indices`, only those rows. Raises OSError."""
    import pyarrow as pa

    table = read_table(source, columns)
    if indices is not None:  # a list would make Arrow import pandas
        buffers: list[Any] = [None, pa.py_buffer(array("q", indices))]
        table = table.take(pa.Array.from_buffers(pa.int64(), len(indices), buffers))
    return {name: table.column(name).to_pylist() for name in columns}


def stored_rows(folder: Folder, plan: Plan | None = None) -> StoredRows:
    """Return the rows of a folder of any format. With `plan`, each chunk must hold the runs of the plan."""
    return StoredRows(folder, plan, read_table, folder.format.unjudged_protocols)


def current_rows(sweep: Sweep, table: pa.Table) -> tuple[Sweep, pa.Table]:
    """Return a sweep with the metrics that its stored rows have, and these rows with the current names of the axes."""
    names = _current_names(table.column_names, axis_columns(sweep).values())
    table = table.rename_columns(list(names.values()))
    stored = _format_of(table)
    sweep = with_stored_metrics(sweep, stored)
    if stored.lacks_total_energy:
        return with_total_energy(sweep), _with_total_column(table)
    return sweep, table


def definitions_warning(sweep: Sweep, table: pa.Table) -> str | None:
    """Return a warning if these rows of the sweep have metrics with an old definition, and None otherwise."""
    # A healing time can be wrong even if it is null in every row.
    metrics = [
        name
        for name in sweep.metrics
        if name.partition(".")[0] not in OF_DELIVERIES or _has_values(table, name)
    ]
    return format_warning(_format_of(table), metrics, sweep)


def engine_of_rows(column: Iterable[str | None]) -> str:
    """Return the engine version of rows from their column `engine`, which is empty if the rows lack it."""
    return next(iter(column), None) or UNRECORDED_ENGINE


def _format_of(table: pa.Table) -> Format:
    column = table["engine"][:1].to_pylist() if "engine" in table.column_names else []
    return format_written_by(str(engine_of_rows(column)))


def _has_values(table: pa.Table, column: str) -> bool:
    return column in table.column_names and table[column].null_count < table.num_rows


def _current_names(stored: Sequence[str], columns: Iterable[str]) -> dict[str, str]:
    """Map the `stored` column names to their names among `columns`. Before format 5, no axis had a prefix."""
    renamed = {
        re.sub(f"^({re.escape(AXIS_PREFIX)})+", "", name): name for name in columns if name not in stored
    }
    return {name: renamed.get(name, name) for name in stored}


def _with_total_column(table: pa.Table) -> pa.Table:
    """Return the rows with the total energy, if they have only its parts."""
    import pyarrow.compute as pc

    if TOTAL in table.column_names or not {*PARTS} <= {*table.column_names}:
        return table
    return table.append_column(TOTAL, pc.add(*(table[part] for part in PARTS)))


# --- summaries


class _Corrections:
    """Recomputes the worst run and the number of unhealed runs, by point and metric, for a result folder of format 1."""

    def __init__(self, folder: Folder) -> None:
        """Read the folder's rows, and store (worst run, number of unhealed runs) for each point and affected metric.

        A point is one parameter combination. An unhealed run never recovered from its faults.
        """
        self._readable = _can_read_rows()
        self._found: dict[tuple[int, str], tuple[int | None, int | None]] = {}
        # Affected are the metrics whose worst run format 1 got wrong, and those for which a missing value is the worst.
        metrics = [m for m in folder.sweep().metrics if m in _WRONG_WORST or declaration(m).null_is_worst]
        if metrics and self._readable:
            rows = stored_rows(folder)
            for point, columns in rows.by_point(metrics):
                self._found |= {(point, m): rows.worst(point, columns, m) for m in metrics}

    def of(self, point: int, metric: str) -> dict[str, Any]:
        """Return the corrected statistics of a point and metric. Their values are None if the rows cannot be read."""
        worst_run, unhealed = self._found.get((point, metric), (None, 0))
        changes = {"unhealed": unhealed if self._readable else None}
        return changes | ({"worst_run": worst_run} if metric in _WRONG_WORST else {})


@lru_cache(maxsize=16)
def _corrections(path: Path) -> _Corrections:
    """The corrections for a folder of format 1, whose rows never change."""
    return _Corrections(Folder(path))


def corrected(folder: Folder, rows: Iterable[dict[str, Any]]) -> Iterable[dict[str, Any]]:
    """Return the folder's rows of statistics, one for each point and metric, with correct unhealed and worst runs."""
    if not folder.format.lacks_unhealed:
        return rows
    return (row | _corrections(folder.path).of(row["point"], row["metric"]) for row in rows)


def has_old_summary(folder: Folder) -> bool:
    """Whether the folder's summary.json lacks something that `current_summary` adds."""
    return folder.format.lacks_named_warnings  # a format that lacks anything else lacks them too


def _can_read_rows() -> bool:
    return find_spec("pyarrow") is not None


def summary_lags(folder: Folder, *, running: bool = False) -> bool:
    """Whether an unfinished sweep's statistics come from its rows, because summary.json may lack finished runs.

    The job of a `running` sweep renews that file, but knows only the chunks, and not the earlier rows of a grown sweep.
    """
    if folder.done or not (folder.local and _can_read_rows()):
        return False
    if folder.outdated or extension.earlier_files(folder):
        return True
    if running or next(folder.chunks(), None) is None:
        return False
    with suppress(DamagedFile):
        return int((folder.read_summary() or {}).get("runs_done", 0)) <= MAX_COMPUTED_RUNS
    return True


def rows_version(folder: Folder) -> str:
    """Return a text that changes whenever the finished runs in a local folder do."""
    names = sorted([*folder.names("rows"), *extension.earlier_files(folder)])
    # A sweep that is deleted and started again may divide its runs differently.
    return checksum(repr((names, (folder.path / "sweep.json").stat().st_mtime_ns)).encode())


def _planned_rows(folder: Folder) -> StoredRows:
    # An interrupted extension may have left the plan of the shorter sweep.
    plan = None if extension.earlier_files(folder) else folder.plan(folder.sweep().runs)
    return stored_rows(folder, plan)


@lru_cache(maxsize=16)
def _summary_of_rows(path: Path, version: str) -> str:
    """Compute a folder's summary from its rows. It is cached by their `rows_version`, as JSON, which takes less memory."""
    return json.dumps(_planned_rows(Folder(path)).summary())


@lru_cache(maxsize=16)
def _reach(path: Path, runs_done: int) -> tuple[str | None, dict[int, dict[str, Any]]]:
    """Return the warning about the reach in a folder whose rows never change, and the reach of each point of its summary.

    They come from the rows, or from the means of the summary unless exactly its `runs_done` rows can be read.
    """
    folder = Folder(path)
    sweep, runs = folder.sweep(), 0
    reaches = Reaches(sweep)
    with suppress(OSError, ScenarioError):  # an intact summary stays readable beside a damaged chunk
        for _, columns in stored_rows(folder).by_point(REACH_COLUMNS) if _can_read_rows() else ():
            reaches.add(columns)
            runs += len(columns["run"])
    if runs != runs_done:
        reaches, points = Reaches(sweep), (folder.read_summary() or {}).get("points", [])
        means = {name: [x["metrics"].get(name, {}).get("mean") for x in points] for name in REACH_COLUMNS}
        reaches.add(means | {"point": [x["point"] for x in points]})
    found = reaches.added_to([{"point": point} for point in range(min(sweep.points, MAX_POINTS))])
    return reaches.warning(), {point["point"]: point for point in found}


def _with_reach(folder: Folder, summary: dict[str, Any]) -> dict[str, Any]:
    """Return a summary of the folder with the reach of its points."""
    if not summary["points"]:
        return summary
    warning, by_point = _reach(folder.path, summary.get("runs_done", 0))
    points = [point | by_point.get(point["point"], {}) for point in summary["points"]]
    return summary | {"reach_warning": warning, "points": points}


def _with_total_energy(folder: Folder, summary: dict[str, Any]) -> dict[str, Any]:
    """Return a summary of the folder with the statistics of a total energy that only its rows can give."""
    points = summary["points"]
    if not points or TOTAL in points[0]["metrics"] or not _can_read_rows():
        return summary
    with suppress(OSError, ScenarioError):  # an intact summary stays readable beside a damaged file
        if TOTAL not in folder.sweep().metrics:
            return summary
        of_rows = json.loads(_summary_of_rows(folder.path, rows_version(folder)))
        if of_rows["runs_done"] == summary.get("runs_done"):
            for point, found in zip(points, of_rows["points"], strict=True):
                point["metrics"][TOTAL] = found["metrics"][TOTAL]
            summary["differences"] += [pair for pair in of_rows["differences"] if pair["metric"] == TOTAL]
    return summary


def _with_named_warnings(folder: Folder, summary: dict[str, Any]) -> dict[str, Any]:
    """Return a summary of the folder whose warnings are worded again from its rows, if exactly these can be read."""
    runs = summary.get("runs_done", 0)
    with suppress(OSError, ScenarioError):  # an intact summary stays readable beside a damaged file
        if summary.get("reach_warning") and (warning := _reach(folder.path, runs)[0]):
            summary = summary | {"reach_warning": warning}
        if any(x["kind"] for x in summary.get("warnings", ())) and _can_read_rows():
            by_point = [(len(x["run"]), Problems.of_rows(x)) for _, x in stored_rows(folder).by_point(())]
            if sum(count for count, _ in by_point) == runs:
                problems = sum((found for _, found in by_point), Problems())
                return summary | {"warnings": problems.as_summary(folder.sweep(), runs)["warnings"]}
    return summary


def all_points(folder: Folder) -> Iterator[dict[str, Any]]:
    """Yield the statistics of every parameter combination of a sweep, computed from its rows."""
    return _planned_rows(folder).points()


def current_summary(folder: Folder, *, running: bool = False) -> dict[str, Any] | None:
    """Return the latest summary of a sweep in the current format, or None if there is none yet. Raises DamagedFile."""
    summary: dict[str, Any] | None
    if summary_lags(folder, running=running):
        summary = {"engine": folder.engine, **json.loads(_summary_of_rows(folder.path, rows_version(folder)))}
    else:
        summary = _stored_summary(folder)
    if summary is None or ("incomparable" in summary and not folder.format.lacks_metric_standings):
        return summary
    summary = summary | {"points": [with_metric_standings(x, x["metrics"]) for x in summary["points"]]}
    with suppress(ScenarioError):  # an intact summary stays readable beside a damaged document
        found = incomparable_points(folder.sweep(), MAX_POINTS)
        # The stored entries may know more, because the plug-ins were loaded when they were written.
        known = {(x["metric"], x["axis"]) for x in found}
        stored = (x for x in summary.get("incomparable", ()) if (x["metric"], x["axis"]) not in known)
        summary["incomparable"] = [*found, *stored]
    return summary


def _stored_summary(folder: Folder) -> dict[str, Any] | None:
    """Return summary.json, with all that its format lacks and its rows can tell. Raises DamagedFile."""
    if (summary := folder.read_summary()) is None:
        return None
    stored = folder.format
    if stored.lacks_unhealed:
        summary["engine"] = folder.engine
        for point in summary["points"]:
            for metric, statistics in point["metrics"].items():
                statistics.update(_corrections(folder.path).of(point["point"], metric))
    if stored.lacks_named_warnings and folder.local:
        summary = _with_named_warnings(folder, summary)
    if stored.lacks_reach and folder.local:
        summary = _with_reach(folder, summary)
    if stored.lacks_total_energy and folder.local:
        summary = _with_total_energy(folder, summary)
    # Add the fields about failed and warned runs that an older summary lacks.
    if "warnings" in summary:
        return summary
    return Problems.of_summary(summary).as_summary(None, summary.get("runs_done", 0)) | summary

"""Converts the summaries of sweeps from other engine versions to the current format, without changing their files.

Nobody continues such a sweep, so the summary of an unfinished sweep would lag behind its rows for ever. It is computed
from the rows instead. Format 1 does not count unhealed runs, and names the wrong worst run for some metrics. Both also
follow from the rows, and so does the reach, which formats 1 to 5 lack. Reading rows needs the extra `spark`.
Before format 7, the total energy follows from the rows. Before format 8, the incomparable points follow from the document,
and the standings by metric follow from the other standings.
"""

import json
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from backend.jobs.row_statistics import StoredRows
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, _extension
from engine.sweeps._incomparable import incomparable_points
from engine.sweeps._reach import REACH_COLUMNS, Reaches, with_metric_standings
from engine.sweeps._total_energy import TOTAL
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.metrics import declaration
from engine.sweeps.problems import Problems

WRONG_WORST = ("delivery_of_published", "delivery_of_routed", "received", "healed_s")


class Corrections:
    """Recomputes the worst run and the number of unhealed runs, by point and metric, for a result folder of format 1."""

    def __init__(self, folder: Folder) -> None:
        """Read the folder's rows, and store (worst run, number of unhealed runs) for each point and affected metric.

        A point is one parameter combination. An unhealed run never recovered from its faults.
        """
        self._readable = _can_read_rows()
        self._found: dict[tuple[int, str], tuple[int | None, int | None]] = {}
        # Affected are the metrics whose worst run format 1 got wrong, and those for which a missing value is the worst.
        metrics = [m for m in folder.sweep().metrics if m in WRONG_WORST or declaration(m).null_is_worst]
        if metrics and self._readable:
            rows = StoredRows(folder, None)
            for point, columns in rows.by_point(metrics):
                self._found |= {(point, m): rows.worst(point, columns, m) for m in metrics}

    def of(self, point: int, metric: str) -> dict[str, Any]:
        """Return the corrected statistics of a point and metric. Their values are None if the rows cannot be read."""
        worst_run, unhealed = self._found.get((point, metric), (None, 0))
        changes = {"unhealed": unhealed if self._readable else None}
        return changes | ({"worst_run": worst_run} if metric in WRONG_WORST else {})


@lru_cache(maxsize=16)
def corrections(path: Path) -> Corrections:
    """The corrections for a folder of format 1, whose rows never change."""
    return Corrections(Folder(path))


def _can_read_rows() -> bool:
    return find_spec("pyarrow") is not None


def is_abandoned(folder: Folder) -> bool:
    """Whether another engine version left the sweep unfinished, so that its statistics come from the rows."""
    return not folder.done and folder.engine != ENGINE_VERSION and _can_read_rows()


def _stored_rows(folder: Folder) -> StoredRows:
    # An interrupted extension may have left the plan of the shorter sweep.
    plan = None if _extension.earlier_files(folder) else folder.plan(folder.sweep().runs)
    return StoredRows(folder, plan)


@lru_cache(maxsize=16)
def _summary_of_rows(path: Path) -> str:
    """Compute a folder's summary from its rows, which never change. It is cached as JSON, which takes less memory."""
    return json.dumps(_stored_rows(Folder(path)).summary())


@lru_cache(maxsize=16)
def _reach(path: Path, runs_done: int) -> tuple[str | None, dict[int, dict[str, Any]]]:
    """Return the warning about the reach in a folder whose rows never change, and the reach of each point of its summary.

    They come from the rows, or from the means of the summary unless exactly its `runs_done` rows can be read.
    """
    folder = Folder(path)
    sweep, runs = folder.sweep(), 0
    reaches = Reaches(sweep)
    with suppress(OSError, ScenarioError):  # an intact summary stays readable beside a damaged chunk
        for _, columns in StoredRows(folder, None).by_point(REACH_COLUMNS) if _can_read_rows() else ():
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
        of_rows = json.loads(_summary_of_rows(folder.path))
        if of_rows["runs_done"] == summary.get("runs_done"):
            for point, found in zip(points, of_rows["points"], strict=True):
                point["metrics"][TOTAL] = found["metrics"][TOTAL]
            summary["differences"] += [pair for pair in of_rows["differences"] if pair["metric"] == TOTAL]
    return summary


def all_points(folder: Folder) -> Iterator[dict[str, Any]]:
    """Yield the statistics of every parameter combination of a sweep that another engine version left unfinished."""
    return _stored_rows(folder).points()


def current_summary(folder: Folder) -> dict[str, Any] | None:
    """Return the latest summary of a sweep in the current format, or None if there is none yet. Raises DamagedFile."""
    summary = _with_statistics(folder)
    if summary is None or ("incomparable" in summary and folder.versions().format >= 8):
        return summary
    summary = summary | {"points": [with_metric_standings(x, x["metrics"]) for x in summary["points"]]}
    with suppress(ScenarioError):  # an intact summary stays readable beside a damaged document
        found = incomparable_points(folder.sweep(), MAX_POINTS)
        # The stored entries may know more, because the plug-ins were loaded when they were written.
        known = {(x["metric"], x["axis"]) for x in found}
        stored = (x for x in summary.get("incomparable", ()) if (x["metric"], x["axis"]) not in known)
        summary["incomparable"] = [*found, *stored]
    return summary


def _with_statistics(folder: Folder) -> dict[str, Any] | None:
    """Return the latest summary, with all that its format lacks and its rows can tell. Raises DamagedFile."""
    # If another engine version left the sweep unfinished, its summary file may lag behind the stored rows.
    if is_abandoned(folder):
        return _with_reach(folder, {"engine": folder.engine, **json.loads(_summary_of_rows(folder.path))})
    if (summary := folder.read_summary()) is None:
        return None
    # Format 1 lacks the engine version and the counts of unhealed runs, and has some wrong worst runs.
    if folder.versions().format == 1:
        summary["engine"] = folder.engine
        for point in summary["points"]:
            for metric, statistics in point["metrics"].items():
                statistics.update(corrections(folder.path).of(point["point"], metric))
    if folder.versions().format <= 5 and folder.local:
        summary = _with_reach(folder, summary)
    if folder.versions().format <= 6 and folder.local:
        summary = _with_total_energy(folder, summary)
    # Add the fields about failed and warned runs that an older summary lacks.
    if "warnings" in summary:
        return summary
    return Problems.of_summary(summary)._as_summary(None, summary.get("runs_done", 0)) | summary

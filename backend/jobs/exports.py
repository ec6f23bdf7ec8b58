"""Streams the finished runs and the statistics of a sweep as CSV or Parquet files. Call these functions in workers."""

import json
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

from backend.jobs import folders
from backend.jobs.csv_cells import csv_line
from backend.jobs.earlier import (
    all_points,
    corrected,
    current_summary,
    read_table,
    summary_lags,
)
from backend.jobs.results import RUNS, finished_chunks, rows_if_grown
from engine.scenario.scenario import dump
from engine.sweeps import Folder, sources
from engine.sweeps.columns import axis_columns
from engine.sweeps.goal_checks import check_recorded
from engine.sweeps.metrics import is_removed
from engine.sweeps.problems import unfinished
from engine.sweeps.public import public_sweep
from engine.sweeps.rows import row_columns
from engine.sweeps.stored_plugins import parse_sources

STATISTICS = ("n", "mean", "sd", "ci95_low", "ci95_high", "min", "max")
PERCENTILES = (5, 25, 50, 75, 95)


def export_rows(root: Path, id: str, form: str, own_goal: str | None = None) -> Iterator[bytes]:
    """Stream all finished rows in the order of the runs. `form` is "csv" or "parquet", which includes the goal."""
    from backend.jobs import parquet

    sweep, folder = folders.sweep_of(root, id), Folder(root / id)
    columns = row_columns(sweep)
    if (grown := rows_if_grown(folder, list(columns))) is not None:
        tables, finished = iter([grown]), grown.num_rows
    else:
        plan, numbers = finished_chunks(folder)
        # Check all chunks first, because an error during the download could only cut the file short.
        finished = sum(len(read_table(parquet.chunk(folder, plan, number), ["run"])) for number in numbers)
        tables = (read_table(folder.chunk(number), list(columns)) for number in numbers)
    if form == "csv":
        return parquet.as_csv(
            tables, columns, _notes(folder, folder.format.warning_column, unfinished(sweep, finished))
        )
    if (goal := folders.goal_of(root, id, own_goal)) is not None and own_goal:
        # The file's readers expect a column for each metric of its goal, unless that metric has been removed.
        check_recorded(sweep, {path: name for path, name in goal.metrics.items() if not is_removed(name)})
    document = public_sweep(replace(sweep, goal=goal).with_goal)
    plugins = list(parse_sources(sources.read(folder), sweep).values())
    return parquet.as_parquet(
        tables,
        columns,
        {
            "sweep": dump(document),
            "plugins": json.dumps(plugins, indent=1).encode() if plugins else b"",
            "partial": unfinished(sweep, finished).encode(),
        },
    )


def _notes(folder: Folder, warning_column: str, partial: str) -> dict[str, str]:
    """Return what each line of a CSV file must say, by column: that it has old definitions, or that it is partial."""
    notes = {warning_column: folder.format_warning(), "partial": partial}
    return {column: text for column, text in notes.items() if text}


def export_summary(root: Path, id: str) -> Iterator[bytes]:
    """Stream the statistics of all finished runs as CSV, with a line for each point and metric."""
    folder, sweep = Folder(root / id), folders.sweep_of(root, id)
    axes, is_computed, summary = axis_columns(sweep), summary_lags(folder), current_summary(folder) or {}
    rows = _statistics(folder, axes, summary, is_computed=is_computed)
    return _summary_lines(
        folder,
        list(axes.values()),
        rows,
        _notes(folder, "warnings", unfinished(sweep, summary.get("runs_done", 0))),
    )


def _summary_lines(
    folder: Folder, axes: list[str], rows: Iterable[dict[str, Any]], notes: dict[str, str]
) -> Iterator[bytes]:
    """Yield the CSV header, and a line for each row of statistics. The `notes` are extra columns."""
    names = ("point", *axes, "metric", *STATISTICS)
    engine = folder.versions().engine
    yield csv_line([*names, *(f"p{k}" for k in PERCENTILES), *RUNS, "unhealed", "engine", *notes, "reach"])
    for row in corrected(folder, rows):
        # `q` lists the percentiles 0 to 100, or is None if the point has too few values.
        percentiles = [None if row["q"] is None else row["q"][k] for k in PERCENTILES]
        yield csv_line(
            [
                *(row[name] for name in names),
                *percentiles,
                *(row[name] for name in RUNS),
                row.get("unhealed"),
                engine,
                *notes.values(),
                row.get("reach"),
            ]
        )


def _statistics(
    folder: Folder, axes: dict[str, str], summary: dict[str, Any], *, is_computed: bool
) -> Iterator[dict[str, Any]]:
    """Return a row of statistics for each point and metric. `axes` maps the path of each axis to its column.

    They come from the summary. If that is truncated, they come from summary.parquet, or from the rows if it `is_computed`.

    Raises DamagedFile at once, not during the iteration.
    """
    points = all_points(folder) if summary.get("truncated") and is_computed else summary.get("points", [])
    if summary.get("truncated") and folder.done and (part_files := folder.summary_parts()):
        from backend.jobs import parquet

        # Opening a file checks it for damage, before the lazy iteration begins.
        for name in part_files:
            with parquet.opened(folder, name, folder.read_summary_file(name)):
                pass
        return (row for name in part_files for row in parquet.rows(folder.path / name))
    return (
        {name: point["values"][path] for path, name in axes.items()}
        | {"point": point["point"], "metric": metric, "reach": point.get("reach"), **statistics}
        for point in points
        for metric, statistics in point["metrics"].items()
    )

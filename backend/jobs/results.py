"""Reads single runs, failures and exports from the result folder of a sweep. Call these functions in workers.

Chunks are numbered in the order of their runs, and the plan gives the runs of each chunk, so no search is necessary.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

from backend.errors import Refusal
from backend.jobs import folders
from backend.jobs.csv_cells import csv_line
from backend.jobs.earlier import (
    all_points,
    corrected,
    current_summary,
    is_abandoned,
    read_columns,
    read_table,
)
from backend.jobs.schemas import SweepDots, SweepFailure, SweepRun
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.registry import REPLACEABLE
from engine.scenario.earlier.stored_runs import document_of_row
from engine.scenario.public import public_scenario
from engine.scenario.scenario import dump
from engine.sweeps import Folder, Plan, sources
from engine.sweeps.columns import axis_columns
from engine.sweeps.damage import DamagedFile
from engine.sweeps.folder import chunk_name
from engine.sweeps.metrics import CAVEATS
from engine.sweeps.public import public_sweep
from engine.sweeps.reach import reach_of_row
from engine.sweeps.rows import row_columns
from engine.sweeps.stored_goal import read_goal
from engine.sweeps.warnings import titled_text

STATISTICS = ("n", "mean", "sd", "ci95_low", "ci95_high", "min", "max")
PERCENTILES = (5, 25, 50, 75, 95)
RUNS = ("median_run", "worst_run")

MAX_FILES = 1_500
"""The largest number of chunks to open for one response. Opening so many takes a second or two."""


def finished_chunks(folder: Folder) -> tuple[Plan | None, list[int]]:
    """Return the plan (which runs each chunk file holds) and the finished chunks' sorted numbers. Raises DamagedFile."""
    done, numbers = folder.done, sorted(folder.chunks())  # in this order, because a writer may be at work
    plan = _plan(folder, begun=done or bool(numbers))
    # An unfinished sweep may lack chunks, so the list is checked only if the sweep is done or a number is outside the plan.
    if plan is not None and (done or (numbers and numbers[-1] >= plan.chunks)):
        folder.check_chunks(plan, numbers)
    return plan, numbers


def _plan(folder: Folder, *, begun: bool) -> Plan | None:
    """Return the folder's plan (how its runs are divided into chunk files), or None if it has none yet.

    `begun` says that the folder has results, in which case a missing plan raises DamagedFile.
    """
    plan = folder.plan(folders.sweep_of(folder.path.parent, folder.path.name).runs)
    if plan is None and begun:
        raise DamagedFile(str(folder), "plan.json", "it is missing")
    return plan


# --- dots


def dots(root: Path, id: str, metric: str, limit: int) -> SweepDots:
    """Return a metric's values in about `limit` runs from all over the sweep, to be drawn as dots in a chart.

    The sample is evenly spaced, and adds median and worst runs. Raises ScenarioError if the metric was not measured.
    """
    sweep, folder = folders.sweep_of(root, id), Folder(root / id)
    if metric not in sweep.metrics:
        raise ScenarioError(
            "metric", metric, one_of(metric, list(sweep.metrics)), "not measured in this sweep"
        )
    plan, chunks = finished_chunks(folder)
    answer = SweepDots(run=[], point=[], seed=[], value=[], of=0)
    if plan is None:
        return answer
    # The runs are stored in chunk files. `plan.chunk` gives the range of run numbers in a chunk.
    rows_per_chunk = {chunk_number: len(range(*plan.chunk(chunk_number))) for chunk_number in chunks}
    answer.of = sum(rows_per_chunk.values())
    # This maps each chunk's number to the indices of the rows to read from it.
    chosen_rows = _spread_out(rows_per_chunk, limit)
    for run in _notable_runs(folder, metric, limit):
        chunk_number = plan.chunk_of(run)
        # Add the run if its chunk is finished, unless that would open more than MAX_FILES files.
        if chunk_number in rows_per_chunk and (chunk_number in chosen_rows or len(chosen_rows) < MAX_FILES):
            chosen_rows[chunk_number].add(run - plan.chunk(chunk_number)[0])
    for chunk_number in sorted(chosen_rows):
        _add_dots(answer, folder, plan, chunk_number, metric, sorted(chosen_rows[chunk_number]))
    return answer


def _spread_out(sizes: dict[int, int], limit: int) -> dict[int, set[int]]:
    """Choose up to `limit` evenly spaced rows, and return their indices by chunk. `sizes` has each chunk's row count."""
    rows: dict[int, set[int]] = defaultdict(set)
    max_files, chunk_numbers = MAX_FILES // 2, list(sizes)  # the other half is for medians and worst runs
    # With too many chunk files, sample only from an evenly spaced subset of them.
    if len(chunk_numbers) > max_files:
        chosen = (chunk_numbers[k * len(chunk_numbers) // max_files] for k in range(max_files))
        sizes = {number: sizes[number] for number in chosen}
    total = sum(sizes.values())
    count = min(limit, total)
    # Number the rows consecutively across the chunks, and convert each chosen position to an index within its chunk.
    positions = iter(k * total // count for k in range(count))
    position, chunk_start = next(positions, None), 0
    for number, size in sizes.items():
        while position is not None and position < chunk_start + size:
            rows[number].add(position - chunk_start)
            position = next(positions, None)
        chunk_start += size
    return rows


def _notable_runs(folder: Folder, metric: str, limit: int) -> list[int]:
    """Return the median and the worst run of each point, or of evenly spaced points if they would exceed `limit`."""
    points = (current_summary(folder) or {}).get("points", [])
    # Each point (parameter combination) contributes two runs.
    if 2 * len(points) > limit:
        points = [points[2 * k * len(points) // limit] for k in range(limit // 2)]
    runs = []
    for point in points:
        statistics = point["metrics"].get(metric, {})
        runs += [run for name in RUNS if (run := statistics.get(name)) is not None]
    return runs


def _add_dots(
    answer: SweepDots, folder: Folder, plan: Plan, number: int, metric: str, indices: list[int]
) -> None:
    """Append the rows at `indices` of a chunk to `answer`, except those without a value for the metric."""
    from backend.jobs import parquet

    columns = read_columns(parquet.chunk(folder, plan, number), ["run", "point", "seed", metric], indices)
    for run, point, seed, value in zip(*columns.values(), strict=True):
        if value is not None:
            answer.run.append(run)
            answer.point.append(point)
            answer.seed.append(seed)
            answer.value.append(value)


# --- single runs


def row_of(root: Path, id: str, number: int) -> dict[str, Any]:
    """Return the columns of one run. Raises Refusal if it does not exist or is not simulated yet, and DamagedFile."""
    from backend.jobs import parquet

    sweep, folder = folders.sweep_with_run(root, id, number), Folder(root / id)
    done = folder.done
    not_simulated_error = Refusal(
        404, "run", number, "another attempt later", "this run has not been simulated yet"
    )
    if (plan := _plan(folder, begun=done)) is None:
        raise not_simulated_error
    # The plan tells which chunk file holds the run. A missing file is damage only if the sweep is done.
    chunk = plan.chunk_of(number)
    try:
        source = parquet.chunk(folder, plan, chunk)
    except FileNotFoundError:
        raise (
            DamagedFile(str(folder), chunk_name(chunk), "it is missing") if done else not_simulated_error
        ) from None
    # Read the run's single row, whose index is its distance from the first run of the chunk.
    columns = read_columns(source, list(row_columns(sweep)), [number - plan.chunk(chunk)[0]])
    return {name: column[0] for name, column in columns.items()}


def run(root: Path, id: str, number: int) -> SweepRun:
    """Return the results and the scenario of one run. Raises Refusal if it does not exist or is not simulated yet."""
    row, sweep = row_of(root, id, number), folders.sweep_of(root, id)
    # The web UI opens this document, in which the name of a plug-in could now mean a built-in protocol.
    document = sweep.document(number, row["engine"])
    if (name := str(document.get("protocol", {}).get("name"))).lower() in REPLACEABLE:
        sweep.check_plugins([name])
    return SweepRun(
        run=number,
        point=row["point"],
        seed=row["seed"],
        values=sweep.shown(row["point"]),
        # The caveats, such as the number of unfinished publications, are included only if they are not zero.
        metrics={name: row[name] for name in (*sweep.metrics, *filter(row.get, CAVEATS))},
        reach=reach_of_row(row),
        method=row["method"] or sweep.method,
        engine=row["engine"],
        digest=row["digest"],
        error=row["error"],
        warnings=titled_text(row),
        worst_s=row["worst_s"],
        worst_why=row["worst_why"],
        automatic=json.loads(row["automatic"] or "{}"),
        document=public_scenario(document_of_row(row["engine"], document, row["automatic"])),
    )


def failures(root: Path, id: str, limit: int) -> list[SweepFailure]:
    """Return the first `limit` runs that ended with an error."""
    from backend.jobs import parquet

    folder = Folder(root / id)
    failed: list[SweepFailure] = []
    plan, numbers = finished_chunks(folder)
    for number in numbers:
        source = parquet.chunk(folder, plan, number)
        if not parquet.may_have_values(source, "error"):
            continue
        columns = read_columns(source, ["run", "point", "seed", "error"])
        failed += [
            SweepFailure(run=run, point=point, seed=seed, error=error)
            for run, point, seed, error in zip(*columns.values(), strict=True)
            if error is not None
        ]
        if len(failed) >= limit:
            break
    return failed[:limit]


# --- exports


def export_rows(root: Path, id: str, form: str) -> Iterator[bytes]:
    """Stream all finished rows in the order of the runs. `form` is "csv" or "parquet"."""
    from backend.jobs import parquet

    sweep, folder = folders.sweep_of(root, id), Folder(root / id)
    plan, numbers = finished_chunks(folder)
    for number in numbers:  # an error during the download could only cut the file short
        parquet.chunk(folder, plan, number)
    columns = row_columns(sweep)
    tables = (read_table(folder.chunk(number), list(columns)) for number in numbers)
    if form == "csv":
        return parquet.as_csv(tables, columns, folder.format_warning(), folder.format.warning_column)
    document = public_sweep(replace(sweep, goal=read_goal(folder)).with_goal)
    return parquet.as_parquet(tables, columns, dump(document), sources.read(folder))


def export_summary(root: Path, id: str) -> Iterator[bytes]:
    """Stream the statistics as CSV, with a line for each point and metric."""
    folder, axes = Folder(root / id), axis_columns(folders.sweep_of(root, id))
    return _summary_lines(folder, list(axes.values()), _statistics(folder, axes))


def _summary_lines(folder: Folder, axes: list[str], rows: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    """Yield the CSV header, and a line for each row of statistics."""
    names = ("point", *axes, "metric", *STATISTICS)
    engine = folder.versions().engine
    # Results that cannot be compared with current results get an extra column that says why.
    warning = {"warnings": text} if (text := folder.format_warning()) else {}
    yield csv_line([*names, *(f"p{k}" for k in PERCENTILES), *RUNS, "unhealed", "engine", *warning, "reach"])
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
                *warning.values(),
                row.get("reach"),
            ]
        )


def _statistics(folder: Folder, axes: dict[str, str]) -> Iterator[dict[str, Any]]:
    """Return a row of statistics for each point and metric. `axes` maps the path of each axis to its column.

    They come from summary.json. If that is truncated, they come from summary.parquet, or from an abandoned sweep's rows.

    Raises DamagedFile at once, not during the iteration.
    """
    summary = current_summary(folder) or {}
    points = (
        all_points(folder) if summary.get("truncated") and is_abandoned(folder) else summary.get("points", [])
    )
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

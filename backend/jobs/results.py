"""Reads single runs, failures and the dots of charts from the result folder of a sweep. Call these functions in workers.

Chunks are numbered in the order of their runs, and the plan gives the runs of each chunk, so no search is necessary.
A grown sweep also has earlier rows until it is complete. They are merged with its chunks in memory.
"""

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from backend.errors import Problem, Refusal
from backend.jobs import folders
from backend.jobs.earlier import (
    current_summary,
    read_columns,
    read_table,
)
from backend.jobs.schemas import SweepDots, SweepFailure, SweepPoint, SweepRun
from backend.jobs.submission import Submission
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.registry import REPLACEABLE
from engine.scenario.earlier.stored_runs import document_of_row
from engine.scenario.public import public_scenario
from engine.scenario.spelling import needed_protocols
from engine.sweeps import Folder, Plan, Sweep, extension
from engine.sweeps.chart_names import SweepNames, chart_names
from engine.sweeps.damage import DamagedFile
from engine.sweeps.folder import MAX_POINTS, chunk_name
from engine.sweeps.metrics import CAVEATS
from engine.sweeps.reach import reach_of_row
from engine.sweeps.reuse import NEEDED, Reuse
from engine.sweeps.rows import row_columns
from engine.sweeps.statistics import distribution
from engine.sweeps.warnings import titled_text

if TYPE_CHECKING:
    import pyarrow as pa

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


def rows_if_grown(folder: Folder, columns: Sequence[str]) -> pa.Table | None:
    """Return these columns of all finished runs if the folder has earlier rows, and None if its chunks have them all."""
    if not extension.earlier_files(folder):
        return None
    from backend.jobs.grown_rows import merged_rows

    return merged_rows(folder, folders.sweep_of(folder.path.parent, folder.path.name), columns, read_table)


def finished_rows(folder: Folder, columns: Sequence[str]) -> Iterator[pa.Table]:
    """Yield these columns of all finished runs, in their order. Raises DamagedFile."""
    from backend.jobs import parquet

    if (grown := rows_if_grown(folder, columns)) is not None:
        yield grown
        return
    plan, numbers = finished_chunks(folder)
    for number in numbers:
        yield read_table(parquet.chunk(folder, plan, number), columns)


def counts(root: Path, id: str) -> tuple[int, int]:
    """Count the finished runs, and the failed runs among them. Raises DamagedFile."""
    errors = [table["error"] for table in finished_rows(Folder(root / id), ["error"])]
    return sum(map(len, errors)), sum(len(column) - column.null_count for column in errors)


def count_merged(root: Path, submission: Submission, ids: Sequence[str]) -> int:
    """Count the finished runs that a sweep could take from the stored sweeps with these ids. Raises DamagedFile."""
    sweep, runs = submission.sweep(), set[int]()
    for source in ids:
        reuse = Reuse(folders.sweep_of(root, source), sweep)
        for table in finished_rows(Folder(root / source), NEEDED):
            runs.update(reuse.places(table.to_pydict())[1])
    return len(runs)


def names(root: Path, id: str) -> SweepNames:
    """Return the words for the sweep's axes and metrics."""
    return chart_names(folders.sweep_of(root, id))


# --- dots


def check_measured(sweep: Sweep, metric: str) -> None:
    """Raise ScenarioError if the sweep's rows lack a metric."""
    if metric not in sweep.metrics:
        allowed = one_of(metric, list(sweep.metrics))
        raise ScenarioError("metric", metric, allowed, "not measured in this sweep")


def dots_with_means(root: Path, id: str, metric: str, limit: int, running: bool = False) -> SweepDots:
    """Return the `dots` with their means, for a chart that has no summary yet. A sample gets no intervals."""
    answer, sweep = dots(root, id, metric, limit, running), folders.sweep_of(root, id)
    by_point, points = defaultdict[int, dict[int, float]](dict), []
    for run, point, value in zip(answer.run, answer.point, answer.value, strict=True):
        by_point[point][run] = value
    for point, values in list(by_point.items())[:MAX_POINTS]:
        spread = distribution(list(values), list(values.values()))
        spread |= dict.fromkeys(("sd", "ci95_low", "ci95_high", "q", "worst_run", "unhealed"))
        fields = {"point": point, "values": sweep.shown(point), "metrics": {metric: spread}}
        points.append(SweepPoint.model_validate(fields))
    answer.points = points
    return answer


def dots(root: Path, id: str, metric: str, limit: int, running: bool = False) -> SweepDots:
    """Return a metric's values in about `limit` runs from all over the sweep, to be drawn as dots in a chart.

    The sample is evenly spaced, and adds median and worst runs. Raises ScenarioError if the metric was not measured.
    """
    sweep, folder = folders.sweep_of(root, id), Folder(root / id)
    check_measured(sweep, metric)
    from backend.jobs import parquet

    answer, columns = SweepDots(run=[], point=[], seed=[], value=[], of=0), ["run", "point", "seed", metric]
    notable_runs = _notable_runs(folder, metric, limit, running=running)
    if (grown := rows_if_grown(folder, columns)) is not None:
        answer.of, wanted = grown.num_rows, set(notable_runs)
        notable = {index for index, run in enumerate(grown["run"].to_pylist()) if run in wanted}
        if indices := sorted(_spread_out({0: answer.of}, limit)[0] | notable):
            _add_dots(answer, grown.take(indices).to_pydict())
        return answer
    plan, chunks = finished_chunks(folder)
    if plan is None:
        return answer
    # The runs are stored in chunk files. `plan.chunk` gives the range of run numbers in a chunk.
    rows_per_chunk = {chunk_number: len(range(*plan.chunk(chunk_number))) for chunk_number in chunks}
    answer.of = sum(rows_per_chunk.values())
    # This maps each chunk's number to the indices of the rows to read from it.
    chosen_rows = _spread_out(rows_per_chunk, limit)
    for run in notable_runs:
        chunk_number = plan.chunk_of(run)
        # Add the run if its chunk is finished, unless that would open more than MAX_FILES files.
        if chunk_number in rows_per_chunk and (chunk_number in chosen_rows or len(chosen_rows) < MAX_FILES):
            chosen_rows[chunk_number].add(run - plan.chunk(chunk_number)[0])
    for chunk_number in sorted(chosen_rows):
        source = parquet.chunk(folder, plan, chunk_number)
        _add_dots(answer, read_columns(source, columns, sorted(chosen_rows[chunk_number])))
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


def _notable_runs(folder: Folder, metric: str, limit: int, *, running: bool) -> list[int]:
    """Return the median and the worst run of each point, or of evenly spaced points if they would exceed `limit`."""
    points = (current_summary(folder, running=running) or {}).get("points", [])
    # Each point (parameter combination) contributes two runs.
    if 2 * len(points) > limit:
        points = [points[2 * k * len(points) // limit] for k in range(limit // 2)]
    runs = []
    for point in points:
        statistics = point["metrics"].get(metric, {})
        runs += [run for name in RUNS if (run := statistics.get(name)) is not None]
    return runs


def _add_dots(answer: SweepDots, columns: dict[str, list[Any]]) -> None:
    """Append rows of a run, a point, a seed and a value to `answer`, except those without a value."""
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
    if (grown := rows_if_grown(folder, list(row_columns(sweep)))) is not None:
        if number not in (runs := grown["run"].to_pylist()):
            raise not_simulated_error
        return dict(grown.slice(runs.index(number), 1).to_pylist()[0])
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
        no_replay=_plugin_problem(sweep, needed_protocols(document)),
    )


def _plugin_problem(sweep: Sweep, names: list[str]) -> Problem | None:
    """Return why this server lacks one of these protocols of a sweep, or None. Stored code is never executed."""
    try:
        sweep.check_inputs(names)
    except ScenarioError as error:
        allowed = (
            "the plug-in as it was swept: restart the server with --plugin FILE.py, or call ringcast.register before "
            f"show(), and reload this page. read_sweep(…).plugins has the stored source of {error.value}"
        )
        return Problem.model_validate(error.as_dict() | {"allowed": allowed})
    return None


def failures(root: Path, id: str, limit: int) -> list[SweepFailure]:
    """Return the first `limit` runs that ended with an error."""
    failed: list[SweepFailure] = []
    for table in finished_rows(Folder(root / id), ["run", "point", "seed", "error"]):
        failed += [SweepFailure(**row) for row in table.filter(table["error"].is_valid())[:limit].to_pylist()]
        if len(failed) >= limit:
            break
    return failed[:limit]

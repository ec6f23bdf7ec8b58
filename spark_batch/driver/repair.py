"""Examines a result folder before a sweep continues, and removes or restores what is damaged.

The chunks are the evidence, not `_done`: a sweep is complete only if every chunk of the plan can be read and holds exactly
its runs. A stored folder can be marked as complete and still hold chunks of two different plans.
"""

import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan, Sweep
from engine.sweeps.damage import DamagedFile, matches_checksum
from engine.sweeps.folder import chunk_name, span_of
from engine.sweeps.origin import stored_origin
from engine.sweeps.rows import row_columns
from spark_batch.executor.chunks import arrow_schema, decode


class Chunk(NamedTuple):
    """Describes an intact chunk. runs: its first run and the end (exclusive). failed: the number of its failed runs."""

    runs: tuple[int, int]
    failed: int


Survey = Mapping[int, Chunk | None]
"""The chunks of a folder by number. None stands for a damaged chunk."""


def survey(folder: Folder, poll: Callable[[], None] = lambda: None) -> Survey:
    """Read every chunk (file of result rows), and return by its number which runs it holds and how many of them failed.

    The entry is None for a chunk that is damaged, has the wrong columns, or comes from another sweep. `poll` is called for
    each chunk, and may raise to stop.

    Raises: ScenarioError if sweep.json is not the document of the chunks.
    """
    numbers = list(folder.chunks())
    chunks: dict[int, Chunk | None] = dict.fromkeys(numbers)
    # Other engine versions may have other columns.
    schema = arrow_schema(folder.sweep()) if numbers and not folder.outdated else None
    any_foreign = False
    for number, data in zip(numbers, folder.read_chunks(numbers), strict=True):
        poll()
        if folder.is_foreign(data):
            any_foreign = True
            continue
        with suppress(DamagedFile, KeyError):
            table = decode(folder, chunk_name(number), data)
            if schema is not None and (table.schema.names, table.schema.types) != (
                schema.names,
                schema.types,
            ):
                continue
            if runs := span_of(table["run"].to_pylist()):
                chunks[number] = Chunk(runs, table.num_rows - table["error"].null_count)
    if any_foreign:
        # Chunks of another sweep may instead mean that sweep.json was edited, and must then not be deleted.
        folder.check_document()
    return chunks


def check_columns(folder: Folder) -> None:
    """Raise ScenarioError if a pre-release of this engine wrote other columns, so that no repair deletes its results."""
    for data in folder.read_chunks(islice(folder.chunks(), 1)):
        if matches_checksum(data) and stored_origin(data) and not folder.is_foreign(data):
            stored = decode(folder, "rows", data).column_names
            if other := set(stored).symmetric_difference(row_columns(folder.sweep())):
                problem = f"its rows have other columns ({', '.join(sorted(other))}) than this engine writes"
                allowed = "a new folder, to simulate all runs with this engine; the old results stay readable"
                raise ScenarioError("out", str(folder), allowed, problem)


def is_complete(folder: Folder, sweep: Sweep, found: Survey) -> bool:
    """Whether the folder is marked as complete, has each run exactly once, and has intact summaries of these runs."""
    try:
        plan = folder.plan(sweep.runs)
        # Every stored chunk must match the plan, and no chunk of the plan may be missing.
        if not folder.done or plan is None or not len(_usable(plan, found)) == len(found) == plan.chunks:
            return False
        summary, points = folder.read_summary() or {}, set[int]()
        for name in folder.summary_parts():
            points.update(decode(folder, name, folder.read_summary_file(name))["point"].to_pylist())
    except DamagedFile, KeyError:
        return False
    # A sweep without metrics has no statistics for any point.
    return summary.get("runs_done") == sweep.runs and len(points) == (sweep.points if sweep.metrics else 0)


def restore_plan(folder: Folder, sweep: Sweep, found: Survey) -> Plan | None:
    """Return the plan to continue with, or None if a new plan is needed.

    If plan.json is damaged, lost or contradicted by the chunks, the plan is derived from the chunks where that is possible,
    so that their runs need not be simulated again.
    """
    plan = None
    with suppress(DamagedFile):
        plan = folder.plan(sweep.runs)
    run_ranges = {number: chunk.runs for number, chunk in found.items() if chunk is not None}
    # Keep the stored plan if every intact chunk agrees with it.
    if plan is not None and len(_usable(plan, found)) == len(run_ranges):
        return plan
    if (derived_plan := Plan.fitting(sweep.runs, run_ranges)) is None:
        return plan
    sys.stderr.write(f"plan.json in {folder} was damaged and has been restored from the chunks\n")
    folder.write_plan(derived_plan)
    return derived_plan


def remove_unusable(folder: Folder, plan: Plan, found: Survey) -> dict[int, Chunk]:
    """Delete the chunks that are damaged or do not hold the runs of the plan. Returns the other chunks."""
    usable = _usable(plan, found)
    for number in sorted(found.keys() - usable.keys()):
        why = "is damaged" if found[number] is None else "does not match plan.json"
        sys.stderr.write(f"{chunk_name(number)} in {folder} {why} and will be simulated again\n")
        folder.remove_chunk(number)
    return usable


def _usable(plan: Plan, found: Survey) -> dict[int, Chunk]:
    """Return the intact chunks that hold exactly the runs that the plan assigns to them."""
    return {number: chunk for number, chunk in found.items() if chunk and plan.has(number, chunk.runs)}

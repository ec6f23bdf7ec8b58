"""Reads the rows of a sweep from its result folder, or from a Parquet file that the web UI exported."""

import warnings
from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq

from backend.jobs.earlier import current_rows, definitions_warning
from backend.jobs.parquet import opened
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep, extension, load_sweep, sources
from engine.sweeps.automatic import AUTOMATIC_COLUMNS, AutomaticValues
from engine.sweeps.damage import REPAIR, DamagedFile, matches_checksum
from engine.sweeps.folder import MAX_POINTS, SOURCES_FILE, chunk_name
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.problems import COLUMNS, Problems, flaws, sweep_warnings
from engine.sweeps.reach import REACH_COLUMNS, Reaches
from engine.sweeps.stored_goal import read_goal
from ringcast._sweep_versions import read_version, version_file
from spark_batch.driver.earlier_rows import one_row_each, renumbered

ALLOWED = "the folder of a sweep, or a file exported from the web UI (Export, All runs, Parquet)"


def read_rows(folder: Folder, version: int | None = None) -> tuple[Sweep, pa.Table]:
    """Return the sweep and its finished rows, in the order of their runs. `folder` may also name an exported file.

    Each run has one row at most. Warns if the folder has a run twice or lacks runs, if runs have failed, and about old
    definitions of its metrics. Raises: ScenarioError
    """
    if version is not None:
        found = read_version(folder, version)
    else:
        found = _read_export(folder.path) if folder.local and folder.path.is_file() else _read_folder(folder)
    sweep, table = current_rows(*found)
    failed = Problems.of_rows(_columns(table, ("run", "error")))
    for warning in flaws(sweep, failed, table.num_rows, definitions_warning(sweep, table)):
        warnings.warn(warning, stacklevel=4)
    return sweep, table


def all_warnings(sweep: Sweep, table: pa.Table) -> list[str]:
    """Return everything that the sweep has said about these rows when it ended."""
    columns = _columns(table, (*COLUMNS, *REACH_COLUMNS, *AUTOMATIC_COLUMNS))
    reaches, automatic = Reaches(sweep), AutomaticValues(sweep)
    reaches.add(columns)
    automatic.add(columns)
    times = automatic.varying_times
    summary = Problems.of_rows(columns).as_summary(sweep, table.num_rows) | {
        "reach_warning": reaches.warning(),
        "incomparable": incomparable_points(sweep, MAX_POINTS, times) if times else [],
    }
    return sweep_warnings(sweep, summary, definitions_warning(sweep, table))


def _columns(table: pa.Table, names: Iterable[str]) -> dict[str, list[Any]]:
    """Return those of these columns that the table has. Only `run` is required of stored rows."""
    return {name: table[name].to_pylist() for name in set(names) if name in table.column_names}


def read_sources(folder: Folder, version: int | None) -> bytes:
    """Return the stored source of the plug-ins of a folder or an exported file that `read_rows` has accepted."""
    if version is not None:
        return version_file(folder, version, SOURCES_FILE)
    if folder.local and folder.path.is_file():
        return bytes(pq.read_schema(folder.path).metadata.get(b"plugins", b""))
    return sources.read(folder)


def _read_folder(folder: Folder) -> tuple[Sweep, pa.Table]:
    """Read the sweep and one row for each finished run from a result folder. Warn if runs are missing or duplicated."""
    name = str(folder)
    if not folder.exists("sweep.json"):
        exists = folder.path.exists() if folder.local else folder.files.entries()
        problem = "this folder has no sweep.json" if exists else "no such file or folder"
        raise ScenarioError("path", name, ALLOWED, problem)
    # Read again for as long as another process moves rows during the reading.
    while (contents := _read_unless_changed(folder)) is None:
        pass
    sweep, table, is_complete = contents
    # Keep only the first row of each run, and only run numbers that the sweep has.
    runs, first_rows = np.unique(table["run"].to_numpy(), return_index=True)
    first_rows = first_rows[(runs >= 0) & (runs < sweep.runs)]
    surplus, missing = table.num_rows - len(first_rows), sweep.runs - len(first_rows)
    if surplus or (is_complete and missing):
        problem = (
            f"{missing:,} of its {sweep.runs:,} runs are missing, and {surplus:,} surplus rows were left out"
        )
        warnings.warn(f"The sweep in {name} is damaged: {problem}. Run {REPAIR}.", stacklevel=5)
    elif missing:
        warnings.warn(
            f"The sweep in {name} is unfinished: it has {len(first_rows):,} of {sweep.runs:,} runs.",
            stacklevel=5,
        )
    return replace(sweep, goal=read_goal(folder)), table.take(first_rows)


def _read_unless_changed(folder: Folder) -> tuple[Sweep, pa.Table, bool] | None:
    """Return the sweep, its stored rows, and whether it is marked as complete. Raises: ScenarioError

    Return None if a change of the sweep has moved rows meanwhile, so that the folder must be read again.
    """
    sweep, done = folder.sweep(), folder.done  # before the listing, because a writer may be at work
    earlier_files, chunk_numbers = extension.earlier_files(folder), list(folder.chunks())

    def has_changed() -> bool:
        """Return whether chunk files have vanished, or the earlier results or the sweep document have changed."""
        return (
            not set(chunk_numbers) <= set(folder.chunks())
            or extension.earlier_files(folder) != earlier_files
            or Folder(folder.files).sweep().plain != sweep.plain
        )

    try:
        table = _read_tables(folder, sweep, chunk_numbers)
    except ScenarioError:
        # A file may be unreadable only because it was moved after the listing.
        if has_changed():
            return None
        raise
    return None if table.num_rows < sweep.runs and has_changed() else (sweep, table, done)


def _read_tables(folder: Folder, sweep: Sweep, numbers: list[int]) -> pa.Table:
    """Read the chunk files with these numbers into one table. Raises: ScenarioError, DamagedFile

    Until a changed sweep is complete, runs that the chunks lack come from its earlier results.
    """
    tables = {}
    try:
        for name, data in zip(map(chunk_name, numbers), folder.read_chunks(numbers), strict=True):
            with opened(folder, name, data) as source:
                tables[name] = pq.ParquetFile(source).read().replace_schema_metadata()
        earlier = _read_earlier(folder, sweep) if sum(map(len, tables.values())) < sweep.runs else {}
    except OSError as error:
        problem = f"{error.filename}: {error.strerror}"
        raise ScenarioError("path", str(folder), "files that can be read", problem) from None
    if not tables and not earlier:
        raise ScenarioError("path", str(folder), "a sweep with results", "no run has been simulated")
    table, in_chunks = _joined(folder, tables | earlier), sum(map(len, tables.values()))
    if not earlier:
        return table
    # Keep all rows of the chunks, and one earlier row for each other run.
    runs, rest = table["run"].to_numpy()[:in_chunks], one_row_each(table.slice(in_chunks))
    return pa.concat_tables([table.slice(0, in_chunks), rest.filter(~np.isin(rest["run"].to_numpy(), runs))])


def _read_earlier(folder: Folder, sweep: Sweep) -> dict[str, pa.Table]:
    """Return, by file name, the rows from before the sweep changed, with their numbers in `sweep`."""
    tables = {}
    for name, data, reuse in extension.read_earlier(folder, sweep):
        if not matches_checksum(data):
            raise DamagedFile(str(folder), name, "its checksum does not match")
        table = pq.ParquetFile(pa.BufferReader(data)).read().replace_schema_metadata()
        if (table := renumbered(table, reuse)).num_rows:
            tables[name] = table
    return tables


def _joined(folder: Folder, tables: dict[str, pa.Table]) -> pa.Table:
    """Concatenate the tables of the folder's files. Raises: DamagedFile for a file with other columns than the rest."""
    [(usual, _)] = Counter(table.schema for table in tables.values()).most_common(1)
    for name, table in tables.items():
        if table.schema != usual or "run" not in table.column_names:
            raise DamagedFile(str(folder), name, "it does not have the columns of the sweep")
    return pa.concat_tables(tables.values())


def _read_export(path: Path) -> tuple[Sweep, pa.Table]:
    """Return the sweep and its rows from an exported Parquet file, whose metadata hold the sweep. Raises: ScenarioError"""
    name = str(path)
    try:
        table = pq.ParquetFile(path).read()
    except (OSError, pa.ArrowException) as error:
        raise ScenarioError("path", name, ALLOWED, "not readable as Parquet") from error
    document = (table.schema.metadata or {}).get(b"sweep")
    if document is None or "run" not in table.column_names:
        raise ScenarioError("path", name, ALLOWED, "this file holds no sweep document")
    if partial := table.schema.metadata.get(b"partial"):
        warnings.warn(partial.decode(errors="replace"), stacklevel=5)
    return load_sweep(document, name, checked=True), table.sort_by("run")

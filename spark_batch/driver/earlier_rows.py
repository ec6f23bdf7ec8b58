"""Finds the rows that an extended sweep has already, so that workers simulate only the other runs.

`engine.sweeps.extension` describes how a sweep is extended.
"""

import sys
from bisect import bisect_left
from collections.abc import Callable

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from engine.sweeps import Folder, Sweep
from engine.sweeps.columns import axis_columns, result_columns
from engine.sweeps.damage import matches_checksum
from engine.sweeps.extension import read_earlier
from engine.sweeps.growth import Growth
from engine.sweeps.rows import Rows
from spark_batch.executor.chunks import arrow_schema, to_parquet

_OUTDATED = "note: some finished runs will be simulated again, because a new value changes their start, area or metrics\n"


def renumbered(table: pa.Table, growth: Growth) -> pa.Table:
    """Convert rows of a smaller sweep to rows of the larger sweep, and leave out those that it must simulate again."""
    sweep = growth.sweep
    if not growth.keeps_axes:
        table = _with_new_points(table, growth)
    repetition = pc.subtract(table["seed"], sweep.first_seed)
    return table.set_column(
        0, table.field("run"), pc.add(pc.multiply(table["point"], sweep.repetitions), repetition)
    )


def _with_new_points(table: pa.Table, growth: Growth) -> pa.Table:
    """Return the rows with the larger sweep's columns. A new value can change the type or the labels of a whole axis."""
    sweep, old_points = growth.sweep, table["point"].to_pylist()
    rows, schema = Rows(sweep), arrow_schema(sweep)
    first_rows = {
        old: rows.of(new * sweep.repetitions, {})
        for old in set(old_points)
        if (new := growth.point(old)) is not None
    }
    table = table.filter(pa.array([old in first_rows for old in old_points], pa.bool_()))
    kept = [first_rows[old] for old in old_points if old in first_rows]
    # The metrics of a new protocol are null in these rows.
    copied = {"run", "seed", *result_columns(growth.earlier)} - {*axis_columns(sweep).values()}
    columns = [
        table[f.name] if f.name in copied else pa.array([row[f.name] for row in kept], f.type) for f in schema
    ]
    return pa.Table.from_arrays(columns, schema=schema)


def _decode(data: bytes, growth: Growth) -> pa.Table | None:
    """Return the renumbered rows of a Parquet file from before the sweep grew, or None if the file is damaged."""
    if matches_checksum(data) is False:
        return None
    try:
        table = pq.ParquetFile(pa.BufferReader(data)).read(use_threads=False)
        table.validate(full=True)
        return renumbered(table.cast(arrow_schema(growth.earlier)), growth)
    except OSError, ValueError, IndexError, pa.ArrowException:
        return None


class EarlierRows:
    """An index of a folder's earlier rows by run number. It is false if there are none.

    The constructor reads every file, and calls `poll` for each. Raises: ScenarioError
    """

    def __init__(self, folder: Folder, sweep: Sweep, poll: Callable[[], None]) -> None:
        self._folder, self._growths = folder, dict[str, Growth]()
        self._files: list[tuple[int, int, str]] = []  # the first run, the last run and the name
        runs, failed = [np.empty(0, np.int64)], [np.empty(0, np.int64)]
        has_outdated = False
        for name, data, growth in read_earlier(folder, sweep):
            poll()
            if (table := _decode(data, growth)) is None:
                sys.stderr.write(f"{name} in {folder} is damaged, and its runs will be simulated again\n")
                continue
            has_outdated |= table.num_rows < pq.read_metadata(pa.BufferReader(data)).num_rows
            if table.num_rows:
                self._growths[name] = growth
                self._files.append((pc.min(table["run"]).as_py(), pc.max(table["run"]).as_py(), name))
                runs.append(table["run"].to_numpy())
                failed.append(table["run"].filter(table["error"].is_valid()).to_numpy())
        if has_outdated:
            sys.stderr.write(_OUTDATED)
        self._runs, self._failed = np.unique(np.concatenate(runs)), np.unique(np.concatenate(failed))
        self._files.sort()
        self._longest = max((last - first for first, last, _ in self._files), default=0)

    def __bool__(self) -> bool:
        return bool(self._files)

    def count(self, first: int, end: int) -> tuple[int, int]:
        """Count the earlier rows of the runs `first` to `end` - 1, and the failed runs among them."""
        done, failed = (int(x.searchsorted(end) - x.searchsorted(first)) for x in (self._runs, self._failed))
        return done, failed

    def new_run_like(self, run: int) -> int:
        """Return this run, or a similar run if this run may be among the earlier rows."""
        latest = max(self._growths.values(), key=lambda growth: growth.earlier.runs, default=None)
        return run if latest is None else latest.new_run_like(run)

    def between(self, first: int, end: int) -> bytes:
        """Return the earlier rows of the runs `first` to `end` - 1 as a Parquet file, or nothing if there are none."""
        # The files are sorted by their first run, and none spans more than `_longest` runs after it. So a binary
        # search narrows them down to the files that can overlap the range.
        start, stop = (bisect_left(self._files, (run,)) for run in (first - self._longest, end))
        names = [name for _, last, name in self._files[start:stop] if last >= first]
        tables = map(_decode, self._folder.files.read_each(names), map(self._growths.__getitem__, names))
        is_wanted = (pc.field("run") >= first) & (pc.field("run") < end)
        wanted = [table.filter(is_wanted) for table in tables if table is not None]
        return to_parquet(pa.concat_tables(wanted)) if wanted else b""

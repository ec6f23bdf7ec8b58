"""Finds the rows that a changed sweep has already, so that workers simulate only the other runs.

`engine.sweeps.extension` describes how a folder keeps them.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from functools import cache, lru_cache

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from engine.sweeps import Folder, Sweep, extension
from engine.sweeps.columns import axis_columns
from engine.sweeps.damage import DamagedFile, checksum, matches_checksum
from engine.sweeps.folder import CHUNK
from engine.sweeps.origin import stored_origin
from engine.sweeps.reuse import NEEDED, Columns, Reuse, best_rows
from engine.sweeps.rows import row_columns
from spark_batch.executor.chunks import FAILED, arrow_schema, to_parquet

_JOINED_ROWS = 2_000
"""The rows that remain of small files are joined into files of about this size."""


def _needed(table: pa.Table) -> Columns:
    """Return the columns that `Reuse` reads. Those that an earlier format lacks are null."""
    stored = table.column_names
    return {x: table[x].to_pylist() if x in stored else [None] * len(table) for x in NEEDED}


def one_row_each(table: pa.Table, settled: int = 0) -> pa.Table:
    """Return one row for each run, as `best_rows` chooses it."""
    has_failed = table["error"].is_valid().to_numpy() if "error" in table.column_names else np.array(False)
    return table.take(best_rows(table["run"].to_numpy(), has_failed, settled))


def renumbered(table: pa.Table, reuse: Reuse) -> pa.Table:
    """Convert rows of an earlier sweep to rows of the present sweep, and leave out those that it cannot use."""
    indices, renewed = reuse.renewed(_needed(table))
    table = table.take(pa.array(indices, pa.int64()))
    # The rows of another engine version keep their columns, which may not be today's.
    has_same_columns = [*row_columns(reuse.earlier).items()] == [*row_columns(reuse.sweep).items()]
    schema = table.schema.remove_metadata() if has_same_columns else arrow_schema(reuse.sweep)
    kept = set(table.column_names) - set(axis_columns(reuse.earlier).values())

    def column(field: pa.Field) -> pa.Array | pa.ChunkedArray:
        if field.name in renewed:
            return pa.array(renewed[field.name], field.type)
        return table[field.name].cast(field.type) if field.name in kept else pa.nulls(len(table), field.type)

    return pa.Table.from_arrays(list(map(column, schema)), schema=schema)


def _decode(data: bytes, schema: pa.Schema, columns: Sequence[str] | None = None) -> pa.Table | None:
    """Return the rows in a Parquet file of an earlier sweep, or None if the file is damaged.

    With `columns`, the others may be left out.
    """
    if (is_intact := matches_checksum(data)) is False:
        return None
    try:
        file = pq.ParquetFile(pa.BufferReader(data))
        if is_intact and file.schema_arrow.equals(schema):
            return file.read(columns and list(columns), use_threads=False).replace_schema_metadata()
        table = file.read(use_threads=False)
        table.validate(full=True)
        return table.cast(schema)
    except OSError, ValueError, pa.ArrowException:
        return None


class EarlierRows:
    """An index of the earlier rows that a sweep can use, by run number. It is false if there are none.

    The constructor reads the files `names`, by default all earlier rows, and calls `poll` for each. Raises: ScenarioError
    """

    def __init__(
        self, folder: Folder, sweep: Sweep, poll: Callable[[], None], names: Iterable[str] | None = None
    ) -> None:
        self._folder, self._sweep, self._reuses = folder, sweep, dict[str, Reuse]()
        self._files: list[tuple[int, int, str]] = []  # the first run, the last run and the name
        self.damaged: list[str] = []
        self.has_other_values = False
        """Whether a chunk has a row that is unusable only because of its automatic area or times."""
        self._schema = cache(lambda reuse: arrow_schema(reuse.earlier))
        # Consecutive chunks mostly take their rows from the same few files.
        self._rows_of = lru_cache(8)(lambda name: renumbered(self._read(name), self._reuses[name]))
        runs, succeeded = [np.empty(0, np.int64)], [np.empty(0, np.int64)]
        for name, data, reuse in extension.read_earlier(folder, sweep, names):
            poll()
            if (table := _decode(data, self._schema(reuse), NEEDED)) is None:
                self.damaged.append(name)
                continue
            indices, places = reuse.places(columns := _needed(table))
            self.has_other_values |= reuse.has_other_values and bool(CHUNK.fullmatch(name))
            if places:
                self._reuses[name] = reuse
                self._files.append((min(places), max(places), name))
                runs.append(np.array(places))
                succeeded.append(runs[-1][[columns["error"][k] is None for k in indices]])
        self._runs = np.unique(np.concatenate(runs))
        self._failed = np.setdiff1d(self._runs, np.concatenate(succeeded))
        self._files.sort()
        self._longest = max((last - first for first, last, _ in self._files), default=0)

    def __bool__(self) -> bool:
        return bool(self._files)

    def count(self, first: int, end: int) -> tuple[int, int]:
        """Count the earlier rows of the runs `first` to `end` - 1, and the failed runs among them."""
        done, failed = (int(x.searchsorted(end) - x.searchsorted(first)) for x in (self._runs, self._failed))
        return done, failed

    def new_runs(self, positions: Sequence[int]) -> list[int]:
        """Return the runs at these positions among the runs that have no earlier row."""
        new_before = self._runs - np.arange(len(self._runs))
        return [k + int(new_before.searchsorted(k, "right")) for k in positions]

    def finished_protocols(self) -> frozenset[str]:
        """Return the names of the protocols whose runs all have earlier rows."""
        sweep, (stride, specs) = self._sweep, self._sweep.protocol_axis
        counts = np.bincount(self._runs // (stride * sweep.repetitions) % len(specs), minlength=len(specs))
        unfinished = {
            x.name for x, count in zip(specs, counts, strict=True) if count < sweep.runs // len(specs)
        }
        return frozenset(sweep.protocol_names) - unfinished

    def between(self, first: int, end: int) -> bytes:
        """Return the earlier rows of the runs `first` to `end` - 1 as a Parquet file, or nothing if there are none."""
        return to_parquet(self._table(first, end)) if self.count(first, end)[0] else b""

    def chunk(self, first: int, end: int, origin: str) -> bytes:
        """Return the file of a chunk whose runs all have earlier rows."""
        metadata = {FAILED: str(self.count(first, end)[1])}
        return to_parquet(self._table(first, end).replace_schema_metadata(metadata), origin)

    def _table(self, first: int, end: int) -> pa.Table:
        """Return one earlier row for each of these runs that has any, in order."""
        # The files are sorted by their first run, and none spans more than `_longest` runs after it. So a binary
        # search narrows them down to the files that can overlap the range.
        start, stop = (bisect_left(self._files, (run,)) for run in (first - self._longest, end))
        names = [name for _, last, name in self._files[start:stop] if last >= first]
        table = pa.concat_tables(map(self._rows_of, names))
        table = table.filter((pc.field("run") >= first) & (pc.field("run") < end))
        return one_row_each(table)

    def _read(self, name: str) -> pa.Table:
        if (table := _decode(self._folder.read(name), self._schema(self._reuses[name]))) is None:
            raise DamagedFile(str(self._folder), name)
        return table

    def drop_copies(self, check_ownership: Callable[[], None]) -> None:
        """Delete the earlier rows that the chunks contain with all their metrics. All chunks must be finished."""
        backwards = {x: Reuse(self._sweep, x.earlier) for x in set(self._reuses.values())}
        # By subfolder and origin: the files that have copies, and their other rows.
        waiting = defaultdict[tuple[str, str], dict[str, pa.Table]](dict)

        def replace(place: tuple[str, str]) -> None:
            rests = waiting.pop(place)
            data = to_parquet(pa.concat_tables(rests.values()).combine_chunks(), place[1])
            check_ownership()
            self._folder.write(f"{place[0]}/{checksum(data)}.parquet", data)
            for name in rests:
                check_ownership()
                self._folder.remove(name)

        for _, _, name in self._files:
            reuse = self._reuses[name]
            if extension.is_borrowed(name):
                continue
            if reuse.earlier.method not in ("auto", self._sweep.method):
                continue  # the chunks may have the rows of the other engine, which that version cannot use
            table = self._read(name)
            indices, runs = reuse.places(_needed(table))
            points = (run // self._sweep.repetitions for run in runs)
            copies = {k for k, point in zip(indices, points, strict=True) if backwards[reuse].points(point)}
            if not copies:
                continue
            rest = [k for k in range(len(table)) if k not in copies]
            if not rest:
                check_ownership()
                self._folder.remove(name)
                continue
            place = name.rpartition("/")[0], stored_origin(self._folder.read(name)) or ""
            waiting[place][name] = table.take(rest)
            if sum(map(len, waiting[place].values())) >= _JOINED_ROWS:
                replace(place)
        for place in list(waiting):
            replace(place)
        extension.remove_borrowed(self._folder)

"""Reads and exports finished chunks, the Parquet files with a sweep's rows. No other module of the server uses Parquet.

Loading pyarrow takes half a second, so functions in worker threads import this module when they need it.
"""

import io
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TypeAlias

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.csv as pa_csv
import pyarrow.parquet as pq

from backend.jobs.csv_cells import FORMULA
from engine.sweeps import Folder, Plan
from engine.sweeps._columns import AXIS_PREFIX
from engine.sweeps._total_energy import PARTS, TOTAL
from engine.sweeps.axes import RowType
from engine.sweeps.damage import DamagedFile, matches_checksum
from engine.sweeps.folder import UNRECORDED_ENGINE, chunk_name

TYPES = {"int64": pa.int64(), "double": pa.float64(), "bool": pa.bool_(), "string": pa.string()}
GROUP_ROWS = 100_000
"""The size of a row group in an export."""


Source: TypeAlias = Path | pa.BufferReader


@contextmanager
def opened(folder: Folder, name: str, data: bytes) -> Iterator[pa.BufferReader]:
    """Check `data`, the content of the folder's Parquet file `name`, and yield a reader for it. Raises DamagedFile."""
    with folder.decoding(name, data):
        source = pa.BufferReader(data)
        if not matches_checksum(data):  # the file has no checksum, so only decoding all of it shows damage
            pq.ParquetFile(source).read().validate(full=True)
        yield source


def chunk(folder: Folder, plan: Plan | None, number: int) -> pa.BufferReader:
    """Return a reader for a chunk, after checking that it is intact and holds the runs that the plan assigns to it.

    Raises DamagedFile, FileNotFoundError.
    """
    with opened(folder, chunk_name(number), folder.read_chunk(number)) as source:
        runs = pq.ParquetFile(source).read(columns=["run"])["run"].to_pylist()
    if plan is not None:
        folder.check_runs(plan, number, runs)
    return source


def _earlier(folder: Folder, name: str, data: bytes) -> pa.BufferReader:
    """Return a reader for a file of earlier rows, which `opened` would reject as foreign. Raises DamagedFile."""
    if not matches_checksum(data):
        raise DamagedFile(str(folder), name, "its checksum does not match")
    return pa.BufferReader(data)


def _current_names(stored: Sequence[str], columns: Iterable[str]) -> dict[str, str]:
    """Map the `stored` column names to their names among `columns`. Before format 5, no axis had a prefix."""
    renamed = {
        re.sub(f"^({re.escape(AXIS_PREFIX)})+", "", name): name for name in columns if name not in stored
    }
    return {name: renamed.get(name, name) for name in stored}


def _with_total_energy(table: pa.Table) -> pa.Table:
    """Return the rows with the total energy, if they have only its parts."""
    if TOTAL in table.column_names or not {*PARTS} <= {*table.column_names}:
        return table
    return table.append_column(TOTAL, pc.add(*(table[part] for part in PARTS)))


def _table(path: Source, columns: Sequence[str]) -> pa.Table:
    """Read these columns of a chunk, filling in the columns and default metrics that an old chunk lacks."""
    file = pq.ParquetFile(path)
    names = _current_names(file.schema_arrow.names, columns)
    needed = {*columns, *(PARTS if TOTAL in columns else ())}
    table = file.read(columns=[stored for stored, name in names.items() if name in needed])
    table = _with_total_energy(table.rename_columns([names[stored] for stored in table.column_names]))
    for name in set(columns) - set(table.column_names):
        value = UNRECORDED_ENGINE if name == "engine" else None
        table = table.append_column(name, pa.repeat(value, table.num_rows))
    return table.select(list(columns))


def read(path: Source, columns: Sequence[str], indices: Sequence[int] | None = None) -> dict[str, list[Any]]:
    """Read these columns of a chunk as lists; with `indices`, only those rows. Raises OSError."""
    table = _table(path, columns)
    if indices is not None:
        table = table.take(list(indices))
    return {name: table.column(name).to_pylist() for name in columns}


def rows(path: Source) -> Iterator[dict[str, Any]]:
    """All rows of a file."""
    for batch in pq.ParquetFile(path).iter_batches():
        yield from batch.to_pylist()


def may_have_values(path: Source, column: str) -> bool:
    """Whether a column of a chunk may have values, according to the file's metadata."""
    metadata = pq.ParquetFile(path).metadata
    for group_index in range(metadata.num_row_groups):
        group = metadata.row_group(group_index)
        for column_index in range(group.num_columns):
            column_metadata = group.column(column_index)
            if column_metadata.path_in_schema == column:
                statistics = column_metadata.statistics
                # The column is certainly empty in this row group only if its statistics count every row as null.
                if (
                    statistics is None
                    or not statistics.has_null_count
                    or statistics.null_count < group.num_rows
                ):
                    return True
    return False


def _row_groups(paths: Sequence[Path], schema: pa.Schema) -> Iterator[pa.Table]:
    """The rows of all chunks in order, in tables of about GROUP_ROWS."""
    tables: list[pa.Table] = []
    for path in paths:
        tables.append(_table(path, schema.names).cast(schema))
        if sum(table.num_rows for table in tables) >= GROUP_ROWS:
            yield pa.concat_tables(tables)
            tables = []
    if tables:
        yield pa.concat_tables(tables)


def _schema(columns: dict[str, RowType]) -> pa.Schema:
    return pa.schema([(name, TYPES[kind]) for name, kind in columns.items()])


def as_csv(
    paths: Sequence[Path], columns: dict[str, RowType], warning: str | None = None, into: str = "warnings"
) -> Iterator[bytes]:
    """Stream the rows of these chunks as CSV with a header. `warning` is added to the column `into` of every row."""
    schema = _schema(columns | {into: "string"} if warning else columns)
    out = io.BytesIO()
    # A writer that gets no rows writes only the header.
    with pa_csv.CSVWriter(out, schema):
        pass
    yield out.getvalue()
    for table in _row_groups(paths, schema):
        out, escaped = io.BytesIO(), _without_formulas(table)
        if warning:
            texts = pc.coalesce(pc.binary_join_element_wise(escaped[into], warning, " "), warning)
            escaped = escaped.set_column(schema.names.index(into), into, texts)
        pa_csv.write_csv(escaped, out, pa_csv.WriteOptions(include_header=False))
        yield out.getvalue()


def _without_formulas(table: pa.Table) -> pa.Table:
    """Quote what a spreadsheet would take for a formula: see `backend.jobs.csv_cells`."""
    for k, field in enumerate(table.schema):
        if field.type == pa.string():
            column = pc.replace_substring_regex(table.column(k), f"^({FORMULA})", r"'\1")
            table = table.set_column(k, field, column)
    return table


class _Buffer(io.RawIOBase):
    """A file in memory whose content can be taken out while it is written."""

    def __init__(self) -> None:
        self._data = bytearray()

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        self._data += data
        return len(data)

    def take(self) -> bytes:
        """Remove and return the bytes written since the last call."""
        data = bytes(self._data)
        self._data.clear()
        return data


def as_parquet(
    paths: Sequence[Path], columns: dict[str, RowType], document: bytes, plugins: bytes = b""
) -> Iterator[bytes]:
    """Stream the rows of these chunks as one Parquet file, with the metadata `sweep` (the document) and `plugins`."""
    schema = _schema(columns).with_metadata({"sweep": document} | ({"plugins": plugins} if plugins else {}))
    buffer = _Buffer()
    # Each row group is sent as soon as it is written. Closing the writer adds the file's footer, which is sent last.
    with pq.ParquetWriter(buffer, schema) as writer:
        for table in _row_groups(paths, schema):
            writer.write_table(table)
            yield buffer.take()
    yield buffer.take()

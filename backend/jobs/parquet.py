"""Reads and exports finished chunks, the Parquet files with a sweep's rows.

Loading pyarrow takes half a second, so functions in worker threads import this module when they need it. The columns of a
chunk depend on its format, so read them with `backend.jobs.earlier`.
"""

import io
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TypeAlias

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.csv as pa_csv
import pyarrow.parquet as pq

from backend.jobs.csv_cells import FORMULA
from engine.sweeps import Folder, Plan
from engine.sweeps.axes import RowType
from engine.sweeps.damage import DamagedFile, matches_checksum
from engine.sweeps.folder import chunk_name

TYPES = {"int64": pa.int64(), "double": pa.float64(), "bool": pa.bool_(), "string": pa.string()}
GROUP_ROWS = 100_000
"""The size of a row group in an export."""


Source: TypeAlias = Path | pa.BufferReader | pq.ParquetFile


def file_of(source: Source) -> pq.ParquetFile:
    """Open a Parquet file, unless it is open. For a small chunk, that takes as long as reading a few columns."""
    return source if isinstance(source, pq.ParquetFile) else pq.ParquetFile(source, pre_buffer=False)


@contextmanager
def opened(folder: Folder, name: str, data: bytes) -> Iterator[pa.BufferReader]:
    """Check `data`, the content of the folder's Parquet file `name`, and yield a reader for it. Raises DamagedFile."""
    with folder.decoding(name, data):
        source = pa.BufferReader(data)
        if not matches_checksum(data):  # the file has no checksum, so only decoding all of it shows damage
            pq.ParquetFile(source).read().validate(full=True)
        yield source


def chunk(folder: Folder, plan: Plan | None, number: int) -> pq.ParquetFile:
    """Return the open file of a chunk, after checking that it is intact and holds the runs that the plan assigns to it.

    Raises DamagedFile, FileNotFoundError.
    """
    with opened(folder, chunk_name(number), folder.read_chunk(number)) as source:
        file = file_of(source)
        runs = file.read(columns=["run"], use_threads=False)["run"].to_pylist()
    if plan is not None:
        folder.check_runs(plan, number, runs)
    return file


def earlier_reader(folder: Folder, name: str, data: bytes) -> pa.BufferReader:
    """Return a reader for a file of earlier rows, which `opened` would reject as foreign. Raises DamagedFile."""
    if not matches_checksum(data):
        raise DamagedFile(str(folder), name, "its checksum does not match")
    return pa.BufferReader(data)


def rows(path: Source) -> Iterator[dict[str, Any]]:
    """All rows of a file."""
    for batch in file_of(path).iter_batches():
        yield from batch.to_pylist()


def _row_groups(chunks: Iterable[pa.Table], schema: pa.Schema) -> Iterator[pa.Table]:
    """The rows of all chunks in order, in tables of about GROUP_ROWS."""
    tables: list[pa.Table] = []
    for chunk in chunks:
        tables.append(chunk.cast(schema))
        if sum(table.num_rows for table in tables) >= GROUP_ROWS:
            yield pa.concat_tables(tables)
            tables = []
    if tables:
        yield pa.concat_tables(tables)


def _schema(columns: dict[str, RowType]) -> pa.Schema:
    return pa.schema([(name, TYPES[kind]) for name, kind in columns.items()])


def as_csv(
    chunks: Iterable[pa.Table],
    columns: dict[str, RowType],
    notes: dict[str, str] | None = None,
) -> Iterator[bytes]:
    """Stream the rows of these chunks as CSV with a header. `notes` has texts to add to every row, by column."""
    notes = notes or {}
    added = [name for name in notes if name not in columns]
    chunks = (_with_nulls(chunk, added) for chunk in chunks)
    columns = columns | dict.fromkeys(added, "string")
    schema = _schema(columns)
    out = io.BytesIO()
    # A writer that gets no rows writes only the header.
    with pa_csv.CSVWriter(out, schema):
        pass
    yield out.getvalue()
    for table in _row_groups(chunks, schema):
        out, escaped = io.BytesIO(), _without_formulas(table)
        for into, note in notes.items():
            texts = pc.coalesce(pc.binary_join_element_wise(escaped[into], note, " "), note)
            escaped = escaped.set_column(schema.names.index(into), into, texts)
        pa_csv.write_csv(escaped, out, pa_csv.WriteOptions(include_header=False))
        yield out.getvalue()


def _with_nulls(table: pa.Table, columns: list[str]) -> pa.Table:
    for name in columns:
        table = table.append_column(name, pa.nulls(table.num_rows))
    return table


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
    chunks: Iterable[pa.Table], columns: dict[str, RowType], metadata: dict[str, bytes]
) -> Iterator[bytes]:
    """Stream the rows of these chunks as one Parquet file, with those of the metadata that are not empty."""
    schema = _schema(columns).with_metadata({name: value for name, value in metadata.items() if value})
    buffer = _Buffer()
    # Each row group is sent as soon as it is written. Closing the writer adds the file's footer, which is sent last.
    with pq.ParquetWriter(buffer, schema) as writer:
        for table in _row_groups(chunks, schema):
            writer.write_table(table)
            yield buffer.take()
    yield buffer.take()

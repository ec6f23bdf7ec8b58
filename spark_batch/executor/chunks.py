"""Encodes and decodes chunks, the Parquet files that each hold the rows of consecutive runs of a sweep.

A file is either complete or absent.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq

from engine.sweeps import Folder, Plan, Sweep
from engine.sweeps.damage import CHECKSUM_KEY, PLACEHOLDER, matches_checksum, with_checksum
from engine.sweeps.folder import chunk_name
from engine.sweeps.origin import ORIGIN_KEY
from engine.sweeps.rows import row_columns
from spark_batch.executor.limited import LimitedPlayer

TYPES = {"int64": pa.int64(), "double": pa.float64(), "bool": pa.bool_(), "string": pa.string()}
NEVER_NULL = ("run", "point", "seed")
FAILED = b"failed"
"""Key in a chunk's metadata: the number of runs with an error."""


def arrow_schema(sweep: Sweep) -> pa.Schema:
    """The schema of a sweep's rows."""
    return pa.schema(
        [
            pa.field(name, TYPES[kind], nullable=name not in NEVER_NULL)
            for name, kind in row_columns(sweep).items()
        ]
    )


def to_table(sweep: Sweep, rows: Iterable[Mapping[str, Any]]) -> pa.Table:
    """Convert rows to an Arrow table, with the number of failed runs in its metadata."""
    rows = list(rows)
    schema = arrow_schema(sweep)
    failed = sum(row["error"] is not None for row in rows)
    columns = [_column([row[field.name] for row in rows], field.type) for field in schema]
    return pa.Table.from_arrays(columns, schema=schema.with_metadata({FAILED: str(failed)}))


def _column(values: Sequence[Any], kind: pa.DataType) -> pa.Array[Any]:
    """Return the values as an Arrow array. `pa.array` would import pandas, which takes longer than a small sweep's runs."""
    present = _bits(x is not None for x in values)
    buffers: list[Any]
    if kind == pa.string():
        texts = [b"" if x is None else x.encode() for x in values]
        buffers = [np.cumsum([0, *map(len, texts)], dtype=np.int32), b"".join(texts)]
    elif kind == pa.bool_():
        buffers = [_bits(map(bool, values))]
    else:
        buffers = [np.array([0 if x is None else x for x in values], str(kind))]
    return pa.Array.from_buffers(kind, len(values), list(map(pa.py_buffer, [present, *buffers])))


def _bits(values: Iterable[bool]) -> bytes:
    return np.packbits(np.fromiter(values, bool), bitorder="little").tobytes()


def play_runs(
    sweep: Sweep, first: int, end: int, earlier: bytes = b"", memory_mb: float | None = None
) -> pa.Table:
    """Return the rows of the runs `first` to `end` - 1. Simulate the runs that the Parquet file `earlier` lacks."""
    rows = pq.ParquetFile(pa.BufferReader(earlier)).read(use_threads=False).to_pylist() if earlier else []
    earlier_rows, player = {row["run"]: row for row in rows}, LimitedPlayer(sweep, memory_mb)
    return to_table(sweep, (earlier_rows.get(run) or player.row(run) for run in range(first, end)))


def to_parquet(table: pa.Table, origin: str = "") -> bytes:
    """Encode a table as a Parquet file with a checksum.

    For a chunk, pass `Folder.origin` as `origin`, which identifies its sweep so that a foreign file can be detected.
    """
    file = pa.BufferOutputStream()
    with pq.ParquetWriter(file, table.schema, compression="zstd") as writer:
        writer.write_table(table)
        writer.add_key_value_metadata({CHECKSUM_KEY: PLACEHOLDER} | ({ORIGIN_KEY: origin} if origin else {}))
    return with_checksum(bytes(file.getvalue()))


def decode(folder: Folder, name: str, data: bytes) -> pa.Table:
    """Return the table in `data`, the content of the folder's Parquet file `name`. Raises: DamagedFile"""
    with folder.decoding(name, data):
        table = pq.ParquetFile(pa.BufferReader(data)).read(use_threads=False)
        table.validate(full=True)
        return table.replace_schema_metadata()


def read_runs(folder: Folder, numbers: Iterable[int], plan: Plan | None = None) -> Iterator[pa.Table]:
    """Yield the rows of the chunks with these numbers, one table for each chunk.

    Raises: DamagedFile, also if a chunk holds other runs than `plan` assigns to it.
    """
    numbers = list(numbers)
    for number, data in zip(numbers, folder.read_chunks(numbers), strict=True):
        table = decode(folder, chunk_name(number), data)
        if plan is not None:
            folder.check_runs(plan, number, table["run"].to_pylist())
        yield table


def count_failed(data: bytes) -> int | None:
    """The number of runs with an error in a chunk's file. None if the file is damaged."""
    if matches_checksum(data) is False:
        return None
    try:
        return int(pq.read_metadata(pa.BufferReader(data)).metadata[FAILED])
    except OSError, KeyError, TypeError, ValueError:
        return None

"""Brings rows from a result folder into Spark. Only the driver reads the folder, and it holds one batch at a time."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import chain, islice
from typing import TYPE_CHECKING

import pyarrow as pa

if TYPE_CHECKING:
    from pyspark.sql import DataFrame, SparkSession

BATCH_VALUES = 500_000
"""Rows times columns."""
Run = Callable[[Callable[[], "DataFrame"]], "DataFrame"]
"""Runs a Spark action."""


def batches(tables: Iterable[pa.Table]) -> Iterator[pa.Table]:
    """The same rows, in tables of BATCH_VALUES values. The last may have fewer."""
    held, count = list[pa.Table](), 0
    for table in tables:
        size = max(1, BATCH_VALUES // table.num_columns)
        held.append(table)
        count += table.num_rows
        while count >= size:
            whole = pa.concat_tables(held)
            yield whole.slice(0, size).combine_chunks()
            held, count = [whole.slice(size)], count - size
    if count:
        yield pa.concat_tables(held).combine_chunks()


def upload(
    spark: SparkSession, tables: Iterable[pa.Table], run: Run, *, replicated: bool = False
) -> DataFrame | None:
    """The rows of these tables, which have one schema. None if there are none.

    A single batch is part of the query. Of several, each goes to the disk of an executor before the next is read. Spark
    deletes them when the DataFrame is garbage. They are lost with their executor: see `is_lost`. If they are
    `replicated`, a second executor keeps a copy.
    """
    from pyspark import StorageLevel

    level = StorageLevel.DISK_ONLY_2 if replicated else StorageLevel.DISK_ONLY

    def frame(batch: pa.Table) -> DataFrame:
        nullable = pa.schema(field.with_nullable(True) for field in batch.schema)  # as Spark reads files
        return spark.createDataFrame(batch.cast(nullable))

    def stored(batch: pa.Table) -> DataFrame:
        rows = frame(batch).coalesce(1)
        return run(lambda: rows.localCheckpoint(eager=True, storageLevel=level))

    rest = batches(tables)
    head = list(islice(rest, 2))
    if len(head) < 2:
        return frame(head[0]) if head else None
    return _union([stored(batch) for batch in chain(head, rest)])


def _union(frames: list[DataFrame]) -> DataFrame:
    """As a balanced tree, since Spark Connect limits the depth of a plan."""
    middle = len(frames) // 2
    return _union(frames[:middle]).union(_union(frames[middle:])) if middle else frames[0]


def is_lost(error: BaseException) -> bool:
    """Whether a query failed because uploaded rows were lost with their executor."""
    return "CHECKPOINT_RDD_BLOCK_ID_NOT_FOUND" in str(error)

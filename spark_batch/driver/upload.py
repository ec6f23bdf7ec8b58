"""Uploads rows from a result folder to Spark. Only the driver reads the folder, and it holds one batch at a time."""

from collections.abc import Callable, Iterable, Iterator
from itertools import chain, islice

import pyarrow as pa
lazy from pyspark import StorageLevel
lazy from pyspark.sql import DataFrame, SparkSession

BATCH_VALUES = 500_000
"""The size of a batch, as rows times columns."""
Run = Callable[[Callable[[], "DataFrame"]], "DataFrame"]
"""Runs a Spark action."""


def batches(tables: Iterable[pa.Table]) -> Iterator[pa.Table]:
    """Regroup the rows into tables of BATCH_VALUES values each. The last table may have fewer."""
    pending_tables, pending_rows = list[pa.Table](), 0
    for table in tables:
        batch_rows = max(1, BATCH_VALUES // table.num_columns)
        pending_tables.append(table)
        pending_rows += table.num_rows
        while pending_rows >= batch_rows:
            combined = pa.concat_tables(pending_tables)
            yield combined.slice(0, batch_rows).combine_chunks()
            pending_tables, pending_rows = [combined.slice(batch_rows)], pending_rows - batch_rows
    if pending_rows:
        yield pa.concat_tables(pending_tables).combine_chunks()


def upload(
    spark: SparkSession,
    tables: Iterable[pa.Table],
    run: Run,
    *,
    replicated: bool = False,
    regroup: bool = True,
) -> DataFrame | None:
    """Upload tables with the same schema to Spark as one DataFrame. Return None if they have no rows.

    A single batch is part of the query. Of several, each goes to the executors' disks before the next is read. Spark
    deletes them when the DataFrame is garbage. They are lost with their executor: see `is_lost`. If they are
    `replicated`, a second executor keeps a copy. Without `regroup`, each table is a batch.
    """
    level = StorageLevel.DISK_ONLY_2 if replicated else StorageLevel.DISK_ONLY

    def frame(batch: pa.Table) -> DataFrame:
        """Convert a batch to a DataFrame whose columns are all nullable."""
        nullable = pa.schema(field.with_nullable(True) for field in batch.schema)  # as Spark reads files
        return spark.createDataFrame(batch.cast(nullable))

    def stored(batch: pa.Table) -> DataFrame:
        """Convert a batch to a DataFrame that is stored on the executors' disks."""
        # Two partitions, because Spark would keep a union of single partitions in a single partition.
        rows = frame(batch).coalesce(2)
        return run(lambda: rows.localCheckpoint(eager=True, storageLevel=level))

    # Read two batches ahead, to find out whether there is more than one.
    remaining_batches = batches(tables) if regroup else iter(tables)
    first_batches = list(islice(remaining_batches, 2))
    if len(first_batches) < 2:
        return frame(first_batches[0]) if first_batches else None
    return _union([stored(batch) for batch in chain(first_batches, remaining_batches)])


def _union(frames: list[DataFrame]) -> DataFrame:
    """Unite the DataFrames as a balanced tree, since Spark Connect limits the depth of a query plan."""
    middle = len(frames) // 2
    return _union(frames[:middle]).union(_union(frames[middle:])) if middle else frames[0]


def is_lost(error: BaseException) -> bool:
    """Whether a query failed because uploaded rows were lost with their executor."""
    return "CHECKPOINT_RDD_BLOCK_ID_NOT_FOUND" in str(error)

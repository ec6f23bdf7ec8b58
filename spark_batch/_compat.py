"""Keeps released functions that Ringcast itself no longer uses. The table in `engine.compat` forwards to them."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from engine.sweeps import Folder, Sweep
from spark_batch.calls import _call
from spark_batch.chunks import FAILED, failed_runs, play_runs, write
from spark_batch.session import Session
from spark_batch.shipping import Program
from spark_batch.tasks import Task, call_task, rows_task


def chunk_task(
    document: str, out: str, chunks: tuple[tuple[int, int, int], ...], program: Program | None
) -> Task:
    """As `rows_task`, but workers write the chunks into the folder `out`. Output: TASK_SCHEMA."""
    play = rows_task(document, program)(chunks)
    run_counts = {number: end - first for number, first, end in chunks}

    def run(batches: Iterator[Any]) -> Iterator[Any]:
        """Simulate the chunks, write them into the folder, and yield their numbers of runs and failed runs."""
        for batch in play(batches):
            # These imports work on another machine only after `play` has installed Ringcast's code.
            from engine.sweeps import Folder
            from spark_batch.chunks import count_failed

            number, data = batch["chunk"][0].as_py(), batch["parquet"][0].as_py()
            Folder(out).write_chunk(number, data)
            yield batch.from_pydict(
                {"chunk": [number], "runs": [run_counts[number]], "failed": [count_failed(data)]}
            )

    return run


def play_chunk(sweep: Sweep, folder: Folder, number: int, first: int, end: int) -> int:
    """Simulate and write the runs of a chunk, unless it exists. Return the number of failed runs."""
    if (failed := failed_runs(folder.chunk(number))) is not None:
        return failed
    table = play_runs(sweep, first, end)
    write(table, folder.chunk(number))
    return int(table.schema.metadata[FAILED])


def call_on_spark(
    session: Session, program: Program | None, function: str, arguments: Sequence[Any]
) -> list[Any]:
    """Call `function` (module:name) on Spark with each dict of keyword arguments, and return the results in order."""
    return _call(session, partial(call_task, program=program), function, arguments)

"""Defines the functions that run in Spark's Python workers.

Workers on other machines get this module by value, before the program. So functions import our modules only after
`install`.
"""

import sys
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from spark_batch.executor.plugins import pack
from spark_batch.executor.shipping import Program, install, program_for

Call = Callable[[int], bytes]
"""A function for `Session.collect`."""
Task = Callable[[Iterator[Any]], Iterator[Any]]
"""A function for mapInArrow."""


def ship(document: str, poll: Callable[[], None] = lambda: None, memory_mb: float | None = None) -> Program:
    """Return the packed program for a sweep document, and make Spark pickle this module and `shipping` by value."""
    from pyspark import cloudpickle

    for name in (__name__, install.__module__):
        cloudpickle.register_pickle_by_value(sys.modules[name])  # type: ignore[no-untyped-call]
    return program_for(document, poll, memory_mb)


def rows_task(
    document: str,
    program: Program | None,
    origin: str = "",
    lifeline: str = "",
    memory_mb: float | None = None,
) -> Callable[..., Call]:
    """Return a factory for tasks that simulate chunks of a sweep, each chunk given as (number, first run, end).

    A task takes an index into its chunks, and returns that chunk's Parquet file. `program` is None if the workers
    have Ringcast installed. The sweep's plug-ins travel with the task. For `origin`, see `Folder.origin`.
    A task that is stopped through the file `lifeline` returns no bytes. `memory_mb` limits each run.
    """
    plugins = pack(document)

    def task(chunks: Sequence[tuple[int, int, int]], earlier: Sequence[bytes] = ()) -> Call:
        """Return the task that simulates these chunks. `earlier` has the rows that are known already, for each chunk."""

        def run(index: int) -> bytes:
            # On another machine, Ringcast's modules can be imported only after its code has been unpacked.
            if program is not None:
                install(program)
            from spark_batch.executor.chunks import play_runs, to_parquet
            from spark_batch.executor.lifeline import holding
            from spark_batch.executor.plugins import adopt
            from spark_batch.executor.worker_state import load_in_worker, parse_sweep

            _, first, end = chunks[index]
            with holding(lifeline):
                adopt(plugins)
                # With a limit, a child process simulates, and loads the code that it needs.
                sweep = load_in_worker(document) if memory_mb is None else parse_sweep(document)
                table = play_runs(sweep, first, end, earlier[index] if earlier else b"", memory_mb)
                adopt(plugins)  # no rows are returned if an input has changed during the runs
                return to_parquet(table, origin)
            return b""

        return run

    return task


def trial_task(document: str, program: Program | None, lifeline: str, *arguments: Any) -> Call:
    """Return a task that calls `try_runs` with the sweep and the arguments, and returns its result as JSON."""
    plugins = pack(document)

    def run(_: int) -> bytes:
        if program is not None:
            install(program)
        import json

        from spark_batch.executor.lifeline import holding
        from spark_batch.executor.plugins import adopt
        from spark_batch.executor.trial import try_runs
        from spark_batch.executor.worker_state import parse_sweep

        with holding(lifeline):
            adopt(plugins)
            return json.dumps(try_runs(parse_sweep(document), *arguments)).encode()
        return b""

    return run


def table_task(table: str, document: str, program: Program | None, runs: Sequence[int] | None) -> Task:
    """Return a task that takes positions in `runs`, simulates these runs, and yields their rows of the table.

    None stands for all runs in their `run_order`, which may be too many for a list.
    """
    plugins = pack(document)

    def run(batches: Iterator[Any]) -> Iterator[Any]:
        if program is not None:
            install(program)
        from spark_batch.executor.plugins import adopt
        from spark_batch.executor.run_order import run_order
        from spark_batch.executor.table_rows import batches_of
        from spark_batch.executor.worker_state import load_in_worker

        adopt(plugins)
        sweep = load_in_worker(document)
        positions = (position for batch in batches for position in batch.column(0).to_pylist())
        run_at = run_order(sweep) if runs is None else runs.__getitem__
        yield from batches_of(table, sweep, map(run_at, positions))

    return run


def statistics_task(program: Program | None, *arguments: Any) -> Task:
    """Return a task that calls `results_of_blocks` with its input and the arguments."""

    def run(batches: Iterator[Any]) -> Iterator[Any]:
        # Spark calls this for each of many groups, and installing takes as long as the work on a group.
        if program is not None and "spark_batch.executor.statistics" not in sys.modules:
            install(program)
        import pyarrow as pa

        from spark_batch.executor.statistics import results_of_blocks

        yield results_of_blocks(pa.Table.from_batches(batches), *arguments)

    return run


def for_groups(task: Task) -> Callable[[Any], Any]:
    """Return a function for applyInArrow that runs the task on the table of a group."""

    def run(table: Any) -> Any:
        import pyarrow as pa

        return pa.Table.from_batches(task(iter(table.to_batches())))

    return run


def warm_up_task(document: str, memory_mb: float | None = None) -> Call:
    """Return a task that only preloads the modules of other tasks, on workers that have Ringcast installed.

    Unless `document` is empty, the task also loads the cached code of that sweep. The sweep may never start,
    so nothing is compiled.
    """
    plugins = pack(document)

    def run(_: int) -> bytes:
        from contextlib import suppress

        with suppress(ImportError):
            import spark_batch.executor.chunks  # noqa: F401
            from spark_batch.executor.plugins import adopt
            from spark_batch.executor.trial import load_announced
            from spark_batch.executor.worker_state import parse_sweep

            if document:
                adopt(plugins)
                load_announced(parse_sweep(document), [], memory_mb)
        return b""

    return run


def call_task(function: str, arguments: tuple[str, ...], program: Program | None) -> Task:
    """Return a task that calls `function` (module:name) with each JSON object in `arguments` as keyword arguments.

    Input: indices into `arguments`. Output: a row for each call with its index and its result as JSON.
    """

    def run(batches: Iterator[Any]) -> Iterator[Any]:
        """Make each call whose index is in the batches, and yield the indices with the results as JSON."""
        if program is not None:
            install(program)
        import json
        from importlib import import_module

        import pyarrow as pa

        module, _, name = function.partition(":")
        call = getattr(import_module(module), name)
        for batch in batches:
            indices = batch.column(0).to_pylist()
            results = [json.dumps(call(**json.loads(arguments[k]))) for k in indices]
            yield pa.RecordBatch.from_pydict({"call": indices, "result": pa.array(results, pa.string())})

    return run

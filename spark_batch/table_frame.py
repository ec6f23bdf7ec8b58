"""Implements `ringcast.sweep_deliveries` and `ringcast.sweep_nodes`, whose executors simulate when an action needs rows.

Nothing is stored, and no row passes through the driver. As in `data_frame`, the process and the session are the caller's.
"""

import json
import sys
from collections.abc import Iterable, Sequence
from numbers import Integral
from uuid import uuid4

lazy from pyspark.sql import DataFrame, SparkSession
lazy from pyspark.sql.pandas.types import from_arrow_schema

from engine.core.errors import ScenarioError
from engine.sweeps import Sweep
from spark_batch.data_frame import check_plugins, session_or_default
from spark_batch.executor import tasks
from spark_batch.executor.run_order import in_run_order
from spark_batch.executor.table_rows import arrow_schema
from spark_batch.spark.session import WAITING, Session, spark_name
from spark_batch.spark.worker_check import check_workers

LONGEST_CELL = 200
"""Every row repeats the values of the axes, so a longer value needs a label."""
TASKS_PER_SLOT, MOST_RUNS_PER_TASK, MOST_TASKS = 4, 500, 100_000
PADDING = 2**16
"""The rows that Spark expects from each of the two factors in `_never_broadcast`."""


def lazy_table(
    table: str,
    sweep: Sweep,
    spark: SparkSession | None,
    runs: Iterable[int] | None,
    partitions: int | None = None,
) -> DataFrame:
    """Return the table with this name for these runs of the sweep, without simulating. Raises: ScenarioError"""
    _check(sweep)
    _check_partitions(partitions)
    numbers = chosen_runs(sweep, runs)
    check_plugins(sweep, spark)
    session, document = session_or_default(spark), json.dumps(sweep.plain)
    _wait_for_workers(session, sweep)
    ordered = None if runs is None else in_run_order(sweep, numbers)
    task = tasks.table_task(table, document, None if session.local else tasks.ship(document), ordered)
    task.__name__ = spark_name(table, sweep.name)  # query plans show this name
    count = min(int(partitions or task_count(len(numbers), session.slots)), len(numbers) or 1)
    positions = _never_broadcast(session.spark.range(0, len(numbers), 1, count))
    return positions.mapInArrow(task, from_arrow_schema(arrow_schema(table, sweep)))


def _never_broadcast(frame: DataFrame) -> DataFrame:
    """Return the same rows in the same partitions, as a DataFrame that Spark estimates at hundreds of gigabytes or more.

    Spark takes the size of the input of `mapInArrow` for the size of its output, so a join would collect a table of any
    size on the driver. But it estimates a join as the product of its sides, and assumes that a filter keeps all rows.
    """
    for _ in range(2):
        one_row = frame.sparkSession.range(0, PADDING, 1, 1).where(f"id % {PADDING} = 0").select()
        # Without the hint, Spark would broadcast the row, and adaptive execution would then know the true size.
        frame = frame.crossJoin(one_row.hint("shuffle_replicate_nl"))
    return frame


def _check_partitions(partitions: object) -> None:
    """Raise ScenarioError unless `partitions` is None or a positive whole number."""
    if partitions is None:
        return
    if isinstance(partitions, bool) or not isinstance(partitions, Integral) or int(partitions) < 1:
        allowed = "a whole number from 1, or None"
        found = partitions if isinstance(partitions, int | float | str) else repr(partitions)
        raise ScenarioError("partitions", found, allowed, "not a number of tasks")


def _check(sweep: Sweep) -> None:
    """Raise ScenarioError if the sweep cannot give a row for each delivery or node."""
    if sweep.method == "routes":
        allowed = "auto, compiled or interpreted"
        raise ScenarioError("method", "routes", allowed, "this method simulates no deliveries and no radios")
    for c in sweep.columns:
        if c.cell_type == "string" and any(len(c.cell(j) or "") > LONGEST_CELL for j in range(c.size)):
            allowed = f"labels for this axis, or values of up to {LONGEST_CELL} characters"
            raise ScenarioError("axes", c.path, allowed, "every row would repeat a long value")


def chosen_runs(sweep: Sweep, runs: object) -> Sequence[int]:
    """Return the distinct numbers in `runs` in ascending order, or all runs for None. Raises: ScenarioError"""
    if runs is None:
        return range(sweep.runs)
    allowed = f"a list of numbers from 0 to {sweep.runs - 1}"
    if not isinstance(runs, Iterable) or isinstance(runs, str | bytes):
        raise ScenarioError("runs", type(runs).__name__, allowed, "not a list")
    numbers = set()
    for run in runs:
        if isinstance(run, bool) or not isinstance(run, Integral) or not 0 <= int(run) < sweep.runs:
            raise ScenarioError("runs", str(run), allowed, "this sweep has no such run")
        numbers.add(int(run))
    return sorted(numbers)


def task_count(runs: int, slots: int) -> int:
    """Return a number of tasks that keeps all slots busy, and that loses little work if a worker dies."""
    wanted = max(TASKS_PER_SLOT * slots, -(-runs // MOST_RUNS_PER_TASK))
    return max(1, min(runs, wanted, MOST_TASKS))


def _wait_for_workers(session: Session, sweep: Sweep) -> None:
    """Wait until the cluster provides workers, and check their Python. Ctrl-C cancels the check."""
    tag = f"table {uuid4().hex[:8]}"

    def report(doing: str) -> None:
        if doing == WAITING:
            sys.stderr.write(f"{doing}\n")

    try:
        check_workers(session, tag, report, lambda: False, sweep_name=sweep.name)
    except KeyboardInterrupt:
        session.cancel(tag)
        raise

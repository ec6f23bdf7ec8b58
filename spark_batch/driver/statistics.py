"""Has the engine's statistics of some points computed: directly if that is quick, and otherwise by Spark's tasks.

For Spark, consecutive points form groups. One call in `applyInArrow` gets one metric of the groups a and b. If a = b, it
computes the statistics of these points and the differences among them, and otherwise the differences between the groups.
So a call holds two groups at most, however long the compared axis is. The values travel as serialised blocks, because Java
would take longer to handle each value than Python takes for the statistics.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cached_property, partial
from itertools import pairwise
from typing import TypeVar

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
lazy from pyspark.sql.pandas.types import from_arrow_schema

from engine.sweeps import Sweep
from engine.sweeps.statistics import Pairing, later_rivals
from engine.sweeps.unhealed import unhealed_rule
from spark_batch.driver.upload import batches, is_lost, upload
from spark_batch.executor import tasks
from spark_batch.executor.shipping import Program
from spark_batch.executor.statistics import RESULTS, VALUES, Judged, results
from spark_batch.spark.broadcast import broadcast
from spark_batch.spark.session import Session, spark_name

T = TypeVar("T")
DIRECT_VALUES = 5_000_000
"""The driver needs under 3 CPU seconds for this many values. A query costs Spark 4 more, and its first query 10 more."""
_POINT_VALUES, _PAIR_VALUES = 100, 1 / 3
"""The percentiles of a point, and the difference of two runs, take as long as the statistics of this many values."""
GROUP_RUNS, GROUP_POINTS = 100_000, 100
"""The limits of a group. A point with more runs is a group of its own."""
_TASKS_PER_SLOT = 4
"""Groups are assigned to tasks by their hash, so the tasks differ in size. Several tasks for each slot even that out."""
UPLOADS = 3
"""How often the same rows are uploaded at most, if they are lost because executors die."""


class Statistics:
    """Computes the statistics of one sweep, without Spark if `session` is None. `poll` may raise to stop."""

    def __init__(self, session: Session | None, sweep: Sweep, tag: str, poll: Callable[[], None]) -> None:
        self._session, self._sweep, self._tag, self._poll = session, sweep, tag, poll
        self._means_unhealed = unhealed_rule(sweep)

    def of(
        self, tables: Callable[[], Iterable[pa.Table]], points: range, done: int, *, pairs: bool
    ) -> pa.Table:
        """Return the RESULTS of these points, ordered by points and metric, with their paired differences if `pairs`.

        `tables` reads their rows in order, with `run`, `failed` and the metrics. The sweep has `done` finished runs.
        """
        sweep, metrics = self._sweep, self._sweep.metrics
        pairing = Pairing(sweep.repetitions, sweep.compared if pairs else None)
        judged = {
            name: {k: x for k in points if (x := self._means_unhealed(k, name)) is not False}
            for name in metrics
        }
        rivals = sum(len(later_rivals(pairing, k, points.stop)) for k in points) / len(points)
        runs = min(done, len(points) * sweep.repetitions)
        work = len(metrics) * (runs * (1 + rivals * _PAIR_VALUES) + min(runs, len(points)) * _POINT_VALUES)
        if self._session is not None and work > DIRECT_VALUES:
            found = self._on_spark(self._session, tables, points, pairing, judged)
        else:
            read = [table for table in tables() if metrics]  # the caller needs them read in any case
            rows = pa.concat_tables(read) if read else None
            parts = (results(_values(rows, x), x, pairing, judged[x], poll=self._poll) for x in metrics)
            found = pa.Table.from_batches(parts if rows else (), RESULTS)
        ranks = pc.index_in(found["metric"], pa.array(metrics, pa.string()))
        order = [(name, "ascending") for name in ("point_a", "point_b", "rank")]
        return found.append_column("rank", ranks).sort_by(order).drop_columns("rank").combine_chunks()

    @cached_property
    def _program(self) -> Program | None:
        return None if self._session is None or self._session.local else tasks.ship("")

    def _on_spark(
        self,
        session: Session,
        tables: Callable[[], Iterable[pa.Table]],
        points: range,
        pairing: Pairing,
        judged: Mapping[str, Judged],
    ) -> pa.Table:
        """Return the RESULTS in any order. Rows that are lost with an executor are uploaded again."""
        size = max(1, min(GROUP_POINTS, GROUP_RUNS // pairing.repetitions))
        title = spark_name("statistics", self._sweep.name)
        calls = {(a // size, b // size) for a in points for b in (a, *later_rivals(pairing, a, points.stop))}
        partners = dict[int, set[int]]()
        for a, b in calls:
            partners.setdefault(a, set()).add(b)
            partners.setdefault(b, set()).add(a)
        task_count = min(len(calls) * len(judged), _TASKS_PER_SLOT * session.slots)

        def run(action: Callable[[], T]) -> T:
            """Run an action in a separate scheduler pool, so that statistics do not wait for the simulation tasks."""
            return session.run_tagged(self._tag, action, "statistics", title=title)

        def attempt(task: tasks.Task) -> pa.Table:
            packed = (self._blocks(batch, size, partners) for batch in batches(tables()))
            if (blocks := upload(session.spark, packed, run, regroup=False)) is None:
                return RESULTS.empty_table()
            keys = ("metric", "least(own, partner) as a", "greatest(own, partner) as b")
            blocks = blocks.selectExpr("*", "explode(partners) as partner").selectExpr(
                *keys, "first_run", "data"
            )
            groups = blocks.repartition(task_count, "metric", "a", "b").groupBy("metric", "a", "b")
            return run(groups.applyInArrow(tasks.for_groups(task), from_arrow_schema(RESULTS)).toArrow).cast(
                RESULTS
            )

        with broadcast(
            session, partial(tasks.statistics_task, self._program, *pairing, judged, size)
        ) as make_task:
            for _ in range(UPLOADS - 1):
                try:
                    return attempt(make_task())
                except Exception as error:
                    if not is_lost(error):
                        raise
            return attempt(make_task())

    def _blocks(self, rows: pa.Table, size: int, partners: dict[int, set[int]]) -> pa.Table:
        """Return a row for each metric and each group of `size` points, with the groups that it shares calls with."""
        runs = rows["run"].to_numpy()
        groups, starts = np.unique(runs // (size * self._sweep.repetitions), return_index=True)

        def blocks() -> Iterator[dict[str, object]]:
            for metric in self._sweep.metrics:
                (values,) = _values(rows, metric).to_batches()
                for own, (start, end) in zip(groups.tolist(), pairwise([*starts, len(runs)]), strict=True):
                    data = values[start:end].serialize().to_pybytes()
                    place = {"own": own, "partners": sorted(partners[own]), "first_run": runs[start]}
                    yield {"metric": metric, **place, "data": data}

        return pa.Table.from_pylist(list(blocks()))


def _values(rows: pa.Table, metric: str) -> pa.Table:
    """Return the VALUES of a metric."""
    return pa.table([rows["run"], rows[metric].cast(pa.float64(), safe=False), rows["failed"]], schema=VALUES)

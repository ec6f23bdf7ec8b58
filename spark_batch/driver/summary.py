"""Writes the statistics of a sweep: summary.json while it runs, and summary.parquet too at its end.

The driver uploads the rows of MAX_POINTS points at a time, Spark computes their statistics, and the driver writes them.
"""

import json
import math
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from pathlib import Path
from typing import Any, TypeVar

import pyarrow as pa
import pyarrow.compute as pc
lazy from pyspark.sql import DataFrame, SparkSession
lazy from pyspark.sql import functions as f

from engine import ENGINE_VERSION
from engine.sweeps import Folder, Plan, Sweep
from engine.sweeps.automatic import AUTOMATIC_COLUMNS, AutomaticValues
from engine.sweeps.columns import axis_columns
from engine.sweeps.folder import MAX_POINTS, MIN_FOR_QUANTILES
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.problems import COLUMNS, Problems
from engine.sweeps.reach import REACH_COLUMNS, Reaches
from engine.sweeps.rows import row_columns
from engine.sweeps.versions import FORMAT
from spark_batch.driver.upload import is_lost, upload
from spark_batch.executor.chunks import arrow_schema, read_runs, to_parquet
from spark_batch.spark.session import Session, spark_name
from spark_batch.spark.statistics import PAIR_COLUMNS, POINT_COLUMNS, by_point, differences, quoted

T = TypeVar("T")
UNCOMPILED_ROWS = 50_000
"""For fewer rows Spark takes longer to compile a query than to interpret it."""
SINGLE_TASK_ROWS = 5_000
"""For fewer rows one task is faster than several that exchange them."""
_TASKS_PER_SLOT = 4
"""Points are assigned to tasks by their hash, so the tasks differ in size. Several tasks for each slot even that out."""
_TASK_ROWS = 250
"""A query gets at most one task for this many rows, however large the cluster is."""
TABLE = "summary.parquet"
UPLOADS = 3
"""How often the same rows are uploaded at most, if they are lost because executors die."""
SPARK_TYPES = {"int64": "long", "double": "double", "bool": "boolean", "string": "string"}


def spark_path(path: Path) -> str:
    """A path as Spark takes it. Without the scheme, a cluster would look on its default file system, such as HDFS."""
    return "file:/" + path.resolve().as_posix().lstrip("/")


def is_readable(path: Path) -> bool:
    """Whether Spark is sure to interpret this local path correctly.

    Hadoop takes a colon for the end of a scheme, and a Java that we did not start may know only ASCII file names.
    """
    name = path.resolve().as_posix().removeprefix(path.resolve().drive)
    return name.isascii() and name.isprintable() and not set(name) & set(":\\")


def read_rows(spark: SparkSession, sweep: Sweep, paths: Sequence[Path]) -> DataFrame:
    """Read these chunk files, or all chunks below these folders, as a DataFrame. Spark must run on this machine."""
    schema = ", ".join(f"{quoted(name)} {SPARK_TYPES[kind]}" for name, kind in row_columns(sweep).items())
    # Spark treats a path as a glob pattern, so escape the special characters.
    escaped_paths = (re.sub(r"[][{}*?\\]", r"\\\g<0>", spark_path(path)) for path in paths)
    return spark.read.schema(schema).parquet(*escaped_paths, recursiveFileLookup=True)


def _by_point(sweep: Sweep, rows: DataFrame, tasks: int) -> DataFrame:
    """Return the statistics for each point and metric, computed by this many tasks, with the engine version as a column."""
    axes = list(axis_columns(sweep).values())
    table = by_point(rows, list(sweep.metrics), axes, single_partition=tasks == 1, sweep=sweep, tasks=tasks)
    return table.withColumn("engine", f.lit(ENGINE_VERSION))


def rehearse(session: Session, sweep: Sweep) -> pa.Table:
    """Warm up Spark by computing the sweep's statistics of dummy rows, and return them.

    Java needs about half as long for a query that it has run before.
    """
    session.compile_queries(False)
    values = pa.array([0, 1] * MIN_FOR_QUANTILES)
    table = pa.table({field.name: values.cast(field.type) for field in arrow_schema(sweep)})
    return _by_point(sweep, session.spark.createDataFrame(table).coalesce(1), 1).toArrow()


class Summaries:
    """Computes the summaries of one sweep. `poll` is called for each chunk that is read, and may raise to stop."""

    def __init__(
        self,
        session: Session,
        sweep: Sweep,
        folder: Folder,
        plan: Plan,
        tag: str,
        poll: Callable[[], None] = lambda: None,
    ) -> None:
        self._poll = poll
        self.session, self.sweep, self.folder, self.plan, self._tag = session, sweep, folder, plan, tag
        self.metrics, self._points = list(sweep.metrics), min(MAX_POINTS, sweep.points)
        self._problems = dict[int, Problems]()  # of the chunks that have been read, by their first run
        self._reaches, self._incomparable = Reaches(sweep), incomparable_points(sweep, self._points)
        self._automatic = AutomaticValues(sweep)

    def _run(self, action: Callable[[], T]) -> T:
        """Run a Spark action in a separate scheduler pool, so that statistics do not wait for the simulation tasks."""
        title = spark_name("statistics", self.sweep.name)
        return self.session.run_tagged(self._tag, action, "statistics", title=title)

    def rows(self, done: int, points: int | None = None) -> DataFrame | None:
        """Upload the finished rows of the first `points` points, or return None if there are none.

        `done` is the approximate number of finished runs.
        """
        return self._upload(set(self.folder.chunks()), range(points or self.sweep.points), done)

    def _tables(self, finished: set[int], points: range) -> Iterator[pa.Table]:
        """Yield the rows of these points in the `finished` chunks, with the columns that statistics need.

        Also record the errors, the warnings, the reach and the automatic values of each chunk.
        """
        repetitions = self.sweep.repetitions
        first, end = points.start * repetitions, min(points.stop * repetitions, self.sweep.runs)
        chunk_numbers = range(self.plan.chunk_of(first), self.plan.chunk_of(end - 1) + 1)
        column_names = ["run", "point", "seed", *axis_columns(self.sweep).values(), *self.metrics]
        for table in read_runs(self.folder, filter(finished.__contains__, chunk_numbers), self.plan):
            self._poll()
            if (first_run := table["run"][0].as_py()) not in self._problems:  # a chunk is read many times
                counts = [name for name in ("point", *REACH_COLUMNS) if name in table.column_names]
                self._reaches.add(table.select(counts).to_pydict())
                self._automatic.add(table.select(AUTOMATIC_COLUMNS).to_pydict())
                problems = [name for name in COLUMNS if name in table.column_names]
                self._problems[first_run] = Problems.of_rows(table.select(problems).to_pydict())
            # Statistics need to know only whether a run failed, so cut each error to "" and keep the nulls.
            error = pc.utf8_slice_codeunits(table["error"], 0, 0)
            rows = table.select(column_names).append_column("error", error)
            # The first and the last chunk may also hold runs of other points.
            yield rows.filter((pc.field("run") >= first) & (pc.field("run") < end))

    def _upload(self, finished: set[int], points: range, done: int) -> DataFrame | None:
        """Upload the finished rows of these points to Spark, or return None if there are none."""
        rows = upload(self.session.spark, self._tables(finished, points), self._run)
        return rows.coalesce(1) if rows is not None and done < SINGLE_TASK_ROWS else rows

    def _compute(
        self, finished: set[int], points: range, done: int, *, pairs: bool
    ) -> tuple[pa.Table | None, list[dict[str, Any]]]:
        """Return the statistics of these points (None without rows), and their paired differences if `pairs` is set.

        `finished` has the numbers of the chunks to read, and `done` is the number of finished runs. Rows that are lost
        with an executor are uploaded again.
        """
        if not self.metrics:
            for _ in self._tables(finished, points):  # reading the rows records their errors and warnings
                pass
            return None, []
        uploads = 0
        while True:
            uploads += 1
            try:
                if (rows := self._upload(finished, points, done)) is None:
                    return None, []
                return self._query(rows, self._tasks(points, done), pairs=pairs)
            except Exception as error:
                if uploads == UPLOADS or not is_lost(error):
                    raise

    def _tasks(self, points: range, done: int) -> int:
        """Return the number of tasks for the statistics of these points, if the sweep has `done` finished runs."""
        if done < SINGLE_TASK_ROWS:
            return 1
        rows = min(done, len(points) * self.sweep.repetitions)
        return max(2, min(rows // _TASK_ROWS, _TASKS_PER_SLOT * self.session.slots))

    def _query(self, rows: DataFrame, tasks: int, *, pairs: bool) -> tuple[pa.Table, list[dict[str, Any]]]:
        """Return the statistics of the rows, and their paired differences if `pairs` is set.

        For few rows, each query uses one core, mostly for planning. So both run at the same time.
        """
        if not pairs or self.sweep.compared is None or tasks > 1:
            table = self._run(_by_point(self.sweep, rows, tasks).toArrow)
            return table, self._differences(rows, tasks) if pairs else []
        paired = Future[list[dict[str, Any]]]()

        def compare() -> None:
            try:
                paired.set_result(self._differences(rows, tasks))
            except BaseException as error:
                paired.set_exception(error)

        thread = self.session.thread(compare, f"{self._tag} differences")
        thread.start()
        try:
            return self._run(_by_point(self.sweep, rows, tasks).toArrow), paired.result()
        finally:
            thread.join()

    def _differences(self, rows: DataFrame, tasks: int) -> list[dict[str, Any]]:
        """Return the paired differences along the compared axis for summary.json; none if no axis is compared."""
        if self.sweep.compared is None:
            return []
        table = differences(
            rows, self.metrics, *self.sweep.compared, single_partition=tasks == 1, tasks=tasks
        )
        names = ("point_a", "point_b", "metric", *PAIR_COLUMNS)
        return [{name: _json_value(row[name]) for name in names} for row in self._run(table.collect)]

    def _configure(self, done: int) -> None:
        """Let Spark compile its queries only if `done` rows are enough to make that worthwhile."""
        self.session.compile_queries(done >= UNCOMPILED_ROWS)

    def write_partial(self, done: int, failed: int, *, pairs: bool = True) -> bool:
        """Write summary.json for the finished rows, or return False if there are none.

        `pairs=False` leaves out the paired differences, which is faster.
        """
        if done == 0:
            return False
        self._configure(done)
        table, paired = self._compute(set(self.folder.chunks()), range(self._points), done, pairs=pairs)
        self._write_json([] if table is None else table.to_pylist(), paired, done, failed)
        return True

    def write_final(self, done: int, failed: int) -> None:
        """Write summary.parquet and summary.json for the complete sweep."""
        self._configure(done)
        finished_chunks = set(self.folder.chunks())
        for name in ("_done", TABLE, f".{TABLE}"):  # an interrupted job may have left them
            self.folder.remove(name)
        self.folder.check_chunks(self.plan, finished_chunks)
        # Each file of summary.parquet covers MAX_POINTS points. summary.json has only the points of the first file,
        # and their paired differences.
        first_table, first_pairs = None, list[dict[str, Any]]()
        for part, first_point in enumerate(range(0, self.sweep.points, MAX_POINTS)):
            table, pairs = self._compute(
                finished_chunks, range(first_point, first_point + MAX_POINTS), done, pairs=first_point == 0
            )
            if table is not None:
                reach = pa.array(
                    [self._reaches.of(k).share for k in table["point"].to_pylist()], pa.float64()
                )
                data = to_parquet(table.append_column("reach", reach))
                self.folder.write(f"{TABLE}/part-{part:06d}.parquet", data)
            if first_point == 0:
                first_table, first_pairs = table, pairs
        self._write_json([] if first_table is None else first_table.to_pylist(), first_pairs, done, failed)

    def _write_json(
        self,
        statistics: Sequence[Mapping[str, Any]],
        pairs: Sequence[Mapping[str, Any]],
        done: int,
        failed: int,
    ) -> None:
        """Write summary.json from `statistics`, an ordered row for each point and metric, and the paired differences."""
        points = dict[int, dict[str, Any]]()
        for row in statistics:
            empty = {"point": row["point"], "values": self.sweep.shown(row["point"]), "metrics": {}}
            point = points.setdefault(row["point"], empty)
            point["metrics"][row["metric"]] = {name: _json_value(row[name]) for name in POINT_COLUMNS}
        # Add up the errors and warnings of the chunks in the order of their runs, to keep the earliest message.
        problems = sum(map(self._problems.__getitem__, sorted(self._problems)), Problems())
        times = self._automatic.varying_times
        summary = {
            "format": FORMAT,
            "engine": ENGINE_VERSION,
            **problems.as_summary(self.sweep, done),
            "runs_failed": failed,  # also of the points that a partial summary leaves out
            "reach_warning": self._reaches.warning(),
            "automatic": self._automatic.as_summary(),
            "incomparable": incomparable_points(self.sweep, self._points, times)
            if times
            else self._incomparable,
            "points": self._reaches.added_to(list(points.values())),
            "differences": pairs,
            "truncated": self.sweep.points > MAX_POINTS,
        }
        self.folder.write("summary.json", json.dumps(summary, ensure_ascii=False, allow_nan=False).encode())


def _json_value(value: Any) -> Any:
    """Prepare a statistic for JSON: None if it is not finite, and six digits for quantiles, enough to draw them."""
    if isinstance(value, list):
        return [float(f"{x:.6g}") for x in value] if all(map(math.isfinite, value)) else None
    return None if isinstance(value, float) and not math.isfinite(value) else value

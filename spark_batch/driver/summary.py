"""Writes the statistics of a sweep: summary.json while it runs, and summary.parquet too at its end.

The driver reads the rows of MAX_POINTS points at a time, and writes their statistics.
"""

import json
import re
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Any

import pyarrow as pa
import pyarrow.compute as pc
lazy from pyspark.sql import DataFrame, SparkSession

from engine import ENGINE_VERSION
from engine.sweeps import Folder, Plan, Sweep
from engine.sweeps.automatic import AUTOMATIC_COLUMNS, AutomaticValues
from engine.sweeps.columns import axis_columns
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.problems import COLUMNS, Problems
from engine.sweeps.reach import REACH_COLUMNS, Reaches
from engine.sweeps.rows import row_columns
from engine.sweeps.statistics import PAIR_COLUMNS, POINT_COLUMNS, for_json
from engine.sweeps.versions import FORMAT
from spark_batch.driver.statistics import Statistics
from spark_batch.executor.chunks import arrow_schema, read_runs, to_parquet
from spark_batch.spark.session import Session

TABLE = "summary.parquet"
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
    schema = ", ".join(
        f"`{name.replace('`', '``')}` {SPARK_TYPES[kind]}" for name, kind in row_columns(sweep).items()
    )
    return spark.read.schema(schema).parquet(*map(literal_path, paths), recursiveFileLookup=True)


def literal_path(path: Path) -> str:
    """Return a path for Spark's readers, which would treat its special characters as a glob pattern."""
    return re.sub(r"[][{}*?\\]", r"\\\g<0>", spark_path(path))


class Summaries:
    """Computes the summaries of one sweep, without Spark if `session` is None. `poll` may raise to stop."""

    def __init__(
        self,
        session: Session | None,
        sweep: Sweep,
        folder: Folder,
        plan: Plan,
        tag: str,
        poll: Callable[[], None] = lambda: None,
    ) -> None:
        self.sweep, self.folder, self.plan, self._poll = sweep, folder, plan, poll
        self._statistics, self._points = Statistics(session, sweep, tag, poll), min(MAX_POINTS, sweep.points)
        self._problems = dict[int, Problems]()  # of the chunks that have been read, by their first run
        self._reaches, self._incomparable = Reaches(sweep), incomparable_points(sweep, self._points)
        self._automatic = AutomaticValues(sweep)

    def _tables(self, finished: set[int], points: range) -> Iterator[pa.Table]:
        """Yield the rows of these points in the `finished` chunks, with the columns that statistics need.

        Also record the errors, the warnings, the reach and the automatic values of each chunk.
        """
        repetitions = self.sweep.repetitions
        first, end = points.start * repetitions, min(points.stop * repetitions, self.sweep.runs)
        chunk_numbers = range(self.plan.chunk_of(first), self.plan.chunk_of(end - 1) + 1)
        for table in read_runs(self.folder, filter(finished.__contains__, chunk_numbers), self.plan):
            self._poll()
            if (first_run := table["run"][0].as_py()) not in self._problems:  # a chunk is read many times
                counts = [name for name in ("point", *REACH_COLUMNS) if name in table.column_names]
                self._reaches.add(table.select(counts).to_pydict())
                self._automatic.add(table.select(AUTOMATIC_COLUMNS).to_pydict())
                problems = [name for name in COLUMNS if name in table.column_names]
                self._problems[first_run] = Problems.of_rows(table.select(problems).to_pydict())
            rows = table.select(["run", *self.sweep.metrics]).append_column(
                "failed", table["error"].is_valid()
            )
            # The first and the last chunk may also hold runs of other points.
            yield rows.filter((pc.field("run") >= first) & (pc.field("run") < end))

    def _compute(
        self, finished: set[int], first: int, done: int, *, pairs: bool
    ) -> tuple[pa.Table, pa.Table]:
        """Return the statistics of up to MAX_POINTS points from `first` on, and their paired differences if `pairs` is set.

        `finished` has the numbers of the chunks to read, and `done` is the number of finished runs.
        """
        points = range(first, min(first + MAX_POINTS, self.sweep.points))
        found = self._statistics.of(partial(self._tables, finished, points), points, done, pairs=pairs)
        is_pair = found["point_b"].is_valid()
        return found.filter(pc.invert(is_pair)), found.filter(is_pair).select(PAIR_COLUMNS)

    def _as_stored(self, statistics: pa.Table) -> pa.Table:
        """Return the statistics of some points with the columns of summary.parquet."""
        names, schema, points = (
            axis_columns(self.sweep),
            arrow_schema(self.sweep),
            statistics["point_a"].to_pylist(),
        )
        by_point = {
            k: {names[c.path]: c.cell(j) for c, j in self.sweep.indices(k)}
            | {"point": k, "engine": ENGINE_VERSION, "reach": self._reaches.of(k).share}
            for k in set(points)
        }
        keys = [schema.field(name).with_nullable(True) for name in ("point", *names.values())]
        table = pa.Table.from_pylist(
            [by_point[k] for k in points],
            pa.schema([*keys, ("engine", pa.string()), ("reach", pa.float64())]),
        )
        for position, name in enumerate(("metric", *POINT_COLUMNS), len(keys)):
            table = table.add_column(position, name, statistics[name])
        return table

    def write_partial(self, done: int, failed: int, *, pairs: bool = True) -> bool:
        """Write summary.json for the finished rows, or return False if there are none.

        `pairs=False` leaves out the paired differences, which is faster.
        """
        if done == 0:
            return False
        self._write_json(*self._compute(set(self.folder.chunks()), 0, done, pairs=pairs), done, failed)
        return True

    def write_final(self, done: int, failed: int) -> None:
        """Write summary.parquet and summary.json for the complete sweep."""
        finished_chunks = set(self.folder.chunks())
        for name in ("_done", TABLE, f".{TABLE}"):  # an interrupted job may have left them
            self.folder.remove(name)
        self.folder.check_chunks(self.plan, finished_chunks)
        # Each file of summary.parquet covers MAX_POINTS points. summary.json has only the points of the first file,
        # and their paired differences.
        first = self._compute(finished_chunks, 0, done, pairs=True)
        for part, point in enumerate(range(0, self.sweep.points, MAX_POINTS)):
            table, _ = self._compute(finished_chunks, point, done, pairs=False) if part else first
            if table.num_rows:
                self.folder.write(f"{TABLE}/part-{part:06d}.parquet", to_parquet(self._as_stored(table)))
        self._write_json(*first, done, failed)

    def _write_json(self, statistics: pa.Table, pairs: pa.Table, done: int, failed: int) -> None:
        """Write summary.json from `statistics`, an ordered row for each point and metric, and the paired differences."""
        points = dict[int, dict[str, Any]]()
        for row in statistics.to_pylist():
            if (point := row["point_a"]) not in points:
                points[point] = {"point": point, "values": self.sweep.shown(point), "metrics": {}}
            points[point]["metrics"][row["metric"]] = for_json(row, POINT_COLUMNS)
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
            "differences": [for_json(row, PAIR_COLUMNS) for row in pairs.to_pylist()],
            "truncated": self.sweep.points > MAX_POINTS,
        }
        self.folder.write("summary.json", json.dumps(summary, ensure_ascii=False, allow_nan=False).encode())

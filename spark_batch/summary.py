"""Writes the statistics of a sweep: summary.json while it runs, and summary.parquet too at its end."""

from __future__ import annotations

import json
import math
import re
import shutil
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

import pyarrow.parquet as pq

from engine import ENGINE_VERSION
from engine.sweeps import Folder, Plan, Sweep
from engine.sweeps.rows import row_columns
from spark_batch.session import Session
from spark_batch.statistics import PAIR_COLUMNS, POINT_COLUMNS, by_point, differences

if TYPE_CHECKING:
    from pyspark.sql import DataFrame, SparkSession

T = TypeVar("T")
UNCOMPILED_ROWS = 50_000
"""For fewer rows Spark takes longer to compile a query than to interpret it."""
SINGLE_TASK_ROWS = 5_000
"""For fewer rows one task is faster than several that exchange them."""
MAX_POINTS = 2_000
"""Points in summary.json. summary.parquet has all."""
SPARK_TYPES = {"int64": "long", "double": "double", "bool": "boolean", "string": "string"}


def spark_path(path: Path) -> str:
    """A path as Spark takes it. Without the scheme, a cluster would look on its default file system, such as HDFS."""
    return "file:/" + path.resolve().as_posix().lstrip("/")


def read_rows(spark: SparkSession, sweep: Sweep, paths: Sequence[Path]) -> DataFrame:
    """The rows in these chunks, or in all chunks of this folder."""
    schema = ", ".join(f"`{name}` {SPARK_TYPES[kind]}" for name, kind in row_columns(sweep).items())
    literal = (re.sub(r"[][{}*?\\]", r"\\\g<0>", spark_path(path)) for path in paths)  # Spark reads patterns
    return spark.read.schema(schema).parquet(*literal, recursiveFileLookup=True)


class Summaries:
    """Computes the summaries of one sweep. Spark ignores partial chunks because their names begin with a dot."""

    def __init__(self, session: Session, sweep: Sweep, folder: Folder, plan: Plan, tag: str) -> None:
        self.session, self.sweep, self.folder, self.plan, self._tag = session, sweep, folder, plan, tag
        self.metrics, self._points = list(sweep.metrics), min(MAX_POINTS, sweep.points)

    def _run(self, action: Callable[[], T]) -> T:
        """Run in a separate pool, so that statistics do not wait for the tasks that play runs."""
        return self.session.run_tagged(self._tag, action, "statistics")

    def _collect(self, table: DataFrame) -> list[dict[str, Any]]:
        return [row.asDict() for row in self._run(table.collect)]

    def rows(self, done: int, points: int | None = None) -> DataFrame | None:
        """The finished rows, about `done`, of the first `points` points. None if there are none."""
        numbers = sorted(self.folder.chunks())
        all_points = points is None or points >= self.sweep.points
        if points is not None and not all_points:
            last = self.plan.chunk_of(points * self.sweep.repetitions - 1)
            numbers = [number for number in numbers if number <= last]
        if not numbers:
            return None
        read_folder = len(numbers) > 50 and all_points
        paths = [self.folder.rows] if read_folder else [self.folder.chunk(number) for number in numbers]
        rows = read_rows(self.session.spark, self.sweep, paths)
        rows = rows if points is None else rows.where(rows.point < points)
        return rows.coalesce(1) if done < SINGLE_TASK_ROWS else rows

    def _by_point(self, rows: DataFrame, done: int) -> DataFrame:
        from pyspark.sql import functions as f

        axes = [c.path for c in self.sweep.columns]
        table = by_point(rows, self.metrics, axes, single_partition=done < SINGLE_TASK_ROWS, sweep=self.sweep)
        return table.withColumn("engine", f.lit(ENGINE_VERSION))

    def _configure(self, done: int) -> None:
        """Compile queries only for many rows."""
        if not self.session.configurable:
            return
        few, conf = done < UNCOMPILED_ROWS, self.session.spark.conf
        conf.set("spark.sql.codegen.factoryMode", "NO_CODEGEN" if few else "FALLBACK")
        conf.set("spark.sql.codegen.wholeStage", "false" if few else "true")

    def write_partial(self, done: int, failed: int, *, pairs: bool = True) -> bool:
        """Write summary.json for the finished rows. Without paired differences it is faster. False if there are no rows."""
        self._configure(done)
        rows = self.rows(done, self._points) if self.metrics else None
        if rows is None and done == 0:
            return False
        statistics = [] if rows is None else self._collect(self._by_point(rows, done))
        self._write_json(statistics, rows if pairs else None, done, failed)
        return True

    def write_final(self, done: int, failed: int) -> None:
        """Write both files for all runs."""
        self._configure(done)
        rows, statistics = self.rows(done) if self.metrics else None, list[Mapping[str, Any]]()
        if rows is not None:
            part = self.folder.path / ".summary.parquet"
            shutil.rmtree(part, ignore_errors=True)
            self._run(lambda: self._by_point(rows, done).write.parquet(spark_path(part)))
            shutil.rmtree(self.folder.summary_table, ignore_errors=True)
            part.rename(self.folder.summary_table)
            table = pq.read_table(self.folder.summary_table, filters=[("point", "<", self._points)])
            order = {name: k for k, name in enumerate(self.metrics)}
            statistics = sorted(table.to_pylist(), key=lambda row: (row["point"], order[row["metric"]]))
        paired = self.rows(done, self._points) if self.metrics and self.sweep.compared else None
        self._write_json(statistics, paired, done, failed)

    def _write_json(
        self, statistics: Sequence[Mapping[str, Any]], paired: DataFrame | None, done: int, failed: int
    ) -> None:
        """`statistics`: a row for each point and metric, in order. `paired`: the rows for paired differences."""
        points, pairs = dict[int, dict[str, Any]](), list[dict[str, Any]]()
        for row in statistics:
            empty = {"point": row["point"], "values": self.sweep.shown(row["point"]), "metrics": {}}
            point = points.setdefault(row["point"], empty)
            point["metrics"][row["metric"]] = {name: _json_value(row[name]) for name in POINT_COLUMNS}
        if paired is not None and self.sweep.compared is not None:
            table = differences(
                paired, self.metrics, *self.sweep.compared, single_partition=done < SINGLE_TASK_ROWS
            )
            names = ("point_a", "point_b", "metric", *PAIR_COLUMNS)
            pairs = [{name: _json_value(row[name]) for name in names} for row in self._collect(table)]
        summary = {
            "engine": ENGINE_VERSION,
            "runs_done": done,
            "runs_failed": failed,
            "points": list(points.values()),
            "differences": pairs,
            "truncated": self.sweep.points > MAX_POINTS,
        }
        self.folder.write("summary.json", json.dumps(summary, ensure_ascii=False, allow_nan=False).encode())


def _json_value(value: Any) -> Any:
    """Null for numbers that are not finite; six digits for quantiles, which is enough to draw them."""
    if isinstance(value, list):
        return [float(f"{x:.6g}") for x in value]
    return None if isinstance(value, float) and not math.isfinite(value) else value

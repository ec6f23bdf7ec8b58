"""Implements `ringcast.sweep`, which runs a sweep from the caller's process and returns its rows as a Spark DataFrame.

The process and the Spark session are the caller's. So nothing here changes the environment or a setting, stops a session,
or tags the jobs of the caller's thread.
"""

import atexit
import os
import shutil
import tempfile
import warnings
from collections.abc import Callable
from contextlib import suppress
from hashlib import sha256
from uuid import uuid4

lazy from pyspark import SparkContext
lazy from pyspark.errors import PySparkRuntimeError
lazy from pyspark.sql import DataFrame, SparkSession
lazy from pyspark.sql import functions as f

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep
from engine.sweeps.extension import sweep_to_claim
from engine.sweeps.folder import chunk_name
from engine.sweeps.problems import sweep_warnings
from engine.sweeps.rows import row_columns
from engine.sweeps.stored_goal import keep_goal
from spark_batch.driver.job import Job
from spark_batch.driver.preparation import announce_change, extend_folder, with_recorded_values
from spark_batch.driver.progress_bar import ProgressBar
from spark_batch.driver.repair import check_columns
from spark_batch.driver.summary import is_readable, literal_path, read_rows
from spark_batch.driver.upload import BATCH_VALUES, upload
from spark_batch.executor.chunks import read_runs
from spark_batch.executor.plugins import check_transfer
from spark_batch.spark.errors import reason
from spark_batch.spark.interrupts import quietly
from spark_batch.spark.masters import is_local
from spark_batch.spark.session import Session, borrow, check_version
from spark_batch.spark.user_session import start_for_user
from spark_batch.store.folders import claimed, open_folder

_sessions: list[Session] = []
"""The sessions that sweeps have used, so that the workers of a local session are checked only once."""


def play_sweep(sweep: Sweep, spark: SparkSession | None, out: str | os.PathLike[str] | None) -> DataFrame:
    """Run the sweep into the folder `out`, and return its rows in the order of the runs. See `ringcast.sweep`."""
    check_plugins(sweep, spark)
    folder = _folder(out)
    sweep = with_recorded_values(sweep, folder)
    with claimed(folder, sweep_to_claim(folder, sweep)):
        folder.check_engine()
        check_columns(folder)
        announce_change(folder, sweep)
        bar = ProgressBar(sweep.name)
        try:
            bar.begin(sweep.runs)
            session = session_or_default(spark)
            extend_folder(folder, sweep)
            keep_goal(folder, sweep.goal)
            _play(Job(session, folder, f"sweep {uuid4().hex[:8]}", bar.show))
        except KeyboardInterrupt:
            bar.close()
            kept = "finished runs are kept" + (" until Python exits" if out is None else "")
            raise quietly(f"stopped; {kept}: the same sweep with out={str(folder)!r} continues") from None
        finally:
            bar.close()
        for warning in sweep_warnings(sweep, folder.read_summary() or {}):
            warnings.warn(warning, stacklevel=3)
        return rows_of(session, sweep, folder).orderBy("run")


def check_plugins(sweep: Sweep, spark: SparkSession | None) -> None:
    """Raise ScenarioError unless workers can load the sweep's plug-ins. This starts no Spark."""
    session = _known(spark or (_active() if _sessions else None))
    if session is None or not session.local:
        check_transfer(sweep)
        return

    def in_worker(function: Callable[[], str]) -> str:
        return session.collect(lambda _: function().encode(), 1)[0].decode()

    check_transfer(sweep, in_worker)


def rows_of(session: Session, sweep: Sweep, folder: Folder) -> DataFrame:
    """Return the rows in the folder as a DataFrame.

    A local Spark reads a large local folder lazily where possible. Otherwise the rows are uploaded now, so they stay
    valid when the sweep changes.
    """
    is_local_spark, chunk_numbers = is_local(session.master), sorted(folder.chunks())
    # Spark would read every file below `rows`, also a copy that somebody has made of a chunk.
    if (
        is_local_spark
        and sweep.runs * len(row_columns(sweep)) > BATCH_VALUES
        and folder.local
        and is_readable(folder.rows)
        and set(folder.names("rows")) == set(map(chunk_name, chunk_numbers))
    ):
        return _checked(read_rows(session.spark, sweep, [folder.rows]), folder)
    tables = read_runs(folder, chunk_numbers, folder.plan())
    rows = upload(session.spark, tables, lambda action: action(), replicated=not is_local_spark)
    assert rows is not None  # a sweep has runs
    return rows


def _checked(rows: DataFrame, folder: Folder) -> DataFrame:
    """Add a filter that makes the lazy DataFrame fail if a changed sweep has since replaced the folder's files.

    The check also makes the query differ from that of the changed sweep, so Spark cannot answer with a cached result.
    """
    document = rows.sparkSession.read.text(literal_path(folder.path / "sweep.json"), wholetext=True)
    is_same = document.select(f.sha2("value", 256)).scalar() == sha256(folder.read("sweep.json")).hexdigest()
    message = "This sweep has changed. Use the DataFrame that the later ringcast.sweep returned."
    # Spark's assert_true raises an error for a false condition and is NULL otherwise, so no row is filtered out.
    return rows.where(f.assert_true(is_same, message).isNull())


def _folder(out: str | os.PathLike[str] | None) -> Folder:
    """Open the result folder at `out`. If `out` is None, make a temporary folder that is deleted at exit."""
    if out is None:
        out = tempfile.mkdtemp(prefix="ringcast-sweep-")
        atexit.register(shutil.rmtree, out, ignore_errors=True)
    folder = open_folder(out)
    return Folder(folder.path.absolute()) if folder.local else folder


def session_or_default(spark: SparkSession | None) -> Session:
    """Return the given Spark session, else the active session, else a new session.

    The active session is looked for first, because asking Spark for a new session would change its settings.
    """
    check_version()
    if spark is None:
        spark = _active()
    # The caller has a SparkContext but no session, so create a session on that context.
    if spark is None and SparkContext._active_spark_context is not None:
        spark = SparkSession.builder.getOrCreate()
    if (session := _known(spark)) is None:
        session = start_for_user() if spark is None else borrow(spark)
        _sessions[:] = [*(x for x in _sessions if not x.is_stopped), session]
    return session


def _active() -> SparkSession | None:
    with suppress(PySparkRuntimeError):
        return SparkSession.active()
    return None


def _known(spark: SparkSession | None) -> Session | None:
    return next((x for x in _sessions if x.spark is spark and not x.is_stopped), None)


def _play(job: Job) -> None:
    """Run the job until it ends or Ctrl-C cancels it. Raises: ScenarioError, and RuntimeError for any other failure."""
    try:
        job.play_until_ctrl_c()
    except ScenarioError:
        raise
    except Exception as error:
        raise RuntimeError(f"The sweep failed. {reason(error)}") from error

"""A Spark session, classic or Connect, with the little that the rest needs: run, cancel, number of slots.

A session lasts as long as its process and serves all sweeps, also at the same time. Each sweep has its own scheduler pool,
and pools share the slots fairly.
"""

from __future__ import annotations

import os
import socket
import subprocess
import sys
import threading
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar
from urllib.parse import urlsplit

from engine.core.errors import ScenarioError
from spark_batch.java import JAVA_OPTIONS, java_home, java_options

if TYPE_CHECKING:
    from pyspark.sql import SparkSession

MASTER_VARIABLE = "RINGCAST_MASTER"
DEFAULT_MASTER = "local[*]"
CONNECT_TIMEOUT_S = 10.0
"""For a master to accept a connection."""
START_TIMEOUT_S = 90.0
"""For a session and its first task to start."""
DEATH_S = 2.0
"""For a dying Java to end."""
MAX_TRIES = 3
"""Of a task whose worker dies."""
T = TypeVar("T")


def add_options(parser: ArgumentParser) -> None:
    """Options that say where Spark is."""
    parser.add_argument(
        "--master", metavar="URL", help="local[*] (default, or RINGCAST_MASTER), spark://…, sc://…, yarn, …"
    )
    parser.add_argument(
        "--conf",
        metavar="NAME=VALUE",
        action="append",
        default=[],
        help="a setting for Spark; may be repeated",
    )


def conf(args: Namespace) -> dict[str, str]:
    """The settings in --conf. Raises: ScenarioError"""
    settings = {}
    for text in args.conf:
        name, equals, value = text.partition("=")
        if not equals or not name.startswith("spark."):
            raise ScenarioError("--conf", text, "spark.NAME=VALUE", "no setting for Spark")
        settings[name] = value
    return settings


class Session:
    """`local`: everything runs in this installation. `slots`: the number of tasks at a time.

    `borrowed`: somebody else started it. Its workers may lack our code, and its settings and pools are not `configurable`.
    """

    def __init__(self, spark: SparkSession, master: str, *, borrowed: bool = False) -> None:
        self.spark, self.master = spark, master
        self.connect = master.startswith("sc://")
        self.local = master.startswith("local") and not borrowed
        self.configurable = not borrowed
        self.slots = 2 if self.connect else max(1, int(spark.sparkContext.defaultParallelism))

    def run_tagged(self, tag: str, action: Callable[[], T], pool: str = "") -> T:
        """Run a Spark action in this thread, so that `cancel` can stop it. The tag and `pool` name its scheduler pool.

        Pools share the slots fairly. Within a pool, earlier actions go first.
        """
        if self.connect:
            self.spark.addTag(tag)
            try:
                return action()
            finally:
                self.spark.removeTag(tag)
        context = self.spark.sparkContext
        if self.configurable:
            context.setLocalProperty("spark.scheduler.pool", f"{tag} {pool}".strip())
        context.setJobGroup(tag, tag, interruptOnCancel=True)
        return action()

    def cancel(self, tag: str) -> None:
        """Stop what runs under this tag. Repeat until it has ended: a cancel before the action starts has no effect."""
        if self.connect:
            self.spark.interruptTag(tag)
        else:
            self.spark.sparkContext.cancelJobGroup(tag)

    def warm_up(self, document: str = "") -> None:
        """Load a sweep's code on every slot. Without a sweep, load Spark's code for statistics."""
        from spark_batch.statistics import by_point
        from spark_batch.tasks import warm_up_task

        slots = self.spark.range(0, self.slots, 1, self.slots)
        slots.mapInArrow(warm_up_task(document), "id long").collect()
        if not document:
            row = "id as run", "id as point", "cast(null as string) as error", "1.0D as metric_of_none"
            rows = self.spark.range(0, 1, 1, 1).selectExpr(*row)
            by_point(rows, ["metric_of_none"], single_partition=True).collect()

    def thread(self, work: Callable[[], None], name: str) -> threading.Thread:
        """A thread that may use the session."""
        if self.connect:  # tags belong to the thread that sets them
            return threading.Thread(target=work, name=name, daemon=True)
        from pyspark import InheritableThread

        thread: threading.Thread = InheritableThread(target=work, name=name, daemon=True)
        return thread

    @property
    def is_stopped(self) -> bool:
        """Whether somebody has stopped Spark."""
        return _is_stopped(self.spark)

    def has_died(self) -> bool:
        """Whether the Java process of this session has ended, so that nothing can be played with it any more."""
        if self.connect:
            return False  # another machine's
        java = getattr(self.spark.sparkContext._gateway, "proc", None)
        if java is None:
            return False
        with suppress(subprocess.TimeoutExpired):  # its sockets close before it has ended
            java.wait(DEATH_S)
        return java.returncode is not None

    def stop(self) -> None:
        """Stop Spark."""
        with suppress(Exception):  # it may have ended already
            self.spark.stop()


def borrow(spark: SparkSession) -> Session:
    """Somebody else's session, classic or Connect. Raises: ScenarioError"""
    if not (hasattr(spark, "createDataFrame") and hasattr(spark, "stop")):
        raise ScenarioError("spark", type(spark).__name__, "a SparkSession, or None", "not a Spark session")
    if _is_stopped(spark):
        raise ScenarioError("spark", "a stopped session", "a running one, or None", "this session has ended")
    return Session(spark, "sc://" if _is_connect(spark) else str(spark.sparkContext.master), borrowed=True)


def _is_connect(spark: SparkSession) -> bool:
    return type(spark).__module__.startswith("pyspark.sql.connect")


def _is_stopped(spark: Any) -> bool:
    return bool(spark.is_stopped) if _is_connect(spark) else spark.sparkContext._jsc is None


def connect(master: str | None = None, conf: Mapping[str, str] | None = None) -> Session:
    """A session on this master (default: RINGCAST_MASTER, then local[*]) that has run a first task.

    Raises: ScenarioError without Java, and if no master or worker answers in time.
    """
    master = master or os.environ.get(MASTER_VARIABLE) or DEFAULT_MASTER
    _check_master(master)
    if not master.startswith("sc://"):
        _set_environment(master)
    sessions: list[Session] = []
    errors: list[BaseException] = []

    def start() -> None:
        try:
            session = Session(_start_spark(master, dict(conf or {})), master)
            if not session.local:
                session.spark.range(1).count()
            sessions.append(session)
        except BaseException as error:
            errors.append(error)

    thread = threading.Thread(target=start, name="spark starts", daemon=True)
    thread.start()
    thread.join(START_TIMEOUT_S)
    if sessions:
        return sessions[0]
    if errors and isinstance(errors[0], ScenarioError):
        raise errors[0]
    allowed = f"a master with free workers that answers within {START_TIMEOUT_S:g} s, such as local[*]"
    problem = f"Spark did not start: {_first_line(errors[0])}" if errors else "no worker took a task"
    raise ScenarioError("master", master, allowed, problem)


def _first_line(error: BaseException) -> str:
    lines = [line.strip() for line in str(error).splitlines() if line.strip()]
    return lines[0][:200] if lines else type(error).__name__


def _check_master(master: str) -> None:
    """Raises: ScenarioError for an unknown kind of master, and if nothing listens at its address."""
    kinds = ("local", "spark://", "sc://", "yarn", "k8s://")
    if not master.startswith(kinds):
        raise ScenarioError("master", master, "local[*], spark://…, sc://…, yarn, k8s://…", "no Spark master")
    if master.startswith(("spark://", "sc://")):
        addresses = urlsplit(master).netloc.split("@")[-1].split(",")
    elif master.startswith("k8s://"):
        addresses = [urlsplit(master.removeprefix("k8s://")).netloc]
    else:
        return
    for address in addresses:
        host, _, port = address.rpartition(":")
        if not port.isdigit():
            host, port = address, {"sc": "15002", "spark": "7077"}.get(urlsplit(master).scheme, "443")
        with suppress(OSError), socket.create_connection((host, int(port)), CONNECT_TIMEOUT_S):
            return
    allowed = f"a master that answers within {CONNECT_TIMEOUT_S:g} s; is it started, and its address right?"
    raise ScenarioError("master", master, allowed, "nobody answers there")


def _set_environment(master: str) -> None:
    """Set the variables that Spark's launcher and its Python workers read."""
    os.environ["JAVA_HOME"] = str(java_home())
    os.environ.pop("SPARK_HOME", None)  # it may name another Spark than the installed package
    os.environ["PYSPARK_PYTHON"] = os.environ.get("PYSPARK_PYTHON") or sys.executable
    os.environ["PYSPARK_DRIVER_PYTHON"] = sys.executable
    if _on_this_machine(master):
        os.environ.setdefault("SPARK_LOCAL_IP", "127.0.0.1")


def _on_this_machine(master: str) -> bool:
    return master.startswith("local") or urlsplit(master).hostname in ("127.0.0.1", "localhost")


def _start_spark(master: str, conf: dict[str, str]) -> SparkSession:
    from pyspark.sql import SparkSession

    builder: Any = SparkSession.builder.appName("ringcast")
    if master.startswith("sc://"):
        return builder.remote(master).getOrCreate()  # type: ignore[no-any-return]
    if master in ("local", "local[*]") or (master.startswith("local[") and "," not in master):
        slots = master.removeprefix("local").strip("[]") or "1"
        master = f"local[{slots},{MAX_TRIES}]"
    logging = Path(__file__).parent / "log4j2.properties"
    settings = {
        "spark.master": master,
        "spark.driver.memory": "900m",
        "spark.driver.extraJavaOptions": f"-Dlog4j2.configurationFile=file:{logging} {java_options()}",
        "spark.executor.extraJavaOptions": java_options() if _on_this_machine(master) else JAVA_OPTIONS,
        "spark.ui.enabled": "false",
        "spark.ui.showConsoleProgress": "false",
        "spark.scheduler.mode": "FAIR",
        "spark.executorEnv.PYTHONSAFEPATH": "1",  # an engine.py in the working folder must not hide our package
        "spark.python.worker.reuse": "true",
        "spark.task.maxFailures": str(MAX_TRIES),
        "spark.sql.adaptive.enabled": "false",
        "spark.sql.shuffle.partitions": "4",
        "spark.sql.objectHashAggregate.sortBased.fallbackThreshold": "16",
        "spark.sql.execution.pyspark.udf.simplifiedTraceback.enabled": "true",
        "spark.sql.files.openCostInBytes": "65536",
    }
    if master.startswith("local"):
        settings |= {"spark.driver.host": "127.0.0.1", "spark.driver.bindAddress": "127.0.0.1"}
        settings |= {"spark.python.daemon.module": "spark_batch.daemon"}
    for name, value in {**settings, **conf}.items():
        builder = builder.config(name, value)
    return builder.getOrCreate()  # type: ignore[no-any-return]

"""Starts and wraps a Spark session, classic or Connect, to run and cancel actions and to count the task slots.

A session lasts as long as its process and serves all sweeps, also at the same time. Each sweep has its own scheduler pool,
and pools share the slots fairly.
"""

import math
import os
import re
import subprocess
import threading
import time
import warnings
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any, TypeVar

lazy import pyspark
lazy from pyspark import InheritableThread, SparkContext
lazy from pyspark.sql import SparkSession
lazy from pyspark.sql.functions import udf

from engine.core.errors import ScenarioError
from spark_batch.spark import launch
from spark_batch.spark.errors import spark_message, without_tokens
from spark_batch.spark.masters import MasterWatch, check_master, is_local, is_sparks_own
lazy from spark_batch.executor.tasks import Call, warm_up_task

# PySpark says this when it connects and in `mapInArrow`, but Ringcast passes it only Arrow. `toPandas` still warns.
warnings.filterwarnings(
    "ignore",
    "PySpark does not yet fully support pandas",
    FutureWarning,
    module=r"pyspark\.(testing|sql\.pandas\.functions|sql\.connect\.utils)",
)

MASTER_VARIABLE = "RINGCAST_MASTER"
DEFAULT_MASTER = "local[*]"
MIN_SPARK = 4
"""Earlier versions can neither take nor return Arrow tables."""
YARN_START_S = 15.0
"""If starting on YARN takes longer than this, the application is reported as waiting in the queue."""
POLL_S = 1.0
SLOTS_INTERVAL_S = 1.0
WAITING = "waiting in the cluster's queue"
DEATH_S = 2.0
"""How long to wait for a dying Java process to exit."""
T = TypeVar("T")


def add_options(parser: ArgumentParser) -> None:
    """Add the options --master and --conf to the parser."""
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
    """Parse the --conf options into a dict of Spark settings. Raises: ScenarioError"""
    settings = {}
    for text in args.conf:
        name, equals, value = text.partition("=")
        if not equals or not name.startswith("spark."):
            raise ScenarioError("--conf", name, "spark.NAME=VALUE", "not a Spark setting")
        settings[name] = value
    return settings


class Session:
    """Wraps a SparkSession so that sweeps can use classic Spark and Spark Connect alike.

    `master` is the master's URL without tokens. `local` means that everything runs in this installation.
    `borrowed` means that somebody else started the session, so its settings and pools are not `configurable`.
    `submitted` means that `spark-submit` started it. Only `check_workers` can find out that such a session is `local`.
    """

    def __init__(
        self, spark: launch.Started, master: str, *, borrowed: bool = False, submitted: bool = False
    ) -> None:
        self._started, self.master = spark, without_tokens(master)
        self.connect = _is_connect(spark)
        self.local = is_local(master) and not (borrowed or submitted or self.connect)
        self.configurable = not borrowed
        self._slots, self._counted_at = 0, -math.inf

    @property
    def spark(self) -> SparkSession:
        """The SparkSession. A bare context gets it only now, because it costs over a second and few sweeps need it."""
        if isinstance(self._started, SparkContext):
            self._started = SparkSession.builder.getOrCreate()
        return self._started

    @property
    def _context(self) -> SparkContext:
        return started if isinstance(started := self._started, SparkContext) else started.sparkContext

    @property
    def slots(self) -> int:
        """The number of tasks that can run at a time, at least 1. It changes as executors come and go."""
        return max(1, self._recent_slots())

    @property
    def is_waiting(self) -> bool:
        """Whether the cluster gives us no executor at present. A Connect server does not tell."""
        return not self.connect and self._recent_slots() == 0

    def _recent_slots(self) -> int:
        """Return the number of task slots, asking Spark again if the last count is older than SLOTS_INTERVAL_S."""
        return self.count_slots() if time.monotonic() - self._counted_at > SLOTS_INTERVAL_S else self._slots

    def count_slots(self) -> int:
        """Ask Spark how many tasks its registered executors can run at a time, and cache the answer. This runs no task."""
        if self.connect:
            # Spark Connect has no call for this number. The server splits a range by its cores, so read its query plan.
            plan = self.spark.sql("explain select * from range(1)").collect()[0][0]
            splits = re.search(r"splits=(\d+)", plan)
            slots = int(splits[1]) if splits else 1
        elif is_local(self.master):
            slots = self._slots or int(self._context.defaultParallelism)
        else:  # defaultParallelism is 2 without any executor
            context = self._context._jsc.sc()
            slots = context.maxNumConcurrentTasks(context.resourceProfileManager().defaultResourceProfile())
        self._slots, self._counted_at = slots, time.monotonic()
        return slots

    def run_tagged(self, tag: str, action: Callable[[], T], pool: str = "", *, title: str = "") -> T:
        """Run a Spark action in this thread and return its result. `cancel(tag)` can stop the action.

        `tag` and `pool` together name its scheduler pool. Pools share the cores fairly, and within a pool, earlier
        actions go first. `title` describes its jobs, except on a Connect server, which describes them itself.
        """
        if self.connect:
            self.spark.addTag(tag)
            try:
                return action()
            finally:
                self.spark.removeTag(tag)
        context = self._context
        if self.configurable:
            context.setLocalProperty("spark.scheduler.pool", f"{tag} {pool}".strip())
        context.setJobGroup(tag, title or tag, interruptOnCancel=True)
        context.addJobTag(tag)  # Spark logs a warning if a cancelled group has no job, but not for a tag
        try:
            return action()
        finally:
            with suppress(Exception):  # Spark may have died, which the action's error tells
                context.removeJobTag(tag)

    def collect(self, task: Call, count: int) -> list[bytes]:
        """Run a task for each index below `count`, and return the results in this order.

        Only Spark Connect needs a query for this. An RDD saves Java from loading Spark SQL and from planning.
        """
        if not self.connect:
            return self._context.parallelize(range(count), count).map(task).collect()
        results = self.spark.range(0, count, 1, count).select(udf(task, "binary", useArrow=False)("id"))
        return [bytes(row[0]) for row in results.collect()]

    def cancel(self, tag: str) -> None:
        """Stop what runs under this tag. Repeat until it has ended: a cancel before the action starts has no effect."""
        if self.connect:
            self.spark.interruptTag(tag)
        else:
            self._context.cancelJobsWithTag(tag)

    def failed_hosts(self, tag: str) -> set[str]:
        """The hosts on which tasks under this tag have failed, as far as Spark tells. A Connect server does not."""
        hosts = set()
        with suppress(Exception):  # these are Spark's internals
            context = self._context
            tracker, java_context = context.statusTracker(), context._jsc.sc()
            # Spark updates its status asynchronously, so wait until it has processed all events.
            java_context.listenerBus().waitUntilEmpty()
            # Examine the latest job with this tag: up to 1,000 tasks from the first attempt (0) of each stage.
            job = tracker.getJobInfo(max(tracker.getJobIdsForGroup(tag)))
            for stage in job.stageIds if job else ():
                tasks = java_context.statusStore().taskList(stage, 0, 1000).iterator()
                while tasks.hasNext():
                    if (task := tasks.next()).status() == "FAILED":
                        hosts.add(str(task.host()))
        return hosts

    def warm_up(self, document: str = "", memory_mb: float | None = None) -> None:
        """Let the workers load Ringcast's modules and the cached code of the sweep `document`, so that it starts sooner."""
        self.collect(warm_up_task(document, memory_mb), self.slots)

    def thread(self, work: Callable[[], None], name: str) -> threading.Thread:
        """Return a new daemon thread, not yet started, that runs `work` and may use the session."""
        if self.connect:  # tags belong to the thread that sets them
            return threading.Thread(target=work, name=name, daemon=True)
        thread: threading.Thread = InheritableThread(target=work, name=name, daemon=True)
        return thread

    def activate(self) -> None:
        """Make this the active session of the calling thread. Spark does that only for the thread that starts it."""
        spark: Any = self.spark
        if self.connect:
            spark._set_default_and_active_session(spark)
        else:
            spark._jvm.SparkSession.setActiveSession(spark._jsparkSession)

    @property
    def is_stopped(self) -> bool:
        """Whether somebody has stopped Spark."""
        return _is_stopped(self._started)

    def has_died(self) -> bool:
        """Whether the Java process of this session has ended, so that the session can run nothing any more."""
        if self.connect:
            return False  # the Java process belongs to the Connect server
        java = getattr(self._context._gateway, "proc", None)
        # PySpark did not start this Java process, as under spark-submit, and so cannot watch it.
        if java is None:
            return False
        with suppress(subprocess.TimeoutExpired):  # its sockets close before it has ended
            java.wait(DEATH_S)
        return java.returncode is not None

    def stop(self, *, exiting: bool = False) -> None:
        """Stop Spark. `exiting`: this process ends next, and with it the threads of PySpark."""
        with suppress(Exception):  # it may have ended already
            # Hide PySpark's accumulator server from `stop`, because that server takes up to a second to notice it.
            if exiting and self.local:
                vars(self._context)["_accumulatorServer"] = None
            self._started.stop()


def check_version(spark: launch.Started | None = None) -> None:
    """Raise ScenarioError if PySpark or the session's Spark is too old. `spark-submit` and notebooks bring their own."""
    for name, version in (("PySpark", pyspark.__version__), ("Spark", spark.version if spark else "")):
        if (major := re.match(r"[0-9]+", version)) and int(major[0]) < MIN_SPARK:
            allowed = (
                f"Spark {MIN_SPARK}.0 or newer. Without such a cluster, run the sweep without spark-submit or a "
                "session of your own: it then uses the Spark that comes with ringcast[spark], on this machine"
            )
            raise ScenarioError("spark", version, allowed, f"this {name} is too old for sweeps")


def borrow(spark: SparkSession) -> Session:
    """Wrap a running Spark session, classic or Connect, that the caller owns. Raises: ScenarioError"""
    if not (hasattr(spark, "createDataFrame") and hasattr(spark, "stop")):
        raise ScenarioError("spark", type(spark).__name__, "a SparkSession, or None", "not a Spark session")
    if _is_stopped(spark):
        raise ScenarioError(
            "spark", "a stopped session", "a running session, or None", "this session has ended"
        )
    check_version(spark)
    return Session(spark, "sc://" if _is_connect(spark) else str(spark.sparkContext.master), borrowed=True)


def _is_connect(spark: launch.Started) -> bool:
    return type(spark).__module__.startswith("pyspark.sql.connect")


def _is_stopped(spark: Any) -> bool:
    return (
        bool(spark.is_stopped) if _is_connect(spark) else getattr(spark, "sparkContext", spark)._jsc is None
    )


def _launcher(master: str, *, submitted: bool) -> Callable[[str, Mapping[str, str]], launch.Started]:
    """Return the function that starts a session on this master, and prepare the environment for it."""
    if master.startswith("sc://"):
        return launch.start_connect
    if submitted:
        return launch.start_submitted
    launch.set_environment(master)
    return launch.start_own


def connect(
    master: str | None = None,
    conf: Mapping[str, str] | None = None,
    on_wait: Callable[[str], None] = lambda state: None,
    *,
    _start: Callable[[str, Mapping[str, str]], launch.Started] | None = None,
) -> Session:
    """Start a Spark session on this master and return it. It may have no executor yet.

    The default master is that of `spark-submit`, else RINGCAST_MASTER, else local[*].
    `on_wait` is called every second while YARN keeps the application in its queue.
    `_start` creates the SparkSession in place of the functions in `launch`.

    The start has no time limit, because a busy machine can take minutes.

    Raises: ScenarioError without Java, if Java dies, and if the master does not answer or refuses.
    """
    check_version()
    submitted_master = launch.submitted_master()
    if submitted_master and master and master != submitted_master:
        allowed = "--master as an option of spark-submit, before the script"
        problem = f"spark-submit has chosen {without_tokens(submitted_master)}"
        raise ScenarioError("--master", without_tokens(master), allowed, problem)
    master = submitted_master or master or os.environ.get(MASTER_VARIABLE) or DEFAULT_MASTER
    # Under spark-submit, check only the familiar kinds of master, because vendors add kinds that only their Spark knows.
    if not submitted_master or is_sparks_own(master):
        check_master(master)
    start_spark = _start or _launcher(master, submitted=bool(submitted_master))
    sessions: list[Session] = []
    errors: list[BaseException] = []

    def start() -> None:
        try:
            started = start_spark(master, conf or {})
            session = Session(started, master, submitted=bool(submitted_master))
            check_version(started)  # a Connect server's first answer
            session.count_slots()
            sessions.append(session)
        except BaseException as error:
            errors.append(error)

    # Spark starts in a thread, while this thread watches the master, reports the status and receives Ctrl-C.
    thread = threading.Thread(target=start, name="spark starts", daemon=True)
    thread.start()
    watch, began_at = MasterWatch(master), time.monotonic()
    while thread.is_alive():
        watch.check()
        if master == "yarn" and time.monotonic() - began_at >= YARN_START_S:
            on_wait(WAITING)
        thread.join(POLL_S)
    if sessions:
        return sessions[0]
    if isinstance(errors[0], ScenarioError):
        raise errors[0]
    cause = spark_message(errors[0])
    allowed = "a master that answers and takes these settings, such as local[*]"
    raise ScenarioError("master", without_tokens(master), allowed, f"Spark did not start: {cause}")


def spark_name(activity: str, sweep_name: str) -> str:
    """Return a name for a job or query plan, like `Ringcast: statistics of "density"`, on one line and without markup."""
    name = "".join(character if character.isprintable() else " " for character in sweep_name)
    # Spark's UI renders links in a job's description. A space after the bracket turns a tag into text.
    name = re.sub(r"<(?=[A-Za-z/!?])", "< ", name)
    return f'Ringcast: {activity} of "{name}"' if name else f"Ringcast: {activity}"

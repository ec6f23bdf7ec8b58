"""Starts Spark in a new Java process, in the Java process of `spark-submit`, or as a client of Spark Connect.

Settings in order of precedence: our --conf, the options of `spark-submit`, spark-defaults.conf, our defaults.
The defaults suit the small queries of the command line and the server. A user's program gets `user_session` instead.
"""

import os
import sys
from collections.abc import Mapping
from typing import Any

lazy from pyspark import SparkConf, SparkContext
lazy from pyspark.sql import SparkSession
lazy from pyspark.sql.connect.client.retries import DefaultPolicy

from engine.core.errors import ScenarioError
from spark_batch.spark.access import protect
from spark_batch.spark.errors import without_tokens
from spark_batch.spark.java import LOG_OPTION, java_home, java_options, locale_variables
from spark_batch.spark.masters import is_local, is_on_this_machine

type Started = SparkSession | SparkContext

MAX_TRIES = 3
"""The number of attempts for a task whose worker dies."""
DEFAULTS = {
    "spark.ui.enabled": "false",
    "spark.scheduler.mode": "FAIR",
    "spark.executorEnv.PYTHONSAFEPATH": "1",  # an engine.py in the working folder must not hide our package
    "spark.python.worker.reuse": "true",
    "spark.python.task.killTimeout": "0",  # a cancelled run does not end by itself
    "spark.task.maxFailures": str(MAX_TRIES),
    "spark.sql.adaptive.enabled": "false",
    "spark.sql.shuffle.partitions": "4",
    "spark.sql.execution.pyspark.udf.simplifiedTraceback.enabled": "true",
    "spark.python.sql.dataFrameDebugging.enabled": "false",  # it calls Java several times for each expression
    "spark.sql.files.openCostInBytes": "65536",
}
YARN_DEFAULTS = {
    # Hadoop would try a resource manager that does not answer for 15 minutes, which looks like a queue.
    "spark.hadoop.yarn.resourcemanager.connect.max-wait.ms": "30000",
    "spark.hadoop.yarn.resourcemanager.connect.retry-interval.ms": "10000",
    "spark.hadoop.ipc.client.connect.max.retries": "1",
    "spark.hadoop.ipc.client.connect.max.retries.on.timeouts": "1",
}
FIRST_REQUEST_RETRIES = 5
"""PySpark would repeat a failed request for ten minutes, also at a port that belongs to no Connect server."""
JAVA_START_SETTINGS = (
    "spark.driver.memory",
    "spark.driver.extra",
    "spark.driver.defaultJavaOptions",
    "spark.jars",
)
"""The prefixes of the settings that take effect only when Java starts."""
CONNECT_SWITCHES = ("SPARK_API_MODE", "SPARK_REMOTE", "SPARK_CONNECT_MODE_ENABLED")
"""The variables that make PySpark use Spark Connect."""


def submitted_master() -> str | None:
    """The master of the `spark-submit` that started this process, if one did."""
    # spark-submit sets this variable for the Python process that it starts.
    if "PYSPARK_GATEWAY_PORT" not in os.environ:
        return None
    if remote := os.environ.get("SPARK_REMOTE"):
        return remote
    conf = _java_conf()
    return str(conf.get("spark.remote") or conf.get("spark.master"))


def set_environment(master: str) -> None:
    """Set the variables that Spark's launcher reads."""
    os.environ["JAVA_HOME"] = str(java_home())
    os.environ.update(locale_variables())
    os.environ.pop("SPARK_HOME", None)  # it may name another Spark than the installed package
    os.environ["PYSPARK_DRIVER_PYTHON"] = sys.executable
    if is_on_this_machine(master):
        os.environ.setdefault("SPARK_LOCAL_IP", "127.0.0.1")


def start_own(master: str, conf: Mapping[str, str]) -> Started:
    """Start a new Java process with Spark, and return its context, or its session if that uses Spark Connect."""
    for name in CONNECT_SWITCHES:  # the master decides, and this process is ours
        os.environ.pop(name, None)
    # A local master does not retry failed tasks, unless its URL has the form local[THREADS,ATTEMPTS].
    if master in ("local", "local[*]") or (master.startswith("local[") and "," not in master):
        slots = master.removeprefix("local").strip("[]") or "1"
        master = f"local[{slots},{MAX_TRIES}]"
    settings = {
        "spark.master": master,
        "spark.app.name": "ringcast",
        "spark.driver.memory": "900m",
        "spark.driver.extraJavaOptions": f"{LOG_OPTION} {java_options()}",
        "spark.ui.showConsoleProgress": "false",
    }
    if is_local(master):
        settings |= {"spark.driver.host": "127.0.0.1", "spark.driver.bindAddress": "127.0.0.1"}
        settings |= {"spark.python.daemon.module": "spark_batch.executor.daemon"}
    # On other machines our choice of a garbage collector could clash with the site's, and there is no class archive.
    defaults = {"spark.executor.extraJavaOptions": java_options()} if is_on_this_machine(master) else {}
    python = "python3" if master.startswith("k8s://") else sys.executable
    return _start(master, settings | dict(conf), defaults, python)


def start_submitted(master: str, conf: Mapping[str, str]) -> Started:
    """Start Spark in the Java that `spark-submit` has started. Raises: ScenarioError"""
    if too_late_settings := [name for name in conf if name.startswith(JAVA_START_SETTINGS)]:
        allowed = "this setting as an option of spark-submit, before the script"
        raise ScenarioError("--conf", ", ".join(too_late_settings), allowed, "Java has started already")
    python = sys.executable if is_local(master) else "python3"
    return _start(master, conf, {"spark.log.level": "ERROR"}, python)


def _start(master: str, settings: Mapping[str, str], defaults: Mapping[str, str], python: str) -> Started:
    """Create the Spark context, or the session if the settings mention Spark Connect.

    `settings` override the configuration that Java was given. `defaults`, and `python` as the workers' interpreter, apply
    only where nothing is configured.
    """
    conf = _java_conf(settings)
    for name, value in {**DEFAULTS, **(YARN_DEFAULTS if master == "yarn" else {}), **defaults}.items():
        conf.setIfMissing(name, value)
    # PySpark reads only the variable.
    os.environ["PYSPARK_PYTHON"] = (
        conf.get("spark.pyspark.python") or os.environ.get("PYSPARK_PYTHON") or python
    )
    if (
        conf.contains("spark.remote")
        or conf.contains("spark.api.mode")
        or os.environ.keys() & CONNECT_SWITCHES
    ):
        return create(conf, master)
    protect(conf, master)
    return SparkContext.getOrCreate(conf)


def create(conf: Any, master: str) -> SparkSession:
    """Create a session with this SparkConf in the running Java. PySpark decides whether it uses Spark Connect.

    Raises: ScenarioError if the settings ask for a Connect server that this Java cannot start.
    """
    protect(conf, master)
    options = dict(conf.getAll())
    # A remote such as `local[2]` names the master of a new Connect server. PySpark refuses a second name.
    if "spark.remote" in options or "SPARK_REMOTE" in os.environ:
        options.pop("spark.master", None)
    try:
        return SparkSession.builder.config(map=options).getOrCreate()
    except Exception as error:
        if "ClassNotFoundException: org.apache.spark.sql.connect.SparkConnectPlugin" not in str(error):
            raise
        name = "spark.remote" if "spark.remote" in options else "spark.api.mode"
        allowed = "the sc:// address of a running server, or SPARK_API_MODE=connect in place of this setting"
        problem = "with this setting, Spark starts Java without the classes of a Connect server"
        raise ScenarioError(name, options.get(name), allowed, problem) from None


def _java_conf(settings: Mapping[str, str] | None = None) -> Any:
    """Return Java's SparkConf, including spark-defaults.conf, with `settings` added. Start Java with them if necessary."""
    pairs = list((settings or {}).items())
    # A SparkConf sees Java's configuration only if it is created after Java has started, hence the second SparkConf.
    SparkContext._ensure_initialized(conf=SparkConf().setAll(pairs))
    return SparkConf().setAll(pairs)


def start_connect(master: str, conf: Mapping[str, str]) -> SparkSession:
    """Open a session on a Connect server. Raises: ScenarioError for settings that the server has fixed."""
    spark = SparkSession.builder.remote(master).getOrCreate()
    policies = spark.client.get_retry_policies()
    spark.client.set_retry_policies([DefaultPolicy(max_retries=FIRST_REQUEST_RETRIES)])
    try:
        _ = spark.version  # a slow answer is no failure, and is awaited
    except Exception:
        # An open session would be reused by the next call, and would repeat its last requests when Python exits.
        spark.client.set_retry_policies([])
        spark.stop()
        raise
    spark.client.set_retry_policies(policies)
    unchangeable = []
    for name, value in conf.items():
        if spark.conf.isModifiable(name):
            spark.conf.set(name, value)
        elif spark.conf.get(name, None) != value:
            unchangeable.append(name)
    if unchangeable:
        spark.stop()
        allowed = f"settings of a session, such as spark.sql.shuffle.partitions; start {without_tokens(master)} with others"
        problem = f"a running Connect server cannot change {', '.join(unchangeable)}"
        raise ScenarioError("--conf", unchangeable[0], allowed, problem)
    return spark

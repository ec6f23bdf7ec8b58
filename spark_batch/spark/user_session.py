"""Starts Spark for a user's program, which goes on to run its own queries on the session.

The session has Spark's defaults instead of the tuning in `launch`. The few settings that are made here only fill gaps in
the user's configuration. Java alone knows all of that configuration, so it is started first, and then asked.

Except under `spark-submit`, Spark comes from the installed PySpark, so further jars must be named in `spark.jars`.
The workers of a running Spark Connect server use the Python with which that server was started.
"""

import os
import sys
import warnings
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

lazy from pyspark import SparkConf, SparkContext
lazy from pyspark.errors import PySparkException
lazy from pyspark.sql import SparkSession

from engine.core.errors import ScenarioError
from spark_batch.spark import launch
from spark_batch.spark.java import LOG_OPTION, class_archive, quoted, spark_home
from spark_batch.spark.masters import check_master, is_local, is_on_this_machine
from spark_batch.spark.session import DEFAULT_MASTER, Session, connect

LOOPBACK = ("127.0.0.1", "localhost", "::1")
LATE_COMPILING = (
    "-XX:Tier3InvocationThreshold=2000 -XX:Tier3MinInvocationThreshold=1000 -XX:Tier3CompileThreshold=20000 "
    "-XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000 "
    "-XX:Tier4BackEdgeThreshold=800000"
)
"""Java's thresholds for compiling a method, times 10, and for optimising it, times 20. With the defaults, compiling takes
half of Spark's start. `JAVA_OPTIONS` would never optimise, but the loops of a user's large query reach these at once."""
CONNECT_STATE = ("SPARK_CONNECT_MODE_ENABLED", "SPARK_CONNECT_AUTHENTICATE_TOKEN", "SPARK_LOCAL_REMOTE")
"""The variables that PySpark sets for a Connect session, which needs them as long as it runs."""


def start_for_user() -> Session:
    """Start a session on the master that the user has configured for Spark, or else locally. Raises: ScenarioError"""
    with _environment_restored():
        master = os.environ.get("SPARK_REMOTE", "")
        if not master.startswith("sc://"):
            master = launch.submitted_master() or _start_java()
        session = connect(master, _start=launch.start_connect if master.startswith("sc://") else _create)
    session.configurable = False
    session.activate()
    return session


def _answers(master: str) -> bool:
    """Whether a configured master answers. If it does not, warn, because the program then gets a local session."""
    try:
        check_master(master)
    except ScenarioError as error:
        warnings.warn(f"Ringcast starts a local Spark instead of the configured Spark: {error}", stacklevel=2)
        return False
    return True


@contextmanager
def _environment_restored() -> Iterator[None]:
    """Undo the block's changes to the environment variables, which belong to the user's process."""
    saved = dict(os.environ)
    try:
        yield
    finally:
        for name in os.environ.keys() - {*saved, *CONNECT_STATE}:
            del os.environ[name]
        os.environ.update(saved)


def _start_java() -> str:
    """Start Java unless it is running, and return its master. Raises: ScenarioError"""
    must_find_address = SparkContext._gateway is None and "SPARK_LOCAL_IP" not in os.environ
    # Ringcast starts the installed PySpark instead of the Spark in SPARK_HOME, but with the settings of that Spark.
    if os.environ.get("SPARK_HOME") and not os.environ.get("SPARK_CONF_DIR"):
        os.environ["SPARK_CONF_DIR"] = str(Path(os.environ["SPARK_HOME"], "conf"))
    launch.set_environment(DEFAULT_MASTER)
    os.environ["SPARK_SUBMIT_OPTS"] = f"{_java_options()} {os.environ.get('SPARK_SUBMIT_OPTS', '')}"
    os.environ.pop("MASTER", None)  # Spark's launcher would read it, but scripts set it for other purposes
    remote = os.environ.pop("SPARK_REMOTE", "")  # with it, the launcher would leave out the Connect server
    try:
        SparkContext._ensure_initialized()
    except PySparkException as error:
        allowed = "valid settings in PYSPARK_SUBMIT_ARGS and spark-defaults.conf"
        raise ScenarioError("master", DEFAULT_MASTER, allowed, f"Spark did not start: {error}") from None
    if remote:
        os.environ["SPARK_REMOTE"] = remote
    if remote := remote or SparkConf().get("spark.remote", ""):
        return remote
    master = SparkConf().get("spark.master", DEFAULT_MASTER)
    if not _answers(master):
        return DEFAULT_MASTER
    # Java was confined to loopback, where the executors of a cluster could not reach it. Only a restart changes that.
    if must_find_address and not is_on_this_machine(master):
        _stop_java()
        del os.environ["SPARK_LOCAL_IP"]
        SparkContext._ensure_initialized()
    return master


def _stop_java() -> None:
    """End the Java process that PySpark has started, before it has a session."""
    gateway = SparkContext._gateway
    assert gateway is not None
    SparkContext._gateway = SparkContext._jvm = None
    gateway.shutdown()
    gateway.proc.communicate()  # Java ends when its input is closed


def _java_options() -> str:
    """Return options that make Java start quietly and sooner. Spark puts the user's options and settings after them."""
    options = [LATE_COMPILING, "-Dspark.ui.showConsoleProgress=false"]  # a sweep has its own progress bar
    log_configs = Path(os.environ.get("SPARK_CONF_DIR") or spark_home() / "conf").glob("log4j2*")
    if all(file.suffix == ".template" for file in log_configs):  # every Spark comes with a template
        options.append(LOG_OPTION)
    if class_archive().exists():
        options += ["-Xlog:cds*=off", quoted(f"-XX:SharedArchiveFile={class_archive()}")]
    return " ".join(options)


def _create(master: str, settings: Mapping[str, str]) -> SparkSession:
    """Create the session in the running Java."""
    assert SparkContext._jvm is not None
    conf, address = (
        SparkConf().setAll(list(settings.items())),
        SparkContext._jvm.System.getenv("SPARK_LOCAL_IP"),
    )
    is_submitted = launch.submitted_master() is not None
    defaults = dict(launch.YARN_DEFAULTS) if master == "yarn" else {}
    # The UI has no password, and listens on Java's SPARK_LOCAL_IP, or else on every interface.
    if not (is_on_this_machine(master) and address in LOOPBACK):
        defaults["spark.ui.enabled"] = "false"
    if is_local(master) and not is_submitted:
        defaults["spark.python.daemon.module"] = "spark_batch.executor.daemon"
        # The workers may import from the working folder, unless something there would hide that module.
        if any(Path().glob("spark_batch*")):
            defaults["spark.executorEnv.PYTHONSAFEPATH"] = "1"
        if address in (None, "127.0.0.1") and not conf.contains("spark.driver.bindAddress"):
            defaults["spark.driver.host"] = "127.0.0.1"
    for name, value in defaults.items():
        conf.setIfMissing(name, value)
    # Spark has filled in the next two settings already if the user gave none.
    if conf.get("spark.app.name", "pyspark-shell") == "pyspark-shell":
        conf.setAppName("ringcast")
    if master == DEFAULT_MASTER and not is_submitted:
        conf.setMaster(f"local[*,{launch.MAX_TRIES}]")  # otherwise the death of a worker fails the sweep
    has_our_python = is_local(master) or not (is_submitted or master.startswith("k8s://"))
    python = os.environ.get("PYSPARK_PYTHON") or (sys.executable if has_our_python else "python3")
    os.environ["PYSPARK_PYTHON"] = (
        conf.get("spark.pyspark.python") or python
    )  # PySpark reads only the variable
    return launch.create(conf, master)

"""Tests the settings and the UI of the session that Ringcast starts for a user's program."""

import json
import os
import socket
import subprocess
import sys
import zipfile

import pytest

from spark_batch.spark.java import java_home, spark_home
from tests.engine.support import long_unless
from tests.spark_batch.spark.ports import demands_secret
from tests.spark_batch.spark.test_site import running_site
from tests.spark_batch.support import plain_loop, sweep

ENV = {name: x for name, x in os.environ.items() if not name.startswith(("SPARK", "PYSPARK", "PYTHONSAFE"))}
LOOPBACK = {"127.0.0.1", "::ffff:127.0.0.1", "::1"}
ON_LOOPBACK = "spark.driver.host 127.0.0.1\n"
TABLE = """
import ringcast
table = ringcast.sweep_nodes(base={"topology": {"kind": "line", "n": 2}, "protocol": "flooding", "duration_s": 1})
spark = table.sparkSession
"""
SWEEP = sweep(axes=[], compare=None, repetitions=2, method="interpreted", metrics=["delivery_ratio"])
SWEEPS = """
import json, os, ringcast
before = dict(os.environ)
rows = ringcast.sweep("sweep.json")
assert dict(os.environ) == before
with open("rows.json", "w") as file:
    json.dump([row.asDict() for row in rows.collect()], file)
spark = rows.sparkSession
"""
ACTIVE = """
from pyspark.sql import SparkSession
assert SparkSession.getActiveSession() is spark
"""
REPORT = """
import json, psutil
javas = [x for x in psutil.Process().children(recursive=True) if x.name() == "java"]
(java,) = javas or [psutil.Process().parent()]  # spark-submit starts Python
ports = {x.laddr.port: x.laddr.ip for x in java.net_connections() if x.status == "LISTEN"}
url = spark.sparkContext.uiWebUrl
report = {
    "conf": dict(spark.sparkContext.getConf().getAll()),
    "ui": url and ports[int(url.rpartition(":")[2])],
    "addresses": list(ports.values()),
    "options": " ".join(java.cmdline()),
    "local_ip": java.environ().get("SPARK_LOCAL_IP"),
}
print(json.dumps(report))
"""


def started(folder, script=TABLE, defaults="", command=(sys.executable,), **env):
    """Run a script that sets `spark`, with this spark-defaults.conf. Return a description of its session."""
    (folder / "conf").mkdir(exist_ok=True)
    (folder / "conf/spark-defaults.conf").write_text(defaults)
    (folder / "script.py").write_text(script + REPORT)
    # Java starts sooner with these options, which do not appear in its command line.
    env = ENV | {"SPARK_CONF_DIR": str(folder / "conf"), "JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1"} | env
    done = subprocess.run(
        [*command, "script.py"], cwd=folder, env=env, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return json.loads(next(line for line in done.stdout.splitlines() if line.startswith('{"conf"')))


def tuning(report):
    """Return the session's settings for queries, scheduling and memory. Spark itself sets those that are left out."""
    sparks_own = ("spark.sql.artifact.", "spark.sql.warehouse.")
    kinds = ("spark.sql.", "spark.python.sql.", "spark.scheduler.", "spark.task.", "spark.driver.memory")
    return {k: x for k, x in report["conf"].items() if k.startswith(kinds) and not k.startswith(sparks_own)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "of"),
    [("", SWEEP), long_unless(False, TABLE, sweep(repetitions=2, method="interpreted"))],
    ids=["small", "after a table"],
)
def test_a_sweep_starts_a_session_with_sparks_defaults_and_a_ui_that_listens_only_on_loopback(
    tmp_path, first, of
):
    """It is also the active session, and has the settings in SPARK_HOME and the archives on PYTHONPATH."""
    with zipfile.ZipFile(tmp_path / "deps.zip", "w") as archive:
        archive.writestr("mine.py", "def double(x): return 2 * x")
    (tmp_path / "conf").mkdir()
    (tmp_path / "conf/log4j2.properties.template").touch()
    path = os.pathsep.join(filter(None, [str(tmp_path / "deps.zip"), ENV.get("PYTHONPATH")]))
    env = {"SPARK_HOME": str(tmp_path), "SPARK_CONF_DIR": "", "PYTHONPATH": path}
    (tmp_path / "engine.py").write_text("raise SystemExit('workers must not import this engine')")
    (tmp_path / "sweep.json").write_text(json.dumps(of.plain))
    report = started(
        tmp_path, first + SWEEPS + ACTIVE + IMPORTS, "spark.app.name mine", (sys.executable, "-P"), **env
    )
    assert json.loads((tmp_path / "rows.json").read_text()) == plain_loop(of)
    assert report["conf"]["spark.app.name"] == "mine"
    assert (report["conf"]["spark.authenticate"], report["conf"]["spark.ui.killEnabled"]) == ("true", "false")
    assert "log4j2.configurationFile" in report["options"]
    assert tuning(report) == {}
    assert "-Xmx1g" in report["options"]
    assert "TieredStopAtLevel" not in report["options"]
    assert report["ui"] in LOOPBACK
    assert set(report["addresses"]) <= LOOPBACK


@pytest.mark.slow
def test_the_session_of_the_command_line_and_the_server_keeps_its_tuning(session):
    names = ("spark.sql.shuffle.partitions", "spark.sql.adaptive.enabled", "spark.scheduler.mode")
    assert [session.spark.sparkContext.getConf().get(name) for name in names] == ["4", "false", "FAIR"]
    assert session.spark.sparkContext.uiWebUrl is None


@pytest.mark.slow
def test_the_ports_of_a_local_session_demand_a_secret(session):
    context = session.spark.sparkContext
    assert demands_secret(int(context.getConf().get("spark.driver.port")))
    (block_manager,) = context._jsc.sc().statusTracker().getExecutorInfos()
    assert demands_secret(block_manager.port())


CONNECT = """
assert type(spark).__module__ == "pyspark.sql.connect.session"
assert table.count() == 2
assert ringcast.sweep_nodes(base={"topology": {"kind": "line", "n": 2}, "protocol": "flooding"}).sparkSession is spark
assert SparkSession._instantiatedSession.conf.get("spark.connect.authenticate.token") == spark.client.token
spark = SparkSession._instantiatedSession  # the classic session of the Connect server
"""


@pytest.mark.long
@pytest.mark.parametrize("switch", [{"SPARK_API_MODE": "connect"}, {"SPARK_REMOTE": "local[1]"}])
def test_each_of_pysparks_switches_gives_a_connect_server_with_a_token_on_loopback(tmp_path, switch):
    assert set(started(tmp_path, TABLE + ACTIVE + CONNECT, **switch)["addresses"]) <= LOOPBACK


@pytest.mark.long
@pytest.mark.parametrize(("name", "value"), [("spark.api.mode", "connect"), ("spark.remote", "local[1]")])
def test_a_setting_with_which_spark_cannot_start_a_connect_server_is_named(tmp_path, name, value):
    with pytest.raises(AssertionError, match=rf"ScenarioError: {name}: .*SPARK_API_MODE=connect"):
        started(tmp_path, defaults=f"{name} {value}")


MINE = {
    "spark.master": "local[1]",
    "spark.app.name": "mine",
    "spark.driver.memory": "700m",
    "spark.driver.host": "localhost",
    "spark.ui.enabled": "false",
    "spark.ui.showConsoleProgress": "true",
    "spark.sql.shuffle.partitions": "7",
    "spark.python.daemon.module": "pyspark.daemon",
}


@pytest.mark.long
@pytest.mark.parametrize("way", ["spark-defaults.conf", "PYSPARK_SUBMIT_ARGS", "spark-submit"])
def test_the_users_settings_win_however_they_are_given(tmp_path, way):
    settings = MINE | {"spark.driver.extraJavaOptions": "-XX:+UseParallelGC"}
    options = [word for name, value in settings.items() for word in ("--conf", f"{name}={value}")]
    if way == "spark-defaults.conf":
        (tmp_path / "conf").mkdir()
        (tmp_path / "conf/log4j2.properties").write_text("rootLogger.level = error\n")
        report = started(tmp_path, defaults="".join(f"{name} {x}\n" for name, x in settings.items()))
        assert "log4j2.configurationFile" not in report["options"]
    elif way == "PYSPARK_SUBMIT_ARGS":
        report = started(tmp_path, PYSPARK_SUBMIT_ARGS=" ".join([*options, "pyspark-shell"]))
    else:
        report = submitted(tmp_path, *options, SPARK_LOCAL_IP="127.0.0.1")
    assert {name: report["conf"][name] for name in MINE} == MINE
    assert tuning(report).keys() == {"spark.driver.memory", "spark.sql.shuffle.partitions"}
    assert {"-Xmx700m", "-XX:+UseParallelGC"} <= set(report["options"].split())
    assert report["ui"] is None


@pytest.mark.long
@pytest.mark.parametrize("way", ["MASTER", "spark-defaults.conf"])
def test_a_program_still_runs_locally_if_its_environment_names_no_usable_master(tmp_path, way):
    with socket.socket() as closed:  # bound, so that no other process gets the port, but not listening
        closed.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed.getsockname()[1]}"
        how = {
            "MASTER": {"MASTER": "main"},
            "spark-defaults.conf": {"defaults": f"spark.master spark://{address}\n"},
        }
        assert started(tmp_path, **how[way])["conf"]["spark.master"] == "local[*,3]"


@pytest.mark.long
def test_a_java_that_does_not_start_is_a_scenario_error(tmp_path):
    with pytest.raises(AssertionError, match=r"ScenarioError: .*Spark did not start"):
        started(tmp_path, PYSPARK_SUBMIT_ARGS="--driver-memory 1x pyspark-shell")


def submitted(folder, *options, **more):
    env = {"JAVA_HOME": str(java_home()), "PYSPARK_PYTHON": sys.executable}
    return started(folder, command=(spark_home() / "bin/spark-submit", *options), **env, **more)


@pytest.mark.long
@pytest.mark.parametrize("env", [{}, {"SPARK_LOCAL_IP": "127.0.0.1"}])
def test_under_spark_submit_the_ui_is_on_only_if_java_is_confined_to_loopback(tmp_path, env):
    report = submitted(tmp_path, "--master", "local[1]", defaults=ON_LOOPBACK, **env)
    assert report["ui"] in (LOOPBACK if env else {None})
    assert tuning(report) == {}


ELSEWHERE = """
from spark_batch.spark import user_session
user_session.is_on_this_machine = lambda master: False  # a test has no other machine
spark = user_session.start_for_user().spark
"""


@pytest.mark.long
def test_with_a_master_elsewhere_the_ui_is_off_unless_the_user_enables_it(tmp_path):
    with running_site(tmp_path / "site") as site:
        defaults = f"{ON_LOOPBACK}spark.master {site.master}\n"
        report = started(tmp_path, ELSEWHERE, defaults)
        assert (report["conf"]["spark.master"], report["ui"], report["local_ip"]) == (site.master, None, None)
        report = started(tmp_path, ELSEWHERE, f"{defaults}spark.ui.enabled true", SPARK_LOCAL_IP="127.0.0.1")
        assert report["ui"] in LOOPBACK


IMPORTS = """
import mine
assert spark.sparkContext.parallelize([1], 1).map(mine.double).collect() == [2]
"""


@pytest.mark.long
def test_workers_import_the_users_modules_and_no_module_hides_ringcast(tmp_path):
    (tmp_path / "mine.py").write_text("def double(x): return 2 * x")
    started(tmp_path, TABLE + IMPORTS)
    (tmp_path / "spark_batch.py").write_text("raise SystemExit('the wrong module')")
    started(tmp_path, f"{TABLE}assert table.count() == 2", command=(sys.executable, "-P"))

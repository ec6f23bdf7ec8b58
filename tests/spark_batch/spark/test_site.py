"""Tests sweeps on an institution's cluster, which has a queue, its own settings, other Pythons and `spark-submit`."""

import json
import os
import shutil
import signal
import subprocess
import sys
import venv
from contextlib import contextmanager
from importlib.metadata import distribution
from pathlib import Path

import pytest
from packaging.requirements import Requirement

from engine.sweeps import Folder
from spark_batch.commands.cluster import HOST, SECRET_FILE, WORKER, Cluster
from spark_batch.spark.java import java_home, java_options, spark_home
from spark_batch.spark.worker_check import PACKAGES
from tests.backend.support import wait_for
from tests.engine.support import long_unless
from tests.spark_batch import joins, study
from tests.spark_batch.commands.test_worker import Worker
from tests.spark_batch.support import command, folder, plain_loop, ringcast, rows, sweep

pytestmark = pytest.mark.slow

SWEEP = sweep(repetitions=1, method="interpreted", metrics=["delivery_ratio"])
WITH_ALL_METRICS = sweep(repetitions=1, method="interpreted")
WAITING = "waiting in the cluster's queue"
ENV = {name: value for name, value in os.environ.items() if not name.startswith(("PYSPARK", "PYTHONSAFE"))}


class Site(Cluster):
    """A cluster that has no worker until the test calls `add_worker`, which starts a worker with three cores."""

    def add_worker(self):
        if "worker" not in self.processes():
            options = ("--host", HOST, "--cores", "3", "--memory", "1g", "--webui-port", "0")
            settings = dict(line.split() for line in (self.folder / SECRET_FILE).read_text().splitlines())
            secret = settings["spark.authenticate.secret"]
            pid = self._launch(
                "worker", secret, WORKER, *options, "--work-dir", str(self.folder / "work"), self.master
            )
            self._write_state(self.master, self.processes() | {"worker": pid})


@contextmanager
def running_site(path):
    """Start a Spark cluster without workers in this folder, yield it once its master is up, and stop it afterwards."""
    made = Site(path)
    try:
        made.start(workers=0)
        wait_for(lambda: "ALIVE" in (path / "master.log").read_text(), "the master", 120)
        yield made
    finally:
        made.stop()


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site")) as made:
        yield made


def python_with(path, names):
    """Create a virtual environment with these packages and their dependencies. Return its Python and its site-packages."""
    venv.create(path, symlinks=True)
    (packages,), names = path.glob("lib/*/site-packages"), list(names)
    while names:
        package = distribution(names.pop())
        for top in {file.parts[0] for file in package.files} - {"..", "__pycache__"}:
            if not (packages / top).exists():
                (packages / top).symlink_to(package.locate_file(top))
        required = map(Requirement, package.requires or ())
        names += [one.name for one in required if not one.marker or one.marker.evaluate({"extra": ""})]
    return str(path / "bin/python"), packages


def until_waiting(process):
    """Wait until the process reports on standard error that it is waiting in the cluster's queue."""
    assert any(WAITING in line for line in process.stderr), f"it ended with {process.wait()}"


@pytest.mark.long
def test_a_sweep_waits_in_the_clusters_queue_until_it_is_cancelled_or_a_worker_joins(site, tmp_path):
    out, worker = folder(tmp_path / "out", SWEEP), Worker("--master", site.master)
    try:
        worker.say(do="run", job="a", out=str(out.path))
        worker.until(lambda line: line.get("doing") == WAITING)
        worker.say(do="cancel", job="a")
        assert worker.ended("a")["state"] == "cancelled"
        worker.say(do="run", job="b", out=str(out.path))
        worker.until(lambda line: line.get("doing") == WAITING)
        assert out.plan() is None, "the plan depends on the slots"
        site.add_worker()
        assert worker.ended("b") == {"is": "ended", "job": "b", "state": "done", "reason": None}
        worker.process.stdin.close()
        assert worker.process.wait(60) == 0
    finally:
        worker.close()
    assert rows(out) == plain_loop(SWEEP)


def test_ctrl_c_stops_a_sweep_that_waits_in_the_clusters_queue(site, tmp_path):
    too_big = ("--master", site.master, "--conf", "spark.executor.memory=100g")
    words = [*command(folder(tmp_path, SWEEP)), *too_big]
    with subprocess.Popen(words, stderr=subprocess.PIPE, text=True) as process:
        until_waiting(process)
        process.send_signal(signal.SIGINT)
        assert "--resume continues" in process.stderr.read()
    assert process.returncode == 130


@pytest.mark.long
def test_a_waiting_sweep_fails_if_the_spark_master_stops(tmp_path):
    with running_site(tmp_path / "site") as own:
        words = [*command(folder(tmp_path / "out", SWEEP)), "--master", own.master]
        with subprocess.Popen(words, stderr=subprocess.PIPE, text=True) as process:
            until_waiting(process)
            own.stop()
            assert "error: master: the master does not answer" in process.stderr.read()
    assert process.returncode == 2


@pytest.mark.parametrize(
    ("file", "of"),
    [("site.conf", SWEEP), long_unless(False, "spark/conf/spark-defaults.conf", WITH_ALL_METRICS)],
    ids=["properties-file", "spark-defaults"],
)
def test_the_options_and_the_properties_file_of_spark_submit_override_our_defaults(site, tmp_path, file, of):
    """With a folder of settings, Java ignores its class archive and starts slowly."""
    site.add_worker()
    properties, events = tmp_path / file, tmp_path / "events"
    events.mkdir()
    home, options = spark_home(), ["--properties-file", properties]
    if properties.name == "spark-defaults.conf":
        home, options = tmp_path / "spark", []
        properties.parent.mkdir(parents=True)
        for name in ("bin", "jars", "python"):
            (home / name).symlink_to(spark_home() / name)
    defaults = {
        "spark.eventLog.enabled": "true",
        "spark.eventLog.dir": events.as_uri(),
        "spark.eventLog.compress": "false",
        "spark.eventLog.rolling.enabled": "false",
        "spark.task.maxFailures": "7",
        "spark.executor.defaultJavaOptions": java_options().replace("UseSerialGC", "UseParallelGC"),
    }
    properties.write_text("".join(f"{k} {v}\n" for k, v in defaults.items()))
    least, _ = python_with(tmp_path / "venv", PACKAGES)  # what passes the check must be enough
    python = tmp_path / "python of the site"
    python.write_text(f'#!/bin/sh\ntouch "$0 was used"\nexec "{least}" "$@"\n')
    python.chmod(0o755)
    (tmp_path / "sweep.json").write_text(json.dumps(of.plain))
    words = [home / "bin/spark-submit", "--master", site.master, *options]
    words += ["--driver-java-options", java_options()]
    words += ["--conf", "spark.sql.shuffle.partitions=5", "--conf", f"spark.pyspark.python={python}"]
    words += ["--conf", f"spark.pyspark.driver.python={sys.executable}", "--total-executor-cores", "1"]
    words += [ringcast("cluster", "script").stdout.strip(), "sweep.json", "--out", "out"]
    env = ENV | {"SPARK_HOME": str(home), "JAVA_HOME": str(java_home()), "SPARK_LOCAL_IP": HOST}
    env |= {"RINGCAST_MASTER": "local[1]"}
    done = subprocess.run(
        words, cwd=tmp_path, env=env, capture_output=True, text=True, check=False, timeout=900
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert rows(Folder(tmp_path / "out")) == plain_loop(of)
    assert Path(f"{python} was used").exists()
    (log,) = events.glob("app-*")
    used = next(
        filter(None, (json.loads(line).get("Spark Properties") for line in log.read_text().splitlines()))
    )
    assert used["spark.master"] == site.master
    assert (used["spark.task.maxFailures"], used["spark.sql.shuffle.partitions"]) == ("7", "5")
    assert used["spark.scheduler.mode"] == "FAIR", "our defaults fill the gaps"
    assert "-XX:+UseSerialGC" not in used["spark.executor.extraJavaOptions"]


@pytest.mark.long
def test_a_script_under_spark_submit_can_run_a_sweep_without_creating_a_session(tmp_path):
    (tmp_path / "sweep.json").write_text(json.dumps(SWEEP.plain))
    shutil.copy(study.__file__, tmp_path)
    (tmp_path / "script.py").write_text(
        "import ringcast; rows = ringcast.sweep('sweep.json'); print(rows.count(), rows.sparkSession.sparkContext.master)"
        "; import study; print(study.totals())"
    )
    words = [
        spark_home() / "bin/spark-submit",
        "--master",
        "local[1]",
        "--driver-java-options",
        java_options(),
    ]
    env = ENV | {"JAVA_HOME": str(java_home()), "SPARK_LOCAL_IP": HOST, "PYSPARK_PYTHON": sys.executable}
    done = subprocess.run(
        [*words, "script.py"], cwd=tmp_path, env=env, capture_output=True, text=True, check=False
    )
    assert f"{SWEEP.runs} local[1]" in done.stdout.splitlines(), done.stdout + done.stderr
    assert str(study.TOTALS) in done.stdout.splitlines(), done.stdout + done.stderr


LOSES_AN_EXECUTOR = """
import json, sys, time
import ringcast, spark_batch.driver.upload, study
from spark_batch.spark.session import connect

session = connect(sys.argv[1], {"spark.executor.memory": "512m", "spark.executor.cores": "1"})
while session.count_slots() < 2:
    time.sleep(0.1)
spark_batch.driver.upload.BATCH_VALUES = 60
rows = ringcast.sweep("sweep.json", spark=session.spark)
totals = study.totals(session.spark)
context = session.spark.sparkContext._jsc.sc()
executors = [executor for executor in "01" if context.statusStore().executorSummary(executor).rddBlocks()]
assert context.killExecutor(executors[0])
while context.statusStore().executorSummary(executors[0]).isActive():
    time.sleep(0.1)
json.dump([[row.asDict() for row in rows.collect()], totals], sys.stdout)
"""


@pytest.mark.long
def test_the_returned_data_frame_survives_the_loss_of_an_executor(site, tmp_path):
    site.add_worker()
    (tmp_path / "sweep.json").write_text(json.dumps(WITH_ALL_METRICS.plain))  # its rows fill several batches
    shutil.copy(study.__file__, tmp_path)  # it also tries the tables of deliveries and nodes on this cluster
    words = [sys.executable, "-c", LOSES_AN_EXECUTOR, site.master]
    done = subprocess.run(words, cwd=tmp_path, env=ENV, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-3000:]
    assert json.loads(done.stdout) == [plain_loop(WITH_ALL_METRICS), study.TOTALS]


JOINS = """
import json, ringcast, joins
spark = ringcast.sweep_nodes(base=joins.BASE, method="interpreted").sparkSession
print(json.dumps([spark.sparkContext.master, [joins.broadcasts(spark, *case) for case in joins.CASES[::5]]]))
"""


@pytest.mark.long
def test_a_program_uses_its_configured_cluster_where_a_join_broadcasts_no_generated_table(site, tmp_path):
    site.add_worker()
    shutil.copy(joins.__file__, tmp_path)
    env = ENV | {"PYSPARK_SUBMIT_ARGS": f"--master {site.master} --total-executor-cores 1 pyspark-shell"}
    printed = subprocess.check_output([sys.executable, "-c", JOINS], cwd=tmp_path, env=env, text=True)
    assert json.loads(printed) == [site.master, [joins.EXPECTED] * 4]


OTHER_PYTHONS = """
import json, sys, time
import ringcast
from spark_batch.spark.session import connect

session = connect(sys.argv[1], {"spark.task.maxFailures": "1"})
context, said = session.spark.sparkContext, []
for context.pythonExec, context.pythonVer in json.loads(sys.argv[2]):
    try:
        ringcast.sweep("sweep.json", spark=session.spark, out="out")
    except ringcast.ScenarioError as error:
        said.append(str(error))
slots = session.count_slots()
context._jsc.sc().killExecutor("0")
while not session.is_waiting:
    time.sleep(0.1)
json.dump([said, slots, session.slots], sys.stdout)
"""


def test_an_unsuitable_python_on_a_worker_is_reported_and_task_slots_are_counted_from_live_executors(
    site, tmp_path
):
    site.add_worker()
    bare, packages = python_with(tmp_path / "bare", [])
    version = f"{sys.version_info.major}.{sys.version_info.minor}"
    (packages / "pydantic.py").write_text("__version__ = '1.10.2'")
    (packages / "numba.py").write_text("raise ImportError('Numba needs another NumPy')")
    (tmp_path / "sweep.json").write_text(json.dumps(SWEEP.plain))
    # A machine may have one Python only, so the driver claims another version.
    pythons = [(bare, version), ("/no/python", version), (bare, "3.99")]
    words = [sys.executable, "-c", OTHER_PYTHONS, site.master, json.dumps(pythons)]
    done = subprocess.run(
        words, cwd=tmp_path, env=ENV, capture_output=True, text=True, check=False, timeout=900
    )
    assert done.returncode == 0, done.stderr[-3000:]
    (lacking, absent, other), slots, slots_without_executor = json.loads(done.stdout)
    assert lacking.startswith(
        f"on worker {os.uname().nodename}, {bare} lacks defusedxml, filelock, numpy, pandas, platformdirs, pyarrow,"
        " pyyaml and cannot import numba (Numba needs another NumPy) and has pydantic 1.10.2, which is too old. Run"
    )
    assert "'pyarrow>=26' 'pydantic>=2.14'" in lacking
    assert absent.startswith(f"on worker {HOST}, there is no Python /no/python")
    assert other.startswith(f"on worker {HOST}, Python is {version}, but the driver has Python 3.99")
    assert all("PYSPARK_PYTHON" in text for text in (lacking, absent, other))
    assert Folder(tmp_path / "out").plan() is None
    assert (slots, slots_without_executor) == (3, 1)


@pytest.mark.long
def test_on_a_cluster_the_summary_of_many_runs_agrees_with_numpy(site, tmp_path):
    site.add_worker()
    words = [sys.executable, "-m", "tests.spark_batch.driver.large_summary", site.master, tmp_path / "out"]
    subprocess.run(words, env=ENV, check=True)

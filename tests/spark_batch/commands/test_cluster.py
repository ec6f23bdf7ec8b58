"""Tests sweeps on a standalone cluster whose two workers cannot reach the result folder, and may hang or die."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from urllib.request import urlopen

import psutil
import pytest
from pyspark import cloudpickle

from engine.core.errors import ScenarioError
from engine.registry import register
from engine.sweeps import Plan, load_sweep
from spark_batch.commands.cluster import SECRET_FILE, Cluster
from spark_batch.executor import plugins, shipping, tasks
from tests.engine.plugins.support import GRID, written
from tests.engine.support import long_unless
from tests.spark_batch.gate import Gate
from tests.spark_batch.spark.ports import demands_secret
from tests.spark_batch.support import check_summary, command, folder, plain_loop, rows, sweep

pytestmark = pytest.mark.slow

SPECULATION = {
    "spark.speculation": "true",
    "spark.speculation.quantile": "0.5",
    "spark.speculation.multiplier": "1.5",
    "spark.speculation.efficiency.enabled": "false",
    "spark.speculation.task.duration.threshold": "5s",
    "spark.cores.max": "2",
    "spark.scheduler.minRegisteredResourcesRatio": "1",
    "spark.scheduler.maxRegisteredResourcesWaitingTime": "600s",
}
# Each worker's Python notes what it can do with the results before it does Spark's work.
WORKERS_PYTHON = """#!/bin/sh
cat '{out}/sweep.json' >/dev/null 2>&1 && read=yes || read=no
mkdir '{out}/mine' 2>/dev/null && write=yes || write=no
echo "read $read, write $write" >>'{notes}'
exec '{python}' "$@"
"""
ON_A_WORKER = """
import pickle, sys
install, program, plugins, document = pickle.load(sys.stdin.buffer)
install(program)
from engine.core.medium.medium import __file__ as file
assert file.startswith(sys.path[0]), file
from numba.core.event import install_recorder
from spark_batch.executor.plugins import adopt
from spark_batch.executor.worker_state import load_code, parse_sweep
adopt(plugins)
with install_recorder("numba:compile") as compiled:
    load_code(parse_sweep(document))
print(len(compiled.buffer))
"""


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    """Start a cluster that cannot reach the folder `driver`, which has the results and the driver's temporary files."""
    made, scratch = Cluster(tmp_path / "cluster"), tmp_path / "cluster" / "tmp"
    scratch.mkdir(parents=True)
    (tmp_path / "driver").mkdir()
    hidden = [sys.executable, Path(__file__).with_name("hidden.py"), tmp_path / "driver"]
    start = [sys.executable, "-m", "spark_batch", "cluster", "start", "--dir", made.folder]
    env = {"TMPDIR": str(scratch), "JAVA_TOOL_OPTIONS": f"-Djava.io.tmpdir={scratch}"}
    try:
        subprocess.run([*hidden, *start], env=os.environ | env, check=True)
        yield made
    finally:
        made.stop()


@pytest.mark.parametrize(("chunk_runs", "first"), [(2, 8), long_unless(False, 1, 16)])
def test_a_cluster_sweep_completes_although_workers_cannot_access_its_folder_and_one_hangs_and_dies(
    cluster: Cluster, tmp_path: Path, closed_address, chunk_runs: int, first: int
) -> None:
    with pytest.raises(ScenarioError, match="a cluster is already running"):
        cluster.start(workers=1)
    of, driver = sweep(), tmp_path / "driver"
    out = folder(driver / "out[1]", of)
    # The other chunks wait for the first chunks.
    out.write_plan(plan := Plan.of(of.runs, chunk_runs, chunk_runs, first))
    gate, later = Gate(tmp_path / "gate", "waves"), list(plan.order())[first:]
    gate.hold(later)
    python, notes = cluster.folder / "python", cluster.folder / "notes"
    python.write_text(WORKERS_PYTHON.format(out=out.path, notes=notes, python=sys.executable))
    python.chmod(0o755)
    subprocess.run([python, "-c", ""], check=True)  # outside the cluster
    (out.path / "mine").rmdir()
    settings = SPECULATION | {
        "spark.hadoop.fs.defaultFS": f"hdfs://{closed_address}",
        "spark.eventLog.enabled": "true",
        "spark.eventLog.dir": driver.as_uri(),
        "spark.eventLog.compress": "false",
        "spark.eventLog.rolling.enabled": "false",
    }
    words = [*gate.command, *command(out)[3:], "--resume"]
    words += [f"--conf={name}={value}" for name, value in settings.items()]
    env = {"RINGCAST_MASTER": str(cluster.master), "PYSPARK_PYTHON": str(python), "TMPDIR": str(driver)}
    worker, errors, stopped = cluster.processes()["worker1"], tmp_path / "errors", set()

    def until(state) -> None:
        deadline = time.monotonic() + 600
        while not state():
            assert process.poll() is None, errors.read_text()
            assert time.monotonic() < deadline, errors.read_text()
            time.sleep(0.2)

    def a_twin_has_won() -> bool:
        """Suspend the first worker's Python processes, and return whether another speculative task has succeeded."""
        stopped.update(_stop_python_workers(worker))
        if stopped:
            gate.hold(later[-1:])
        return len(_twins(driver)) > before

    with errors.open("w") as log, subprocess.Popen(words, env=os.environ | env, stderr=log) as process:
        try:
            until(lambda: list(out.chunks()))
            _check_privacy(cluster, process.pid, driver)
            before = len(_twins(driver))
            until(a_twin_has_won)
            written = {number: out.chunk(number).stat().st_mtime_ns for number in out.chunks()}
            os.killpg(worker, signal.SIGKILL)
            assert len(written) < plan.chunks
            gate.hold([])
            assert process.wait(600) == 0, errors.read_text()
        finally:
            process.kill()
            for each in stopped:
                with suppress(psutil.Error):
                    each.kill()
    outside, *on_workers = notes.read_text().splitlines()
    assert (outside, set(on_workers)) == ("read yes, write yes", {"read no, write no"})
    assert _events(driver, "SparkListenerExecutorRemoved")
    loop = plain_loop(of)
    assert rows(out) == loop
    assert written == {number: out.chunk(number).stat().st_mtime_ns for number in written}
    assert not list(out.path.rglob(".*"))
    assert out.done
    check_summary(out, loop)


def _check_privacy(cluster: Cluster, driver_pid: int, driver: Path) -> None:
    """Check, while a sweep runs, that the master demands the secret, and that other users cannot read it anywhere."""
    port, master = int(str(cluster.master).rpartition(":")[2]), psutil.Process(cluster.processes()["master"])
    assert demands_secret(port)
    # The only other port is that of the web UI, so there is no REST server.
    (ui_port,) = {x.laddr.port for x in master.net_connections() if x.status == "LISTEN"} - {port}
    pages = []
    for path in ("", "json/", "environment/"):
        with urlopen(f"http://127.0.0.1:{ui_port}/{path}") as page:
            pages.append(page.read().decode())
    assert "RUNNING" in pages[0]
    assert "app/kill" not in pages[0]
    command_lines = []
    for parent in map(psutil.Process, (driver_pid, *cluster.processes().values())):
        for process in (parent, *parent.children(recursive=True)):
            with suppress(psutil.Error):
                command_lines.append(" ".join(process.cmdline()))
    assert any("CoarseGrainedExecutorBackend" in line for line in command_lines)
    logs = [*cluster.folder.glob("*.log"), *cluster.folder.glob("worker*/*/*/stderr")]
    secret = (cluster.folder / SECRET_FILE).read_text().split()[-1]
    texts = [*pages, *command_lines, *(log.read_text() for log in (*logs, *driver.glob("app-*")))]
    assert not [text for text in texts if secret in text]
    assert not [file for file in (cluster.folder / SECRET_FILE, *logs) if file.stat().st_mode & 0o077]


def _stop_python_workers(worker: int) -> list[psutil.Process]:
    """Suspend and return the Python processes that run a worker's tasks. They are forks of Spark's daemon."""
    stopped = []
    for child in psutil.Process(worker).children(recursive=True):
        with suppress(psutil.Error):
            if "pyspark.daemon" in child.cmdline() and "pyspark.daemon" in child.parent().cmdline():
                child.suspend()
                stopped.append(child)
    return stopped


def _events(driver: Path, kind: str) -> list[dict]:
    """Return the events of this kind in Spark's event log, whose last line may be incomplete."""
    lines = [line for log in driver.glob("app-*") for line in log.read_bytes().split(b"\n")[:-1]]
    return [json.loads(line) for line in lines if line.startswith(b'{"Event":"%b"' % kind.encode())]


def _twins(driver: Path) -> list[dict]:
    """Return the end events of the speculative tasks that have simulated a chunk successfully."""
    stages = _events(driver, "SparkListenerStageSubmitted")
    playing = {x["Stage Info"]["Stage ID"] for x in stages if "Ringcast: runs of" in str(x["Properties"])}
    ended = [event for event in _events(driver, "SparkListenerTaskEnd") if event["Stage ID"] in playing]
    return [e for e in ended if e["Task Info"]["Speculative"] and e["Task End Reason"]["Reason"] == "Success"]


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("is_plugin", [long_unless(False, False), True])
def test_a_worker_uses_the_shipped_compiled_code_without_recompiling(tmp_path: Path, is_plugin: bool) -> None:
    register(written(tmp_path))
    of = load_sweep({"version": 1, "base": GRID, "method": "compiled"}) if is_plugin else sweep()
    program = tasks.ship(document := json.dumps(of.plain))
    assert program.compiled
    done = subprocess.run(
        [sys.executable, "-P", "-c", ON_A_WORKER],
        input=cloudpickle.dumps((shipping.install, program, plugins.pack(document), document)),
        env=os.environ | {"TMPDIR": str(tmp_path)},
        capture_output=True,
        check=False,
    )
    assert (done.returncode, done.stdout) == (0, b"0\n"), done.stderr
    assert {path.parent.name for path in tmp_path.rglob("*.nbc")} == set(program.compiled)


def test_the_source_archive_is_reproducible_and_is_not_unpacked_into_a_world_writable_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    code = shipping.pack_sources()
    assert code == shipping.pack_sources()
    place = shipping.unpack(code)
    assert shipping.unpack(code) == place
    for name in ("engine/sweeps/document.py", "spark_batch/executor/tasks.py"):
        assert (place / name).read_bytes() == (shipping.ROOT / name).read_bytes()
    place.parent.chmod(0o777)
    with pytest.raises(PermissionError, match="written by others"):
        shipping.unpack(code)

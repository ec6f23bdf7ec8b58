"""A standalone cluster of a master and two workers: the program reaches them by itself, and one may die."""

import json
import os
import pickle
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from spark_batch import shipping
from spark_batch.cluster import Cluster
from tests.spark_batch.support import command, folder, plain_loop, rows, sweep

ON_A_WORKER = """
import pickle, sys
from spark_batch.shipping import install
program, document = pickle.load(sys.stdin.buffer)
install(program)
from numba.core.event import install_recorder
from spark_batch.worker_state import load_code, parse_sweep
with install_recorder("numba:compile") as compiled:
    load_code(parse_sweep(document))
print(len(compiled.buffer))
"""


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    made = Cluster(tmp_path / "cluster")
    made.start(workers=2)
    yield made
    made.stop()


def test_a_worker_may_die_in_the_middle(cluster: Cluster, tmp_path: Path) -> None:
    of = sweep(repetitions=20)
    out = folder(tmp_path / "out", of)
    with pytest.raises(ScenarioError, match="it is running"):
        cluster.start(workers=1)
    # A folder that holds neither the program nor a way to it: what workers need must be sent.
    env = os.environ | {"RINGCAST_MASTER": str(cluster.master)}
    process = subprocess.Popen(command(out), env=env, stderr=subprocess.PIPE, text=True)
    hung = threading.Timer(900, process.kill)
    hung.start()
    try:
        _until_some_chunks(out, process)
        os.killpg(cluster.processes()["worker1"], signal.SIGKILL)
        _, errors = process.communicate()
    finally:
        hung.cancel()
    assert process.returncode == 0, errors
    assert rows(out) == plain_loop(of)
    assert out.done
    logs = [path for path in cluster.folder.rglob("stderr") if "app-" in str(path)]
    assert logs, "no executor was ever started"


def _until_some_chunks(out: Folder, process: subprocess.Popen[str]) -> None:
    """Wait until a chunk is there: the command tells of progress, and each line is a chance to look."""
    assert process.stderr is not None
    for line in process.stderr:
        if " of " in line and any(out.chunks()):
            return
    raise AssertionError(f"it ended with {process.wait()} before there was a chunk")


def test_a_worker_compiles_nothing_that_was_sent(tmp_path: Path) -> None:
    program = shipping.program_for(json.dumps(sweep().plain))
    assert program.compiled
    done = subprocess.run(
        [sys.executable, "-P", "-c", ON_A_WORKER],
        input=pickle.dumps((program, json.dumps(sweep().plain))),
        env=os.environ | {"TMPDIR": str(tmp_path)},
        capture_output=True,
        check=False,
    )
    assert (done.returncode, done.stdout) == (0, b"0\n"), done.stderr
    assert {path.parent.name for path in tmp_path.rglob("*.nbc")} == set(program.compiled)


def test_the_program_is_packed_and_unpacked_the_same(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    code = shipping.pack_sources()
    assert code == shipping.pack_sources()
    place = shipping.unpack(code)
    assert shipping.unpack(code) == place
    for name in ("engine/sweeps/document.py", "spark_batch/tasks.py"):
        assert (place / name).read_bytes() == (shipping.ROOT / name).read_bytes()
    place.parent.chmod(0o777)
    with pytest.raises(PermissionError, match="written by others"):
        shipping.unpack(code)

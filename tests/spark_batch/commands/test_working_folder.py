"""Tests that no command or child process imports a user's module, such as engine.py, from the working folder."""

import json
import os
import subprocess
import sys

import pytest

from backend.http import precompile
from engine.sweeps import Folder
from tests import served
from tests.spark_batch.support import plain_loop, ringcast, rows, sweep

pytestmark = pytest.mark.slow

ENV = {name: value for name, value in os.environ.items() if name != "PYTHONSAFEPATH"}


@pytest.fixture
def folder(tmp_path):
    """A folder whose modules leave a mark and fail when they are imported."""
    mark = tmp_path / "imported"
    (tmp_path / "backend").mkdir()
    for name in ("engine.py", "backend/__init__.py", "spark_batch.py"):
        (tmp_path / name).write_text(
            f"open({str(mark)!r}, 'w').close()\nraise ImportError('the user has this')"
        )
    yield tmp_path
    assert not mark.exists()


@pytest.fixture
def http(folder):
    """A client of a server that was started in that folder."""
    env = ENV | {"RINGCAST_DATA": str(folder / "data")}
    with served.visiting(served.start("serve", "--port", "0", cwd=folder, env=env)) as client:
        yield client


def test_server_sessions_ignore_modules_in_the_working_folder(http):
    served.publish_and_pause(http, served.create(http))


@pytest.mark.long
def test_server_sweeps_ignore_modules_in_the_working_folder(http):
    assert served.sweep_to_its_end(http)["state"] == "done"


def test_the_sweep_command_writes_its_results_and_refuses_a_used_output_folder(folder):
    of, out = sweep(repetitions=2), str(folder / "out")
    (folder / "sweep.json").write_text(json.dumps(of.plain))
    words = ("sweep", str(folder / "sweep.json"), "--out", out)
    env = ENV | {"RINGCAST_MASTER": "local[2]"}
    printed = served.run("sweep", "sweep.json", "--out", "out", cwd=folder, env=env)
    assert printed == "16 runs of 8 points, 4 of them failed (column error says why): out\n"
    assert rows(Folder(out)) == plain_loop(of)
    again = ringcast(*words)
    assert again.returncode == 2
    assert "--resume" in again.stderr
    other = of.plain | {"base": of.base | {"duration_s": 7}}
    changed = ringcast("sweep", "-", "--out", out, "--resume", text=json.dumps(other))
    assert changed.returncode == 2
    assert "it holds another sweep" in changed.stderr


def test_the_background_compiler_ignores_modules_in_the_working_folder(folder):
    done = subprocess.run(
        [*precompile.COMMAND, "--help"], cwd=folder, env=ENV, capture_output=True, check=False
    )
    assert b"usage: ringcast compile" in done.stdout, done.stderr


def test_sparks_daemon_ignores_modules_in_the_working_folder_without_pythonsafepath(folder):
    (folder / "spark_batch.py").unlink()  # Spark finds the daemon itself by that name
    command = [
        sys.executable,
        "-c",
        "import spark_batch.executor.daemon, engine; print(engine.ENGINE_VERSION)",
    ]
    done = subprocess.run(command, cwd=folder, env=ENV, capture_output=True, check=False)
    assert done.returncode == 0, done.stderr

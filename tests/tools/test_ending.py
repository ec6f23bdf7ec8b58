"""Tests that every way of ending ./run also ends its builds and its compiler, and that the next start builds again."""

import os
import shlex
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from pathlib import Path
from unittest.mock import Mock

import psutil
import pytest

from tests.backend.support import wait_for
from tests.backend.system.test_lifeline import has_ended
from tools import steps
from tools.console import ROOT, run_logged

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")]

PATIENCE_S = 300.0
"""The background build has the lowest priority."""

BOOT = """
import os, pathlib, signal, sys
from tools import commands, console, steps

HERE = pathlib.Path(__file__).parents[1]
# The command has a child that ignores SIGTERM. It writes half of its output, and never finishes.
ENDLESS = '(trap "" TERM; echo half > "$0/output"; exec sleep 9999) & wait'

def build():
    work = lambda: console.run_logged(["sh", "-c", ENDLESS, HERE], HERE / "log", os.environ)
    steps.step("Building", "key", HERE / "stamp", HERE / "output", work)

commands.ROOT = HERE  # so that the background process also runs this file
commands.PYTHON = HERE / "server"
commands.install.install = lambda **_: None
commands.install.build = build if os.environ["BUILD"] == "foreground" else lambda: None
commands.static_page.build = build
commands.docs.build = commands.install.prepare_spark = (HERE / "next build").touch
if sys.argv[1] == "run":  # as in a terminal, whatever signals the tests ignore
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)
sys.exit(commands.main(sys.argv[1:]))
"""
REAL_SERVER = """
import sys
from ringcast.cli import main
from backend.http.precompile import Precompiler

Precompiler.__init__.__defaults__ = [sys.executable, "compiler.py"], 0.0
main(["serve", "--port", "0"])
"""
ENDLESS_COMPILER = """
import pathlib, time
from ringcast.cli import compile, main

compile.protocols = lambda: (pathlib.Path("compiling").touch(), time.sleep(9999))
main(["compile"])
"""
KILLED_AT_THE_START = """
import os, signal, subprocess
from tools import console

def start_and_die(command, start=subprocess.Popen, **options):
    child = start(command, **options)
    if command[0] == "sleep":
        os.kill(os.getpid(), signal.SIGKILL)
    return child

subprocess.Popen = start_and_die
console.run_logged(["sleep", "9999"], None, os.environ)
"""

Start = Callable[..., subprocess.Popen[bytes]]


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Start]:
    """A function that starts ./run with an endless build, and by default with a cheap substitute for the server."""
    (tmp_path / "tools").mkdir()
    (tmp_path / "tools" / "__init__.py").write_text(
        f"import sys; sys.path.append({str(ROOT)!r}); __path__.append({str(ROOT / 'tools')!r})"
    )
    (tmp_path / "tools" / "boot.py").write_text(BOOT)

    def start(build: str, server: str = "sleep 9999") -> subprocess.Popen[bytes]:
        (tmp_path / "server").write_text(f"#!/bin/sh\nexec {server}\n")
        (tmp_path / "server").chmod(0o755)
        env = os.environ | {"BUILD": build, "TEST_FOLDER": str(tmp_path)}
        env |= {"RINGCAST_DATA": str(tmp_path / "data"), "RINGCAST_CACHE": str(tmp_path / "cache")}
        command = [sys.executable, "-m", "tools.boot", "run", "--port", "0"]
        run = started.enter_context(subprocess.Popen(command, cwd=tmp_path, env=env, start_new_session=True))
        wait_for((tmp_path / "output").exists, "the build", PATIENCE_S)
        return run

    with ExitStack() as started:
        yield start
        for process in processes(tmp_path):
            with suppress(psutil.Error):
                process.kill()


def processes(folder: Path) -> list[psutil.Process]:
    """Return the running processes that the test with this folder has started, including those without a parent."""
    found = []
    for process in psutil.process_iter():
        with suppress(psutil.Error):
            if process.environ().get("TEST_FOLDER") == str(folder):
                found.append(process)
    return found


def expect_end(folder: Path, end: Callable[[], None]) -> None:
    """Call `end`, and expect that all processes end and that the half-built output does not count."""
    family = processes(folder)
    assert len(family) >= 3  # ./run, the build's command and its child
    end()
    wait_for(
        lambda: all(map(has_ended, family)) and not processes(folder), "the processes to end", PATIENCE_S
    )
    assert not (folder / "next build").exists()
    work = Mock()
    steps.step("Building", "key", folder / "stamp", folder / "output", work)
    work.assert_called_once()


@pytest.mark.parametrize("build", ["foreground", "background"])
@pytest.mark.parametrize(
    "send", [os.kill, os.killpg], ids=["process", "group"]
)  # a terminal signals the group
@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM", "SIGHUP", "SIGKILL"])
def test_a_signal_to_run_ends_its_build(
    tmp_path: Path, start: Start, name: str, send: Callable[[int, int], None], build: str
) -> None:
    run = start(build)
    expect_end(tmp_path, lambda: send(run.pid, getattr(signal, name)))


@pytest.mark.usefixtures("start")  # it ends what is left
def test_a_command_ends_if_its_parent_is_killed_while_starting_it(tmp_path):
    env = os.environ | {"TEST_FOLDER": str(tmp_path)}
    parent = subprocess.run([sys.executable, "-c", KILLED_AT_THE_START], cwd=ROOT, env=env, check=False)
    assert parent.returncode == -signal.SIGKILL
    wait_for(lambda: not processes(tmp_path), "the command to end")


def test_killing_the_real_server_ends_the_build_and_the_compiler(tmp_path: Path, start: Start) -> None:
    (tmp_path / "compiler.py").write_text(ENDLESS_COMPILER)
    (tmp_path / "server.py").write_text(REAL_SERVER)
    run = start("background", shlex.join([sys.executable, "server.py"]))
    wait_for((tmp_path / "compiling").exists, "the compiler", PATIENCE_S)
    expect_end(tmp_path, run.kill)


def test_a_command_gets_variables_whose_names_a_shell_would_drop(tmp_path):
    name = "npm_config_@scope:registry"
    command = [sys.executable, "-c", f"import os; print(os.environ[{name!r}])"]
    assert run_logged(command, tmp_path / "log", os.environ | {name: "mirror"}) == 0
    assert (tmp_path / "log").read_text("utf-8") == "mirror\n"

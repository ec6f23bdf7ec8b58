"""Tests that a process that runs a user's code ends with its parent, even inside a call that never returns."""

import os
import signal
import subprocess
import sys
from contextlib import contextmanager, suppress
from multiprocessing import Pipe
from pathlib import Path

import psutil
import pytest

from tests.backend.support import wait_for
from tests.engine.support import long_unless

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="needs SIGIO")]

STUCK = "import pathlib; pathlib.Path('stuck').touch(); sum(range(10**15))"
CHECK = ["-m", "ringcast", "check", "--plugin", "stuck.py", "--report", "report.json", "--processes", "1"]
WORKER = """
import time
from engine.check.task import Task
from ringcast.headless.check_pool import Worker, _Team
team = _Team(Worker("flooding", Task()), [])
team.start(1)
team._executor.submit(exec, open("stuck.py").read(), {})
time.sleep(600)
"""
SESSION = """
import asyncio
from backend.http.session_processes.process import SessionProcess
from backend.settings import Settings

async def serve():
    await SessionProcess(Settings()).start("localhost", "server")
    await asyncio.sleep(600)

if __name__ == "__main__":
    asyncio.run(serve())
else:  # in the process of the session
    from backend.http import session_program
    session_program.main = lambda *_: exec(open("stuck.py").read())
"""
WITHOUT_HELP = """
from multiprocessing import Pipe
from pathlib import Path
from ringcast.cli.checking_process import Task, _work, in_this_process
(answers, sender), (watched, held) = Pipe(False), Pipe(False)
_work(None, [Path("stuck.py")], Task(), in_this_process, "", sender, watched, 0.01)
"""
ENV = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[3])}


def has_ended(process):
    try:
        return process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


@contextmanager
def stuck(folder, *words):
    """Start a Python command, wait until a descendant hangs in stuck.py, and yield the process and its descendants."""
    (folder / "stuck.py").write_text(STUCK)
    with subprocess.Popen([sys.executable, *words], cwd=folder, env=ENV, stdout=subprocess.DEVNULL) as parent:
        family = []
        try:
            wait_for((folder / "stuck").exists, "the endless call", patience_s=120)
            family = psutil.Process(parent.pid).children(recursive=True)
            assert family
            yield parent, family
        finally:
            parent.kill()
            for process in family:
                with suppress(psutil.Error):
                    process.kill()


@pytest.mark.parametrize("name", ["SIGTERM", long_unless(False, "SIGHUP"), "SIGKILL"])
def test_a_hanging_plugin_process_ends_when_the_check_command_is_killed(tmp_path, name):
    with stuck(tmp_path, *CHECK) as (parent, family):
        if signal.getsignal(getattr(signal, name)) is signal.SIG_IGN:
            pytest.skip("the tests run under nohup")
        parent.send_signal(getattr(signal, name))
        wait_for(lambda: all(map(has_ended, family)), "the answer to end")
    assert sorted(path.name for path in tmp_path.iterdir()) == ["stuck", "stuck.py"]


def test_a_hanging_plugin_process_ends_itself_after_its_timeout(tmp_path):
    (tmp_path / "stuck.py").write_text(STUCK)
    words = [sys.executable, "-c", WITHOUT_HELP]
    done = subprocess.run(words, cwd=tmp_path, env=ENV, capture_output=True, timeout=300, check=False)
    assert (done.returncode, done.stderr) == (1, b"")


@pytest.mark.parametrize("program", [WORKER, SESSION], ids=["worker of a check", "session"])
def test_hanging_check_workers_and_session_processes_end_with_their_parent(tmp_path, program):
    (tmp_path / "parent.py").write_text(program)
    with stuck(tmp_path, "parent.py") as (parent, family):
        parent.kill()
        wait_for(lambda: all(map(has_ended, family)), "the processes to end")


def test_a_child_process_exits_if_its_parent_died_before_the_child_began_to_monitor_it():
    watched, held = Pipe(duplex=False)
    held.close()
    code = (
        "from multiprocessing.connection import Connection; from backend.system.lifeline import end_with_parent; "
        f"end_with_parent(Connection({watched.fileno()})); print('still here')"
    )
    with watched:
        done = subprocess.run(
            [sys.executable, "-c", code],
            env=ENV,
            pass_fds=[watched.fileno()],
            capture_output=True,
            check=False,
        )
    assert (done.returncode, done.stdout, done.stderr) == (1, b"", b"")

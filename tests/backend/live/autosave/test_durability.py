"""Tests that confirmed commands survive a killed server, and that a full disk is reported."""

import asyncio
import os
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx2
import pytest

from backend.live.autosave.saving import Saving
from backend.storage.store import Progress, Store
from backend.system import awake
from tests.backend.decode import Frame
from tests.backend.support import Viewer, kind, scenario

SERVE = [sys.executable, "-m", "ringcast", "serve", "--port", "0"]
TINY_DISK = ["unshare", "-rm", "sh", "-c", 'mount -t tmpfs -o size=4m none "$0" && exec "$@"']


class Process:
    """`ringcast serve` in a process of its own."""

    def __init__(self, data: Path, before: list[str]) -> None:
        env = {**os.environ, "RINGCAST_DATA": str(data)}
        self.log = data.with_suffix(".log")  # no pipe: its processes may hold that longer than it lives
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [*before, *SERVE], env=env, stdout=subprocess.PIPE, stderr=log, text=True
            )
        assert self.process.stdout is not None
        found = re.fullmatch(r"Ringcast is at http://127\.0\.0\.1:(\d+)/\n", self.process.stdout.readline())
        assert found is not None, self.log.read_text()
        self.port = int(found[1])

    def create(self) -> dict[str, Any]:
        """Create a session, and return the response's JSON."""
        url = f"http://127.0.0.1:{self.port}/api/sessions"
        return dict(httpx2.post(url, json={"scenario": scenario()}, timeout=60).json())

    def viewer(self, session: dict[str, Any]) -> Viewer:
        return Viewer(f"ws://127.0.0.1:{self.port}{session['ws']}", session["token"])

    def end(self, how: signal.Signals) -> str:
        """End the server with this signal, and return what it wrote to standard error."""
        if self.process.poll() is None:
            self.process.send_signal(how)
        self.process.wait(60)
        assert self.process.stdout is not None
        self.process.stdout.close()
        return self.log.read_text()


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Callable[..., Process]]:
    """Provide a function that starts a server, always with the same data folder, behind an optional command prefix."""
    started: list[Process] = []

    def begin(*before: str) -> Process:
        started.append(Process(tmp_path / "data", list(before)))
        return started[-1]

    yield begin
    for each in started:
        each.end(signal.SIGKILL)


@pytest.mark.slow
def test_a_killed_server_loses_no_confirmed_command_and_little_virtual_time(
    start: Callable[..., Process],
) -> None:
    server = start()
    session = server.create()
    with server.viewer(session) as viewer:
        viewer.until("welcome")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 2.5)
        given = viewer.command(1, do="fail-node", node="2")
        server.end(signal.SIGKILL)
        reached = viewer.mirror.t
    assert kind(given) == "done"

    server = start()
    with server.viewer(session) as viewer:
        welcome = viewer.until("welcome")
        assert welcome["role"] == "owner"
        assert welcome["scenario"]["events"][given["index"]]["do"] == "fail-node"
        assert reached - 2.0 < welcome["set_back"] <= reached + 1.0
        run = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        assert run["t"] == welcome["set_back"]
        assert run["undoable"] == 1
    server.end(signal.SIGTERM)

    server = start()
    with server.viewer(session) as viewer:
        assert viewer.until("welcome")["set_back"] is None, "this time it was stopped properly"


@pytest.mark.slow
def test_a_second_server_on_a_data_folder_names_the_first_server_which_logs_no_error_at_a_sigterm_to_its_group(
    start: Callable[..., Process], tmp_path: Path
) -> None:
    first = start("setsid")
    env = {**os.environ, "RINGCAST_DATA": str(tmp_path / "data")}
    second = subprocess.run(SERVE, env=env, capture_output=True, text=True, timeout=60, check=False)
    assert second.returncode == 2
    assert f"a server at http://127.0.0.1:{first.port} uses this folder" in second.stderr
    with first.viewer(first.create()) as viewer:
        viewer.until("welcome")
        os.killpg(first.process.pid, signal.SIGTERM)
        first.process.wait(60)
    assert first.log.read_text() == ""


@pytest.mark.slow
def test_a_full_disk_is_reported_and_the_session_keeps_running(
    start: Callable[..., Process], tmp_path: Path
) -> None:
    (tmp_path / "data").mkdir()
    probe = [*TINY_DISK, str(tmp_path / "data"), "true"]
    if shutil.which("unshare") is None or subprocess.run(probe, capture_output=True, check=False).returncode:
        pytest.skip("needs a small file system of its own")
    fill = f'head -c 10000000 /dev/zero > "{tmp_path}/data/fill" 2> /dev/null; exec "$@"'
    server = start(*TINY_DISK, str(tmp_path / "data"), "sh", "-c", fill, "sh")
    session = server.create()
    with server.viewer(session) as viewer:
        assert viewer.until("welcome")["run"]["saved"] is False
        assert kind(viewer.command(1, do="fail-node", node="2")) == "done"
        os.unlink(f"/proc/{server.process.pid}/root{tmp_path}/data/fill")
        viewer.until(lambda m: kind(m) == "run" and m["saved"])
    assert "is full" in server.end(signal.SIGTERM)


def test_a_session_that_cannot_be_deleted_is_not_reported_as_deleted(own_server, monkeypatch) -> None:
    def full_disk(*_: object) -> None:
        raise sqlite3.OperationalError("database or disk is full")

    server = own_server()
    session = server.create()
    path, token = f"/api/sessions/{session['id']}", {"Ringcast-Token": session["token"]}
    with monkeypatch.context() as patch:
        patch.setattr(Store, "delete", full_disk)
        for refused in (
            server.http.delete(path, headers=token),
            server.http.delete(f"/api/work/{session['id']}", headers=server.as_operator),
        ):
            assert refused.status_code == 503
            assert "disk is full" in refused.json()["error"]["message"]
    assert server.http.delete(path, headers=token).status_code == 204
    assert server.http.get(path).status_code == 404


@pytest.mark.slow
def test_a_suspension_of_the_whole_server_is_not_taken_for_a_hanging_step(
    start: Callable[..., Process],
) -> None:
    server = start("setsid", "env", "RINGCAST_STEP_S=2")
    with server.viewer(server.create()) as viewer:
        viewer.until("welcome")
        os.killpg(server.process.pid, signal.SIGSTOP)
        time.sleep(4)  # the suspension, which exceeds the limit for a step
        # The server continues first, so that its watchdog runs before the session process can answer.
        server.process.send_signal(signal.SIGCONT)
        httpx2.get(f"http://127.0.0.1:{server.port}/api/health", timeout=60)
        os.killpg(server.process.pid, signal.SIGCONT)
        assert kind(viewer.command(1, do="fail-node", node="2")) == "done"
    assert server.end(signal.SIGTERM) == ""


def test_a_time_limit_counts_a_suspension_as_one_tick(monkeypatch) -> None:
    async def story() -> None:
        loop = asyncio.get_running_loop()
        clock = loop.time
        async with awake.timeout(30):
            await asyncio.sleep(0)
            monkeypatch.setattr(loop, "time", lambda: clock() + 60)
            await asyncio.sleep(0.01)
        with pytest.raises(TimeoutError):
            async with awake.timeout(0.001):
                await asyncio.Event().wait()

    asyncio.run(story())


def test_saving_the_progress_of_a_changed_session_does_not_mark_the_session_as_unsaved(
    tmp_path: Path,
) -> None:
    told: list[bool] = []
    session: Any = SimpleNamespace(
        main=SimpleNamespace(changed=True),
        saved_progress=None,
        progress=lambda: Progress("s", 1.0, True),
        set_saved=told.append,
    )
    with closing(Store(tmp_path)) as store, closing(Saving(store)) as saving:
        asyncio.run(saving.progress([session]))
    assert session.saved_progress is not None
    assert False not in told

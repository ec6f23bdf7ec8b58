"""Tests that a session process that hangs, runs out of memory or dies does not affect the other sessions."""

import os
import signal
import time
from collections.abc import Callable
from contextlib import closing
from itertools import count
from typing import Any

import psutil
import pytest

from backend.http.session_processes.process_host import ProcessHost
from backend.live.wire.connection import Close
from backend.storage.store import Store
from tests.backend.decode import Frame
from tests.backend.support import Serving, Viewer, kind, scenario, serving, settings_for, wait_for

pytestmark = pytest.mark.hosts("processes")


def _pid(server: Serving, session: dict[str, Any]) -> int:
    """Return the id of the operating-system process that simulates this session."""
    return int(server.sessions.live[session["id"]].pid)


@pytest.fixture
def now(monkeypatch):
    """Provide the server's clock as a list with one time in it, which only the test advances."""
    now, make = [time.monotonic()], ProcessHost.__init__
    monkeypatch.setattr(ProcessHost, "__init__", lambda *arguments: make(*arguments, clock=lambda: now[0]))
    return now


def _hang(server, session, now):
    """Suspend a session's process, and make time pass for that process's watchdog alone."""
    os.kill(_pid(server, session), signal.SIGSTOP)
    server.sessions.live[session["id"]].clock = count(now[0], 10.0).__next__


@pytest.mark.slow
def test_sessions_in_separate_processes_serve_websockets_and_http_requests(server: Serving) -> None:
    session, other = server.create(), server.create()
    assert len({_pid(server, session), _pid(server, other), os.getpid()}) == 3
    with server.viewer(session) as viewer, server.viewer(session, owner=False) as watcher:
        assert kind(viewer.command(1, do="fail-node", node="2")) == "done"
        assert watcher.until("event")["event"]["do"] == "fail-node"
        viewer.ws.send(b"binary")
        bye, code = viewer.until_closed()
        assert bye is not None
        assert code == Close.UNSUPPORTED
        wait_for(lambda: server.http.get("/api/health").json()["viewers"] == 1, "the other one to be gone")
        health = server.http.get("/api/health").json()
        assert (health["sessions"], health["viewers"]) == (2, 1)
    for path in ("", "/scenario", "/report", "/link"):
        assert server.http.get(f"/api/sessions/{session['id']}{path}").status_code == 200
        assert server.http.get(f"/api/sessions/unknown{path}").status_code == 404
    with Viewer(f"ws://127.0.0.1:{server.port}/ws/unknown") as lost:
        assert lost.until_closed()[1] == Close.UNKNOWN_SESSION
    assert server.http.post("/api/networks", content=b"a b\nb c").json()["facts"]["nodes"] == 3
    refused = server.http.post("/api/sessions", json={"scenario": scenario(seed="x")})
    assert (refused.status_code, refused.json()["error"]["path"]) == (422, "seed")


@pytest.mark.slow
def test_a_hanging_session_process_is_killed_and_other_sessions_continue(
    own_server: Callable[..., Serving], now
) -> None:
    server = own_server(step_s=0.5)
    session, other = server.create(), server.create()
    with server.viewer(session) as viewer, server.viewer(other) as bystander:
        for each in (viewer, bystander):
            each.send(type="play")
            each.until(lambda m: isinstance(m, Frame) and m.t > 0.5)
        _hang(server, session, now)
        assert kind(bystander.command(1, do="fail-node", node="1")) == "done"
        bye, _ = viewer.until_closed()
        assert bye is not None
        assert "more than 0.5 s" in bye["message"]
        t = bystander.mirror.t
        bystander.until(lambda m: isinstance(m, Frame) and m.t > t + 0.5)
    with server.viewer(session) as viewer:  # it is back
        assert viewer.all("welcome")[0]["set_back"] > 0.0
        _hang(server, session, now)
        viewer.until_closed()
    with Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", session["token"]) as refused:
        bye, code = refused.until_closed()
        assert code == Close.ENDED
        assert bye is not None
        assert "2 times" in bye["message"]
    assert server.http.get(f"/api/sessions/{session['id']}/scenario").json()["name"] == "a line of five"


@pytest.mark.slow
def test_a_session_that_exceeds_its_memory_limit_is_refused_with_a_message(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(session_mb=200.0)
    large = scenario(topology={"kind": "gnp", "n": 15_000, "mean_degree": 12.0})
    response = server.http.post("/api/sessions", json={"scenario": large}, timeout=60)
    assert response.status_code == 422, response.text
    assert "more than 200 MB" in response.json()["error"]["message"]
    with server.viewer(server.create()) as viewer:
        assert kind(viewer.command(1, do="fail-node", node="1")) == "done"


def test_a_killed_process_loses_no_confirmed_command(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as viewer:
        for ref in range(3):
            assert kind(viewer.command(ref, do="fail-node", node=str(ref))) == "done"
        os.kill(_pid(server, session), signal.SIGKILL)
        viewer.until_closed()
    with server.viewer(session) as viewer:
        assert viewer.all("welcome")[0]["run"]["undoable"] == 3


def test_a_session_process_exits_once_its_session_is_moved_to_disk(
    own_server: Callable[..., Serving], now
) -> None:
    server = own_server(park_s=0.01)
    session = server.create()
    pid = _pid(server, session)
    now[0] += 1.0
    wait_for(lambda: session["id"] not in server.sessions.live, "the session to be parked")
    wait_for(lambda: not psutil.pid_exists(pid), "the process to end")
    assert server.http.get(f"/api/sessions/{session['id']}").json()["parked"] is True
    with server.viewer(session) as viewer:
        assert viewer.all("welcome")[0]["set_back"] is None


def test_stopping_the_server_saves_sessions_and_ends_their_processes(tmp_path):
    # A stop that waits for its time limit never ends.
    with serving(settings_for(tmp_path, processes=True, stop_s=1e6)) as server:
        session = server.create()
        pid = _pid(server, session)
        with server.viewer(session) as viewer:
            viewer.send(type="play")
            viewer.until(lambda m: isinstance(m, Frame) and m.t > 0.5)
            server.server.should_exit = True
            bye, code = viewer.until_closed()
            assert code == Close.RESTARTING
            assert bye is not None
    assert not psutil.pid_exists(pid)
    with closing(Store(tmp_path / "data")) as store:
        parked = store.load(session["id"])
    assert parked.t >= viewer.mirror.t
    assert parked.snapshot is not None
    assert not parked.interrupted

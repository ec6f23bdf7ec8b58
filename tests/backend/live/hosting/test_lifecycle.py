"""Tests that sessions are paused and moved to disk (parked) without viewers, and come back unchanged."""

import os
import re
import signal
import sqlite3
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import pytest

from backend.http.precompile import Precompiler
from backend.live.wire.connection import Close
from tests.backend.decode import Frame
from tests.backend.support import PATIENCE_S, Serving, Viewer, kind, scenario, serving, settings_for, wait_for

pytestmark = pytest.mark.hosts("local", "processes")


@pytest.fixture(autouse=True)
def frequent_housekeeping(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the servers in this process park a session soon after it is due."""
    monkeypatch.setattr("backend.live.hosting.session_host.JANITOR_S", 0.1)


def play_a_while(server: Serving, session: dict[str, Any]) -> dict[str, Any]:
    """Run the session past 20 s with two commands, pause it, and return its `run` message."""
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=40)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 15)
        viewer.command(1, do="fail-node", node="2")
        viewer.command(2, do="publish", node="0", channel="c", data="x")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 20)
        viewer.send(type="pause")
        return dict(viewer.until(lambda m: kind(m) == "run" and not m["playing"]))


def same(run: dict[str, Any], before: dict[str, Any]) -> None:
    """Assert that a restored run is paused, and has the same status as before."""
    for name in ("t", "digest", "events", "counts", "dropped", "speed", "undoable"):
        assert run[name] == before[name], name
    assert run["playing"] is False


def test_a_session_without_viewers_pauses_and_is_then_moved_to_disk(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(pause_s=0.01, park_s=1.5)
    session = server.create()
    with server.viewer(session) as viewer:
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 0)
    live, path = server.sessions.live, f"/api/sessions/{session['id']}"
    wait_for(lambda: not server.http.get(path).json()["playing"], "the session to pause")
    wait_for(lambda: session["id"] not in live, "the session to be parked")
    info = server.http.get(f"/api/sessions/{session['id']}").json()
    assert info["parked"] is True
    assert (info["name"], info["nodes"]) == ("a line of five", 5)
    document = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
    assert document["name"] == "a line of five"
    assert session["id"] not in live, "looking at it must not wake it"


def test_a_session_moved_to_disk_is_restored_unchanged(own_server: Callable[..., Serving]) -> None:
    server = own_server(park_s=0.01)
    session = server.create()
    before = play_a_while(server, session)
    wait_for(lambda: session["id"] not in server.sessions.live, "the session to be parked")
    with server.viewer(session) as viewer:
        welcome = viewer.all("welcome")[0]
        same(welcome["run"], before)
        assert welcome["run"]["replaying"] is None, "its snapshot was good"
        assert [p["data"] for p in welcome["publications"]] == ["x"]
        assert len(welcome["history"]["t"]) > 100
        viewer.send(type="undo", ref=5)
        assert kind(viewer.until(lambda m: kind(m) in ("done", "error"))) == "done"


@pytest.mark.slow
def test_branches_and_the_redo_stack_are_restored_from_disk(own_server: Callable[..., Serving]) -> None:
    def ask(viewer: Viewer, type: str, ref: int, **fields: Any) -> str:
        """Send a request, wait until it is done, and return the run's digest."""
        viewer.send(type=type, ref=ref, **fields)
        assert kind(viewer.until(lambda m: kind(m) in ("done", "error") and m["ref"] == ref)) == "done"
        return str(viewer.all("run")[-1]["digest"])

    server = own_server(park_s=1.5)
    session = server.create()
    play_a_while(server, session)
    with server.viewer(session) as viewer:
        digests = [str(viewer.all("welcome")[0]["run"]["digest"])]
        digests += [ask(viewer, "undo", 3), ask(viewer, "undo", 4)]
        viewer.send(type="seek", t=8.0)
        digests.append(ask(viewer, "fork", 5))
        viewer.command(6, do="fail-node", node="3")
        ask(viewer, "undo", 7)
        branches = viewer.all("branches")[-1]
    wait_for(lambda: session["id"] not in server.sessions.live, "the session to be parked")
    with server.viewer(session) as viewer:
        welcome = viewer.all("welcome")[0]
        assert welcome["branches"] == branches
        assert [branch["leaves"] for branch in branches["others"]] == [8.0, 8.0]
        assert (welcome["run"]["undoable"], welcome["run"]["redoable"]) == (1, 1)
        assert ask(viewer, "switch", 1, branch=branches["others"][0]["id"]) == digests[0]
        assert welcome["run"]["digest"] == digests[3]


def test_a_session_survives_a_restart_of_the_server(tmp_path: Path, processes: bool) -> None:
    with serving(settings_for(tmp_path, processes=processes)) as server:
        session = server.create()
        before = play_a_while(server, session)
        with server.viewer(session, owner=False) as watcher:
            server.server.should_exit = True
            bye, code = watcher.until_closed()
            assert code == Close.RESTARTING
            assert bye is not None
            assert "returns when the server restarts" in bye["message"]
    with serving(settings_for(tmp_path, processes=processes)) as server:
        assert server.http.get("/api/health").json()["sessions"] == 0
        with server.viewer(session) as viewer:
            welcome = viewer.all("welcome")[0]
            assert welcome["role"] == "owner"
            same(welcome["run"], before)
            viewer.send(type="play")
            viewer.until(lambda m: isinstance(m, Frame) and m.t > before["t"] + 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "damage", ["snapshot = NULL", "snapshot = x'0011'", "engine = '0.1.0', snapshot = NULL", "digest = 'no'"]
)
def test_a_stored_session_without_a_usable_snapshot_is_replayed_from_its_scenario(
    tmp_path: Path, processes: bool, damage: str
) -> None:
    with serving(settings_for(tmp_path, processes=processes)) as server:
        # A session of version 0.1.0 has the declared timers.
        session = server.create(**{"protocol_defaults": "declared"} if "0.1.0" in damage else {})
        before = play_a_while(server, session)
    with sqlite3.connect(tmp_path / "data" / "ringcast.sqlite3") as db:
        assert db.execute(f"UPDATE sessions SET {damage}").rowcount == 1
    db.close()
    with serving(settings_for(tmp_path, processes=processes)) as server, server.viewer(session) as viewer:
        welcome = viewer.all("welcome")[0]
        run = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        same(run, before)
        assert ("0.1.0" in (welcome["note"] or "")) == ("0.1.0" in damage)


def test_a_session_stored_during_a_replay_finishes_the_replay_after_a_restart(
    tmp_path: Path, processes: bool
) -> None:
    with serving(settings_for(tmp_path, processes=processes)) as server:
        session = server.create()
        before = play_a_while(server, session)
        link = server.http.get(f"/api/sessions/{session['id']}/link").json()["fragment"]
        shared = server.create({"link": link})
    with serving(settings_for(tmp_path, processes=processes)) as server, server.viewer(shared) as viewer:
        run = viewer.until(lambda m: kind(m) == "run" and m["verified"] is not None)
        assert (run["verified"], run["digest"]) == (True, before["digest"])


def test_a_server_that_starts_deletes_old_sessions(tmp_path, processes):
    with serving(settings_for(tmp_path)) as server:
        old, recent = server.create()["id"], server.create()["id"]
    with closing(sqlite3.connect(tmp_path / "data" / "ringcast.sqlite3")) as db, db:
        db.execute("UPDATE sessions SET touched = 0 WHERE id = ?", (old,))
    with serving(settings_for(tmp_path, processes=processes)) as server:
        wait_for(lambda: server.http.get(f"/api/sessions/{old}").status_code == 404, "the old one to go")
        assert server.http.get(f"/api/sessions/{recent}").status_code == 200


@pytest.mark.slow
def test_the_introduction_is_cached_when_the_server_starts(own_server, monkeypatch):
    monkeypatch.setattr(Precompiler, "start", lambda self: None)
    prepared = own_server(compile_ahead=True).server.state.sessions.prepared
    for name in ("psvr-ring", "first-visit"):
        wait_for(prepared._file("example", name).exists, f"the prepared run of {name}", 120)


def test_a_full_server_moves_the_longest_unwatched_session_to_disk(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(max_sessions=2)
    first, second = server.create(), server.create()
    with server.viewer(first) as viewer:
        third = server.create()
        assert set(server.sessions.live) == {first["id"], third["id"]}
        with server.viewer(third):
            response = server.http.post("/api/sessions", json={"scenario": scenario()})
            assert response.status_code == 503
            assert "all 2 session slots" in response.json()["error"]["message"]
            assert int(response.headers["Retry-After"]) > 0
            with Viewer(f"ws://127.0.0.1:{server.port}{second['ws']}") as refused:
                bye, code = refused.until_closed()
                assert code == Close.FULL
                assert bye is not None
                assert "all 2 session slots" in bye["message"]
        assert kind(viewer.command(1, do="fail-node", node="1")) == "done"
    with server.viewer(second) as viewer:
        assert viewer.all("welcome")[0]["role"] == "owner"


@contextmanager
def refusing_disk(server):
    """Make the database refuse to store any session during the block, whichever process writes."""
    store = server.server.state.store
    with store.database() as db:
        db.execute(
            "CREATE TRIGGER full BEFORE INSERT ON sessions BEGIN SELECT raise(FAIL, 'disk is full'); END"
        )
    yield
    with store.database() as db:
        db.execute("DROP TRIGGER full")


def test_a_session_stays_in_memory_while_writing_it_to_disk_fails(own_server, monkeypatch):
    server = own_server(park_s=0.01)
    park, parked = server.sessions.park, []

    async def noted(id):
        """Try to park the session, and record whether it has left memory."""
        await park(id)
        parked.append(id not in server.sessions.live)

    monkeypatch.setattr(server.sessions, "park", noted)
    with refusing_disk(server):
        session = server.create()
        wait_for(lambda: parked, "the session to be parked in vain")
        with server.viewer(session) as viewer:
            assert kind(viewer.command(1, do="fail-node", node="2")) == "done"
        assert not any(parked)
    wait_for(lambda: parked[-1], "the session to be parked")
    with server.viewer(session) as viewer:
        assert viewer.all("welcome")[0]["run"]["undoable"] == 1


def test_a_session_that_cannot_be_saved_is_not_evicted_to_make_room_for_another(own_server):
    server = own_server(max_sessions=1)
    session = server.create()
    with refusing_disk(server):
        response = server.http.post("/api/sessions", json={"scenario": scenario()})
        assert (response.status_code, list(server.sessions.live)) == (503, [session["id"]])
    assert [server.create()["id"]] == list(server.sessions.live)


def test_a_socket_that_has_not_sent_hello_does_not_count_as_a_viewer(server):
    session = server.create()
    with Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False), server.viewer(session):
        health = server.http.get("/api/health").json()
        assert (health["sessions"], health["viewers"]) == (1, 1)


@pytest.mark.hosts("local")  # it looks into the session
def test_an_internal_error_is_logged_and_ends_only_its_session_which_can_be_reopened(
    server: Serving, caplog: pytest.LogCaptureFixture
) -> None:
    session, other = server.create(), server.create()
    with server.viewer(session) as viewer, server.viewer(other) as bystander:

        def break_it() -> None:
            raise RuntimeError("made to fail")

        server.sessions.live[session["id"]].post(break_it)
        bye, code = viewer.until_closed()
        assert code == Close.MISTAKE
        assert bye is not None
        number = re.search(r"[0-9a-f]{8}", bye["message"])
        assert number is not None
        assert number[0] in caplog.text
        assert "made to fail" not in bye["message"]
        assert kind(bystander.command(1, do="fail-node", node="1")) == "done"
    with server.viewer(session) as viewer:
        assert kind(viewer.command(1, do="fail-node", node="1")) == "done"


# --- as a process of its own


@pytest.fixture
def process(tmp_path: Path) -> Iterator[Callable[..., tuple[subprocess.Popen[str], int]]]:
    """Provide a function that starts `ringcast serve`, and returns its process and port."""
    started: list[subprocess.Popen[str]] = []
    # A stop that waits for its time limit never ends.
    env = {**os.environ, "RINGCAST_DATA": str(tmp_path / "data"), "RINGCAST_STOP_S": "1e6"}

    def start() -> tuple[subprocess.Popen[str], int]:
        command = [sys.executable, "-m", "ringcast", "serve", "--port", "0"]
        made = subprocess.Popen(command, env=env, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        started.append(made)
        assert made.stdout is not None
        line = made.stdout.readline()
        found = re.fullmatch(r"Ringcast is at http://127\.0\.0\.1:(\d+)/\n", line)
        assert found is not None, line
        return made, int(found[1])

    yield start
    for made in started:
        if made.poll() is None:
            made.kill()
        made.communicate()


def _session(port: int) -> dict[str, Any]:
    """Create a session on the server at this port, and return the response's JSON."""
    import httpx2

    return dict(
        httpx2.post(
            f"http://127.0.0.1:{port}/api/sessions", json={"scenario": scenario()}, timeout=PATIENCE_S
        ).json()
    )


@pytest.mark.slow
def test_sessions_survive_sigterm_and_sigkill_of_the_server(
    process: Callable[..., tuple[subprocess.Popen[str], int]],
) -> None:
    made, port = process()
    session = _session(port)
    with Viewer(f"ws://127.0.0.1:{port}{session['ws']}", session["token"]) as viewer:
        viewer.until("welcome")
        viewer.command(1, do="fail-node", node="2")
        viewer.send(type="pause")
        held = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        made.send_signal(signal.SIGTERM)
        assert viewer.until_closed()[1] == Close.RESTARTING
        assert made.communicate(timeout=PATIENCE_S) == ("", ""), "nothing was killed or timed out"

    made, port = process()
    with Viewer(f"ws://127.0.0.1:{port}{session['ws']}", session["token"]) as viewer:
        welcome = viewer.until("welcome")
        assert welcome["role"] == "owner"
        assert welcome["run"]["digest"] == held["digest"]
        assert welcome["scenario"]["events"][-1]["do"] == "fail-node"
    second = _session(port)
    made.kill()
    made.wait(PATIENCE_S)

    made, port = process()
    for each in (session, second):
        with Viewer(f"ws://127.0.0.1:{port}{each['ws']}", each["token"]) as viewer:
            assert viewer.until("welcome")["role"] == "owner"

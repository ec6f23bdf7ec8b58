"""Tests writes to a full disk, and a restart there when the latest rows are only in the write-ahead log."""

import errno
import pickle
import shutil
import sqlite3
from contextlib import closing
from types import SimpleNamespace

import pytest

from backend.http.session_processes.calls import carry_out
from backend.jobs import folders
from backend.jobs.table import Table
from backend.live.wire.connection import Close
from backend.storage import store as store_module
from backend.storage.store import Parked, Progress, Store
from backend.system.outputs import is_disk_full
from engine import ENGINE_VERSION
from engine.sweeps import Folder, load_sweep
from tests.backend.http.expensive_inputs import link, sweep
from tests.backend.support import Viewer, scenario

COMMAND = {"t": 2.0, "do": "fail-node", "node": "2"}


def session(id):
    return Parked(id, "token", ENGINE_VERSION, scenario(), 0.0, "", {"nodes": 5})


@pytest.fixture
def full_disk(monkeypatch):
    """Keep SQLite from opening a database for writing, until `undo` is called."""

    def no_room(*arguments, **options):
        raise sqlite3.OperationalError("disk I/O error")

    def fill():
        patch.setattr(store_module, "open_database", no_room)
        patch.setattr(shutil, "disk_usage", lambda path: SimpleNamespace(free=0))
        return patch

    with monkeypatch.context() as patch:
        yield fill


@pytest.fixture
def crashed(tmp_path):
    """Leave the data folder as after a crash, and return the names of an old and a recent link."""
    with closing(Store(tmp_path / "running")) as store:
        store.save(session("yesterday"))
        Table(store)
        old = store.keep_link("s1.old", 1e6)
    with closing(Store(tmp_path / "running")) as store:
        store.save(session("today"))
        store.add_command(Progress("yesterday", 2.0, False), 1, COMMAND)
        recent = store.keep_link("s1.recent", 1e6)
        shutil.copytree(tmp_path / "running", tmp_path / "data")
    return old, recent


def test_sessions_and_links_in_the_log_get_503_and_return_when_there_is_room(crashed, full_disk, own_server):
    (old, recent), disk = crashed, full_disk()
    server = own_server()
    for path in ("sessions/today/scenario", "sessions/yesterday/scenario", f"links/{recent}"):
        response = server.http.get(f"/api/{path}")
        assert (response.status_code, response.headers.get("Retry-After")) == (503, "10")
    assert server.http.get(f"/api/links/{old}").json()["fragment"] == "s1.old"
    assert server.http.get(f"/s/{recent}").text == server.http.get("/").text  # the web UI, which retries
    with Viewer(f"ws://127.0.0.1:{server.port}/ws/today") as viewer:
        bye = viewer.until("bye")
    assert bye["code"] == Close.FULL  # after which the web UI reconnects
    assert "disk is full" in bye["message"]
    disk.undo()
    assert server.http.get(f"/api/links/{recent}").json()["fragment"] == "s1.recent"
    assert server.http.get("/api/sessions/today/scenario").status_code == 200
    assert server.http.get("/api/sessions/yesterday/scenario").json()["events"][-1] == COMMAND
    assert server.http.get("/api/sessions/never/scenario").status_code == 404


@pytest.mark.slow
def test_a_short_link_that_does_not_fit_on_the_disk_gets_503(own_server):
    server = own_server()
    with server.server.state.store.database() as db:
        db.execute("PRAGMA max_page_count = 1")  # SQLite raises this to the present size
    name = "".join(map(str, range(5_000)))
    notes = [{"t": 1, "do": "note", "text": name[at : at + 150]} for at in range(0, len(name), 150)]
    response = server.http.post("/api/links", json=link(events=notes))
    assert (response.status_code, response.json()["error"]["message"]) == (503, "the server's disk is full")


def test_a_worker_reports_the_full_disk_and_leaves_no_half_of_a_sweep_folder(tmp_path, monkeypatch):
    def no_room(folder):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(Folder, "begin", no_room)
    call = folders.make, (tmp_path, "id", load_sweep(sweep(scenario())))
    _, error = pickle.loads(carry_out(pickle.dumps(call)))  # noqa: S301
    assert is_disk_full(error)
    assert not (tmp_path / "id").exists()


def test_after_a_clean_stop_a_full_disk_hides_nothing(tmp_path, full_disk):
    with closing(Store(tmp_path)) as store:
        store.save(session("yesterday"))
    full_disk()
    with closing(Store(tmp_path)) as store:
        assert store.load("yesterday") == session("yesterday")
        assert (store.load("never"), store.open_link("never")) == (None, None)

"""Tests that a restart with other plug-ins or settings deletes no part of a session, and reports what has changed."""

from contextlib import closing, contextmanager

import pytest

from backend.storage.store import Store
from engine.registry import PROTOCOLS, register
from engine.scenario.automatic import parameters
from tests.backend.live.timeline.test_past import ask, play_to
from tests.backend.support import kind, serving, settings_for
from tests.engine.plugins.support import DELIVER, written

pytestmark = pytest.mark.slow

MINE, SHEN, FLOODING, SB = ({"protocol": {"name": name}} for name in ("my-flood", "shen", "flooding", "sb"))


@pytest.fixture
def visit(tmp_path):
    """Provide a context manager that starts a server and connects to one session, which its first use creates."""
    sessions = []

    @contextmanager
    def visit(settings=None, **changes):
        with serving(settings_for(tmp_path, processes=False, **settings or {})) as server:
            if not sessions:
                sessions.append(server.create(**changes))
            server.http.get(
                f"/api/sessions/{sessions[0]['id']}/report"
            ).raise_for_status()  # after the replay
            with server.viewer(sessions[0]) as viewer:
                yield viewer, viewer.all("welcome")[0]

    return visit


@contextmanager
def stored(folder, welcome):
    """Yield the stored form of the session for editing, and write it back afterwards."""
    with closing(Store(folder / "data")) as store:
        parked = store.load(welcome["session"])
        yield parked
        store.save(parked)


def compared(welcome):
    """Return the track number and protocol name of each compared run in a `welcome` message."""
    return [(run["id"].partition(".")[2], run["variant"]["protocol"]["name"]) for run in welcome["compared"]]


def test_a_comparison_run_whose_plugin_is_missing_survives_session_edits_and_returns_with_the_plugin(
    visit, tmp_path
):
    register(written(tmp_path))
    with visit(compare=[MINE, SHEN]) as (viewer, _):
        play_to(viewer, 2)
    del PROTOCOLS["my-flood"]
    with visit() as (viewer, welcome):
        assert compared(welcome) == [("2", "shen")]
        assert welcome["note"].count("unknown protocol") == 1
        for node in "12":
            assert kind(viewer.command(1, do="fail-node", node=node)) == "done"
        ask(viewer, "undo", 2)
        viewer.send(type="compare", ref=3, runs=[SHEN, FLOODING, SB])
        assert "too many runs" in viewer.until("error")["message"]
        viewer.send(type="compare", ref=4, runs=[FLOODING])
        viewer.until("compared")
    with visit() as (_, welcome):
        assert welcome["note"].count("unknown protocol") == 1
    register(written(tmp_path))
    with visit() as (viewer, welcome):
        assert (compared(welcome), welcome["note"]) == ([("1", "my-flood"), ("3", "flooding")], None)
        assert ask(viewer, "redo", 5)["undoable"] == 2


def test_a_comparison_run_stays_stored_when_the_server_restarts_with_lower_size_limits(visit):
    with visit(compare=[FLOODING]):
        pass
    with visit({"max_nodes": 4}) as (_, welcome):
        assert (compared(welcome), "too many nodes" in welcome["note"]) == ([], True)
    with visit() as (_, welcome):
        assert (compared(welcome), welcome["note"]) == ([("1", "flooding")], None)


def test_restoring_a_session_keeps_unknown_stored_fields_and_its_notice_to_viewers(visit, tmp_path):
    with visit() as (_, welcome):
        pass
    with stored(tmp_path, welcome) as parked:
        parked.extra |= {"bookmarks": [1.5], "note": "Earlier."}
        parked.engine, parked.snapshot = "0.9.0", None
    with visit() as (viewer, welcome):
        assert welcome["note"].startswith("Earlier. This run was made with engine 0.9.0")
        viewer.command(1, do="fail-node", node="1")
    with stored(tmp_path, welcome) as parked:
        assert parked.extra["bookmarks"] == [1.5]


@pytest.mark.parametrize("document", [MINE, {"compare": [MINE]}], ids=["main", "compared"])
def test_a_restored_session_warns_only_if_its_plugin_has_changed(visit, tmp_path, document):
    register(written(tmp_path))
    with visit(**document) as (viewer, welcome):
        play_to(viewer, 2)
    with stored(tmp_path, welcome) as parked:
        parked.snapshot = None  # as after a kill
    with visit() as (_, welcome):
        assert welcome["note"] is None
    register(written(tmp_path, DELIVER, "pass"))
    for _ in range(2):
        with visit() as (_, welcome):
            assert (
                welcome["note"].count("current version of the plug-in mine.py, so the results may differ")
                == 1
            )


def test_a_replayed_session_without_a_stored_plugin_hash_warns_that_results_may_differ(visit, tmp_path):
    register(written(tmp_path))
    with visit(**MINE) as (_, welcome):
        pass
    with stored(tmp_path, welcome) as parked:
        parked.snapshot = None
        del parked.extra["plugins"]
    with visit() as (_, welcome):
        assert "the results may differ" in welcome["note"]


def test_a_session_of_another_version_repeats_its_runs_with_the_automatic_values_that_it_recorded(
    visit, tmp_path, monkeypatch
):
    document = {"radio": {"kind": "lora"}, "protocol": {"name": "flooding"}, "compare": [SHEN]}
    with visit(**document) as (viewer, _):
        play_to(viewer, 70)
    with visit() as (_, before):
        assert "params" not in before["scenario"]["compare"][0]["protocol"]
    with stored(tmp_path, before) as parked:
        parked.engine, parked.snapshot = "3.0.0a1", None
    monkeypatch.setattr(parameters, "timers", lambda *_: {"hello_s": 45.0, "hello_timeout_s": 250.0})
    with visit() as (_, after):
        assert (after["run"]["t"], after["run"]["digest"]) == (70, before["run"]["digest"])
        assert after["scenario"]["compare"][0]["protocol"]["params"]["hello_s"] == 60

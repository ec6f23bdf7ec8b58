"""Tests the cache of snapshots, with which a share link is replayed only once for all who open it."""

from pathlib import Path
from typing import Any

import pytest

from backend.live.timeline.history import Curves
from backend.live.timeline.snapshot_cache import LEASE_S, Prepared, PreparedRun, key_of
from backend.live.tracks.track import Track
from engine import ENGINE_VERSION
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.backend.support import Serving, kind, scenario

TALK = [
    {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
    {"t": 15, "do": "publish", "node": "0", "channel": "c"},
]


def link(end_s: float = 20.0, **changes: Any) -> str:
    """Return a share link's fragment for a run with one publication that is delivered."""
    run = Run(load_scenario(scenario(events=TALK, **changes)))
    run.advance(end_s)
    return share_link.encode(share_link.Shared(run.scenario, ENGINE_VERSION, run.digest, end_s))


@pytest.mark.slow
def test_a_link_that_many_open_at_once_is_replayed_once(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    players = set()
    may_replay = Prepared.may_replay

    def noted(self: Prepared, key: str, session: str) -> bool:
        """Record each session that gets the lease on the replay."""
        allowed = may_replay(self, key, session)
        if allowed:
            players.add(session)
        return allowed

    monkeypatch.setattr(Prepared, "may_replay", noted)
    shared = link(seed=30)
    sessions = [server.create({"link": shared}) for _ in range(5)]
    digests = set()
    for session in [*sessions, server.create({"link": shared})]:
        with server.viewer(session) as viewer:
            run = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
            assert (run["t"], run["verified"]) == (20.0, True)
            digests.add(run["digest"])
            assert viewer.command(1, do="fail-node", node="3")["type"] == "done"
    assert len(digests) == 1
    assert players == {sessions[0]["id"]}


def test_making_a_share_link_caches_a_snapshot_so_that_opening_it_needs_no_replay(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    session = server.create(seed=32)
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=40)
        viewer.send(type="play")
        viewer.until(lambda m: kind(m) == "frame" and m.t > 10)
        viewer.command(1, do="fail-node", node="2")
        viewer.send(type="pause")
        viewer.until(lambda m: kind(m) == "run" and not m["playing"])
    shared = server.http.get(f"/api/sessions/{session['id']}/link").json()
    monkeypatch.setattr(Prepared, "may_replay", lambda *_: pytest.fail("it is replayed"))
    with server.viewer(server.create({"link": shared["fragment"]})) as viewer:
        run = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        assert (run["digest"], run["verified"]) == (shared["digest"], True)
        viewer.send(type="seek", t=5.0)
        viewer.until(lambda m: kind(m) == "run" and m["t"] == 5.0 and m["replaying"] is None)


def test_the_event_log_covers_the_replayed_part_of_a_shared_run(server: Serving) -> None:
    shared = link(seed=31)
    for _ in range(2):  # replayed, then prepared
        with server.viewer(server.create({"link": shared})) as viewer:
            viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
            viewer.send(type="ping", ref=1)
            viewer.until("pong")
            histories = [viewer.all("welcome")[0]["history"], *viewer.all("history")]
            log = histories[-1]["log"]
            assert [line["t"] for line in log] == sorted(line["t"] for line in log)
            assert {"layer", "publication", "delivery", "completion"} <= {line["kind"] for line in log}
            assert len([line for line in log if line["kind"] == "delivery"]) == 1


def test_the_lock_for_replaying_a_shared_run_excludes_other_sessions_until_it_expires(tmp_path: Path) -> None:
    now = 0.0
    prepared = Prepared(tmp_path, 1_000, clock=lambda: now)
    assert prepared.may_replay("run", "first")
    assert not prepared.may_replay("run", "second")
    assert prepared.may_replay("another run", "second")
    now = LEASE_S - 1.0
    assert prepared.may_replay("run", "first")
    now = LEASE_S + 1.0
    assert not prepared.may_replay("run", "second")
    now = 2 * LEASE_S
    assert prepared.may_replay("run", "second")
    assert not prepared.may_replay("run", "first")


def test_the_cache_evicts_the_least_recently_used_shared_runs_but_no_examples(tmp_path: Path) -> None:
    prepared = Prepared(tmp_path, 3_000)
    small = load_scenario(scenario())
    prepared.example("first", 1.0, lambda: Run(small))
    for name in "abcd":
        prepared.keep(name, PreparedRun(bytes(600), Curves()))
    assert prepared.shared("a") is not None  # now the latest
    prepared.keep("e", PreparedRun(bytes(600), Curves()))
    prepared.keep("large", PreparedRun(bytes(751), Curves()))
    assert [prepared.shared(name) is not None for name in ("a", "b", "c", "d", "e", "large")] == [
        *(True, False, True, True, True),
        False,
    ]

    def again() -> Run:
        raise AssertionError("it is kept")

    assert prepared.example("first", 1.0, again)[0].now == 1.0


@pytest.mark.slow
def test_a_compared_run_is_replayed_once_for_sessions_with_the_same_scenario(own_server, monkeypatch):
    server, replayed, advance = own_server(), set(), Track.advance

    def watched(self, goal, *stop):
        """Record each track that has to simulate, and simulate the slice."""
        if self.run.now < goal:
            replayed.add(self.id)
        return advance(self, goal, *stop)

    def at_20(seed):
        """Open a session at 20 s. Return whether its compared run was replayed, and that run's digest and history."""
        document = scenario(events=TALK, seed=seed, compare=[{"protocol": {"name": "shen"}}])
        id = server.create({"scenario": document, "from_s": 20, "play": False})["id"] + ".1"
        digest = server.http.get(f"/api/sessions/{id}/report").json()["digest"]
        with server.viewer({"ws": f"/ws/{id}"}, owner=False) as viewer:
            return id in replayed, digest, viewer.all("welcome")[0]["history"]

    monkeypatch.setattr(Track, "advance", watched)
    first, second, other = at_20(1), at_20(1), at_20(2)
    assert [first[0], second[0], other[0]] == [True, False, True]
    assert first[1:] == second[1:]
    assert first[2]["t"][-1] == 20.0
    assert other[1] != first[1]


def test_equal_scenarios_at_the_same_time_have_the_same_cache_key() -> None:
    same = load_scenario(scenario(duration_s=60.0)), load_scenario(scenario(duration_s=60))
    assert key_of(same[0], 3.0) == key_of(same[1], 3.0) != key_of(same[0], 4.0)
    assert key_of(load_scenario(scenario(seed=4)), 3.0) != key_of(same[0], 3.0)

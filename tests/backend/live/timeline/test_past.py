"""Tests seeking into a live session's past, and forking, undoing and redoing from there."""

from copy import deepcopy
from math import inf
from typing import Any

import pytest

from backend.live.running import time_controls
from backend.live.running.session import Session
from backend.live.timeline import snapshots
from backend.live.tracks.track import Track
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.decode import Frame
from tests.backend.support import Serving, Viewer, kind, scenario
from tests.engine.run.code.test_code import LINE

pytestmark = pytest.mark.hosts("local", "processes")


def play_to(viewer: Viewer, t: float) -> dict[str, Any]:
    """Run to time t, and return the `run` message of the paused run."""
    viewer.send(type="speed", value=100)
    viewer.send(type="until", what="time", t=t)
    return dict(viewer.until(lambda m: kind(m) == "run" and not m["playing"] and m["t"] >= t))


def shown(viewer: Viewer, t: float) -> dict[str, Any]:
    """Wait until time t is shown with a complete frame, and return the `run` message."""
    run = viewer.until(lambda m: kind(m) == "run" and m["t"] == t and m["replaying"] is None)
    viewer.until(lambda m: isinstance(m, Frame) and m.kind == 1 and m.t == t)
    return dict(run)


def after(viewer: Viewer, events: int) -> dict[str, Any]:
    """Wait until the run shows exactly this number of engine events, and return the `run` message."""
    return dict(viewer.until(lambda m: kind(m) == "run" and m["events"] == events and m["replaying"] is None))


def ask(viewer: Viewer, type: str, ref: int, **fields: Any) -> dict[str, Any]:
    """Send a request such as `undo` or `switch`, wait until it is done, and return the latest `run` message."""
    viewer.send(type=type, ref=ref, **fields)
    done = viewer.until(lambda m: kind(m) in ("done", "error") and m["ref"] == ref)
    assert kind(done) == "done", done
    return dict(viewer.all("run")[-1])


def moment(run: dict[str, Any]) -> tuple[float, str]:
    """Return the time and digest in a `run` message, which identify the run's state."""
    return run["t"], run["digest"]


def test_seeking_shows_all_viewers_the_exact_state_and_digest_of_that_time(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        stops = []
        for t in (8.0, 16.0, 24.0, 32.0):
            stops.append((play_to(owner, t), deepcopy(owner.mirror.state())))
            owner.command(
                int(t),
                do="fail-node" if t == 16.0 else "publish",
                node="2",
                **({} if t == 16.0 else {"channel": "c"}),
            )
        now = play_to(owner, 40.0)
        picture = deepcopy(owner.mirror.state())
        for before, state in (stops[2], stops[0], stops[3], stops[1]):
            t = before["t"] - 1e-6  # before the command of that moment
            owner.send(type="seek", t=t)
            run = shown(owner, t)
            assert (run["digest"], run["present"], run["counts"]) == (
                before["digest"],
                now["t"],
                before["counts"],
            )
            assert owner.mirror.state() == state
            assert shown(watcher, t)["digest"] == before["digest"]
            assert watcher.mirror.state() == state
        owner.send(type="seek", t=None)
        run = shown(owner, now["t"])
        assert (moment(run), run["present"]) == (moment(now), None)
        assert owner.mirror.state() == picture


@pytest.mark.slow
def test_seeking_restores_the_earlier_positions_of_mobile_nodes(server: Serving) -> None:
    walk = {"kind": "waypoint", "speed_m_per_s": 8, "width_m": 110, "height_m": 90}
    field = {"kind": "geometric", "n": 5, "side_m": 80, "range_m": 50}
    with server.viewer(server.create(topology=field, mobility=walk)) as viewer:
        stops = [(play_to(viewer, t), deepcopy(viewer.mirror.state())) for t in (8.0, 16.0, 24.0)]
        play_to(viewer, 32.0)
        for before, state in (stops[1], stops[0], stops[2]):
            viewer.send(type="seek", t=before["t"])
            assert shown(viewer, before["t"])["digest"] == before["digest"]
            assert viewer.mirror.state() == state


def test_resuming_in_the_past_runs_up_to_the_present_and_pauses(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        now = play_to(viewer, 20.0)
        viewer.send(type="seek", t=15.0)
        shown(viewer, 15.0)
        viewer.send(type="play")
        run = viewer.until(lambda m: kind(m) == "run" and m["present"] is None)
        assert (moment(run), run["playing"]) == (moment(now), False)
        history = viewer.all("history")
        assert not history, "the curves stay as they are"


def test_stepping_back_restores_the_earlier_digests(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        count = play_to(viewer, 12.0)["events"]
        digests: list[str] = []
        for k in range(1, 7):
            viewer.send(type="step", what="event")
            digests.append(after(viewer, count + k)["digest"])
        for k in range(5, 0, -1):
            viewer.send(type="step", what="event", back=True)
            assert after(viewer, count + k)["digest"] == digests[k - 1]
        t = viewer.all("run")[-1]["t"]
        viewer.send(type="step", what="second", back=True)
        assert shown(viewer, t - 1)["present"] is not None


def test_forking_in_the_past_keeps_the_original_run_as_a_branch(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as viewer:
        held = play_to(viewer, 15.0)
        viewer.command(1, do="fail-node", node="2")
        now = play_to(viewer, 25.0)
        viewer.send(type="seek", t=held["t"] - 1e-6)
        run = ask(viewer, "fork", 2)
        assert (run["digest"], run["present"]) == (held["digest"], None)
        assert viewer.all("document")[-1] == {"type": "document", "common": 1, "events": []}
        (branch,) = viewer.all("branches")[-1]["others"]
        assert (branch["t"], branch["only_there"]["events"][0]["do"]) == (now["t"], "fail-node")
        assert branch["only_here"] == {"events": [], "more": 0}
        viewer.command(3, do="fail-node", node="3")
        other = play_to(viewer, 20.0)
        document = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
        assert [event.get("node") for event in document["events"]] == ["4", "3"]

        viewer.send(type="rename", branch=branch["id"], name="2 fails")
        assert moment(ask(viewer, "switch", 4, branch=branch["id"])) == moment(now)
        branches = viewer.all("branches")[-1]
        assert branches["name"] == "2 fails"
        (left,) = branches["others"]
        assert moment(ask(viewer, "switch", 5, branch=left["id"])) == moment(other)
        viewer.send(type="delete", branch=branch["id"])
        assert viewer.until("branches")["others"] == []


@pytest.mark.parametrize("t", [8.0, 12.0, 14.0])
def test_a_run_forked_around_the_end_of_the_warmup_reports_only_messages_sent_after_warmup(
    server: Serving, t: float
) -> None:
    session = server.create({"scenario": scenario(warmup_s=12), "play": False})
    with server.viewer(session) as viewer:
        play_to(viewer, 16.0)
        viewer.send(type="seek", t=t)
        shown(viewer, t)
        viewer.command(1, do="fail-node", node="2")
        now = play_to(viewer, 18.0)["t"]
        report = server.http.get(f"/api/sessions/{session['id']}/report").json()
    fresh = Run(load_scenario({**report["scenario"], "warmup_s": 0}))
    fresh.advance(12 - 1e-9)
    early = fresh.counts
    fresh.advance(now)
    assert report["messages"] == {name: count - early[name] for name, count in fresh.counts.items()}


def test_a_command_given_after_seeking_back_creates_a_branch_unless_the_command_is_refused(
    server: Serving,
) -> None:
    with server.viewer(server.create()) as viewer:
        now = play_to(viewer, 20.0)
        viewer.send(type="seek", t=10.0)
        shown(viewer, 10.0)
        assert kind(viewer.command(1, do="fail-node", node="nobody")) == "error"
        assert viewer.all("branches") == []
        assert viewer.command(2, do="fail-node", node="2")["index"] == 1
        run = viewer.all("run")[-1]
        assert (run["t"], run["present"], run["undoable"]) == (10.0, None, 1)
        assert viewer.mirror.columns[0][2] & 1 == 0
        assert viewer.all("document")[-1]["events"] == [{"t": 10.0, "do": "fail-node", "node": "2"}]
        assert moment(ask(viewer, "undo", 3)) == moment(now), "one action, so one undo"
        assert moment(ask(viewer, "redo", 4)) == moment(run)


@pytest.mark.parametrize("t", [30.0, 30.03])
def test_the_history_curves_reflect_a_command_in_the_past_and_its_undo(server: Serving, t: float) -> None:
    def wrong_at_end() -> int:
        return sum(layer[-1] for layer in viewer.all("history")[-1]["wrong"])

    with server.viewer(server.create()) as viewer:
        play_to(viewer, 40.0)
        viewer.send(type="seek", t=t)
        shown(viewer, t)
        viewer.command(1, do="fail-node", node="2")
        assert viewer.all("history")[-1]["t"][-1] == pytest.approx(t)
        assert wrong_at_end() > 0, "the neighbours still list the failed node"
        ask(viewer, "undo", 2)
        assert wrong_at_end() == 0
        ask(viewer, "redo", 3)
        assert wrong_at_end() > 0


def test_the_branch_list_shows_the_deliveries_of_the_latest_finished_publication(server: Serving) -> None:
    second = {"t": 15, "do": "publish", "node": "0", "channel": "news"}
    with server.viewer(
        server.create({"scenario": {**LINE, "events": [*LINE["events"], second]}, "play": False})
    ) as viewer:
        play_to(viewer, 15.001)
        viewer.send(type="seek", t=5.0)
        shown(viewer, 5.0)
        viewer.command(1, do="fail-node", node="1")
        (branch,) = viewer.all("branches")[-1]["others"]
        assert (branch["reached"], branch["expected"]) == (1, 1)


@pytest.mark.parametrize("detour", ["undo", "fork"])
def test_the_welcome_message_separates_owner_commands_from_scenario_events(
    server: Serving, detour: str
) -> None:
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        for ref, node in enumerate(("0", "1", "2"), 1):
            play_to(viewer, 10.0 + ref)
            viewer.command(ref, do="fail-node", node=node)
        if detour == "fork":
            viewer.send(type="seek", t=12.5)
            shown(viewer, 12.5)
        ask(viewer, detour, 4)
    with server.viewer(session) as viewer:
        welcome = viewer.all("welcome")[0]
        assert welcome["first_command"] == len(LINE["events"])
        own = welcome["scenario"]["events"][welcome["first_command"] :]
        assert [event["node"] for event in own] == ["0", "1"]


def test_undo_and_redo_restore_exact_states_and_keep_replaced_commands_as_a_branch(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        stands = [play_to(viewer, 10.0)]
        for ref, node in enumerate(("1", "2", "3"), 1):
            viewer.command(ref, do="fail-node", node=node)
            stands.append(play_to(viewer, 10.0 + 4 * ref))
        for ref in (3, 2, 1):
            run = ask(viewer, "undo", 10 + ref)
            assert moment(run) == moment(stands[ref - 1])
            assert (run["undoable"], run["redoable"]) == (ref - 1, 4 - ref)
        for ref in (1, 2, 3):
            assert moment(ask(viewer, "redo", 20 + ref)) == moment(stands[ref])
        viewer.send(type="redo", ref=30)
        assert viewer.until("error")["message"] == "there is nothing to redo"
        assert viewer.all("branches")[-1]["others"] == [], "all of it is the past of this branch"
        ask(viewer, "undo", 31)
        viewer.command(32, do="fail-node", node="4")
        viewer.send(type="redo", ref=34)
        answer = viewer.until(lambda m: kind(m) in ("done", "error") and m["ref"] == 34)
        assert answer.get("message") == "there is nothing to redo", "a new command ends what could be redone"
        (replaced,) = viewer.all("branches")[-1]["others"]
        assert replaced["only_there"]["events"][0]["node"] == "3"
        assert moment(ask(viewer, "switch", 33, branch=replaced["id"])) == moment(stands[3])


def test_watchers_see_the_past_but_cannot_seek_or_change_branches(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        play_to(owner, 10.0)
        for message in (
            {"type": "seek", "t": 1.0},
            {"type": "step", "what": "event", "back": True},
            {"type": "fork", "ref": 1},
            {"type": "redo", "ref": 2},
            {"type": "switch", "ref": 3, "branch": 1},
            {"type": "rename", "branch": 1, "name": "mine"},
            {"type": "delete", "branch": 1},
        ):
            watcher.send(**message)
            assert watcher.until("error")["message"] == "only the owner can do that"
        owner.send(type="seek", t=5.0)
        digest = shown(owner, 5.0)["digest"]
        with server.viewer(session, owner=False) as late:
            run = late.all("welcome")[0]["run"]
            assert (run["t"], run["digest"], run["present"] is None) == (5.0, digest, False)
            assert late.mirror.state() == owner.mirror.state()


def test_a_seek_to_the_latest_time_gets_a_reply_even_if_the_viewer_is_already_there(server: Serving) -> None:
    """The web UI waits for each answer before it asks for another moment."""
    with server.viewer(server.create()) as viewer:
        now = play_to(viewer, 10.0)
        for _ in range(3):
            viewer.send(type="seek", t=None)
            assert moment(viewer.until("run")) == moment(now)


@pytest.mark.hosts("local")  # it slows down the session
@pytest.mark.parametrize("track", ["", ".1"])
def test_viewers_learn_that_the_past_is_shown_before_the_frames_of_a_slow_seek(server, monkeypatch, track):
    """The web UI would take such a frame for the present, and cut its timeline there."""
    advance = Track.advance
    monkeypatch.setattr(time_controls, "SEEK_S", 0.0)
    monkeypatch.setattr("backend.live.running.session.REPLAY_FRAME_S", 0.0)
    monkeypatch.setattr("backend.live.running.session.FRAME_SHARE", 0.0)
    monkeypatch.setattr(snapshots, "REPLAY_S", inf)
    monkeypatch.setattr(
        Track, "advance", lambda self, goal, stop=inf: advance(self, goal, self.run.now + 1.0)
    )
    session = server.create({"scenario": scenario(compare=[{"protocol": {"name": "shen"}}])})
    with (
        server.viewer(session) as owner,
        server.viewer({"ws": session["ws"] + track}, owner=False) as watcher,
    ):
        now = play_to(owner, 10.0)["t"]
        watcher.until(lambda m: isinstance(m, Frame) and m.t == now)
        first = watcher.seen
        owner.send(type="seek", t=9.0)
        for viewer in (owner, watcher):
            shown(viewer, 9.0)
    present, early = None, []
    for message in watcher.messages[first:]:
        if kind(message) == "run":
            present = message["present"]
        elif isinstance(message, Frame) and message.t < 9.0:
            early.append(present)
    assert set(early) == {now}


@pytest.mark.hosts("local")  # it looks into the session
def test_a_newer_seek_replaces_the_seeks_that_are_still_queued(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    sought: list[float | None] = []
    seek = time_controls.seek

    async def watched(self: Session, t: float | None) -> None:
        """Record the time of the seek, and carry it out."""
        sought.append(t)
        await seek(self, t)

    monkeypatch.setattr(time_controls, "seek", watched)
    with server.viewer(server.create()) as viewer:
        play_to(viewer, 20.0)
        for t in range(1, 41):
            viewer.send(type="seek", t=t / 4)
        shown(viewer, 10.0)
    assert len(sought) < 40
    assert sought[-1] == 10.0


@pytest.mark.parametrize(
    ("message", "path"),
    [
        ({"type": "seek", "t": -1}, "t"),
        ({"type": "seek", "t": "soon"}, "t"),
        ({"type": "seek"}, "t"),
        ({"type": "fork", "ref": 1}, "fork"),
        ({"type": "redo", "ref": 1}, "redo"),
        ({"type": "switch", "ref": 1, "branch": 99}, "branch"),
        ({"type": "delete", "branch": 1}, "branch"),
        ({"type": "rename", "branch": 1, "name": "x" * 61}, "name"),
    ],
)
def test_invalid_seek_and_branch_requests_get_an_error(
    server: Serving, message: dict[str, Any], path: str
) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.send(**message)
        error = viewer.until("error")
        assert path in error["path"]
        assert error["message"]


def test_seeking_keeps_the_digest_with_content_based_subscriptions(server: Serving) -> None:
    """A seek replays a scenario that has later subscriptions and publications than there were then."""
    body = {"scenario": scenario(protocol={"name": "brokers"}), "play": False}
    with server.viewer(server.create(body)) as viewer:
        content = {"kind": "rain", "mm": 3}
        held = play_to(viewer, 5.0)
        viewer.command(1, do="subscribe", node="3", content=content)
        play_to(viewer, 10.0)
        viewer.command(2, do="publish", node="1", content=content)
        now = play_to(viewer, 15.0)
        viewer.send(type="seek", t=held["t"] - 1e-6)
        assert shown(viewer, held["t"] - 1e-6)["digest"] == held["digest"]
        viewer.send(type="play")
        viewer.until(lambda m: kind(m) == "run" and m["present"] is None)
        viewer.send(type="seek", t=now["t"] - 1e-6)
        assert shown(viewer, now["t"] - 1e-6)["digest"] == now["digest"]
        assert viewer.all("publication")[-1]["done"] is True


@pytest.mark.parametrize(
    ("what", "name", "commands", "after"),
    [
        ("layer", "tree", [{"do": "fail-node", "node": "2"}], (0.0, 15.0)),
        ("receive", "4", [{"do": "publish", "node": "0", "channel": "c"}], (0.2, 0.22)),
        (
            "miss",
            "",
            [  # a lossy link does not make its ends unreachable
                {"do": "set-loss", "loss": 1, "link": ["1", "2"]},
                {"do": "publish", "node": "3", "channel": "d"},
            ],
            (0.1, 0.12),  # the second hop loses it
        ),
    ],
)
def test_a_run_until_request_pauses_the_run_when_the_requested_condition_occurs(
    server: Serving, what: str, name: str, commands: list[dict[str, Any]], after: tuple[float, float]
) -> None:
    subscribers = [
        {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
        {"t": 1, "do": "subscribe", "node": "0", "channel": "d"},
    ]
    with server.viewer(server.create(events=subscribers)) as viewer:
        play_to(viewer, 20.0)
        viewer.send(type="speed", value=10)
        viewer.send(type="until", what=what, name=name)
        assert viewer.until(lambda m: kind(m) == "run" and m["playing"])["until"]["what"] == what
        for ref, command in enumerate(commands):
            viewer.command(ref, **command)
        given = viewer.all("event")[-1]["event"]["t"]
        run = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        assert after[0] <= run["t"] - given <= after[1]
        assert run["until"]["what"] == what
        viewer.send(type="play")
        assert viewer.until(lambda m: kind(m) == "run" and m["playing"])["until"] is None


@pytest.mark.parametrize("what", ["layer", "receive"])
def test_a_run_until_request_with_an_unknown_layer_or_node_is_refused(server: Serving, what: str) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.send(type="until", what=what, name="nobody")
        assert viewer.until("error")["path"] == "until.name"


@pytest.mark.slow
@pytest.mark.hosts("local")  # it looks into the session
def test_a_long_replay_uses_the_compiled_engine_and_gives_the_same_digest(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    document = scenario(protocol={"name": "flooding"})
    body = {"scenario": document, "play": False}
    Run(load_scenario(document), engine="compiled")  # its machine code is there from now on
    monkeypatch.setattr(snapshots, "LONG_EVENTS", 100)
    engines = []

    def watched(self: Track, goal: float, stop: float = inf) -> bool:
        """Record the engine of each slice, and simulate the slice."""
        if self.run.protocol.name == "flooding":  # not a session of another test
            engines.append(self.run.engine)
        return advance(self, goal, stop)

    advance = Track.advance
    monkeypatch.setattr(Track, "advance", watched)
    session = server.create(body)
    with server.viewer(session) as viewer:
        viewer.command(1, do="publish", node="0", channel="c")
        play_to(viewer, 20.0)
        viewer.command(2, do="publish", node="0", channel="c")
        now = play_to(viewer, 40.0)
        server.sessions.live[session["id"]].snapshots.all.clear()
        assert set(engines) == {"interpreted"}
        viewer.send(type="step", what="event", back=True)
        after(viewer, now["events"] - 1)
        viewer.send(type="step", what="event")
        assert after(viewer, now["events"])["digest"] == now["digest"]
        ask(viewer, "undo", 3)
        assert "compiled" in engines
        engines.clear()
        assert moment(ask(viewer, "redo", 4)) == moment(now)
        assert len(viewer.all("history")[-1]["t"]) > 10 * now["t"], "ten samples a second"
        link = server.http.get(f"/api/sessions/{session['id']}/link").json()
        engines.clear()
        server.sessions.prepared.clear()  # the run at the moment of the link
        with server.viewer(server.create({"link": link["fragment"]})) as other:
            run = other.until(lambda m: kind(m) == "run" and m["verified"] is not None)
            assert (run["verified"], run["digest"]) == (True, now["digest"])
            while other.frames()[-1].t != now["t"]:
                other.receive()
            assert other.mirror.state() == viewer.mirror.state()
        assert engines[0] == "compiled"
        assert engines[-1] == "interpreted"

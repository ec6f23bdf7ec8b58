"""Tests through a client that a running session pauses at the lines that the `breakpoints` message sets."""

from math import inf

import pytest

from backend.live.debugger import line_breakpoints
from tests.backend.live.debugger.test_search import at
from tests.backend.live.timeline.test_past import play_to
from tests.backend.support import kind
from tests.engine.run.code.test_code import FLOODING, LINE
from tests.engine.run.code.test_code_search import line_of

DELIVER = {FLOODING: [line_of("net.deliver(")]}
PUBLISH = {FLOODING: [line_of("m.publication, 1))")]}


def stop(viewer):
    """Wait until the run has paused at a breakpoint, and return its `run` message."""
    return viewer.until(lambda m: kind(m) == "run" and m["at_breakpoint"] and not m["playing"])


def answered(viewer):
    """Skip all messages that the session has sent so far, by waiting for the error of an invalid request."""
    viewer.send(type="find", ref=9)
    viewer.until(lambda m: kind(m) == "error" and m["ref"] == 9)


def play(viewer):
    """Resume the run at full speed, and return its `run` message at the next breakpoint."""
    answered(viewer)
    viewer.send(type="speed", value=100)
    viewer.send(type="play")
    return stop(viewer)


@pytest.mark.slow
@pytest.mark.hosts("local", "processes")
def test_a_run_pauses_at_each_breakpoint_both_on_the_first_pass_and_after_seeking_back(server):
    session, plain = (server.create({"scenario": LINE, "play": False}) for _ in range(2))
    # Node 0 publishes at 10 s. Both neighbours of node 1 get its broadcast in one instant.
    rules = {FLOODING: [*PUBLISH[FLOODING], line_of("if is_known(")]}
    stops = [(10, ["0"]), (10.001, ["1"]), (10.002, ["0"]), (10.002, ["2"])]
    with server.viewer(session) as viewer, server.viewer(plain) as other:
        for present in (None, 12):
            viewer.send(type="breakpoints", lines=rules)
            for expected in stops:
                assert play(viewer)["present"] == present
                assert at(server, session["id"]) == expected
            viewer.send(type="breakpoints", lines={})
            if present is None:
                reached = play_to(viewer, 12)
                assert not reached["at_breakpoint"]
                assert reached["digest"] == play_to(other, 12)["digest"]
                viewer.send(type="seek", t=9)


@pytest.mark.slow
@pytest.mark.hosts("local")
def test_a_command_in_a_running_session_hits_a_breakpoint_at_the_chosen_node(server):
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        viewer.send(type="breakpoints", lines=PUBLISH, node="1")
        play_to(viewer, 11)
        viewer.send(type="speed", value=1)
        viewer.send(type="play")
        viewer.until(lambda m: kind(m) == "run" and m["playing"] and m["t"] > 11)
        viewer.send(type="command", ref=1, event={"do": "publish", "node": "1", "channel": "c"})
        stop(viewer)
        assert at(server, session["id"])[1] == ["1"]


@pytest.mark.slow
@pytest.mark.hosts("local")
def test_the_search_for_the_next_breakpoint_frees_its_worker_thread_during_a_long_replay(server, monkeypatch):
    advance, reached = line_breakpoints._Lookahead.advance, []

    def noted(ahead, until):
        """Advance the lookahead by one slice, and record how far it got."""
        advance(ahead, until)
        reached.append(ahead.clear_until)

    monkeypatch.setattr(line_breakpoints._Lookahead, "advance", noted)
    monkeypatch.setattr(line_breakpoints, "SLICE_S", -1.0)
    monkeypatch.setattr(line_breakpoints, "EVENTS_AT_ONCE", 1)
    monkeypatch.setattr("backend.live.timeline.snapshots.Snapshots.nearest", lambda *_: None)
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        play_to(viewer, 10.0015)
        viewer.send(type="breakpoints", lines=DELIVER)
        play(viewer)
        assert at(server, session["id"]) == (10.002, ["2"])
    assert reached[:2] == [-inf, -inf]


@pytest.mark.slow
@pytest.mark.hosts("local")
def test_a_breakpoint_in_a_compared_run_pauses_all_runs(server):
    scenario = LINE | {"protocol": {"name": "psvr"}, "compare": [{"protocol": {"name": "flooding"}}]}
    with server.viewer(server.create({"scenario": scenario, "play": False})) as viewer:
        viewer.send(type="breakpoints", lines=DELIVER, run=1)
        assert play(viewer)["t"] == pytest.approx(10.002)


@pytest.mark.slow
@pytest.mark.hosts("local")
def test_invalid_breakpoints_are_refused_and_valid_ones_are_cleared_when_the_viewer_disconnects(server):
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        viewer.send(type="breakpoints", lines=DELIVER)
        for fields, path in [
            ({"lines": {"other.py": [1]}}, "breakpoints.lines"),
            ({"lines": DELIVER, "node": "z"}, "breakpoints.node"),
            ({"lines": DELIVER, "run": 1}, "breakpoints.run"),
        ]:
            viewer.send(type="breakpoints", **fields)
            assert viewer.until(lambda m: kind(m) == "error")["path"] == path
    with server.viewer(session) as viewer:
        assert play_to(viewer, 12)["t"] == 12

"""Tests commands that delay or drop messages in a live session: what viewers get, and seeking and undoing."""

import pytest

from tests.backend.decode import Frame
from tests.backend.live.timeline.test_past import ask, moment, play_to, shown
from tests.backend.support import kind
from tests.engine.commands.test_scheduling import flood

B, C, D = 1, 2, 3
PUB = {"from": "B", "message": "PUB"}


def test_viewers_see_message_delays_and_drops_and_still_see_the_delay_after_seeking_back(server):
    with server.viewer(server.create(**flood())) as viewer:
        before = play_to(viewer, 10.125)
        viewer.command(1, do="delay-message", to="C", by_s=2, **PUB)
        viewer.command(2, do="drop-message", to="D", **PUB)
        waiting = play_to(viewer, 11)
        frames = viewer.frames()
        changed = [row for frame in frames for row in frame.rescheduled]
        assert changed == [(10.25, 12.25, B, C, 1, 0), (10.25, 10.125, B, D, 1, 0)]
        assert [row for frame in frames for row in frame.drops] == [(10.125, B, D, 0, 7)]
        end = play_to(viewer, 14)

        viewer.send(type="seek", t=11)
        viewer.until(lambda m: kind(m) == "run" and m["t"] == 11 and m["replaying"] is None)
        picture = viewer.until(lambda m: isinstance(m, Frame) and m.kind == 1 and m.t == 11)
        assert [send[:2] for send in picture.sends if send[2:4] == (B, C)] == [(10, 2.25)]
        assert moment(viewer.all("run")[-1]) == moment(waiting)
        viewer.send(type="seek", t=14)
        assert moment(shown(viewer, 14)) == moment(end)

        ask(viewer, "undo", 3)
        assert moment(ask(viewer, "undo", 4)) == moment(before)


def test_a_warning_appears_when_drop_message_in_the_scenario_finds_no_message(server):
    document = flood({"t": 5, "do": "drop-message", "to": "C", **PUB})
    with server.viewer(server.create(**document)) as viewer:
        assert play_to(viewer, 4)["warnings"] == []
        (warning,) = play_to(viewer, 6)["warnings"]
        assert "drop-message had no effect" in warning


def test_the_warning_about_an_event_after_the_scenario_end_disappears_once_the_event_has_run(server):
    document = flood(*({"t": t, "do": "set-loss", "loss": 0} for t in (40, 1, 2)))
    with server.viewer(server.create(**document)) as viewer:
        assert "comes after the end" in play_to(viewer, 25)["warnings"][0]
        assert play_to(viewer, 41)["warnings"] == []
        viewer.send(type="seek", t=15)
        assert shown(viewer, 15)["warnings"] == []


@pytest.mark.slow
def test_a_share_link_to_an_earlier_time_adds_no_warning_about_commands_after_the_scenario_end(server):
    workload = {"subscribers": 1, "publishers": 1, "subscribe_s": 1, "start_s": 2, "rate_per_s": 1}
    session = server.create(**flood(workload=workload))
    with server.viewer(session) as viewer:
        play_to(viewer, 40)
        viewer.command(1, do="fail-node", node="C")
        original = play_to(viewer, 41)
        viewer.send(type="seek", t=30)
        shown(viewer, 30)
        viewer.send(type="link")
        address = viewer.until("linked")["fragment"]
        shared = server.http.get(f"/api/sessions/{session['id']}/link").json()["fragment"]
    for link in (address, shared):
        with server.viewer(server.create({"link": link})) as copy:
            state = play_to(copy, 31)
            assert (state["warnings"], state["verified"]) == (original["warnings"], True)

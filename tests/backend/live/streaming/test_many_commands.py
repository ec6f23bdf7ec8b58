"""Tests that the commands of a long replay or a fast run, and repeated jumps, do not overflow a viewer's queue."""

import asyncio
import json
from collections import Counter

from backend.live.running.session import Session
from backend.live.streaming.viewer import MAX_FRAMES, Viewer
from backend.live.timeline.session_start import Start
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.live.streaming.test_viewer import Wire, settled
from tests.backend.support import scenario, settings_for


def received(tmp_path, story, events, **start):
    """Call `story` with a session whose viewer reads nothing meanwhile, and return what it reads afterwards."""

    async def work():
        document = scenario(topology={"kind": "line", "n": 2}, protocol={"name": "flooding"}, events=events)
        session = Session("a", "", Run(load_scenario(document)), settings_for(tmp_path), Start(**start))
        wire = Wire()
        viewer = Viewer(wire, "watcher", 600)
        viewer.drained = lambda: session.main.broadcast.catch_up(viewer)
        session.join(viewer, session.main)
        story(session)
        wire.open.set()
        pump = asyncio.create_task(viewer.pump())
        await settled()
        pump.cancel()
        assert not wire.code
        return [json.loads(data) if isinstance(data, str) else {"type": "frame"} for data in wire.sent]

    return asyncio.run(work())


def notes(count):
    """Return events for 200 notes in each second."""
    return [{"t": (k + 0.5) / 200, "do": "note", "text": "a"} for k in range(count)]


def frames(session, seconds):
    for t in seconds:
        session.run.advance(t)
        session.emit()


def test_a_replay_announces_few_commands_and_ends_with_the_history(tmp_path):
    def replay(session):
        frames(session, [1, 2])
        session.playback.reached(2)
        session.arrive()

    chooser = {"t": 0, "do": "fail-node", "nodes": 1}
    messages = received(tmp_path, replay, [chooser, *notes(400)], goal=2, first_command=0)
    assert [m["index"] for m in messages if m["type"] == "event"] == [*range(196, 201), *range(396, 401)]
    (history,) = (m for m in messages if m["type"] == "history")
    assert history["named"]["0"]["node"] in ("0", "1")


def test_a_lagging_viewer_skips_scheduled_commands_but_gets_a_new_command(tmp_path):
    def run(session):
        frames(session, range(1, 7))
        session.run.command({"do": "fail-node", "node": "1"})
        frames(session, [8])  # more commands follow it than a frame announces

    messages = received(tmp_path, run, notes(1_600))
    assert [m["event"]["do"] for m in messages if m["type"] == "event"] == ["fail-node"]
    assert [m["type"] for m in messages[-2:]] == ["history", "frame"]


def test_a_jump_replaces_what_earlier_jumps_have_left_unsent(tmp_path):
    def jump(session):
        session.run.advance(2)
        for _ in range(2 * MAX_FRAMES):
            session.arrive()

    events = [{"t": 1, "do": "publish", "node": "0", "channel": "c"}] * 3
    counts = Counter(m["type"] for m in received(tmp_path, jump, events))
    assert (counts["publication"], counts["history"], counts["frame"]) == (3, 2, 1)

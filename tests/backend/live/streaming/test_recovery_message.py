"""Tests that the socket's `recovery` is the report's latest episode, with the command that caused it."""

import json
from itertools import groupby
from types import SimpleNamespace

from backend.live.playback.state_machine import Playback
from backend.live.streaming import broadcast
from backend.live.streaming.run_status import recovery
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.branches import Branch, Branches
from engine.run.report import run_report
from tests.engine.support import document_of, play, scenario, subscribe

LINE = {"kind": "line", "n": 3}


def test_the_socket_counts_from_the_last_fault_and_names_the_first_unhealed_fault():
    events = [
        subscribe("0"),
        {"t": 10, "do": "fail-node", "node": "2"},
        {"t": 11, "do": "restore-node", "node": "2"},
        subscribe("1", t=11.5),
    ]
    run = play(scenario(LINE, events, 30))
    message, entry = recovery(run), run_report(run)["stabilisation"]["faults"][-1]
    assert (message.t, message.unsettled_s, message.cause, message.more) == (11, 10, 1, 2)
    assert [round(s, 9) for s in message.seconds] == [entry["layers"][x]["seconds"] for x in run.layers]


def test_the_socket_spells_out_a_generated_cause():
    workload = {"subscribers": ["1"], "subscribe_s": 10, "start_s": 30}
    message = recovery(play(scenario(LINE, [], 11, workload=workload)))
    assert (message.cause["do"], message.cause["node"]) == ("subscribe", "1")


def statuses_and_readings(monkeypatch, frame_s):
    """Stream a run with a relapse in frames of this wall time, and return the sent readings and those of all frames."""
    monkeypatch.setattr(broadcast, "RUN_STATE_S", 1e9)
    events, radio = [{"t": 21, "do": "fail-node", "node": "2"}], {"kind": "ideal", "loss": 0.3}
    ring = {"kind": "ring", "n": 4}
    run = play(document_of("flooding", ring, events, 40, radio=radio, link_selection="off"), 21)
    playback = Playback(0.0, run.now, end_s=100, pause_s=100, speed=1, goal=None, play=False)
    stream = broadcast.Broadcast(run, playback, Branches(Branch(run.scenario, run.now, 1)), 1, None)
    viewer, sent, readings = Viewer(SimpleNamespace(), "owner", 1.0), [], []
    viewer.send = lambda text, key=None: key == "run" and sent.append(json.loads(text)["recovery"]["reading"])
    viewer.send_frame = viewer.send_skippable = lambda *_, **__: None
    stream.viewers.append(viewer)
    for frame in range(1, 38):
        run.advance(21 + frame / 2)
        stream.emit(frame * frame_s)
        readings.append(recovery(run).reading)
    return sent, [reading for reading, _ in groupby(readings)]


def test_each_change_of_the_reading_sends_one_status(monkeypatch):
    sent, readings = statuses_and_readings(monkeypatch, frame_s=1.0)
    assert sent == readings
    assert [(reading["phase"], reading["final"]) for reading in sent] == [
        ("healing", False),
        ("legitimate", False),
        ("legitimate", True),
        ("relapse", True),
        ("legitimate", True),
    ]


def test_a_reading_that_changes_quickly_is_throttled(monkeypatch):
    sent, readings = statuses_and_readings(monkeypatch, frame_s=broadcast.EPISODE_S / 100)
    assert len(sent) == 2 < len(readings)

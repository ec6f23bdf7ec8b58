"""Tests the route of the latest publication in the first frame of a viewer who joins later."""

import pytest

from backend.live.streaming.state_frames import Frames
from backend.live.wire import binary_frames
from tests.engine.support import play, publish, scenario, subscribe


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
@pytest.mark.parametrize(("t", "hops"), [(20.14, [(0, 1), (1, 2), (2, 3)]), (20.5, [(0, 1), (1, 2)])])
def test_a_joining_viewer_sees_a_lost_transmission_only_while_it_is_in_flight(monkeypatch, engine, t, hops):
    events = [subscribe("4"), publish("0", 20.0), {"t": 20.12, "do": "fail-link", "link": ["2", "3"]}]
    radio = {"kind": "ideal", "delay_s": 0.05}
    run = play(scenario({"kind": "line", "n": 5}, events, radio=radio), t, engine=engine)
    assert hops_for_newcomers(monkeypatch, run) == hops


def test_a_joining_viewer_does_not_see_a_transmission_that_a_command_dropped(monkeypatch):
    radio = {"kind": "ideal", "delay_s": 0.05}
    run = play(scenario({"kind": "line", "n": 5}, [subscribe("4"), publish("0", 20.0)], radio=radio), 20.07)
    assert hops_for_newcomers(monkeypatch, run) == [(0, 1), (1, 2)]
    run.command({"do": "drop-message", "from": "1", "to": "2", "message": "PUB"})
    assert hops_for_newcomers(monkeypatch, run) == [(0, 1)]


def hops_for_newcomers(monkeypatch, run):
    """Return the (sender, receiver) pairs of the first publication's hops in a new viewer's first frame."""
    sent = []
    monkeypatch.setattr(binary_frames, "events", lambda _, rows, **__: sent.extend(rows) or [])
    frames = Frames()
    frames.replace_run(run, run)
    frames.take()
    frames.for_newcomers()
    return [row[2:4] for row in sent if row[6] == 1]

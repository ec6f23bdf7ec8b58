"""Tests the 1,024 channels of a class, with which each node can have a channel for direct messages."""

import pytest

from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.run import Run
from tests.engine.support import document_of, play, reached

LINE = {"kind": "line", "n": 3}


def test_the_last_channel_reaches_only_its_subscriber_also_after_a_snapshot():
    events = [
        {"t": 0, "do": "subscribe", "node": "2" if c == 1023 else "1", "channel": f"to-{c}"}
        for c in range(1024)
    ]
    events.append({"t": 2, "do": "publish", "node": "0", "channel": "to-1023"})
    paused = play(document_of("managed-flooding", LINE, events, 9, params={"channels": 1024}), 1)
    run = Run(paused.scenario, saved=paused.snapshot())
    run.advance(9)
    assert reached(run) == [["2"]]
    assert views.inspect(run.simulation, 2, None)["subscriptions"] == ["to-1023"]


@pytest.mark.parametrize(("name", "most"), [("managed-flooding", 1024), ("flooding", 32)])
def test_more_channels_are_refused(name, most):
    with pytest.raises(ScenarioError, match="channels: out of range"):
        play(document_of(name, LINE, [], 1, params={"channels": most + 1}))

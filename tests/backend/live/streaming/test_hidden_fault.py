"""Tests that state frames do not show the partitions that a hidden fault causes."""

import pytest

from backend.live.streaming.state_frames import Frames
from backend.live.wire.binary_frames import State
from engine.run.run import Run
from tests.engine.support import play, scenario


def shown(run: Run) -> State:
    """Return the state that a frame of this run would show."""
    frames = Frames()
    frames.replace_run(run, run)
    return frames.state


@pytest.mark.parametrize(
    ("fault", "where", "parts"),
    [("one-way-link", ["1", "2"], {0, 1, 2}), ("silent-node", ["1"], {-1, 0, 1, 2})],
)
def test_partitions_from_a_hidden_fault_are_shown_only_after_it_is_revealed(
    fault: str, where: list[str], parts: set[int]
) -> None:
    run = play(scenario({"kind": "line", "n": 6}, []), 30.0)
    run.command({"do": "fail-link", "link": ["3", "4"]})
    before = shown(run)
    run.command({"do": "plant", "fault": fault, "where": where})
    assert shown(run).columns["part"] == [0, 0, 0, 0, 1, 1]
    assert shown(run).positions == before.positions
    assert all(before.positions)
    run.command({"do": "guess", "where": []})
    assert set(shown(run).columns["part"]) == parts

"""Tests that the lesson measure `healing` counts from the latest change."""

import pytest

from backend.lessons.measures import Moment, measure
from tests.engine.support import play, scenario, subscribe


def test_healing_counts_from_a_subscription_that_joins_the_episode_of_a_fault():
    events = [subscribe("0"), {"t": 12, "do": "fail-node", "node": "2"}, subscribe("1", t=13)]
    run = play(scenario({"kind": "line", "n": 3}, events, 30))
    last_wrong = max(k for k, (_, wrong) in enumerate(run.samples) if any(wrong))
    assert run.recoveries.last.t == 12
    assert measure("healing", Moment(run, 0, 0, {})) == pytest.approx(run.samples[last_wrong + 1][0] - 13)

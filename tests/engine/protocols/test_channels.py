"""Tests that channels are independent of each other, in every protocol with publications."""

import pytest

from engine.registry import BUILT_IN
from tests.engine.support import document_of, play, publish, reached, subscribe


@pytest.mark.parametrize("name", [name for name, spec in BUILT_IN.items() if spec.services])
def test_subscribing_to_one_channel_does_not_disturb_deliveries_on_another_channel(name):
    """The publications follow so closely that no periodic repair can hide a lost route."""
    t = BUILT_IN[name].promised.settle_s
    events = [subscribe("2", "old"), subscribe("1", "new", t)]
    events += [publish("0", t + delay_s, "old") for delay_s in (0.05, 0.1)]
    assert reached(play(document_of(name, {"kind": "line", "n": 3}, events, t + 3))) == [["2"], ["2"]]

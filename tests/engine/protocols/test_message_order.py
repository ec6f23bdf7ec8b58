"""Tests that SF and the token ring fail on links that reorder messages, and declare that they need FIFO links."""

import pytest

from engine.core.promises import Assumption
from engine.registry import protocol
from tests.engine.protocols.test_token_ring import holders
from tests.engine.support import play, reached, schedule

RADIO = {True: {"radio": {"kind": "ideal"}}, False: {}}
"""By whether messages keep their order. The documents have radios that reorder them."""


@pytest.mark.parametrize(("in_order", "receivers"), [(True, ["B"]), (False, [])])
def test_in_sf_an_unsubscription_that_arrives_out_of_order_cancels_a_newer_subscription(in_order, receivers):
    assert reached(play(schedule("sf-reordered-unsub", **RADIO[in_order]))) == [receivers]
    assert Assumption.FIFO in protocol("sf").promised.assumptions


@pytest.mark.slow
@pytest.mark.parametrize("name", ["psvr", "psvr2", "ringps", "shen", "single-tree", "source-trees", "sb"])
def test_protocols_that_repeat_their_state_recover_from_a_reordered_unsubscription(name):
    assert reached(play(schedule("sf-reordered-unsub", protocol={"name": name}))) == [["B"]]
    assert not protocol(name).promised.assumptions


@pytest.mark.slow
@pytest.mark.parametrize("in_order", [True, False])
def test_reordered_messages_create_a_second_token_in_the_token_ring(in_order):
    run, counts = play(schedule("token-ring-two-tokens", **RADIO[in_order]), 100), set()
    for step in range(200):
        run.advance(100 + step / 4)
        counts.update(holders(run))
    assert (counts == {1}) == in_order
    assert Assumption.FIFO in protocol("token-ring").promised.assumptions

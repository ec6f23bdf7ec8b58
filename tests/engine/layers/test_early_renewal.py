"""Tests early renewal in PSVR and RingPS."""

import pytest

from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, publish, reached, subscribe

RING = {"kind": "ring", "n": 6}
LEASES = {"root": "0", "lease_s": 500, "forget_s": 1200}


def simulated(name, events, until, **params):
    """Simulate the protocol `name` on a ring of six nodes with very long leases until this time, and return the run."""
    run = Run(load_scenario(document_of(name, RING, events, until, params=LEASES | params)), judged=False)
    run.advance(until)
    return run


@pytest.mark.parametrize("name", ["psvr", "ringps"])
def test_early_renewal_spreads_a_subscription_made_before_the_ring_existed_within_25_seconds(name):
    """The subscription comes before the ring exists, so without early renewal no table learns of it."""
    tables = [
        simulated(name, [subscribe("3")], 25, early_renewals=count).simulation.state().pubsub.ns[0][0]
        for count in (0, 3)
    ]
    assert [max(table) >= 0 for table in tables] == [False, True]


def test_psvr_delivers_soon_after_a_ring_change_only_with_early_subscription_renewal():
    events = [subscribe("4", t=15), {"t": 16, "do": "fail-node", "node": "5"}, publish("1", 40)]
    assert reached(simulated("psvr", events, 41)) == [[]]
    assert reached(simulated("psvr", events, 41, early_renewals=3)) == [["4"]]


@pytest.mark.parametrize("name", ["psvr", "ringps"])
def test_early_subscription_renewal_sends_no_extra_message_on_a_stable_ring(name):
    usual, early = (simulated(name, [subscribe("3", t=20)], 30, early_renewals=count) for count in (0, 3))
    assert usual.counts["SUB"] > 0
    assert early.digest == usual.digest

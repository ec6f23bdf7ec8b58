"""Tests that PSVR's lease can follow from the length of the ring, which is 2(n - 1) (PSVR §4.3)."""

from itertools import pairwise

import pytest

from engine.core.trace import SEND
from engine.protocols.psvr import Sub, table, update_next
from tests.engine.support import FakeNet, converge, play, publish, scenario, stack, subscribe

PARAMS = {"lease_s": 1.0, "forget_s": 2.5, "lease_per_position_s": 0.5}


def line(n, events=(), **params):
    """Simulate 40 s of a line of n nodes in which node 0 subscribes, and return the run."""
    document = scenario({"kind": "line", "n": n}, [subscribe("0"), *events], 40, params=PARAMS | params)
    return play(document, trace="SUB")


def assert_renews_every(run, lease_s):
    """Simulate five more leases, and check that node 0 renews its subscription about every `lease_s` seconds."""
    run.drain()
    run.advance(run.now + 5 * lease_s)
    times = [r[1] for r in run.drain() if r[0] == SEND and r[4] == 0 and isinstance(r[7], Sub)]
    assert [b - a for a, b in pairwise(times[:4])] == pytest.approx([lease_s] * 3, rel=0.1)  # timers jitter


@pytest.mark.slow
@pytest.mark.parametrize(
    ("n", "per_position_s", "lease_s"), [(7, 0.0, 1), (7, 0.01, 1), (3, 0.5, 2), (7, 0.5, 6), (7, 0.3, 4)]
)
def test_psvrs_subscription_renewal_period_is_proportional_to_the_ring_length(n, per_position_s, lease_s):
    run = line(n, lease_per_position_s=per_position_s)
    assert_renews_every(run, lease_s)
    assert not any(any(wrong) for t, wrong in run.samples if t > 40), "a live subscriber was forgotten"


def test_psvrs_subscription_renewal_period_adapts_when_the_ring_shrinks_and_grows():
    run = line(7)
    for do, lease_s in (("fail-node", 2), ("restore-node", 6)):
        run.command({"do": do, "node": "3"})
        converge(run, 60)
        assert_renews_every(run, lease_s)


def test_psvrs_routing_entries_expire_later_in_proportion_to_the_renewal_period():
    leaves = {"t": 40, "do": "unsubscribe", "node": "0", "channel": "c"}
    run = line(7, [subscribe("0", "renews all", t=40), leaves, publish("6", 54), publish("6", 57)])
    run.advance(58)
    assert [p.messages for p in run.publications] == [6, 0]  # 6 times 2.5 s after the last renewal
    assert "15 s" in table(run.simulation.state(), 6, 0, run.now)["note"]


@pytest.mark.parametrize(("now", "candidate"), [(5.9, -1), (6.1, 8)])
def test_a_psvr_routing_entry_stores_a_replacement_subscriber_only_after_its_lease_expires(now, candidate):
    st = stack(list(pairwise(range(7))), 7, **PARAMS)
    st.ring.length[0], st.ring.size[0], st.ring.pos[0][0], st.pubsub.ns[0][0][0] = 12, 1, 0, 4
    update_next(st, FakeNet(now), 0, 0, 8)
    assert st.pubsub.spare[0][0][0] == candidate


def test_psvr_recovers_from_corruption_when_its_lease_scales_with_the_ring_length():
    run = line(7)
    for _ in range(3):
        run.command({"do": "corrupt", "node": "*", "layer": "*"})
        converge(run, 90)
        run.command(publish("6", run.now))
        run.advance(run.now + 1)
    assert [(set(p.delivered), p.duplicates) for p in run.publications] == [({0}, 0)] * 3

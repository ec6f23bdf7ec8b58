"""Tests that RB's messages take as few hops as Chord predicts, and that the circle closes over failed peers."""

from bisect import bisect_left
from functools import partial
from math import log2
from typing import Any

import pytest

from engine.core.declare import NONE
from engine.layers.chord import BITS, SIZE, id_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import SHORT_LEASES, converge, document_of, messages_of, subscribe

LATTICE = {"kind": "zones", "Z": 4}
FILTER = {"room": "3", "temp": [20, 30]}
EVENT = {"room": "3", "temp": 24, "tags": ["fire", "east"]}


def begin(topology: dict[str, Any], events: list[dict[str, Any]], seed: int = 1, **params: Any) -> Run:
    """Return a new run of RB with short leases, at time 0."""
    document = document_of("rb", topology, events, 300, seed=seed, params=SHORT_LEASES | params)
    return Run(load_scenario(document))


sent = partial(messages_of, ("SUB", "PUB", "NOTE"))


def publish_from_everywhere(run: Run, **about: Any) -> None:
    """Every peer publishes; each publication must arrive exactly once."""
    peers = run.network.ids
    sent(run, *({"do": "publish", "node": name, **about} for name in peers))
    for p in run.publications[-len(peers) :]:
        assert p.delivered.keys() == p.expected
        assert p.duplicates == 0


def right_fingers(peers: list[int]) -> dict[int, list[int]]:
    """Return each peer's correct fingers: for every k, the first peer from its id + 2^k on."""
    order = sorted(peers, key=id_of)
    ids = [id_of(v) for v in order]
    return {
        v: [order[bisect_left(ids, (id_of(v) + (1 << k)) % SIZE) % len(ids)] for k in range(BITS)]
        for v in peers
    }


# --- costs


def test_chord_ids_of_20000_nodes_are_distinct_and_in_range() -> None:
    ids = [id_of(v) for v in range(20_000)]
    assert len(set(ids)) == len(ids)
    assert 0 <= min(ids) < max(ids) < SIZE


@pytest.mark.long
def test_a_subscription_takes_about_half_of_log2_n_plus_one_hops() -> None:
    """½·log₂ N + 1 is an upper approximation; the reference has 1,700 messages for 450 subscriptions of 64 peers."""
    run = begin({"kind": "zones", "Z": 8}, [], lease_s=100.0, forget_s=300.0, records=500)
    converge(run, 30.0)
    topics = [{"node": run.network.ids[k % 64], "channel": f"t{k}"} for k in range(450)]
    hops = sent(run, *({"do": "subscribe", **topic} for topic in topics))["SUB"] / 450
    assert hops == pytest.approx(1700 / 450, rel=0.05)
    assert hops < log2(64) / 2 + 1


def test_a_filter_is_registered_once_per_attribute_but_a_matching_event_notifies_once() -> None:
    run = begin(LATTICE, [], lease_s=100.0, forget_s=300.0)
    converge(run, 30.0)
    alone = [
        sent(run, {"do": "subscribe", "node": "r1-2", "content": {name: FILTER[name]}}) for name in FILTER
    ]
    run.command({"do": "unsubscribe", "node": "r1-2", "content": {"room": "3"}})
    run.command({"do": "unsubscribe", "node": "r1-2", "content": {"temp": [20, 30]}})
    run.advance(run.now + 1.0)
    both = sent(run, {"do": "subscribe", "node": "r1-2", "content": FILTER})
    assert both["SUB"] == sum(one["SUB"] for one in alone) > 0
    found = sent(run, {"do": "publish", "node": "r3-0", "content": EVENT})
    assert found["PUB"] > 3
    assert found["NOTE"] == 1
    assert run.publications[-1].delivered.keys() == run.publications[-1].expected


@pytest.mark.slow
@pytest.mark.parametrize("delivery", ["direct", "tree"])
def test_each_subscriber_gets_one_notification_with_direct_and_with_tree_delivery(delivery: str) -> None:
    events = [subscribe(f"r{x}-{y}", t=12.0) for x in range(4) for y in range(4)]
    run = begin(LATTICE, events, delivery=delivery)
    run.advance(13.0)
    converge(run, 30.0)
    notes = sent(run, {"do": "publish", "node": "r0-0", "channel": "c"})["NOTE"]
    assert notes == 15, "all but the rendezvous: each gets one message, or passes on what it got"
    publish_from_everywhere(run, channel="c")


# --- healing


def test_chord_repairs_its_fingers_and_delivers_again_after_peers_fail() -> None:
    run = begin(LATTICE, [subscribe("r0-1"), subscribe("r3-3")])
    converge(run, 30.0)
    for node in ("r1-1", "r2-1", "r3-0", "r2-3"):
        run.command({"do": "fail-node", "node": node})
    converge(run, 60.0)
    working = [v for v, alive in enumerate(run.simulation.sim.alive) if alive]
    fingers = run.simulation.sim.st.chord.finger
    assert {v: fingers[v] for v in working} == right_fingers(working)
    sent(run, {"do": "publish", "node": "r0-0", "channel": "c"})
    assert len(run.publications[-1].delivered) == 2


def test_the_last_surviving_chord_peer_drops_all_fingers_to_failed_peers() -> None:
    run = begin({"kind": "line", "n": 6}, [])
    for node in "01234":
        run.command({"do": "fail-node", "node": node})
    # Peer 2 is farther away than 3, so neither replaces the other in all fingers.
    chord = run.simulation.sim.st.chord
    chord.finger[5][:], chord.predecessor[5] = [3] * 28 + [2, 3, 3, 3], NONE
    converge(run, 60.0)

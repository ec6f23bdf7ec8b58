"""Tests that forwarded messages do not multiply, whatever the nodes' memory holds.

The rules run here without timers, so no repair ends a storm. Values are small, and therefore often agree with each other.
"""

import json
from collections import Counter, deque
from itertools import combinations
from math import ceil
from random import Random

import pytest

from engine.core.declare import NONE, Input, fields
from engine.layers import storm_limits
from engine.layers.application import Publish
from engine.protocols import psvr
from engine.registry import protocol
from tests.engine.support import (
    FakeNet,
    document_of,
    long_unless,
    play,
    publish,
    reached,
    schedule,
    stack,
    subscribe,
)


def scrambled(r, spec, n):
    """Return a random state of a dense network in which messages travel far, and the function that draws its values."""
    links = [x for x in combinations(range(n), 2) if x[1] == x[0] + 1 or r.random() < 0.8]
    st = stack(links, n, spec)

    def value(kind, v):
        """Draw a small random value of this kind for node v."""
        if kind.name == "seconds":
            return r.choice((-5.0, 0.0, 5.0))
        if kind.name == "flag":
            return int(r.random() < 0.9)
        top = st.hood.degree[v] - 1 if kind.name == "slot" else min(kind.top(st.env), 2 * n)
        return r.randint(kind.lo, min(top, 2) if kind.name == "hops" else top)

    def like(old, kind, v):
        """Return random values in the shape of `old`, which may be nested lists."""
        return [like(x, kind, v) for x in old] if isinstance(old, list) else value(kind, v)

    for layer in spec.layers[1:]:
        for field in fields(layer.state):
            column = getattr(getattr(st, layer.key), field.name)
            for v in range(n if not isinstance(field.kind, Input) else 0):
                column[v] = like(column[v], field.kind, v)
    return st, value


def caused(r, spec, st, v, j, first, most):
    """Handle the message `first` and all messages that it causes, in random order. Return their counts by type."""
    handlers = {kind: rule for layer in spec.layers for kind, rule in layer.on.items()}
    waiting, sent = deque([(v, j, first)]), Counter()
    while waiting and sent.total() <= most:
        waiting.rotate(r.randrange(len(waiting)))
        v, j, m = waiting.popleft()
        net = FakeNet()
        handlers[type(m)](st, net, v, j, m)
        for _, *slot, m in net.sent:
            if isinstance(m, tuple):  # no delivery
                sent[type(m).__name__] += 1
                for w in [st.hood.peer[v][slot[0]]] if slot else st.hood.peer[v]:
                    waiting.append((w, st.hood.peer[w].index(v), m))
    return sent


def agree_on_positions(st, n, same_length):
    """Tell all nodes their neighbours' scrambled positions, so that each PUB is for a position that its receiver has."""
    for v in range(n):
        st.ring.size[v] = st.hood.degree[v]
        if same_length:
            st.ring.length[v] = 2 * n - 2
        for j, w in enumerate(st.hood.peer[v]):
            st.ring.near_size[v][j] = st.hood.degree[w]
            st.ring.near[v][j][: st.hood.degree[w]] = st.ring.pos[w]


@pytest.mark.slow
@pytest.mark.parametrize("states", [150, pytest.param(3000, marks=pytest.mark.long)])
@pytest.mark.parametrize("name", ["psvr", long_unless(False, "psvr2"), long_unless(False, "ringps")])
def test_each_copy_of_a_publication_causes_at_most_2n_messages_on_a_corrupt_ring_of_n_nodes(name, states):
    spec, longest = protocol(name), 0
    (pub,) = (m.type for m in spec.messages if m.name == "PUB")
    for seed in range(states):
        r = Random(seed)
        n = r.randint(3, 8)
        st, value = scrambled(r, spec, n)
        if seed % 3:
            agree_on_positions(st, n, same_length=seed % 3 == 1)
        free = 0 if name == "ringps" else storm_limits.FREE_COPIES * n  # no timer gives nodes new ones
        for v in range(n):
            corrupted = pub(*(value(field.kind, v) for field in fields(pub)))
            if seed % 2:
                corrupted = corrupted._replace(goal=st.ring.pos[v][0], publication=200 + v)
            for j, first, starts in ((NONE, Publish(0, 100 + v), st.hood.degree[v]), (0, corrupted, 1)):
                sent = caused(r, spec, st, v, j, first, 2 * n * (starts + free) + n)
                free -= max(0, ceil(sent["Pub"] / (2 * n)) - starts)
                assert free >= 0, seed
                assert sent["Flood"] <= n, seed
                longest = max(longest, sent["Pub"])
    assert longest >= 4, "the states should let publications travel"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["shen", "single-tree", "source-trees"])
def test_on_any_tree_a_publication_crosses_a_link_at_most_once_each_way(name):
    spec, longest = protocol(name), 0
    for seed in range(100):
        r = Random(seed)
        n = r.randint(3, 10)
        st, _ = scrambled(r, spec, n)
        most = sum(st.hood.degree) + st.hood.degree[0]
        sent = caused(r, spec, st, 0, NONE, Publish(0, 100), most)["Pub"]
        assert sent <= most, seed
        longest = max(longest, sent)
    assert longest >= 10


def complete(name, n, events, duration_s, **params):
    """Return a scenario on a complete graph whose nodes all take each other for their children from 30 s on."""
    ids = [str(v) for v in range(n)]
    topology = {"kind": "explicit", "nodes": [{"id": x} for x in ids], "links": list(combinations(ids, 2))}
    wrong = {"child": 1, "parent": NONE, "dist": 0, "heard": 1}
    faults = [corrupt("tree", field, value) for field, value in wrong.items()]
    events = sorted(faults + events, key=lambda event: event["t"])
    return json.loads(json.dumps(document_of(name, topology, events, duration_s, params=params)))


def corrupt(layer, field, value=None):
    """Return the command that corrupts this field of all nodes at 30 s."""
    given = {} if value is None else {"value": value}
    return {"t": 30, "do": "corrupt", "node": "*", "layer": layer, "field": field, **given}


def sent_after_the_fault(document, message):
    """Simulate the scenario, and return how many messages of this type are sent from the fault at 30 s on."""
    run = play(document, 29.99)
    before = run.counts[message]
    assert run.advance(document["duration_s"], 200_000)
    return run.counts[message] - before


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "fault", "params", "message"),
    [
        ("shen", corrupt("pubsub", "behind", 1), {}, "PUB"),
        ("single-tree", corrupt("pubsub", "behind", 1), {}, "PUB"),
        ("sf", corrupt("filters", "towards"), {}, "PUB"),
        ("brokers", corrupt("filters", "towards"), {}, "PUB"),
        ("brokers", corrupt("filters", "towards"), {"advertisements": 1}, "FLOOD"),
    ],
)
def test_publications_do_not_multiply_in_a_tree_full_of_cycles(name, fault, params, message):
    n, count = 8, storm_limits.RECENT
    events = [*(subscribe(str(v), t=10) for v in range(n)), fault, *(publish("0", 30) for _ in range(count))]
    sent = sent_after_the_fault(complete(name, n, events, 31, **params), message)
    assert count * n < sent <= count * n * n


@pytest.mark.parametrize("number", [1, 7, 8, 9, 16])
def test_alternating_injected_and_real_publications_are_each_forwarded_a_limited_number_of_times(number):
    handled = [NONE] * storm_limits.RECENT
    forwarded = Counter(x for x in [0, number] * 20 if not storm_limits.is_repeated(handled, x))
    assert forwarded == {0: 7, number: 1}


@pytest.mark.slow
@pytest.mark.parametrize(("injected", "forwarded"), [(2, 2), (7, 7), (12, 7)])
@pytest.mark.parametrize("name", ["shen", "single-tree", "sf", "brokers"])
def test_identical_injected_publications_are_forwarded_up_to_seven_times(name, injected, forwarded):
    inject = {"t": 30, "do": "inject", "from": "0", "to": "1", "message": "PUB"}
    events = [subscribe("3", t=15), publish("2", 25), *[inject] * injected]
    run = play(document_of(name, {"kind": "line", "n": 4}, events, 31))
    assert run.counts["PUB"] == 1 + 2 * forwarded


@pytest.mark.slow
@pytest.mark.parametrize("name", ["psvr", "shen"])
def test_subscription_messages_do_not_multiply_in_a_corrupt_tree_with_cycles(name):
    n = 5
    document = complete(name, n, [subscribe("0", t=30), publish("1", 60)], 61)
    assert 100 < sent_after_the_fault(document, "SUB") < 2500
    assert reached(play(document)) == [["0"]]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["psvr", "shen"])
def test_the_rate_limit_drops_nothing_if_all_nodes_subscribe_to_all_channels_at_once(name):
    n, channels = 6, 32
    ids = "ABCDEF"
    star = {"kind": "explicit", "nodes": [{"id": x} for x in ids], "links": [["A", x] for x in ids[1:]]}
    events = [subscribe(x, f"c{c}", 20) for x in ids[1:] for c in range(channels)]
    run = play(document_of(name, star, events, 20.1, params={"channels": channels}))
    assert run.counts["SUB"] >= 2 * (n - 1) * channels


def test_a_corrupted_counter_does_not_disable_the_rate_limit_on_forwarded_subscriptions():
    st, net = stack([(0, 1), (0, 2)], 3), FakeNet()
    st.tree.child[0][:], st.tree.heard[0][:] = [1, 1], [1, 1]
    st.pubsub.relayed[0][0] = 10**9
    for _ in range(1000):
        psvr.on_sub(st, net, 0, 0, psvr.Sub(NONE, 0, 1, 1, (1,)))
    assert 3 * 2 < len(net.sent) < 100
    psvr.clean(st, net, 0)
    net.sent.clear()
    psvr.on_sub(st, net, 0, 0, psvr.Sub(NONE, 0, 1, 1, (1,)))
    assert len(net.sent) == 1


@pytest.mark.parametrize(
    ("name", "layer"), [("shen", "pubsub"), ("single-tree", "pubsub"), ("brokers", "filters")]
)
def test_a_corrupted_table_of_forwarded_publications_does_not_block_a_later_publication(name, layer):
    events = [subscribe("0"), corrupt(layer, "handled", 1), publish("2", 33)]
    assert reached(play(document_of(name, {"kind": "line", "n": 3}, events, 34))) == [["0"]]


def test_a_corrupted_unsubscription_does_not_block_a_later_subscription_in_sb():
    wrong = {"ended_who": 0, "ended_filter": 0, "ended_towards": NONE, "ended_heard": 100}
    events = [corrupt("filters", field, value) for field, value in wrong.items()]
    events += [subscribe("0", t=100), publish("1", 101)]
    assert reached(play(document_of("sb", {"kind": "line", "n": 2}, events, 102))) == [["0"]]


def test_a_publication_on_a_corrupted_ring_causes_a_few_messages_instead_of_a_storm():
    run = play(schedule("psvr-publication-storm"))
    assert 0 < run.counts["PUB"] <= 2 * 7
    assert list(run.overflows()) == ["free_copies"]


def test_a_node_forwards_at_most_two_copies_per_period_that_lie_outside_their_ring_interval():
    st, net = stack([(0, 1)], 4), FakeNet()
    st.ring.length[0], st.ring.size[0], st.ring.pos[0][0] = 6, 1, 3
    st.ring.near_size[0][0], st.ring.near[0][0][0], st.pubsub.ns[0][0][0] = 1, 4, 4
    within, beyond = (
        psvr.Pub(2, 3, 5, 0, 1, 1),
        psvr.Pub(4, 3, 5, 0, 2, 1),
    )  # position 3 is not between 4 and 5
    for m in 5 * [within, beyond]:
        psvr.on_pub(st, net, 0, 0, m)
    assert Counter(m.publication for _, _, m in net.sent) == {1: 5, 2: 2}
    assert st.pubsub.copy_overflows[0] == 3
    psvr.clean(st, net, 0)
    psvr.on_pub(st, net, 0, 0, beyond)
    assert Counter(m.publication for _, _, m in net.sent) == {1: 5, 2: 3}

"""Tests the protocols that bring every subscription to every node: `sf` and `brokers` over the tree, `sb` by flooding."""

from collections.abc import Iterator
from itertools import pairwise
from random import Random
from typing import Any

import networkx as nx
import pytest

from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.support import document_of, legitimate, long_unless, play, publish, subscribe

LEASES = {"lease_s": 3.0, "forget_s": 8.0}
ONCE: dict[str, dict[str, Any]] = {
    "sf": {},
    "brokers": {"lease_s": 600, "forget_s": 2000},
    "sb": {"renewal": "never"},
}
"""Parameters with which, as a rule, subscriptions are not renewed during a test."""
SETTLED = 15.0  # s
GEOMETRIC: dict[str, Any] = {"kind": "geometric", "n": 20, "mean_degree": 5}


def document(
    name: str, topology: dict[str, Any], events: list[dict[str, Any]], duration: float = 30.0, **more: Any
) -> dict[str, Any]:
    """A scenario document for one of the protocols."""
    return document_of(name, topology, events, duration, params=more.pop("params", ONCE[name]), **more)


def messages(run: Run) -> dict[str, int]:
    """Return the number of messages sent, by message type."""
    found: dict[str, int] = run_report(run)["messages"]
    return found


def tree(run: Run) -> Any:
    """The spanning tree that the nodes have built."""
    st = run.simulation.sim.st
    parents = enumerate(st.tree.parent)
    return nx.Graph([(v, st.hood.peer[v][j]) for v, j in parents if j >= 0])


def way(run: Run, v: int, who: int) -> Iterator[int]:
    """Yield the nodes on the reverse path from v to a subscriber, following the records of `sb`."""
    st = run.simulation.sim.st
    while v != who:
        yield v
        v = st.hood.peer[v][st.filters.towards[v][st.filters.who[v].index(who)]]
    yield who


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("name", ["sf", "brokers"])
def test_a_publication_uses_only_the_subtree_that_spans_its_publisher_and_subscribers(
    name: str, seed: int
) -> None:
    r = Random(seed)
    subscribers = r.sample(range(20), r.randint(1, 6))
    publisher = r.randrange(20)
    events = [subscribe(str(v), t=SETTLED) for v in subscribers] + [publish(str(publisher), 25.0)]
    run = play(document(name, GEOMETRIC, events, seed=seed))
    ways = (nx.shortest_path(tree(run), publisher, v) for v in subscribers)
    assert messages(run)["PUB"] == len({frozenset(link) for nodes in ways for link in pairwise(nodes)})
    assert messages(run)["SUB"] == 19 * len(subscribers)
    assert run.publications[0].delivered.keys() == set(subscribers) - {publisher}
    assert legitimate(run)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_with_filter_covering_a_subscription_crosses_a_link_once_per_side_that_has_subscribers(
    seed: int,
) -> None:
    r = Random(seed)
    subscribers = r.sample(range(20), 5)
    events = [subscribe(str(v), t=SETTLED + k / 10) for k, v in enumerate(subscribers)]
    run = play(document("sf", GEOMETRIC, events, params={"covering": 1}, seed=seed))
    graph, expected = tree(run), 0
    for link in graph.edges:
        rest = nx.restricted_view(graph, [], [link])
        expected += sum(not nx.node_connected_component(rest, end).isdisjoint(subscribers) for end in link)
    assert messages(run)["SUB"] == expected
    assert legitimate(run)
    for k, v in enumerate(subscribers):
        run.command({"do": "unsubscribe", "node": str(v), "channel": "c"})
        run.advance(31.0 + k)
        assert legitimate(run), "the filters that are left have lost their way"
    assert messages(run)["UNSUB"] == expected
    assert not any(run.simulation.sim.st.filters.held)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [long_unless(x < 2, x) for x in range(6)])
def test_filter_covering_saves_messages_and_loses_no_delivery_as_overlapping_filters_are_removed(
    seed: int,
) -> None:
    r = Random(seed)
    wanted = ["a/#", "a/+", "a/b", "a/+/#", "a/b/#"]
    asked = [(str(v), name) for v in r.sample(range(20), 5) for name in r.sample(wanted, 2)]
    events = [subscribe(v, name, t=SETTLED + k / 10) for k, (v, name) in enumerate(asked)]
    sent = {}
    for covering in (0, 1):
        run = play(document("sf", GEOMETRIC, events, params={"covering": covering}, seed=seed))
        sent[covering] = messages(run)["SUB"]
        r.shuffle(asked)
        for v, name in asked:
            assert legitimate(run)
            topic = r.choice(["a", "a/b", "a/b/c"])
            run.command({"do": "publish", "node": str(r.randrange(20)), "channel": topic})
            run.advance(run.now + 0.5)
            run.command({"do": "unsubscribe", "node": v, "channel": name})
            run.advance(run.now + 0.5)
        assert not any(run.simulation.sim.st.filters.held)
        assert all((p.missing(), p.duplicates) == (set(), 0) for p in run.publications)
    assert sent[1] < sent[0]


@pytest.mark.parametrize(("flood", "sent"), [("broadcast", 6 * 6), ("links", (3 * 6 - 1) * (6 - 1))])
def test_flooding_a_subscription_on_a_grid_sends_the_predicted_number_of_messages(
    flood: str, sent: int
) -> None:
    params = {**ONCE["sb"], "flood": flood}
    run = play(document("sb", {"kind": "zones", "Z": 6}, [subscribe("r2-1", t=10.0)], 12.0, params=params))
    assert messages(run)["SUB"] == sent
    assert legitimate(run)
    run.command({"do": "unsubscribe", "node": "r2-1", "channel": "c"})
    run.advance(14.0)
    assert messages(run)["UNSUB"] == sent
    assert legitimate(run)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_sb_sends_an_event_once_over_each_link_of_the_paths_to_its_subscribers(seed: int) -> None:
    r = Random(seed)
    subscribers, publisher = r.sample(range(20), 5), r.randrange(20)
    events = [subscribe(str(v), t=SETTLED) for v in subscribers] + [publish(str(publisher), 25.0)]
    run = play(document("sb", GEOMETRIC, events, seed=seed))
    ways = (way(run, publisher, v) for v in subscribers)
    assert messages(run)["CBR"] == len({link for nodes in ways for link in pairwise(nodes)})
    assert run.publications[0].delivered.keys() == set(subscribers) - {publisher}


@pytest.mark.slow
@pytest.mark.parametrize("covering", [0, 1])
@pytest.mark.parametrize("topology", [{"kind": "line", "n": 3}, {"kind": "line", "n": 40}, GEOMETRIC])
def test_a_subscription_made_before_the_spanning_tree_exists_is_sent_once_over_each_tree_link(
    topology, covering
):
    ended = [subscribe("1", t=0.5), {"t": 1, "do": "unsubscribe", "node": "1", "channel": "c"}]
    events = [subscribe("2"), *ended, publish("0", 30)]
    run = play(document("sf", topology, events, 36, params={"covering": covering}))
    assert run.publications[0].delivered.keys() == {2}
    assert (run.counts["SUB"], run.counts["UNSUB"]) == (topology["n"] - 1, 0)
    assert legitimate(run)


@pytest.mark.slow
def test_subscriptions_made_while_the_tree_forms_survive_snapshots_and_replay_in_both_engines():
    run = play(document("sf", GEOMETRIC, [publish("19", 20)]), 0)
    for v in range(16):
        run.command({"do": "subscribe", "node": str(v), "channel": "c"})
        run.advance(run.now + 0.7)
        run = Run.resume(run.snapshot())
    run.advance(21)
    assert run.publications[0].delivered.keys() == set(range(16))
    for engine in ("interpreted", "compiled"):
        again = Run(run.scenario, engine=engine, judged=False)
        again.advance(21)
        assert again.digest == run.digest


def test_sf_sends_subscriptions_eventually_even_if_no_tree_spans_the_network():
    events = [subscribe("0"), publish("1", 79)]
    run = play(document("sf", {"kind": "line", "n": 4}, events, 80, params={"root": "0", "max_depth": 1}))
    assert run.publications[0].delivered.keys() == {0}


def test_a_spanning_tree_change_loses_a_subscription_unless_subscriptions_are_renewed():
    topology = {"kind": "ring", "n": 4}
    events = [subscribe("0"), {"t": 8, "do": "fail-link", "link": ["0", "1"]}, publish("1", 29)]
    run = play(document("sf", topology, events, params={"root": "0"}))
    assert run.publications[0].missing() == {0}
    assert not legitimate(run)
    assert legitimate(play(document("brokers", topology, events, params=LEASES | {"root": "0"})))


def test_the_sb_protocol_floods_each_subscribe_and_unsubscribe_request_once_on_a_ring() -> None:
    events = [subscribe("0", t=10.0), {"t": 11, "do": "unsubscribe", "node": "0", "channel": "c"}]
    run = play(document("sb", {"kind": "ring", "n": 3}, [*events, subscribe("0", t=11.0)], 12.0))
    assert legitimate(run)
    assert messages(run)["SUB"] == 2 * messages(run)["UNSUB"] == 2 * 3


@pytest.mark.parametrize("again", [False, True])
def test_subscribing_and_unsubscribing_at_the_same_time_floods_each_request_once(again):
    steps = ["subscribe", "unsubscribe"] + ["subscribe"] * again
    events = [{"t": 10, "do": do, "node": "0", "channel": f"c{k}"} for do in steps for k in range(20)]
    run = play(document("sb", {"kind": "ring", "n": 5}, events, 10.2))
    assert (run.counts["SUB"], run.counts["UNSUB"]) == (5 * 20 * (1 + again), 5 * 20)
    assert legitimate(run)

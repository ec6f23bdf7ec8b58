"""Tests Shen's routing on the tree, the repair by neighbours' tables, and the losses that they cannot repair."""

from collections.abc import Callable
from itertools import pairwise
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as some

from engine.core.declare import NONE
from engine.interpreted.simulator import Simulator
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.branches import update
from engine.layers.truth import Truth, parts
from engine.protocols.shen import (
    SHEN,
    Pub,
    Sub,
    Tables,
    exchange,
    on_pub,
    on_publish,
    on_sub,
    on_subscribe,
    on_tables,
    on_unsubscribe,
)
from engine.registry import as_tuple, parameters
from engine.run import views
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import (
    FakeNet,
    converge,
    legitimate,
    play,
    publish,
    publish_from,
    scenario,
    subscribe,
)

FEW = settings(max_examples=12, deadline=None, suppress_health_check=list(HealthCheck))


def shen(topology: dict[str, Any], events: list[dict[str, Any]], duration: float = 60.0, **more: Any) -> Any:
    """Return a scenario for Shen's protocol in which tables are exchanged every second."""
    protocol = {"name": "shen", "params": {"exchange_s": 1.0, **more.pop("params", {})}}
    return scenario(topology, events, duration, protocol=protocol, **more)


def lose(node: str, t: float | None = None) -> list[dict[str, Any]]:
    """Return the commands that erase a node's whole routing table."""
    when = {} if t is None else {"t": t}
    fields = ("own", "behind")
    return [
        {**when, "do": "corrupt", "node": node, "layer": "pubsub", "field": f, "value": 0} for f in fields
    ]


@some.composite
def networks(draw: Callable[..., Any]) -> tuple[dict[str, Any], list[str]]:
    """A random network (connected or not) and some of its nodes."""
    n = draw(some.integers(1, 24))
    degree = draw(some.sampled_from([2.5, 4, 7]))
    apart = draw(some.booleans())
    topology: dict[str, Any] = {"kind": "line", "n": n}
    if n > 8:
        topology = {"kind": "gnp", "n": n, "mean_degree": degree, "allow_disconnected": apart}
    chosen = draw(some.lists(some.integers(0, n - 1), max_size=8, unique=True))
    return topology, [str(v) for v in chosen]


# --- rules


def stack() -> Any:
    """Return the state of the line 0 – 1 – 2 with a correct tree under the root 0."""
    values = {**parameters(SHEN, {}, []), "max_depth": 3}
    sim = Simulator(SHEN, [[1], [0, 2], [1]], as_tuple(SHEN, values), root=0, channels=4)
    for v, peers in enumerate(sim.peers):
        sim.st.hood.degree[v] = len(peers)
        sim.st.hood.peer[v][:] = peers
        sim.st.hood.up[v][:] = [1] * len(peers)
        sim.st.tree.dist[v], sim.st.tree.parent[v] = v, 0 if v > 0 else NONE
        for j, w in enumerate(peers):
            sim.st.tree.heard[v][j] = w
            sim.st.tree.child[v][j] = int(w > v)
        sim.st.pubsub.awake[v] = 1
    return sim.st


def test_a_subscription_is_stored_at_each_node_and_forwarded_along_the_tree(net: FakeNet) -> None:
    st = stack()
    on_subscribe(st, net, 2, NONE, Subscribe(3))
    assert (st.pubsub.wants[2], st.pubsub.own[2]) == (8, 8)
    on_sub(st, net, 1, 1, Sub(NONE, 0, 8))
    on_sub(st, net, 1, 0, Sub(NONE, 0, 1))  # from above, down
    assert st.pubsub.behind[1] == [1, 8]
    assert net.sent == [(2, Sub(NONE, 0, 8)), (1, Sub(2, 0, 8)), (1, Sub(0, 1, 1))]
    on_sub(st, net, 2, 0, Sub(2, 0, 8))  # its own comes back
    on_sub(st, net, 2, 0, Sub(0, 1, 1))
    assert st.pubsub.behind[2] == [1]
    assert len(net.sent) == 3, "a leaf does not forward"


def test_a_routing_table_message_lists_the_channels_subscribed_on_each_side_of_its_link(net: FakeNet) -> None:
    st = stack()
    st.pubsub.wants[1] = st.pubsub.own[1] = 1
    st.pubsub.behind[1][:] = [3, 6]
    exchange(st, net, 1)
    assert net.sent == [(1, 0, Tables(mine=1 | 6, yours=3)), (1, 1, Tables(mine=1 | 3, yours=6))]


def test_a_node_restores_its_own_lost_subscription_from_a_neighbour_only_if_it_still_subscribes(
    net: FakeNet,
) -> None:
    st = stack()
    st.pubsub.behind[1][:] = [0, 8]
    on_tables(st, net, 1, 1, Tables(0, 0))
    assert net.sent == [(1, 1, Tables(0, 8))]
    assert st.pubsub.behind[1] == [0, 0]
    st.pubsub.wants[2] = 8
    on_tables(st, net, 2, 0, Tables(0, 8))
    assert st.pubsub.own[2] == 8
    st.pubsub.wants[2] = 0
    st.pubsub.own[2] = 0
    on_tables(st, net, 2, 0, Tables(0, 8))
    assert st.pubsub.own[2] == 0, "who does not subscribe is not to be talked into it"


def test_a_nodes_own_table_entry_drops_stale_channels_but_regains_lost_channels_only_at_boot(
    net: FakeNet,
) -> None:
    st = stack()
    st.pubsub.wants[1], st.pubsub.own[1] = 0b011, 0b110
    exchange(st, net, 1)
    assert st.pubsub.own[1] == 0b010
    st.pubsub.awake[1] = 0  # as after power-on
    exchange(st, net, 1)
    assert (st.pubsub.own[1], st.pubsub.awake[1]) == (0b011, 1)


def test_entries_for_neighbours_outside_the_tree_are_not_updated_and_get_cleared(net: FakeNet) -> None:
    st = stack()
    st.pubsub.behind[1][:] = [1, 1]
    st.tree.child[1][1] = 0
    on_tables(st, net, 1, 1, Tables(2, 0))
    assert st.pubsub.behind[1] == [1, 1]
    exchange(st, net, 1)
    assert st.pubsub.behind[1] == [1, 0]
    assert net.sent == [(1, 0, Tables(0, 1))]


def test_a_publication_is_forwarded_to_branches_with_subscribers_but_not_to_its_sender(net: FakeNet) -> None:
    st = stack()
    st.pubsub.behind[1][:] = [1, 1]
    st.pubsub.wants[1] = 1
    on_publish(st, net, 1, NONE, Publish(0, 5))
    assert net.sent == [(1, 0, Pub(0, 5, 1)), (1, 1, Pub(0, 5, 1))]
    net.sent.clear()
    on_pub(st, net, 1, 0, Pub(0, 5, 1))
    assert net.sent == [(1, 0, 5), (1, 1, Pub(0, 5, 2))]
    net.sent.clear()
    on_pub(st, net, 1, 0, Pub(0, 5, 2))  # a copy
    on_pub(st, net, 1, 0, Pub(0, 6, 3))  # as many hops as there are nodes
    assert net.sent == [(1, 0, 6)]


def test_unsubscribing_clears_the_nodes_routing_entry_for_itself(net: FakeNet) -> None:
    st = stack()
    on_subscribe(st, net, 1, NONE, Subscribe(0))
    on_unsubscribe(st, net, 1, NONE, Unsubscribe(0))
    assert (st.pubsub.wants[1], st.pubsub.own[1]) == (0, 0)


# --- the judge


def sides(truth: Truth, wants: list[int]) -> tuple[list[int], list[int]]:
    """Return for each node the channels wanted inside its subtree and outside it, computed by a plain traversal."""
    inside, outside = [], []
    for v in range(len(wants)):
        below, todo = {v}, [v]
        while todo:
            above = todo.pop()
            fresh = [w for w, parent in enumerate(truth.parent) if parent == above]
            below.update(fresh)
            todo += fresh
        rest = set(parts(truth)[truth.part[v]]) - below if truth.parent[v] != NONE else set()
        inside.append(union(wants, below))
        outside.append(union(wants, rest))
    return inside, outside


def union(wants: list[int], nodes: set[int]) -> int:
    found = 0
    for v in nodes:
        found |= wants[v]
    return found


@pytest.mark.slow
@FEW
@given(networks(), some.integers(0, 10_000), some.lists(some.integers(0, 15), min_size=24, max_size=24))
def test_the_ground_truth_lists_the_channels_wanted_inside_and_outside_each_subtree(
    network: tuple[dict[str, Any], list[str]], seed: int, wants: list[int]
) -> None:
    run = Run(load_scenario(shen(network[0], [], seed=seed)))
    n = run.simulation.sim.n
    truth, st = run.simulation.truth(), run.simulation.sim.st
    st.pubsub.wants[:] = wants[:n]
    assert update(st, truth)
    assert (truth.pubsub.inside, truth.pubsub.outside) == sides(truth, wants[:n])
    assert not update(st, truth), "nothing has changed"


# --- whole networks


def test_in_the_psvr_papers_figure_5_shen_sends_four_messages_along_the_tree() -> None:
    events = [subscribe("a"), subscribe("b"), publish("d", 60)]
    run = play(shen({"kind": "builtin", "name": "psvr-fig5"}, events, 61, params={"root": "r"}))
    ids = run.network.ids
    sends = [(ids[a], ids[b], m.hops) for _, a, b, m in run.publications[0].sends]
    assert sorted(sends) == [("c", "a", 3), ("d", "b", 1), ("d", "e", 1), ("e", "c", 2)]
    assert run.publications[0].delivered.keys() == run.publications[0].expected
    tables = {x: views.inspect(run.simulation, v, "c")["table"]["rows"] for v, x in enumerate(ids)}
    assert [row["cells"] for row in tables["e"]] == [["r", "no"], ["c", "yes"], ["d", "yes"]]
    assert [row["in_use"] for row in tables["e"]] == [False, True, False]
    assert [row["cells"] for row in tables["b"]] == [["d", "yes"]]
    assert not any(row["wrong"] for rows in tables.values() for row in rows)


def subtree(truth: Truth, ends: set[int]) -> int:
    """Return the number of links in the smallest subtree that contains these nodes."""
    paths = []
    for v in ends:
        path = [v]
        while truth.parent[path[-1]] != NONE:
            path.append(truth.parent[path[-1]])
        paths.append({frozenset(link) for link in pairwise(path)})
    return len(set[frozenset[int]]().union(*paths) - paths[0].intersection(*paths[1:]))


@pytest.mark.slow
@FEW
@given(networks(), some.integers(0, 10_000))
def test_publications_use_only_the_subtree_spanning_the_subscribers_and_arrive_once(
    network: tuple[dict[str, Any], list[str]], seed: int
) -> None:
    topology, nodes = network
    run = Run(
        load_scenario(shen(topology, [subscribe(v, "xy"[k % 2]) for k, v in enumerate(nodes)], seed=seed))
    )
    converge(run, 60.0)
    publish_from(run, run.network.ids, ["x", "y"])
    truth, messages = run.simulation.truth(), run.publications
    assert [p.messages for p in messages] == [subtree(truth, {p.node, *p.expected}) for p in messages]


def test_neighbours_restore_the_erased_routing_table_of_any_single_node() -> None:
    topology = {"kind": "builtin", "name": "mesh-17"}
    ids = Run(load_scenario(shen(topology, []))).network.ids
    run = play(shen(topology, [subscribe(ids[3], "x"), subscribe(ids[9], "y")]), 20.0)
    for node in ids:
        assert legitimate(run)
        for event in lose(node):
            run.command(event)
        assert run.samples[-1][1][-1] > 0
        converge(run, 10.0)


@pytest.mark.slow
def test_a_subscription_erased_at_both_the_subscriber_and_its_neighbour_is_never_restored() -> None:
    line = {"kind": "line", "n": 5}
    losses = [event for node in ("3", "4") for event in lose(node, 20.0)]
    events = [subscribe("4"), *losses, publish("0", 19), publish("0", 290)]
    run = play(shen(line, events, 300.0, params={"root": "0"}))
    before, after = run.publications
    assert before.missing() == set()
    assert after.missing() == {4}
    # Its own entry, and four nodes towards it.
    assert run.samples[-1][1] == (0, 0, run.since[1] is not None and 5)
    run.command({"do": "subscribe", "node": "4", "channel": "c"})
    converge(run, 10.0)


@pytest.mark.slow
@FEW
@given(networks(), some.data())
def test_routing_tables_heal_after_failures_change_the_tree(
    network: tuple[dict[str, Any], list[str]], data: Any
) -> None:
    topology, nodes = network
    run = Run(load_scenario(shen(topology, [subscribe(v) for v in nodes])))
    run.advance(8.0)
    ids, links = run.network.ids, run.network.links
    for v in data.draw(some.lists(some.sampled_from(ids), max_size=3, unique=True)):
        run.command({"do": "fail-node", "node": v})
    for a, b in data.draw(some.lists(some.sampled_from(links), max_size=4, unique=True)) if links else []:
        run.command({"do": "fail-link", "link": [ids[a], ids[b]]})
    converge(run, 150.0)
    publish_from(run, [node for v, node in enumerate(ids) if run.simulation.sim.alive[v]], ["c"])


def test_a_restarted_node_restores_its_subscription() -> None:
    run = play(shen({"kind": "grid", "rows": 3, "cols": 3}, [subscribe("8")]), 15.0)
    run.command({"do": "fail-node", "node": "8"})
    run.advance(30.0)
    assert legitimate(run)
    run.command({"do": "restore-node", "node": "8"})
    converge(run, 30.0)
    assert run.simulation.sim.st.pubsub.own[8] == 1


def test_an_unsubscription_spreads_through_the_periodic_exchange_of_routing_tables() -> None:
    run = play(shen({"kind": "line", "n": 6}, [subscribe("1"), subscribe("5")], params={"root": "0"}), 20.0)
    run.command({"do": "unsubscribe", "node": "5", "channel": "c"})
    assert run.samples[-1][1][-1] > 0
    converge(run, 15.0)
    assert [row[-1] for row in run.simulation.sim.st.pubsub.behind[:2]] == [1, 0]

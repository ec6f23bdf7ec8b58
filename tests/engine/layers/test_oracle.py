"""Tests the judges' ground truth against plain definitions, and the counts of deliveries and messages."""

from typing import Any

import networkx as nx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as some

from engine.core.declare import NONE
from engine.layers.next_subscribers import find_next
from engine.layers.truth import Truth, first_closer, parts, structure
from engine.networks.network import depths
from engine.networks.random_networks import Gnp
from engine.run.report import run_report
from tests.engine.cases import differences, seen
from tests.engine.support import converge, legitimate, play, publish, rings, scenario, subscribe


def truth_of(graph: Any, root: int, most: int = 99) -> Truth:
    """Return the correct tree and ring of a NetworkX graph without failures, with at most `most` links per node."""
    peers = [sorted(graph[v]) for v in range(len(graph))]
    works = [[True] * len(row) for row in peers]
    return structure(peers, works, [True] * len(peers), root=root, most=most)


@pytest.mark.slow
@settings(deadline=None, max_examples=40)
@given(some.integers(2, 30), some.integers(0, 10_000))
def test_the_ground_truth_of_tree_and_ring_matches_their_definitions(n: int, seed: int) -> None:
    graph = nx.gnp_random_graph(n, 4 / n, seed=seed)
    truth = truth_of(graph, 0)
    assert sorted(map(sorted, parts(truth))) == sorted(map(sorted, nx.connected_components(graph)))
    for owner, nodes in zip(rings(truth), parts(truth), strict=True):
        top = 0 if 0 in nodes else min(nodes)
        hops = nx.single_source_shortest_path_length(graph, top)
        for v in nodes:
            assert truth.root[v] == top
            assert truth.dist[v] == hops[v]
            closer = [w for w in graph[v] if hops[w] == hops[v] - 1]
            assert truth.parent[v] == (min(closer) if closer else NONE)
        if len(nodes) > 1:
            assert len(owner) == 2 * (len(nodes) - 1)
            tree = {frozenset((v, truth.parent[v])) for v in nodes if v != top}
            steps = [frozenset(pair) for pair in zip(owner, owner[1:] + owner[:1], strict=True)]
            assert set(steps) == tree, "the ring walks the tree"
            assert all(steps.count(link) == 2 for link in tree), "each link once down and once up"
            assert all(
                truth.pos[v][: truth.size[v]] == [p for p, w in enumerate(owner) if w == v] for v in nodes
            )


@settings(deadline=None, max_examples=40)
@given(some.integers(2, 25), some.integers(0, 10_000), some.data())
def test_find_next_gives_the_same_next_subscriber_as_a_linear_search_along_the_ring(
    n: int, seed: int, data: Any
) -> None:
    graph = nx.random_labeled_tree(n, seed=seed)
    truth = truth_of(graph, 0)
    subscribed = data.draw(some.lists(some.booleans(), min_size=n, max_size=n))
    owner = rings(truth)[0]
    following = [NONE] * len(owner)
    find_next(truth.owner, truth.ring[0], len(owner), list(map(int, subscribed)), 0, following)
    for p, found in enumerate(following):
        walk = [(p + step) % len(owner) for step in range(1, len(owner))]
        assert found == next((q for q in walk if subscribed[owner[q]] and owner[q] != owner[p]), NONE)


@pytest.mark.parametrize("most", [1, 2, 3])
def test_the_ground_truth_gives_no_node_more_links_than_the_limit(most: int) -> None:
    graph = nx.complete_graph(7)
    truth = truth_of(graph, 0, most)
    assert max(sum(row) for row in truth.up) <= most


# Nodes 1 and 2 are equally close to the root 0, seen from node 3.
DIAMOND = {
    "kind": "explicit",
    "nodes": [{"id": str(v)} for v in range(5)],
    "links": [["0", "1"], ["0", "2"], ["1", "3"], ["2", "3"], ["3", "4"]],
}
DETOUR = [
    subscribe("1"),
    subscribe("4"),
    {"t": 10, "do": "fail-link", "link": ["1", "3"]},
    {"t": 20, "do": "restore-link", "link": ["1", "3"]},
]


@pytest.mark.parametrize(("choice", "parent"), [("first", "1"), ("sticky", "2")])
def test_with_sticky_parents_a_node_keeps_an_equally_close_parent_and_the_tree_counts_as_correct(
    choice: str, parent: str
) -> None:
    params = {"root": "0", "parent": choice}
    run = play(scenario(DIAMOND, DETOUR, params=params), 60.0)
    assert run.network.ids[run.simulation.parent(3)] == parent
    assert legitimate(run)
    for publisher in ("0", "4"):
        run.command({"do": "publish", "node": publisher, "channel": "c"})
        run.advance(run.now + 1.0)
    assert [len(p.delivered) for p in run.publications] == [2, 1]
    run.command({"do": "corrupt", "node": "3", "layer": "tree", "field": "parent", "value": 2})  # its child
    assert run.simulation.judged()[1] > 0
    converge(run, 30.0)
    assert run.network.ids[run.simulation.parent(3)] == "1", "no present parent: the first again"


@pytest.mark.slow
def test_both_engines_accept_a_tree_in_which_nodes_keep_their_equally_close_parents() -> None:
    faults = [{"t": 8, "do": "corrupt", "node": "*", "layer": "tree"}]
    for t in range(12, 36, 4):
        faults += [{"t": t, "do": "fail-node", "node": str(t)}, {"t": t + 2, "do": "restore-all"}]
    topology = {"kind": "grid", "rows": 6, "cols": 6}
    document = scenario(topology, [subscribe("3"), subscribe("20"), *faults], params={"parent": "sticky"})
    slow, fast = play(document), play(document, engine="compiled")
    assert not differences(seen(slow), seen(fast))
    assert legitimate(slow)
    truth = slow.simulation.truth()
    assert any(truth.slot[v] != first_closer(truth, v) for v in range(36) if truth.parent[v] != NONE)


def test_the_report_lists_the_expected_receivers_and_counts_hops_and_messages_per_publication() -> None:
    # The publisher's own subscription is no delivery, and a subscriber cut off is not expected.
    events = [subscribe(v) for v in ("0", "2", "5")]
    events += [{"t": 10, "do": "fail-node", "node": "4"}, publish("0", 30), publish("1", 30)]
    run = play(scenario({"kind": "line", "n": 6}, events), 31.0)
    first, second = (run_report(run)["publications"][k] for k in (0, 1))
    assert first["expected"] == ["2"]
    assert second["expected"] == ["0", "2"]
    assert first["delivered"]["2"]["hops"] == 2
    assert first["messages"] == len(first["sends"]) == 2
    assert second["duplicates"] == 0


def test_a_publication_uses_each_tree_link_once_when_all_nodes_subscribe() -> None:
    topology = {"kind": "gnp", "n": 20, "mean_degree": 6}
    run = play(scenario(topology, [*(subscribe(str(v)) for v in range(20)), publish("7", 30)]), 31.0)
    assert run.publications[0].messages == 19


@pytest.mark.parametrize("root", [NONE, 0, 17, 59])
def test_computed_node_depths_equal_the_ground_truth_distances_from_the_root(root: int) -> None:
    near = Gnp(kind="gnp", n=60, mean_degree=1.5, allow_disconnected=True).build(drawn=False).adjacency
    truth = structure(near, [[1] * len(row) for row in near], [1] * 60, root=root, most=60)
    assert depths(near, [] if root == NONE else [root]) == truth.dist

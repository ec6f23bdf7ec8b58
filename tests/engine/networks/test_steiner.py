"""Tests the smallest trees against a search of all subsets of the nodes, and the approximation against its bounds."""

import random
import sys
from itertools import combinations, pairwise

import networkx as nx
import pytest

from engine.networks.steiner import MOST_NODES, packed, steiner_tree


def fewest_links(graph, terminals):
    """A tree has one link less than it has nodes, so search for the fewest further nodes that connect the terminals."""
    others = graph.nodes - terminals
    subsets = (extra for size in range(len(others) + 1) for extra in combinations(others, size))
    return next(
        len(terminals) + len(x) - 1 for x in subsets if nx.is_connected(graph.subgraph([*terminals, *x]))
    )


def assert_joins(optimum, graph, terminals):
    tree = nx.Graph(optimum.links)
    assert nx.is_tree(tree)
    assert tree.number_of_edges() == optimum.size
    assert tree.nodes >= set(terminals)
    assert all(graph.has_edge(*link) for link in optimum.links)


@pytest.mark.parametrize("subscribers", range(1, 11))
def test_the_optimum_equals_a_search_of_all_subsets(subscribers):
    draw = random.Random(subscribers)
    for _ in range(6):
        n = subscribers + 8
        graph = nx.random_labeled_tree(n, seed=draw)
        graph.add_edges_from(draw.sample(range(n), 2) for _ in range(draw.randrange(n)))
        graph = nx.relabel_nodes(graph, lambda v: 3 * v + 2)
        terminals = draw.sample(sorted(graph), subscribers + 1)
        optimum = steiner_tree([*graph.edges, (100, 101)], terminals)  # with a second partition
        assert (optimum.size, optimum.is_exact) == (fewest_links(graph, terminals), True)
        assert_joins(optimum, graph, terminals)


def test_a_publisher_without_subscribers_needs_no_link():
    assert steiner_tree([], [4]) == ((), True)


@pytest.mark.parametrize("terminals", [[0, 99], [0, 1, 21], [21, *range(11)]])
def test_terminals_that_no_links_join_are_refused(terminals):
    with pytest.raises(ValueError, match="terminal"):
        steiner_tree([*pairwise(range(20)), (21, 22)], terminals)


def test_eleven_subscribers_get_an_upper_bound():
    graph = nx.convert_node_labels_to_integers(nx.grid_2d_graph(4, 5))
    terminals = [0, 2, 4, 6, 8, 10, 12, 14, 15, 16, 18, 19]
    optimum = steiner_tree(graph.edges, terminals)
    assert not optimum.is_exact
    assert fewest_links(graph, terminals) <= optimum.size < 2 * fewest_links(graph, terminals)
    assert_joins(optimum, graph, terminals)


def test_the_approximation_has_no_unnecessary_node():
    """NetworkX alone takes 20 links."""
    graph, terminals = nx.convert_node_labels_to_integers(nx.grid_2d_graph(5, 5)), [7, *range(2, 25, 2)]
    optimum = steiner_tree(graph.edges, terminals)
    assert optimum.size == fewest_links(graph, terminals)
    assert_joins(optimum, graph, terminals)


def test_on_a_large_network_only_a_shortest_path_is_exact_and_both_need_networkx(monkeypatch):
    ring = packed(nx.cycle_graph(MOST_NODES + 1).edges)
    path, tree = steiner_tree(ring, [0, MOST_NODES - 6]), steiner_tree(ring, [0, 10, 20])
    assert (path.size, path.is_exact, tree.size, tree.is_exact) == (7, True, 20, False)
    monkeypatch.setitem(sys.modules, "networkx", None)
    assert steiner_tree(ring, [0, 10, 30]) is None
    assert steiner_tree(pairwise(range(40)), [0, 10, 30]).size == 30

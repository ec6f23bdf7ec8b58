"""Tests the diameter of a network against NetworkX."""

import networkx as nx
import pytest

from engine.networks import diameter
from engine.networks.diameter import Diameter, diameter_of


def _found(graph: nx.Graph) -> Diameter:
    return diameter_of(range(len(graph)), [list(graph[v]) for v in range(len(graph))])


def test_a_square_with_a_tail_is_three_hops_across() -> None:
    assert _found(nx.Graph([(0, 1), (1, 2), (2, 3), (3, 0), (3, 4)])) == (3, True)


def test_the_diameter_of_small_networks_is_exact() -> None:
    graphs = [nx.connected_watts_strogatz_graph(5 + seed, 3, 0.5, seed=seed) for seed in range(30)]
    graphs += [nx.empty_graph(1), nx.complete_graph(5), nx.cycle_graph(9), nx.lollipop_graph(5, 4)]
    assert [_found(graph) for graph in graphs] == [(nx.diameter(graph), True) for graph in graphs]


def test_a_search_that_is_cut_short_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(diameter, "MOST_STEPS", 0)
    assert _found(nx.cycle_graph(20)) == (10, False)

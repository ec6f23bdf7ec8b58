"""Tests the optimum and the tie-breaks of PSVR Fig. 7 against independent models, and the verdict on T_D."""

from dataclasses import replace

import networkx as nx
import pytest

from engine.kernels.studies import workload
from engine.networks.random_networks import Gnp
from ringcast.research.figures.psvr_7_optimum import SHARED, TIE_BREAKS, links_of_trees
from tests.engine.networks.test_steiner import fewest_links
from tests.ringcast.research.published_figures import cells_of, judge


def case(n, subscribers, seed):
    """Return the links of one of the figure's networks, its subscribers, and its first publisher in a list."""
    network = Gnp(kind="gnp", n=n, mean_degree=8).build(seed, drawn=False)
    return list(network.links), *workload(n, subscribers, 1, seed)


@pytest.mark.parametrize("subscribers", [1, 2, 5, 10])
def test_the_optimum_equals_a_search_of_all_subsets_and_no_tree_is_smaller(subscribers):
    for seed in range(5):
        links, members, publishers = case(20, subscribers, seed)
        sizes = links_of_trees(links, members, publishers, seed)
        assert sizes["optimum"] == fewest_links(nx.Graph(links), [*members, *publishers])
        assert all(sizes[name] >= sizes["optimum"] for name in TIE_BREAKS)


@pytest.mark.parametrize(
    ("seed", "optimum", "best_tree"), [(0, 12, 14), (1, 13, 16), (2, 15, 17), (4, 13, 16)]
)
def test_the_optimum_on_100_nodes_equals_that_of_an_integer_program(seed, optimum, best_tree):
    """HiGHS solved a multi-commodity flow model on all links, and on those of shortest paths for `best_tree`."""
    sizes = links_of_trees(*case(100, 10, seed), seed)
    assert (sizes["optimum"], sizes["approximate"]) == (optimum, 0)
    assert all(sizes[name] >= best_tree for name in TIE_BREAKS)


def test_each_tie_break_chooses_its_parents():
    """The publisher 0 reaches 6 over 1 and 4 or over 2 and 3, and 5 only over 1 and 4."""
    links = [(0, 1), (0, 2), (1, 4), (2, 3), (4, 5), (4, 6), (3, 6)]
    sizes = [links_of_trees(links, [5, 6], [0], seed) for seed in range(10)]
    found = {name: {x[name] for x in sizes} for name in TIE_BREAKS}
    assert found == {"smallest parent": {6}, "first parent found": {4}, "random parent": {4, 6}, SHARED: {4}}


@pytest.mark.parametrize(
    ("close", "approximate", "word"),
    [
        ([], 0, "differs"),
        ([SHARED], 0, "undetermined"),
        (TIE_BREAKS, 0, "agrees"),
        (TIE_BREAKS, 1, "undetermined"),
    ],
)
def test_the_verdict_needs_every_tie_break_and_an_approximation_cannot_confirm_it(close, approximate, word):
    means = {f"T_D over optimum, {name}": 7 for name in close} | {"optimum": approximate}
    cells = [replace(c, mean=means[c.series], sd=0) if c.series in means else c for c in cells_of("psvr-7")]
    assert judge("psvr-7", cells)[5].verdict == word

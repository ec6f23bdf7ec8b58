"""Tests that the kernels count the same messages as the simulator and as the same analysis with NetworkX."""

import random
from typing import Any

import networkx as nx
import pytest

from engine.core.errors import ScenarioError
from engine.kernels.studies import COLUMNS, WAYS, gains, messages, workload
from engine.networks.network import Network, central_node
from engine.networks.random_networks import Gnp
from ringcast.research.bench.networkx_analysis import analysis
from ringcast.research.bench.proof import PLAYED, PUBLICATIONS, compare
from tests.engine.support import long_unless

pytestmark = pytest.mark.slow

CASES = [
    (n, degree, subscribers, publications, seed)
    for seed, (n, degree, subscribers, publications) in enumerate(
        [(2, 1.0, 1, 1), (2, 1.0, 2, 3), (3, 2.0, 1, 4), (9, 3.0, 3, 3), (17, 16.0, 5, 5), (30, 4.0, 30, 4)]
    )
] + [
    (
        draw.randint(4, 60),
        draw.uniform(4.5, 9.0),
        draw.randint(1, 4),
        draw.randint(1, 6),
        draw.randrange(10**6),
    )
    for draw in [random.Random(1)]
    for _ in range(40)
]


def network_of(n: int, degree: float, seed: int) -> Network:
    return Gnp(kind="gnp", n=n, mean_degree=min(degree, n - 1)).build(seed, drawn=False)


@pytest.mark.parametrize("seeds", [range(4), long_unless(False, range(4, 40))], ids=["few", "many"])
@pytest.mark.parametrize("way", PLAYED)
def test_message_counts_computed_without_simulation_equal_those_of_the_simulator(
    way: str, seeds: range
) -> None:
    assert compare(way, seeds) == len(seeds) * PUBLICATIONS


def test_comparing_computed_with_simulated_message_counts_raises_if_they_differ(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setitem(PLAYED, "psvr_non_tree", PLAYED["psvr_all_links"])
    with pytest.raises(RuntimeError, match=r"psvr_non_tree, case .*: the event engine has"):
        compare("psvr_non_tree", range(200))


@pytest.mark.parametrize(("n", "degree", "subscribers", "publications", "seed"), CASES)
def test_message_counts_computed_without_simulation_equal_those_of_a_networkx_analysis(
    n: int, degree: float, subscribers: int, publications: int, seed: int
) -> None:
    graph: Any = nx.Graph(network_of(n, degree, seed).links)
    wanted, publishers = workload(n, subscribers, publications, seed)
    found = analysis(graph, set(wanted), publishers)
    ours = gains(n, min(degree, n - 1), subscribers, publications, [seed], list(found))
    assert {name: ours[name][0] for name in found} == found


@pytest.mark.parametrize(("n", "degree", "subscribers", "publications", "seed"), CASES)
def test_computed_message_counts_are_equal_for_a_generated_network_and_its_explicit_link_list(
    n: int, degree: float, subscribers: int, publications: int, seed: int
) -> None:
    network = network_of(n, degree, seed)
    apart = messages(n, network.links, central_node(network), *workload(n, subscribers, publications, seed))
    drawn = gains(n, min(degree, n - 1), subscribers, publications, [seed])
    del drawn["links"]
    assert {name: [sum(column)] for name, column in apart.items()} == drawn
    assert all(len(column) == publications for column in apart.values())


def test_message_count_study_returns_only_the_columns_of_the_requested_routing_methods() -> None:
    every = gains(70, 6.0, 5, 5, range(20))
    for way in WAYS:
        alone = gains(70, 6.0, 5, 5, range(20), [way])
        hops = {"psvr_all_links": ["hops_all_links"], "psvr_non_tree": ["hops_non_tree"]}.get(way, [])
        assert set(alone) == {"links", way, *hops, "duplicates", "missed"}
        assert all(alone[name] == every[name] for name in alone)


@pytest.mark.parametrize("n", [63, 64, 65, 127, 129, 300])
def test_message_counts_are_correct_for_network_sizes_around_64_bit_word_boundaries(n: int) -> None:
    """The networks are a star, and a ring whose positions fill the 64-bit words to their last bit."""
    star = messages(n, [(0, v) for v in range(1, n)], 0, [n - 1], [1, 0, n - 1])
    assert star["psvr_all_links"] == [2, 1, 0]
    circle = messages(n, [(v, (v + 1) % n) for v in range(n)], 0, [n // 2], [0, n - 1])
    assert circle["tree_of_root"] == [n // 2, n // 2 + 1]
    assert circle["psvr_all_links"] == [n // 2, n // 2 + 1]
    assert circle["missed"] == [0, 0]


def test_message_count_study_returns_one_reproducible_row_per_seed() -> None:
    one = gains(20, 5.0, 3, 4, range(50))
    assert list(one) == ["links", *COLUMNS]
    assert all(len(column) == 50 for column in one.values())
    assert one == gains(20, 5.0, 3, 4, list(range(50)))
    assert {name: column[7] for name, column in one.items()} == {
        name: column[0] for name, column in gains(20, 5.0, 3, 4, [7]).items()
    }


def test_message_count_study_refuses_disconnected_networks_and_invalid_subscribers_or_methods() -> None:
    with pytest.raises(ScenarioError, match="subscribers"):
        gains(5, 3.0, 6, 1, [1])
    with pytest.raises(ScenarioError, match="connected"):
        gains(50, 0.5, 2, 1, [1])
    with pytest.raises(ScenarioError, match="connected"):
        messages(4, [(0, 1), (2, 3)], 0, [1], [0])
    with pytest.raises(ScenarioError, match="subscribers"):
        messages(4, [(0, 1), (1, 2), (2, 3)], 0, [], [0])
    with pytest.raises(ScenarioError, match="pigeons"):
        gains(5, 3.0, 2, 1, [1], ["pigeons"])

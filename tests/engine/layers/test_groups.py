"""Tests that nodes under the neighbour limit C_N connect the network where possible, and then keep their links."""

from collections import Counter
from itertools import combinations
from random import Random
from typing import Any

import networkx as nx
import pytest

from engine.check.guard import Guard
from engine.core.warning_kinds import texts
from engine.layers.neighbourhood import NEIGHBOURHOOD
from engine.networks.cuts import must_cut
from engine.registry import BUILT_IN
from engine.run.memory import values_in_use
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, play, publish, reached, subscribe

CAREFUL = {"quality_in": 0.6, "quality_out": 0.2, "hello_timeout_s": 12.0}
CORRUPT_ALL = {"do": "corrupt", "node": "*", "layer": "*"}
ATLAS = [graph for graph in nx.graph_atlas_g()[3:] if nx.is_connected(graph)]


def topology_of(graph: Any) -> dict[str, Any]:
    nodes = [{"id": str(v), "x": v, "y": 0} for v in sorted(graph)]
    return {"kind": "explicit", "nodes": nodes, "links": [[str(a), str(b)] for a, b in graph.edges]}


def run_on(graph: Any, most: int, seed: int = 1, radio: Any = None, **params: Any) -> Run:
    """Return a new run of flooding on this graph with C_N = `most`. Flooding has no tree, and no timer but the hello."""
    more = {"params": {"max_neighbours": most, **params}, "radio": radio or {"kind": "ideal"}, "seed": seed}
    document = document_of("flooding", topology_of(graph), [], 1000, **more)
    return Run(load_scenario(document), judged=False, trace="none")


def in_use(run: Run) -> Any:
    """Return the graph of the live nodes and the links that either end uses."""
    sim = run.simulation.sim
    graph = nx.empty_graph([v for v in range(sim.n) if sim.alive[v]])
    for v in list(graph):
        graph.add_edges_from((v, w) for w, up in zip(sim.peers[v], sim.st.hood.up[v], strict=True) if up)
    return graph


def settled(run: Run, within_s: float = 90.0) -> Any:
    """Simulate until the judge accepts the links, and return their graph. Check that they obey the limit and stay."""
    end = run.now + within_s
    while run.simulation.judged()[0]:
        assert run.now < end
        run.advance(run.now + 0.5)
    graph = in_use(run)
    assert max(degree for _, degree in graph.degree) <= run.params["max_neighbours"]
    for _ in range(5):
        run.advance(run.now + 2.0)
        assert nx.utils.edges_equal(in_use(run).edges, graph.edges)
    assert run.simulation.judged()[0] == 0
    return graph


def is_connectable(graph: Any, most: int) -> bool:
    """Whether a spanning tree has no degree above `most`. The search takes or excludes one link after the other."""

    def grows(inside: set[int], degree: Counter[int], links: list[tuple[int, int]]) -> bool:
        """Whether the tree on the nodes `inside` can be extended to a spanning tree with the remaining links."""
        for a, b in links:
            if (a in inside) != (b in inside) and max(degree[a], degree[b]) < most:
                rest = [link for link in links if link != (a, b)]
                return grows(inside | {a, b}, degree + Counter((a, b)), rest) or grows(inside, degree, rest)
        return len(inside) == len(graph)

    return grows({0}, Counter(), list(graph.edges))


def atlas_outcomes(most: int, every: int) -> Counter[tuple[bool, bool]]:
    """Simulate small graphs on which the limit binds, and count the outcomes (can be connected, was connected).

    The graphs have up to seven nodes, and every `every`-th graph is taken.
    """
    outcomes = Counter[tuple[bool, bool]]()
    for seed, plain in list(enumerate(ATLAS))[::every]:
        if max(degree for _, degree in plain.degree) > most:
            graph = nx.relabel_nodes(plain, dict(enumerate(Random(seed).sample(list(plain), len(plain)))))
            run = run_on(graph, most, seed)
            chosen = settled(run)
            has_room = [v for v in chosen if chosen.degree[v] < most]
            assert all(chosen.has_edge(*link) for link in graph.subgraph(has_room).edges)
            assert bool(texts(run.warnings())) != nx.is_connected(chosen)
            outcomes[is_connectable(graph, most), nx.is_connected(chosen)] += 1
    assert not outcomes[False, True]
    return outcomes


@pytest.mark.slow
@pytest.mark.parametrize("every", [37, pytest.param(1, marks=pytest.mark.long)])
@pytest.mark.parametrize(("most", "share"), [(2, 0.8), (3, 0.99), (4, 1.0), (5, 1.0)])
def test_most_small_graphs_that_can_stay_connected_under_a_neighbour_limit_do_so(
    most: int, share: float, every: int
) -> None:
    """The long case tries all graphs with up to seven nodes, each with one numbering and one seed.

    The nodes connect 752 of 840 graphs with C_N = 2, 863 of 865 with C_N = 3, and all graphs with C_N = 4 or 5.
    """
    outcomes = atlas_outcomes(most, every)
    print(f"C_N = {most}: {outcomes[True, True]} of {outcomes[True, True] + outcomes[True, False]} connected")  # noqa: T201
    assert outcomes[True, True] >= share * (outcomes[True, True] + outcomes[True, False]) > 0


@pytest.mark.slow
def test_the_must_cut_function_detects_when_a_neighbour_limit_makes_a_partition_unavoidable() -> None:
    for graph in ATLAS[:142]:  # up to six nodes
        near = [sorted(graph[v]) for v in range(len(graph))]
        pieces = max(nx.number_connected_components(graph.subgraph(set(graph) - {v})) for v in graph)
        assert must_cut(near, 1) != is_connectable(graph, 1)
        for most in (2, 3):
            assert must_cut(near, most) == (pieces > most)


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        x.name if x.name in ("psvr", "flooding") else pytest.param(x.name, marks=pytest.mark.long)
        for x in BUILT_IN.values()
        if x.services and x.layers[0].key == NEIGHBOURHOOD.key and not x.has_far_messages
    ],
)
def test_a_clique_of_eight_nodes_delivers_all_publications_with_a_limit_of_three_neighbours(
    name: str,
) -> None:
    events = [subscribe("7", t=20), *(publish("0", t) for t in range(35, 45))]
    topology = topology_of(nx.complete_graph(8))
    run = play(document_of(name, topology, events, 47, params={"max_neighbours": 3}))
    assert reached(run) == [["7"]] * 10
    assert nx.is_connected(in_use(run))
    assert max(degree for _, degree in in_use(run).degree) == 3
    assert texts(run.warnings()) == []
    assert not any(run.samples[-1][1])


def test_a_run_warns_that_multi_hop_routing_ignores_the_neighbour_limit() -> None:
    topology = topology_of(nx.complete_graph(5))
    runs = [play(document_of("hash", topology, [], 1, params={"max_neighbours": most})) for most in (3, 4)]
    assert [sum("routes to distant nodes" in text for text in texts(run.warnings())) for run in runs] == [
        1,
        0,
    ]


def joined(before: Any, most: int, link: tuple[int, int]) -> Any:
    """Add a link to a settled network that uses all its links, and return the links in use after it has settled again."""
    run = run_on(before, most)
    Guard(run.simulation.interpreted().sim).watch_state()
    assert nx.utils.edges_equal(settled(run).edges, before.edges)
    run.command({"do": "add-link", "link": list(map(str, link))})
    return settled(run)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "most", "link"),
    [
        pytest.param(nx.disjoint_union(*[nx.complete_graph(4)] * 2), 3, (3, 7), id="both ends are full"),
        pytest.param(nx.disjoint_union(*[nx.complete_graph(4)] * 2), 3, (0, 4), id="both are roots"),
        pytest.param(nx.disjoint_union(nx.cycle_graph(9), nx.path_graph(1)), 2, (0, 9), id="a long cycle"),
        pytest.param(nx.disjoint_union(nx.path_graph(1), nx.cycle_graph(9)), 2, (0, 3), id="the ring joins"),
    ],
)
def test_a_node_at_its_neighbour_limit_swaps_a_link_to_connect_another_component(
    before: Any, most: int, link: tuple[int, int]
) -> None:
    assert nx.is_connected(joined(before, most, link))


@pytest.mark.slow
def test_a_node_at_its_neighbour_limit_drops_its_worst_non_tree_link_for_a_new_neighbour() -> None:
    """In the tree of a clique, 0 is the parent of all. So node 3 can spare its links to 1 and to 2."""
    for worst in (1, 2):
        run = run_on(nx.disjoint_union(nx.complete_graph(4), nx.path_graph(1)), 3, quality_in=0.1)
        run.advance(40.0)
        run.command({"do": "add-link", "link": ["3", "4"]})
        hood = run.simulation.sim.st.hood
        while not hood.up[3][3]:
            assert run.now < 70.0
            hood.quality[3][worst] = 500
            run.advance(run.now + 0.5)
        assert hood.up[3] == [int(w != worst) for w in (0, 1, 2, 4)]


@pytest.mark.slow
def test_links_chosen_under_a_neighbour_limit_stay_while_their_qualities_fluctuate() -> None:
    run = run_on(nx.complete_graph(8), 3, radio={"kind": "ideal", "loss": 0.15}, **CAREFUL)
    run.advance(60.0)
    chosen = in_use(run)
    assert nx.is_connected(chosen)
    while run.now < 160.0:
        run.advance(run.now + 1.0)
        assert nx.utils.edges_equal(in_use(run).edges, chosen.edges)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, *(pytest.param(k, marks=pytest.mark.long) for k in range(3, 41))])
def test_a_network_with_a_neighbour_limit_reconnects_after_corruption_and_failures(seed: int) -> None:
    graph = nx.random_regular_graph(6, 14, seed)
    run = run_on(graph, 3, seed)
    assert nx.is_connected(settled(run))
    faults = [CORRUPT_ALL, *({"do": "fail-node", "node": node} for node in "05")]
    faults += [{"do": "restore-node", "node": "0"}]
    faults += [
        {"do": "corrupt", "node": "*", "layer": "neighbourhood", "field": field}
        for field in ("group", "via", "status", "heard_group", "up")
    ]
    for fault in faults:
        run.command(fault)
        run.advance(run.now + 1.2)  # the judge does not see a wrong copy of a label until its node acts on it
        assert nx.is_connected(settled(run)), fault


@pytest.mark.slow
def test_a_neighbour_limit_that_splits_the_network_causes_a_warning_and_missed_deliveries() -> None:
    """No node of the larger side is a cut vertex, so only the run can show that two hubs cannot serve seven nodes."""
    run = run_on(nx.complete_bipartite_graph(2, 7), 3)
    assert texts(run.warnings()) == []
    chosen = settled(run)
    parts = nx.number_connected_components(chosen)
    assert texts(run.warnings()) == [
        f"max_neighbours = 3 cuts the network into {parts} partitions; without this limit there would be 1"
    ]
    for v in range(1, 9):
        run.command(subscribe(str(v)))
    run.command(publish("0", 0))
    run.advance(run.now + 1.0)
    assert run.publications[0].expected == set(range(1, 9))
    assert run.publications[0].delivered.keys() == nx.node_connected_component(chosen, 0) - {0}


RING = {"kind": "ring", "n": 6}
CHORDS = [[str(a), str(b)] for a, b in combinations(range(6), 2) if (b - a) % 6 not in (1, 5)]
UNBOUND = {
    "every node is just full": (RING, [CORRUPT_ALL, {"do": "corrupt-messages", "share": 1.0}]),
    "the other links have failed": (
        topology_of(nx.complete_graph(6)),
        [{"t": 0, "do": "fail-link", "link": link} for link in CHORDS]
        + [{"do": "corrupt", "node": "*", "layer": layer} for layer in ("tree", "ring")]
        + [{"do": "corrupt", "node": "*", "layer": "neighbourhood", "field": "bar"}],
    ),
}


def unbound_run(case: str) -> Run:
    """Simulate a case of UNBOUND, in which no node has more usable links than the limit allows."""
    topology, faults = UNBOUND[case]
    events = [subscribe("3"), *({"t": 10, **fault} for fault in faults), publish("0", 19)]
    params = {"max_neighbours": 2}
    return play(document_of("psvr", topology, events, 20, params=params, protocol_defaults="declared"))


@pytest.mark.parametrize(
    ("case", "digest", "values"),
    [
        ("every node is just full", "2c120c51ed6fa5c8", 108),
        ("the other links have failed", "0d947e99a944e41b", 108),
    ],
)
def test_a_neighbour_limit_that_is_never_exceeded_leaves_the_digest_unchanged(
    case: str, digest: str, values: int
) -> None:
    """The expected values are those of the engine before it had groups."""
    run = unbound_run(case)
    assert (run.digest, values_in_use(NEIGHBOURHOOD, run.simulation.state())) == (digest, values)

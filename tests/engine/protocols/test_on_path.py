"""Tests the bound of `shortcuts = on-path` with simulated runs, against subtrees that NetworkX computes."""

import json
import random
from itertools import combinations

import networkx as nx
import pytest

from backend.settings import ROOT
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.static_runs import play_routes
from tests.engine.support import converge, document_of, long_unless, play, publish, subscribe

RULES = ("all-links", "non-tree", "on-path")
CHANNELS = 32
SUBSCRIBE_S, PUBLISH_S = 20, 24


def document(protocol, graph, groups, **params):
    """Return a scenario with a channel for each group of subscribers, on which every node publishes once."""
    nodes, links = [{"id": str(v)} for v in sorted(graph)], [[str(a), str(b)] for a, b in graph.edges]
    events = [subscribe(str(v), f"c{c}", SUBSCRIBE_S) for c, group in enumerate(groups) for v in group]
    events += [publish(str(v), PUBLISH_S, f"c{c}") for c in range(len(groups)) for v in sorted(graph)]
    topology = {"kind": "explicit", "nodes": nodes, "links": links}
    params = {"root": "0", "channels": len(groups), **params}
    return document_of(protocol, topology, events, PUBLISH_S + 1, params=params)


def tree_of(run):
    """Return the tree that the nodes have built, and assert that it is breadth-first over the links in use."""
    st = run.simulation.state()
    nodes = range(len(run.network.ids))
    used = nx.Graph((v, w) for v in nodes for w, up in zip(st.hood.peer[v], st.hood.up[v], strict=True) if up)
    tree = nx.Graph((v, st.hood.peer[v][st.tree.parent[v]]) for v in nodes if st.tree.parent[v] >= 0)
    for graph in (used, tree):
        graph.add_nodes_from(nodes)
    for root in {st.tree.root[v] for v in nodes}:
        assert nx.shortest_path_length(tree, root) == nx.shortest_path_length(used, root)
    return tree


def excesses(run):
    """Return each publication's transmissions minus the links of its subtree, and assert exactly-once delivery."""
    paths, found = dict(nx.all_pairs_shortest_path(tree_of(run))), []
    for p in run.publications:
        # With `max_neighbours`, the links in use may form several partitions, each with its own tree.
        wanted = p.expected & paths[p.node].keys()
        assert (p.delivered.keys(), p.duplicates) == (wanted, 0)
        found.append(p.messages - len({w for v in wanted for w in paths[p.node][v][1:]}))
    return found


def numbered(n):
    """Yield all connected graphs with the nodes 0 to n - 1. These include every root and every order of children."""
    pairs = list(combinations(range(n), 2))
    for size in range(n - 1, len(pairs) + 1):
        for graph in map(nx.Graph, combinations(pairs, size)):
            if len(graph) == n and nx.is_connected(graph):
                yield graph


def rooted(n):
    """Yield all connected graphs of n nodes in a single numbering, once for each node that can be the root 0."""
    for graph in nx.graph_atlas_g():
        if len(graph) == n and nx.is_connected(graph):
            yield from (nx.relabel_nodes(graph, {0: root, root: 0}) for root in graph)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr", long_unless(False, "psvr2")])
@pytest.mark.parametrize(
    ("graphs", "n", "count"),  # the connected graphs: OEIS A001187 if numbered, and otherwise A001349
    [
        (numbered, 2, 1),
        (numbered, 3, 4),
        (numbered, 4, 38),
        pytest.param(numbered, 5, 728, marks=pytest.mark.long),
        pytest.param(rooted, 6, 112 * 6, marks=pytest.mark.long),
    ],
)
def test_no_publication_on_any_small_graph_needs_more_transmissions_than_the_tree(protocol, graphs, n, count):
    groups = [group for size in range(1, n + 1) for group in combinations(range(n), size)]
    checked = 0
    for graph in graphs(n):
        for k in range(0, len(groups), CHANNELS):
            run = play(document(protocol, graph, groups[k : k + CHANNELS], shortcuts="on-path"))
            assert [p.expected for p in run.publications] == [
                set(group) - {v} for group in groups[k : k + CHANNELS] for v in range(n)
            ]
            assert all(p.delivered.keys() == p.expected for p in run.publications)
            found = excesses(run)
            assert max(found) <= 0, (list(graph.edges), k)
            checked += len(found)
    assert checked == count * n * (2**n - 1)


def fan(legs):
    """Return a root with legs of two nodes, whose ends form a rim."""
    links = [link for k in range(1, legs + 1) for link in ((0, k), (k, legs + k))]
    return nx.Graph([*links, *((legs + k, legs + k + 1) for k in range(1, legs))])


@pytest.mark.parametrize(("shortcuts", "excess"), [("all-links", 1), ("non-tree", 1), ("on-path", 0)])
def test_only_on_path_shortcuts_avoid_the_detour_along_a_fans_rim(shortcuts, excess):
    run = play(document("psvr", fan(6), [[12]], shortcuts=shortcuts))
    assert (run.publications[7].messages, max(excesses(run))) == (4 + excess, excess)


def random_case(seed):
    """Return a connected graph, and three groups of subscribers."""
    dice = random.Random(seed)
    n = dice.randint(8, 18)
    graph = nx.Graph((v, dice.randrange(v)) for v in range(1, n))
    graph.add_edges_from(dice.sample(range(n), 2) for _ in range(dice.randint(2, 2 * n)))
    return graph, [dice.sample(range(n), size) for size in (1, 2, 5)]


@pytest.mark.slow
@pytest.mark.parametrize(
    "seeds", [long_unless(True, range(4)), long_unless(False, range(4, 40))], ids=["few", "many"]
)
@pytest.mark.parametrize(
    "params", [{"parent": "sticky"}, long_unless(False, {"max_neighbours": 3})], ids=["sticky", "few-links"]
)
@pytest.mark.parametrize("protocol", ["psvr", long_unless(False, "psvr2")])
def test_the_bound_holds_for_the_tree_that_the_nodes_have_built_after_a_fault(protocol, params, seeds):
    for seed in seeds:
        graph, groups = random_case(seed)
        scenario = document(protocol, graph, groups, shortcuts="on-path", **params)
        publications = [x for x in scenario["events"] if x["do"] == "publish"]
        events = [x for x in scenario["events"] if x not in publications]
        events += [{"t": 25, "do": "fail-node", "node": "1"}, {"t": 35, "do": "restore-node", "node": "1"}]
        run = play(scenario | {"events": events, "duration_s": 500, "seed": seed}, 80)
        converge(run, 400)
        for event in publications:
            run.command({name: value for name, value in event.items() if name != "t"})
        run.advance(run.now + 1)
        assert max(excesses(run)) <= 0


def test_the_route_to_one_of_several_subscribers_can_be_longer_than_on_the_tree():
    graph = nx.Graph(
        [*nx.star_graph(4).edges, (1, 2), (2, 3), (3, 4)]
    )  # the tree has two hops between leaves
    run = play(document("psvr", graph, [[2, 3, 4]], shortcuts="on-path"))
    assert run.publications[1].hops[4] == 3


@pytest.mark.slow
def test_both_engines_give_the_same_digest_with_on_path_shortcuts():
    scenario = document("psvr", fan(6), [[12], [3, 8, 11]], shortcuts="on-path")
    runs = [play(scenario, engine=engine) for engine in ("interpreted", "compiled")]
    scenario["protocol"]["params"]["shortcuts"] = "all-links"
    interpreted, compiled, default = (run.simulation.sim.digest_hex() for run in (*runs, play(scenario)))
    assert interpreted == compiled != default


def test_the_bound_does_not_cover_ringps():
    assert max(excesses(play(document("ringps", fan(3), [[4, 6]], shortcuts="on-path")))) > 0


@pytest.mark.slow
@pytest.mark.parametrize("shortcuts", RULES)
@pytest.mark.parametrize("protocol", ["psvr", "ringps"])
def test_the_method_routes_counts_the_simulated_transmissions_with_every_rule(protocol, shortcuts):
    for seed in range(10):
        scenario = document(protocol, *random_case(seed), shortcuts=shortcuts)
        run, row = play(scenario), play_routes(load_scenario(scenario))
        assert row["transmissions"] == sum(p.messages for p in run.publications)
        assert row["delivered"] == sum(len(p.delivered) for p in run.publications)
        if protocol == "psvr":
            assert row["hops"] == sum(hops for p in run.publications for _, hops in p.delivered.values())


@pytest.mark.parametrize("name", ["routes", "faults"])
def test_the_sweeps_of_the_manual_are_valid(name):
    document = json.loads((ROOT / "examples/sweeps/on-path" / f"{name}.json").read_text("utf-8"))
    assert {spec.name for spec in load_sweep(document).protocols} >= {"psvr", "single-tree"}

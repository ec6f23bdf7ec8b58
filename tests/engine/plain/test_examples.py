"""Tests the protocols in `examples/` against counts from graph theory, and against MPL in the declared style."""

import ast
import math
from itertools import pairwise
from pathlib import Path

import networkx as nx
import pytest

import ringcast
from engine.check.search import Checker
from tests.engine.support import document_of, long_unless, play, publish, subscribe

EXAMPLES = Path(__file__).parents[3] / "examples"
GRAPH = nx.connected_watts_strogatz_graph(14, 4, 0.4, seed=3)
N, M = GRAPH.number_of_nodes(), GRAPH.number_of_edges()

pytestmark = pytest.mark.usefixtures("own_registry")


def simulate(file, graph, events, duration, **more):
    (spec,) = ringcast.register(file)
    nodes, links = [{"id": str(v)} for v in sorted(graph)], [[str(a), str(b)] for a, b in graph.edges]
    return play(
        document_of(spec.name, {"kind": "explicit", "nodes": nodes, "links": links}, events, duration, **more)
    )


def arrivals(run):
    """Return for each publication the arrival time and hop count at each subscriber."""
    return [{v: (round(t, 9), hops) for v, (t, hops) in p.delivered.items()} for p in run.publications]


@pytest.mark.parametrize(("file", "name"), [("plumtree", "plumtree"), ("mpl", "my-mpl"), ("dvmrp", "dvmrp")])
def test_each_example_protocol_has_at_most_60_lines_of_code(file, name):
    path = EXAMPLES / f"{file}.py"
    text = path.read_text("utf-8")
    docstrings = [
        x for x in ast.walk(ast.parse(text)) if isinstance(x, ast.Expr) and isinstance(x.value, ast.Constant)
    ]
    described = {line for x in docstrings for line in range(x.lineno, x.end_lineno + 1)}
    assert sum(bool(line.strip()) and k not in described for k, line in enumerate(text.split("\n"), 1)) <= 60
    assert [spec.name for spec in ringcast.register(path)] == [name]


def test_plumtree_floods_once_and_then_uses_a_tree_of_shortest_paths():
    events = [*(subscribe(str(v)) for v in GRAPH), *(publish("0", t) for t in (10, 12, 14))]
    run = simulate(EXAMPLES / "plumtree.py", GRAPH, events, 16)
    outside_the_tree = 2 * (M - (N - 1))  # both directions of each link
    counts = {name: count for name, count in run.counts.items() if name != "HELLO"}
    assert counts == {
        "GOSSIP": 3 * (N - 1) + outside_the_tree,
        "PRUNE": outside_the_tree,
        "IHAVE": 2 * outside_the_tree,
        "GRAFT": 0,
    }
    assert run.simulation.sim.own_counters == {"count.redundant": outside_the_tree}
    distances = {v: hops for v, hops in nx.shortest_path_length(GRAPH, 0).items() if v != 0}
    assert [{v: hops for v, (_, hops) in found.items()} for found in arrivals(run)] == [distances] * 3


def test_plumtree_grafts_around_a_failed_link():
    cut = {"t": 11, "do": "fail-link", "link": ["0", "1"]}
    events = [subscribe("1"), publish("0", 10), cut, publish("0", 11.5), publish("0", 20)]
    run = simulate(EXAMPLES / "plumtree.py", nx.cycle_graph(3), events, 22)
    # Node 2 announces after 10 ms. Node 1 hears that 10 ms later, waits 0.2 s, and gets its answer after 20 ms more.
    assert arrivals(run) == [{1: (10.01, 1)}, {1: (11.74, 2)}, {1: (20.02, 2)}]
    assert run.counts["GRAFT"] == 1


def test_dvmrp_prunes_its_reverse_path_tree_and_grafts_it_again():
    distance = nx.shortest_path_length(GRAPH, 0)
    parent = {v: min(w for w in GRAPH[v] if distance[w] < distance[v]) for v in GRAPH if v != 0}
    first = max(parent, key=distance.get)

    def senders(*subscribers):
        """Return the ancestors of these subscribers in the tree, which must forward a publication."""
        found, ahead = set(), set(subscribers)
        while ahead := {parent[v] for v in ahead if v != 0}:
            found |= ahead
        return found

    last = max(parent, key=lambda v: len(senders(first, v)))
    events = [subscribe(str(first)), *(publish("0", t) for t in range(20, 28))]
    events += [subscribe(str(last), t=28), publish("0", 29), publish("0", 70)]
    run = simulate(EXAMPLES / "dvmrp.py", GRAPH, events, 72)
    sent_by = [{v for _, v, _, _ in p.sends} for p in run.publications]
    assert senders(first) != senders(first, last) != senders(*parent)
    assert [sent_by[k] for k in (0, 7, 8, 9)] == [
        senders(*parent),
        senders(first),
        senders(first, last),
        senders(*parent),
    ]
    reached = [{v: hops for v, (_, hops) in found.items()} for found in arrivals(run)]
    assert reached == [{first: distance[first]}] * 8 + [{first: distance[first], last: distance[last]}] * 2


@pytest.mark.parametrize("name", ["geographic", "collection"])
def test_the_examples_that_use_the_device_have_at_most_70_lines(name):
    assert len((EXAMPLES / f"{name}.py").read_text("utf-8").splitlines()) <= 70


@pytest.mark.slow
@pytest.mark.parametrize("name", ["geographic", long_unless(False, "collection")])
def test_the_examples_that_use_the_device_keep_each_of_their_promises(name):
    (spec,) = ringcast.register(EXAMPLES / f"{name}.py")
    checker = Checker(spec.name)
    assert checker.search(range(len(checker.promises))) is None
    assert checker.deliveries.total() > 0


@pytest.mark.slow
def test_geographic_forwarding_takes_the_greedy_route_and_floods_only_at_a_void():
    graph = nx.random_geometric_graph(30, 0.27, seed=9)
    at, sink = {v: (100 * x, 100 * y) for v, (x, y) in graph.nodes(data="pos")}, 0
    assert nx.is_connected(graph)

    def greedy_route(v):
        best = min([v, *graph[v]], key=lambda w: math.dist(at[w], at[sink]))
        return [v] if best == v else [v, *greedy_route(best)]

    routes = [greedy_route(v) for v in range(1, 30)]
    voids = sum(route[-1] != sink for route in routes)
    assert 0 < voids < 15
    (spec,) = ringcast.register(EXAMPLES / "geographic.py")
    places = [{"id": str(v), "x": x, "y": y} for v, (x, y) in at.items()]
    events = [subscribe(str(sink)), *(publish(str(route[0]), 12) for route in routes)]
    run = play(document_of(spec.name, {"kind": "explicit", "nodes": places, "range_m": 27}, events, 13))
    for route, p in zip(routes, run.publications, strict=True):
        assert [(v, w) for _, v, w, _ in p.sends if w >= 0] == list(pairwise(route))
        assert p.delivered[sink][1] == len(route) - 1 + nx.shortest_path_length(graph, route[-1], sink)
    assert run.simulation.sim.own_counters == {"count.voids": voids}


@pytest.mark.slow
def test_the_collection_tree_has_the_least_etx_and_repeats_what_is_lost():
    graph = nx.Graph()
    # Each link has its share of arriving frames. Nodes 2, 4 and 5 do better with more hops.
    shares = [
        (0, 1, 0.9),
        (1, 2, 0.8),
        (0, 2, 0.25),
        (0, 3, 0.6),
        (3, 4, 1),
        (0, 4, 0.25),
        (2, 5, 0.7),
        (1, 5, 0.22),
    ]
    graph.add_weighted_edges_from(shares, "share")
    etx, routes = nx.single_source_dijkstra(graph, 0, weight=lambda a, b, link: 1 / link["share"])
    assert [v for v in graph if len(routes[v]) > len(nx.shortest_path(graph, 0, v))] == [2, 4, 5]
    (spec,) = ringcast.register(EXAMPLES / "collection.py")
    topology = {
        "kind": "explicit",
        "nodes": [{"id": str(v)} for v in range(6)],
        "links": [[str(a), str(b)] for a, b, _ in shares],
        "quality": [[share, share] for _, _, share in shares],
    }
    events = [subscribe("0"), *(publish("5", 1000 + k / 2) for k in range(200))]
    settings = {"radio": {"kind": "measured", "retries": 0}, "params": {"gain": 0.01}}
    run = play(document_of(spec.name, topology, events, 1102, **settings))
    nodes = run.simulation.sim.st.own.node
    assert {v: nodes[v].parent[0] for v in range(1, 6)} == {v: routes[v][-2] for v in range(1, 6)}
    assert {v: nodes[v].routes[0][0] for v in graph} == pytest.approx(etx, rel=0.12)
    assert [p.delivered[0][1] for p in run.publications] == [len(routes[5]) - 1] * 200
    assert run.counts["DATA"] / 200 == pytest.approx(etx[5], rel=0.05)


@pytest.mark.slow
@pytest.mark.parametrize(("loss", "buffer"), [(0.0, 32), (0.3, 32), (0.0, 2)])
def test_mpl_as_a_python_class_sends_and_delivers_the_same_as_mpl_with_declared_layers(loss, buffer):
    events = [*(subscribe(str(v)) for v in (3, 7, 11)), *(publish(str(k % 3), 1 + 4 * k) for k in range(6))]
    plain, declared = (
        simulate(file, GRAPH, events, 60, radio={"kind": "ideal", "loss": loss}, params={"buffer": buffer})
        for file in (EXAMPLES / "mpl.py", Path(__file__).with_name("declared_mpl.txt"))
    )
    assert plain.counts == {name: declared.counts[name] for name in ("DATA", "CONTROL")}
    assert arrivals(plain) == arrivals(declared)
    assert all(len(found) == 3 for found in arrivals(plain))

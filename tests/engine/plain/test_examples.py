"""Tests the protocols in `examples/` against counts from graph theory, and against MPL in the declared style."""

import ast
from pathlib import Path

import networkx as nx
import pytest

import ringcast
from tests.engine.support import document_of, play, publish, subscribe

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

"""Tests that random graphs which NetworkX writes are read back unchanged, in each format that is not a table."""

import json
import random

import networkx as nx
import numpy as np
import pytest

from engine.networks.weak_links import NEVER
from engine.scenario.read_file import open_file

SEEDS = range(25)
NAMINGS = {
    "numbers": lambda k: k,
    "from one": lambda k: k + 1,
    "sparse numbers": lambda k: 7 * k + 100,
    "words": lambda k: f"mote{k}",
    "blanks and umlauts": lambda k: f"Küche {k} & <Hof>",
    "addresses": lambda k: f"10.0.0.{k}/24",
    "tuples": lambda k: (k // 4, k % 4),
}


def random_graph(seed):
    """Return a random graph of any NetworkX class, and positions for its nodes. Odd seeds give weights."""
    rng = random.Random(seed)
    name = list(NAMINGS.values())[seed % len(NAMINGS)]
    nodes = [name(k) for k in range(rng.randint(2, 30))]
    rng.shuffle(nodes)
    graph = rng.choice([nx.Graph, nx.DiGraph, nx.MultiGraph, nx.MultiDiGraph])()
    graph.add_nodes_from(nodes)
    for _ in range(rng.randint(1, 2 * len(nodes))):
        graph.add_edge(*rng.sample(nodes, 2), **({"weight": rng.uniform(2, 9)} if seed % 2 else {}))
    return graph, {
        node: (round(rng.uniform(-500, 500), 3), round(rng.uniform(-500, 500), 3)) for node in nodes
    }


def with_pos(graph, pos, spell=tuple):
    """Store each position in the node attribute `pos`, converted by `spell`, and return the graph."""
    nx.set_node_attributes(graph, {node: spell(point) for node, point in pos.items()}, "pos")
    return graph


def with_axes(graph, pos):
    """Store each position in the node attributes `x` and `y`, and return the graph."""
    for node, (x, y) in pos.items():
        graph.nodes[node].update(x=x, y=y)
    return graph


def as_text(graph):
    return nx.relabel_nodes(graph, str)


def lines(generate):
    """Turn a NetworkX function that yields the lines of a file into a function that returns the whole text."""
    return lambda graph: "\n".join(generate(graph)) + "\n"


GML, GRAPHML, GEXF, PAJEK = map(
    lines, (nx.generate_gml, nx.generate_graphml, nx.generate_gexf, nx.generate_pajek)
)


def node_link(graph, key):
    data = nx.node_link_data(graph)
    links = data.pop("links" if "links" in data else "edges")  # which one depends on the version
    return json.dumps({**data, key: links})


WRITERS = {
    "gml": lambda graph, pos: GML(with_pos(as_text(graph), {str(k): v for k, v in pos.items()})),
    "gml with x and y": lambda graph, pos: GML(as_text(with_axes(graph, pos))),
    "gml with NumPy's numbers": lambda graph, pos: GML(
        as_text(with_pos(graph, pos, lambda p: list(np.array(p))))
    ),
    "graphml": lambda graph, pos: GRAPHML(with_axes(graph, pos)),
    "graphml with pos as a tuple": lambda graph, pos: GRAPHML(with_pos(graph, pos, str)),
    "graphml with pos as an array": lambda graph, pos: GRAPHML(
        with_pos(graph, pos, lambda p: str(np.array(p)))
    ),
    "gexf": lambda graph, pos: GEXF(with_axes(graph, pos)),
    "gexf with pos": lambda graph, pos: GEXF(with_pos(graph, pos, str)),
    "node-link with links": lambda graph, pos: node_link(with_pos(graph, pos), "links"),
    "node-link with edges": lambda graph, pos: node_link(with_pos(graph, pos), "edges"),
    "adjacency": lambda graph, pos: json.dumps(nx.adjacency_data(with_pos(graph, pos))),
    "cytoscape": lambda graph, pos: json.dumps(nx.cytoscape_data(with_pos(graph, pos))),
}


def read(text, name="x"):
    return open_file(text.encode(), name).network


def assert_equal(found, graph, called=lambda node: node.id):
    """Assert that the file `found` has the nodes and links of the NetworkX graph. `called` gives a node's name there."""
    names = {node.id: called(node) for node in found.topology.nodes}
    assert sorted(names.values()) == sorted(map(str, graph))
    links = [frozenset(names[end] for end in link) for link in found.topology.links]
    assert len(set(links)) == len(links)
    assert set(links) == {frozenset((str(a), str(b))) for a, b in graph.edges()}


@pytest.mark.slow
@pytest.mark.parametrize("writer", WRITERS)
def test_nodes_links_and_positions_written_by_networkx_are_read_unchanged(writer):
    for seed in SEEDS:
        graph, pos = random_graph(seed)
        found = read(WRITERS[writer](graph, pos))
        assert_equal(found, graph)
        assert {node.id: (node.x, node.y) for node in found.topology.nodes} == {
            str(k): v for k, v in pos.items()
        }
        notes = " ".join(found.notes)
        one_way = {(str(a), str(b)) for a, b in graph.edges() if not graph.has_edge(b, a)}
        has_two_way = len(one_way) < len(found.topology.links)
        assert ("weight" in notes, "directions" in notes) == (bool(seed % 2), not has_two_way)
        qualities = zip(found.topology.links, found.topology.quality or (), strict=False)
        assert {link for link, pair in qualities if pair == (1, NEVER)} == (one_way if has_two_way else set())
        assert "attributes of nodes" not in notes


@pytest.mark.parametrize("is_placed", [False, True])
def test_pajek_from_networkx_gives_the_node_names_as_labels(is_placed):
    for seed in SEEDS:
        graph, pos = random_graph(seed)
        found = read(PAJEK(with_axes(graph, pos) if is_placed else graph))
        assert_equal(found, graph, lambda node: node.name or node.id)
        expected = [pos[node] if is_placed else (None, None) for node in graph]
        assert [(node.x, node.y) for node in found.topology.nodes] == expected


def test_json_trees_written_by_networkx_are_read_unchanged():
    for seed in SEEDS:
        rng = random.Random(seed)
        tree = nx.DiGraph((rng.randrange(k), k) for k in range(1, rng.randint(2, 40)))
        tree = nx.relabel_nodes(tree, lambda k: 100 - k)
        assert_equal(read(json.dumps(nx.tree_data(tree, 100))), tree)


@pytest.mark.parametrize("convert", [nx.to_dict_of_lists, nx.to_dict_of_dicts])
def test_json_neighbour_dictionaries_are_read_unchanged(convert):
    for seed in SEEDS:
        graph = as_text(nx.Graph(random_graph(seed)[0]))
        assert_equal(read(json.dumps(convert(graph))), graph)


@pytest.mark.slow
@pytest.mark.parametrize(("write", "name"), [(nx.to_graph6_bytes, "x.g6"), (nx.to_sparse6_bytes, "x.s6")])
def test_graph6_and_sparse6_written_by_networkx_are_read_unchanged(write, name):
    for count in (*range(1, 34), *range(58, 66)):
        graph = nx.gnp_random_graph(count, 0.2, seed=count)
        assert_equal(open_file(write(graph), "x").network, graph)
        assert_equal(open_file(write(graph, header=False), name).network, graph)

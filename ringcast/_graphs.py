"""Converts a NetworkX graph to the topology of a scenario, and the links, tree or ring of a run to a NetworkX graph.

Pictures draw the y axis of `pos` downwards, so they mirror a plot of Matplotlib.
"""

import sys
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Any

lazy import networkx as nx

from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.documents.field_types import is_printable
from engine.documents.limits import MAX_ID
from engine.networks.explicit import SIGNALS
from engine.networks.formats.attributes import BY_ATTRIBUTE, Unused, link_advice
from engine.networks.formats.defaults import networkx_defaults, with_defaults
from engine.networks.formats.edge_ratios import EdgeRatios
from engine.networks.formats.own_files import OWN_UNIT
from engine.networks.formats.radio_values import RadioValues
from engine.networks.geo_origin import ProjectedOrigin
from engine.run import views
from engine.run.simulation.simulation import Simulation
from ringcast._graph_positions import positions_of
from ringcast._labels import Labels, builtin, text_of

RELABEL = "networkx.convert_node_labels_to_integers(graph)"


def is_graph(value: object) -> bool:
    """Whether the value is a NetworkX graph. This does not import NetworkX: a program with a graph has done so."""
    return isinstance(value, getattr(sys.modules.get("networkx"), "Graph", ()))


def as_topology(graph: nx.Graph[Any], labels: Labels, path: str) -> dict[str, Any]:
    """Convert a graph to an explicit topology with the nodes in the same order, and record their labels in `labels`.

    Raises: ScenarioError for a graph that a network cannot express.
    """
    if not len(graph):
        raise ScenarioError(path, str(graph), "a graph with at least one node", "no nodes")
    by_id: dict[str, Hashable] = {}
    for label in graph:
        node_id = labels.add(label)
        if node_id in by_id:
            allowed = f"labels that differ as text, as after {RELABEL}"
            raise ScenarioError(path, f"{by_id[node_id]!r} and {label!r}", allowed, "two nodes have one id")
        if not (node_id.strip() and is_printable(node_id) and len(node_id) <= MAX_ID and node_id != "*"):
            allowed = f'labels of 1 to {MAX_ID} printable characters other than "*", as after {RELABEL}'
            raise ScenarioError(path, node_id, allowed, "this label cannot be the id of a node")
        by_id[node_id] = label
    positions, origin = positions_of(graph, [], path)
    nodes = [{"id": node_id, **position} for node_id, position in zip(by_id, positions, strict=True)]
    unit = {"unit": "m"} if all("x" in node for node in nodes) else {}
    of_nodes, of_links = _radio_values(graph, [], path)
    nodes = [node | of_nodes.get(node_id, {}) for node_id, node in zip(by_id, nodes, strict=True)]
    # Latitudes and longitudes of only some nodes give a drawing, which has no place on the Earth.
    site = {"origin": origin.model_dump()} if origin and (unit or isinstance(origin, ProjectedOrigin)) else {}
    return {"kind": "explicit", "nodes": nodes, **unit, **site, **of_links}


def _radio_values(
    graph: nx.Graph[Any], notes: list[str], path: str = "topology"
) -> tuple[dict[str, dict[str, Any]], dict[str, Any]]:
    """Return the values of the nodes by id, and the topology's links and measurements. Remarks go to `notes`."""
    values, ratios, ids = RadioValues(), EdgeRatios(), {label: text_of(label) for label in graph}
    of_nodes, of_edges = networkx_defaults(graph.graph)
    ratios.zero_is_unreported = OWN_UNIT in graph.graph
    for label, data in graph.nodes(data=True):
        values.node(ids[label], with_defaults(_plain(data), of_nodes), f"node {ids[label]}")
    for a, b, data in graph.edges(data=True):
        fields, where = with_defaults(_plain(data), of_edges), f"the edge from {ids[a]} to {ids[b]}"
        values.link(ids[a], ids[b], fields, where)
        ratios.link(ids[a], ids[b], fields, where, graph.is_directed())
    links = [(ids[a], ids[b]) for a, b in _links(graph, path)]
    # An edge with a signal may be one-way, because only that direction may have been measured.
    has_signals = bool(values.signals) or not values.unusable.keys().isdisjoint(SIGNALS)
    if not has_signals and ratios.ignored_directions(links):
        a, b = next(iter(graph.edges()))
        allowed = "graph.to_undirected(), or an attribute pdr on the edges if they are one-way links"
        raise ScenarioError(path, f"{a!r} to {b!r}", allowed, "every edge leads in one direction only")
    # An unknown hop stays as a node, because a program may refer to all nodes of its graph.
    hops = values.leave_out_unknown_hops(links, notes)
    links = [link for link in links if hops.isdisjoint(link)]
    qualities = ratios.finish(links, notes, has_signals)
    links = [link for link in links if qualities.get(link, ()) is not None]
    fields = {"links": links} | values.finish(ids.values(), links, notes)
    if qualities:
        fields["quality"] = [qualities.get(link, (0.0, 0.0)) for link in links]
    return values.of_nodes, fields | {
        key: list(map(list, fields[key])) for key in ("links", "quality", *SIGNALS) if key in fields
    }


def _plain(attributes: dict[Any, Any]) -> dict[str, Any]:
    return {str(name): builtin(value) for name, value in attributes.items()}


def ignored_link_properties(graph: nx.Graph[Any]) -> list[str]:
    """Return notes on degrees, on missing or unusable radio values, and on ignored attributes of links."""
    unused, notes = Unused(), list[str]()
    positions_of(graph, notes)
    _radio_values(graph, notes)
    for *_, data in graph.edges(data=True):
        unused.link(_plain(data), is_measured=True)
    return notes + link_advice(unused.of_links, BY_ATTRIBUTE)


def _links(graph: nx.Graph[Any], path: str) -> Iterator[tuple[Hashable, Hashable]]:
    """Yield each link of the graph once. Raise ScenarioError for self-loops and parallel edges."""
    seen: set[tuple[Hashable, Hashable]] = set()
    for a, b in graph.edges():
        edge = f"{a!r} to {b!r}"
        if a == b:
            allowed = "none; graph.remove_edges_from(list(networkx.selfloop_edges(graph))) removes them"
            raise ScenarioError(path, edge, allowed, "a self-loop")
        if (a, b) in seen:
            allowed = "one link between two nodes; networkx.Graph(graph) merges them"
            raise ScenarioError(path, edge, allowed, "parallel edges")
        if (b, a) not in seen:
            yield a, b
        seen.add((a, b))


def of_run(
    simulation: Simulation, nodes: Sequence[Hashable], coordinates: Iterable[Sequence[float]], kind: str
) -> nx.Graph[Hashable]:
    """Return the links, tree or ring of a run as a graph of all nodes, with `pos` and `alive`. Raises: ScenarioError"""
    spec = simulation.spec
    kinds = ["links", *(name for name in ("tree", "ring") if name in spec.overlays)]
    if kind not in kinds:
        raise ScenarioError("kind", kind, ", ".join(kinds), f"a run of {spec.title} has no such graph")
    graph: nx.Graph[Hashable] = nx.Graph() if kind == "links" else nx.DiGraph()
    alive = simulation.sim.alive
    for v, position in enumerate(zip(*coordinates, strict=True)):
        graph.add_node(nodes[v], pos=position, alive=bool(alive[v]))
    if kind == "ring":
        for node, ring_positions in zip(nodes, views.positions(simulation), strict=True):
            graph.nodes[node]["positions"] = list(ring_positions)
    edges = {"links": _working_links, "tree": _tree_edges, "ring": _ring_edges}[kind](simulation)
    graph.add_edges_from((nodes[v], nodes[w]) for v, w in edges if alive[v] and alive[w])
    return graph


def _working_links(simulation: Simulation) -> Iterator[tuple[int, int]]:
    """Yield the links that work in both directions, and the links between each client and its router."""
    receivers = [set(simulation.receivers(v)) for v in range(simulation.sim.n)]
    yield from ((v, w) for v, row in enumerate(receivers) for w in sorted(row) if v < w and v in receivers[w])
    yield from ((router, v) for v, router in enumerate(simulation.network.home) if router not in (v, NONE))


def _tree_edges(simulation: Simulation) -> Iterator[tuple[int, int]]:
    """Return the edges of the spanning tree as (parent, child)."""
    parents = simulation.parents(range(simulation.sim.n))
    return ((parent, v) for v, parent in enumerate(parents) if parent not in (v, NONE))


def _ring_edges(simulation: Simulation) -> Iterator[tuple[int, int]]:
    """Yield an edge from the node at each ring position to the node at the next position. Each root has its own ring."""
    positions, n = views.positions(simulation), simulation.sim.n
    roots = simulation.overlay("tree", "root") or [NONE] * n
    lengths = simulation.overlay("ring", "length") or [0] * n
    # Map (root, position) to the nodes that claim this position. There may be several while the ring is incorrect.
    owners = defaultdict[tuple[int, int], list[int]](list)
    for v, node_positions in enumerate(positions):
        for position in node_positions:
            owners[roots[v], position].append(v)
    for v, node_positions in enumerate(positions):
        for position in node_positions if lengths[v] > 0 else ():
            yield from ((v, w) for w in owners[roots[v], (position + 1) % lengths[v]] if w != v)

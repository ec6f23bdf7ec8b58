"""Converts the many shapes in which JSON holds a graph to a list of nodes and a list of links."""

from collections.abc import Callable
from typing import Any, NamedTuple

from engine.networks.formats.attributes import number_in, point_in

LINK_LISTS = ("links", "edges")
END_KEYS = (("source", "target"), ("from", "to"), ("a", "b"))
"""The pairs of keys that can hold the ends of a link."""
_POSITION_KEYS = frozenset(("x", "lat", "latitude", "pos", "position", "location"))
_WRAPPERS = ("batadv", "graph", "elements", "data", "network")
"""Fields that hold the graph: in Freifunk's graph.json, the JSON Graph Format, Cytoscape, and answers of servers."""


class JsonGraph(NamedTuple):
    """The nodes and links as JSON values. `links` is None if there are none; `by_index` says that ends are indices.

    `others`: the names of further lists in the file. `attributes`: those of the graph itself, as NetworkX writes them.
    """

    nodes: list[Any]
    links: list[Any] | None
    by_index: bool = False
    is_directed: bool = False
    others: tuple[str, ...] = ()
    attributes: object = None


def graph_in(tree: Any) -> JsonGraph | None:
    """Return the graph in JSON data, or None if the data has none of the known shapes."""
    if isinstance(tree, list):
        return _from_list(tree)
    if not isinstance(tree, dict):
        return None
    shapes: tuple[Callable[[dict[str, Any]], JsonGraph | None], ...] = (
        _from_adjacency, _from_neighbours, _from_lists, _from_wrapper, _from_tree,
    )  # fmt: skip
    # The first shape that matches wins.
    graph = next((found for shape in shapes if (found := shape(tree)) is not None), None)
    if graph is None:
        return None
    # Graphology and Gephi's JSON state the type in `options`, and mark the undirected edges of a mixed graph.
    options = tree.get("options")
    has_directed_type = isinstance(options, dict) and options.get("type") in ("directed", "mixed")
    is_directed = graph.is_directed or tree.get("directed") is True or has_directed_type
    return graph._replace(is_directed=is_directed, attributes=graph.attributes or tree.get("graph"))


def _from_lists(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in the node-link data of NetworkX, D3, NetJSON and many other programs."""
    # The links are in `links` or `edges`. A field with content is preferred to an empty field.
    links_key = next(
        (links_key for links_key in LINK_LISTS if tree.get(links_key)),
        next((k for k in LINK_LISTS if k in tree), ""),
    )
    nodes, links = tree.get("nodes"), tree.get(links_key) if links_key else None
    if isinstance(nodes, dict):
        nodes = [_with_id(node, fields) for node, fields in nodes.items()]
    # A list of links alone is enough, because the links name their nodes.
    if nodes is None and isinstance(links, list) and any(_is_link(link, END_KEYS) for link in links):
        nodes = []
    if not isinstance(nodes, list) or not isinstance(links, list | None):
        return None
    unread_lists = [
        k for k, v in tree.items() if k not in ("nodes", "graph", links_key) and isinstance(v, list) and v
    ]
    return JsonGraph(nodes, links, others=tuple(unread_lists))


def _with_id(node: str, fields: Any) -> dict[str, Any]:
    """Return a node from an entry of an object whose keys are the ids."""
    if isinstance(fields, dict):
        return {"id": node, **fields}
    # A bare value is the node's name if it is a text, its position if it is a point, and otherwise just a value.
    return {"id": node, "name" if isinstance(fields, str) else "pos" if point_in(fields) else "value": fields}


def _from_wrapper(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph inside a field such as `graph` or `elements`."""
    return next((graph for key in _WRAPPERS if (graph := graph_in(tree.get(key))) is not None), None)


def _from_list(entries: list[Any]) -> JsonGraph | None:
    """Return the graph in a list of links, or in Cytoscape's mixed list of nodes and links."""
    # An entry with a position is a node, even if it has attributes such as `from` and `to`.
    are_placed = any(isinstance(entry, dict) and not _POSITION_KEYS.isdisjoint(entry) for entry in entries)
    if entries and all(_is_link(entry, END_KEYS[:1] if are_placed else END_KEYS) for entry in entries):
        return JsonGraph([], entries)
    links = [entry for entry in entries if _is_link(entry)]
    nodes = [entry for entry in entries if not _is_link(entry)]
    # Cytoscape wraps the fields of each node in `data`.
    are_elements = all(isinstance(node, dict) and isinstance(node.get("data"), dict) for node in nodes)
    return JsonGraph(nodes, links) if links and are_elements else None


def _is_link(entry: Any, pairs: tuple[tuple[str, str], ...] = END_KEYS[:1]) -> bool:
    """Return whether a JSON value is a link: a pair of strings, or an object with one of these pairs of keys."""
    if isinstance(entry, list):  # two numbers may as well be a position
        return len(entry) == 2 and all(isinstance(end, str) for end in entry)
    fields = entry.get("data", entry) if isinstance(entry, dict) else None
    return isinstance(fields, dict) and any(a in fields and b in fields for a, b in pairs)


def _from_adjacency(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in NetworkX's `adjacency_data`, which has a list of neighbours for each node."""
    nodes, adjacency = tree.get("nodes"), tree.get("adjacency")
    if not isinstance(nodes, list) or not isinstance(adjacency, list) or len(nodes) != len(adjacency):
        return None
    if not all(isinstance(neighbours, list) for neighbours in adjacency):
        return None
    entries = [*nodes, *(neighbour for neighbours in adjacency for neighbour in neighbours)]
    if not all(isinstance(entry, dict) and "id" in entry for entry in entries):
        return None
    links = [
        [node["id"], neighbour["id"], neighbour]
        for node, neighbours in zip(nodes, adjacency, strict=True)
        for neighbour in neighbours
    ]
    return JsonGraph(nodes, links)


def _from_neighbours(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in `{"a": ["b"], "b": ["a"]}`, or with objects for the lists. Every neighbour must be a key."""
    if "nodes" in tree or not all(isinstance(neighbours, list | dict) for neighbours in tree.values()):
        return None
    links = []
    for node, neighbours in tree.items():
        for neighbour in neighbours:
            if not isinstance(neighbour, str | int) or str(neighbour) not in tree:
                return None
            # In an object, each neighbour maps to the link's attributes or to its weight. A weight of 0 means no link.
            value = neighbours[neighbour] if isinstance(neighbours, dict) else {}
            if isinstance(value, dict) or number_in(value):
                fields = value if isinstance(value, dict) else {"weight": value}
                links.append([node, str(neighbour), fields])
            elif value != 0:
                return None
    return JsonGraph(list(tree), links) if links else None


def _from_tree(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in NetworkX's `tree_data` or a hierarchy of D3, where each node has its `children`."""
    if not isinstance(tree.get("children"), list) or not ("id" in tree or "name" in tree):
        return None
    nodes: list[Any] = []
    links: list[Any] = []
    # The tree is walked depth first, with a stack of (index of the parent, node). A node's index is its place in `nodes`.
    stack: list[tuple[int | None, Any]] = [(None, tree)]
    while stack:
        parent, node = stack.pop()
        if parent is not None:
            links.append([parent, len(nodes)])
        if isinstance(node, dict) and isinstance(node.get("children"), list):
            stack += [(len(nodes), child) for child in reversed(node["children"])]
            node = {key: value for key, value in node.items() if key != "children"}
        nodes.append(node)
    return JsonGraph(nodes, links, by_index=True)

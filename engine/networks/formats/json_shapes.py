"""Converts the many shapes in which JSON holds a graph to a list of nodes and a list of links."""

from collections.abc import Callable
from typing import Any, NamedTuple

from engine.networks.formats.attributes import number_in, point_in

LINK_LISTS = ("links", "edges")
_WRAPPERS = ("batadv", "graph", "elements", "data", "network")
"""Fields that hold the graph: in Freifunk's graph.json, the JSON Graph Format, Cytoscape, and answers of servers."""


class JsonGraph(NamedTuple):
    """The nodes and links as JSON values. `links` is None if there are none; `by_index` says that ends are indices.

    `others`: the names of further lists in the file.
    """

    nodes: list[Any]
    links: list[Any] | None
    by_index: bool = False
    is_directed: bool = False
    others: tuple[str, ...] = ()


def graph_in(tree: Any) -> JsonGraph | None:
    """Return the graph in JSON data, or None if the data has none of the known shapes."""
    if isinstance(tree, list):
        return _from_list(tree)
    if not isinstance(tree, dict):
        return None
    shapes: tuple[Callable[[dict[str, Any]], JsonGraph | None], ...] = (
        _from_adjacency, _from_neighbours, _from_lists, _from_wrapper, _from_tree,
    )  # fmt: skip
    graph = next((found for shape in shapes if (found := shape(tree)) is not None), None)
    return graph._replace(is_directed=True) if graph and tree.get("directed") is True else graph


def _from_lists(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in the node-link data of NetworkX, D3, NetJSON and many other programs."""
    key = next((key for key in LINK_LISTS if tree.get(key)), next((k for k in LINK_LISTS if k in tree), ""))
    nodes, links = tree.get("nodes"), tree.get(key) if key else None
    if isinstance(nodes, dict):
        nodes = [_with_id(node, fields) for node, fields in nodes.items()]
    if nodes is None and isinstance(links, list) and any(map(_is_link, links)):
        nodes = []
    if not isinstance(nodes, list) or not isinstance(links, list | None):
        return None
    others = [k for k, v in tree.items() if k not in ("nodes", "graph", key) and isinstance(v, list) and v]
    return JsonGraph(nodes, links, others=tuple(others))


def _with_id(node: str, fields: Any) -> dict[str, Any]:
    """Return a node from an entry of an object whose keys are the ids."""
    if isinstance(fields, dict):
        return {"id": node, **fields}
    return {"id": node, "name" if isinstance(fields, str) else "pos" if point_in(fields) else "value": fields}


def _from_wrapper(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph inside a field such as `graph` or `elements`."""
    return next((graph for key in _WRAPPERS if (graph := graph_in(tree.get(key))) is not None), None)


def _from_list(entries: list[Any]) -> JsonGraph | None:
    """Return the graph in a list of links, or in Cytoscape's mixed list of nodes and links."""
    links = [entry for entry in entries if _is_link(entry)]
    nodes = [entry for entry in entries if not _is_link(entry)]
    are_elements = all(isinstance(node, dict) and isinstance(node.get("data"), dict) for node in nodes)
    return JsonGraph(nodes, links) if links and are_elements else None


def _is_link(entry: Any) -> bool:
    """Return whether a JSON value is a link: a pair of strings, or an object with `source` and `target`."""
    if isinstance(entry, list):  # two numbers may as well be a position
        return len(entry) == 2 and all(isinstance(end, str) for end in entry)
    fields = entry.get("data", entry) if isinstance(entry, dict) else None
    return isinstance(fields, dict) and "source" in fields and "target" in fields


def _from_adjacency(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in NetworkX's `adjacency_data`, which has a list of neighbours for each node."""
    nodes, adjacency = tree.get("nodes"), tree.get("adjacency")
    if not isinstance(nodes, list) or not isinstance(adjacency, list) or len(nodes) != len(adjacency):
        return None
    if not all(isinstance(row, list) for row in adjacency):
        return None
    entries = [*nodes, *(other for row in adjacency for other in row)]
    if not all(isinstance(entry, dict) and "id" in entry for entry in entries):
        return None
    links = [
        {**other, "source": node["id"], "target": other["id"]}
        for node, row in zip(nodes, adjacency, strict=True)
        for other in row
    ]
    return JsonGraph(nodes, links)


def _from_neighbours(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in `{"a": ["b"], "b": ["a"]}`, or with objects for the lists. Every neighbour must be a key."""
    if "nodes" in tree or not all(isinstance(row, list | dict) for row in tree.values()):
        return None
    links = []
    for node, row in tree.items():
        for other in row:
            if not isinstance(other, str | int) or str(other) not in tree:
                return None
            value = row[other] if isinstance(row, dict) else {}
            if isinstance(value, dict) or number_in(value):
                fields = value if isinstance(value, dict) else {"weight": value}
                links.append({**fields, "source": node, "target": str(other)})
            elif value != 0:
                return None
    return JsonGraph(list(tree), links) if links else None


def _from_tree(tree: dict[str, Any]) -> JsonGraph | None:
    """Return the graph in NetworkX's `tree_data` or a hierarchy of D3, where each node has its `children`."""
    if not isinstance(tree.get("children"), list) or not ("id" in tree or "name" in tree):
        return None
    nodes: list[Any] = []
    links: list[Any] = []
    waiting: list[tuple[int | None, Any]] = [(None, tree)]
    while waiting:
        parent, node = waiting.pop()
        if parent is not None:
            links.append([parent, len(nodes)])
        if isinstance(node, dict) and isinstance(node.get("children"), list):
            waiting += [(len(nodes), child) for child in reversed(node["children"])]
            node = {key: value for key, value in node.items() if key != "children"}
        nodes.append(node)
    return JsonGraph(nodes, links, by_index=True)

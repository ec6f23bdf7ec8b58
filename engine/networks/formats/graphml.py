"""Reads GraphML with names, positions, latitudes, longitudes and link qualities, including yEd's dialect."""

from dataclasses import dataclass
from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.attributes import Unused, position_in
from engine.networks.formats.defaults import edge_values, node_values, with_defaults
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.drawings import has_styles
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.formats.networkx_writer import write_graphml
from engine.networks.formats.own_files import OWN_UNIT
from engine.networks.formats.xml_reader import elements, local_name
from engine.networks.formats.yed import arrowheads, is_folder, label_and_middle

_NAMES = ("name", "label", "d_name")
_WRITTEN_KEYS = (
    '<key id="name" for="node" attr.name="name" attr.type="string"/>',
    '<key id="x" for="node" attr.name="x" attr.type="double"/>',
    '<key id="y" for="node" attr.name="y" attr.type="double"/>',
    '<key id="tq" for="edge" attr.name="tq" attr.type="double"/>',
    '<key id="tq_back" for="edge" attr.name="tq_back" attr.type="double"/>',
)
"""The keys that identify those files of Ringcast that are older than OWN_UNIT."""
_BOOLEANS = {"true": True, "1": True, "false": False, "0": False}


@dataclass
class _Edge:
    """An edge with its data. `is_directed` is None while it depends on the graph, whose end tag comes later."""

    where: str
    ends: dict[str, str]
    values: dict[str, str]
    is_directed: bool | None


def _read(content: Content) -> NetworkFile:
    reader = _Reader(content.name)
    reader.draft.ratios.zero_is_unreported = all(key in content.text for key in _WRITTEN_KEYS)
    for tag, element in elements(content, "graphml", "GraphML"):
        reader.take(tag, element)
    return reader.finish()


class _Reader:
    """Collects a network from the elements of a file. Links are added last, because an edge may precede its nodes."""

    def __init__(self, name: str) -> None:
        self.name, self.draft, self.unused = name, Draft(), Unused()
        self.keys: dict[str, str] = {}  # the name of each attribute, by the id of its key
        self.defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self.counts = {"node": 0, "edge": 0}
        self.edges: dict[Any, _Edge] = {}  # by their elements
        self.folders: list[
            tuple[str, str | None]
        ] = []  # yEd's groups, which are nodes only if they have links

    def take(self, tag: str, element: Any) -> None:
        """Process one complete GraphML element: an attribute declaration, a node, an edge or a property of the graph.

        Hyperedges, which a network cannot hold, are recorded for a note. Raises ScenarioError.
        """
        if tag == "key":
            self._take_key(element)
        # Files that Ringcast wrote state the unit of their positions, and other values of the whole network.
        elif tag == "data" and (key := self.keys.get(element.get("key", ""), "")).startswith("ringcast_"):
            self.draft.own.graph[key] = element.text
        elif tag == "graph":
            for edge in filter(None, map(self.edges.get, element)):
                if edge.is_directed is None:
                    edge.is_directed = element.get("edgedefault") == "directed"
        elif tag == "hyperedge":
            self.unused.part("hyperedges")
        elif tag == "graphml" and sum(local_name(part.tag) == "graph" for part in element) > 1:
            self.draft.notes.append("the graphs of the file were joined into one network")
        elif tag in self.counts:
            self._take_node_or_edge(tag, element)

    def _take_key(self, element: Any) -> None:
        """Remember the name of an attribute, and its default value."""
        name = element.get("attr.name", element.get("yfiles.type", element.get("id", ""))).lower()
        self.keys[element.get("id", "")] = name
        default = next((part.text or "" for part in element if local_name(part.tag) == "default"), "").strip()
        # A key without `for` is for all elements, according to GraphML's schema.
        owner, declared = element.get("for", "all"), {name: default} if default else {}
        if owner in ("node", "all"):
            self.defaults["node"] |= node_values(declared)
        if owner in ("edge", "all"):
            self.defaults["edge"] = edge_values(self.defaults["edge"] | declared)
        if owner == "edge":
            self.unused.link(declared, is_measured=True)
        elif owner in ("node", "all") and not edge_values(declared):
            self.unused.node(declared, node_values(declared))

    def _take_node_or_edge(self, tag: str, element: Any) -> None:
        """Read a `<node>` or an `<edge>` with its data. Edges and yEd's groups are kept until `finish`."""
        self.counts[tag] += 1
        where = f"{self.name}, {tag} {self.counts[tag]:,}"
        values = {}
        for part in element:
            if local_name(part.tag) == "data":
                key = part.get("key", "")
                values[self.keys.get(key, key)] = (part.text or "").strip()
        values = with_defaults(values, self.defaults[tag])
        if tag == "edge":
            self.edges[element] = _edge(element, values, where)
            self.unused.link(values, ("id", "key", "edgegraphics"), is_measured=True)
        elif is_folder(element):
            self.folders.append((where, element.get("id")))
        else:
            _read_node(self.draft, element, values, where, self.unused)
        element.clear()

    def finish(self) -> NetworkFile:
        """Add the links, and return the network. Raises ScenarioError."""
        self.draft.take_own_unit(self.draft.own.graph.get(OWN_UNIT))
        linked = {node for edge in self.edges.values() for node in edge.ends.values()}
        # A group of yEd becomes a node only if an edge ends at it.
        for where, folder in self.folders:
            if folder in linked:
                self.draft.node(folder, where)
        for edge in self.edges.values():
            a, b = (self.draft.end(node, f"{edge.where}, {end}") for end, node in edge.ends.items())
            self.draft.edge(a, b, edge.values, edge.where, bool(edge.is_directed))
        self.draft.own.are_used(self.unused)
        self.draft.notes += self.unused.notes()
        return self.draft.finish("graphml", self.name)


def _edge(element: Any, values: dict[str, str], where: str) -> _Edge:
    """Return an `<edge>` with the ends in the order of its direction."""
    ends, is_directed = ["source", "target"], _BOOLEANS.get(element.get("directed", "").lower())
    if is_directed is None and (heads := arrowheads(element)):
        is_directed = heads[0] != heads[1]
        if heads == (True, False):
            ends.reverse()
    return _Edge(where, {end: element.get(end, "") for end in ends}, values, is_directed)


def _read_node(draft: Draft, node: Any, values: dict[str, str], where: str, unused: Unused) -> None:
    """Add a GraphML node to the draft, with the name and position from its data `values`, or else from yEd's shape."""
    label, shape_centre = label_and_middle(node)
    name = next((values[k] for k in _NAMES if values.get(k)), label)
    (position, position_keys), lat_lon = position_in(values), place_in(values)
    if not position and values.get("x") and values.get("y"):
        # x and y are present but were not recognised as a point. Converting them here reports a text that is no number.
        position = [_number(values[axis], where, axis) for axis in "xy"]
    node_id = draft.node(node.get("id"), where, name, position or shape_centre, lat_lon)
    draft.radio.node(node_id, values, where)
    draft.own.add_node(node_id, values)
    draft.is_drawing |= bool(shape_centre) and not position
    non_empty = {key: value for key, value in values.items() if value}
    draft.looks_drawn |= has_styles(non_empty)
    unused.node(non_empty, (*_NAMES, *OWN_KEYS, *position_keys), has_place=lat_lon is not None)


def _number(text: str, where: str, field: str) -> float:
    try:
        return float(text)
    except ValueError:
        raise ScenarioError(f"{where}, {field}", text[:60], "a number", "not a number") from None


def _recognises(content: Content) -> bool:
    """Accept any XML that no other format claims. The reader names any root other than <graphml> in its error."""
    return content.is_xml and content.root not in ("gexf", "simconf")


GRAPHML = Format("graphml", "GraphML", _recognises, _read, write_graphml, (".graphml",))

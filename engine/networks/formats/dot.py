"""Reads Graphviz files (`.dot`, `.gv`): graphs and digraphs, with subgraphs, attributes and their defaults."""

import html
import re
from html.entities import html5

from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.attributes import Unused, position_in
from engine.networks.formats.defaults import node_values
from engine.networks.formats.dot_parser import ARROW_KEYS, BLANKS, QUOTED, WORD, parse_dot
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in

_START = re.compile(
    rf"{BLANKS}(?:strict\b{BLANKS})?(?:di)?graph\b{BLANKS}(?:(?:{QUOTED}|{WORD}){BLANKS})?\{{", re.IGNORECASE
)
_LINE_BREAK = re.compile(r"\\[nlr]")
_ENTITY = re.compile(r"&(#[0-9]{1,7}|#[xX][0-9a-fA-F]{1,6}|[A-Za-z][A-Za-z0-9]{1,30});")


def _read(content: Content) -> NetworkFile:
    """Return the network in a Graphviz file, with the nodes' labels and positions, and notes on unused attributes."""
    graph = parse_dot(content.text, content.name)
    draft, unused = Draft(is_drawing=True), Unused()
    unused.node(graph.node_defaults, node_values(graph.node_defaults))
    unused.link(dict.fromkeys(graph.edge_attributes), ARROW_KEYS, is_measured=True)
    if graph.has_more_graphs:
        unused.part("all graphs but the first")
    for node, (line, attributes) in graph.nodes.items():
        # In a Graphviz label, \N stands for the node's id, which is also the default label.
        label = _LINE_BREAK.sub(" ", attributes.get("label", "\\N")).replace("\\N", node[:200])
        (position, position_keys), lat_lon = position_in(attributes), place_in(attributes)
        name = _decoded(label) if "label" in attributes or _ENTITY.search(node) else None
        draft.node(
            node, f"{content.name}, line {line}", name, position, lat_lon, is_y_up=position_keys == ("pos",)
        )
        draft.radio.node(node, attributes, f"{content.name}, line {line}")
        unused.node(attributes, ("label", *OWN_KEYS, *position_keys), has_place=lat_lon is not None)
    for line, tail, head, values in graph.edges:
        at_tail = values["dir"] in ("back", "both") and values.get("arrowtail") != "none"
        at_head = values["dir"] in ("forward", "both") and values.get("arrowhead") != "none"
        a, b = (head, tail) if at_tail and not at_head else (tail, head)
        # In Graphviz, an empty value stands for no value.
        given = {key: value for key, value in values.items() if value and key not in ARROW_KEYS}
        draft.edge(a, b, given, f"{content.name}, line {line}", at_tail != at_head)
    draft.notes += unused.notes()
    return draft.finish("dot", content.name)


def _decoded(label: str) -> str:
    """The label as Graphviz shows it. Unlike HTML, Graphviz decodes only entities that end with a semicolon."""
    return _ENTITY.sub(lambda m: html.unescape(m[0]) if m[1][0] == "#" else html5.get(m[0][1:], m[0]), label)


def _recognises(content: Content) -> bool:
    return not content.is_xml and _START.match(content.text) is not None


DOT = Format("dot", "Graphviz (DOT)", _recognises, _read, extensions=(".dot", ".gv"))

"""Graphviz, `.dot` and `.gv`: `graph { a -- b }` or `digraph { a -> b }`, with subgraphs, `label` and `pos`."""

import re

from engine.networks.formats.attributes import Unused, position_in
from engine.networks.formats.dot_parser import BLANKS, QUOTED, WORD, parse_dot
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in

_START = re.compile(
    rf"{BLANKS}(?:strict\b{BLANKS})?(?:di)?graph\b{BLANKS}(?:(?:{QUOTED}|{WORD}){BLANKS})?\{{", re.IGNORECASE
)
_LINE_BREAK = re.compile(r"\\[nlr]")


def _read(content: Content) -> NetworkFile:
    graph = parse_dot(content.text, content.name)
    draft, unused = Draft(), Unused(is_directed=graph.is_directed)
    unused.node(graph.node_defaults, ("label",))
    unused.link(dict.fromkeys(graph.edge_attributes))
    if graph.has_more_graphs:
        unused.part("all graphs but the first")
    for node, (line, attributes) in graph.nodes.items():
        label = _LINE_BREAK.sub(" ", attributes.get("label", "")).replace("\\N", node[:200])
        (position, used), place = position_in(attributes), place_in(attributes)
        draft.node(node, f"{content.name}, line {line}", label, position, place)
        unused.node(attributes, ("label", *used), has_place=place is not None)
    for line, tail, head in graph.edges:
        draft.link(tail, head, f"{content.name}, line {line}")
    draft.notes += unused.notes()
    return draft.finish("dot", content.name)


def _recognises(content: Content) -> bool:
    return not content.is_xml and _START.match(content.text) is not None


DOT = Format("dot", "Graphviz (DOT)", _recognises, _read, extensions=(".dot", ".gv"))

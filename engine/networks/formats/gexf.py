"""Reads GEXF as Gephi writes it: nodes with labels, and positions in the element `viz:position` or in attributes."""

from typing import Any

from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.attributes import Unused, point_in, position_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.drawings import has_styles
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.formats.xml_reader import elements, local_name

_TIMES = ("start", "end", "timestamp", "timestamps", "intervals")


def _read(content: Content) -> NetworkFile:
    """Return the network in a GEXF file. Links are added last, because an edge may precede its nodes."""
    draft, unused = Draft(), Unused()
    attribute_names: dict[str, dict[str, str]] = {"node": {}, "edge": {}}  # each class counts its ids anew
    edges: list[tuple[str, str | None, str | None, dict[str, str]]] = []
    for tag, element in elements(content, "gexf", "GEXF"):
        if tag == "attributes":
            names = {part.get("id", ""): part.get("title", "").lower() for part in element}
            attribute_names.setdefault(element.get("class", "node"), {}).update(names)
        elif tag == "graph":
            unused.is_directed |= element.get("defaultedgetype") == "directed"
        # The tag is `node` or `edge`. Its attribute values refer by id to the names that were declared above.
        elif tag in attribute_names:
            values = _values(element, attribute_names[tag])
            if any(key in element.attrib for key in _TIMES) or _child(element, "spells") is not None:
                unused.part("the times at which nodes and links exist")
            if tag == "node":
                _read_node(draft, element, values, f"{content.name}, node {len(draft.ids) + 1:,}", unused)
            else:
                where = f"{content.name}, edge {len(edges) + 1:,}"
                edges.append((where, element.get("source"), element.get("target"), values))
                unused.is_directed |= element.get("type") == "directed"
                unused.link(
                    {"weight": element.get("weight", 1), **values}, ("networkx_key",), is_measured=True
                )
            element.clear()
    for where, source, target, values in edges:
        a, b = draft.end(source, f"{where}, source"), draft.end(target, f"{where}, target")
        draft.link(a, b, where)
        draft.measure(a, b, values, where)
    draft.notes += unused.notes()
    return draft.finish("gexf", content.name)


def _child(element: Any, tag: str) -> Any:
    return next((part for part in element if local_name(part.tag) == tag), None)


def _values(element: Any, titles: dict[str, str]) -> dict[str, str]:
    """Return the attribute values of a node or an edge, by the attributes' names."""
    values: dict[str, str] = {}
    for part in element.iter():
        if local_name(part.tag) == "attvalue":
            key = part.get("for", part.get("id", ""))
            values[titles.get(key, key)] = part.get("value", "")
    return values


def _read_node(draft: Draft, node: Any, values: dict[str, str], where: str, unused: Unused) -> None:
    """Add a GEXF node to the draft. `values` are its attributes; Gephi's drawing position takes precedence over them."""
    viz_position = _child(node, "position")
    position, position_keys = position_in(values)
    if viz_position is not None and (point := point_in(dict(viz_position.attrib))):
        position, position_keys = [point[0], -point[1]], ()  # in Gephi y grows upwards
        draft.is_drawing = True
    draft.looks_drawn |= has_styles(values)
    lat_lon = place_in(values)
    node_id = draft.node(node.get("id"), where, node.get("label"), position, lat_lon)
    draft.radio.node(node_id, values, where)
    unused.node(values, (*OWN_KEYS, *position_keys), has_place=lat_lon is not None)


GEXF = Format("gexf", "GEXF (Gephi)", lambda content: content.root == "gexf", _read, extensions=(".gexf",))

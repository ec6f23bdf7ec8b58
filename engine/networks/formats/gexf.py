"""Reads GEXF as Gephi writes it: nodes with labels, and positions in the element `viz:position` or in attributes."""

from typing import Any

from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.attributes import Unused, point_in, position_in
from engine.networks.formats.defaults import edge_values, node_values, with_defaults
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
    defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
    edges: list[tuple[str, dict[str, str], dict[str, str]]] = []
    default_type = None
    for tag, element in elements(content, "gexf", "GEXF"):
        if tag == "attributes":
            names = {part.get("id", ""): part.get("title", "").lower() for part in element}
            attribute_names.setdefault(element.get("class", "node"), {}).update(names)
            _add_defaults(element, defaults, unused)
        elif tag == "graph":
            default_type = element.get("defaultedgetype")
        # The tag is `node` or `edge`. Its attribute values refer by id to the names that were declared above.
        elif tag in defaults:
            values = with_defaults(_values(element, attribute_names[tag]), defaults[tag])
            if any(key in element.attrib for key in _TIMES) or _child(element, "spells") is not None:
                unused.part("the times at which nodes and links exist")
            if tag == "node":
                _read_node(draft, element, values, f"{content.name}, node {len(draft.ids) + 1:,}", unused)
            else:
                where = f"{content.name}, edge {len(edges) + 1:,}"
                edges.append((where, dict(element.attrib), values))
                unused.link(
                    {"weight": element.get("weight", 1), **values}, ("networkx_key",), is_measured=True
                )
            element.clear()
    for where, edge, values in edges:
        a, b = (draft.end(edge.get(end), f"{where}, {end}") for end in ("source", "target"))
        draft.edge(a, b, values, where, edge.get("type", default_type) == "directed")
    draft.notes += unused.notes()
    return draft.finish("gexf", content.name)


def _add_defaults(attributes: Any, defaults: dict[str, dict[str, str]], unused: Unused) -> None:
    """Add the default values in an `<attributes>` element to `defaults`, which has those of nodes and of edges."""
    declared = {
        part.get("title", "").lower(): text
        for part in attributes
        if (default := _child(part, "default")) is not None and (text := (default.text or "").strip())
    }
    if attributes.get("class", "node") == "node":
        defaults["node"] |= node_values(declared)
        unused.node(declared, node_values(declared))
    elif attributes.get("class") == "edge":
        defaults["edge"] = edge_values(defaults["edge"] | declared)
        unused.link(declared, is_measured=True)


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
    drawn = point_in(dict(viz_position.attrib)) if viz_position is not None else []
    if drawn:
        position, position_keys = drawn[:2], ()
        draft.is_drawing = True
    draft.looks_drawn |= has_styles(values)
    lat_lon = place_in(values)
    node_id = draft.node(node.get("id"), where, node.get("label"), position, lat_lon, is_y_up=bool(drawn))
    draft.radio.node(node_id, values, where)
    unused.node(values, (*OWN_KEYS, *position_keys), has_place=lat_lon is not None)


GEXF = Format("gexf", "GEXF (Gephi)", lambda content: content.root == "gexf", _read, extensions=(".gexf",))

"""GraphML: nodes and edges, with names, positions, places and qualities where keys say so; also as yEd writes it."""

from typing import Any
from xml.sax.saxutils import escape, quoteattr

from engine.core.errors import ScenarioError
from engine.networks.formats.attributes import Unused, position_in
from engine.networks.formats.draft import OWN_UNIT, Draft, NetworkFile, own_unit
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.formats.xml_reader import elements, local_name
from engine.networks.formats.yed import is_folder, label_and_middle
from engine.networks.network import Network

_NAMES = ("name", "label", "d_name")
_WITH_DEFAULTS = {"x": "node", "y": "node", "tq": "edge", "tq_back": "edge"}
"""The attributes whose default values count, and the element that each describes."""


def _read(content: Content) -> NetworkFile:
    what = content.name
    draft, unused = Draft(), Unused()
    keys: dict[str, str] = {}
    edges: list[tuple[str, dict[str, str]]] = []
    folders: list[tuple[str, str | None]] = []
    counts = {"node": 0, "edge": 0}
    defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
    for tag, element in elements(content, "graphml", "GraphML"):
        if tag == "key":
            name = element.get("attr.name", element.get("yfiles.type", element.get("id", ""))).lower()
            keys[element.get("id", "")] = name
            owner = _WITH_DEFAULTS.get(name)
            for part in element:
                # A key without `for` is for all elements, according to GraphML's schema.
                if (
                    owner
                    and local_name(part.tag) == "default"
                    and element.get("for", "all") in (owner, "all")
                ):
                    defaults[owner][name] = (part.text or "").strip()
        elif tag == "data" and keys.get(element.get("key", "")) == OWN_UNIT:
            draft.take_own_unit(element.text)
        elif tag == "graph":
            unused.is_directed |= element.get("edgedefault") == "directed"
        elif tag == "hyperedge":
            unused.part("hyperedges")
        elif tag == "graphml" and sum(local_name(part.tag) == "graph" for part in element) > 1:
            draft.notes.append("the graphs of the file were joined into one network")
        elif tag in counts:
            counts[tag] += 1
            where = f"{what}, {tag} {counts[tag]:,}"
            values = defaults[tag] | {
                keys.get(d.get("key", ""), d.get("key", "")): (d.text or "").strip()
                for d in element
                if local_name(d.tag) == "data"
            }
            if tag == "node":
                if is_folder(element):
                    folders.append((where, element.get("id")))
                else:
                    _read_node(draft, element, values, where, unused)
            else:
                ends = {k: element.get(k, "") for k in ("source", "target")}
                edges.append((where, {**values, **ends}))
                unused.is_directed |= element.get("directed") == "true"
                unused.link(values, ("tq", "tq_back", "id", "key", "edgegraphics"))
            element.clear()
    linked = {values[end] for _, values in edges for end in ("source", "target")}
    for where, folder in folders:
        if folder in linked:
            draft.node(folder, where)
    # An edge may stand before its nodes.
    for where, values in edges:
        a, b = (draft.end(values[k], f"{where}, {k}") for k in ("source", "target"))
        quality = None
        if "tq" in values or "tq_back" in values:
            quality = tuple(_number(values.get(k) or "0", where, k) for k in ("tq", "tq_back"))
            if not all(0 <= q <= 1 for q in quality):
                raise ScenarioError(
                    where, values.get("tq"), "transmit qualities from 0 to 1", "not a quality"
                )
        draft.link(a, b, where, (quality[0], quality[1]) if quality is not None else None)
    draft.notes += unused.notes()
    return draft.finish("graphml", what)


def _read_node(draft: Draft, node: Any, values: dict[str, str], where: str, unused: Unused) -> None:
    label, middle = label_and_middle(node)
    name = next((values[k] for k in _NAMES if values.get(k)), label)
    (position, used), place = position_in(values), place_in(values)
    if not position and values.get("x") and values.get("y"):
        position = [_number(values[axis], where, axis) for axis in "xy"]
    draft.node(node.get("id"), where, name, position or middle, place)
    draft.is_drawing |= bool(middle) and not position
    given = {key: value for key, value in values.items() if value}
    unused.node(given, (*_NAMES, *used), has_place=place is not None)


def _number(text: str, where: str, field: str) -> float:
    try:
        return float(text)
    except ValueError:
        raise ScenarioError(f"{where}, {field}", text[:60], "a number", "not a number") from None


def _write(network: Network) -> str:
    lines = [
        '<?xml version="1.0" encoding="UTF-8"?>',
        '<graphml xmlns="http://graphml.graphdrawing.org/xmlns">',
        '<key id="name" for="node" attr.name="name" attr.type="string"/>',
        '<key id="x" for="node" attr.name="x" attr.type="double"/>',
        '<key id="y" for="node" attr.name="y" attr.type="double"/>',
        '<key id="tq" for="edge" attr.name="tq" attr.type="double"/>',
        '<key id="tq_back" for="edge" attr.name="tq_back" attr.type="double"/>',
        f'<key id="unit" for="graph" attr.name="{OWN_UNIT}" attr.type="string"/>',
        '<graph edgedefault="undirected">',
        f'<data key="unit">{own_unit(network)}</data>',
    ]
    for i, node in enumerate(network.ids):
        lines.append(
            f'<node id={quoteattr(node)}><data key="name">{escape(network.names[i])}</data>'
            f'<data key="x">{network.x[i]!r}</data><data key="y">{network.y[i]!r}</data></node>'
        )
    for k, (i, j) in enumerate(network.links):
        there, back = network.quality[k] if network.quality is not None else (None, None)
        inside = (
            f'<data key="tq">{there}</data><data key="tq_back">{back}</data>' if there is not None else ""
        )
        lines.append(
            f"<edge source={quoteattr(network.ids[i])} target={quoteattr(network.ids[j])}>{inside}</edge>"
        )
    return "\n".join([*lines, "</graph>", "</graphml>", ""])


def _recognises(content: Content) -> bool:
    """XML that no other format claims; the reader refuses any root but <graphml>, and names it."""
    return content.is_xml and content.root not in ("gexf", "simconf")


GRAPHML = Format("graphml", "GraphML", _recognises, _read, _write, (".graphml",))

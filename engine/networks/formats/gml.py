"""Reads GML, such as `graph [ node [ id 1 label "a" ] edge [ source 1 target 2 ] ]`.

Nodes are called by their labels when every node has one, all differ and none is too long, else by their ids.
"""

import html
import re
from collections.abc import Iterator
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH, MAX_ID
from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.attributes import POSITIONS, Unused, number_in, position_in
from engine.networks.formats.defaults import networkx_defaults, with_defaults
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.drawings import has_styles
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.formats.networkx_writer import write_gml
from engine.networks.formats.own_files import OWN_UNIT
from engine.networks.formats.yed import ARROWHEADS

_START = re.compile(
    r'(?>(?:\s*+(?:#[^\n]*+|(?:Creator|Version|comment)\b(?:\s*+"[^"]*+"|[^\n]*+)))*)\s*+graph\s*+\[',
    re.IGNORECASE,
)
_TOKEN = re.compile(
    r'(?P<blank>\s+|\#[^\n]*)|(?P<open>\[)|(?P<close>\])|(?P<text>"[^"]*")'
    r"|NP\.FLOAT\d\d\((?P<numpy>[^()\s]{1,40})\)"  # NetworkX writes NumPy's numbers so
    r"|(?P<number>[+-]?(?:\d++(?:\.\d*+)?|\.\d++)(?:[eE][+-]?\d++)?(?![\w.]))|(?P<word>[A-Za-z_][\w.]*|[+-](?i:inf(?:inity)?|nan))",
    re.ASCII,
)
_OWN_START = re.compile(
    r'graph \[\r?\n  node \[ id 0 label "[^"]*+"(?: name "[^"]*+")? x -?\d++\.\S++ y \S++ \]'
)
"""The start of those files of Ringcast that are older than OWN_UNIT."""
Entry = tuple[str, Any, int]
"""(key, value, line); a nested value is a list of entries."""


def _read(content: Content) -> NetworkFile:
    """Return the first graph of a GML file as a network, with notes on the attributes that were not used."""
    file_name = content.name
    graphs = [
        value
        for key, value, _ in _parse(content.text, file_name)
        if key == "graph" and isinstance(value, list)
    ]
    graph = graphs[0] if graphs else []
    draft, unused = Draft(), Unused()
    if len(graphs) > 1:
        unused.part("all graphs but the first")
    nodes, edges = _blocks(graph, "node", file_name), _blocks(graph, "edge", file_name)
    draft.ratios.zero_is_unreported = _OWN_START.match(content.text) is not None
    draft.own.graph = {key: value for key, value, _ in graph if key.startswith("ringcast_")}
    draft.take_own_unit(draft.own.graph.get(OWN_UNIT))
    of_nodes, of_edges = networkx_defaults(
        _fields([entry for entry in graph if entry[0].endswith("_default")], file_name, 1)
    )
    ids = _add_nodes([(with_defaults(node, of_nodes), where) for node, where in nodes], draft, unused)
    is_directed = 1 in _values_of(graph, "directed")
    for edge, where in edges:
        a, b = (_end(edge.get(end), f"{where}, {end}", ids, draft) for end in ("source", "target"))
        is_one_way = _is_directed(edge, is_directed)
        if is_one_way and _arrowheads(edge.get("graphics")) == (True, False):
            a, b = b, a
        draft.edge(a, b, with_defaults(edge, of_edges), where, is_one_way)
        unused.link(edge, ("source", "target", "id", "key", "directed"), is_measured=True)
    draft.own.are_used(unused)
    draft.notes += unused.notes()
    return draft.finish("gml", file_name)


def _values_of(entries: list[Entry], name: str) -> list[Any]:
    return [value for key, value, _ in entries if key == name]


def _blocks(graph: list[Entry], name: str, what: str) -> list[tuple[dict[str, Any], str]]:
    """Return the fields of each `node` or `edge` block, with its location for errors."""
    return [(_fields(value, what, line), f"{what}, line {line}") for key, value, line in graph if key == name]


def _can_be_ids(labels: list[Any]) -> bool:
    """Return whether every node has a label of its own that is short enough for an id.

    >>> _can_be_ids(["a", "b"]), _can_be_ids(["a", "a"]), _can_be_ids(["a", None])
    (True, False, False)
    """
    are_texts = all(isinstance(label, str) and 0 < len(label) <= MAX_ID for label in labels)
    return are_texts and len(set(labels)) == len(labels)


def _add_nodes(nodes: list[tuple[dict[str, Any], str]], draft: Draft, unused: Unused) -> dict[str, str]:
    """Add the nodes, and return their ids in the network by their ids in the file. Raises ScenarioError."""
    labels_are_ids = _can_be_ids([node.get("label") for node, _ in nodes])
    ids: dict[str, str] = {}
    for node, where in nodes:
        file_id = draft.id_of(node.get("id"), where)
        if file_id in ids:
            raise ScenarioError(where, file_id, "ids that differ", "id given twice")
        (position, position_keys), lat_lon = _position(node), place_in(node)
        unused.node(node, ("id", "label", "name", *OWN_KEYS, *position_keys), has_place=lat_lon is not None)
        # A position from the `graphics` block belongs to a drawing, and is not in metres.
        draft.is_drawing |= position_keys == ("graphics",)
        draft.looks_drawn |= has_styles(node)
        name = node.get("name") if isinstance(node.get("name"), str) else node.get("label")
        ids[file_id] = draft.node(
            node["label"] if labels_are_ids else file_id, where, name, position, lat_lon
        )
        draft.radio.node(ids[file_id], node, where)
        draft.own.add_node(ids[file_id], node)
    return ids


def _end(raw: object, where: str, ids: dict[str, str], draft: Draft) -> str:
    """Return the id of an edge's end. `ids` has the nodes' ids in the network by their ids in the file."""
    file_id = draft.id_of(raw, where)
    return ids[file_id] if file_id in ids else draft.end(file_id, where)


def _is_directed(edge: dict[str, Any], by_default: bool) -> bool:
    """Return whether an edge is directed. yEd calls every graph directed, so a drawn edge needs exactly one arrowhead."""
    if edge.get("directed") in (0, 1):  # Gephi's mixed graphs
        return bool(edge["directed"])
    graphics = edge.get("graphics")
    if not by_default or not isinstance(graphics, dict):
        return by_default
    if "arrow" in graphics:
        return graphics["arrow"] not in ("none", "both")
    at_source, at_target = _arrowheads(graphics)
    # yEd and Cytoscape give every line a `fill`.
    return "fill" not in graphics or at_source != at_target


def _arrowheads(graphics: object) -> tuple[bool, bool]:
    """Return whether yEd, Cytoscape or Graphlet drew an arrowhead at an edge's source and at its target."""
    style = graphics if isinstance(graphics, dict) else {}
    return (
        style.get("sourcearrow") in ARROWHEADS
        or bool(style.get("source_arrow"))
        or style.get("arrow") == "first",
        style.get("targetarrow") in ARROWHEADS or bool(style.get("target_arrow")),
    )


def _position(node: dict[str, Any]) -> tuple[list[float], tuple[str, ...]]:
    """Return the position in the node or in its `graphics` block, and the attributes that gave it."""
    position, used = position_in(node)
    if position or not isinstance(node.get("graphics"), dict):
        return position, used
    position, _ = position_in(node["graphics"])
    return position, ("graphics",) if position else ()


def _fields(value: Any, what: str, line: int) -> dict[str, Any]:
    """Return a block as a dictionary. Repeated keys of a position, as in NetworkX's `pos 1 pos 2`, give a list."""
    if not isinstance(value, list):
        raise ScenarioError(f"{what}, line {line}", value, "a [ … ] block", "not a block")
    values_by_key: dict[str, list[Any]] = {}
    for key, inner, inner_line in value:
        values_by_key.setdefault(key, []).append(
            _fields(inner, what, inner_line) if isinstance(inner, list) else inner
        )
    # Of any other repeated key, the last value counts.
    return {
        key: values if len(values) > 1 and key in POSITIONS else values[-1]
        for key, values in values_by_key.items()
    }


def _tokens(text: str, what: str) -> Iterator[tuple[str, str, int]]:
    """Yield the kind, the text and the line of each token, without white space and comments. Raises ScenarioError."""
    offset, line = 0, 1
    while offset < len(text):
        match = _TOKEN.match(text, offset)
        if match is None:
            start, allowed = text[offset : offset + 30].split("\n")[0], "a key, a number, a text or [ ]"
            raise ScenarioError(f"{what}, line {line}", start, allowed, "not GML")
        if match.lastgroup != "blank":
            yield match.lastgroup or "", match[0], line
        offset, line = match.end(), line + match[0].count("\n")


def _parse(text: str, what: str) -> list[Entry]:
    """Return the top-level entries. A stack replaces recursion, so that deep nesting gives an error and not a crash."""
    # The stack has the entries of each open block. `key` is the (name, line) of a key that still awaits its value.
    stack: list[list[Entry]] = [[]]
    key: tuple[str, int] | None = None
    for kind, token, line in _tokens(text, what):
        where = f"{what}, line {line}"
        if key is not None:
            _add_entry(stack, key, kind, token, where)
            key = None
        elif kind == "word":
            key = (token.lower(), line)
        elif kind == "close" and len(stack) > 1:
            stack.pop()
        else:
            raise ScenarioError(where, token[:40], "a key", "out of place")
    if len(stack) > 1 or key is not None:
        last = text.count("\n") + 1
        raise ScenarioError(f"{what}, line {last}", "the end of the file", "every [ closed by ]", "cut off")
    return stack[0]


def _add_entry(stack: list[list[Entry]], key: tuple[str, int], kind: str, token: str, where: str) -> None:
    """Add the key with the token as its value to the innermost block. A `[` opens a new block."""
    name, line = key
    if kind == "close":
        raise ScenarioError(where, token, f"a value for {name[:40]}", "out of place")
    if kind != "open":
        stack[-1].append((name, _value(token, kind, where), line))
        return
    if len(stack) >= MAX_DEPTH:
        raise ScenarioError(where, "[", f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")
    inner: list[Entry] = []
    stack[-1].append((name, inner, line))
    stack.append(inner)


def _value(token: str, kind: str, where: str) -> Any:
    """Return the text or the number that a token stands for. Raises ScenarioError."""
    if kind == "text":
        return html.unescape(token[1:-1])
    if kind == "word":
        return token
    if kind == "numpy":
        return number_in(token[:-1].partition("(")[2])
    if len(token) > 40:
        raise ScenarioError(where, token[:40] + "…", "numbers of at most 40 characters", "number too long")
    return float(token) if any(c in token for c in ".eE") else int(token)


def _recognises(content: Content) -> bool:
    return not content.is_xml and _START.match(content.text) is not None


GML = Format("gml", "GML", _recognises, _read, write_gml, (".gml",))

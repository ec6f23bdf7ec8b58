"""GML: `graph [ node [ id 1 label "a" ] edge [ source 1 target 2 ] ]`.

Nodes are called by their labels when every node has one, all differ and none is too long, else by their ids.
"""

import html
import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH, MAX_ID
from engine.networks.formats.attributes import POSITIONS, Unused, number_in, position_in
from engine.networks.formats.draft import OWN_UNIT, Draft, NetworkFile, own_unit
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.network import Network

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
Entry = tuple[str, Any, int]
"""(key, value, line); a nested value is a list of entries."""


def _read(content: Content) -> NetworkFile:
    what = content.name
    top = _parse(content.text, what)
    graphs = [value for key, value, _ in top if key == "graph" and isinstance(value, list)]
    graph = graphs[0] if graphs else []
    unused = Unused(is_directed=any(key == "directed" and value == 1 for key, value, _ in graph))
    if len(graphs) > 1:
        unused.part("all graphs but the first")
    nodes = [(_fields(v, what, line), line) for k, v, line in graph if k == "node"]
    edges = [(_fields(v, what, line), line) for k, v, line in graph if k == "edge"]
    labels = [node.get("label") for node, _ in nodes]
    by_label = all(isinstance(k, str) and 0 < len(k) <= MAX_ID for k in labels) and len(
        set(map(str, labels))
    ) == len(labels)
    draft = Draft()
    draft.take_own_unit(next((value for key, value, _ in graph if key == OWN_UNIT), None))
    ids: dict[str, str] = {}
    for node, line in nodes:
        where = f"{what}, line {line}"
        own = draft.id_of(node.get("id"), where)
        if own in ids:
            raise ScenarioError(where, own, "ids that differ", "id given twice")
        (position, used), place = _position(node), place_in(node)
        unused.node(node, ("id", "label", "name", *used), has_place=place is not None)
        draft.is_drawing |= used == ("graphics",)
        name = node.get("name") if isinstance(node.get("name"), str) else node.get("label")
        ids[own] = draft.node(node["label"] if by_label else own, where, name, position, place)
    for edge, line in edges:
        where = f"{what}, line {line}"
        ends = []
        for end in ("source", "target"):
            own = draft.id_of(edge.get(end), f"{where}, {end}")
            ends.append(ids[own] if own in ids else draft.end(own, f"{where}, {end}"))
        tq = [edge.get(k) for k in ("tq", "tqback")]
        quality = None
        if all(isinstance(q, int | float) and 0 <= q <= 1 for q in tq):
            quality = (float(tq[0] or 0), float(tq[1] or 0))
        draft.link(ends[0], ends[1], where, quality)
        unused.link(edge, ("source", "target", "id", "key", *(("tq", "tqback") if quality else ())))
    draft.notes += unused.notes()
    return draft.finish("gml", what)


def _position(node: dict[str, Any]) -> tuple[list[float], tuple[str, ...]]:
    """In the node itself or in its graphics; with the attributes that gave it."""
    position, used = position_in(node)
    if position or not isinstance(node.get("graphics"), dict):
        return position, used
    position, _ = position_in(node["graphics"])
    return position, ("graphics",) if position else ()


def _fields(value: Any, what: str, line: int) -> dict[str, Any]:
    """A block as a dictionary. NetworkX writes a position as `pos 1 pos 2`."""
    if not isinstance(value, list):
        raise ScenarioError(f"{what}, line {line}", value, "a [ … ] block", "not a block")
    found: dict[str, list[Any]] = {}
    for key, inner, at in value:
        found.setdefault(key, []).append(_fields(inner, what, at) if isinstance(inner, list) else inner)
    return {
        key: values if len(values) > 1 and key in POSITIONS else values[-1] for key, values in found.items()
    }


def _parse(text: str, what: str) -> list[Entry]:
    """All entries; one stack, no recursion, so depth is a limit and not a crash."""
    top: list[Entry] = []
    stack = [top]
    key: tuple[str, int] | None = None
    at, line = 0, 1
    while at < len(text):
        found = _TOKEN.match(text, at)
        where = f"{what}, line {line}"
        if found is None:
            raise ScenarioError(
                where, text[at : at + 30].split("\n")[0], "a key, a number, a text or [ ]", "not GML"
            )
        kind, token, start = found.lastgroup, found[0], line
        at = found.end()
        line += token.count("\n")
        if kind == "blank":
            continue
        if key is None and kind == "word":
            key = (token.lower(), start)
        elif key is None and kind == "close" and len(stack) > 1:
            stack.pop()
        elif key is not None and kind == "open":
            if len(stack) >= MAX_DEPTH:
                raise ScenarioError(where, "[", f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")
            inner: list[Entry] = []
            stack[-1].append((key[0], inner, key[1]))
            stack.append(inner)
            key = None
        elif key is not None and kind == "numpy":
            stack[-1].append((key[0], number_in(found[kind]), key[1]))
            key = None
        elif key is not None and kind in ("number", "text", "word"):
            stack[-1].append((key[0], _value(token, kind, where), key[1]))
            key = None
        else:
            expected = "a key" if key is None else f"a value for {key[0][:40]}"
            raise ScenarioError(where, token[:40], expected, "out of place")
    if len(stack) > 1 or key is not None:
        raise ScenarioError(f"{what}, line {line}", "the end of the file", "every [ closed by ]", "cut off")
    return top


def _value(token: str, kind: str, where: str) -> Any:
    if kind == "text":
        return html.unescape(token[1:-1])
    if kind == "word":
        return token
    if len(token) > 40:
        raise ScenarioError(where, token[:40] + "…", "numbers of at most 40 characters", "number too long")
    return float(token) if any(c in token for c in ".eE") else int(token)


def _write(network: Network) -> str:
    lines = ["graph [", f'  {OWN_UNIT} "{own_unit(network)}"']
    for i, node in enumerate(network.ids):
        name = f" name {_gml_text(network.names[i])}" if network.names[i] != node else ""
        place = f"x {_gml_number(network.x[i])} y {_gml_number(network.y[i])}"
        lines.append(f"  node [ id {i} label {_gml_text(node)}{name} {place} ]")
    for k, (i, j) in enumerate(network.links):
        there, back = network.quality[k] if network.quality is not None else (None, None)
        inside = f" tq {_gml_number(there)} tqback {_gml_number(back or 0.0)}" if there is not None else ""
        lines.append(f"  edge [ source {i} target {j}{inside} ]")
    return "\n".join([*lines, "]", ""])


def _gml_text(text: str) -> str:
    """GML is ASCII; the rest goes as character references."""
    plain = text.replace("&", "&amp;").replace('"', "&quot;")
    return '"' + plain.encode("ascii", "xmlcharrefreplace").decode() + '"'


def _gml_number(value: float) -> str:
    text = repr(float(value))
    return text if "e" not in text or "." in text else text.replace("e", ".0e")


def _recognises(content: Content) -> bool:
    return not content.is_xml and _START.match(content.text) is not None


GML = Format("gml", "GML", _recognises, _read, _write, (".gml",))

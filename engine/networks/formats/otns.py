"""Reads the YAML topologies of OTNS, the OpenThread Network Simulator: nodes with `pos`, and perhaps `radio-range`.

OTNS counts in units of 0.1 m. Where nodes have ranges of their own, a link may work in one direction only.
"""

import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE, MAX_LINKS
from engine.networks.distance import is_within
from engine.networks.formats.attributes import Unused, number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.network import linked_within

UNITS_PER_M = 10
DEFAULT_RANGE_M = 22.0
"""`defaultRadioRange` of OTNS 2."""

_NODES = re.compile(r"""^["']?nodes["']?[ \t]*+:""", re.MULTILINE)
_POS = re.compile(r"""\bpos["']?[ \t]*+:""")
_LINKS = re.compile(r"""^["']?(?:links|edges|connections)["']?[ \t]*+:""", re.MULTILINE)


def _recognises(content: Content) -> bool:
    """Return whether the file is YAML with `nodes` and `pos` but no links, as the OpenThread simulator writes it."""
    if content.is_xml or content.text.lstrip().startswith(("{", "[")):
        return False
    return bool(_NODES.search(content.text) and _POS.search(content.text) and not _LINKS.search(content.text))


def _read(content: Content) -> NetworkFile:
    """Return the network in an OTNS topology. A common radio range is kept; different ranges become listed links."""
    from engine.networks.formats.yaml_reader import parse_yaml  # PyYAML would slow down every start

    tree = parse_yaml(content.text, content.name)
    nodes = tree.get("nodes") if isinstance(tree, dict) else None
    if not isinstance(nodes, list):
        raise ScenarioError(
            f"{content.name}, nodes", nodes, "a list of nodes with `id` and `pos`", "no network in this YAML"
        )
    draft, unused = Draft(knows_unit=True), Unused()
    network = tree["network"] if isinstance(tree.get("network"), dict) else {}
    default_range = _range(network, f"{content.name}, network")
    ranges: dict[str, float | None] = {}
    for i, node in enumerate(nodes):
        where = f"{content.name}, nodes[{i}]"
        if not isinstance(node, dict):
            raise ScenarioError(where, node, "an object with `id` and `pos`", "not a node")
        position = _position(node.get("pos"), where)
        node_id = draft.node(node.get("id", i + 1), where, node.get("name"), position)
        unused.node(dict.fromkeys(map(str, node)), ("id", "name", "pos", "radio-range"))
        if position:
            ranges[node_id] = _range(node, where) or default_range
    # Other settings get a note, unless they are empty or all zero.
    for key, value in (*tree.items(), *network.items()):
        if key not in ("nodes", "network", "radio-range") and value and value != [0, 0, 0]:
            unused.part(str(key))
    draft.notes += ["a unit of OTNS was read as 0.1 m", *unused.notes()]
    if len(set(ranges.values())) > 1:
        _link(draft, ranges, content.name)
        return draft.finish("otns", content.name)
    return draft.finish("otns", content.name, positions_only=True, range_m=next(iter(ranges.values()), None))


def _link(draft: Draft, ranges: dict[str, float | None], what: str) -> None:
    """Link each node to the nodes within its range, and add notes that say so.

    `ranges` has each node's range in metres, or None for the default of OTNS. `what` is the file's name for errors.
    """
    nodes, draft.lists_links = [draft.nodes[node] for node in ranges], True
    ranges_m = [DEFAULT_RANGE_M if range_m is None else range_m for range_m in ranges.values()]
    points = [(node.x or 0.0, node.y or 0.0, node.z or 0.0) for node in nodes]
    x, y, z = zip(*points, strict=True)
    draft.ratios.is_always_directed = True
    for i, j in linked_within(x, y, max(ranges_m), z, most=4 * MAX_LINKS):
        for sender, receiver in ((i, j), (j, i)):
            if is_within(points[i], points[j], ranges_m[sender]):
                draft.edge(nodes[sender].id, nodes[receiver].id, {}, what, is_directed=True)
    draft.notes.append("the nodes' ranges differ: each node reaches the nodes within its own range")
    if None in ranges.values():
        draft.notes.append(f"nodes without a range have that of OTNS, {DEFAULT_RANGE_M:g} m")


def _range(fields: dict[Any, Any], where: str) -> float | None:
    """Return the `radio-range` in metres, or None if it is missing or 0. Raises ScenarioError."""
    given = fields.get("radio-range")
    if given is None or given == 0:
        return None
    reach = number_in(given)
    if reach is None or not 0.01 <= reach <= MAX_COORDINATE:
        raise ScenarioError(f"{where}.radio-range", str(given)[:40], "a number, such as 220", "not a range")
    return reach / UNITS_PER_M


def _position(pos: Any, where: str) -> list[float]:
    """Return the `pos` in metres, or an empty list if it is missing. Raises ScenarioError."""
    if pos is None:
        return []
    numbers = [number_in(value) for value in pos] if isinstance(pos, list) else []
    if len(numbers) not in (2, 3) or None in numbers:
        raise ScenarioError(f"{where}.pos", pos, "[x, y] or [x, y, z]", "not a position")
    return [(number or 0) / UNITS_PER_M for number in numbers]


OTNS = Format("otns", "OTNS topology (YAML)", _recognises, _read, extensions=(".yaml", ".yml"))

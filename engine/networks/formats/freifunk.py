"""Reads the map data of Freifunk communities: JSON with the links' transmit qualities, or `nodes.json` with positions.

`ic-0`, `ic-1` … are nodes that meshnet-lab made up to join separate segments: they are in no node list, and are left out.
"""

import re
from dataclasses import replace
from typing import Any

from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.json_graph import read_graph

_MADE_UP = re.compile(r"ic-\d+", re.ASCII)


def _recognises(content: Content) -> bool:
    """Return whether the file is JSON with a field that only Freifunk maps have, such as `nodeinfo` or `source_tq`."""
    tree = content.json
    # The field `kind` marks Ringcast's own topology format.
    if not isinstance(tree, dict) or "kind" in tree:
        return False
    nodes, links = tree.get("nodes"), tree.get("links")
    if isinstance(nodes, dict):
        nodes = list(nodes.values())
    return (
        isinstance(tree.get("batadv"), dict)
        or _has(nodes, "nodeinfo")
        or _has(links, "source_tq")
        or _has(links, "target_tq")
    )


def _has(entries: Any, field: str) -> bool:
    """Return whether `entries` is a list in which some object has this field."""
    return isinstance(entries, list) and any(isinstance(entry, dict) and field in entry for entry in entries)


def _read(content: Content) -> NetworkFile:
    """Return the network in a Freifunk map, without the links to the artificial nodes `ic-0`, `ic-1`, …."""
    draft, made_up = Draft(), 0

    def is_made_up(link: Any) -> bool:
        """Return whether the link ends at an artificial node `ic-…` of meshnet-lab, and count it if so."""
        nonlocal made_up
        ends = [link.get("source"), link.get("target")] if isinstance(link, dict) else []
        found = any(
            isinstance(end, str) and end not in draft.nodes and _MADE_UP.fullmatch(end) for end in ends
        )
        made_up += found
        return found

    found = read_graph(content, "freifunk", draft, is_map_data=True, is_left_out=is_made_up)
    if not made_up:
        return found
    note = f"{made_up} links to made-up nodes (ic-…) that join separate segments were left out"
    return replace(found, notes=(note, *found.notes))


FREIFUNK = Format("freifunk", "Freifunk map data", _recognises, _read, extensions=(".json",))

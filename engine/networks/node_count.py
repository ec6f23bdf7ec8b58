"""Counts the nodes of a topology document."""

from collections.abc import Mapping
from typing import Any

from engine.documents.field_types import as_whole


def node_count(topology: Mapping[str, Any]) -> int:
    """Return the number of nodes that a topology document states, without building it; 0 for a built-in network."""
    if "n" in topology:
        return int(topology["n"])
    if isinstance(groups := topology.get("groups"), Mapping):
        return sum(size for size in map(as_whole, groups.values()) if isinstance(size, int))
    # A topology has Z × Z zones, or rows × cols nodes, or a list of nodes. The keys that it lacks count as 0.
    routers = int(topology.get("Z", 0)) ** 2 + int(topology.get("rows", 0)) * int(topology.get("cols", 0))
    return len(topology.get("nodes", ())) + routers + int(topology.get("clients", 0))

"""Provides the layers below a protocol on the spanning tree, and the parameter that names the root."""

from collections.abc import Sequence
from typing import Any

from engine.core.declare import Param, Role
from engine.layers.neighbourhood import NEIGHBOURHOOD, slots
from engine.layers.spanning_tree import SPANNING_TREE, TreeState, is_child, is_tree

LAYERS = (NEIGHBOURHOOD, SPANNING_TREE)
ROOT = Param(
    "root",
    "",
    "Root",
    "The dedicated root of the tree. Empty: a node at the centre of the network.",
    role=Role.ROOT,
)
ASSUMES_ROOT = (
    "One node is told that it is the root. Where it cannot be reached, the smallest node takes over."
)


def has_child(st: TreeState, v: int) -> bool:
    """Whether v has a child in the tree. This is a plain loop, because the compiled subset has no generators."""
    for j in slots(st, v):
        if is_child(st, v, j):
            return True
    return False


def branch_table(st: TreeState, v: int, c: int, behind: Sequence[int], note: str) -> dict[str, Any]:
    """Return the inspector's table of v's tree neighbours, and whether channel c has subscribers behind each of them.

    `behind` holds a set of channels for each slot.
    """
    rows = []
    for j in slots(st, v):
        if is_tree(st, v, j):
            w = st.hood.peer[v][j]
            rows.append((j, w, (w, "yes" if behind[j] >> c & 1 else "no")))
    columns = (("Neighbour", "node"), ("Subscribers behind", ""))
    return {"title": "Branches of the tree", "columns": columns, "rows": rows, "note": note}

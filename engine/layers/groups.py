"""Forms groups, by which nodes detect that the neighbour limit C_N has cut the network, and which links they can drop.

Source: Ringcast's own; the papers leave topology control open. Stabilises: yes. It runs only after some node has had more
candidates than C_N, and from then on at all nodes that such a node can reach.

Theory of operation. The nodes that the links in use connect are a *group*, named after its smallest node. Each group
keeps a spanning tree, because the neighbourhood may not read the tree of a layer above, and some protocols have none. Any
link outside that tree can be dropped without cutting the group. A node's *label* is (group, branch, depth), and it grows
from parent to child. A node keeps its parent unless a neighbour offers a smaller group or branch.

- **Merging.** A node joins a neighbour of a smaller group, if need be over a new link. That neighbour makes room by
  dropping a link outside the tree. The joining node does the same, or gives up its parent. The smallest group only grows.
- **Relief.** A node that has only tree links, and a neighbour of a larger group, is PRESSED. Each of its subtrees then
  counts as a `branch` of its own, and joins a smaller branch in the same way. The link to it is then outside the tree.
- **Freezing.** A node whose label would grow must not take a descendant as its parent. So FROZEN spreads down its subtree,
  READY comes back from the leaves, and only then do the nodes take new labels. Thus a failed root is forgotten in a time
  that depends on the depth of the tree, and not on the size of the network.

In a settled group that has no neighbour outside it, all nodes have the same group and branch, so no link is replaced.
"""

from __future__ import annotations

from typing import Any, TypeAlias

from engine.core.declare import NONE

Hood: TypeAlias = Any  # the state of `engine.layers.neighbourhood`, which imports this module

# A node's status. FULL: it has C_N tree links. RESERVED: it has room in the tree, but only for another group.
FROZEN, READY, PRESSED, FULL, RESERVED, OPEN = range(6)
PATIENCE = 3
"""Periods before a link is replaced. Labels that are only spreading through a connected group mostly agree by then."""
LONG_PATIENCE = 6
"""The number of periods that a node waits instead if all its links are tree links."""


def offer(hood: Hood, v: int, j: int) -> tuple[int, int, int]:
    """Return the label (group, branch, depth) that v would have with the parent at slot j, or as a root if j is NONE."""
    if j == NONE:
        return v, 0, 0
    apart = v + 1 if hood.heard_status[v][j] == PRESSED else 0
    return hood.heard_group[v][j], hood.heard_branch[v][j] + apart, hood.heard_depth[v][j] + 1


def valid_parent(hood: Hood, v: int, n: int) -> int:
    """Return the slot of v's parent, or NONE if v cannot keep it.

    A frozen parent must have a smaller label than v, which breaks cycles.
    """
    j = hood.via[v]
    if (
        j == NONE
        or hood.up[v][j] == 0
        or not NONE < hood.heard_group[v][j] < v
        or hood.heard_depth[v][j] >= n
    ):
        return NONE
    theirs = (hood.heard_group[v][j], hood.heard_branch[v][j], hood.heard_depth[v][j])
    if hood.heard_status[v][j] <= READY and theirs >= (hood.group[v], hood.branch[v], hood.depth[v]):
        return NONE
    return int(j)


def follow_parent(hood: Hood, v: int, n: int) -> None:
    """Take the label that the parent offers, but freeze the subtree first if that label is larger."""
    j = valid_parent(hood, v, n)
    label, offered = (hood.group[v], hood.branch[v], hood.depth[v]), offer(hood, v, j)
    is_parent_frozen = j != NONE and hood.heard_status[v][j] <= READY
    if hood.group[v] == NONE:  # it takes part for the first time
        j, offered, hood.status[v] = NONE, (v, 0, 0), OPEN
    elif hood.status[v] <= READY:
        hood.status[v] = READY if is_parent_frozen else FULL
        for k in range(hood.degree[v]):
            theirs = (hood.heard_group[v][k], hood.heard_branch[v][k], hood.heard_depth[v][k])
            if (
                hood.up[v][k] == 1
                and hood.child[v][k] == 1
                and theirs > label
                and hood.heard_status[v][k] != READY
            ):
                hood.status[v] = FROZEN
    elif is_parent_frozen or offered > label:
        hood.status[v] = FROZEN
    if hood.status[v] > READY:
        hood.via[v] = j
        hood.group[v], hood.branch[v], hood.depth[v] = offered


def may_join(hood: Hood, v: int, j: int, n: int) -> bool:
    """Whether the neighbour behind slot j is a better parent for v, and has room for it."""
    group, status = hood.heard_group[v][j], hood.heard_status[v][j]
    if hood.candidate[v][j] == 0 or group == NONE or min(status, hood.status[v]) <= READY:
        return False
    if j == hood.via[v] or hood.child[v][j] == 1 or hood.heard_depth[v][j] >= n:
        return False
    if group == hood.group[v]:
        return bool(status == OPEN and hood.heard_branch[v][j] < hood.branch[v])
    return bool(group < hood.group[v] and (status >= RESERVED or hood.up[v][j] == 1))


def standing(hood: Hood, v: int, most: int) -> tuple[int, bool]:
    """Return the status that v should have, and whether an unused link leads to another group or branch."""
    in_tree, has_outsider, differs = 0, False, False
    for j in range(hood.degree[v]):
        group = hood.heard_group[v][j]
        if hood.candidate[v][j] == 1 and group != NONE:
            has_outsider = has_outsider or group > hood.group[v]
            if hood.up[v][j] == 0:
                differs = differs or group != hood.group[v] or hood.heard_branch[v][j] != hood.branch[v]
            elif j == hood.via[v] or hood.child[v][j] == 1:
                in_tree += 1
    if hood.status[v] <= READY:
        return hood.status[v], differs
    if in_tree < most:
        return RESERVED if has_outsider else OPEN, differs
    return PRESSED if has_outsider and hood.waited[v] >= LONG_PATIENCE else FULL, differs


def is_settled(hood: Hood, v: int, n: int, most: int) -> bool:
    """Whether v keeps its label, status and parent for as long as its neighbours do."""
    if hood.group[v] == NONE:
        return True
    if hood.has_news[v] == 1:  # the neighbours may not have heard it yet
        return False
    for j in range(hood.degree[v]):
        if may_join(hood, v, j, n):
            return False
    status, differs = standing(hood, v, most)
    j = valid_parent(hood, v, n)
    is_firm = status > READY and j == hood.via[v] and (j == NONE or hood.heard_status[v][j] > READY)
    has_label = offer(hood, v, j) == (hood.group[v], hood.branch[v], hood.depth[v])
    return is_firm and has_label and status == hood.status[v] and hood.waited[v] == LONG_PATIENCE * differs

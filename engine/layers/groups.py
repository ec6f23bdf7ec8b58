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
    # A PRESSED parent has no room for another link. Each of its subtrees gets a branch number of its own, so that one
    # subtree can join another and free a link.
    apart = v + 1 if hood.heard_status[v][j] == PRESSED else 0
    return hood.heard_group[v][j], hood.heard_branch[v][j] + apart, hood.heard_depth[v][j] + 1


def valid_parent(hood: Hood, v: int, n: int) -> int:
    """Return the slot of v's parent in its group's spanning tree, or NONE if v cannot keep that parent.

    The link must be in use, the parent's group must be named after a node smaller than v, and its depth must be below the
    number of nodes n. A parent that waits to change its label (FROZEN or READY) must also have a smaller label
    (group, branch, depth) than v, which breaks cycles.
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
    """Update v's label (group, branch, depth) in its group's spanning tree from its parent. n is the number of nodes.

    A label that shrinks is taken at once. Before a label may grow, v must be sure not to take a descendant as its parent:
    it becomes FROZEN, waits until its children are READY and its parent is no longer frozen, and only then relabels.
    """
    j = valid_parent(hood, v, n)
    label, offered = (hood.group[v], hood.branch[v], hood.depth[v]), offer(hood, v, j)
    is_parent_frozen = j != NONE and hood.heard_status[v][j] <= READY
    if hood.group[v] == NONE:  # it takes part for the first time
        j, offered, hood.status[v] = NONE, (v, 0, 0), OPEN
    elif hood.status[v] <= READY:
        # Node v is already frozen. Any status above READY, here FULL, thaws it; `standing` computes the real status later.
        hood.status[v] = READY if is_parent_frozen else FULL
        # It stays FROZEN while any child is not yet READY.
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
    """Whether v may take the neighbour at slot j as its new parent in the group's spanning tree. n is the number of nodes.

    The neighbour must be in a smaller group, or in a smaller branch of v's group, and have room for the link. It must not
    be v's parent or child already, and neither node may be waiting to change its label (FROZEN or READY).
    """
    group, status = hood.heard_group[v][j], hood.heard_status[v][j]
    if hood.candidate[v][j] == 0 or group == NONE or min(status, hood.status[v]) <= READY:
        return False
    if j == hood.via[v] or hood.child[v][j] == 1 or hood.heard_depth[v][j] >= n:
        return False
    # OPEN means that the neighbour has room for any child, and RESERVED only for a child from another group.
    if group == hood.group[v]:
        return bool(status == OPEN and hood.heard_branch[v][j] < hood.branch[v])
    return bool(group < hood.group[v] and (status >= RESERVED or hood.up[v][j] == 1))


def standing(hood: Hood, v: int, most: int) -> tuple[int, bool]:
    """Return the status that v should announce, and whether an unused link leads to another group or branch.

    Below the limit of `most` tree links, the status is OPEN, or RESERVED if a neighbour of a larger group may want to join.
    At the limit it is FULL, or PRESSED if such a neighbour has waited long. FROZEN and READY stay as they are.
    """
    # `in_tree` counts the tree links, `has_outsider` says that a neighbour is in a larger group, and `differs` is the
    # second result.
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
    """Whether v's state in its group's spanning tree is a fixed point: it stays the same as long as the neighbours' does.

    That requires no better parent, and a label, status and wait counter that equal what v would compute next. n is the
    number of nodes, and `most` the limit on a node's links.
    """
    if hood.group[v] == NONE:
        return True
    if hood.has_news[v] == 1:  # the neighbours may not have heard it yet
        return False
    for j in range(hood.degree[v]):
        if may_join(hood, v, j, n):
            return False
    status, differs = standing(hood, v, most)
    j = valid_parent(hood, v, n)
    # The parent is valid, and neither v nor its parent is waiting to change its label (FROZEN or READY).
    is_firm = status > READY and j == hood.via[v] and (j == NONE or hood.heard_status[v][j] > READY)
    has_label = offer(hood, v, j) == (hood.group[v], hood.branch[v], hood.depth[v])
    # The wait counter rests at LONG_PATIENCE while an unused link leads to another group or branch, and otherwise at 0.
    return is_firm and has_label and status == hood.status[v] and hood.waited[v] == LONG_PATIENCE * differs

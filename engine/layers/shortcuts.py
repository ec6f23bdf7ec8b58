"""Decides which neighbours a copy may jump to under each value of the parameter `shortcuts`.

Source: PSVR Def. 2 (`all-links`), and its §3 and Fig. 4 (`non-tree`). The rule `on-path` is Ringcast's addition, and
docs/psvr2.md proves its bound.
"""

from engine.core.declare import Param
from engine.layers.spanning_tree import is_parent, is_tree
from engine.layers.virtual_ring import RingState

ALL_LINKS, NON_TREE, ON_PATH = 0, 1, -2  # the values of `st.par.shortcuts`
ON_PATH_CHOICE = ("on-path", "only links to the tree's path to the next subscriber (Ringcast's addition)")


def without_on_path(p: Param) -> Param:
    """Return a parameter without the choice `on-path`, which therefore has no index and is in no plug-in's hash.

    A plug-in for version 2.6.0 may have a third choice of its own, and must keep its results and its hash.
    """
    return p._replace(choices=tuple(choice for choice in p.choices if choice != ON_PATH_CHOICE))


def choice_number(p: Param, value: str) -> int:
    """Return the number by which rules see a choice of any parameter: its index, or ON_PATH."""
    values = [choice for choice, _ in without_on_path(p).choices]
    return values.index(value) if value in values else ON_PATH


def may_jump(st: RingState, v: int, j: int, subscriber: int) -> bool:
    """Whether v may skip ring positions over its link at slot j, on the way to the ring position `subscriber`."""
    if st.par.shortcuts == NON_TREE:
        return not is_tree(st, v, j)
    if st.par.shortcuts == ON_PATH:
        return is_parent(st, v, j) or has_below(st, v, j, subscriber)
    return True


def has_below(st: RingState, v: int, j: int, position: int) -> bool:
    """Whether a ring position lies in the subtree of v's neighbour at slot j, between its first and last position.

    Only the root's subtree wraps around the end of the ring, and the root is the parent of all its neighbours.
    """
    near = st.ring.near[v][j]
    size = min(st.ring.near_size[v][j], len(near))
    return size > 0 and near[0] <= position <= near[size - 1]

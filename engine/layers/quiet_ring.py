"""This layer builds the virtual ring with fewer messages, but with the same variables and legitimate states.

Source: docs/psvr2.md. Stabilises: yes. Of the ring's three messages only POS is repeated. It carries the count of UCM, and
what the node has from DCM. A parent sends DCM when it has news, and whenever a child's POS shows wrong numbers. So every
repetition still corrects both ends of a link. Restless nodes leave out most periods.
"""

from dataclasses import replace
from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import NONE, Int, Ints, Message, Net, Position
from engine.layers import quiet_tree
from engine.layers.motion import MotionState, takes_turn
from engine.layers.spanning_tree import is_child, is_root
from engine.layers.virtual_ring import (
    VIRTUAL_RING,
    Dcm,
    RingState,
    count_subtree,
    is_time_to_send,
    on_dcm,
    place,
)

AGAIN = 4  # periods after a change: the only early repetition of POS, since one change renumbers most nodes


class Numbers(NamedTuple):
    """Tells all neighbours the sender's ring positions, and tells its parent the size of its subtree and its last DCM.

    `nodes` is 0 if the size of the subtree is unknown.
    """

    nodes: Annotated[int, Int("nodes", 0, "n")]
    first: Annotated[int, Position("first position")]
    length: Annotated[int, Position("ring length")]
    size: Annotated[int, Int("positions", 0, "n")]
    pos: Annotated[Ints, Position("position")]


class QuietState(RingState, MotionState, Protocol):
    """A stack with the motion layer and the virtual ring."""


def number_in_turn(st: QuietState, net: Net, v: int) -> None:
    """Every period: count the nodes in v's subtree, compute v's ring positions, and broadcast both if that is due.

    A node whose links keep changing skips most periods. With the parameter `repeat`, it broadcasts only after a change,
    once more AGAIN periods later, and then after each longest pause.
    """
    if not takes_turn(st, net, v):
        return
    ring, at_root = st.ring, is_root(st, v)
    nodes, complete = count_subtree(st, v, at_root)
    sends, is_new = True, False
    if st.par.repeat > 0:
        is_due = is_time_to_send(st, v, complete)
        # `quiet` counts the periods since the last change.
        quiet = ring.quiet[v][0]
        is_new = quiet == 0
        sends = is_due and (is_new or quiet == AGAIN or quiet >= st.par.repeat)
    ring.size[v] = 0
    if complete and ring.length[v] > 0 and (at_root or st.tree.parent[v] != NONE):
        # The children are sent their first positions only after a change.
        place(st, net, v, at_root, is_new)
    elif at_root and nodes == 1:
        # A node that is alone has the single position 0.
        ring.pos[v][0], ring.size[v] = 0, 1
    if sends:
        counted = nodes if complete else 0
        net.broadcast(v, Numbers(counted, ring.first[v], ring.length[v], ring.size[v], ring.pos[v]))


def on_numbers(st: QuietState, net: Net, v: int, j: int, m: Numbers) -> None:
    """Store the sender's ring positions and, if it is a child of v, the size of its subtree.

    If the child has a wrong first position or ring length, send it the correct values in a DCM message.
    """
    ring, near = st.ring, st.ring.near[v][j]
    ring.near_size[v][j] = min(m.size, len(near))
    for i in range(ring.near_size[v][j]):
        near[i] = m.pos[i]
    if m.nodes > 0 and is_child(st, v, j):
        below, length = ring.below[v], ring.length[v]
        if below[j] == m.nodes and length > 0 and ring.size[v] > 0:  # otherwise v is about to renumber anyway
            # The child's positions follow those of the earlier children, whose subtrees take two positions for each node.
            first = ring.first[v] + 1
            for i in range(j):
                first += 2 * below[i]
            if m.first != first % length or m.length != length:
                net.unicast(v, j, Dcm(first % length, length))
        below[j] = m.nodes


QUIET_RING = replace(
    VIRTUAL_RING,
    summary="A traversal of the tree numbers the nodes: counts go up (POS), positions come down (DCM).",
    every={number_in_turn: "number_s"},
    on={Dcm: on_dcm, Numbers: on_numbers},
    messages=(
        Message(Dcm, "DCM", "structure", "Tells a child its first ring position."),
        Message(
            Numbers,
            "POS",
            "structure",
            "The sender's ring positions, and the number of nodes in its subtree.",
        ),
    ),
)
LAYERS = (*quiet_tree.LAYERS, QUIET_RING)

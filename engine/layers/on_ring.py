"""Provides the layers below a protocol on the virtual ring, and finds neighbours and shortcuts on that ring."""

from dataclasses import replace

from engine.core.declare import NONE, Layer, Param, ProtocolSpec, Role
from engine.core.profile import Profile
from engine.core.promises import Assumption, undeclared
from engine.layers import on_tree
from engine.layers.neighbourhood import slots, up
from engine.layers.shortcuts import ALL_LINKS, ON_PATH_CHOICE, may_jump
from engine.layers.virtual_ring import VIRTUAL_RING, RingState

LAYERS = (*on_tree.LAYERS, VIRTUAL_RING)
SHORTCUTS = Param(
    "shortcuts",
    "all-links",
    "Shortcuts",
    "Which links may be used to jump ahead on the ring.",
    choices=(
        ("all-links", "every link, tree links too (Definition 2)"),
        ("non-tree", "only links outside the tree (the paper's examples)"),
        ON_PATH_CHOICE,
    ),
    role=Role.SHORTCUTS,
)


def on_the_ring(
    name: str, layer: Layer, source: str, profile: Profile | None = None, *, needs_fifo: str = ""
) -> ProtocolSpec:
    """Declare a protocol that consists of one self-stabilising layer on the virtual ring, with that layer's title.

    needs_fifo: why the protocol needs links that keep messages in order, if it does.
    """
    layers, params = (*LAYERS, layer), (on_tree.ROOT,)
    promises = replace(undeclared(True), assumptions={Assumption.FIFO: needs_fifo}) if needs_fifo else None
    return ProtocolSpec(
        name, layer.title, layer.summary, source, layers, True, params, profile=profile, promises=promises
    )


def towards(st: RingState, v: int, goal: int) -> int:
    """Return the slot of the neighbour that has the ring position `goal`, or NONE."""
    for j in slots(st, v):
        near = st.ring.near[v][j]
        for i in range(min(st.ring.near_size[v][j], len(near))):
            if near[i] == goal and up(st, v, j):
                return j
    return NONE


def closest(st: RingState, v: int, p: int, goal: int, length: int) -> tuple[int, int]:
    """Find the longest jump along the ring from position p that does not pass position `goal` (PSVR's getPosClosestTo).

    Return the slot of that neighbour of v and its ring position, or (NONE, NONE). `length` is the length of the ring.
    """
    ring, is_restricted = st.ring, st.par.shortcuts != ALL_LINKS
    slot, farthest, best, limit = NONE, NONE, 0, (goal - p) % length
    for j in slots(st, v):
        if up(st, v, j):
            # A link that the parameter `shortcuts` rules out may lead only to the very next position.
            only_next = is_restricted and not may_jump(st, v, j, goal)
            # These are the neighbour's ring positions, and d is how far each lies ahead of p.
            near = ring.near[v][j]
            for i in range(min(ring.near_size[v][j], len(near))):
                d = (near[i] - p) % length
                if best < d <= limit and (d == 1 or not only_next):
                    slot, farthest, best = j, near[i], d
    return slot, farthest

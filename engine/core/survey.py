"""Finds for each node the lowest layer in which the link to its parent does not hold. Both engines run this code.

Each layer is compared with the layer below as the nodes have it, and not with the ground truth: a tree that is not the
shortest, or a ring that is about to be renumbered, still carries publications.

The links of node v are the rows `offset[v]` up to `offset[v + 1]` of `link`, as in `engine.compiled.kernel`. The steps
write into `found`, which has the rows below and a column for each node.
"""

from collections.abc import Callable, Collection
from typing import Any

from engine.core.declare import NONE, ProtocolSpec, fields

PARENT, UPWARD, DOWNWARD, PARTITION, PARENT_LINK, QUEUE = range(6)
"""A node's parent; the fault of the hop to it, and of the hop from it; the first node that it reaches over accepted links.

The last two rows are scratch.
"""
RESULTS, ROWS = PARENT_LINK, QUEUE + 1
SOUND, RING_GAP, UNKNOWN_CHILD, REFUSED, FAILED_KNOWN, FAILED_UNNOTICED = range(6)
"""The faults of a hop. Those of lower layers are larger."""
_NODE, _BACK, _SLOT, _WORKS = range(4)

_AXES: dict[tuple[str, str], tuple[str, ...]] = {
    ("neighbourhood", "up"): ("slot",),
    ("tree", "parent"): (),
    ("tree", "child"): ("slot",),
    ("ring", "length"): (),
    ("ring", "size"): (),
    ("ring", "positions"): ("pos",),
    ("ring", "near_size"): ("slot",),
    ("ring", "near"): ("slot", "near"),
}


def declared_parts(spec: ProtocolSpec) -> dict[str, str]:
    """Return `layer.field` for each part of an overlay that explains misses, if its field has the usual axes.

    The neighbours and the tree of a protocol that sends to distant nodes say nothing about its routes, and are left out.
    So is a parent that is stored as a node instead of a slot.
    """
    known = {f"{layer.key}.{f.name}": f for layer in spec.layers for f in fields(layer.state)}
    found = {}
    for (overlay, part), axes in _AXES.items():
        field = known.get(path := spec.overlays.get(overlay, {}).get(part, ""))
        if (
            field
            and field.axes == axes
            and not field.kind.needs
            and field.kind.name not in ("seconds", "node")
        ):
            found[part] = path
    return {} if spec.has_far_messages else found


def steps(parts: Collection[str]) -> list[tuple[Callable[..., None], tuple[str, ...]]]:
    """Return the functions that survey these parts in order, each with the parts that follow its first three arguments."""
    chosen = STEPS if "parent" in parts else STEPS[:1]
    return [(step, names) for step, names in chosen if all(name in parts for name in names)]


def is_working(link: Any, e: int) -> bool:
    return bool(link[e][_WORKS] == 1 and link[link[e][_BACK]][_WORKS] == 1)


def is_accepted(offset: Any, link: Any, up: Any, v: int, e: int) -> bool:
    return bool(up[v][e - offset[v]] != 0 and up[link[e][_NODE]][link[e][_SLOT]] != 0)


def find_partitions(offset: Any, link: Any, found: Any, up: Any) -> None:
    """Label the nodes by breadth-first searches over the links that work and that both ends accept."""
    n, first, queue = len(offset) - 1, found[PARTITION], found[QUEUE]
    for v in range(n):
        first[v] = NONE
    for start in range(n):
        if first[start] == NONE:
            first[start], queue[0], done, count = start, start, 0, 1
            while done < count:
                v = queue[done]
                done += 1
                for e in range(offset[v], offset[v + 1]):
                    w = link[e][_NODE]
                    if first[w] == NONE and is_working(link, e) and is_accepted(offset, link, up, v, e):
                        first[w], queue[count] = start, w
                        count += 1


def set_parent(link: Any, found: Any, v: int, e: int) -> None:
    """Note that v's link e leads to its parent, or with NONE that it has none."""
    found[PARENT_LINK][v], found[PARENT][v] = e, NONE if e == NONE else link[e][_NODE]
    found[UPWARD][v] = found[DOWNWARD][v] = SOUND if e == NONE or is_working(link, e) else FAILED_UNNOTICED


def find_parents_by_slot(offset: Any, link: Any, found: Any, parent: Any) -> None:
    for v in range(len(offset) - 1):
        set_parent(
            link, found, v, offset[v] + parent[v] if 0 <= parent[v] < offset[v + 1] - offset[v] else NONE
        )


def check_neighbours(offset: Any, link: Any, found: Any, up: Any) -> None:
    for v in range(len(offset) - 1):
        e = found[PARENT_LINK][v]
        if e != NONE and not is_accepted(offset, link, up, v, e):
            found[UPWARD][v] = found[DOWNWARD][v] = REFUSED if found[UPWARD][v] == SOUND else FAILED_KNOWN


def check_children(offset: Any, link: Any, found: Any, child: Any) -> None:
    for v in range(len(offset) - 1):
        e = found[PARENT_LINK][v]
        if e != NONE and found[UPWARD][v] == SOUND and child[link[e][_NODE]][link[e][_SLOT]] == 0:
            found[UPWARD][v] = found[DOWNWARD][v] = UNKNOWN_CHILD


def check_ring(offset: Any, link: Any, found: Any, length: Any, size: Any, positions: Any) -> None:
    """The ring must enter and leave a child at positions next to its parent's."""
    for v in range(len(offset) - 1):
        w, own = found[PARENT][v], min(size[v], len(positions[v]))
        if w != NONE and found[UPWARD][v] == SOUND:
            enters = leaves = False
            if own > 0 and length[v] > 0 and length[v] == length[w]:
                before, after = (positions[v][0] - 1) % length[v], (positions[v][own - 1] + 1) % length[v]
                for k in range(min(size[w], len(positions[w]))):
                    enters, leaves = enters or positions[w][k] == before, leaves or positions[w][k] == after
            if not (enters and leaves):
                found[UPWARD][v] = found[DOWNWARD][v] = RING_GAP


def are_equal(heard: Any, heard_size: int, own: Any, own_size: int) -> bool:
    """Return whether two rows of positions are equal. A corrupted size is limited to the length of its row."""
    count = min(own_size, len(own))
    is_equal = min(heard_size, len(heard)) == count
    for k in range(count):
        is_equal = is_equal and heard[k] == own[k]
    return is_equal


def check_heard(
    offset: Any, link: Any, found: Any, size: Any, positions: Any, near_size: Any, near: Any
) -> None:
    """The sender of a hop must know the receiver's positions."""
    for v in range(len(offset) - 1):
        e = found[PARENT_LINK][v]
        if e != NONE and found[UPWARD][v] == SOUND:
            w, j, i = link[e][_NODE], e - offset[v], link[e][_SLOT]
            if not are_equal(near[v][j], near_size[v][j], positions[w], size[w]):
                found[UPWARD][v] = RING_GAP
            if not are_equal(near[w][i], near_size[w][i], positions[v], size[v]):
                found[DOWNWARD][v] = RING_GAP


STEPS: tuple[tuple[Callable[..., None], tuple[str, ...]], ...] = (
    (find_partitions, ("up",)),
    (find_parents_by_slot, ("parent",)),
    (check_neighbours, ("up",)),
    (check_children, ("child",)),
    (check_ring, ("length", "size", "positions")),
    (check_heard, ("size", "positions", "near_size", "near")),
)
HELPERS = (is_working, is_accepted, set_parent, are_equal)

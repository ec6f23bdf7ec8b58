"""Judges protocols that store, for each tree neighbour, the channels that have subscribers behind it.

Their layer has the key `pubsub`, with the subscriptions in `wants` and these sets of channels in `behind`.
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Column, Int, Judge
from engine.layers.application import basis_changed
from engine.layers.neighbourhood import slots


class Sides(NamedTuple):
    """The channels that are wanted on either side of each link of the tree; sets of channels are bits of a number."""

    wants: Annotated[Column[int], Int("subscribed channels", NONE, "channels", NONE)]
    inside: Annotated[Column[int], Int("wanted in the node's subtree, by itself too", 0, "channels")]
    outside: Annotated[Column[int], Int("wanted beyond the link to its parent", 0, "channels")]
    once: Annotated[
        Column[int], Int("wanted by one or more of: the children's subtrees, the rest", 0, "channels")
    ]
    twice: Annotated[Column[int], Int("wanted by more than one of these", 0, "channels")]


def update(st: Any, truth: Any) -> bool:
    """Recompute the ground truth: the channels with subscribers inside and outside each node's subtree (see `Sides`).

    Return False, and do nothing, if neither the tree nor the subscriptions have changed.
    """
    right, order, parent = truth.pubsub, truth.order, truth.parent
    wants, inside, outside, once, twice = right.wants, right.inside, right.outside, right.once, right.twice
    if not basis_changed(st.pubsub.wants, truth):
        return False
    # All values are bit sets of channels. `once[v]` collects the channels that are wanted in at least one direction from
    # v, and `twice[v]` the channels that are wanted in at least two. Node v and the tree above it count as one direction.
    for v in range(len(wants)):
        inside[v], outside[v], once[v], twice[v] = wants[v], 0, 0, 0
    for i in range(len(order) - 1, -1, -1):  # from the leaves up
        v = order[i]
        if v != NONE and parent[v] != NONE:
            p = parent[v]
            inside[p] |= inside[v]
            twice[p] |= once[p] & inside[v]
            once[p] |= inside[v]
    for i in range(len(order)):  # from the root down
        v = order[i]
        if v != NONE:
            if parent[v] != NONE:
                # A channel is wanted outside v's subtree if the parent sees it in a direction other than v's.
                outside[v] = twice[parent[v]] | once[parent[v]] & ~inside[v]
            rest = wants[v] | outside[v]
            twice[v] |= once[v] & rest
            once[v] |= rest
    return True


def behind(truth: Any, v: int, j: int) -> int:
    """Return the channels that have subscribers behind slot j of v, as bits, or 0 if that link is not in the tree."""
    w = truth.peer[v][j]
    if truth.parent[w] == v:
        return int(truth.pubsub.inside[w])
    return int(truth.pubsub.outside[v]) if truth.parent[v] == w else 0


def wrong(st: Any, truth: Any, v: int) -> int:
    """Count the tree neighbours for which node v stores an incorrect set of channels."""
    held, peer, parent, count = st.pubsub.behind[v], truth.peer[v], truth.parent, 0
    for j in slots(st, v):
        if parent[peer[j]] == v or j == truth.slot[v]:
            count += held[j] != behind(truth, v, j)
    return count


def entry(st: Any, truth: Any, v: int, c: int, j: int) -> bool:
    """Whether v is wrong about whether channel c has subscribers behind its neighbour at slot j."""
    return bool((st.pubsub.behind[v][j] ^ behind(truth, v, j)) >> c & 1)


JUDGE = Judge(wrong, update=update, truth=Sides, entry=entry)

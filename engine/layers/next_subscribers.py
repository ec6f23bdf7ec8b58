"""Provides the PUB message and the judge for protocols that store the next subscriber after each ring position.

Their layer has the key `pubsub`, with the subscriptions in `wants` and the next subscribers in `ns`.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Column, Cube, Int, Judge, Position
from engine.layers.application import basis_changed
from engine.layers.shown import Shown
from engine.layers.virtual_ring import own


class Pub(NamedTuple):
    """PUB⟨goal, ep, c, data⟩, with the position it left from and the hops it made."""

    from_pos: Annotated[int, Position("from position")]
    goal: Annotated[int, Position("goal")]
    ep: Annotated[int, Position("end point")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, 0)]


class NextSubscribers(NamedTuple):
    """The correct next subscribers, and the subscriptions from which they were computed."""

    wants: Annotated[Column[int], Int("subscribed channels", NONE, "channels", NONE)]
    ns: Annotated[Cube[int], "channel", "pos", Position("next subscriber", NONE, NONE)]


def update(st: Any, truth: Any) -> bool:
    """Recompute the correct next subscribers if the ring or the subscriptions have changed. Return whether they have."""
    if not basis_changed(st.pubsub.wants, truth):
        return False
    for top in range(st.env.n):
        # Each partition has its own ring, which is found through the root `top` of its tree.
        if truth.root[top] == top and truth.length[top] > 0:
            begin, length, following = truth.ring[top], truth.length[top], truth.spare
            for c in range(st.env.channels):
                find_next(truth.owner, begin, length, truth.pubsub.wants, c, following)
                for p in range(length):
                    # Ring position p is the `visit`-th position of the node `owner`.
                    truth.pubsub.ns[truth.owner[begin + p]][c][truth.visit[begin + p]] = following[p]
    return True


def find_next(owner: Any, begin: int, length: int, wants: Any, c: int, following: Any) -> None:
    """Set `following[p]` to the first position after p at which another node subscribes to channel c, or to NONE.

    `owner[begin + p]` is the node at position p.
    """
    ahead, whose = NONE, NONE  # the next subscriber: position, node
    beyond = NONE  # the next subscriber that is a different node than `whose`
    for _ in range(2):  # backwards, twice around: the first time finds what follows the last position
        for p in range(length - 1, -1, -1):
            v = owner[begin + p]
            following[p] = beyond if v == whose else ahead
            if wants[v] >> c & 1:
                if v != whose:
                    whose, beyond = v, ahead
                ahead = p


def wrong(st: Any, truth: Any, v: int) -> int:
    """Count v's incorrect next subscribers, over all channels and all ring positions that v should have."""
    count, held, right = 0, st.pubsub.ns[v], truth.pubsub.ns[v]
    for c in range(st.env.channels):
        ns, true = held[c], right[c]
        for k in range(truth.size[v]):
            count += ns[k] != true[k]
    return count


def entry(st: Any, truth: Any, v: int, c: int, k: int) -> bool:
    """Whether v's next subscriber of channel c after its k-th ring position is incorrect."""
    return bool(st.pubsub.ns[v][c][k] != truth.pubsub.ns[v][c][k])


def facts(st: Any, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    known = sum(1 for c in range(st.env.channels) for k in own(st, v) if st.pubsub.ns[v][c][k] != NONE)
    count = Shown.of(str(known), precedes_label=known != 1)
    return [("Routing entries", count, "next subscribers known, over all channels and positions")]


JUDGE = Judge(wrong, update=update, truth=NextSubscribers, entry=entry)

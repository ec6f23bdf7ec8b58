"""A way out for a peer that its random search leaves alone. In the papers a newcomer simply knows some peer.

Peers of an overlay find each other by asking any node. With few peers among many routers, or in a small part of a divided
network, that can take minutes. So a peer that stays alone asks all peers that the underlay has a route to.

A layer that uses this declares `alone: Annotated[Column[int], ALONE]`. Any value of it is as good as another.
"""

from engine.core.declare import NONE, Input, RoutedNet

SEARCHES = 15  # in vain, before a peer asks everybody
ALONE = Input("searches without a contact", 0, SEARCHES)


def counted(alone: int, is_alone: bool) -> int:
    """The value of `alone` after one more search. At SEARCHES it is time to ask everybody."""
    return alone % SEARCHES + 1 if is_alone else 0


def can_ask(net: RoutedNet, v: int, w: int) -> bool:
    """Whether w is another node with a route to it."""
    return w != v and net.distance(v, w) != NONE

"""Helps a peer that finds no other peer by random search. In the papers, a newcomer simply knows some peer.

Peers of an overlay find each other by asking any node. With few peers among many routers, or in a small part of a divided
network, that can take minutes. So a peer that stays alone asks all peers that the underlay has a route to.

A layer that uses this declares `alone: Annotated[Column[int], ALONE]`. Any initial value works.
"""

from engine.core.declare import NONE, Input, RoutedNet

SEARCHES = 15  # unsuccessful searches before a peer asks all nodes
ALONE = Input("searches without a contact", 0, SEARCHES)


def counted(alone: int, is_alone: bool) -> int:
    """Return the new count of consecutive searches that found no peer; `alone` is the count so far.

    The count cycles from 1 to SEARCHES, at which the peer should ask all nodes. It is 0 once the peer is not alone.
    """
    return alone % SEARCHES + 1 if is_alone else 0


def can_ask(net: RoutedNet, v: int, w: int) -> bool:
    """Whether w is a node other than v, and the underlay has a route from v to w."""
    return w != v and net.distance(v, w) != NONE

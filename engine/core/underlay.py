"""The network below an overlay: a message to any node travels hop by hop over the routers.

    client → its router → … → the router of the other client → that client

A message with a field `to` is for that node; others that receive it pass it on. A hop between routers is an ordinary
unicast frame: it takes its time and can get lost. Routes are the shortest paths over links that work both ways, as a
routing protocol has them once it has converged; of equally short ones the neighbour that comes first in node order wins.

A client has no radio link. `home[v]` is the router that it is attached to; a router is its own home. Between the two a
message takes as long as a frame on an ideal radio, and does not get lost. Such a frame has the slot `access_slot(w)`.
"""

from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from engine.core.declare import NONE

# Of `travel`: messages sent by `net.send`, their hops between routers, and to or from clients.
ROUTED, HOPS, ACCESS = range(3)
ASSUMES_ROUTES = (
    "Routing is assumed to be free: a message to any node takes a shortest path, even right after a fault."
)


def access_slot(w: int) -> int:
    """What stands for the access link to node w in place of a slot, below NONE; it is its own inverse."""
    return NONE - 1 - w


class _Search(NamedTuple):
    """A breadth-first search from a router, which goes on when a route from farther away is needed."""

    hops: list[int]
    ahead: deque[int]


class Underlay:
    """The routes to every router, found as far as they are needed. The simulator changes the given lists in place."""

    def __init__(
        self,
        peers: list[list[int]],
        back: list[list[int]],
        works: list[list[bool]],
        alive: list[bool],
        home: Sequence[int],
    ) -> None:
        self._peers, self._back, self._open, self._alive = peers, back, works, alive
        self.home = list(home)
        self._searches: dict[int, _Search] = {}  # by the router that they begin at
        self._links: list[dict[int, int]] = []  # `_usable` of each node, once there is a search

    def forget(self) -> None:
        """A link or node has changed."""
        self._searches.clear()
        self._links.clear()

    def distance(self, v: int, w: int) -> int:
        """Hops between the routers of two nodes; NONE: there is no route."""
        if not 0 <= w < len(self._peers):
            return NONE
        return self._hops_to(self.home[w], self.home[v])[self.home[v]]

    def next_slot(self, v: int, w: int) -> int:
        """The slot of v that leads to node w; NONE: there is no route."""
        home = self.home
        if not 0 <= w < len(self._peers):
            return NONE
        if v == w or home[w] == v:
            return access_slot(w)
        if home[v] != v:
            return access_slot(home[v])
        hops = self._hops_to(home[w], v)
        if (left := hops[v] - 1) >= 0:
            for peer, j in self._links[v].items():
                if hops[peer] == left:
                    return j
        return NONE

    def _hops_to(self, goal: int, v: int) -> list[int]:
        """The hops to a router from v, and from all routers that are closer to it. Of the others some are still NONE."""
        if (search := self._searches.get(goal)) is None:
            self._links = self._links or [self._usable(x) for x in range(len(self._peers))]
            search = self._searches[goal] = _Search([NONE] * len(self._peers), deque())
            if self._alive[goal]:
                search.hops[goal] = 0
                search.ahead.append(goal)
        hops, ahead = search
        links = self._links
        while hops[v] == NONE and ahead:
            x = ahead.popleft()
            for peer in links[x]:
                if hops[peer] == NONE:
                    hops[peer] = hops[x] + 1
                    ahead.append(peer)
        return hops

    def _usable(self, v: int) -> dict[int, int]:
        """The slot of each neighbour that works, and whose link with v works both ways."""
        works, back = self._open, self._back[v]
        return {
            peer: j
            for j, peer in enumerate(self._peers[v])
            if works[v][j] and works[peer][back[j]] and self._alive[peer]
        }

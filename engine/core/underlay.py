"""The network below an overlay: a message to any node travels hop by hop over the routers.

    client → its router → … → the router of the other client → that client

A message with a field `to` is for that node; others that receive it pass it on. A hop between routers is an ordinary
unicast frame: it takes its time and can get lost. Routes are the shortest paths over links that work both ways, as a
routing protocol has them once it has converged; of equally short ones the neighbour that comes first in node order wins.

A client has no radio link. `home[v]` is the router that it is attached to; a router is its own home. Between the two a
message takes as long as a frame on an ideal radio, and does not get lost. Such a frame has the slot `access_slot(w)`.
"""

from collections.abc import Sequence

from engine.core.declare import NONE

# Of `travel`: messages sent by `net.send`, their hops between routers, and to or from clients.
ROUTED, HOPS, ACCESS = range(3)
ASSUMES_ROUTES = (
    "Routing is given for free: a message to any node takes a shortest path, also right after a fault."
)


def access_slot(w: int) -> int:
    """What stands for the access link to node w in place of a slot, below NONE; it is its own inverse."""
    return NONE - 1 - w


class Underlay:
    """The routes to every router, found when they are first needed. The simulator changes the given lists in place."""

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
        self._hops: dict[int, list[int]] = {}  # by router: the hops to it from every router

    def forget(self) -> None:
        """A link or node has changed."""
        self._hops.clear()

    def distance(self, v: int, w: int) -> int:
        """Hops between the routers of two nodes; NONE: there is no route."""
        if not 0 <= w < len(self._peers):
            return NONE
        return self._hops_to(self.home[w])[self.home[v]]

    def next_slot(self, v: int, w: int) -> int:
        """The slot of v that leads to node w; NONE: there is no route."""
        home = self.home
        if not 0 <= w < len(self._peers):
            return NONE
        if v == w or home[w] == v:
            return access_slot(w)
        if home[v] != v:
            return access_slot(home[v])
        hops = self._hops_to(home[w])
        for j, peer in enumerate(self._peers[v]):
            if self._works(v, j) and hops[peer] != NONE and hops[peer] == hops[v] - 1:
                return j
        return NONE

    def _works(self, v: int, j: int) -> bool:
        """Whether the link at slot j of v works both ways."""
        return self._open[v][j] and self._open[self._peers[v][j]][self._back[v][j]]

    def _hops_to(self, goal: int) -> list[int]:
        if (found := self._hops.get(goal)) is None:
            found = self._hops[goal] = [NONE] * len(self._peers)
            found[goal] = 0 if self._alive[goal] else NONE
            order = [goal] if self._alive[goal] else []
            for v in order:
                for j, peer in enumerate(self._peers[v]):
                    if found[peer] == NONE and self._works(v, j) and self._alive[peer]:
                        found[peer] = found[v] + 1
                        order.append(peer)
        return found

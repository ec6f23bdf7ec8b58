"""Routes the messages of an overlay protocol to distant nodes, hop by hop over the routers.

    client → its router → … → the router of the other client → that client

A message with a field `to` is for that node; others that receive it pass it on. A hop between routers is an ordinary
unicast frame: it takes its time and can get lost. Routes are the cheapest paths over links that work both ways, as a
routing protocol has them once it has converged; of equally cheap ones the neighbour that comes first in node order wins.

By default every link costs the same. With the metric ETX, a link costs the expected number of transmissions until a frame
and its ACK both arrive: 1 / (forward ratio × backward ratio). Costs are rounded to whole numbers, so that their sums do not
depend on the order of addition, and links of equal quality give the same routes as the default.

A client has no radio link. `home[v]` is the router that it is attached to; a router is its own home. Between the two a
message takes as long as a frame on an ideal radio, and gets lost only while the client is out of its router's range.
Such a frame has the slot `access_slot(w)`.

Routes ignore which links a protocol's neighbourhood accepts. Hash has such a layer, so a high `quality_in`, a short
`hello_timeout_s` or a low `max_neighbours` can lose its routed messages.
"""

from array import array
from collections import deque
from collections.abc import Callable, Sequence
from heapq import heappop, heappush
from typing import Any, NamedTuple

from engine.core.declare import NONE, Param, ProtocolSpec

# Columns of `travel`: messages sent by `net.send`, their hops between routers, and their hops to or from clients.
ROUTED, HOPS, ACCESS = range(3)
ASSUMES_ROUTES = (
    "Routing is assumed to have converged: routes to distant nodes are correct even right after a fault. "
    "They cost no messages unless a period for the routing tables is set."
)
ROUTE_METRIC = Param(
    "route_metric",
    "hops",
    "Route metric",
    "What the routes to distant nodes minimise. The expected number of transmissions (ETX) avoids weak links.",
    choices=(("hops", "the number of hops"), ("etx", "the expected number of transmissions")),
)
ETX = 1  # the index of "etx" among the choices
PERFECT_COST = 1000  # the cost of a link that loses nothing
LEAST_RATIO = 1e-5  # limits the cost, so a link that works is always a last resort


def uses_etx(spec: ProtocolSpec, par: Any) -> bool:
    """Whether routes depend on the quality of the links."""
    return spec.has_routing and par.route_metric == ETX


def link_cost(forward: float, backward: float) -> int:
    """The ETX of a link that delivers these shares of its frames, in units of 1 / PERFECT_COST."""
    return int(PERFECT_COST / max(forward * backward, LEAST_RATIO) + 0.5)


def access_slot(w: int) -> int:
    """Return the pseudo-slot, below NONE, for the link between a client and its router that leads to node w.

    The function is its own inverse, so it also turns such a slot into its node.
    """
    return NONE - 1 - w


def access_works(net: Any, v: int, w: int) -> bool:
    """Whether a frame from v reaches w on the link between a client and its router. `net` has either engine's tables."""
    return bool(net.alive[w] and (v == w or not (net.out_of_range[v] or net.out_of_range[w])))


class _Search(NamedTuple):
    """A breadth-first search from a router, which goes on when a route from farther away is needed."""

    hops: list[int]
    ahead: deque[int]


class _Routes(NamedTuple):
    """By router: the hops and the first slot of its cheapest route to one goal; NONE: there is no route."""

    hops: Sequence[int]
    slot: Sequence[int]


class Underlay:
    """The routes to every router, found as far as they are needed. The simulator changes the given lists in place.

    With `ratios`, which gives the delivery ratio of every node's slots, the metric is ETX.
    """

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
        self.ratios: Callable[[], list[list[float]]] | None = None
        self._routes: dict[int, _Routes] = {}  # by their goal
        self._costs: list[list[tuple[int, int, int]]] = []  # per node and usable link: peer, its slot, cost

    def forget(self) -> None:
        """Discard the cached routes, because a link or node has changed."""
        self._searches.clear()
        self._links.clear()
        self.ratios_changed()

    def ratios_changed(self) -> None:
        """Discard the cached ETX routes and costs, because a link's delivery ratio has changed."""
        self._routes.clear()
        self._costs.clear()

    def distance(self, v: int, w: int) -> int:
        """Hops between the routers of two nodes; NONE: there is no route."""
        if not 0 <= w < len(self._peers):
            return NONE
        if self.ratios is not None:
            return self._cheapest_to(self.home[w]).hops[self.home[v]]
        return self._hops_to(self.home[w], self.home[v])[self.home[v]]

    def next_slot(self, v: int, w: int) -> int:
        """The slot of v that leads to node w; NONE: there is no route."""
        home = self.home
        if not 0 <= w < len(self._peers):
            return NONE
        # `home` is each node's router. A router reaches its own clients directly, and a client sends only to its router.
        if v == w or home[w] == v:
            return access_slot(w)
        if home[v] != v:
            return access_slot(home[v])
        # With delivery ratios, the metric is ETX. Otherwise, take the first neighbour that is one hop closer to w's router.
        if self.ratios is not None:
            return self._cheapest_to(home[w]).slot[v]
        hops = self._hops_to(home[w], v)
        if (left := hops[v] - 1) >= 0:
            for peer, j in self._links[v].items():
                if hops[peer] == left:
                    return j
        return NONE

    def _hops_to(self, goal: int, v: int) -> list[int]:
        """Return each router's hop count to `goal`. The search stops at v, so farther routers may still have NONE."""
        # The breadth-first search from each goal is cached with its queue `ahead`, so a later call can resume it.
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

    def _cheapest_to(self, goal: int) -> _Routes:
        """Return each router's route to `goal` with the least ETX, by Dijkstra's algorithm.

        Costs are positive, so a router has seen all its cheapest next hops when it leaves the heap.
        """
        if (routes := self._routes.get(goal)) is not None:
            return routes
        self._costs = self._costs or self._link_costs()
        hops, slot = (array("i", [NONE]) * len(self._peers) for _ in range(2))
        # `least` has the lowest known cost of each router, and `waiting` is a heap of (cost, router).
        least, waiting = {goal: 0}, [(0, goal)] if self._alive[goal] else []
        while waiting:
            total, x = heappop(waiting)
            # Skip a heap entry that a cheaper route has superseded.
            if total > least[x]:
                continue
            hops[x] = 0 if x == goal else hops[self._peers[x][slot[x]]] + 1
            for peer, j, cost in self._costs[x]:
                if peer not in least or total + cost < least[peer]:
                    least[peer], slot[peer] = total + cost, j
                    heappush(waiting, (total + cost, peer))
                elif total + cost == least[peer]:
                    # Of equally cheap routes, the route through the lowest slot wins.
                    slot[peer] = min(slot[peer], j)
        routes = self._routes[goal] = _Routes(hops, slot)
        return routes

    def _link_costs(self) -> list[list[tuple[int, int, int]]]:
        """Return for each node and usable link the neighbour, the neighbour's slot for the node, and the ETX cost."""
        assert self.ratios is not None
        ratios = self.ratios()
        return [
            [(w, back[j], link_cost(ratios[v][j], ratios[w][back[j]])) for w, j in self._usable(v).items()]
            for v, back in enumerate(self._back)
        ]

    def _usable(self, v: int) -> dict[int, int]:
        """Return v's slot for each neighbour that is alive and whose link with v works in both directions."""
        works, back = self._open, self._back[v]
        return {
            peer: j
            for j, peer in enumerate(self._peers[v])
            if works[v][j] and works[peer][back[j]] and self._alive[peer]
        }

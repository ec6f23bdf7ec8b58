"""Moves the mobile nodes of a run, and computes which nodes hear each other, or which router each client is attached to.

In a network with clients, only the clients move. Each is attached to the nearest router in range, and the routers and their
links do not change.

In other networks, every node has a neighbour slot for every other node from the start, so no slot changes when two nodes
meet. Only large networks reuse slots (engine.run.environment.neighbour_slots). Both engines get the same signal powers
and the same pairs in range, and know nothing of positions. Nodes move in fixed time steps, each after the events up to
its time. A frame that is on the air during a step is received according to the powers at the end of the frame.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from math import inf

import numpy as np

from engine.core.errors import ScenarioError
from engine.core.medium.reach import Reach
from engine.core.medium.signals import Pairs, hear
from engine.mobility.mobility import Ways
from engine.mobility.places import Places
from engine.networks.distance import widened
from engine.networks.network import Network
from engine.radios.radio import Radio
from engine.run.environment.live_network import LiveNetwork
from engine.run.environment.neighbour_slots import NeighbourSlots

MOST_NODES = 1000
SLOTS_FOR_ALL = 200
"""Larger networks reuse neighbour slots, because otherwise their number would grow with the square of the nodes."""


class Movement:
    """The mobile nodes of one run. Raises ScenarioError if the network does not support mobility.

    `has_brokers`: whether the protocol's clients look for a broker by radio.
    """

    def __init__(
        self, ways: Ways, network: Network, radio: Radio, seed: int, *, has_brokers: bool = False
    ) -> None:
        """Check that the network supports mobility, and prepare the positions and signals for the paths in `ways`."""
        self.of_clients = network.home is not None
        if self.of_clients:
            check_clients(ways, network, has_brokers)
        else:
            if network.range_m is None and not radio.needs_metres:
                raise _without_range(network)
            if network.n > MOST_NODES:
                allowed = f"at most {MOST_NODES:,} nodes if some of them are mobile, or mobility static"
                raise ScenarioError("topology", f"{network.n:,} nodes", allowed, "too many nodes to move")
        self.step_s, self.corners = ways.step_s, ways.corners
        self.steps = 0  # the number of movement steps so far
        self.stands = False  # whether a command has paused the movement
        # The range is widened slightly to tolerate rounding errors in the coordinates.
        coordinates = (*network.x, *network.y, *(network.z or ()), *ways.corners[0], *ways.corners[1])
        self._reach_m = None if network.range_m is None else widened(network.range_m, coordinates)
        self._places, self._signals = Places(ways), radio.signals(seed, self._reach_m or 0.0)
        # `reach` caches the pairs of nodes here, together with the number of nodes for which they were listed.
        self._of, self._pairs = 0, Pairs.of(0)
        self._failed = np.zeros(0, np.int64)  # pairs, as `hear` orders them
        self.hear = hear  # the compiled engine substitutes a faster function
        self.slots: NeighbourSlots | None = None  # only in networks that reuse slots
        if network.n > SLOTS_FOR_ALL and not self.of_clients:
            links = Counter(v for link in network.links for v in link)
            self.slots = NeighbourSlots.free(network.n, max(links.values(), default=0))

    @property
    def nodes(self) -> Sequence[int]:
        """The mobile nodes."""
        return self._places.nodes

    def go_on(self, steps: int, stands: bool, peers: Sequence[Sequence[int]]) -> None:
        """Resume the movement from a snapshot. `peers` has the neighbour in each slot of each node."""
        self.steps, self.stands = steps, stands
        if self.slots is not None:
            self.slots = NeighbourSlots(peers)

    def check_newcomer(self, n: int, path: str) -> None:
        """Raise ScenarioError if a mobile network of n nodes is too large for another node to join."""
        if n >= SLOTS_FOR_ALL and not self.of_clients:
            allowed = f"at most {SLOTS_FOR_ALL} nodes where nodes join and some move"
            raise ScenarioError(path, f"{n + 1:,} nodes", allowed, "too many nodes for another one")

    def put(self, network: LiveNetwork) -> bool:
        """Write the positions after `self.steps` steps into the network, and return whether any node has moved.

        The number of steps must never decrease.
        """
        return self._places.put(self.steps * self.step_s, network.x, network.y)

    def fail_links(self, cut: Iterable[tuple[int, int]], n: int) -> None:
        """Replace the set of directed links, among n nodes, that stay failed even when their nodes are in range."""
        # Number the ordered pairs (v, w) row by row, leaving out v == w.
        self._failed = np.array([v * (n - 1) + w - (w > v) for v, w in cut], np.int64)

    def reach(self, network: LiveNetwork) -> Reach:
        """Compute from the current positions which nodes are in range of each other, and with which signal power."""
        n = len(network.ids)
        if self._of != n:
            self._of, self._pairs = n, Pairs.of(n)
        positions = np.array([network.x, network.y, network.z or [0.0] * n])
        # Both arrays have an entry for each ordered pair of nodes: the mean signal power, and whether it is in range.
        mean_mw, near = self.hear(self._signals, positions, self._pairs)
        works = near
        if len(self._failed):
            works = near.copy()
            works[self._failed] = False
        if self.slots is None:
            return Reach(near, works, mean_mw, mean_mw, [])
        # In a large network, only the pairs that have a neighbour slot count, so select their entries by slot.
        changes = self.slots.meet(near, positions[0], positions[1])
        pairs, used = self.slots.pairs, self.slots.used
        return Reach(near[pairs] & used, works[pairs] & used, mean_mw[pairs] * used, mean_mw, changes)

    def start(self, network: LiveNetwork, *, has_radio: bool) -> None:
        """Put the mobile nodes at the start of their paths. `has_radio`: whether clients have radio links.

        A client that begins out of its router's range is attached to the nearest router in range, if there is any.
        """
        self.put(network)
        if not self.of_clients:
            return
        for v, router in self.new_routers(network, [True] * len(network.ids)):
            if network.is_out_of_range(v, has_radio=has_radio):
                network.set_home(v, router)
                if has_radio:
                    network.moved.add(v)
                    network.add_link(v, router)

    def new_routers(self, network: LiveNetwork, alive: Sequence[bool]) -> list[tuple[int, int]]:
        """Return (client, router) for each client whose nearest working router has changed.

        A client that is out of range of all routers keeps its router.
        """
        home = np.array(network.home)
        clients = np.array(self._places.nodes)
        # A router is a node that is its own home.
        routers = np.flatnonzero((home == np.arange(len(home))) & np.array(alive, bool))
        if not len(routers):
            return []
        x, y = np.array(network.x), np.array(network.y)
        # These matrices have a row for each mobile client, and a column for each working router.
        dx, dy = x[clients, None] - x[routers], y[clients, None] - y[routers]
        squared_distances = dx * dx + dy * dy
        nearest = routers[squared_distances.argmin(axis=1)]
        in_range = squared_distances.min(axis=1) <= (
            inf if self._reach_m is None else self._reach_m * self._reach_m
        )
        changes_router = in_range & (nearest != home[clients])
        return list(zip(clients[changes_router].tolist(), nearest[changes_router].tolist(), strict=True))


def _without_range(network: Network) -> ScenarioError:
    """Return the error for mobile nodes in a network that has no radio range."""
    if network.metric:
        allowed = "a range (range_m in Python, --range on the command line), or a radio such as log-distance"
        problem = "mobile nodes need a range, and the links of this network follow from none"
    else:
        allowed = (
            "static here, or a network with positions in metres (geometric, IoT-LAB, range_m, pos in a graph)"
        )
        problem = "this network has no positions in metres"
    return ScenarioError("mobility.kind", "nodes that move", allowed, problem)


def check_clients(ways: Ways, network: Network, has_brokers: bool) -> None:
    """Raise ScenarioError if routers would move, or if the protocol's clients cannot change their router."""
    if network.access_links and not has_brokers:
        allowed = "static, or a protocol whose clients can change their router, such as spine, hash or mft"
        raise ScenarioError("mobility.kind", "clients that move", allowed, "here a client keeps its router")
    clients = network.clients()
    for v in ways.legs:
        if network.ids[v] not in clients:
            allowed = f"clients, such as {clients[0]}"
            raise ScenarioError(
                "mobility", network.ids[v], allowed, "routers are static in a network with clients"
            )

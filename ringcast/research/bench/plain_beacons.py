"""Implements the beacon workload as a protocol in ordinary Python, with the same rule as `simpy_nodes`."""

from engine.plain.protocol import Protocol, message
from engine.plain.values import NodeId, Publication


class Beacons(Protocol):
    """Each node chooses the neighbour that is nearest to node 0 as its parent."""

    far: int = 0

    def start(self) -> None:
        """Set the initial distance and start the beacon timer. `offers` holds the distance through each neighbour."""
        self.offers: dict[NodeId, int] = {}
        self.distance = self.own = 0 if self.id == 0 else self.far
        self.every(1.0, self.choose)

    def publish(self, p: Publication) -> None:
        """Do nothing, because the workload has no publications."""

    def choose(self) -> None:
        """Choose the neighbour nearest to node 0 as the parent, and broadcast the resulting distance and parent."""
        best, parent = self.own, None
        for neighbour, offer in self.offers.items():
            if offer < best:
                best, parent = offer, neighbour
        self.distance = best
        self.all.beacon(best, parent)

    @message
    def beacon(self, sender: NodeId, distance: int, parent: NodeId | None) -> None:
        """Record the distance to node 0 through the sender. A sender that is this node's child offers no route."""
        self.offers[sender] = self.far if parent == self.id else distance + 1

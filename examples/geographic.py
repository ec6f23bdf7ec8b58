"""Greedy geographic forwarding (Finn, 1987; the greedy mode of GPSR, Karp and Kung, 2000).

Unlike GPSR, it does not walk around a void. A node that has no closer neighbour floods the publication instead.
"""

from math import dist

from ringcast import NodeId, Protocol, Publication, message

Position = tuple[float, float]


class Geographic(Protocol):
    """Subscribers announce their positions. A copy for each subscriber goes to the neighbour that is closest to it."""

    stabilises = True
    beacon_s: float = 1.0
    announce_s: float = 5.0

    def start(self):
        self.near, self.subscribers, self.forwarded, self.flooded = {}, {}, set(), set()
        self.every(self.beacon_s, lambda: self.all.beacon(self.position))
        self.every(self.announce_s, self.renew)

    @message
    def beacon(self, sender, position: Position):
        self.near[sender] = position

    def renew(self):
        oldest = self.now - 3 * self.announce_s
        self.subscribers = {node: entry for node, entry in self.subscribers.items() if entry[0] > oldest}
        if self.subscriptions:
            self.all.announce(self.id, self.now, self.position, self.subscriptions)

    @message
    def announce(self, sender, node: NodeId, stamp: float, position: Position, channels: set[int]):
        if node != self.id and (node not in self.subscribers or stamp > self.subscribers[node][1]):
            self.subscribers[node] = self.now, stamp, position, channels
            self.all.announce(node, stamp, position, channels)

    def publish(self, p: Publication):
        for node, (_, _, position, channels) in self.subscribers.items():
            if p.channel in channels:
                self.data(None, p, node, position)

    @message
    def data(self, sender, p: Publication, target: NodeId, goal: Position):
        distances = {node: dist(self.near[node], goal) for node in self.neighbours if node in self.near}
        best = target if target in self.neighbours else min(distances, key=distances.get, default=None)
        is_closer = best == target or (best is not None and distances[best] < dist(self.position, goal))
        if target == self.id:
            self.deliver(p)
        elif is_closer and (p.id, target) not in self.forwarded:  # old positions can form a loop
            self.forwarded.add((p.id, target))
            self.to(best).data(p, target, goal)
        else:
            self.count("voids")
            self.flood(None, p, target)

    @message
    def flood(self, sender, p: Publication, target: NodeId):
        if (p.id, target) not in self.flooded:
            self.flooded.add((p.id, target))
            if target == self.id:
                self.deliver(p)
            else:
                self.all.flood(p, target)

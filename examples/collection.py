"""A collection tree with the metric ETX, after CTP (Gnawali et al., 2009). Each subscriber is the root of a tree.

Unlike in CTP, only unicasts estimate a link, so each beacon is answered by a probe. Loops end at a limit on the hops.
"""

from ringcast import NodeId, Protocol, Publication, message

MOST_HOPS, MOST_ATTEMPTS = 32, 64  # on the whole route


class Collection(Protocol):
    """A node's parent is the neighbour through which the expected number of transmissions (ETX) to the root is least."""

    stabilises = True
    beacon_s: float = 1.0
    gain: float = 0.1  # the weight of the latest unicast in a link's estimate

    def start(self):
        self.heard, self.success, self.routes, self.parent, self.seen = {}, {}, {}, {}, set()
        self.every(self.beacon_s, self.choose_parents)

    def choose_parents(self):
        self.routes = {self.id: (0.0, 0, self.subscriptions)} if self.subscriptions else {}
        for peer, (heard_at, routes) in sorted(self.heard.items()):
            for root, (etx, hops, channels) in routes.items():
                total = etx + 1 / max(self.success[peer], 1e-3)
                is_usable = root != self.id and hops < MOST_HOPS and self.now - heard_at < 10 * self.beacon_s
                if is_usable and (root not in self.routes or total < self.routes[root][0]):
                    self.routes[root], self.parent[root] = (total, hops + 1, channels), peer
        self.all.beacon(self.routes)

    @message
    def beacon(self, sender, routes: dict[NodeId, tuple[float, int, set[int]]]):
        self.heard[sender] = self.now, routes
        self.over(sender).probe()

    @message
    def probe(self, sender):
        pass  # the radio acknowledges it

    def over(self, peer):
        """Prepare a unicast, which counts as a success until `send_failed` takes that back."""
        self.success[peer] = (1 - self.gain) * self.success.get(peer, 1.0) + self.gain
        return self.to(peer)

    def send_failed(self, node, name, arguments):
        self.success[node] = max(0.0, self.success.get(node, 1.0) - self.gain)
        if name == "data":
            self.count("retries")
            self.after(self.random.uniform(0, 0.02), self.data, None, *arguments)

    def publish(self, p: Publication):
        for root, (_, _, channels) in self.routes.items():
            if p.channel in channels:
                self.data(None, p, root, 0)

    @message
    def data(self, sender, p: Publication, root: NodeId, attempts: int):
        if root != self.id and root in self.routes and attempts < MOST_ATTEMPTS:
            self.over(self.parent[root]).data(p, root, attempts + 1)
        elif root != self.id:
            self.count("dropped")
        elif p.id not in self.seen:  # a lost acknowledgement can cause a second copy
            self.seen.add(p.id)
            self.deliver(p)

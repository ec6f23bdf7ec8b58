"""DVMRP (RFC 1075), with the grafts and generation ids of version 3 (draft-ietf-idmr-dvmrp-v3).

Unlike in these documents, a route report names each next hop and carries the generation id.
"""

from ringcast import NodeId, Protocol, Publication, message

INFINITY = 32  # hops


class DVMRP(Protocol):
    """Distance vectors give a reverse-path tree for each publisher, which is pruned and grafted."""

    stabilises = True
    report_s: float = 2.0
    prune_s: float = 30.0

    def start(self):
        self.reports, self.upstream, self.pruned_until, self.prunes_sent = {}, {}, {}, set()
        self.generation, self.generations = self.random.getrandbits(31), {}
        self.every(self.report_s, self.choose_routes)

    def choose_routes(self):
        routes = {self.id: (0, None)}
        for peer in self.neighbours:
            for source, (hops, via) in self.reports.get(peer, {}).items():
                if via != self.id and hops + 1 < routes.get(source, (INFINITY, None))[0]:
                    routes[source] = hops + 1, peer
        self.upstream = {source: via for source, (_, via) in routes.items() if source != self.id}
        self.all.report(self.generation, routes)

    @message
    def report(self, sender, generation: int, routes: dict[NodeId, tuple[int, NodeId | None]]):
        if generation != self.generations.get(sender):  # a restarted neighbour has forgotten its prunes
            self.pruned_until = {key: t for key, t in self.pruned_until.items() if key[0] != sender}
        self.generations[sender], self.reports[sender] = generation, routes
        self.send_grafts()  # the sender may now depend on this node, or an earlier graft may be lost

    def publish(self, p: Publication):
        self.data(None, p)

    @message
    def data(self, sender, p: Publication):
        if sender == self.upstream.get(p.publisher):  # the reverse-path check
            self.deliver(p)
            if any(self.wants(peer, p.publisher, p.channel) for peer in self.neighbours):
                self.all.data(p)
            elif sender and p.channel not in self.subscriptions:
                self.prunes_sent.add((sender, p.publisher, p.channel))
                self.to(sender).prune(p.publisher, p.channel)

    def wants(self, peer, source, channel):
        _, via = self.reports.get(peer, {}).get(source, (INFINITY, None))
        return via == self.id and self.pruned_until.get((peer, source, channel), 0) <= self.now

    @message
    def prune(self, sender, source: NodeId, channel: int):
        self.pruned_until[sender, source, channel] = self.now + self.prune_s

    def subscribe(self, channel):
        self.send_grafts()

    def send_grafts(self):
        peers = self.neighbours
        for via, source, channel in self.prunes_sent:
            is_wanted = channel in self.subscriptions or any(self.wants(w, source, channel) for w in peers)
            if is_wanted and via in peers:
                self.to(via).graft(source, channel)

    @message
    def graft(self, sender, source: NodeId, channel: int):
        self.pruned_until.pop((sender, source, channel), None)
        self.to(sender).graft_ack(source, channel)
        self.send_grafts()

    @message
    def graft_ack(self, sender, source: NodeId, channel: int):
        self.prunes_sent.discard((sender, source, channel))

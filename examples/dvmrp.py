"""DVMRP (RFC 1075). Unlike in the RFC, a route report names each next hop, and grafts are not acknowledged."""

from ringcast import NodeId, Protocol, Publication, message

INFINITY = 32  # hops


class DVMRP(Protocol):
    """Distance vectors give a reverse-path tree for each publisher, which is pruned and grafted."""

    stabilises = True
    report_s: float = 2.0
    prune_s: float = 30.0

    def start(self):
        self.reports, self.upstream, self.pruned_until = {}, {}, {}
        self.every(self.report_s, self.choose_routes)

    def choose_routes(self):
        routes = {self.id: (0, None)}
        for peer in self.neighbours:
            for source, (hops, via) in self.reports.get(peer, {}).items():
                if via != self.id and hops + 1 < routes.get(source, (INFINITY, None))[0]:
                    routes[source] = hops + 1, peer
        self.upstream = {source: via for source, (_, via) in routes.items() if source != self.id}
        self.all.report(routes)

    @message
    def report(self, sender, routes: dict[NodeId, tuple[int, NodeId | None]]):
        self.reports[sender] = routes

    def publish(self, p: Publication):
        self.data(None, p)

    @message
    def data(self, sender, p: Publication):
        if sender == self.upstream.get(p.publisher):  # the reverse-path check
            self.deliver(p)
            if any(self.wants(peer, p.publisher, p.channel) for peer in self.neighbours):
                self.all.data(p)
            elif sender and p.channel not in self.subscriptions:
                self.to(sender).prune(p.publisher, p.channel)

    def wants(self, peer, source, channel):
        _, via = self.reports.get(peer, {}).get(source, (INFINITY, None))
        return via == self.id and self.pruned_until.get((peer, source, channel), 0) <= self.now

    @message
    def prune(self, sender, source: NodeId, channel: int):
        self.pruned_until[sender, source, channel] = self.now + self.prune_s

    def subscribe(self, channel):
        for source, via in self.upstream.items():
            self.to(via).graft(source, channel)

    @message
    def graft(self, sender, source: NodeId, channel: int):
        if self.pruned_until.pop((sender, source, channel), None) and source in self.upstream:
            self.to(self.upstream[source]).graft(source, channel)

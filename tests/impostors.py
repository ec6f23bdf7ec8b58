"""A plug-in with an honest protocol, and with protocols that do less. No impostor has any other advantage."""

from ringcast import Protocol, Publication, message


class Honest(Protocol):
    """Floods."""

    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.data(None, p, 0)

    @message
    def data(self, sender, p: Publication, hops):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.take(p)
            if self.neighbours and self.forwards(hops):
                self.all.data(p, hops + 1)

    def take(self, p):
        self.deliver(p)

    def forwards(self, hops):
        return True


class Silent(Honest):
    """Never sends a publication."""

    def forwards(self, hops):
        return False


class SkipsFarthest(Honest):
    """Misses the far corner of a grid of 4 by 4 nodes, and so reaches 13 of 14 subscribers."""

    def forwards(self, hops):
        return hops < 5


class Late(Honest):
    """Delivers everything, but 8 s late."""

    def take(self, p):
        self.after(8, self.deliver, p)


class FrozenTree(Protocol):
    """Builds a tree once, and never repairs it."""

    def start(self):
        self.links, self.joined = set(), False
        if self.id == 0:
            self.after(5, self.offer, None)

    @message
    def offer(self, sender):
        if not self.joined:
            self.joined = True
            if sender is not None:
                self.links.add(sender)
                self.to(sender).join()
            self.all.offer()

    @message
    def join(self, sender):
        self.links.add(sender)

    def publish(self, p: Publication):
        self.data(None, p)

    @message
    def data(self, sender, p: Publication):
        self.deliver(p)
        for node in self.links & self.neighbours:
            if node != sender:
                self.to(node).data(p)


class Postpones(Honest):
    """Sends each publication 10 s late, so that a part of its traffic falls after the end of a run."""

    def publish(self, p: Publication):
        self.after(10, self.data, None, p, 0)

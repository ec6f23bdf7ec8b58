"""Plumtree (Leitão, Pereira and Rodrigues: Epidemic Broadcast Trees, 2007)."""

from ringcast import Protocol, Publication, message


class Plumtree(Protocol):
    """Publications follow a tree of eager links. The other links only announce them, and repair the tree."""

    timeout_s: float = 0.2

    def start(self):
        self.lazy, self.received, self.timers = set(), {}, {}

    def publish(self, p: Publication):
        self.gossip(None, p)

    def neighbour_down(self, node):
        self.lazy.discard(node)  # a link that comes back is eager

    @message
    def gossip(self, sender, p: Publication):
        if p.id in self.received:
            self.count("redundant")
            self.lazy.add(sender)
            self.to(sender).prune()
            return
        self.received[p.id] = p
        self.lazy.discard(sender)
        for timer in self.timers.pop(p.id, []):
            timer.cancel()
        self.deliver(p)
        for peer in self.neighbours - {sender}:
            if peer in self.lazy:
                self.to(peer).ihave(p.id)
            else:
                self.to(peer).gossip(p)

    @message
    def ihave(self, sender, number: int):
        if number not in self.received:  # ask one announcer after the other until the publication arrives
            waiting = self.timers.setdefault(number, [])
            waiting.append(self.after(self.timeout_s * (1 + len(waiting) / 2), self.to(sender).graft, number))

    @message
    def graft(self, sender, number: int):
        self.lazy.discard(sender)
        if number in self.received:
            self.to(sender).gossip(self.received[number])

    @message
    def prune(self, sender):
        self.lazy.add(sender)

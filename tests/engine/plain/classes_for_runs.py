"""Defines small protocols in ordinary Python whose messages and bytes are easy to count."""

from dataclasses import dataclass, field

from ringcast import Protocol, Publication, message


class MyFlood(Protocol):
    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id in self.seen:
            self.count("redundant")
            return
        self.seen.add(p.id)
        self.deliver(p)
        self.all.flood(p)


@dataclass
class Bundle:
    publications: list[Publication] = field(default_factory=list)


class Batcher(Protocol):
    """Floods, but first collects publications for `wait_s`."""

    wait_s: float = 0.5
    relays: bool = True

    def start(self):
        self.seen, self.bundle = set(), Bundle()

    def publish(self, p: Publication):
        self.take(p)

    def take(self, p):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            if self.relays or p.publisher == self.id:
                if not self.bundle.publications:
                    self.after(self.wait_s, self.flush)
                self.bundle.publications.append(p)

    def flush(self):
        self.count("batches")
        self.all.batch(self.bundle)
        self.bundle = Bundle()

    @message
    def batch(self, sender, bundle: Bundle):
        for p in bundle.publications:
            self.take(p)


class Pinging(Protocol):
    """Shows from which nodes a real node accepts messages."""

    def start(self):
        super().start()
        self.heard = set()
        self.every(0.1, self.all.ping)

    @message
    def ping(self, sender):
        self.heard.add(sender)


class PingingFlood(Pinging, MyFlood):
    pass


class PingingBatcher(Pinging, Batcher):
    """Sends three publications at once, however slow the machine is."""

    def take(self, p):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.bundle.publications.append(p)
            if len(self.bundle.publications) == 3:
                self.flush()


class Handover(Protocol):
    """Keeps its publications, and gives them to each new neighbour."""

    def start(self):
        self.kept, self.met, self.lost = [], [], []

    def publish(self, p: Publication):
        if p.channel:  # a real node sends its own requests on channel 0
            self.kept.append(p)

    def neighbour_up(self, node):
        self.met.append(str(node))
        self.after(2.0, self.to(node).give, self.kept)

    def neighbour_down(self, node):
        self.lost.append(node)

    @message
    def give(self, sender, publications: list[Publication]):
        for p in publications:
            self.deliver(p)

    def corrupt(self):
        self.count("corrupted")


def on_a_line(n=3, publications=3, at_s=1.0, **fields):
    """Return a scenario on a line of n nodes, in which the last subscribes and the first publishes a burst at `at_s`."""
    events = [{"t": 0, "do": "subscribe", "node": str(n - 1), "channel": "a"}]
    events += [{"t": at_s, "do": "publish", "node": "0", "channel": "a"}] * publications
    return {"version": 1, "topology": {"kind": "line", "n": n}, "events": events, "duration_s": 5} | fields

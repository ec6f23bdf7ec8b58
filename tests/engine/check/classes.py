"""Provides correct protocols in ordinary Python, from which the tests of the checker derive wrong variants."""

from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, add

IMPORTS = """\
from ringcast import Protocol, Publication, message
from ringcast.declare import Assumption, Promise, Promises
"""
FLOOD = """
class MyFlood(Protocol):
    promises = Promises(settle_s=2.0)

    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)
"""
PLUMTREE = """
class MyPlumtree(Protocol):
    timeout_s: float = 0.2

    def start(self):
        self.lazy, self.received, self.timers = set(), {}, {}

    def publish(self, p: Publication):
        self.gossip(None, p)

    @message
    def gossip(self, sender, p: Publication):
        if p.id in self.received:
            self.count("redundant")
            self.lazy.add(sender)
            return self.to(sender).prune()
        self.received[p.id] = p
        self.lazy.discard(sender)
        for timer in self.timers.pop(p.id, []):
            timer.cancel()
        self.deliver(p)
        for peer in self.neighbours - {sender}:
            self.to(peer).ihave(p.id) if peer in self.lazy else self.to(peer).gossip(p)

    @message
    def ihave(self, sender, id: int):
        if id not in self.received:
            waiting = self.timers.setdefault(id, [])
            waiting.append(self.after(self.timeout_s * (1 + len(waiting) / 2), self.to(sender).graft, id))

    @message
    def graft(self, sender, id: int):
        self.lazy.discard(sender)
        if id in self.received:
            self.to(sender).gossip(self.received[id])

    @message
    def prune(self, sender):
        self.lazy.add(sender)
"""
LEASES = """
class MyLeases(Protocol):
    '''Subscribers flood beacons. A node forwards a publication while it has a lease of another node.'''
    promises = Promises(settle_s=5.0)

    def start(self):
        self.seen, self.heard, self.until = set(), {}, {}
        self.every(2.0, self.renew)

    def renew(self):
        if self.subscriptions:
            self.all.beacon(self.id, self.now, self.subscriptions)

    @message
    def beacon(self, sender, origin: int, stamp: float, channels: set[int]):
        if origin != self.id and stamp > self.heard.get(origin, -1):
            self.heard[origin] = stamp
            for channel in channels:
                self.until[channel] = self.now + 7
            self.all.beacon(origin, stamp, channels)

    def publish(self, p: Publication):
        self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            if self.until.get(p.channel, 0) > self.now:
                self.all.flood(p)
"""
BATCHES = """
class MyBatches(Protocol):
    promises = Promises(settle_s=2.0, deliver_s=8.0)

    def start(self):
        self.seen, self.waiting = set(), []
        self.every(0.3, self.flush)

    def publish(self, p: Publication):
        self.batch(None, [p])

    def flush(self):
        if self.waiting:
            self.all.batch(self.waiting)
            self.waiting = []

    @message
    def batch(self, sender, publications: list[Publication]):
        for p in publications:
            if p.id not in self.seen:
                self.seen.add(p.id)
                self.deliver(p)
                self.waiting.append(p)
"""
TELLING = """
class MyTelling(Protocol):
    '''Each change of a node's subscriptions is flooded once. A publication starts only if somebody wants it.'''
    promises = Promises({p: "It is sent once." for p in Promise if p is not Promise.QUIET}, settle_s=2.0)

    def start(self):
        self.seen, self.known, self.wants, self.version = set(), set(), {}, 0

    def subscribe(self, channel):
        self.version += 1
        self.tell(None, self.id, self.version, self.subscriptions)

    def unsubscribe(self, channel):
        self.subscribe(channel)

    @message
    def tell(self, sender, who: int, version: int, channels: set[int]):
        if (who, version) not in self.known:
            self.known.add((who, version))
            if version > self.wants.get(who, (0,))[0]:
                self.wants[who] = version, channels
            self.all.tell(who, version, channels)

    def publish(self, p: Publication):
        if any(p.channel in channels for _, channels in self.wants.values()):
            self.flood(None, p)

    @message
    def flood(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)
"""
FORGETS = """
    def corrupt(self):
        self.seen = {-self.random.randrange(9)}
"""


def changed(source, *pairs):
    """Return the source with replacements made. The arguments alternate between a unique old text and its new text."""
    for old, new in zip(pairs[::2], pairs[1::2], strict=True):
        assert source.count(old) == 1
        source = source.replace(old, new)
    return source


def loaded(source):
    """Register the protocol as the file mine.py, and return its name."""
    return add(load_answer("mine.py", IMPORTS + source, BUILT_IN.values()))[-1].name


def line_of(source, text):
    """Return the number of the line of mine.py that contains this text."""
    (number,) = [k for k, line in enumerate((IMPORTS + source).splitlines(), 1) if text in line]
    return number

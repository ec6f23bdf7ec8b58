"""Runs the hosts and links of real nodes in virtual time, on a network in memory."""

import heapq
from itertools import count
from random import Random

from backend.real.context import Context
from backend.real.delivery.topics import Topics
from backend.real.host import Host, needs_small_ids
from backend.real.link import Link
from backend.real.program import configure, node_id, real_protocol

KEY = bytes(range(32))


class Timer:
    def __init__(self, action, args):
        self.action, self.args = action, args

    def cancel(self):
        self.action = None


class VirtualLoop:
    """The three methods of an event loop that `Context` uses."""

    def __init__(self):
        self.now, self._queue, self._order = 5000.0, [], count()

    def time(self):
        return self.now

    def call_later(self, delay, action, *args):
        timer = Timer(action, args)
        heapq.heappush(self._queue, (self.now + delay, next(self._order), timer))
        return timer

    def call_soon(self, action, *args):
        return self.call_later(0.0, action, *args)

    def run(self, seconds):
        end = self.now + seconds
        while self._queue and self._queue[0][0] <= end:
            self.now, _, timer = heapq.heappop(self._queue)
            if timer.action is not None:
                timer.action(*timer.args)
        self.now = end


class Recorder:
    """An upper layer that only notes what its link tells it."""

    def __init__(self):
        self.met, self.gone, self.got, self.back = [], [], [], []

    def meet(self, w):
        self.met.append(w)
        return True

    def part(self, w):
        self.gone.append(w)

    def receive(self, w, item):
        self.got.append(bytes(item))

    def came_back(self, w, item):
        self.back.append(bytes(item))


class Station:
    """One node. Without a protocol, its link has a `Recorder` above it."""

    def __init__(self, mesh, k, protocol, params, key, name):
        self.context = Context(mesh.loop, Random(mesh.random.random()))
        self.counters, self.inbox, self.topics = self.context.counters, [], None
        self.room, self.deliveries, self.settles = float("inf"), [], True
        spec = protocol and real_protocol(protocol)
        name = name or (str(k) if not spec or needs_small_ids(spec) else f"host {k}")
        program, settings = configure(spec, params or {}, mesh.nodes) if spec else (None, {})
        self.v = node_id(spec, name, mesh.nodes) if spec else int(name)
        listed = [("node", w) for a, b in mesh.links for u, w in ((a, b), (b, a)) if u == k]
        self.link = Link(
            self.context, self.v, name, settings, key, lambda f, to: mesh.carry(k, f, to[1]), listed
        )
        if not spec:
            self.link.upper = self.upper = Recorder()
            self.link.start()
            return
        self.host = Host(self.context, program, self.v, self.link, {"brokers": 1})
        self.host.start()
        if spec.services:
            self.topics = Topics(
                self.context,
                self.host,
                self.link,
                name,
                self._arrived,
                lambda: len(self.inbox) < self.room,
            )

    def _arrived(self, delivery):
        self.inbox.append(delivery.message)
        self.deliveries.append(delivery)
        if self.settles:
            self.topics.settle(delivery)

    @property
    def payloads(self):
        return [m.payload for m in self.inbox]


class Mesh:
    """Stations 0, 1, … with these links. `frames` has everything that was sent, as (sender, frame, receiver)."""

    def __init__(self, links, protocol=None, params=None, *, seed=1, nodes=16):
        self.loop, self.random, self.links, self.nodes = VirtualLoop(), Random(seed), links, nodes
        self.cut, self.loss, self.frames, self.stations = set(), 0.0, [], {}
        self.delays_s = {}  # by sender
        self._defaults = protocol, params
        for k in sorted({k for link in links for k in link}):
            self.start(k)

    def __getitem__(self, k):
        return self.stations[k]

    def start(self, k, protocol=None, params=None, *, key=KEY, name=None):
        """Start station k, or restart it."""
        self.kill(k)
        self.stations[k] = Station(
            self, k, protocol or self._defaults[0], params or self._defaults[1], key, name
        )
        return self.stations[k]

    def kill(self, k):
        if k in self.stations:
            self.stations.pop(k).context.stopped = True

    def carry(self, sender, frame, receiver):
        self.frames.append((sender, frame, receiver))
        if (sender, receiver) not in self.cut and self.random.random() >= self.loss:
            self.loop.call_later(self.delays_s.get(sender, 0.001), self.hand_over, sender, frame, receiver)

    def hand_over(self, sender, frame, receiver):
        if receiver in self.stations:
            self.stations[receiver].link.receive(frame, ("node", sender))

    def cut_link(self, a, b):
        self.cut |= {(a, b), (b, a)}

    def run(self, seconds):
        self.loop.run(seconds)
        return self

    def total(self, counter):
        return sum(station.counters[counter] for station in self.stations.values())


def line(n):
    return [(k, k + 1) for k in range(n - 1)]


def ring(n):
    return [*line(n), (n - 1, 0)]

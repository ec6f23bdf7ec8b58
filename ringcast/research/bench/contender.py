"""Runs one contender of the engine benchmark in its own process, so that contenders do not share memory and caches.

Standard input has the number of nodes, then a line for each node with its neighbours, then a line for each virtual time to
simulate to. The process answers each time with a line: the events so far, the CPU seconds so far, and a checksum, which
is the same for contenders that do the same work. `beacons.cpp` has the same input and output.
"""

import sys
import time
from collections.abc import Sequence
from typing import Any

from engine.core import engine
from engine.interpreted.simulator import Simulator
from engine.plugins import load
from engine.registry import as_tuple, parameters, protocol
from ringcast.research.bench.plain_beacons import Beacons
from ringcast.research.bench.workload import DELAY_S, SEED, TREE_ALONE, connect
lazy from engine.compiled.simulator import CompiledSimulator
lazy from ringcast.research.bench import simpy_nodes

MAX_DEPTH = 30  # hops: more than twice the depth of these networks' trees
PUBLICATION_INTERVAL_S = 10.0
SUBSCRIBERS = 10

Peers = Sequence[Sequence[int]]


class Engine:
    """Ringcast's compiled or interpreted engine, running the beacon workload."""

    def __init__(self, kind: str, spec: Any, values: dict[str, Any], peers: Peers, *, observed: bool) -> None:
        """Set up the engine `kind`, "compiled" or "interpreted", for the protocol `spec` on the adjacency lists `peers`.

        `values` override the protocol's default parameters. With `observed`, the engine computes the digest of the run.
        """
        par = as_tuple(spec, {p.name: p.default for p in spec.all_params()} | values)
        self.sim: engine.Engine
        if kind == "compiled":
            self.sim = CompiledSimulator(spec, peers, par, root=0, seed=SEED, delay_s=DELAY_S)
        else:
            self.sim = Simulator(spec, peers, par, root=0, seed=SEED, delay_s=DELAY_S)
        connect(self.sim, peers)
        self.sim.observing = observed
        self.sim.run(-1.0)  # compiles, and simulates nothing

    @property
    def events(self) -> int:
        """The number of events simulated so far."""
        return self.sim.events

    def play(self, until: float) -> None:
        """Simulate until this virtual time."""
        self.sim.run(until)

    def check(self) -> int:
        """Return a checksum of the state: the digest if it is computed, or else the sum of all distances in the tree."""
        if self.sim.observing:
            return int(self.sim.digest_hex(), 16)
        return sum(map(int, self.sim.st.tree.dist))  # compiled, they have 16 bits


class Stack(Engine):
    """The whole PSVR stack, with ten subscribers and a publication every ten seconds."""

    def __init__(self, kind: str, peers: Peers, *, observed: bool) -> None:
        """Set up PSVR on the engine `kind`, and let evenly spaced nodes subscribe to channel 0."""
        spec = protocol("psvr")
        values = parameters(spec, {}, [str(v) for v in range(len(peers))])
        super().__init__(kind, spec, {**values, "max_depth": MAX_DEPTH}, peers, observed=observed)
        for v in range(0, len(peers), max(1, len(peers) // SUBSCRIBERS)):
            self.sim.inject(v, spec.services["subscribe"](0))
        self.publish, self.published = spec.services["publish"], 0

    def play(self, until: float) -> None:
        """Simulate until this virtual time, and inject the publications that are due before it."""
        while (self.published + 1) * PUBLICATION_INTERVAL_S <= until:
            self.published += 1
            self.sim.run(self.published * PUBLICATION_INTERVAL_S)
            # The nodes take turns to publish on channel 0.
            self.sim.inject(self.published % self.sim.n, self.publish(0, self.published))
        self.sim.run(until)


class Plain(Engine):
    """A protocol in ordinary Python on the beacon workload. It is loaded as a user's class is, with all checks."""

    def __init__(self, peers: Peers) -> None:
        spec = load.from_object(Beacons)
        self._nodes = spec.nodes
        self.sim = Simulator(spec, peers, as_tuple(spec, {"far": len(peers)}), seed=SEED, delay_s=DELAY_S)
        self.sim.observing = False

    def check(self) -> int:
        """Return a checksum of the state: the sum of all distances in the tree."""
        return sum(self._nodes.object_of(self.sim.st, v).distance for v in range(self.sim.n))


class Simpy:
    """SimPy on the beacon workload."""

    def __init__(self, kind: str, peers: Peers) -> None:
        self.nodes = (simpy_nodes.lean if kind == "lean" else simpy_nodes.idiomatic)(peers)

    @property
    def events(self) -> int:
        """The number of beacons sent and received so far."""
        return self.nodes.events

    def play(self, until: float) -> None:
        """Simulate until this virtual time."""
        self.nodes.env.run(until=until)

    def check(self) -> int:
        """Return a checksum of the state: the sum of all distances in the tree."""
        return sum(self.nodes.dist)


def make(name: str, peers: Peers) -> Engine | Simpy:
    """Create the benchmarked simulator that `name` describes, on the network with the adjacency lists `peers`.

    The name is `beacons KIND`, `simpy KIND`, `psvr KIND` or `psvr KIND digest`; KIND is a variant such as `compiled`.
    """
    workload, kind, *options = name.split()
    if workload == "simpy":
        return Simpy(kind, peers)
    if kind == "plain":
        return Plain(peers)
    if workload == "psvr":
        return Stack(kind, peers, observed=options == ["digest"])
    return Engine(kind, TREE_ALONE, {"beacon_s": 1.0, "max_depth": len(peers)}, peers, observed=False)


def main(name: str) -> None:
    """Read the network from standard input, then simulate to each time that follows, and print the totals."""
    read_line = sys.stdin.readline
    n = int(read_line())
    contender = make(name, [[int(w) for w in read_line().split()] for _ in range(n)])
    cpu_s = 0.0
    for line in sys.stdin:
        begin = time.process_time()
        contender.play(float(line))
        cpu_s += time.process_time() - begin
        sys.stdout.write(f"{contender.events} {cpu_s} {contender.check()}\n")
        sys.stdout.flush()

"""Implements the beacon workload in SimPy twice: once for speed, and once as SimPy's guide recommends."""

from collections.abc import Generator, Sequence
from random import Random
from typing import Any

import simpy

from ringcast.research.bench.workload import DELAY_S, SEED


class SimpyNodes:
    """The state and the rule of the beacon workload, shared by both versions."""

    def __init__(self, peers: Sequence[Sequence[int]]) -> None:
        self.env = simpy.Environment()
        self.peers, self.n, self.events = peers, len(peers), 0
        # back[v][j] is the index of v in the adjacency list of its j-th neighbour.
        self.back = [[peers[w].index(v) for w in peers[v]] for v in range(self.n)]
        # Node 0 is the root, and the distance n stands for "unknown".
        self.dist = [0 if v == 0 else self.n for v in range(self.n)]
        # For each neighbour, a node stores the distance in its latest beacon, and whether that neighbour is its child.
        self.heard = [[self.n] * len(row) for row in peers]
        self.child = [[False] * len(row) for row in peers]
        self.random = Random(SEED).random

    def choose(self, v: int) -> tuple[int, int]:
        """Choose node v's parent, and return v's distance to the root and that parent (-1 for none)."""
        best, parent = (0 if v == 0 else self.n), -1
        for j, heard in enumerate(self.heard[v]):
            if not self.child[v][j] and heard + 1 < best:
                best, parent = heard + 1, j
        self.dist[v] = best
        return best, self.peers[v][parent] if parent >= 0 else -1

    def hear(self, w: int, i: int, dist: int, parent: int) -> None:
        """Record a beacon that node w receives from the neighbour in its slot i."""
        self.events += 1
        self.heard[w][i] = dist
        self.child[w][i] = parent == w


def lean(peers: Sequence[Sequence[int]]) -> SimpyNodes:
    """Set up the workload for speed, with callbacks only and no SimPy processes or stores."""
    nodes = SimpyNodes(peers)
    env = nodes.env

    def arrive(event: Any) -> None:
        """Deliver the beacon that this SimPy timeout carries."""
        nodes.hear(*event._value)

    def tick(event: Any) -> None:
        """Send a node's beacon to all its neighbours, and schedule its next beacon."""
        v = event._value
        nodes.events += 1
        dist, parent = nodes.choose(v)
        # Node v is at index i in the adjacency list of its neighbour w. A timeout's value carries the beacon.
        for w, i in zip(peers[v], nodes.back[v], strict=True):
            simpy.Timeout(env, DELAY_S, (w, i, dist, parent)).callbacks.append(arrive)
        # The period is one second, with a jitter of 10 %.
        simpy.Timeout(env, 0.9 + 0.2 * nodes.random(), v).callbacks.append(tick)

    for v in range(nodes.n):
        simpy.Timeout(env, nodes.random(), v).callbacks.append(tick)
    return nodes


def idiomatic(peers: Sequence[Sequence[int]]) -> SimpyNodes:
    """Set up the workload with two processes and a Store for each node, and a process for each message in transit."""
    nodes = SimpyNodes(peers)
    env = nodes.env
    inbox = [simpy.Store(env) for _ in range(nodes.n)]

    def travel(w: int, message: tuple[int, int, int]) -> Generator[Any, Any]:
        """Put the message into node w's inbox after the link's delay."""
        yield env.timeout(DELAY_S)
        inbox[w].put(message)

    def send(v: int) -> Generator[Any, Any]:
        """Run node v's SimPy process that sends a beacon to every neighbour about once a second."""
        yield env.timeout(nodes.random())
        while True:
            nodes.events += 1
            dist, parent = nodes.choose(v)
            for w, i in zip(peers[v], nodes.back[v], strict=True):
                env.process(travel(w, (i, dist, parent)))
            yield env.timeout(0.9 + 0.2 * nodes.random())

    def receive(v: int) -> Generator[Any, Any]:
        """Run node v's SimPy process that handles the beacons in its inbox."""
        while True:
            i, dist, parent = yield inbox[v].get()
            nodes.hear(v, i, dist, parent)

    for v in range(nodes.n):
        env.process(send(v))
        env.process(receive(v))
    return nodes

"""Provides helpers for the engine's tests: scenario builders, a fake `net`, and checks of a run."""

import json
import pathlib
from collections.abc import Iterable
from itertools import product
from typing import Any

import pytest

from engine.core.declare import NONE, ProtocolSpec
from engine.core.errors import ProtocolBug
from engine.interpreted.simulator import Simulator
from engine.layers.truth import parts
from engine.protocols.psvr import PSVR
from engine.registry import as_tuple, parameters
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

Path = list[list[float]]  # (s, x, y)
THREE_BROKERS = {"b1": [0.0, 0.0], "b2": [10.0, 0.0], "b3": [20.0, 0.0], "s": [-5.0, 0.0], "p": [20.0, 5.0]}
SHORT_LEASES = {"lease_s": 3.0, "forget_s": 8.0}


class FakeNet:
    """A fake `net` that records a handler's calls in `sent`."""

    def __init__(self, now: float = 0.0) -> None:
        self.sent: list[tuple[Any, ...]] = []
        self.time = now

    def broadcast(self, v: int, m: Any) -> None:
        self.sent.append((v, m))

    def unicast(self, v: int, j: int, m: Any) -> None:
        self.sent.append((v, j, m))

    def after(self, v: int, delay: float, m: Any) -> None:
        self.sent.append((v, delay, m))

    def deliver(self, v: int, channel: int, publication: int) -> None:
        self.sent.append((v, channel, publication))

    def count_routed(self, v: int, publication: int) -> None:
        pass

    def uniform(self, v: int) -> float:
        return 0.5

    def now(self) -> float:
        return self.time


def stack(links: list[tuple[int, int]], n: int, spec: ProtocolSpec = PSVR, **params: Any) -> Any:
    """Return the initial state `st` of all the protocol's layers on this graph, with every link in use."""
    peers: list[list[int]] = [[] for _ in range(n)]
    for a, b in links:
        peers[a].append(b)
        peers[b].append(a)
    ids = [str(v) for v in range(n)]
    values = parameters(spec, params, ids)
    if values.get("max_depth") == 0:
        values["max_depth"] = n
    sim = Simulator(spec, peers, as_tuple(spec, values), root=0, channels=2)
    for v in range(n):
        sim.st.hood.degree[v] = len(sim.peers[v])
        sim.st.hood.peer[v][:] = sim.peers[v]
        sim.st.hood.up[v][:] = [1] * len(sim.peers[v])
    return sim.st


def document_of(
    protocol: str, topology: dict[str, Any], events: list[dict[str, Any]], duration: float, /, **more: Any
) -> dict[str, Any]:
    """A scenario document; `more` are the protocol's `params`, and further fields such as `seed`."""
    return {
        "version": 1,
        "topology": topology,
        "protocol": {"name": protocol, "params": more.pop("params", {})},
        "events": events,
        "duration_s": duration,
        **more,
    }


def scenario(
    topology: dict[str, Any], events: list[dict[str, Any]], duration: float = 60.0, **more: Any
) -> dict[str, Any]:
    """A scenario document for PSVR; `params`, `radio`, `seed` and `root` may be given."""
    params = {**SHORT_LEASES, **more.pop("params", {})}
    return document_of("psvr", topology, events, duration, params=params, **more)


def walkers(
    places: dict[str, list[float]], paths: dict[str, Path], protocol: str = "mft", **more: Any
) -> dict[str, Any]:
    """Return a scenario with mobile nodes on these paths and a range of 12 m. Nodes whose ids begin with b are brokers."""
    params = {"brokers": "b*", **more.pop("params", {})}
    return {
        "version": 1,
        "topology": {
            "kind": "explicit",
            "nodes": [{"id": node, "x": x, "y": y} for node, (x, y) in places.items()],
            "range_m": 12,
        },
        "mobility": {"kind": "trace", "paths": paths},
        "protocol": {"name": protocol, "params": params},
        "duration_s": 100,
        **more,
    }


def subscriber_away(until: float, protocol: str = "mft") -> dict[str, Any]:
    """Return a scenario in which subscriber s is out of range from 21 s on, and reaches another broker at `until`."""
    path: Path = [[20, -5, 0], [21, 0, 90], [until - 1, 20, 90], [until, 25, 0]]
    events = [subscribe("s", t=10), *(publish("p", t) for t in range(15, 60))]
    return walkers(THREE_BROKERS, {"s": path}, protocol, events=events)


def play(document: dict[str, Any], until: float | None = None, **options: Any) -> Run:
    """Simulate a scenario document up to `until` or its end, and return the run."""
    run = Run(load_scenario(document), **options)
    run.advance(document["duration_s"] if until is None else until)
    return run


def subscribe(node: str, channel: str = "c", t: float = 0.0) -> dict[str, Any]:
    """A subscribe event."""
    return {"t": t, "do": "subscribe", "node": node, "channel": channel}


def publish(node: str, t: float, channel: str = "c") -> dict[str, Any]:
    """A publish event."""
    return {"t": t, "do": "publish", "node": node, "channel": channel}


def messages_of(kinds: Iterable[str], run: Run, *commands: dict[str, Any]) -> dict[str, int]:
    """Issue the commands, simulate 0.9 s, and return how many messages of each of these kinds were sent."""
    before = dict(run.counts)
    for command in commands:
        run.command(command)
    run.advance(run.now + 0.9)
    return {name: run.counts[name] - before[name] for name in kinds}


def publish_from(run: Run, nodes: Iterable[str], channels: Iterable[str]) -> None:
    """Publish from each node on each channel, and assert that each subscriber gets each publication exactly once."""
    for node, channel in product(nodes, channels):
        run.command({"do": "publish", "node": node, "channel": channel})
    run.advance(run.now + 1.0)
    for p in run.publications:
        assert p.delivered.keys() == p.expected, f"{p.id} reached {p.delivered.keys()}, not {p.expected}"
        assert p.duplicates == 0, f"{p.id} was delivered twice"


def reached(run: Run) -> list[list[str]]:
    """Return the sorted ids of each publication's receivers, and assert that there were no duplicates."""
    assert not any(p.duplicates for p in run.publications)
    return [sorted(run.network.ids[v] for v in p.delivered) for p in run.publications]


def rings(truth: Any) -> list[list[int]]:
    """Return for each partition the node at each position of its virtual ring, according to the ground truth."""
    tops = [nodes[0] for nodes in parts(truth)]
    return [truth.owner[truth.ring[v] :][: max(1, truth.length[v])] for v in tops]


def legitimate(run: Run) -> bool:
    """Whether every layer was legitimate at the latest sample."""
    return bool(run.samples) and not any(run.samples[-1][1])


def converge(run: Run, within: float) -> None:
    """Simulate until every layer has been legitimate for two seconds. Fail after `within` seconds."""
    end = run.now + within
    calm = 0.0
    while calm < 2.0:
        assert run.now < end, f"not legitimate after {within} s: {run.samples[-1]}"
        run.advance(run.now + 0.5)
        calm = calm + 0.5 if legitimate(run) else 0.0


class Guarded(list[Any]):
    """A column of state that raises ProtocolBug if a rule accesses the entry of another node."""

    sim: Simulator | None = None

    def _check(self, v: Any) -> None:
        """Raise ProtocolBug if a rule is running at a node other than v, whose entry it accesses."""
        acting = NONE if Guarded.sim is None else Guarded.sim.acting_node
        if acting not in (NONE, v):
            raise ProtocolBug(f"node {acting} reaches for node {v}")

    def __getitem__(self, v: Any) -> Any:
        self._check(v)
        return super().__getitem__(v)

    def __setitem__(self, v: Any, x: Any) -> None:
        self._check(v)
        super().__setitem__(v, x)


def slow_unless(fast, value):
    """Return a test parameter that is marked `slow` unless `fast` is true, so that `./test` does not run it."""
    return pytest.param(value, marks=() if fast else pytest.mark.slow)


def long_unless(usual, *values):
    """Return a test parameter that is marked `long` unless `usual` is true, so that only `./test long` runs it."""
    return pytest.param(*values, marks=() if usual else pytest.mark.long)


def schedule(name: str, **changes: Any) -> dict[str, Any]:
    """A scenario document from protocols/schedules, in which `changes` replace whole fields."""
    file = pathlib.Path(__file__).parent / "protocols" / "schedules" / f"{name}.json"
    return json.loads(file.read_text("utf-8")) | changes

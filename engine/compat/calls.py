"""This module keeps functions of earlier versions whose successors take different arguments."""

from collections.abc import Sequence
from typing import Any

from engine.commands.registry import AnyCommand
from engine.compat.declarations import Truth
from engine.core._medium.medium import FIELD_BITS, OVERHEAD_BITS, PAYLOAD_BITS
from engine.documents.json_reader import plain_tree
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.validation import load_part
from engine.layers import truth
from engine.networks.network import Network
from engine.networks.topology import Topology
from engine.run._measure.percentiles import percentile
from engine.scenario import scenario as scenarios
from engine.scenario import share_link
from engine.scenario.read_file import read_network_file
from engine.scenario.scenario import Scenario


def load_scenario(data: Any, what: str = "scenario", max_size: int = MAX_DOCUMENT) -> Scenario:
    return scenarios.load_scenario(plain_tree(data, what, max_size), what)


def quantile(sample: Sequence[float], q: float) -> float:
    return percentile(sorted(sample), 100 * q)


def load_event(data: dict[str, Any], what: str = "event") -> AnyCommand:
    event: AnyCommand = load_part(AnyCommand, data, what)
    return event


def load_topology(data: dict[str, Any], what: str = "topology") -> Topology:
    topology: Topology = load_part(Topology, data, what)
    topology.check(what)
    return topology


def check_explicit(topology: Topology, at: str) -> None:
    """Validate a topology. `at` is its path in the document, for error messages. Raises ScenarioError."""
    topology.check(at)


def build_network(topology: Topology, seed: int, *, drawn: bool = True) -> Network:
    return topology.build(seed, drawn=drawn)


def read_network(data: bytes, filename: str = "", max_size: int = MAX_DOCUMENT) -> Topology:
    return read_network_file(data, filename, max_size).topology


def encode(scenario: Scenario, *, engine: str, digest: str | None = None, end_s: float | None = None) -> str:
    """Encode a scenario for a share link."""
    return share_link.encode(share_link.Shared(scenario, engine, digest, end_s))


def structure(peers: Any, works: Any, alive: Any, *, root: int, most_neighbours: int) -> Truth:
    """Compute the ground truth of the tree and the ring, in the form of version 1.0.0."""
    return Truth(truth.structure(peers, works, alive, root=root, most=most_neighbours))


def bits_of(net: Any, kind_fields: int, listed: int, carries: int) -> int:
    """Return the size in bits of a frame with `kind_fields` fixed fields, `listed` list entries and `carries` payloads."""
    mac = net.mac
    return int(mac[OVERHEAD_BITS] + (kind_fields + listed) * mac[FIELD_BITS] + carries * mac[PAYLOAD_BITS])

"""Limits the size of a session's network, so that no step of one session delays the other sessions for long."""

from typing import TYPE_CHECKING

from backend.settings import Settings
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.storage import columns
from engine.networks.network import Network
from engine.networks.node_count import node_count
from engine.registry import protocol
from engine.run.run import Run
from engine.run.setup.checks import check_channels
from engine.run.setup.setup import Setup
from engine.scenario.scenario import Scenario

if TYPE_CHECKING:
    from engine.run.environment.movement import Movement

MOST_ENTRIES = 5_000_000
"""The size limit of a field with an entry for each neighbour and each node. Changing more entries takes over 0.25 s."""


class ProtocolLimit(ScenarioError):
    """The network is too large for this protocol, so another protocol may help."""


def most_nodes(spec: ProtocolSpec, settings: Settings) -> int:
    """Return the largest number of nodes that a session with this protocol may have."""
    return min(settings.max_nodes, settings.max_nodes_pairwise) if _pairwise(spec) else settings.max_nodes


def _pairwise(spec: ProtocolSpec) -> bool:
    """Whether the protocol's state may grow with the square of the number of nodes.

    It does if a variable has an entry for every other node, or if an overlay may link a node to any node (`contacts`).
    """
    return any("node" in field.axes for _, field in columns(spec)) or any(
        "contacts" in overlay for layer in spec.layers for overlay in layer.overlays.values()
    )


def build(scenario: Scenario, settings: Settings) -> Run:
    """Build the run of a new session in a worker thread. Raises ScenarioError if it is invalid or too large."""
    _check_before_building(scenario, settings)
    run = Run(scenario, trace="none", engine="live", causes=True, links="latest")
    _check(len(run.network.ids), run.protocol, settings)
    _check_movement(run.simulation.movement, len(run.network.ids))
    return run


def check(scenario: Scenario, settings: Settings) -> Setup:
    """Validate a scenario as `build` does, without laying out the network or allocating node state. Return its setup."""
    _check_before_building(scenario, settings)
    setup = Setup(scenario, None, drawn=False, judged=False)
    setup.check_memory(compiled=setup.is_large)
    check_channels(scenario, setup.protocol, setup.room)
    _check(len(setup.network.ids), setup.protocol, settings)
    _check_movement(setup.movement, len(setup.network.ids))
    return setup


def check_node_count(scenario: Scenario, settings: Settings) -> None:
    """Raises ScenarioError if the document asks for too many nodes. It builds nothing."""
    clients = 0 if scenario.clients is None else scenario.clients.count or 0
    nodes = node_count(scenario.topology.model_dump(exclude_none=True)) + clients
    _check(nodes, protocol(scenario.protocol.name), settings)


def check_event_count(scenario: Scenario, settings: Settings) -> None:
    """Raises ScenarioError if the document has too many events."""
    if len(scenario.events) > settings.max_events:
        allowed = f"at most {settings.max_events:,} events on this server"
        raise ScenarioError("events", len(scenario.events), allowed, "too many events")


def check_network(network: Network, spec: ProtocolSpec, settings: Settings) -> None:
    """Raises ScenarioError for a network that is too large or too dense for a session with this protocol."""
    _check(network.n, spec, settings)
    if _pairwise(spec):
        _check_links(len(network.links), network.n, spec)


def _check_before_building(scenario: Scenario, settings: Settings) -> None:
    """Apply the size limits that can be checked before the run is built. Raises ScenarioError."""
    check_node_count(scenario, settings)
    spec = protocol(scenario.protocol.name)
    if _pairwise(spec):  # the state of a large network takes long to build
        check_network(scenario.network(drawn=False), spec, settings)


def _check_movement(movement: Movement | None, nodes: int) -> None:
    """Raise ScenarioError if there are too many mobile nodes for a live session."""
    # `slots` is set only if the network is so large that its mobile nodes must reuse their neighbour slots.
    if movement is not None and movement.slots is not None:
        from engine.run.environment.movement import (  # imports numpy, already loaded here
            MOST_NODES,
            SLOTS_FOR_ALL,
        )

        allowed = f"at most {SLOTS_FOR_ALL} nodes, or `ringcast run` and sweeps, which simulate up to {MOST_NODES:,}"
        raise ScenarioError("topology", f"{nodes} nodes", allowed, "too many mobile nodes to watch")


def _check_links(links: int, nodes: int, spec: ProtocolSpec) -> None:
    """Raise ScenarioError if the network is too dense for a protocol with state for each neighbour and each node."""
    # A field with the axes "slot" and "node" has an entry for each node at both ends of each link.
    has_table_per_neighbour = any({"slot", "node"} <= set(field.axes) for _, field in columns(spec))
    most = MOST_ENTRIES // (2 * nodes)
    if has_table_per_neighbour and links > most:
        raise ProtocolLimit(
            "topology",
            links,
            f"at most {most:,} links between {nodes:,} nodes, another protocol, or a sweep, which may be larger",
            f"{spec.title} is too slow to watch with {links:,} links: each link end stores state for all nodes",
        )


def _check(nodes: int, spec: ProtocolSpec, settings: Settings) -> None:
    """Raise ScenarioError if a session with this protocol may not have this many nodes."""
    most = most_nodes(spec, settings)
    if nodes <= most:
        return
    # The message depends on whether the server's general limit or the lower limit for this protocol applies.
    if most == settings.max_nodes:
        raise ScenarioError("topology", nodes, f"at most {most:,} nodes on this server", "too many nodes")
    raise ProtocolLimit(
        "topology",
        nodes,
        f"at most {most:,} nodes, another protocol, or a sweep, which may be larger",
        f"{spec.title} is too slow to watch on {nodes:,} nodes: each node may store state for every other node",
    )

"""How many nodes a session may have, so that none of its steps holds up the others."""

from backend.networks import node_count
from backend.settings import Settings
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.storage import columns
from engine.registry import protocol
from engine.run.run import Run
from engine.scenario.scenario import Scenario

MOST_ENTRIES = 5_000_000
"""Of a field with an entry for each neighbour and each node: more take longer than a quarter of a second to change."""


def most_nodes(spec: ProtocolSpec, settings: Settings) -> int:
    """The largest network for a session with this protocol."""
    return min(settings.max_nodes, settings.max_nodes_pairwise) if _pairwise(spec) else settings.max_nodes


def _pairwise(spec: ProtocolSpec) -> bool:
    """Whether every node keeps something about every other node, or may have any of them as a contact."""
    return any("node" in field.axes for _, field in columns(spec)) or any(
        "contacts" in overlay for layer in spec.layers for overlay in layer.overlays.values()
    )


def build(scenario: Scenario, settings: Settings) -> Run:
    """The run of a new session; for worker threads. Raises ScenarioError, also for a network that is too large."""
    spec = protocol(scenario.protocol.name)
    clients = 0 if scenario.clients is None else scenario.clients.count or 0
    _check(node_count(scenario.topology.model_dump(exclude_none=True)) + clients, spec, settings)
    if _pairwise(spec):  # the state of a large network takes long to build
        network = scenario.network(drawn=False)
        _check(network.n, spec, settings)
        _check_links(len(network.links), network.n, spec)
    run = Run(scenario, trace="none", engine="live")
    _check(len(run.network.ids), spec, settings)
    movement = run.simulation.movement
    if movement is not None and movement.slots is not None:
        from engine.run.movement import MOST_NODES, SLOTS_FOR_ALL  # and numpy, which is here by now

        allowed = f"at most {SLOTS_FOR_ALL} nodes, or `ringcast run` and sweeps, which simulate up to {MOST_NODES:,}"
        raise ScenarioError(
            "topology", f"{len(run.network.ids)} nodes", allowed, "too many mobile nodes to watch"
        )
    return run


def _check_links(links: int, nodes: int, spec: ProtocolSpec) -> None:
    """Refuse a dense network if nodes keep something about all others for each of their neighbours."""
    for_neighbours = any({"slot", "node"} <= set(field.axes) for _, field in columns(spec))
    most = MOST_ENTRIES // (2 * nodes)
    if for_neighbours and links > most:
        raise ScenarioError(
            "topology",
            links,
            f"at most {most:,} links between {nodes:,} nodes, another protocol, or a sweep, which may be larger",
            f"{spec.title} is too slow to watch with {links:,} links: each link end stores state for all nodes",
        )


def _check(nodes: int, spec: ProtocolSpec, settings: Settings) -> None:
    most = most_nodes(spec, settings)
    if nodes <= most:
        return
    if most == settings.max_nodes:
        raise ScenarioError("topology", nodes, f"at most {most:,} nodes on this server", "too many nodes")
    raise ScenarioError(
        "topology",
        nodes,
        f"at most {most:,} nodes, another protocol, or a sweep, which may be larger",
        f"{spec.title} is too slow to watch on {nodes:,} nodes: each node may store state for every other node",
    )

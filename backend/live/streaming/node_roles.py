"""Finds the special nodes of a protocol, such as hashed brokers, which the web UI marks on the map.

Roots and the brokers of mobile clients are node columns. The nodes here follow from a hash instead, so no
variable names them. Like a judge, this module works out the correct nodes for the present network.
A role belongs to a layer, so it also applies to plug-ins and edited copies with that layer.
"""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from typing import NamedTuple

from backend.live.wire.status import SpecialNode
from engine.core.contents import Given, given_as
from engine.core.declare import NONE, Layer
from engine.layers.chord import id_of
from engine.layers.lattice import SIDES, candidate
from engine.layers.records import find_record
from engine.protocols.hash import BROKER
from engine.protocols.rb import RENDEZVOUS, place_of
from engine.run.interactive.hunt import hunt_of
from engine.run.run import Run
from engine.run.simulation.simulation import Simulation

MOST_NODES = 500
"""On a larger map, captions for waiting nodes could not be read."""

Finder = Callable[[int, int], int]
"""Maps a key and a component to the node of that component which is responsible for the key."""


def _brokers(simulation: Simulation, part: Sequence[int]) -> Finder:
    """Return a function that finds the hashed broker for a key within a connected component, or NONE.

    The broker is the first node of the key's candidate sequence in that component. `part` has each node's component.
    """
    state = simulation.state()

    def find(key: int, component: int) -> int:
        """Return the first of the key's broker candidates that lies in this component, or NONE."""
        # The candidates are the router of the key's zone, its SIDES neighbours, and then all routers in turn.
        choices = (candidate(state, 0, key, k) for k in range(1 + SIDES + len(part)))
        return next((v for v in choices if v != NONE and part[v] == component), NONE)

    return find


def _rendezvous(_: Simulation, part: Sequence[int]) -> Finder:
    """Return a finder of a key's successor on a component's Chord ring. `part` has each node's component."""
    ring_by_component: dict[int, list[int]] = {}
    for v in sorted(range(len(part)), key=id_of):
        ring_by_component.setdefault(part[v], []).append(v)

    def find(key: int, component: int) -> int:
        """Return the component's first node at or after the key's position on the Chord ring, wrapping around."""
        ring = ring_by_component[component]
        return ring[bisect_left(ring, place_of(key), key=id_of) % len(ring)]

    return find


class Role(NamedTuple):
    """What a protocol calls the node at which subscriptions and publications meet, and how to find that node."""

    title: str
    layer: Layer
    finder: Callable[[Simulation, Sequence[int]], Finder]


ROLES = (Role("broker", BROKER, _brokers), Role("rendezvous", RENDEZVOUS, _rendezvous))


def _role_in(layers: Sequence[Layer]) -> Role | None:
    """Return the role (broker or rendezvous node) that a protocol with these layers has, or None.

    An edited copy of the role's layer counts too, if it has the same key and at least the same state variables.
    """
    for role in ROLES:
        variables = set(role.layer.state.__annotations__)
        if any(
            layer.key == role.layer.key and variables <= set(layer.state.__annotations__) for layer in layers
        ):
            return role
    return None


def listed_nodes(run: Run) -> list[SpecialNode]:
    """Return the nodes in each parameter that is a set of nodes. The parameter `routers` gives the role "router"."""
    return [
        SpecialNode(node=run.network.ids[v], role=p.name.removesuffix("s"), of="")
        for p in run.protocol.all_params()
        if p.holds == "nodes"
        for v, _ in getattr(run.simulation.state().par, p.name) or ()
    ]


def waiting_nodes(run: Run) -> list[str]:
    """Return the ids of the nodes that have a timer with a publication, if the radio is so slow that waits are visible."""
    nodes, simulation = run.protocol.nodes, run.simulation
    if nodes.declares_timers or run.scenario.radio.time_scale == 1 or len(run.network.ids) > MOST_NODES:
        return []
    state = simulation.state()
    return [
        node
        for v, node in enumerate(run.network.ids)
        if simulation.sim.alive[v]
        and any(
            given_as(x) is Given.PUBLICATION
            for call in nodes.timers(state, v).values()
            for x in call.arguments.values()
        )
    ]


def special_nodes(run: Run) -> list[SpecialNode]:
    """Return the brokers or rendezvous nodes that are responsible for the current subscriptions, to mark on the map.

    For each subscribed filter, the node is computed from the filter's hash in each component that has a subscriber.
    """
    role, simulation = _role_in(run.protocol.layers), run.simulation
    topics = simulation.topics
    if role is None or topics.tables is None or not topics.subscriptions:
        return []
    # A role that moves to another node would give a hidden fault away.
    if (hunt := hunt_of(run)) is not None and hunt.state == "open":
        return []
    # The list gives each node's connected component, or NONE.
    component_of = simulation.with_clients(simulation.trees().part)
    find_node = role.finder(simulation, component_of)
    # For an edited copy of the role's layer, read its state to verify the result. The original layer needs no check.
    records = None if role.layer in run.protocol.layers else getattr(simulation.state(), role.layer.key)
    filters_by_node: dict[int, list[int]] = {}
    for wanted, subscribers in topics.subscribers.items():
        for component in {component_of[v] for v in subscribers} - {NONE}:
            # The first key of a filter is the smallest hash of its attributes.
            node = find_node(topics.tables.filter_keys[wanted][0], component)
            # An edited copy may choose its nodes by another rule, so the node must really keep the subscription.
            if node != NONE and (
                records is None or any(find_record(records, node, v, wanted) != NONE for v in subscribers)
            ):
                filters_by_node.setdefault(node, []).append(wanted)

    def subject(wanted: list[int]) -> str:
        """Return the name of the filter, or the number of filters if there are several."""
        return topics.filter_name(wanted[0]) if len(wanted) == 1 else f"{len(wanted)} filters"

    return [
        SpecialNode(node=run.network.ids[v], role=role.title, of=subject(wanted))
        for v, wanted in sorted(filters_by_node.items())
    ]


def workload_nodes(run: Run) -> dict[str, list[str]]:
    """Return the ids of the workload's `publishers` and first `subscribers`, which may depend on the run's seed."""
    workload, network = run.scenario.workload, run.schedule.registry.network
    chosen = {} if workload is None else workload.chosen_nodes(network, run.scenario.seed)
    return {name: [network.ids[v] for v in nodes] for name, nodes in chosen.items()}

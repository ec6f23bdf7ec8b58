"""The special nodes of a protocol, which the web UI marks on the map.

Roots and the brokers of mobile clients are node columns. The nodes here follow from a hash instead, so no
variable names them. Like a judge, this module works out the correct nodes for the present network.
"""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from typing import NamedTuple

from backend.live.messages import SpecialNode
from engine.core.declare import NONE
from engine.layers.chord import id_of
from engine.layers.lattice import SIDES, candidate
from engine.protocols.rb import place_of
from engine.run.hunt import hunt_of
from engine.run.run import Run
from engine.run.simulation import Simulation

Finder = Callable[[int, int], int]
"""From a key and a component to the node of that component which is responsible for the key."""


def _brokers(simulation: Simulation, part: Sequence[int]) -> Finder:
    state = simulation.state()

    def find(key: int, component: int) -> int:
        choices = (candidate(state, 0, key, k) for k in range(1 + SIDES + len(part)))
        return next((v for v in choices if v != NONE and part[v] == component), NONE)

    return find


def _rendezvous(_: Simulation, part: Sequence[int]) -> Finder:
    circles: dict[int, list[int]] = {}
    for v in sorted(range(len(part)), key=id_of):
        circles.setdefault(part[v], []).append(v)

    def find(key: int, component: int) -> int:
        circle = circles[component]
        return circle[bisect_left(circle, place_of(key), key=id_of) % len(circle)]

    return find


class Role(NamedTuple):
    """What a protocol calls the node at which subscriptions and publications meet, and how to find that node."""

    title: str
    finder: Callable[[Simulation, Sequence[int]], Finder]


ROLES = {"hash": Role("broker", _brokers), "rb": Role("rendezvous", _rendezvous)}


def special_nodes(run: Run) -> list[SpecialNode]:
    """The nodes that are responsible for the present subscriptions, in each component with a subscriber."""
    role, simulation = ROLES.get(run.protocol.name), run.simulation
    topics = simulation.topics
    if role is None or topics.tables is None or not topics.subscriptions:
        return []
    # A role that moves to another node would give a hidden fault away.
    if (hunt := hunt_of(run)) is not None and hunt.state == "open":
        return []
    part = simulation.with_clients(simulation.trees().part)
    find = role.finder(simulation, part)
    filters: dict[int, list[int]] = {}
    for wanted, subscribers in topics.subscribers.items():
        for component in {part[v] for v in subscribers} - {NONE}:
            filters.setdefault(find(topics.tables.filter_keys[wanted][0], component), []).append(wanted)
    filters.pop(NONE, None)

    def subject(wanted: list[int]) -> str:
        return topics.filter_name(wanted[0]) if len(wanted) == 1 else f"{len(wanted)} filters"

    return [
        SpecialNode(node=run.network.ids[v], role=role.title, of=subject(wanted))
        for v, wanted in sorted(filters.items())
    ]

"""The state that viewers get during the hunt for a hidden fault, which must not give the fault away."""

from dataclasses import replace

from backend.live.binary_frames import State
from engine.core.declare import NONE
from engine.networks.network import components
from engine.run import views
from engine.run.hunt import Hunt
from engine.run.run import Run

BOTH_WAYS, ABSENT = 0b11, 0b10000
"""Bits of a link's byte."""


def without_fault(state: State, run: Run, hunt: Hunt) -> State:
    """The state of `run` as if the hidden fault had not happened. What the nodes believe remains."""
    if hunt.state != "open" or run.now < hunt.plant.t:
        return state
    flags, links = hunt.hide(run, state.columns["flags"], state.links)
    shown = replace(state, columns=state.columns | {"flags": flags}, links=links)
    if hunt.plant.fault == "wrong-table":
        return shown
    where = {run.network.index(node) for node in hunt.plant.where if node in run.network}
    columns = shown.columns | {"part": _rejoined(shown, run, where)}
    return replace(shown, columns=columns, positions=_with_remembered(shown, run, where))


def _rejoined(shown: State, run: Run, where: set[int]) -> list[int]:
    """The column `part`, with the components joined again that the fault at the nodes `where` has separated."""
    part, flags = shown.columns["part"], shown.columns["flags"]
    home = shown.columns.get("home", range(len(part)))
    members = {v for v, router in enumerate(home) if flags[v] & flags[router] & views.ALIVE}
    member_of = {component: v for v, component in enumerate(part) if component != NONE}
    pairs = [(v, member_of.get(part[v], home[v])) for v in members]
    pairs += [
        (a, b)
        for (a, b), byte in zip(run.network.links, shown.links, strict=False)
        if (a in where or b in where) and byte & (BOTH_WAYS | ABSENT) == BOTH_WAYS
    ]
    adjacency: list[list[int]] = [[] for _ in part]
    for a, b in pairs:
        if a in members and b in members:
            adjacency[a].append(b)
            adjacency[b].append(a)
    found = (nodes for nodes in components(len(part), adjacency) if nodes[0] in members)
    numbers = {v: k for k, nodes in enumerate(found) for v in nodes}
    return [numbers.get(v, NONE) for v in range(len(part))]


def _with_remembered(shown: State, run: Run, where: set[int]) -> list[list[int]]:
    """`views.lists`, with the contacts or positions that a silent node held. It would be the only node without any."""
    simulation, rows = run.simulation, list(shown.positions)
    declared = (simulation.overlay(name, "contacts") for name in simulation.spec.overlays)
    contacts = next((column for column in declared if column is not None), None)
    own, sizes = simulation.overlay("ring", "positions"), simulation.overlay("ring", "size")
    for v in where - run.network.removed_nodes:
        if not shown.columns["flags"][v] & views.ALIVE:
            continue
        if contacts is not None:
            rows[v] = contacts[v][:]
        elif own is not None and sizes is not None:
            rows[v] = own[v][: sizes[v]]
    return rows

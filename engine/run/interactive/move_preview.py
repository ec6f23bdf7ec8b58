"""Computes the links that a node would have at another position, and how the partitions would change.

This needs no copy of the run, so it also works where the preview of a publication would take too long. A link counts if it
works in both directions. Clients are left out, because they connect no other nodes.
"""

from copy import copy
from math import log10
from typing import NamedTuple

from engine.networks.network import components
from engine.radios.propagation import TYPICAL_BYTES, Propagation
from engine.radios.scalar import milliwatts
from engine.run.run import Run
from engine.run.simulation.powers import link_signals

BOTH_WAYS, AWAY = 0b11, 0b10000
"""Bits of `Simulation.link_bytes`."""


class Signal(NamedTuple):
    """The mean received power of a link, and how far it is above the receiver's sensitivity."""

    dbm: float
    margin_db: float


class MoveEffect(NamedTuple):
    """A node's neighbours before and after a move. `backend.live.wire.previews.PreviewedMove` explains the numbers."""

    before: list[int]
    after: dict[int, Signal | None]
    partitions: int
    joined: int
    split: int


def effect_of_move(run: Run, v: int, x: float, y: float) -> MoveEffect | None:
    """Return what moving node v would change, or None for a client and where mobile nodes share neighbour slots."""
    network, simulation, radio = run.network, run.simulation, run.scenario.radio
    if network.home[v] != v or (simulation.movement is not None and simulation.movement.slots is not None):
        return None
    routers = {w for w, home in enumerate(network.home) if w == home and simulation.is_alive(w)}
    links = [
        link
        for link, byte in zip(network.links, simulation.link_bytes(), strict=True)
        if byte & (BOTH_WAYS | AWAY) == BOTH_WAYS and routers.issuperset(link)
    ]
    powers = {w: mw for w, mw in _heard_at(run, v, x, y).items() if routers.issuperset((v, w))}
    after: dict[int, Signal | None] = dict.fromkeys(powers)
    if isinstance(radio, Propagation):
        # Noise can end a link well above the configured sensitivity, as it does with IEEE 802.15.4.
        least_mw = max(radio.sensitivity_mw, radio.least_power(radio.least_quality, TYPICAL_BYTES))
        after = {w: Signal(10 * log10(mw), 10 * log10(mw / least_mw)) for w, mw in powers.items()}
    old = _partitions(len(network.ids), links)
    new = _partitions(len(network.ids), [link for link in links if v not in link] + [(v, w) for w in after])
    before = sorted(a + b - v for a, b in links if v in (a, b))
    # A node that only changes sides joins and splits nothing, so it counts only as a partition of its own.
    return MoveEffect(
        before,
        after,
        partitions=len({old[w] for w in routers}),
        joined=max(1, len({old[w] for w in after}) + (not before)),
        split=max(1, len({new[w] for w in before}) + (not after)),
    )


def _heard_at(run: Run, v: int, x: float, y: float) -> dict[int, float]:
    """Return the nodes that v would be linked with, each with the mean power in mW if the radio models power."""
    simulation, radio, network = run.simulation, run.scenario.radio, copy(run.network)
    network.x, network.y, network.moved = list(network.x), list(network.y), set(network.moved)
    network.move(v, x, y)

    def is_intact(w: int) -> bool:
        return not any(way in simulation.cut or network.is_silent(*way) for way in ((v, w), (w, v)))

    if simulation.nodes_meet:
        assert simulation.movement is not None
        reach, others = simulation.movement.reach(network), simulation.possible_neighbours(v)
        pairs = enumerate(others, v * len(others))
        return {w: float(reach.mean_mw[k]) for k, w in pairs if reach.near[k] and is_intact(w)}
    candidates = sorted({*simulation.peers(v), *network.within_range(v)})
    if network.own is not None:
        # The move decides anew which directions are silent. The weaker direction gives a link's power.
        return {
            w: milliwatts(min(signal.dbm for signal in signals))
            for w in candidates
            if network.can_link(v, w)
            and simulation.cut.isdisjoint(((v, w), (w, v)))
            and (signals := link_signals(run.scenario, network, v, w))
            and all(signal.works for signal in signals)
        }
    heard = [w for w in candidates if network.can_link(v, w) and is_intact(w)]
    if not isinstance(radio, Propagation):
        return dict.fromkeys(heard, 0.0)
    return {w: radio.mean_power(run.scenario.seed, network.position(v), network.position(w)) for w in heard}


def _partitions(n: int, links: list[tuple[int, int]]) -> dict[int, int]:
    """Return the number of each node's partition."""
    neighbours: list[list[int]] = [[] for _ in range(n)]
    for a, b in links:
        neighbours[a].append(b)
        neighbours[b].append(a)
    return {v: k for k, nodes in enumerate(components(n, neighbours)) for v in nodes}

"""Captures the positions and links of a network at one time of a replay, for the map beside an explanation."""

from dataclasses import dataclass

from engine.run.simulation.simulation import Simulation


@dataclass(frozen=True)
class NetworkMap:
    """A snapshot of a network, by node index. `links` are (smaller, larger), and include cut links and failed nodes."""

    x: tuple[float, ...]
    y: tuple[float, ...]
    links: frozenset[tuple[int, int]]
    removed: frozenset[int]

    @classmethod
    def of(cls, simulation: Simulation) -> NetworkMap:
        """Take a snapshot of the simulation's current network."""
        network = simulation.network
        if simulation.nodes_meet:  # `network.links` has a link for every two nodes that may ever meet
            sim = simulation.interpreted().sim
            pairs = [(v, sim.peers[v][j]) for v, slots in enumerate(sim.in_reach) for j in slots]
        else:
            pairs = [link for link in network.links if network.can_link(*link)]
            pairs += [
                (v, router)
                for v, router in enumerate(network.home)
                if v != router and v not in network.out_of_range
            ]
        ordered = {(min(pair), max(pair)) for pair in pairs}
        links = frozenset(link for link in ordered if not network.is_absent(link))
        return cls(tuple(network.x), tuple(network.y), links, frozenset(network.removed_nodes))

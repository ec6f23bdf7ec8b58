"""Holds back subscriptions until the first tree is complete, for a protocol whose paper computes its tree in advance.

The nodes cannot tell when the tree is complete, so the run tells them, through the input that `Layer.waits_for_tree` names.
The run checks every second and before each command. It tells the nodes only once; the protocol itself must handle later
changes of the tree.
"""

from typing import Any

from engine.core.declare import NONE
from engine.networks.network import Network, depths
from engine.run.simulation.simulation import Simulation

PATIENCE = 4  # times as long as a tree should take: then subscriptions start without one


class TreeSetup:
    """Holds back the subscriptions of a new simulation. `round_s`: the time in which the tree grows by a hop."""

    def __init__(self, simulation: Simulation, network: Network, round_s: float) -> None:
        self._layer = next(layer for layer in simulation.spec.layers if layer.waits_for_tree)
        # A generous estimate of the time that the tree needs: twice its depth plus 8 hops.
        self._enough_s = (2 * max(depths(network.adjacency, [])) + 8) * round_s
        self._tell(simulation, 1)

    def is_waiting(self, simulation: Simulation) -> bool:
        """Return whether the nodes still wait. All nodes have the same flag."""
        return bool(self._waits(simulation)[0])

    def release_if_ready(self, simulation: Simulation) -> None:
        """If the tree has just become complete for the first time, end the wait and repeat all subscriptions."""
        sim = simulation.sim
        if sim.now > 0 and self.is_waiting(simulation) and self._stands(simulation):
            self._tell(simulation, 0)
            for topic, nodes in sorted(simulation.topics.subscribers.items()):
                for v in sorted(nodes):
                    sim.inject(v, simulation.spec.services["subscribe"](topic))

    def _stands(self, simulation: Simulation) -> bool:
        """Return whether each partition has one tree and the layers below are legitimate, or the wait has timed out.

        The timeout is needed because loss or mobility may never allow a complete tree.
        """
        sim = simulation.sim
        roots = simulation.parents([v for v in range(sim.n) if sim.alive[v]]).count(NONE)
        # There are more parentless nodes than partitions, so some partition still has several trees.
        if roots > 1 + max(simulation.part()):
            return bool(sim.now >= PATIENCE * self._enough_s)
        layers = simulation.spec.layers
        judged_below = sum(layer.judge is not None for layer in layers[: layers.index(self._layer)])
        if sim.now >= self._enough_s:
            return True
        # `judged` counts the wrong variables of each layer, from the bottom up.
        wrong = simulation.judged()[:judged_below]
        # A tree over the links in use is enough, so unused good links, which count in one layer, must not delay it.
        if simulation.by_use and sum(map(bool, wrong)) == 1:
            wrong = simulation.judged_by_use()[:judged_below]
        return not any(wrong)

    def _waits(self, simulation: Simulation) -> Any:
        """Return the per-node input that tells the nodes to wait for the tree."""
        return getattr(getattr(simulation.sim.st, self._layer.key), self._layer.waits_for_tree)

    def _tell(self, simulation: Simulation, waits: int) -> None:
        """Set the waiting input of every node to 1 or 0."""
        self._waits(simulation)[:] = [waits] * simulation.sim.n

"""A node is somewhere else."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.core.errors import ScenarioError
from engine.documents.field_types import Coordinate, NodeId

if TYPE_CHECKING:
    from engine.commands.node_registry import NodeRegistry
    from engine.run.simulation import Simulation


class MoveNode(Command):
    """A node is somewhere else; where links follow from a range, its links change with it."""

    title = "Move"
    wording = Wording("{node}", "moves", "moved", "nodes move")
    symbol, effect = "move", "change"
    edits_network = True
    reshapes = True
    menu = Menu("node", "m", when="router")

    do: Literal["move-node"]
    node: NodeId = Field(description="the node; not one that walks")
    x: Coordinate = Field(description="its new position; in metres where the network has them")
    y: Coordinate = Field(description="grows downwards, as on a screen")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        super().check_network(registry, path)
        if self.node in registry.moving:
            allowed = "a node that stands, or another choice of nodes in the scenario's mobility"
            raise ScenarioError(f"{path}.node", self.node, allowed, "this node moves by itself")

    def check_state(self, simulation: Simulation, path: str) -> None:
        simulation.check_memory(list(map(len, simulation.sim.peers)), path)

    def follow(self, registry: NodeRegistry) -> None:
        registry.moved[self.node] = (self.x, self.y)

    def apply(self, simulation: Simulation, index: int) -> None:
        network, v = simulation.network, simulation.network.index(self.node)
        network.move(v, self.x, self.y)
        simulation.connect(v, [w for w in simulation.possible_neighbours(v) if network.link(v, w) is None])
        simulation.refresh_links([(v, w) for w in simulation.sim.peers[v]])
        simulation.update_signals()

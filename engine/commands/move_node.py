"""The command `move-node` moves a static node to a new position."""

from collections.abc import Collection
from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Target
from engine.commands.world import World
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import Coordinate, NodeId


class MoveNode(Command):
    """Moves a node to a new position. If links depend on a range, its links change accordingly."""

    title = "Move"
    wording = Wording("{node}", "moves", "moved", "nodes move", story=("moved {who}", "{who} moved"))
    symbol, effect = "move", "change"
    covered_by = (Promise.LINK_FAILS, Promise.JOIN)
    edits_network = True
    reshapes = True
    menu = Menu("node", "m", when="router")

    do: Literal["move-node"]
    node: NodeId = Field(description="the node, which must be static")
    x: Coordinate = Field(description="its new position; in metres where the network has them")
    y: Coordinate = Field(description="the y coordinate, which increases downwards as on a screen")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        super().check_network(registry, path)
        if self.node in registry.moving:
            allowed = "a static node, or another choice of nodes in the scenario's mobility"
            raise ScenarioError(f"{path}.node", self.node, allowed, "this node is mobile")

    def check_state(self, simulation: World, path: str) -> None:
        """Raise ScenarioError if the running simulation has no room for the change of links."""
        simulation.check_room(path)

    def follow(self, registry: NodeRegistry) -> None:
        registry.place(self.node, self.x, self.y)

    def has_target(self, simulation: World) -> bool:
        return simulation.is_working(self.node)

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        return simulation.placement(simulation.network.index(self.node))

    def apply(self, simulation: World, index: int) -> None:
        simulation.move_node(simulation.network.index(self.node), self.x, self.y)

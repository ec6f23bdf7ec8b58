"""The command `attach` moves a client to another router."""

from collections.abc import Collection
from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Target
from engine.commands.world import World
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import NodeId


class Attach(Command):
    """Attaches a client to another router."""

    title = "Attach to a router"
    wording = Wording(
        "{node}",
        "moves to {to}",
        "moved to {to}",
        "clients move",
        story=("attached {who} to {to}", "{who} moved to {to}"),
        counterexample=("{node} moves to {to}", "clients move"),
    )
    symbol, effect = "move", "change"
    covered_by = (Promise.CLIENT_MOVES,)
    edits_network = True
    reshapes = True
    menu = Menu("node", "m", when="client")

    do: Literal["attach"]
    node: NodeId = Field(description="the client, which must be static")
    to: NodeId = Field(description="its new router")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        """Raise ScenarioError unless `node` is an existing static client and `to` is an existing router."""
        super().check_network(registry, path)
        registry.check_node(self.to, f"{path}.to")
        registry.check_client(self.node, f"{path}.node")
        registry.check_router(self.to, f"{path}.to")
        if self.node in registry.moving:
            allowed = "a static client, or another choice of nodes in the scenario's mobility"
            raise ScenarioError(
                f"{path}.node", self.node, allowed, "this client changes its router by moving"
            )

    def check_state(self, simulation: World, path: str) -> None:
        """Raise ScenarioError if the running simulation has no room for the change of links."""
        simulation.check_room(path)

    def follow(self, registry: NodeRegistry) -> None:
        registry.router[self.node] = self.to

    def has_target(self, simulation: World) -> bool:
        return simulation.is_working(self.node)

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        return simulation.placement(simulation.network.index(self.node))

    def apply(self, simulation: World, index: int) -> None:
        simulation.attach(simulation.network.index(self.node), simulation.network.index(self.to))

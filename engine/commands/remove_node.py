"""The command `remove-node` permanently removes a node and its links."""

from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Outage
from engine.commands.world import World
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import NodeId


class RemoveNode(Command):
    """Removes a node and its links permanently; the node cannot be switched on again."""

    title = "Remove"
    wording = Wording(
        "{node}",
        "is removed",
        "was removed",
        "nodes are removed",
        story=("removed {who}", "{who} left the network"),
    )
    symbol, effect = "cross", "fault"
    outage = Outage("nodes", "removes")
    covered_by = (Promise.NODE_FAILS,)
    edits_network = True
    menu = Menu("node", "delete")
    in_testbed = True

    do: Literal["remove-node"]
    node: NodeId = Field(description="the node; not the last one of the network")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        super().check_network(registry, path)
        if len(registry.ids()) == 1:
            raise ScenarioError(
                f"{path}.node", self.node, "a network with other nodes", "this is the last node"
            )

    def apply(self, simulation: World, index: int) -> None:
        simulation.remove_node(simulation.network.index(self.node))

"""A node is taken away, with all its links."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.commands.fail_node import FailNode
from engine.core.errors import ScenarioError
from engine.documents.field_types import NodeId

if TYPE_CHECKING:
    from engine.commands.node_registry import NodeRegistry
    from engine.run.simulation import Simulation


class RemoveNode(Command):
    """A node is gone for good, and its links with it; it cannot be switched on again."""

    title = "Remove"
    wording = Wording("{node}", "is removed", "was removed", "nodes are removed")
    symbol, effect = "cross", "fault"
    edits_network = True
    menu = Menu("node", "delete")

    do: Literal["remove-node"]
    node: NodeId = Field(description="the node; not the last one of the network")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        super().check_network(registry, path)
        if len(registry.ids()) == 1:
            raise ScenarioError(
                f"{path}.node", self.node, "a network with other nodes", "this is the last node"
            )

    def follow(self, registry: NodeRegistry) -> None:
        registry.removed_nodes.add(self.node)
        registry.failed.add(self.node)

    def apply(self, simulation: Simulation, index: int) -> None:
        network, v = simulation.network, simulation.network.index(self.node)
        FailNode.at(self.t, node=self.node).apply(simulation, index)
        network.remove_node(v)
        if not simulation.nodes_meet:
            simulation.refresh_links([(v, w) for w in simulation.sim.peers[v]])

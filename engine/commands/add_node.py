"""A node joins."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from pydantic import Field

from engine.commands.command import ANY, Command, Wording
from engine.core.errors import ScenarioError
from engine.documents.field_types import Coordinate, NodeId
from engine.documents.limits import MAX_NODES, most_nodes

if TYPE_CHECKING:
    from engine.commands.node_registry import NodeRegistry
    from engine.run.simulation import Simulation


class AddNode(Command):
    """A node joins, last in the order; where links follow from a range, give no links."""

    title = "Add a node"
    wording = Wording("{id}", "joins", "joined", "nodes join")
    symbol, effect = "join", "change"
    edits_network = True
    reshapes = True

    do: Literal["add-node"]
    id: NodeId = Field(description="an id that no node has or had")
    x: Coordinate = Field(description="its position; in metres where the network has them")
    y: Coordinate = Field(description="grows downwards, as on a screen")
    z: Coordinate | None = Field(default=None, description="height in metres; 0 if not given")
    links: tuple[NodeId, ...] = Field(
        default=(), max_length=MAX_NODES, description="the ids of its neighbours"
    )

    @property
    def new_nodes(self) -> float:
        return 1

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        if registry.has(self.id) or self.id in registry.reserved | registry.removed_nodes:
            raise ScenarioError(f"{path}.id", self.id, "an id that no node has yet", "id already taken")
        if self.id == ANY:
            raise ScenarioError(f"{path}.id", self.id, 'another id; "*" means every node', "reserved id")
        if len(registry.ids()) >= most_nodes():
            raise ScenarioError(path, self.id, f"at most {most_nodes():,} nodes", "too many nodes")
        if registry.network.range_m is not None and self.links:
            allowed = "no links: here they follow from the range"
            problem = "links on a network with a range"
            raise ScenarioError(f"{path}.links", list(self.links), allowed, problem)
        if self.id in self.links:
            at = f"{path}.links[{self.links.index(self.id)}]"
            raise ScenarioError(at, self.id, "other nodes", "a link from a node to itself")
        registry.check_nodes(self.links, f"{path}.links")

    def check_state(self, simulation: Simulation, path: str) -> None:
        if simulation.movement is not None:
            simulation.movement.check_newcomer(len(simulation.network.ids), path)
        degrees = [*map(len, simulation.sim.peers), len(self.links)]
        for node in self.links:
            degrees[simulation.network.index(node)] += 1
        simulation.check_memory(degrees, path)

    def follow(self, registry: NodeRegistry) -> None:
        registry.joined[self.id] = frozenset(self.links)
        registry.moved[self.id] = (self.x, self.y)
        registry.heights[self.id] = self.z or 0.0

    def apply(self, simulation: Simulation, index: int) -> None:
        network = simulation.network
        v = network.add_node(self.id, self.x, self.y, self.z or 0.0)
        simulation.reshape(lambda sim: sim.add_node())
        simulation.sync_inputs([v])
        simulation.inputs.fill_wants(simulation.sim.st, simulation.topics, [v], of=range(v))
        simulation.connect(
            v, [network.index(node) for node in self.links] or simulation.possible_neighbours(v)
        )
        simulation.update_signals()
        simulation.world_changed()

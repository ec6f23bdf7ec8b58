"""The command `plant` injects a fault that the web UI hides, and `guess` records a user's guess at its location.

`engine.run.interactive.hunt` evaluates the guesses.
"""

from typing import Literal, Self

from pydantic import Field, model_validator

from engine.commands.command import Command, Wording
from engine.commands.corrupt import Corrupt
from engine.commands.fail_link import FailLink
from engine.commands.fail_node import FailNode
from engine.commands.node_registry import NodeRegistry
from engine.commands.world import World
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import NodeId, invalid


class Plant(Command):
    """A hidden fault. It acts as `fail-link` with `oneway`, as `fail-node`, or as `corrupt` of a routing table."""

    title = "Hide a fault"
    wording = Wording(
        "a fault", "is hidden", "was hidden", "faults are hidden", story=("hid a fault", "a fault was hidden")
    )
    symbol, effect = "cross", "fault"
    in_testbed = True

    do: Literal["plant"]
    fault: Literal["one-way-link", "silent-node", "wrong-table"] = Field(
        description="a link fails one way, a node fails, or the layer with a node's routing table is corrupted"
    )
    where: tuple[NodeId, ...] = Field(
        description="a node; for a link, the sender and the node that no longer hears it"
    )

    @model_validator(mode="after")
    def _fits(self) -> Self:
        """Check that `where` names two different nodes for a link fault, and one node otherwise."""
        if not len(self.where) == len(set(self.where)) == (2 if self.fault == "one-way-link" else 1):
            raise invalid("`where` does not fit the fault", "two different node ids for a link, else one")
        return self

    @property
    def promises(self) -> tuple[Promise, ...]:
        return self.ordinary_command().promises

    @property
    def corrupts(self) -> bool:
        return self.fault == "wrong-table"

    @property
    def target_link(self) -> tuple[str, str] | None:
        return self.ordinary_command().target_link

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        if self.fault == "wrong-table" and not _table_layer(spec):
            problem = f"{spec.title} has no routing table"
            raise ScenarioError(f"{path}.fault", self.fault, "another fault, or another protocol", problem)

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        _check_location(self.where, registry, path)

    def follow(self, registry: NodeRegistry) -> None:
        self.ordinary_command().follow(registry)

    def apply(self, simulation: World, index: int) -> None:
        self.ordinary_command(_table_layer(simulation.spec)).apply(simulation, index)

    def ordinary_command(self, table_layer: str = "") -> Command:
        """Return the ordinary command that causes the same fault."""
        match self.fault:
            case "one-way-link":
                return FailLink.at(self.t, link=self.where, oneway=True)
            case "silent-node":
                return FailNode.at(self.t, node=self.where[0])
            case "wrong-table":
                return Corrupt.at(self.t, node=self.where[0], layer=table_layer)


class Guess(Command):
    """A guess at the location of the latest hidden fault. It changes nothing in the network."""

    title = "Guess"
    wording = Wording(
        "an answer", "is given", "was given", "answers are given", story=("made a guess", "a guess was made")
    )
    symbol, effect = "halt", "none"
    in_testbed = True

    do: Literal["guess"]
    where: tuple[NodeId, ...] = Field(
        max_length=2, description="a node, or the ends of a link; empty: give up"
    )

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        _check_location(self.where, registry, path)

    def apply(self, simulation: World, index: int) -> None:
        pass


def _table_layer(spec: ProtocolSpec) -> str:
    """Return the name of the layer that has the routing table, or "" if there is none."""
    return next((layer.name for layer in spec.layers if layer.table is not None), "")


def _check_location(where: tuple[str, ...], registry: NodeRegistry, path: str) -> None:
    """Raise ScenarioError if `where` names a node or link that does not exist now."""
    match where:
        case (node,):
            registry.check_node(node, f"{path}.where")
        case (a, b):
            registry.check_link((a, b), f"{path}.where")

"""The command `corrupt` injects a transient fault, which overwrites variables of nodes."""

from typing import Annotated, Literal

from pydantic import Field

from engine.commands.command import ANY, Menu, Wording
from engine.commands.node_command import NodeCommand
from engine.commands.node_registry import NodeRegistry
from engine.commands.world import World
from engine.core.declare import Input, Kind, ProtocolSpec, fields
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.documents.field_types import Name, NodeId, NumberOrList

Value = Annotated[float | tuple[float, ...], NumberOrList(2**53)]
DEFINE_CORRUPT = "a class with a method corrupt(self) that gives its attributes arbitrary values"


def why_not_corruptible(spec: ProtocolSpec) -> str:
    """Return the reason why the protocol's state cannot be corrupted, for an error message, or "" if it can be."""
    if spec.nodes.can_corrupt:
        return ""
    return (
        f"{spec.title} cannot be corrupted, because its class has no method corrupt, and Ringcast does not know "
        "which values its attributes may have"
    )


class Corrupt(NodeCommand):
    """A transient fault: writes random values, or the given value, to a node's variables."""

    title = "Corrupt"
    wording = Wording(
        "[{node}][{nodes}]",
        "is corrupted[ in its {layer} layer][ (variable “{field}”)]",
        "was corrupted[ in its {layer} layer][ (variable “{field}”)]",
        "nodes are corrupted",
        (
            "are corrupted[ in their {layer} layer][ (variable “{field}”)]",
            "were corrupted[ in their {layer} layer][ (variable “{field}”)]",
        ),
        story=(
            "corrupted [the variable “{field}” in ][the {layer} layer of ]{who}",
            "a fault corrupted [the variable “{field}” in ][the {layer} layer of ]{who}",
        ),
        counterexample=("{node} is corrupted", "nodes are corrupted"),
    )
    symbol, effect = "corrupted", "fault"
    menu = Menu("node", "c", when="works", fields={"layer": ANY})
    in_testbed = True

    do: Literal["corrupt"]
    node: NodeId | None = Field(default=None, description='a node id, or "*" for every node that works')
    layer: Name = Field(description='a layer of the protocol, or "*" for every layer')
    field: Name | None = Field(
        default=None, description="one variable of that layer; default: all its variables"
    )
    value: Value | None = Field(
        default=None,
        description="one number, for every entry of `field`; a list is refused; default: random values",
    )

    @property
    def corrupts(self) -> bool:
        return True

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        """Raise ScenarioError unless the protocol has the layer and variable to corrupt, and the fields fit together."""
        layer_names = [layer.name for layer in spec.layers]
        if self.layer != ANY and self.layer not in layer_names:
            raise ScenarioError(
                f"{path}.layer", self.layer, f'{", ".join(layer_names)} or "*"', "unknown layer"
            )
        # A protocol that is written as a Python class is the top layer, and needs a method `corrupt` of its own.
        if self.layer in (ANY, layer_names[-1]) and (problem := why_not_corruptible(spec)):
            allowed = ", or ".join([DEFINE_CORRUPT, *(f"only the layer {name}" for name in layer_names[:-1])])
            raise ScenarioError(f"{path}.layer", self.layer, allowed, problem)
        if self.field is None:
            if self.value is not None:
                problem = "a value without a field"
                raise ScenarioError(f"{path}.value", self.value, "a `field` together with the value", problem)
            return
        if self.layer == ANY:
            problem = "a field needs its layer"
            raise ScenarioError(f"{path}.layer", ANY, "a single layer together with `field`", problem)
        if not spec.layer(self.layer).nodes.declares_state:
            problem = f"the method corrupt of {spec.title} decides which attributes change"
            raise ScenarioError(f"{path}.field", self.field, "this command without `field`", problem)
        declared = fields(spec.layer(self.layer).state)
        # Variables of the kind `Input` are not targets of a corruption.
        variable_names = [f.name for f in declared if not isinstance(f.kind, Input)]
        if self.field not in variable_names:
            problem = f"no such variable in layer {self.layer}"
            raise ScenarioError(f"{path}.field", self.field, ", ".join(variable_names), problem)

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        if self.node != ANY:
            super().check_network(registry, path)

    def check_state(self, simulation: World, path: str) -> None:
        """Refuse a value that the variable cannot hold. Raises ScenarioError."""
        if self.value is None:
            return
        kind = self._kind(simulation)
        # A time may be any single number. All other variables hold whole numbers from a declared range.
        if kind.name == "seconds":
            if isinstance(self.value, tuple):
                raise ScenarioError(f"{path}.value", self.value, "seconds", "not a number")
            return
        low, high = kind.lo, kind.top(simulation.env)
        # A slot is an index into a node's neighbours, so the value must be valid for the target with the fewest.
        if kind.name == "slot":
            nodes = range(simulation.env.n) if self.node == ANY else self._indices(simulation)
            high = min(len(simulation.peers(v)) for v in nodes) - 1
        if isinstance(self.value, tuple) or self.value != int(self.value) or not low <= self.value <= high:
            allowed = f"a whole number from {low} to {high}"
            raise ScenarioError(f"{path}.value", self.value, allowed, f"outside what {self.field} can hold")

    def has_target(self, simulation: World) -> bool:
        return any(map(simulation.is_working, simulation.network.ids if self.node == ANY else self.ids))

    def apply(self, simulation: World, index: int) -> None:
        """Overwrite variables of the target nodes with `value`, or with random values seeded by the event's `index`."""
        value = self.value
        # The document's value is parsed as a float, but only times are stored as floats.
        if isinstance(value, float) and self._kind(simulation).name != "seconds":
            value = int(value)
        if self.node == ANY:
            nodes = [v for v in range(simulation.env.n) if simulation.is_alive(v)]
        else:
            nodes = self._indices(simulation)
        layer = None if self.layer == ANY else self.layer
        stream = Stream(simulation.seed, "corrupt", index)
        simulation.corrupt(stream, nodes, layer=layer, field_name=self.field, value=value)

    def _indices(self, simulation: World) -> list[int]:
        """Return the node indices of the command's targets."""
        return [simulation.network.index(node) for node in self.ids]

    def _kind(self, simulation: World) -> Kind:
        """Return the declared type and range of the variable `field`."""
        declared = fields(simulation.spec.layer(self.layer).state)
        return next(f.kind for f in declared if f.name == self.field)

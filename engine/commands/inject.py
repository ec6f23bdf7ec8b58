"""The command `inject` makes a node receive a message that no node has sent."""

from typing import Annotated, Any, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.world import World
from engine.core.contents import Packed
from engine.core.declare import ProtocolSpec, fields, has_list
from engine.core.errors import ScenarioError
from engine.documents.field_types import Name, NodeId, NumberOrList

WholeValue = Annotated[int | tuple[int, ...], NumberOrList(2**53, whole=True)]


class Inject(Command):
    """A made-up message arrives at `to` as if its neighbour `from` had sent it."""

    title = "Inject a message"
    wording = Wording(
        "a made-up {message}",
        "arrives at {to}",
        "arrived at {to}",
        "made-up messages arrive",
        story=("injected a made-up {message} at {to}", "a made-up {message} arrived at {to}"),
    )
    symbol, effect = "corrupted", "fault"
    is_indirect = True

    do: Literal["inject"]
    to: NodeId = Field(description="the receiver")
    from_: NodeId = Field(
        alias="from", description="a neighbour of the receiver, which seems to be the sender"
    )
    message: Name = Field(description="the name of one of the protocol's messages")
    fields: dict[Name, WholeValue] = Field(
        default={},
        max_length=32,
        description="values by field name; a field left out has its lowest value that is not negative, or an empty list",
    )

    @property
    def corrupts(self) -> bool:
        return True

    @property
    def target_link(self) -> tuple[str, str]:
        return self.from_, self.to

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        """Raise ScenarioError if the protocol has no such message, or if the message carries arbitrary Python values."""
        check_message(spec, self.message, f"{path}.message")
        if any(m.name == self.message and issubclass(m.type, Packed) for m in spec.messages):
            allowed = "corrupt-messages, which changes the arguments of the messages in flight"
            problem = (
                "the arguments of a method with @message are Python values, which this command cannot make up"
            )
            raise ScenarioError(f"{path}.message", self.message, allowed, problem)

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        registry.check_node(self.to, f"{path}.to")
        registry.check_node(self.from_, f"{path}.from")
        link = self.target_link
        if self.to == self.from_ or not (registry.linked(*link) or registry.is_left_out(*link)):
            allowed, problem = registry.neighbours_of(self.to), f"not a neighbour of {self.to!r}"
            raise ScenarioError(f"{path}.from", self.from_, allowed, problem)

    def check_state(self, simulation: World, path: str) -> None:
        """Refuse fields that the message does not have, and values that they cannot hold. Raises ScenarioError."""
        self._message(simulation, path)

    def has_target(self, simulation: World) -> bool:
        return simulation.is_working(self.to)

    def apply(self, simulation: World, index: int) -> None:
        to, sender = simulation.network.index(self.to), simulation.network.index(self.from_)
        simulation.inject(to, self._message(simulation, "event"), sender)

    def _message(self, simulation: World, path: str) -> Any:
        """Build the message, or raise ScenarioError. A field that is not given gets its lowest non-negative value."""
        message = next(m for m in simulation.spec.messages if m.name == self.message)
        declared = {f.name: f.kind for f in fields(message.type)}
        if unknown := [name for name in self.fields if name not in declared]:
            field_path = f"{path}.fields.{unknown[0]}"
            raise ScenarioError(field_path, self.fields[unknown[0]], ", ".join(declared), "unknown field")
        # Only the last field of a message can be a list. The length of that list is stored in the field `size`.
        list_field = list(declared)[-1] if has_list(message.type) else None
        arguments: dict[str, Any] = {}
        for name, kind in declared.items():
            is_list = name == list_field
            value = self.fields.get(name, () if is_list else max(kind.lo, 0))
            entries = value if isinstance(value, tuple) else (value,)
            low, high = kind.lo, kind.top(simulation.env)
            # The list field needs a tuple and every other field a single number, with all entries in the declared range.
            if is_list != isinstance(value, tuple) or not all(low <= x <= high for x in entries):
                expected_type = "a list of whole numbers" if is_list else "a whole number"
                allowed = f"{expected_type} from {low} to {high}"
                raise ScenarioError(f"{path}.fields.{name}", value, allowed, "not what this field can hold")
            arguments[name] = value
        if list_field is not None:
            arguments["size"] = len(arguments[list_field])
        return message.type(**arguments)


def check_message(spec: ProtocolSpec, name: str, path: str) -> None:
    """Raise ScenarioError unless the protocol sends a message with this name between nodes."""
    names = [m.name for m in spec.messages if m.shape != "local"]
    if name not in names:
        raise ScenarioError(path, name, ", ".join(names), "unknown message")

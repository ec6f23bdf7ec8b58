"""The commands `deliver-message`, `delay-message` and `drop-message` change when one message in flight arrives.

`engine.interpreted.scheduling` explains the mechanism.
"""

from collections.abc import Collection
from math import inf
from typing import Annotated, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.inject import check_message
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Target
from engine.commands.world import World
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.field_types import Duration, Name, NodeId, WholeNumber
from engine.radios.radio import Radio

_SUBJECT = "[{nth} ]{message} from {from} to {to}"


class Reschedule(Command):
    """Acts on one receiver's copy of a message that is in flight or delayed. Without such a message it has no effect."""

    covered_by = ()
    reshapes = True
    is_indirect = True

    from_: NodeId = Field(alias="from", description="the node that sent the message over this hop")
    to: NodeId = Field(
        description="the receiver on this hop; other receivers of a broadcast are not affected"
    )
    message: Name = Field(description="the name of one of the protocol's messages")
    nth: Annotated[int, WholeNumber(1, 1_000_000)] = Field(
        default=1,
        description="which of the messages of this name that are in flight or delayed on the hop; 1 is the oldest",
    )

    @property
    def shift_s(self) -> float:
        """What is added to the time of arrival. Minus infinity means now, and infinity means never."""
        raise NotImplementedError

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        """Raise ScenarioError for an unknown message, or if `from` equals `to` but nodes cannot send to themselves."""
        check_message(spec, self.message, f"{path}.message")
        if self.from_ == self.to and not spec.has_far_messages:  # `net.send` may address the sender
            problem = "in this protocol, no message travels from a node to itself"
            raise ScenarioError(f"{path}.to", self.to, "a node other than `from`", problem)

    def check_radio(self, radio: Radio, path: str) -> None:
        if radio.shares_medium:
            problem = "on a shared medium, the channel determines when a message arrives"
            raise ScenarioError(f"{path}.do", self.do, "this command on the ideal radio", problem)

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        registry.check_node(self.from_, f"{path}.from")
        registry.check_node(self.to, f"{path}.to")

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        return len(simulation.interventions.moved)

    def apply(self, simulation: World, index: int) -> None:
        hop = simulation.network.index(self.from_), simulation.network.index(self.to)
        simulation.reschedule(index, hop, self.message, self.nth, self.shift_s)


class DeliverMessage(Reschedule):
    """A message that is in flight or delayed arrives now."""

    title = "Deliver a message"
    wording = Wording(
        _SUBJECT,
        "is delivered now",
        "was delivered at once",
        "messages are delivered now",
        story=("delivered {theMessage}", "{theMessage} was delivered"),
        counterexample=("{which} from {from} to {to} arrives first", "messages arrive in a chosen order"),
    )
    symbol, effect = "move", "change"

    do: Literal["deliver-message"]

    @property
    def shift_s(self) -> float:
        return -inf


class DelayMessage(Reschedule):
    """A message that is in flight or delayed arrives `by_s` later, so that newer messages can overtake it."""

    title = "Delay a message"
    wording = Wording(
        _SUBJECT,
        "is delayed by {by_s}",
        "was delayed by {by_s}",
        "messages are delayed",
        story=("held {theMessage} for {by_s}", "{theMessage} was held for {by_s}"),
        counterexample=("{which} from {from} to {to} is delayed by {by_s}", "messages are delayed"),
    )
    symbol, effect = "halt", "fault"

    do: Literal["delay-message"]
    by_s: Duration = Field(description="what is added to the time at which the message would have arrived")

    @property
    def shift_s(self) -> float:
        return self.by_s


class DropMessage(Reschedule):
    """A message that is in flight or delayed is lost. Its sender is not notified."""

    title = "Drop a message"
    wording = Wording(
        _SUBJECT,
        "is dropped",
        "was dropped",
        "messages are dropped",
        story=("dropped {theMessage}", "{theMessage} was dropped"),
    )
    symbol, effect = "loss", "fault"
    changes_loss = True

    do: Literal["drop-message"]

    @property
    def shift_s(self) -> float:
        return inf

"""Defines the lines of the event log, and the `log` message that carries them."""

from typing import Annotated, Any, Literal, TypeAlias

from pydantic import Field

from backend.live.wire.base import Outgoing

MAX_LINES = 60
MAX_LOG = 400


class LineOfNode(Outgoing):
    """A line of the event log."""

    t: float
    node: int = Field(description="index of the node it happened at, or -1")


class SendLine(LineOfNode):
    """The node sent a message."""

    kind: Literal["send"] = "send"
    message: str = Field(description="its name")
    to: int = Field(
        description="index of the receiver, or -1: all neighbours, or those of the overlay `over`"
    )
    over: str
    fields: dict[str, Any] = Field(description="the message's fields, by name")


class ReceiveLine(LineOfNode):
    """The node received a message."""

    kind: Literal["receive"] = "receive"
    message: str
    sender: int


class LossLine(LineOfNode):
    """A message did not reach the node."""

    kind: Literal["loss"] = "loss"
    message: str
    sender: int
    reason: int = Field(description="the number of the drop reason, as in state frames")


class DeliveryLine(LineOfNode):
    """The node's application got a publication."""

    kind: Literal["delivery"] = "delivery"
    publication: str = Field(description="id")


class LayerLine(LineOfNode):
    """A layer became legitimate, or stopped being so."""

    kind: Literal["layer"] = "layer"
    layer: str = Field(description="name")
    wrong: int = Field(description="wrong variables")
    seconds: float | None = Field(description="how long it had been wrong; null: since before this session")


class PublicationLine(LineOfNode):
    """The node published."""

    kind: Literal["publication"] = "publication"
    publication: str
    channel: str
    expected: int = Field(description="how many should get it")


class CompletionLine(LineOfNode):
    """All expected nodes got a publication of this node."""

    kind: Literal["completion"] = "completion"
    publication: str
    expected: int
    seconds: float = Field(description="from the publication to the last delivery")
    messages: int | None = Field(description="null: the route of a delivery is unknown")
    duplicates: int
    final: bool = Field(default=False, description="there will be no more messages and duplicates")


Line: TypeAlias = Annotated[
    SendLine | ReceiveLine | LossLine | DeliveryLine | LayerLine | PublicationLine | CompletionLine,
    Field(discriminator="kind"),
]


class Log(Outgoing):
    """Lines of the event log, the most informative ones where there are too many. Commands come as `event` messages."""

    type: Literal["log"] = "log"
    lines: list[Line]

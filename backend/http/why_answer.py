"""Why a publication reached some subscribers late and others not at all, and who set what a node shows."""

from typing import Literal

from pydantic import BaseModel, Field

from backend.http.code_answer import CodePlace


class WhyEntry(BaseModel):
    """An entry of a node's routing table, as it was when the node handled the publication."""

    node: str
    t: float = Field(description="when that was")
    key: int = Field(description="to ask for its origin")
    columns: list[str]
    cells: list[str]
    wrong: bool = Field(description="compared with what it should have been in the network of that moment")


class MessageHop(BaseModel):
    """A message to one receiver. Times are seconds after the answer's `t`."""

    message: str = Field(description="its name")
    sender: str
    receiver: str | None = Field(description="null: a message to all neighbours that is on its way")
    start: float
    end: float | None
    outcome: str = Field(
        description="`delivered`, `duplicate`, `passed-on`, `ignored`, `on-its-way`, or the drop reason"
    )
    parent: int | None = Field(description="the hop that caused it; null: none of those listed")


class WhyHop(MessageHop):
    """A hop of the publication."""

    positions: list[int] | None = Field(description="on the ring: where it left from, and where it went")
    entry: WhyEntry | None = Field(description="what decided this hop; null: that is not known")
    rule: CodePlace | None = Field(
        None, description="the line that sent it; null: routing forwarded it, or the file is not shown"
    )


class WhyRow(BaseModel):
    """A subscriber. Those that do not have it have a reason in words: `title` and `text`."""

    node: str
    state: Literal["on-its-way", "arrived", "kept", "missed"]
    t: float | None = Field(description="when it arrived, in seconds after publishing; null: it has not")
    way: list[int] = Field(description="hops, by index; of a missed subscriber as far as it came")
    kind: str = Field("", description="of the reason")
    title: str = ""
    text: str = ""
    about: list[str] = Field([], description="the other nodes that the reason is about")
    entry: WhyEntry | None = Field(None, description="the entry that decided it")


class Why(BaseModel):
    """What became of a publication."""

    id: str
    channel: str = Field(description="or its content in words")
    t: float
    node: str
    until: float = Field(description="the virtual time up to which this is known")
    expected: int
    out_of_reach: int = Field(description="how many other subscribers there were")
    ring: int | None = Field(description="how many positions the ring had; null: there was none")
    rows: list[WhyRow] = Field(
        description="those that missed it, those that wait for it, then the slowest first"
    )
    hops: list[WhyHop] = Field(description="in the order in which they ended")


class OriginMessage(BaseModel):
    """A message on the way to what a node shows. On its way to a far node it has one of these each hop."""

    name: str
    sender: str
    receiver: str
    sent: float
    received: float


class Origin(BaseModel):
    """Who set what a node shows, and what had caused that."""

    t: float = Field(description="since when the node shows it")
    text: str = Field(description='the answer in words; goes on from "At 58.2 s" unless t is 0')
    messages: list[OriginMessage] = Field(description="those that led to it, the latest first")


class LayerMessages(BaseModel):
    """What the nodes said in one layer for a while."""

    t: float
    until: float = Field(description="up to here all messages are listed")
    hops: list[MessageHop] = Field(description="in the order in which they ended")

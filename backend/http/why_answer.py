"""Defines the response bodies that explain a publication's deliveries, and the origin of a value at a node."""

from typing import Literal

from pydantic import BaseModel, Field

from engine.run.code._types import CodePlace


class WhyEntry(BaseModel):
    """An entry of a node's routing table, as it was when the node handled the publication."""

    node: str
    t: float = Field(description="when that was")
    key: int = Field(description="the key with which to ask for the entry's origin")
    columns: list[str]
    cells: list[str]
    wrong: bool = Field(description="compared with what it should have been in the network of that moment")


class MessageHop(BaseModel):
    """A message to one receiver. Times are seconds after the answer's `t`."""

    message: str = Field(description="its name")
    sender: str
    receiver: str | None = Field(description="null: a broadcast that is still in flight")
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
    """A subscriber. If it has not received the publication, `title` and `text` give the reason."""

    node: str
    state: Literal["on-its-way", "arrived", "kept", "missed"]
    t: float | None = Field(description="when it arrived, in seconds after publishing; null: it has not")
    way: list[int] = Field(
        description="the hops of its route, by index; for a missed subscriber, as far as the publication came"
    )
    kind: str = Field("", description="the kind of reason")
    title: str = ""
    text: str = ""
    about: list[str] = Field([], description="the other nodes that the reason is about")
    entry: WhyEntry | None = Field(None, description="the entry that decided it")


class WhyNetwork(BaseModel):
    """The positions of the nodes and their links at the time of a publication."""

    ids: list[str]
    x: list[float]
    y: list[float]
    links: list[int] = Field(description="two node indices for each link, including the failed links")
    absent: list[int] = Field(description="the indices of nodes that had been removed, or were added later")


class Why(BaseModel):
    """What became of a publication."""

    id: str
    channel: str = Field(description="the channel, or the content in words")
    t: float
    node: str
    until: float = Field(description="the virtual time up to which this is known")
    expected: int
    out_of_reach: int = Field(description="how many other subscribers there were")
    ring: int | None = Field(description="how many positions the ring had; null: there was none")
    failed_nodes: list[str] = Field(description="the nodes that were switched off at time `t`")
    failed_links: list[list[str]] = Field(
        description="the two ends of each link that was cut at time `t`, in at least one direction"
    )
    network: WhyNetwork
    rows: list[WhyRow] = Field(
        description="first the subscribers that missed it, then those still waiting, then the "
        "rest from slowest to fastest"
    )
    hops: list[WhyHop] = Field(description="in the order in which they ended")


class OriginMessage(BaseModel):
    """A message that led to a value that a node shows. A multi-hop message has one entry per hop."""

    name: str
    sender: str
    receiver: str
    sent: float
    received: float


class Origin(BaseModel):
    """Which node or command set a value that a node shows, and what caused that."""

    t: float = Field(description="since when the node shows it")
    text: str = Field(description='the answer in words; goes on from "At 58.2 s" unless t is 0')
    messages: list[OriginMessage] = Field(description="the messages that led to the value, the latest first")


class LayerMessages(BaseModel):
    """The messages that nodes sent in one layer during a period."""

    t: float
    until: float = Field(description="up to here all messages are listed")
    hops: list[MessageHop] = Field(description="in the order in which they ended")

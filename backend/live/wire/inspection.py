"""Defines the `inspect` message, which has the internal state of the selected node."""

from typing import Literal

from pydantic import Field

from backend.live.wire.base import Outgoing
from backend.live.wire.log_lines import Line
from backend.live.wire.radio_use import NodeBudget, SleepingRadios, Usage, sleep_field


class NamedNeighbour(Outgoing):
    """A neighbour that a fact names."""

    node: int = Field(description="its index")
    name: str


class Fact(Outgoing):
    """One value of a layer, as text."""

    label: str
    value: str
    wrong: bool
    help: str
    neighbours: list[NamedNeighbour] = Field(default=[], description="those that `value` begins by listing")
    more: str = Field(default="", description="the rest of `value` after `neighbours`")
    neighbour_limit: int | None = Field(
        default=None, description="if `value` counts the neighbours in use: how many a node may use"
    )
    precedes_label: bool = Field(default=False, description="as in `3 routing entries`")


class LayerFacts(Outgoing):
    """The values of one layer of a node."""

    name: str
    title: str
    wrong: int = Field(description="wrong variables of this node's layer")
    facts: list[Fact]


class CellDetails(Outgoing):
    """What the text of a cell says: a duration, or a ring position and the name of its node."""

    column: int
    seconds: float | None = None
    stale: bool = Field(default=False, description="the entry is older than its lease")
    position: int | None = None
    owner: str = ""


class Row(Outgoing):
    """A row of a table."""

    cells: list[str]
    wrong: bool
    in_use: bool = Field(description="the latest publication here used this entry")
    key: int = Field(description="the key with which to ask for the entry's origin")
    details: list[CellDetails] = Field(default=[])


class Table(Outgoing):
    """A node's routing table."""

    title: str
    columns: list[str]
    rows: list[Row]
    note: str
    channel: str | None = Field(default=None, description="null if the protocol routes by content")
    remark: str = Field(default="", description="`note` without its first sentence, which names the channel")


class Inspect(Outgoing):
    """The internal state of the selected node."""

    type: Literal["inspect"] = "inspect"
    node: str = Field(description="id")
    t: float
    name: str
    layers: list[LayerFacts]
    subscriptions: list[str] = Field(
        description="the node's subscriptions: channel names, or content filters in words"
    )
    table: Table | None
    messages: list[Line] = Field(description="the node's latest log lines, newest last")
    radio_use: Usage
    budget: NodeBudget | None = Field(default=None, description="null if the node has never been switched on")
    sleep: SleepingRadios | None = sleep_field()

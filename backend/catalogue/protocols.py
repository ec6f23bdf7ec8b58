"""Defines the models for a protocol's description from the engine's registry (`ringcast protocols --json`)."""

from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from engine.documents.field_types import if_set


class Declared(BaseModel):
    """The base of all models here. It rejects unknown fields, so a field that the engine adds must be added here too."""

    model_config = ConfigDict(extra="forbid")


class Choice(Declared):
    """One value of a parameter that is chosen from a list."""

    value: str
    title: str


class Param(Declared):
    """One parameter of a protocol, with everything that an input form needs."""

    name: str
    layer: str = Field(description="the layer it belongs to; empty: the protocol itself")
    kind: Literal["int", "float", "choice", "node", "text"]
    group: Literal["timer", "setting", "limit"] = Field(
        description="forms show timers first, and fold internal limits away"
    )
    default: Any
    title: str
    help: str
    lo: float
    hi: float
    unit: str
    symbol: str = Field(description="the symbol used in the paper")
    role: str = Field(description="what the parameter means to users of the protocol; empty: nothing special")
    multiple_of: str = Field(
        description="a parameter with a shorter time, which must pass several times meanwhile; empty: none"
    )
    choices: list[Choice]
    optional: bool | None = if_set("true if the value may be null")
    is_set: bool | None = if_set("true if the value is a list of nodes, which may be empty, or a selection")
    is_size: bool | None = if_set(
        "true if the parameter sizes a table, which by default grows with the scenario"
    )
    infinities: list[str] | None = if_set('the values "inf" and "-inf", as far as they are allowed')
    functions: dict[str, list[str]] | None = if_set(
        "for each choice, the functions that no other choice runs, with the main function first"
    )


class DeclaredField(Declared):
    """One variable of a layer's state, per node."""

    name: str
    axes: list[str] = Field(
        description="further indices: slot (a neighbour), pos (an own ring position), channel, …"
    )
    kind: str = Field(description="int, hops, position, node, flag, seconds, slot or input")
    label: str
    unit: str
    lo: int
    hi: int | str = Field(description="a number, or the name of a bound that depends on the network")
    corruptible: bool


class DeclaredLayer(Declared):
    """One layer of the stack."""

    name: str
    title: str
    summary: str
    fields: list[DeclaredField]


class DeclaredMessage(Declared):
    """One kind of message; `kind` in state frames counts through these in order."""

    name: str
    shape: Literal["publication", "subscription", "structure", "local"]
    doc: str
    over: str = Field(description="the overlay a broadcast is meant for; empty: every neighbour")
    fields: list[str]
    interval: list[str] = Field(
        default=[],
        description="the fields with a copy's start, goal and end point on the ring; empty: it has no interval",
        json_schema_extra={"x-optional": True},
    )
    migration: bool = Field(
        default=False,
        description="whether it announces that a broker has a new parent",
        json_schema_extra={"x-optional": True},
    )


class OwnMetric(Declared):
    """A metric that the protocol defines."""

    title: str = Field(description="empty if the author has given none")
    unit: str


class Protocol(Declared):
    """A protocol's declaration."""

    name: str
    title: str
    summary: str
    source: str
    short_title: str = Field(default="", description="the title without an abbreviation in brackets")
    published: str = Field(default="", description="the year of the source, perhaps after its conference")
    full_name: str
    family: str = Field(description="the title of a group of protocols for the same kind of network")
    how: str = Field(description="how it works, in a few sentences")
    assumes: list[str] = Field(description="the protocol's assumptions, one sentence each")
    weaknesses: dict[str, str] = Field(
        description="the promises that it does not make, such as link-fails, with the reason; it makes all others"
    )
    stabilises: bool
    wholly_judged: bool = Field(
        default=False, description="whether judges can tell when the whole protocol has recovered"
    )
    compiled: bool = Field(description="whether the compiled engine can run it")
    corruptible: bool = Field(description="false for a class without the method `corrupt`")
    services: list[Literal["subscribe", "unsubscribe", "publish"]] = Field(
        description="events by which an application asks its node for something"
    )
    has_table: bool = Field(description="whether nodes show a routing table")
    timers: list[str] = Field(description="the periodic timers, by the names that `set-timer` takes")
    by_content: bool = Field(
        description="whether subscriptions and publications may name attributes in place of a channel"
    )
    losses: list[float] = Field(
        default=[], description="the loss rates at which to measure how loss affects delivery"
    )
    replaceable: bool = Field(
        default=False, description="whether a plug-in may take this name from a built-in protocol"
    )
    metrics: dict[str, OwnMetric] | None = if_set(
        "the protocol's own metrics, if it has any, by column name, such as count.retries or mean.queue"
    )
    layers: list[DeclaredLayer] = Field(description="bottom up")
    messages: list[DeclaredMessage]
    params: list[Param]
    overlays: dict[str, dict[str, str]] = Field(
        description="structures to draw, and the fields they are read from"
    )

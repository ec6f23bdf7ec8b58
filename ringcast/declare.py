"""Everything that a protocol needs, in one import. The guide is docs/your-own-protocol.md."""

from typing import Annotated, NamedTuple

from engine.core.declare import (
    NONE,
    Column,
    Cube,
    Flag,
    Hops,
    Input,
    Int,
    Ints,
    Judge,
    Layer,
    Message,
    Net,
    NodeId,
    Param,
    Period,
    Position,
    ProtocolSpec,
    Role,
    RoutedNet,
    Seconds,
    Slot,
    Stopwatch,
    Table,
    TooSmall,
    Voids,
)
from engine.core.profile import Family, Profile
from engine.core.promises import Assumption, Promise, Promises
from engine.layers.application import CHANNELS, REQUESTS, Publish, Subscribe, Unsubscribe
from engine.layers.neighbourhood import NEIGHBOURHOOD
from engine.layers.on_ring import on_the_ring
from engine.layers.subscriptions import SUBSCRIPTIONS, is_subscribed

__all__ = [
    "CHANNELS", "NEIGHBOURHOOD", "NONE", "REQUESTS", "SUBSCRIPTIONS", "Annotated", "Assumption", "Column", "Cube",
    "Family", "Flag", "Hops", "Input", "Int", "Ints", "Judge", "Layer", "Message", "NamedTuple", "Net", "NodeId",
    "Param", "Period", "Position", "Profile", "Promise", "Promises", "ProtocolSpec", "Publish", "Role", "RoutedNet",
    "Seconds", "Slot", "Stopwatch", "Subscribe", "Table", "TooSmall", "Unsubscribe", "Voids", "is_subscribed",
    "on_the_ring",
]  # fmt: skip

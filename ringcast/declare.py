"""Exports everything that a declared protocol needs, for a single import. The guide is docs/declared-protocols.md."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, NamedTuple

from engine.core.declare import (
    NONE,
    Column,
    Count,
    Cube,
    Flag,
    Handler,
    Hops,
    Input,
    Int,
    Ints,
    Judge,
    Layer,
    Mean,
    Message,
    Net,
    NodeId,
    Overflows,
    Param,
    Period,
    Position,
    ProtocolSpec,
    Role,
    RoutedNet,
    Seconds,
    Slot,
    Sparse,
    Stopwatch,
    Table,
    TooSmall,
    Voids,
)
from engine.core.own_metrics import observe
from engine.core.profile import Family, Profile
from engine.core.promises import Assumption, Promise, Promises
from engine.core.search import where, where_not
from engine.layers.application import CHANNELS, REQUESTS, Publish, Subscribe, Unsubscribe
from engine.layers.neighbourhood import NEIGHBOURHOOD, slots
from engine.layers.next_subscribers import Pub as PsvrPub
from engine.layers.on_ring import closest, on_the_ring
from engine.layers.on_tree import ROOT
from engine.layers.spanning_tree import SPANNING_TREE, is_tree
from engine.layers.subscriptions import SUBSCRIPTIONS, is_subscribed
from engine.layers.virtual_ring import in_open, own
from engine.protocols import psvr

__all__ = [
    "CHANNELS", "NEIGHBOURHOOD", "NONE", "REQUESTS", "ROOT", "SPANNING_TREE", "SUBSCRIPTIONS", "Annotated",
    "Assumption", "Column", "Count", "Cube", "Family", "Flag", "Hops", "Input", "Int", "Ints", "Judge", "Layer",
    "Mean", "Message", "NamedTuple", "Net", "NodeId", "Overflows", "Param", "Period", "Position", "Profile",
    "Promise", "Promises", "ProtocolSpec", "PsvrPub", "Publish", "Role", "RoutedNet", "Seconds", "Slot", "Sparse",
    "Stopwatch", "Subscribe", "Table", "TooSmall", "Unsubscribe", "Voids", "closest", "in_open", "is_subscribed",
    "is_tree", "observe", "on_the_ring", "own", "psvr_with", "slots", "where", "where_not",
]  # fmt: skip


def psvr_with(name: str, forwarding: Mapping[type, Handler]) -> ProtocolSpec:
    """Return a copy of the routing protocol PSVR, called `name`, that forwards publications with other handlers.

    `forwarding` maps the message types `Publish` and `PsvrPub` to their new handlers. The parameters `rule` and
    `hop_limit` are removed, because they belong to the built-in forwarding.
    """
    *lower, top = psvr.PSVR.layers
    return replace(
        psvr.PSVR,
        name=name,
        title=name,
        layers=(*lower, replace(top, on={**top.on, **forwarding})),
        params=tuple(p for p in psvr.PSVR.params if p.name not in ("rule", "hop_limit")),
    )

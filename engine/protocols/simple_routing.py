"""In Simple Routing, every broker knows all subscriptions, and events follow them back over a tree of brokers.

Source: MFT §3.1, after Banavar et al.: An efficient multicast protocol for content-based publish-subscribe systems (1999).

  SUB    a subscription or an unsubscription; it floods the tree of brokers
  PUB    an event, one copy for each next hop

Stabilises: no. Deviations: the paper's tree is given, and here the brokers elect its root. Entries name the subscriber.
A broker may join as a leaf of the tree.

Weakness, kept on purpose: brokers must be static, and clients stay with their first broker. A client that moves to another
broker is not reported, and its events are lost. `phoenix` supports mobile clients, and `mft` also supports mobile brokers.
"""

from dataclasses import replace
from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Column, Layer, Net, ProtocolSpec, Sparse, Table
from engine.core.profile import Family, Profile
from engine.core.promises import Promise
from engine.layers import by_content, static_brokers
from engine.layers.broker_filters import FILTERS, FULL, HELD, WHO
from engine.layers.broker_routes import (
    CHANNELS,
    JUDGE,
    MEMORY,
    NEXT,
    OWN,
    OWNED,
    PUB,
    SEEN,
    TOLD,
    Pub,
    RoutesState,
    facts,
    forward,
    publish,
    receive,
    subscriber_table,
)
from engine.layers.broker_tree import ASSUMES_BROKERS, BROKER_TREE, NewParent
from engine.layers.by_content import Publish, Subscribe, Unsubscribe
from engine.layers.overflows import FORGOTTEN
from engine.layers.records import RECORDS
from engine.layers.static_brokers import REPEAT_S, REPEATS, REPORTED, SHARED, SINCE, SUB, Sub


class Routes(NamedTuple):
    """A node's own subscriptions, and a broker's routes to subscribers."""

    owned: Annotated[Column[int], OWNED]
    own: Annotated[Table[int], "records", OWN]
    reported: Annotated[Column[int], REPORTED]
    since: Annotated[Column[float], SINCE]
    shared: Annotated[Table[int], "slot", SHARED]
    seen: Annotated[Table[int], "memory", SEEN]
    memory_overflows: Annotated[Column[int], FORGOTTEN]
    held: Annotated[Column[int], HELD]
    who: Annotated[Table[int], "records", WHO]
    filters: Annotated[Table[int], "records", FILTERS]
    full: Annotated[Column[int], FULL]
    next: Annotated[Sparse[int], "node", NEXT]
    told: Annotated[Table[int], "slot", TOLD]
    repeats: Annotated[Table[int], "records", REPEATS]
    repeat_s: Annotated[Table[float], "records", REPEAT_S]


def on_publish(st: RoutesState, net: Net, v: int, j: int, m: Publish) -> None:
    if publish(st, net, v, m):
        forward(st, net, v, NONE, Pub(m.event, m.publication))


def on_pub(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    if receive(st, net, v, m):
        forward(st, net, v, j, m)


def table(st: RoutesState, v: int, channel: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of the subscribers that broker v knows."""
    return subscriber_table(st, v)


ROUTES = Layer(
    name="routes",
    key="routes",
    title="Routes",
    step="Update the routes",
    summary="Brokers know the next hop to every subscriber.",
    state=Routes,
    every={static_brokers.report: "heartbeat_s"},
    on={
        Subscribe: static_brokers.on_subscribe,
        Unsubscribe: static_brokers.on_unsubscribe,
        NewParent: static_brokers.on_new_parent,
        Sub: static_brokers.on_sub,
        Publish: on_publish,
        Pub: on_pub,
    },
    back={Sub: static_brokers.on_lost_sub},
    messages=(SUB, PUB),
    judge=JUDGE,
    counts_routed=True,
    facts=facts,
    table=table,
    params=(MEMORY,),
)


SIMPLE_ROUTING = ProtocolSpec(
    name="simple-routing",
    title="Simple Routing",
    summary="Static brokers know every subscription, and send events over the links of a tree.",
    source="Banavar et al.: An efficient multicast protocol for content-based publish-subscribe systems (1999)",
    layers=(BROKER_TREE, ROUTES),
    params=(CHANNELS, RECORDS),
    requests=by_content.REQUESTS,
    stabilises=False,
    promises=replace(
        static_brokers.PROMISES,
        weaknesses={
            **static_brokers.WEAKNESSES,
            Promise.CLIENT_MOVES: "A client is bound to one broker permanently (MFT §3.1).",
        },
    ),
    profile=Profile(
        full_name="Simple Routing: static nodes",
        family=Family.MOVING,
        how="Brokers form a tree, and each client attaches to a broker that it hears. A "
        "subscription floods the tree once, so every broker knows the next hop to every "
        "subscriber. Publications follow these routes, which do not change when a node moves.",
        assumes=(
            ASSUMES_BROKERS,
            "Brokers are static, their tree does not change, and clients stay with their first broker.",
        ),
    ),
)

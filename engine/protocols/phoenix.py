"""In Phoenix, brokers are static and subscribers move. The old broker keeps a subscriber's events until it reappears.

Source: MFT §3.2, after Salvador, Larrea, Lafuente: Phoenix: A protocol for seamless client mobility in publish/subscribe
(2012). It is Simple Routing with two more messages:

  SUB    a subscription or an unsubscription; it floods the tree of brokers
  PUB    an event, one copy for each next hop
  MIG    a subscriber has moved; the message goes to the old broker, and reverses the routes on its way
  REP    an event that was kept, for one subscriber

Stabilises: no. Deviations: the paper's tree is given, and here the brokers elect its root. In the paper a subscriber asks
for the events since a time; here its broker knows which events were not acknowledged. The time tells which of two MIGs is
newer: a broker answers the older MIG with the newer MIG.

Weakness, kept on purpose: the brokers and their tree must be static. Where the radio loses heartbeats, use a longer
`silence_s`. `mft` supports mobile brokers.
"""

from collections import Counter
from dataclasses import replace
from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Column, Int, Layer, Message, Net, NodeId, ProtocolSpec, Sparse, Table
from engine.core.profile import Family, Profile
from engine.layers import by_content, static_brokers, undelivered
from engine.layers.broker_filters import FILTERS, FULL, HELD, WHO
from engine.layers.broker_routes import (
    CHANNELS,
    EVENT,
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
    subscriber_table,
)
from engine.layers.broker_tree import ASSUMES_BROKERS, BROKER_TREE, NewParent, in_tree, is_broker
from engine.layers.by_content import Publish, Subscribe, Unsubscribe
from engine.layers.event_store import KEPT, LARGEST, LATEST, OVERWRITTEN, OWED
from engine.layers.overflows import FORGOTTEN
from engine.layers.records import RECORDS
from engine.layers.static_brokers import (
    REPEAT_S,
    REPEATS,
    REPORTED,
    SHARED,
    SINCE,
    SUB,
    Sub,
    came_back,
    repeat,
    reserve_repeat,
)
from engine.layers.undelivered import AT_ONCE, FAILED, REP, WAITS, More, Rep, Resend, replay

MOVED = Int("Time of its latest MIG (ms)", 0, LARGEST)


class Routes(NamedTuple):
    """A node's own subscriptions, and a broker's routes to subscribers and kept events."""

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
    moved: Annotated[Sparse[int], "node", MOVED]
    waits: Annotated[Sparse[int], "node", WAITS]
    told: Annotated[Table[int], "slot", TOLD]
    failed: Annotated[Table[float], "slot", FAILED]
    latest: Annotated[Column[int], LATEST]
    kept: Annotated[Sparse[int], "store", KEPT]
    topic: Annotated[Sparse[int], "store", EVENT]
    owed: Annotated[Sparse[int], "store", OWED]
    store_overflows: Annotated[Column[int], OVERWRITTEN]
    repeats: Annotated[Table[int], "records", REPEATS]
    repeat_s: Annotated[Table[float], "records", REPEAT_S]


class Mig(NamedTuple):
    """Announces that subscriber s moved to another broker at the time `moved`, in milliseconds."""

    s: Annotated[int, NodeId("subscriber")]
    moved: Annotated[int, MOVED]


def on_new_parent(st: RoutesState, net: Net, v: int, j: int, m: NewParent) -> None:
    """A subscriber sends its new broker a MIG. A broker records when its parent changed."""
    parent, routes = st.overlay.parent[v], st.routes
    if is_broker(st, v):
        routes.since[v] = net.now()
    elif parent != NONE and routes.owned[v] + routes.held[v] > 0:
        net.unicast(v, parent, Mig(v, min(int(net.now() * 1000), LARGEST)))


def on_mig(st: RoutesState, net: Net, v: int, j: int, m: Mig) -> None:
    """Turn the route to a subscriber that has moved. A MIG from slot NONE was not acknowledged, and is sent again."""
    if j == NONE and m.s != NONE:
        repeat(st, net, v, m)
    elif m.s not in (v, NONE) and is_broker(st, v):
        turn(st, net, v, j, m)


def on_lost_mig(st: RoutesState, net: Net, v: int, j: int, m: Mig) -> None:
    """Schedule an unacknowledged MIG to be sent again, unless `reserve_repeat` refuses, so that copies do not multiply."""
    if reserve_repeat(st, net, v, m.s, LARGEST + 1 + m.moved):  # smaller subjects are the filters of SUBs
        came_back(st, net, v, j, m)


def turn(st: RoutesState, net: Net, v: int, j: int, m: Mig) -> None:
    """Route to the subscriber through slot j, forward the MIG along the old route, and send the kept events.

    If the MIG is outdated, answer it with the newer MIG instead.
    """
    routes, s = st.routes, m.s
    # y is the slot of the old route. `moved` is the time of the subscriber's move, so the larger value is newer.
    y = routes.next[v][s]
    if m.moved > routes.moved[v][s]:
        routes.next[v][s], routes.moved[v][s] = j, m.moved
        if y != j and in_tree(st, v, y):
            net.unicast(v, y, m)
        replay(st, net, v, s, AT_ONCE)
    elif m.moved < routes.moved[v][s] and y != j:
        net.unicast(v, j, Mig(s, routes.moved[v][s]))


def table(st: RoutesState, v: int, channel: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of the subscribers that broker v knows, with their latest moves and kept events."""
    return subscriber_table(
        st,
        v,
        ("moved at", "", lambda s: f"{st.routes.moved[v][s] / 1000:.1f} s"),
        ("events kept", "count", Counter(st.routes.owed[v]).__getitem__),
    )


ROUTES = Layer(
    name="routes",
    key="routes",
    title="Routes",
    step="Update the routes",
    summary="Brokers know the next hop to every subscriber, and keep events for subscribers that have moved away.",
    state=Routes,
    every={static_brokers.report: "heartbeat_s", undelivered.retry: "retry_s"},
    on={
        Subscribe: static_brokers.on_subscribe,
        Unsubscribe: static_brokers.on_unsubscribe,
        NewParent: on_new_parent,
        Sub: static_brokers.on_sub,
        Mig: on_mig,
        Publish: undelivered.on_publish,
        Pub: undelivered.on_pub,
        Rep: undelivered.on_rep,
        More: undelivered.on_more,
        Resend: undelivered.on_resend,
    },
    back={
        Sub: static_brokers.on_lost_sub,
        Mig: on_lost_mig,
        Pub: undelivered.pub_back,
        Rep: undelivered.rep_back,
    },
    messages=(
        SUB,
        PUB,
        REP,
        Message(
            Mig, "MIG", "subscription", "A subscriber has moved to another broker.", shown=("s", "moved")
        ),
        *undelivered.TO_ONESELF,
    ),
    overlays={"store": {"kept_for": "owed", "publication": "kept"}},
    judge=JUDGE,
    counts_routed=True,
    facts=facts,
    table=table,
    params=(MEMORY, *undelivered.PARAMS),
)


PHOENIX = ProtocolSpec(
    name="phoenix",
    title="Phoenix",
    summary="Brokers are static and clients are mobile. A subscriber's old broker keeps its events.",
    source="Salvador, Larrea, Lafuente: Phoenix: A protocol for seamless client mobility in publish/subscribe (2012)",
    layers=(BROKER_TREE, ROUTES),
    params=(CHANNELS, RECORDS),
    requests=by_content.REQUESTS,
    stabilises=False,
    promises=replace(static_brokers.PROMISES, stores=undelivered.STORES),
    profile=Profile(
        full_name="Phoenix: clients move",
        family=Family.MOVING,
        how="Subscriptions flood a tree of brokers once, and publications follow them back. When "
        "a subscriber has moved away, its broker keeps the publications for it. The new "
        "broker notifies the old broker; this reverses the routes between them, and the kept "
        "publications follow.",
        assumes=(
            ASSUMES_BROKERS,
            "Brokers are static, and their tree does not change.",
        ),
    ),
)

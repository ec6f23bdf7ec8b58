"""In RingPS, subscriptions and publications travel once around the virtual ring.

Source: slides, from "Self-stabilizing Publish/Subscribe Layer" on; PSVR §4.2 and Fig. 6, on its reference [14]. They give
no pseudo-code; this follows their description. Stabilises: yes, above a stable ring, if SUBs come around.
Symbols: C_S = wants; ns is the next subscriber on the ring; renewals every lease_s; expiry = forget_s.

  SUB    Once per lease and channel, from the first position through all others: each node stores the next subscriber for
         each of its positions. Entries that are not renewed in time are deleted.
  PUB    One walk: to the neighbour position farthest along, but not beyond the next subscriber, until the next hop would
         reach or pass the position where the publication began. Where no subscriber is known, to the next position.

Weaknesses, kept on purpose: the walk continues beyond the last subscriber, and may come to a node several times (PSVR §4.2
improves on both); a SUB takes L - 1 messages for each channel, and losing one message loses the rest of its walk.
Deviations: the slides store fPos, the next position on the way to the next subscriber, but Ringcast stores ns and computes
fPos from it. A subscriber delivers only at the first of its positions on the route, and therefore once. Walks count their
hops, which ends them while positions are out of order. Only with `early_renewals`, which is Ringcast's addition, a
subscriber whose positions have changed renews before the end of its lease (engine.layers.early_renewal).

For the publication of its Fig. 4, the PSVR paper counts twelve messages, and Ringcast thirteen. The publisher has the
positions 1, 3 and 7, and the papers do not say where a walk begins. Ringcast begins at the first position, from which the
walk has 13 hops. From position 3 or 7, it has 12.
"""

from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Cube,
    Input,
    Int,
    Ints,
    Layer,
    Message,
    Net,
    Position,
    ProtocolSpec,
    Seconds,
    Table,
)
from engine.core.leases import Leases, Leaving
from engine.core.profile import Family, Profile
from engine.core.promises import Promise, Promises
from engine.layers import application, next_subscribers, on_ring, on_tree
from engine.layers.application import Publish, Subscribe, Unsubscribe, renewed
from engine.layers.early_renewal import EARLY_RENEWALS, RENEWALS_LEFT, RING_CHECKSUM, renews_early
from engine.layers.on_ring import closest, towards
from engine.layers.virtual_ring import RingState, in_half, in_open, own


class PubSub(NamedTuple):
    """The next subscriber, per channel and own position."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    ns: Annotated[Cube[int], "channel", "pos", Position("next subscriber", NONE, NONE)]
    heard: Annotated[Cube[float], "channel", "pos", Seconds("renewed")]
    ring_checksum: Annotated[Table[int], "1", RING_CHECKSUM]
    renewals_left: Annotated[Table[int], "1", RENEWALS_LEFT]


class Sub(NamedTuple):
    """Carries the ring positions of a channel's subscriber around the ring."""

    from_pos: Annotated[int, Position("from position")]
    goal: Annotated[int, Position("goal")]
    hops: Annotated[int, Int("hops", 0, "ring")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    size: Annotated[int, Int("positions", 0, "n")]
    pos: Annotated[Ints, Position("position of the subscriber")]


class Pub(NamedTuple):
    """A publication that travels around the ring from the position `start`."""

    from_pos: Annotated[int, Position("from position")]
    goal: Annotated[int, Position("goal")]
    start: Annotated[int, Position("where the walk began")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, 0)]


class RingPsState(RingState, Protocol):
    """The complete state, as rules see it."""

    @property
    def pubsub(self) -> PubSub: ...


# --- subscriptions


def on_subscribe(st: RingPsState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.pubsub.wants[v] |= 1 << m.channel
    announce(st, net, v, m.channel)


def on_unsubscribe(st: RingPsState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.pubsub.wants[v] &= ~(1 << m.channel)


def renew(st: RingPsState, net: Net, v: int) -> None:
    """Every lease: send a SUB around the ring for each channel that v subscribes to."""
    for c in range(st.env.channels):
        if st.pubsub.wants[v] >> c & 1:
            announce(st, net, v, c)


def announce(st: RingPsState, net: Net, v: int, c: int) -> None:
    """Start a SUB for channel c around the ring, from v's first position."""
    size = len(own(st, v))
    if st.ring.length[v] > 0 and size > 0:
        p = st.ring.pos[v][0]
        goal = (p + 1) % st.ring.length[v]
        j = towards(st, v, goal)
        if j != NONE:
            net.unicast(v, j, Sub(p, goal, 1, c, size, st.ring.pos[v]))


def on_sub(st: RingPsState, net: Net, v: int, j: int, m: Sub) -> None:
    """Store the subscriber's positions, and forward the SUB until it has visited every position of the ring."""
    for i in range(m.size):
        update_next(st, net, v, m.channel, m.pos[i])
    if index(st, v, m.goal) != NONE and m.hops < st.ring.length[v] - 1:
        goal = (m.goal + 1) % st.ring.length[v]
        i = towards(st, v, goal)
        if i != NONE:
            net.unicast(v, i, Sub(m.goal, goal, m.hops + 1, m.channel, m.size, m.pos))


def update_next(st: RingPsState, net: Net, v: int, c: int, sp: int) -> None:
    """Store position sp as the next subscriber after each of v's positions, unless a closer subscriber is known."""
    ns, heard, length = st.pubsub.ns[v][c], st.pubsub.heard[v][c], st.ring.length[v]
    if length > 0 and index(st, v, sp) == NONE:  # no node is its own next subscriber
        for k in own(st, v):
            # sp lies between v's k-th position and the known subscriber, or is that subscriber and renews the entry.
            if ns[k] == NONE or in_half(sp, st.ring.pos[v][k], ns[k], length):
                ns[k], heard[k] = sp, net.now()


def index(st: RingPsState, v: int, p: int) -> int:
    """Return the index of p among v's ring positions, or NONE."""
    for k in own(st, v):
        if st.ring.pos[v][k] == p:
            return k
    return NONE


def clean(st: RingPsState, net: Net, v: int) -> None:
    """Every period: delete the entries that were not renewed for `forget_s`, and renew early if that is due."""
    now, forget, count = net.now(), st.par.forget_s, len(own(st, v))
    for c in range(st.env.channels):
        ns = st.pubsub.ns[v][c]
        for k in range(count):
            if ns[k] != NONE:
                heard = st.pubsub.heard[v][c]
                if heard[k] > now:
                    heard[k] = now  # a stamp from the future is a fault
                if now - heard[k] > forget:
                    ns[k] = NONE
    if st.par.early_renewals > 0 and renews_early(st, v):
        renew(st, net, v)


# --- publications


def on_publish(st: RingPsState, net: Net, v: int, j: int, m: Publish) -> None:
    if len(own(st, v)) > 0:
        start = st.ring.pos[v][0]
        walk(st, net, v, start, start, m.channel, m.publication, 0)


def on_pub(st: RingPsState, net: Net, v: int, j: int, m: Pub) -> None:
    """Deliver a publication at the first of a subscriber's ring positions that it reaches, and forward it."""
    if st.pubsub.wants[v] >> m.channel & 1 and is_first(st, v, m.goal, m.start):
        net.deliver(v, m.channel, m.publication)
    if m.hops < 2 * st.env.n:  # a limit that no PUB reaches on a correct ring
        walk(st, net, v, m.goal, m.start, m.channel, m.publication, m.hops)


def is_first(st: RingPsState, v: int, p: int, start: int) -> bool:
    """Whether p is the first of v's positions on the walk from `start`. It is always False for the publisher."""
    for k in own(st, v):
        x = st.ring.pos[v][k]
        if x == start or in_open(x, start, p, max(1, st.ring.length[v])):
            return False
    return True


def walk(st: RingPsState, net: Net, v: int, p: int, start: int, c: int, publication: int, hops: int) -> None:
    """Forward a PUB from position p towards the next subscriber, unless that hop would reach or pass the start."""
    length, k = st.ring.length[v], index(st, v, p)
    if length > 0 and k != NONE:
        # `ns` is the position of the next subscriber. If none is known, the PUB advances by one position.
        ns = st.pubsub.ns[v][c][k]
        j, goal = closest(st, v, p, ns if ns != NONE else (p + 1) % length, length)
        if j != NONE and in_open(goal, p, start, length):
            net.unicast(v, j, Pub(p, goal, start, c, publication, hops + 1))


# --- the inspector


def table(st: RingPsState, v: int, c: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of v's next subscribers for channel c, with one row for each ring position."""
    rows = []
    for k in own(st, v):
        p, ns = st.ring.pos[v][k], st.pubsub.ns[v][c][k]
        age = renewed(now - st.pubsub.heard[v][c][k], st.par.lease_s) if ns != NONE else None
        rows.append((k, p, (p, ns, age)))
    columns = (("Position", ""), ("Next", "position"), ("Renewed", ""))
    note = f"An entry not renewed for {st.par.forget_s:g} s is deleted; without one, on to the next position."
    return {"title": "Next subscriber, by position", "columns": columns, "rows": rows, "note": note}


PUBSUB = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    step="Update the routes",
    summary="Subscriptions go around the ring and store the next subscriber at each position. Publications follow it.",
    state=PubSub,
    every={renew: "lease_s", clean: "clean_s"},
    on={Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Publish: on_publish, Sub: on_sub, Pub: on_pub},
    messages=(
        Message(
            Pub,
            "PUB",
            "publication",
            "A publication on its way around the ring.",
            shown=("from_pos", "goal", "start"),
            interval=("from_pos", "goal", "start"),
        ),
        Message(Sub, "SUB", "subscription", "A subscriber's positions on their way around the ring."),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    judge=next_subscribers.JUDGE,
    facts=next_subscribers.facts,
    table=table,
    params=(*application.LEASES, EARLY_RENEWALS),
    check=application.check_leases,
    leaving=Leaving(on_unsubscribe, is_silent=True, text="It only stopped its renewals (SUBs)."),
    leases=Leases(
        renewal=on_sub,
        renewed="heard",
        lease="lease_s",
        expiry="forget_s",
        check=clean,
        stale_text="Nodes use an entry until it is deleted, even if it is stale.",
        expiry_text="A check that finds it expired deletes it. The next SUB fills it again.",
    ),
)


RINGPS = ProtocolSpec(
    name="ringps",
    title="RingPS",
    summary="Each publication goes once around the virtual ring, from subscriber to subscriber.",
    source="Siegemund, Maâmra, Turau: A Self-stabilizing Publish/Subscribe Middleware for WSN (NetSys 2015)",
    layers=(*on_ring.LAYERS, PUBSUB),
    params=(on_tree.ROOT, on_ring.SHORTCUTS, application.CHANNELS),
    requests=application.REQUESTS,
    stabilises=True,
    promises=Promises(
        {
            Promise.CHURN: "An expired entry is deleted (PSVR §2). Ringcast refills it from the next SUB that passes, "
            "which can be that of a more distant subscriber, so a closer subscriber is skipped until it renews. The "
            "papers do not say how the entry is refilled, and report only longer routes."
        },
        settle_s=120.0,
        subscribe_s=1.0,
        reconstructed=(Promise.CHURN,),
    ),
    profile=Profile(
        full_name="RingPS: one walk around the ring",
        family=Family.RINGS,
        how="A traversal of a spanning tree gives each node one or more positions on a ring. "
        "Each subscriber's SUB goes around the ring periodically, so every position knows "
        "the next subscriber. A publication goes around once without splitting, and takes "
        "shortcuts that skip no subscriber.",
        assumes=(on_tree.ASSUMES_ROOT,),
    ),
)

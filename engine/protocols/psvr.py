"""PSVR provides self-stabilising publish/subscribe on a virtual ring with shortcuts.

Source: PSVR §4, Alg. 1 (subscribing), Alg. 2 (publications), Alg. 3 (unsubscriptions). Stabilises: yes.
Symbols: C_S = wants; RS[c, p] = (ns, heard, spare), printed as (ns, t_s, nstmp); δ_S = lease_s; T_wb = forget_s, printed
as T_w/back.
Deviations: Items 1 to 3 correct errors in the printed pseudo-code. Items 4 to 6 are Ringcast's additions.
  1. Alg. 1 updates RS only for the channels that a node subscribes to. It must update RS for the message's channels, as the
     text of §4.1 describes, because all nodes route. The printed rule is `update = own-channels`.
  2. Alg. 2 has two errors, and each alone causes duplicates. (a) It forwards from every own position p; it must forward
     only from those in the received interval, from the position reached (curPos) to the end point. (b) It looks for the
     next subscriber between curPos and the new end point; it must look between p and the new end point. The text of §4.2
     describes the corrected rule. The printed rule, with both errors, is `rule = as-printed`, and needs a hop limit.
  3. Alg. 3 keeps the candidate nstmp when ns is renewed, so an outdated candidate can replace ns much later. Ringcast
     drops the candidate at each renewal. The printed rule is `update = old-candidates`.
  4. A SUB also carries whether it is on its way down. While a tree is being repaired, nodes disagree about parents, and
     without this SUBs multiply in cycles; with it a SUB climbs, then descends, and ends.
  5. On a wrong ring the intervals of a PUB's copies can overlap, and on a wrong tree SUBs can still multiply. Nodes
     limit both, so that no state causes a message storm (engine.layers.storm_limits).
  6. Only with `early_renewals`: a subscriber whose positions have changed renews before the end of its lease
     (engine.layers.early_renewal).

The definition of isBetween leaves open whether it includes the right end. Here it does in Alg. 3, so that a SUB renews its
own entry, and it does not in Alg. 2, so that no PUB reaches its end point. §3 introduces shortcuts as links outside the
tree, and the example of Fig. 4 uses only such links (`shortcuts = non-tree`). Definition 2 allows a wider reading, in which
a tree link can be a shortcut too. That reading is Ringcast's default.

For the lower layers, the paper refers to its reference [14]. Its topology control selects stable links of high quality
(§3). Ringcast's neighbourhood layer is a reconstruction, which considers a link's quality only if `quality_in` is set.

The lease is constant, or follows from the length of the ring (§4.3). The paper gives no formula. With
`lease_per_position_s`, δ_S is that time for each ring position, rounded to a multiple of `lease_s`, from 1 to 4,096 times.
T_wb grows by the same factor. Each node uses the length that the ring layer has told it.

Weaknesses: with few subscribers, a publication takes more messages on average than on a tree for each publisher (T_D of
§5). With one subscriber and the default shortcuts, it still takes fewer than on a single tree (T_S). After a fault, entries
for old ring positions stay until they expire; `psvr2` fixes that. Two claims of §4.3 hold only for `psvr2`: if subscribers
leave one after the other, PSVR can skip another subscriber, and RS can take longer than T_wb to become consistent.
"""

from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Cube,
    Flag,
    Input,
    Int,
    Ints,
    Layer,
    Message,
    Net,
    NodeId,
    Param,
    Position,
    ProtocolSpec,
    Seconds,
    Table,
    Voids,
)
from engine.core.profile import Family, Profile
from engine.core.promises import Promise, Promises
from engine.layers import application, next_subscribers, on_ring, on_tree
from engine.layers.application import Publish, Subscribe, Unsubscribe, renewed
from engine.layers.early_renewal import EARLY_RENEWALS, RENEWALS_LEFT, RING_CHECKSUM, renews_early
from engine.layers.next_subscribers import Pub
from engine.layers.on_ring import closest
from engine.layers.on_tree import has_child
from engine.layers.spanning_tree import from_child, from_parent
from engine.layers.storm_limits import (
    COPIES_DROPPED,
    FREE_COPIES_PARAM,
    RELAYED,
    SUBS_DROPPED,
    UNPAID,
    pay_for_copy,
    relays,
    room_between,
    spare_subs_param,
)
from engine.layers.virtual_ring import RingState, in_half, in_open, own

AS_PRINTED, OWN_CHANNELS, OLD_CANDIDATES = 1, 1, 2  # indices among the choices of `rule` and `update`
MOST_PERIODS = 4096  # of `lease_s` in one lease
LEASE_PER_POSITION = Param(
    "lease_per_position_s",
    0.0,
    "Lease per ring position",
    "Makes longer rings renew less often: the lease is this time per position, rounded to a multiple "
    "of lease_s. The times to forget and to heal grow in proportion. 0: the lease is constant.",
    0.0,
    10.0,
    "s",
)
WAITED = Int("periods since the last renewal", 0, MOST_PERIODS, needs=LEASE_PER_POSITION.name)


class PubSub(NamedTuple):
    """The routing structure RS, per channel and own position."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    ns: Annotated[Cube[int], "channel", "pos", Position("next subscriber", NONE, NONE)]
    heard: Annotated[Cube[float], "channel", "pos", Seconds("renewed")]
    spare: Annotated[Cube[int], "channel", "pos", Position("candidate while stale", NONE, NONE)]
    waited: Annotated[Table[int], "1", WAITED]
    relayed: Annotated[Table[int], "1", RELAYED]
    unpaid: Annotated[Table[int], "1", UNPAID]
    sub_overflows: Annotated[Column[int], SUBS_DROPPED]
    copy_overflows: Annotated[Column[int], COPIES_DROPPED]
    ring_checksum: Annotated[Table[int], "1", RING_CHECKSUM]
    renewals_left: Annotated[Table[int], "1", RENEWALS_LEFT]


class Sub(NamedTuple):
    """SUB⟨r, C, P⟩: a subscriber of the channels C has the ring positions P. The sender received this SUB from r."""

    previous: Annotated[int, NodeId("previous sender")]
    down: Annotated[int, Flag("on its way down")]
    channels: Annotated[int, Int("channels", 0, "channels")]
    size: Annotated[int, Int("positions", 0, "n")]
    pos: Annotated[Ints, Position("position of the subscriber")]


class PsvrState(RingState, Protocol):
    """The complete state, as rules see it."""

    @property
    def pubsub(self) -> PubSub: ...


# --- Alg. 1: subscribing


def on_subscribe(st: PsvrState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.pubsub.wants[v] |= 1 << m.channel
    renew(st, net, v)


def on_unsubscribe(st: PsvrState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.pubsub.wants[v] &= ~(1 << m.channel)


def lease_factor(st: PsvrState, v: int) -> int:
    """Return node v's lease δ_S as a number of periods of `lease_s` (§4.3)."""
    if st.par.lease_per_position_s == 0.0:
        return 1
    periods = st.ring.length[v] * st.par.lease_per_position_s / st.par.lease_s
    return max(1, min(int(periods + 0.5), MOST_PERIODS))


def renew_when_due(st: PsvrState, net: Net, v: int) -> None:
    """Every `lease_s`: renew if the lease is over. A longer lease counts these periods, so no fault can stop its timer."""
    if st.par.lease_per_position_s > 0.0:
        waited = st.pubsub.waited[v]
        if waited[0] + 1 < lease_factor(st, v):
            waited[0] += 1
            return
        waited[0] = 0
    renew(st, net, v)


def renew(st: PsvrState, net: Net, v: int) -> None:
    """TIMER_SUB: broadcast a SUB with v's channels and ring positions, every δ_S and at once on subscribing."""
    size = len(own(st, v))
    if st.pubsub.wants[v] != 0 and size > 0:
        net.broadcast(v, Sub(NONE, 0, st.pubsub.wants[v], size, st.ring.pos[v]))


def on_sub(st: PsvrState, net: Net, v: int, j: int, m: Sub) -> None:
    """Update the routing table RS from a tree neighbour's SUB, and forward it for the channels that v does not want itself.

    A SUB is a broadcast. v ignores the echo of a SUB that it has sent, and accepts a child's SUB only on its way up.
    """
    above = from_parent(st, v, j)
    if m.previous == v or not (above or (m.down == 0 and from_child(st, v, j))):
        return
    updated = m.channels
    if st.par.update == OWN_CHANNELS:
        updated &= st.pubsub.wants[v]  # erratum 1
    for c in range(st.env.channels):
        if updated >> c & 1:
            for i in range(m.size):
                update_next(st, net, v, c, m.pos[i])
    rest = m.channels & ~st.pubsub.wants[v]
    if rest != 0 and has_child(st, v) and relays(st, v, st.par.clean_s):
        net.broadcast(v, Sub(st.hood.peer[v][j], 1 if above else 0, rest, m.size, m.pos))


# --- Alg. 3: the next subscriber, and forgetting


def update_next(st: PsvrState, net: Net, v: int, c: int, sp: int) -> None:
    """Update v's routing entries for channel c with the ring position sp of a subscriber (the paper's UpdSn).

    Each of v's positions has an entry: the next subscriber `ns`, the time `heard` of its renewal, and a candidate `spare`.
    sp replaces or renews `ns` if it is no farther along the ring. Otherwise, if the entry's lease is over, the closest such
    position becomes the candidate, which takes over when the entry expires.
    """
    ns, heard, spare = st.pubsub.ns[v][c], st.pubsub.heard[v][c], st.pubsub.spare[v][c]
    length, now, lease = st.ring.length[v], net.now(), st.par.lease_s * lease_factor(st, v)
    if length == 0:
        return
    for k in own(st, v):
        if sp == st.ring.pos[v][k]:
            return  # sp is from before a renumbering; no node is its own next subscriber
    for k in own(st, v):
        p = st.ring.pos[v][k]
        if ns[k] == NONE or in_half(sp, p, ns[k], length):
            ns[k], heard[k] = sp, now
            if st.par.update != OLD_CANDIDATES:
                spare[k] = NONE  # erratum 3
        elif now - heard[k] > lease and (spare[k] == NONE or in_half(sp, p, spare[k], length)):
            spare[k] = sp


def clean(st: PsvrState, net: Net, v: int) -> None:
    """TIMER_CLEAN: replace each next subscriber `ns` that was not renewed for T_wb (`forget`) with its candidate `spare`.

    Also reset the counts `relayed` and `unpaid`, which limit message storms, and renew v's subscriptions early if due.
    """
    rs, now, forget, each = st.pubsub, net.now(), st.par.forget_s * lease_factor(st, v), own(st, v)
    rs.relayed[v][0], rs.unpaid[v][0] = 0, 0
    table = rs.ns[v]
    for c in range(st.env.channels):
        ns = table[c]
        for k in each:
            if ns[k] != NONE:
                heard = rs.heard[v][c]
                if heard[k] > now:
                    heard[k] = now  # a stamp from the future is a fault
                if now - heard[k] > forget:
                    ns[k], heard[k], rs.spare[v][c][k] = rs.spare[v][c][k], now, NONE
    if st.par.early_renewals > 0 and renews_early(st, v):  # deviation 6
        renew(st, net, v)


# --- Alg. 2: publications


def on_publish(st: PsvrState, net: Net, v: int, j: int, m: Publish) -> None:
    if st.ring.length[v] > 0 and len(own(st, v)) > 0:
        start = st.ring.pos[v][0]
        route(st, net, v, start, start, m.channel, m.publication, 0)


def on_pub(st: PsvrState, net: Net, v: int, j: int, m: Pub) -> None:
    """Deliver a publication if v subscribes, and route it on from the ring position `m.goal` that it has reached."""
    if st.pubsub.wants[v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)
    # The hop limit stops the copies of the printed rule, and PUBs on a wrong ring. A ring has fewer than 2n positions.
    most = st.par.hop_limit if st.par.rule == AS_PRINTED else 2 * st.env.n
    if st.ring.length[v] > 0 and m.hops < most:
        route(st, net, v, m.goal, m.ep, m.channel, m.publication, m.hops, m.from_pos)


def route(
    st: PsvrState, net: Net, v: int, cur: int, ep: int, c: int, publication: int, hops: int, left: int = NONE
) -> None:
    """handlePub: send a PUB into every branch that begins between `cur` and the end point `ep` and has a subscriber.

    `cur` is the position that the PUB has reached. `left` is the position that it came from, or NONE at the publisher.
    A branch is the part of the ring from one of v's positions, p, to the next, `after`. Its copy covers the ring up to
    `new_ep`, which is `after` or `ep`, whichever comes first. The copy goes to the neighbour that is closest to the next
    subscriber `ns` of channel c without passing it. `room` is a budget of messages, which prevents storms on a wrong ring.
    """
    pos, length, count = st.ring.pos[v], st.ring.length[v], len(own(st, v))
    printed = st.par.rule == AS_PRINTED
    room = room_between(left, ep, st.env.n)
    for k in range(count):
        p, after = pos[k], pos[(k + 1) % count]
        # erratum 2a: send only from positions in the received interval.
        if printed or cur == ep or p == cur or in_open(p, cur, ep, length):
            new_ep = after if p == ep or in_open(after, p, ep, length) else ep
            ns = st.pubsub.ns[v][c][k]
            # erratum 2b: the new interval begins at p, and not at cur.
            if ns != NONE and in_open(ns, cur if printed else p, new_ep, length):
                j, goal = closest(st, v, p, ns, length)
                sends = j != NONE
                if sends and not printed:  # deviation 5
                    sends, room = pay_for_copy(st, v, room, 1 + room_between(p, new_ep, st.env.n))
                if sends:
                    net.unicast(v, j, Pub(p, goal, new_ep, c, publication, hops + 1))


# --- the inspector


def table(st: PsvrState, v: int, c: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of RS(v) for channel c, with one row for each ring position."""
    rs, rows, factor = st.pubsub, [], lease_factor(st, v)
    for k in own(st, v):
        p, ns, spare = st.ring.pos[v][k], rs.ns[v][c][k], rs.spare[v][c][k]
        age = renewed(now - rs.heard[v][c][k], st.par.lease_s * factor) if ns != NONE else None
        rows.append((k, p, (p, ns, age, spare)))
    columns = (("Position", ""), ("Next", "position"), ("Renewed", ""), ("Candidate", "position"))
    note = f"An entry that is not renewed for {st.par.forget_s * factor:g} s is replaced by its candidate."
    return {"title": "Next subscriber, by position", "columns": columns, "rows": rows, "note": note}


PUBSUB = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    step="Update the routes",
    summary="Each node stores the next subscriber after each of its ring positions. Publications jump towards it.",
    state=PubSub,
    every={renew_when_due: "lease_s", clean: "clean_s"},
    on={Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Publish: on_publish, Sub: on_sub, Pub: on_pub},
    messages=(
        Message(
            Pub,
            "PUB",
            "publication",
            "A publication on its way.",
            shown=("from_pos", "goal", "ep"),
            interval=("from_pos", "goal", "ep"),
        ),
        Message(Sub, "SUB", "subscription", "A subscriber's positions spread over the tree.", over="tree"),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    judge=next_subscribers.JUDGE,
    facts=next_subscribers.facts,
    table=table,
    params=(
        *application.LEASES,
        LEASE_PER_POSITION,
        spare_subs_param("clean_s"),
        FREE_COPIES_PARAM,
        EARLY_RENEWALS,
    ),
    check=application.check_leases,
)


PSVR = ProtocolSpec(
    name="psvr",
    title="PSVR",
    summary="Self-stabilising publish/subscribe on a virtual ring with shortcuts.",
    source="Siegemund, Turau: PSVR – Self-stabilizing Publish/Subscribe Communication for Ad-hoc Networks (SSS 2016), "
    "long version arXiv:1609.06841",
    layers=(*on_ring.LAYERS, PUBSUB),
    params=(
        on_tree.ROOT,
        Param(
            "rule",
            "corrected",
            "Forwarding rule",
            "As printed, Alg. 2 has two errors: a node sends from positions outside the received interval, and looks for "
            "the next subscriber from the wrong position. It duplicates most publications, and may not stop.",
            choices=(
                ("corrected", "both errors corrected, so that copies stay in their intervals: exactly once"),
                ("as-printed", "Alg. 2 with both errors, stopped by the hop limit"),
            ),
        ),
        Param(
            "update",
            "corrected",
            "Update rule",
            "As printed, Alg. 1 leaves nodes that do not subscribe without routes, and Alg. 3 brings old candidates back.",
            choices=(
                ("corrected", "every channel of a SUB; a renewed entry drops its candidate"),
                ("own-channels", "Alg. 1 as printed: only channels that the node subscribes to itself"),
                ("old-candidates", "Alg. 3 as printed: a renewed entry keeps its candidate"),
            ),
            voids=(
                Voids("own-channels", tuple(Promise), "Nodes that do not subscribe get no routes."),
                Voids("old-candidates", tuple(Promise), "Old candidates come back into the tables."),
            ),
        ),
        on_ring.SHORTCUTS,
        Param(
            "hop_limit",
            10,
            "Hop limit",
            "Ends publications that the printed rule would copy without end. The corrected rule needs no limit.",
            1,
            64,
            "hops",
        ),
        application.CHANNELS,
    ),
    requests=application.REQUESTS,
    stabilises=True,
    promises=Promises(
        {
            Promise.CHURN: "Subscribers do not forward SUBs (Alg. 1). If two of them leave one after the other, an "
            "entry can expire before a candidate is known, and a third subscriber is skipped. The tables can also "
            "take longer than T_wb to become consistent. Both are contrary to PSVR §4.3."
        },
        settle_s=120.0,
        subscribe_s=1.0,  # §4.4: O(n) rounds after the first SUB
        single_leaver=True,  # §4.3: the candidate takes over
    ),
    profile=Profile(
        full_name="PSVR: publish/subscribe on a virtual ring",
        family=Family.RINGS,
        how="A traversal of a spanning tree gives each node one or more positions on a ring. "
        "Subscribers send a SUB periodically, which travels over the tree until it reaches a leaf or "
        "another subscriber, so each node knows the next subscriber after each of its positions. "
        "A PUB follows the ring, splits where a node has several positions, and takes shortcuts "
        "that skip no subscriber.",
        assumes=(on_tree.ASSUMES_ROOT,),
    ),
)

"""PSVR 2 is a variant of PSVR whose routing entries follow from what neighbours in the tree tell each other.

Source: PSVR §4. Alg. 2 (publications) is the same as in `psvr.py`. Alg. 1 and 3, which renew subscriptions over the tree
and let them expire, are replaced. Stabilises: yes. Symbols: RS[c, p] = ns; C_S = wants.

The rule: a node tells each neighbour in the tree how many steps the walk around the ring takes, from where it enters this
side of their link, to the next subscriber here. So each node knows the next subscriber after every own position. Unlike
positions, step counts stay correct when the ring is renumbered elsewhere.

Steps are sent once. They are sent again if they are not acknowledged, if the neighbour's CHECK shows that it has different
values, and after REFRESH periods. A CHECK has the same size for any number of channels.

Proof of convergence. The layers below stabilise by themselves: assume that the tree and the ring are correct. Let u and v
be neighbours in the tree. Whatever its variables hold, u reports to v either no subscriber or a position on u's side of
their link. So once they have heard each other, v never tells u what it has learned from u. From then on, what u tells v
follows only from whether u subscribes, and from what its other neighbours told u about links farther away from v. The
height of u's side is the number of links from u to its farthest leaf. With height 0 u has no other neighbour, so its report
is correct. With height h its report is correct once the reports of all neighbours behind it, whose height is at most h - 1,
are correct. Wrong steps are sent again. So after as many exchanges as the tree's longest path has links, and one more,
every report and every entry of RS is correct. The layers below do not depend on this layer, so the argument is not
circular.

A publication that was not acknowledged comes back, and goes to the next best neighbour: one that is ahead, but not as far.
Each attempt covers less of the ring, so attempts end. No subscriber is skipped, because the next subscriber lies beyond all
these neighbours.
A node floods a publication if no neighbour is left, if it does not have the position that was meant, if it is restless (its
links keep changing), or if its copies keep covering more of the ring than the PUBs that it received. The last condition
prevents message storms on a wrong ring (engine.layers.storm_limits).

Weaknesses: where links keep changing, publications cost as much as with flooding. A wrong entry that no node notices still
loses publications.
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
    Period,
    Position,
    ProtocolSpec,
    Seconds,
    Slot,
    Table,
    with_defaults,
)
from engine.core.leases import Leaving
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.layers import application, fallback_flood, next_subscribers, on_ring, on_tree, quiet_ring
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.fallback_flood import FLOOD, NOT_REMEMBERED, SEEN, Flood, flood, forget, on_flood, remember
from engine.layers.motion import is_restless, takes_turn
from engine.layers.neighbourhood import slots
from engine.layers.next_subscribers import Pub
from engine.layers.on_ring import closest
from engine.layers.overflows import HORIZON
from engine.layers.repetition import LONGEST, mixed
from engine.layers.spanning_tree import is_tree
from engine.layers.storm_limits import UNPAID, pay, room_between
from engine.layers.virtual_ring import in_open, own

REFRESH = 256  # periods after which steps are told again, since checksums can agree by chance
SUMS = 1 << 16  # checksums: two bytes, like every number in a frame


class PubSub(NamedTuple):
    """The routing structure RS, and the neighbours' step counts from which it is computed."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    ns: Annotated[Cube[int], "channel", "pos", Position("next subscriber", NONE, NONE)]
    exit: Annotated[Table[int], "pos", Slot("neighbour that the walk enters from this position")]
    steps: Annotated[Cube[int], "slot", "channel", Position("steps to the next subscriber there", NONE, NONE)]
    told: Annotated[Cube[int], "slot", "channel", Position("steps told to this neighbour", NONE, NONE)]
    refresh: Annotated[Table[int], "slot", Int("periods until it is told again", 0, REFRESH)]
    sums: Annotated[Table[int], "pos", Int("what the last check listed", 0, SUMS - 1)]
    unchecked: Annotated[Column[int], Int("periods since the last check", 0, LONGEST)]
    seen: Annotated[Table[int], "memory", SEEN]
    seen_at: Annotated[Table[float], "memory", Seconds("seen at")]
    flooded: Annotated[Table[int], "memory", Flag("sent to all neighbours")]
    unpaid: Annotated[Table[int], "1", UNPAID]
    memory_overflows: Annotated[Column[int], NOT_REMEMBERED]
    memory_horizon: Annotated[Column[int], HORIZON]


class Steps(NamedTuple):
    """Tells a tree neighbour, for each channel, the number of steps to the next subscriber on the sender's side."""

    size: Annotated[int, Int("channels", 0, int(application.CHANNELS.hi))]
    steps: Annotated[Ints, Position("steps", NONE, NONE)]


class Check(NamedTuple):
    """Tells all tree neighbours at once a checksum of the step counts that the sender has received from each of them."""

    size: Annotated[int, Int("neighbours", 0, "n")]
    sums: Annotated[Ints, Int("checksum", 0, SUMS - 1)]


class Psvr2State(quiet_ring.QuietState, Protocol):
    """The complete state, as rules see it."""

    @property
    def pubsub(self) -> PubSub: ...


# --- subscribing


def on_subscribe(st: Psvr2State, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.pubsub.wants[v] |= 1 << m.channel
    tell(st, net, v)


def on_unsubscribe(st: Psvr2State, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.pubsub.wants[v] &= ~(1 << m.channel)
    tell(st, net, v)


def tell_and_check(st: Psvr2State, net: Net, v: int) -> None:
    """Every period: send the step counts that have changed. Every `repeat` periods: also broadcast a CHECK."""
    # Reset the count of surplus PUB copies, which limits message storms in each period.
    st.pubsub.unpaid[v][0] = 0
    # A node whose links keep changing skips most periods.
    if not takes_turn(st, net, v):
        return
    rs, count = st.pubsub, tell(st, net, v)
    rs.unchecked[v] = min(rs.unchecked[v] + 1, LONGEST)
    if rs.unchecked[v] >= st.par.repeat and count > 0:
        rs.unchecked[v] = 0
        # A CHECK lists, for each of the `count` tree neighbours, a checksum of the step counts received from it.
        for k in range(count):
            j = rs.exit[v][k]
            rs.sums[v][k] = checksum(st, st.hood.peer[v][j], rs.steps[v][j])
        net.broadcast(v, Check(count, rs.sums[v]))


def tell(st: Psvr2State, net: Net, v: int) -> int:
    """Update the routing table RS, send each tree neighbour its step counts if due, and return the neighbours' number.

    A step count is the distance on the ring to the next subscriber of a channel on v's side of the link. The counts are
    due if they differ from those last sent (`told`), or if the neighbour's countdown `refresh` is 0.
    """
    rs, count = st.pubsub, find_exits(st, v)
    for c in range(st.env.channels):
        update_next(st, v, c, count)
    for j in slots(st, v):
        if not is_tree(st, v, j):
            rs.refresh[v][j] = 0  # it is told at once when it is a neighbour in the tree again
    for k in range(count):
        j, size = rs.exit[v][k], 0
        told = rs.told[v][j]
        for c in range(st.env.channels):
            steps = steps_behind(st, v, c, k, count)
            if steps != told[c]:
                told[c], rs.refresh[v][j] = steps, 0
            # The message ends after the last channel that has a subscriber.
            if steps != NONE:
                size = c + 1
        if rs.refresh[v][j] == 0:
            rs.refresh[v][j] = REFRESH
            net.unicast(v, j, Steps(size, told))
        rs.refresh[v][j] -= 1
    return count


def checksum(st: Psvr2State, sender: int, steps: Column[int]) -> int:
    """Return a 16-bit checksum of the step counts that node `sender` has sent."""
    total = sender + 1
    for c in range(st.env.channels):
        total = mixed(total, steps[c] + 1)
    return total % SUMS


def on_check(st: Psvr2State, net: Net, v: int, j: int, m: Check) -> None:
    """Schedule v's step counts to be sent again if the neighbour's CHECK lacks their checksum."""
    if is_tree(st, v, j):
        expected = checksum(st, v, st.pubsub.told[v][j])
        for k in range(m.size):
            if m.sums[k] == expected:
                return
        st.pubsub.refresh[v][j] = 0


def steps_back(st: Psvr2State, net: Net, v: int, j: int, m: Steps) -> None:
    """Schedule step counts that were not acknowledged to be sent again."""
    st.pubsub.refresh[v][j] = 0


def on_steps(st: Psvr2State, net: Net, v: int, j: int, m: Steps) -> None:
    """Store a neighbour's step counts. The channels that the message leaves out have no subscriber on that side."""
    for c in range(st.env.channels):
        st.pubsub.steps[v][j][c] = m.steps[c] if c < m.size else NONE


def find_exits(st: Psvr2State, v: int) -> int:
    """Set `exit[k]` to the slot by which the ring leaves v's k-th position, and return the number of these exits.

    From v's positions, in order, the walk around the tree enters v's children, and then its parent.
    """
    exits, parent, size, k = st.pubsub.exit[v], st.tree.parent[v], len(own(st, v)), 0
    if st.ring.length[v] == 0:
        return 0
    for j in slots(st, v):
        # `below` is positive for the slots of v's children.
        if k < size and j != parent and st.ring.below[v][j] > 0:
            exits[k] = j
            k += 1
    if k < size and parent != NONE:
        exits[k] = parent
        k += 1
    return k


def update_next(st: Psvr2State, v: int, c: int, count: int) -> None:
    """Recompute RS for channel c: the next subscriber after each of v's positions, from the neighbours' step counts."""
    pos, length, ns, following = st.ring.pos[v], st.ring.length[v], st.pubsub.ns[v][c], NONE
    for i in range(2 * count):  # backwards, twice around: the first time finds what follows the last position
        k = count - 1 - i % count
        # A neighbour counts its steps from the position after v's k-th position. If it reports no subscriber, the next
        # subscriber is the same as for v's following position.
        steps = st.pubsub.steps[v][st.pubsub.exit[v][k]][c]
        if steps != NONE:
            following = (pos[k] + 1 + steps) % length
        ns[k] = following
    for k in range(count, len(ns)):
        ns[k] = NONE


def steps_behind(st: Psvr2State, v: int, c: int, k: int, count: int) -> int:
    """Return the steps to the next subscriber on v's side of the link that leaves v's k-th position, or NONE."""
    if st.pubsub.wants[v] >> c & 1:
        return 0
    pos, length, after = st.ring.pos[v], st.ring.length[v], (k + 1) % count  # the walk comes back to `after`
    ns = st.pubsub.ns[v][c][after]
    if ns == NONE or in_open(ns, pos[k], pos[after], length):  # no subscriber on v's side
        return NONE
    return (ns - pos[after]) % length


# --- Alg. 2: publications


def on_publish(st: Psvr2State, net: Net, v: int, j: int, m: Publish) -> None:
    """Route a publication from v's first ring position. Flood it if v has no position or its links keep changing."""
    if st.pubsub.wants[v] >> m.channel & 1:
        remember(st, net, v, m.publication)  # a flood may bring it back
    start = st.ring.pos[v][0] if len(own(st, v)) > 0 else NONE
    # `flood` returns False if its memory is full. The publication then takes the ring after all.
    if is_on_ring(st, v, start, net.now()) or not flood(st, net, v, m.channel, m.publication, 0):
        route(st, net, v, start, start, m.channel, m.publication, 0)


def on_pub(st: Psvr2State, net: Net, v: int, j: int, m: Pub) -> None:
    """Deliver a publication once if v subscribes, and route it on. Flood it instead if it cannot continue on the ring."""
    if st.pubsub.wants[v] >> m.channel & 1:
        _, is_new = remember(st, net, v, m.publication)
        if is_new:
            net.deliver(v, m.channel, m.publication)
    if m.hops >= 2 * st.env.n:  # only while the ring is being repaired
        return
    # `flood` returns False if its memory is full. The publication then takes the ring after all.
    if is_on_ring(st, v, m.goal, net.now()) or not flood(st, net, v, m.channel, m.publication, 0):
        route(st, net, v, m.goal, m.ep, m.channel, m.publication, m.hops, m.from_pos)


def is_on_ring(st: Psvr2State, v: int, p: int, now: float) -> bool:
    """Whether a publication for position p can continue on the ring: v has that position, and its links are stable."""
    for k in own(st, v):
        if st.ring.pos[v][k] == p:
            return not is_restless(st, v, now)
    return False


def route(
    st: Psvr2State, net: Net, v: int, cur: int, ep: int, c: int, publication: int, hops: int, left: int = NONE
) -> None:
    """handlePub: send a PUB into every branch that begins between `cur` and the end point `ep` and has a subscriber.

    `cur` is the position that the PUB has reached. `left` is the position that it came from, or NONE at the publisher.
    A branch is the part of the ring from one of v's positions, p, to the next, `after`. Its copy covers the ring up to
    `new_ep`, which is `after` or `ep`, whichever comes first. The copy goes to the neighbour that is closest to the next
    subscriber `ns` of channel c without passing it. `room` is a budget of messages, which prevents storms on a wrong ring.
    """
    pos, length, count = st.ring.pos[v], st.ring.length[v], find_exits(st, v)
    room = room_between(left, ep, st.env.n)
    update_next(st, v, c, count)
    for k in range(count):
        p, after, ns = pos[k], pos[(k + 1) % count], st.pubsub.ns[v][c][k]
        if cur == ep or p == cur or in_open(p, cur, ep, length):
            new_ep = after if p == ep or in_open(after, p, ep, length) else ep
            if ns != NONE and in_open(ns, p, new_ep, length):
                sends, room = pay(room, 1 + room_between(p, new_ep, st.env.n), st.pubsub.unpaid[v])
                if not sends:  # the ring is wrong
                    flood(st, net, v, c, publication, 0)
                    return
                j, goal = closest(st, v, p, ns, length)
                if j == NONE:  # the neighbours' positions are not known yet
                    j, goal = st.pubsub.exit[v][k], (p + 1) % length
                net.unicast(v, j, Pub(p, goal, new_ep, c, publication, hops + 1))


def pub_back(st: Psvr2State, net: Net, v: int, j: int, m: Pub) -> None:
    """Send an unacknowledged PUB to the neighbour that is next farthest along the ring, or flood it if none is left."""
    length, to, goal = st.ring.length[v], j, m.goal
    # Step back along the ring from the failed goal, until the best position belongs to another neighbour than slot j.
    while to == j and length > 0:
        to, goal = closest(st, v, m.from_pos, (goal - 1) % length, length)
    if to != NONE and to != j:
        net.unicast(v, to, Pub(m.from_pos, goal, m.ep, m.channel, m.publication, m.hops))
    else:
        flood(st, net, v, m.channel, m.publication, 0)


# --- the inspector


def table(st: Psvr2State, v: int, c: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of RS(v) for channel c, with the neighbour and its step count for each position."""
    rs, rows = st.pubsub, []
    for k in own(st, v):
        p, ns, j = st.ring.pos[v][k], rs.ns[v][c][k], rs.exit[v][k]
        told = (NONE, NONE) if j == NONE else (st.hood.peer[v][j], rs.steps[v][j][c])
        rows.append((k, p, (p, ns, *told)))
    columns = (("Position", ""), ("Next", "position"), ("Neighbour", "node"), ("Steps from there", "count"))
    note = "The next neighbour on the ring reports the distance to the next subscriber on its side."
    return {"title": "Next subscriber, by position", "columns": columns, "rows": rows, "note": note}


PUBSUB = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    step="Update the routes",
    summary="Neighbours in the tree tell each other how far the next subscriber is. Publications jump towards it.",
    state=PubSub,
    every={tell_and_check: "tell_s", forget: "hello_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Steps: on_steps,
        Check: on_check,
        Pub: on_pub,
        Flood: on_flood,
    },
    back={Pub: pub_back, Steps: steps_back},
    messages=(
        Message(
            Pub,
            "PUB",
            "publication",
            "A publication on its way.",
            shown=("from_pos", "goal", "ep"),
            interval=("from_pos", "goal", "ep"),
        ),
        Message(
            Steps, "STEPS", "subscription", "The number of steps to the next subscriber on the sender's side."
        ),
        Message(
            Check,
            "CHECK",
            "subscription",
            "Checksums of the step counts that the sender has received.",
            over="tree",
        ),
        FLOOD,
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    judge=next_subscribers.JUDGE,
    facts=next_subscribers.facts,
    table=table,
    leaving=Leaving(on_unsubscribe, is_silent=False, text="It tells its neighbours in the tree at once."),
    params=(
        Period(
            "tell_s",
            0.25,
            "Period",
            "How often a node checks whether it has something new to tell its neighbours.",
            phrase="reports every",
        ),
        *fallback_flood.PARAMS,
    ),
)


PSVR2 = ProtocolSpec(
    name="psvr2",
    title="PSVR 2",
    summary="PSVR that heals in seconds: neighbours tell each other where the next subscriber is.",
    source="Siegemund, Turau: PSVR (SSS 2016), long version, Alg. 2; subscriptions as in docs/psvr2.md",
    layers=(
        *with_defaults(quiet_ring.LAYERS, parent="sticky", beacon_s=0.25, number_s=0.25, repeat=16),
        PUBSUB,
    ),
    params=(on_tree.ROOT, on_ring.SHORTCUTS, application.CHANNELS),
    requests=application.REQUESTS,
    stabilises=True,
    promises=Promises(settle_s=90.0, subscribe_s=7.0),
    profile=Profile(
        full_name="PSVR 2: PSVR with quick repair",
        family=Family.RINGS,
        how="The ring and the route of a publication are the same as in PSVR. Nothing has to "
        "expire: neighbours in the tree tell each other how many steps away the next "
        "subscriber is, whenever that changes. A node floods a publication if it finds no "
        "next hop, or if its links keep changing.",
        assumes=(
            on_tree.ASSUMES_ROOT,
            "For quick repair, the radio tells a sender that a message was not acknowledged.",
        ),
    ),
)

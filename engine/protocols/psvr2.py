"""PSVR 2: PSVR whose routing entries follow from what neighbours in the tree tell each other.

Source: PSVR §4. Alg. 2 (publications) is kept as `psvr.py` has it. Alg. 1 and 3, which flood subscriptions and let them
expire, are replaced. Stabilises: yes. Symbols: RS[c, p] = ns; C_S = wants.

The rule: a node tells each neighbour in the tree how many steps the walk around the ring takes, from where it enters this
side of their link, to the next subscriber here. So each node knows the next subscriber after every own position. Steps stay
true when the ring is renumbered elsewhere, positions would not.

Proof of convergence. The layers below stabilise by themselves: let tree and ring be right. Let u and v be neighbours in the
tree. Whatever its variables hold, u tells v either of nobody, or of a position on u's side of their link. So once they have
heard each other, v never tells u what it has from u. From then on, what u tells v follows only from whether u subscribes,
and from what its other neighbours told u about links farther away from v. The height of u's side is the number of links
from u to its farthest leaf. With height 0 there is nobody else to ask, and u tells the truth. With height h it does so once
all neighbours behind it do, whose height is at most h - 1. A message that is lost is repeated. So after as many exchanges
as the tree's longest path has links, and one more, every node knows the truth, and every entry of RS is right. The layers
below need nothing of this, so there is no circle.

A publication that nobody acknowledged comes back, and goes to the next best neighbour: one that is ahead, but not as far.
Each attempt covers less of the ring, so attempts end. No subscriber is passed: the next one lies beyond all of them.

Weaknesses: upkeep takes more messages than on a tree alone. While the ring is being numbered anew, a publication can
miss subscribers or arrive twice.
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
    Period,
    Position,
    ProtocolSpec,
    Slot,
    Table,
    with_defaults,
)
from engine.layers import application, next_subscribers, on_ring, on_tree
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.neighbourhood import slots
from engine.layers.next_subscribers import Pub
from engine.layers.on_ring import closest
from engine.layers.repetition import LONGEST, is_due
from engine.layers.spanning_tree import is_tree
from engine.layers.virtual_ring import RingState, in_open, own


class PubSub(NamedTuple):
    """The routing structure RS, and what it follows from."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    ns: Annotated[Cube[int], "channel", "pos", Position("next subscriber", NONE, NONE)]
    exit: Annotated[Table[int], "pos", Slot("neighbour that the walk enters from this position")]
    steps: Annotated[Cube[int], "slot", "channel", Position("steps to the next subscriber there", NONE, NONE)]
    told: Annotated[Cube[int], "slot", "channel", Position("steps told to this neighbour", NONE, NONE)]
    quiet: Annotated[Table[int], "slot", Int("periods since something new for it", NONE, 2 * LONGEST)]


class Steps(NamedTuple):
    """To a neighbour in the tree, by channel: on my side of our link the next subscriber is so many steps ahead."""

    size: Annotated[int, Int("channels", 0, int(application.CHANNELS.hi))]
    steps: Annotated[Ints, Position("steps", NONE, NONE)]


class Psvr2State(RingState, Protocol):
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


def tell(st: Psvr2State, net: Net, v: int) -> None:
    """Every period: tell each neighbour in the tree its steps, changes at once and the rest ever more rarely."""
    rs, count = st.pubsub, find_exits(st, v)
    for c in range(st.env.channels):
        update_next(st, v, c, count)
    for j in slots(st, v):
        if not is_tree(st, v, j):
            rs.quiet[v][j] = NONE  # it is told at once when it is a neighbour in the tree again
    for k in range(count):
        j, size = rs.exit[v][k], 0
        told = rs.told[v][j]
        for c in range(st.env.channels):
            steps = steps_behind(st, v, c, k, count)
            if steps != told[c]:
                told[c], rs.quiet[v][j] = steps, NONE
            if steps != NONE:
                size = c + 1
        if is_due(rs.quiet[v], j, st.par.repeat):
            net.unicast(v, j, Steps(size, told))


def on_steps(st: Psvr2State, net: Net, v: int, j: int, m: Steps) -> None:
    for c in range(st.env.channels):
        st.pubsub.steps[v][j][c] = m.steps[c] if c < m.size else NONE


def find_exits(st: Psvr2State, v: int) -> int:
    """Fill in `exit`, and count: from v's positions, in order, the walk enters its children, then its parent."""
    exits, parent, size, k = st.pubsub.exit[v], st.tree.parent[v], len(own(st, v)), 0
    if st.ring.length[v] == 0:
        return 0
    for j in slots(st, v):
        if k < size and j != parent and st.ring.below[v][j] > 0:
            exits[k] = j
            k += 1
    if k < size and parent != NONE:
        exits[k] = parent
        k += 1
    return k


def update_next(st: Psvr2State, v: int, c: int, count: int) -> None:
    """RS for a channel: after each position, the next subscriber on any side that the walk enters from there on."""
    pos, length, ns, following = st.ring.pos[v], st.ring.length[v], st.pubsub.ns[v][c], NONE
    for i in range(2 * count):  # backwards, twice around: the first time finds what follows the last position
        k = count - 1 - i % count
        steps = st.pubsub.steps[v][st.pubsub.exit[v][k]][c]
        if steps != NONE:
            following = (pos[k] + 1 + steps) % length
        ns[k] = following
    for k in range(count, len(ns)):
        ns[k] = NONE


def steps_behind(st: Psvr2State, v: int, c: int, k: int, count: int) -> int:
    """For the neighbour that the walk enters from position k: steps on v's side of their link to the next subscriber."""
    if st.pubsub.wants[v] >> c & 1:
        return 0
    pos, length, after = st.ring.pos[v], st.ring.length[v], (k + 1) % count  # the walk comes back to `after`
    ns = st.pubsub.ns[v][c][after]
    if ns == NONE or in_open(ns, pos[k], pos[after], length):  # nobody, or only on the neighbour's own side
        return NONE
    return (ns - pos[after]) % length


# --- Alg. 2: publications


def on_publish(st: Psvr2State, net: Net, v: int, j: int, m: Publish) -> None:
    if st.ring.length[v] > 0 and len(own(st, v)) > 0:
        start = st.ring.pos[v][0]
        route(st, net, v, start, start, m.channel, m.publication, 0)


def on_pub(st: Psvr2State, net: Net, v: int, j: int, m: Pub) -> None:
    if st.pubsub.wants[v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)
    if m.hops < 2 * st.env.n:  # only while the ring is being repaired
        route(st, net, v, m.goal, m.ep, m.channel, m.publication, m.hops)


def route(st: Psvr2State, net: Net, v: int, cur: int, ep: int, c: int, publication: int, hops: int) -> None:
    """handlePub: into every branch that begins between here and the end point and holds a subscriber."""
    pos, length, count = st.ring.pos[v], st.ring.length[v], find_exits(st, v)
    update_next(st, v, c, count)
    for k in range(count):
        p, after, ns = pos[k], pos[(k + 1) % count], st.pubsub.ns[v][c][k]
        if cur == ep or p == cur or in_open(p, cur, ep, length):
            new_ep = after if p == ep or in_open(after, p, ep, length) else ep
            if ns != NONE and in_open(ns, p, new_ep, length):
                j, goal = closest(st, v, p, ns, length)
                if j == NONE:  # the neighbours' positions are not known yet
                    j, goal = st.pubsub.exit[v][k], (p + 1) % length
                net.unicast(v, j, Pub(p, goal, new_ep, c, publication, hops + 1))


def pub_back(st: Psvr2State, net: Net, v: int, j: int, m: Pub) -> None:
    """Nobody acknowledged it: to another neighbour, the next farthest along."""
    length, to, goal = st.ring.length[v], j, m.goal
    while to == j and length > 0:
        to, goal = closest(st, v, m.from_pos, (goal - 1) % length, length)
    if to != NONE and to != j:
        net.unicast(v, to, Pub(m.from_pos, goal, m.ep, m.channel, m.publication, m.hops))


# --- for readers


def table(st: Psvr2State, v: int, c: int, now: float) -> dict[str, Any]:
    """RS(v) for one channel, a row a position, and what it follows from."""
    rs, rows = st.pubsub, []
    for k in own(st, v):
        p, ns, j = st.ring.pos[v][k], rs.ns[v][c][k], rs.exit[v][k]
        told = (NONE, NONE) if j == NONE else (st.hood.peer[v][j], rs.steps[v][j][c])
        rows.append((k, p, (p, ns, *told)))
    columns = (("Position", ""), ("Next", "position"), ("Neighbour", "node"), ("Steps from there", ""))
    note = "The neighbour that follows on the ring tells how far the next subscriber on its side is."
    return {"title": "Next subscriber, by position", "columns": columns, "rows": rows, "note": note}


PUBSUB = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    summary="Neighbours in the tree tell each other how far the next subscriber is. Publications jump towards it.",
    state=PubSub,
    every={tell: "tell_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Steps: on_steps,
        Pub: on_pub,
    },
    back={Pub: pub_back},
    messages=(
        Message(Pub, "PUB", "publication", "A publication on its way.", shown=("from_pos", "goal", "ep")),
        Message(Steps, "STEPS", "subscription", "So many steps to the next subscriber on my side."),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    judge=next_subscribers.JUDGE,
    facts=next_subscribers.facts,
    table=table,
    params=(
        Period(
            "tell_s",
            0.25,
            "Period",
            "How often a node looks whether its neighbours should know something new.",
        ),
    ),
)


PSVR2 = ProtocolSpec(
    name="psvr2",
    title="PSVR 2",
    summary="PSVR that heals in seconds: neighbours tell each other where the next subscriber is.",
    source="Siegemund, Turau: PSVR (SSS 2015), Alg. 2; subscriptions as in docs/psvr2.md",
    layers=(*with_defaults(on_ring.LAYERS, parent="sticky", beacon_s=0.25, number_s=0.25, repeat=16), PUBSUB),
    params=(on_tree.ROOT, on_ring.SHORTCUTS, application.CHANNELS),
    requests=application.REQUESTS,
    stabilises=True,
)

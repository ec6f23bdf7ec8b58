"""Shen's protocol provides publish/subscribe on the spanning tree, with routing tables that neighbours exchange.

Source: slides, "Self-stabilizing Attempt II"; PSVR §2 and §5, on its reference [13]. They give no pseudo-code; this
follows their description. Stabilises: no.

  SUB    Floods the tree, once. Each node notes, per channel, the tree neighbours behind which a subscriber lives.
  PUB    Into the branches noted for its channel, but not back.
  TABLE  "Regular exchange of neighbouring routing tables", the only repair. Each node sends a tree neighbour what its
         table says of either side of their link: `mine` replaces the entry there, `yours` reminds a subscriber of itself.

Weakness, kept on purpose: subscriptions are not renewed ("no renewal of routing tables"). A subscriber's own entry is part
of its table and can be lost like any other. Its neighbours then remind it. If they lose their entries at the same time, no
node can restore the entry, and the subscriber gets no publications any more (PSVR §2: "the concurrent loss of routing
entries").
Deviations: the papers say nothing about the end of a subscription: here it is removed from the node's own entry, and then
from the other tables in turn. A node that is switched on subscribes again to what its applications want. SUBs carry whether
they are on their way down, so that they end while nodes disagree about parents. Nodes also limit what they
forward, so that messages cannot multiply in a corrupted tree (engine.layers.storm_limits).
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Flag,
    Input,
    Int,
    Layer,
    Message,
    Net,
    NodeId,
    Period,
    ProtocolSpec,
    Table,
)
from engine.core.leases import Leaving
from engine.core.profile import Family, Profile
from engine.core.promises import Promise, Promises
from engine.layers import application, branches, on_tree
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.branches import wrong as wrong_branches
from engine.layers.neighbourhood import slots
from engine.layers.on_tree import branch_table, has_child
from engine.layers.spanning_tree import TreeState, from_child, from_parent, is_tree
from engine.layers.storm_limits import (
    FORWARDED_AGAIN,
    HANDLED,
    RECENT_PARAM,
    RELAYED,
    SUBS_DROPPED,
    forget_handled,
    is_copy,
    relays,
    spare_subs_param,
    was_forwarded,
)


class PubSub(NamedTuple):
    """The routing table; sets of channels are bits of a number."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    own: Annotated[Column[int], Int("own entry: channels subscribed to", 0, "channels")]
    behind: Annotated[
        Table[int], "slot", Int("channels with a subscriber behind this neighbour", 0, "channels")
    ]
    awake: Annotated[Column[int], Flag("has made its own entry since it was switched on")]
    handled: Annotated[Table[int], "recent", HANDLED]
    memory_overflows: Annotated[Column[int], FORWARDED_AGAIN]
    relayed: Annotated[Table[int], "1", RELAYED]
    sub_overflows: Annotated[Column[int], SUBS_DROPPED]


class Sub(NamedTuple):
    """Announces a subscriber of these channels. The sender received this SUB from the node `previous`."""

    previous: Annotated[int, NodeId("previous sender")]
    down: Annotated[int, Flag("on its way down")]
    channels: Annotated[int, Int("channels", 0, "channels")]


class Tables(NamedTuple):
    """The channels that, by the sender's table, have subscribers on the sender's and on the receiver's side of a link."""

    mine: Annotated[int, Int("channels on the sender's side", 0, "channels")]
    yours: Annotated[int, Int("channels on the receiver's side", 0, "channels")]


class Pub(NamedTuple):
    """A publication, with its hop count."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, 0)]


class ShenState(TreeState, Protocol):
    """The complete state, as rules see it."""

    @property
    def pubsub(self) -> PubSub: ...


# --- subscriptions


def on_subscribe(st: ShenState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.pubsub.wants[v] |= 1 << m.channel
    st.pubsub.own[v] |= 1 << m.channel
    net.broadcast(v, Sub(NONE, 0, 1 << m.channel))


def on_unsubscribe(st: ShenState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.pubsub.wants[v] &= ~(1 << m.channel)
    st.pubsub.own[v] &= ~(1 << m.channel)


def on_sub(st: ShenState, net: Net, v: int, j: int, m: Sub) -> None:
    """Record that a subscriber is behind the sender, and forward the SUB if v has children."""
    above = from_parent(st, v, j)
    # A SUB is a broadcast. Ignore the echo of v's own SUB, and accept a child's SUB only while it is on its way up.
    if m.previous == v or not (above or (m.down == 0 and from_child(st, v, j))):
        return
    st.pubsub.behind[v][j] |= m.channels
    if has_child(st, v) and relays(st, v, st.par.exchange_s):
        net.broadcast(v, Sub(st.hood.peer[v][j], 1 if above else 0, m.channels))


# --- the exchange of tables


def exchange(st: ShenState, net: Net, v: int) -> None:
    """Every period: send each tree neighbour a TABLE, and clear the entries of the neighbours outside the tree."""
    table, behind = st.pubsub, st.pubsub.behind[v]
    # Reset the per-period records of forwarded PUBs and SUBs, which limit message storms.
    forget_handled(table.handled[v])
    table.relayed[v][0] = 0
    # `own` is the table's entry for v itself. It is copied from the application's channels only once after power-on,
    # and never keeps a channel that the application does not want.
    if table.awake[v] == 0:
        table.awake[v], table.own[v] = 1, table.wants[v]
    table.own[v] &= table.wants[v]
    for j in slots(st, v):
        if not is_tree(st, v, j):
            behind[j] = 0
    # Each neighbour gets two bit masks of channels: those of all entries except its own, and those of its own entry.
    once, twice = held(st, v)
    for j in slots(st, v):
        if is_tree(st, v, j):
            net.unicast(v, j, Tables(twice | once & ~behind[j], behind[j]))


def held(st: ShenState, v: int) -> tuple[int, int]:
    """Return `once` and `twice`: the channels that are in at least one entry of v's table, and in at least two entries.

    The channels of all entries except an entry e are then `twice | once & ~e`.
    """
    once, twice = st.pubsub.own[v], 0
    for j in slots(st, v):
        twice |= once & st.pubsub.behind[v][j]
        once |= st.pubsub.behind[v][j]
    return once, twice


def on_tables(st: ShenState, net: Net, v: int, j: int, m: Tables) -> None:
    """Adopt a tree neighbour's entry, and restore v's own entry from it. Remind the neighbour of dropped channels."""
    if not is_tree(st, v, j):
        return
    table, behind = st.pubsub, st.pubsub.behind[v]
    # All values are bit masks of channels: `m.mine` for the sender's side of the link, and `m.yours` for v's side.
    table.own[v] |= m.yours & table.wants[v]
    noted = behind[j]
    behind[j] = m.mine
    if noted & ~m.mine:  # the neighbour has lost or ended a subscription; only it knows which
        once, twice = held(st, v)
        # The first mask has the channels of all entries except the neighbour's. The second is its former entry.
        net.unicast(v, j, Tables(twice | once & ~m.mine, noted))


# --- publications


def on_publish(st: ShenState, net: Net, v: int, j: int, m: Publish) -> None:
    spread(st, net, v, NONE, m.channel, m.publication, 0)


def on_pub(st: ShenState, net: Net, v: int, j: int, m: Pub) -> None:
    if is_tree(st, v, j):
        # While parents form a cycle, a publication can arrive twice.
        repeated = was_forwarded(st.pubsub, v, m.publication)
        if st.pubsub.wants[v] >> m.channel & 1 and not is_copy(repeated, m.publication):
            net.deliver(v, m.channel, m.publication)
        if m.hops < st.env.n and not repeated:
            spread(st, net, v, j, m.channel, m.publication, m.hops)


def spread(st: ShenState, net: Net, v: int, back: int, c: int, publication: int, hops: int) -> None:
    """Send a publication into each branch of the tree that has a subscriber of channel c, except slot `back`."""
    for j in slots(st, v):
        if j != back and st.pubsub.behind[v][j] >> c & 1 and is_tree(st, v, j):
            net.unicast(v, j, Pub(c, publication, hops + 1))


# --- the judge and the inspector


def wrong(st: ShenState, truth: Any, v: int) -> int:
    """Count the incorrect entries in v's table: its own entry, and the entries of its tree neighbours."""
    return (st.pubsub.own[v] != st.pubsub.wants[v]) + wrong_branches(st, truth, v)


def facts(st: ShenState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    branches = [j for j in slots(st, v) if is_tree(st, v, j)]
    used = sum(st.pubsub.behind[v][j] != 0 for j in branches)
    lost = st.pubsub.wants[v] & ~st.pubsub.own[v]
    own = "lost" if lost else "subscribed" if st.pubsub.own[v] else "none"
    return [
        ("Branches in use", f"{used} of {len(branches)}", "tree neighbours with a subscriber behind them"),
        (
            "Own entry",
            own,
            "what the table says of this node itself; lost if less than its applications want",
        ),
    ]


def table(st: ShenState, v: int, c: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of v's branches for channel c, with one row for each tree neighbour."""
    return branch_table(st, v, c, st.pubsub.behind[v], "Not renewed: neighbours repair each other's tables.")


PUBSUB = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    step="Update the routes",
    summary="Each node stores which tree neighbours lead to subscribers. Neighbours repair each "
    "other's tables, but cannot restore an entry that several nodes lose at once.",
    state=PubSub,
    every={exchange: "exchange_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Sub: on_sub,
        Tables: on_tables,
        Pub: on_pub,
    },
    messages=(
        Message(Pub, "PUB", "publication", "A publication on its way down a branch.", shown=("hops",)),
        Message(Sub, "SUB", "subscription", "A subscription floods the tree.", over="tree"),
        Message(
            Tables, "TABLE", "structure", "What the sender's routing table holds for both sides of the link."
        ),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    judge=replace(branches.JUDGE, at_node=wrong),
    facts=facts,
    table=table,
    leaving=Leaving(on_unsubscribe, is_silent=False, text="Its next TABLE tells its neighbours in the tree."),
    params=(
        Period(
            "exchange_s",
            2.0,
            "Exchange period",
            "How often tree neighbours exchange their routing tables.",
            600.0,
            phrase="tables every",
            renews=True,
        ),
        RECENT_PARAM,
        spare_subs_param("exchange_s"),
    ),
)


SHEN = ProtocolSpec(
    name="shen",
    title="Shen",
    summary="Publish/subscribe on the spanning tree. It needs few messages, but entries that "
    "several nodes lose at once stay lost.",
    source="Z. Shen: Techniques for building a scalable and reliable distributed content-based "
    "publish/subscribe system (2007)",
    layers=(*on_tree.LAYERS, PUBSUB),
    params=(on_tree.ROOT, application.CHANNELS),
    requests=application.REQUESTS,
    stabilises=False,
    promises=Promises(
        {
            Promise.CORRUPTION: "Subscriptions are not renewed, so entries lost at the same time stay lost (PSVR §2)."
        },
        settle_s=90.0,
        subscribe_s=1.0,
    ),
    profile=Profile(
        full_name="Shen's routing tables on a tree",
        family=Family.TREES,
        how="A subscription floods the spanning tree once, and each node notes the branch that "
        "it came from. Publications go only into the branches that are noted. Neighbours "
        "exchange their tables regularly, which restores an entry that one of them has lost, "
        "but not an entry that both have lost.",
        assumes=(on_tree.ASSUMES_ROOT,),
    ),
)

"""In T_S, publications travel over a single spanning tree, and only into branches with subscribers.

Source: PSVR §5 (T_S). Stabilises: yes, above a stable tree. The paper says what T_S costs, not how nodes know the branches.
Here each node sends every tree neighbour, every period, the channels that are wanted on its side of that link. This depends
only on links farther away, and a tree has no cycles: after as many periods as its longest path has hops, all tables are
correct, whatever they held. They are soft state: a node keeps only the latest message of each tree neighbour, and forgets
it when the link leaves the tree.

A publication takes as many messages as the smallest subtree with the publisher and all subscribers has links.
Weakness, kept on purpose: all publishers share one tree, so the route between two neighbours can lead through the root.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import NONE, Column, Input, Int, Layer, Message, Net, Period, ProtocolSpec, Table
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.layers import application, branches, on_tree
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.neighbourhood import slots
from engine.layers.on_tree import branch_table
from engine.layers.spanning_tree import TreeState, is_tree
from engine.layers.storm_limits import (
    FORWARDED_AGAIN,
    HANDLED,
    RECENT_PARAM,
    forget_handled,
    is_copy,
    was_forwarded,
)


class Branches(NamedTuple):
    """A node's own subscriptions and, for each tree neighbour, the channels with subscribers behind it, as bits."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    behind: Annotated[Table[int], "slot", Int("channels wanted behind it", 0, "channels")]
    handled: Annotated[Table[int], "recent", HANDLED]
    memory_overflows: Annotated[Column[int], FORWARDED_AGAIN]


class Wanted(NamedTuple):
    """Tells a tree neighbour the channels that have subscribers on the sender's side of their link."""

    channels: Annotated[int, Int("channels", 0, "channels")]


class Pub(NamedTuple):
    """A publication, with its hop count."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, "n")]


class SingleTreeState(TreeState, Protocol):
    """The complete state, as rules see it."""

    @property
    def pubsub(self) -> Branches: ...


# --- subscribing


def on_subscribe(st: SingleTreeState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.pubsub.wants[v] |= 1 << m.channel
    tell(st, net, v)


def on_unsubscribe(st: SingleTreeState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.pubsub.wants[v] &= ~(1 << m.channel)
    tell(st, net, v)


def tell(st: SingleTreeState, net: Net, v: int) -> None:
    """Send each tree neighbour the channels wanted on v's side of their link: every period, and after each change."""
    # These are bit masks of channels. `wanted` collects the channels of v and of all its branches, and `twice` those that
    # occur in at least two of them, and so are still wanted when any one branch is left out.
    behind, wanted, twice = st.pubsub.behind[v], st.pubsub.wants[v], 0
    forget_handled(st.pubsub.handled[v])
    for j in slots(st, v):
        if is_tree(st, v, j):
            twice |= wanted & behind[j]
            wanted |= behind[j]
        else:
            behind[j] = 0
    for j in slots(st, v):
        if is_tree(st, v, j):
            net.unicast(
                v, j, Wanted(twice | (wanted & ~behind[j]))
            )  # the channels wanted by v or behind another slot


def on_wanted(st: SingleTreeState, net: Net, v: int, j: int, m: Wanted) -> None:
    if is_tree(st, v, j):
        st.pubsub.behind[v][j] = m.channels


# --- publications


def on_publish(st: SingleTreeState, net: Net, v: int, j: int, m: Publish) -> None:
    forward(st, net, v, NONE, m.channel, m.publication, 1)


def on_pub(st: SingleTreeState, net: Net, v: int, j: int, m: Pub) -> None:
    """Deliver a tree neighbour's publication if v subscribes, and forward it, unless v has seen it before."""
    if not is_tree(st, v, j):
        return  # the tree is being repaired: nodes disagree about it
    repeated = was_forwarded(st.pubsub, v, m.publication)
    if st.pubsub.wants[v] >> m.channel & 1 and not is_copy(repeated, m.publication):
        net.deliver(v, m.channel, m.publication)
    if m.hops < st.env.n and not repeated:
        forward(st, net, v, j, m.channel, m.publication, m.hops + 1)


def forward(st: SingleTreeState, net: Net, v: int, back: int, c: int, publication: int, hops: int) -> None:
    """Send a publication into each branch of the tree that has a subscriber of channel c, except slot `back`."""
    for j in slots(st, v):
        if j != back and is_tree(st, v, j) and st.pubsub.behind[v][j] >> c & 1:
            net.unicast(v, j, Pub(c, publication, hops))


# --- the inspector


def facts(st: SingleTreeState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    used = [j for j in slots(st, v) if is_tree(st, v, j) and st.pubsub.behind[v][j]]
    shown = [f"{name(st.hood.peer[v][j])} ({st.pubsub.behind[v][j].bit_count()})" for j in used]
    note = "in brackets: how many channels are wanted behind this tree neighbour"
    return [("Subscribers behind", ", ".join(shown) or "nobody", note)]


def table(st: SingleTreeState, v: int, c: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of v's branches for channel c, with one row for each tree neighbour."""
    return branch_table(st, v, c, st.pubsub.behind[v], "Sent again every period.")


BRANCHES = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    step="Update the routes",
    summary="Each node stores which channels are wanted behind each tree neighbour. Publications follow these branches.",
    state=Branches,
    every={tell: "tell_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Wanted: on_wanted,
        Pub: on_pub,
    },
    messages=(
        Message(Pub, "PUB", "publication", "A publication on its way over the tree.", shown=("hops",)),
        Message(
            Wanted, "WANTED", "subscription", "The channels that are wanted on the sender's side of the link."
        ),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    judge=branches.JUDGE,
    facts=facts,
    table=table,
    params=(
        Period(
            "tell_s",
            1.0,
            "Table period",
            "How often a node sends its tree neighbours the channels that are wanted.",
            600.0,
            phrase="reports every",
            renews=True,
        ),
        RECENT_PARAM,
    ),
)


SINGLE_TREE = ProtocolSpec(
    name="single-tree",
    title="Single tree (T_S)",
    summary="Publications use one spanning tree, pruned to the subscribers.",
    source="Siegemund, Turau: PSVR (SSS 2016), long version, §5: T_S",
    layers=(*on_tree.LAYERS, BRANCHES),
    params=(on_tree.ROOT, application.CHANNELS),
    requests=application.REQUESTS,
    stabilises=True,
    promises=Promises(settle_s=70.0, subscribe_s=25.0),
    profile=Profile(
        full_name="One spanning tree for all (T_S)",
        family=Family.TREES,
        how="All nodes share one spanning tree. Each node periodically tells its tree neighbours "
        "which channels are wanted on its side. A publication goes only into branches with "
        "subscribers, and never uses a link outside the tree.",
        assumes=(on_tree.ASSUMES_ROOT,),
    ),
)

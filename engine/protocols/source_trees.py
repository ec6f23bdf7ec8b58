"""In T_D, every publisher has its own breadth-first tree, which is pruned to the subscribers.

Source: PSVR §5 (T_D). Stabilises: yes. The paper says what T_D costs, not how nodes know the trees. Here they grow by
distance vectors and are pruned by what children want. Any node may publish at any time, so every node is a source:

- grow: each node sends its distance to every source (DIST). The parent towards a source is the first neighbour, in node
  order, that is closest to it. Distances that a fault made too small, or to a source that is gone, rise with every period
  and are discarded at n, so after O(n) periods all distances are correct, as with any distance vector.
- prune: each node sends for every source its parent and the channels that it, or a child in that source's tree, wants
  (WANTED). Parents forward only to children that want something. Once the trees are correct, this state becomes correct
  from the leaves up.

All of this is soft state, which is sent again every period. A publication takes as many messages as the publisher's own
tree, cut down to the subscribers, has links. Weakness, kept on purpose: the memory of a node and the messages of every
period grow with the number of nodes, 2·n numbers per frame, which no sensor radio would carry beyond a few dozen nodes.
"""

from collections.abc import Callable, Iterator
from functools import reduce
from operator import ne, or_
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Cube,
    Input,
    Int,
    Ints,
    Judge,
    Layer,
    Message,
    Net,
    Period,
    ProtocolSpec,
    Slot,
    Table,
)
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.layers import application
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.layers.neighbourhood import NEIGHBOURHOOD, HoodState, slots, up
from engine.layers.truth import Truth

NODES = 20  # bits for a node in an entry of WANTED
ENTRY = (1 << 32 + NODES) - 1


class Sources(NamedTuple):
    """For each source: a node's distance and parent in that source's tree, and the channels that its children want."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    dist: Annotated[Table[int], "node", Int("distance to the source", NONE, "node", NONE, "hops")]
    parent: Annotated[Table[int], "node", Slot("parent towards the source")]
    behind: Annotated[Cube[int], "slot", "node", Int("channels wanted by this child", 0, "channels")]
    told: Annotated[Table[int], "node", Int("channels and parent last told", 0, ENTRY)]


class Dist(NamedTuple):
    """The sender's distance to every source, or NONE if it knows no route."""

    size: Annotated[int, Int("sources", 0, "n")]
    dist: Annotated[Ints, Int("distance", NONE, "node")]


class Wanted(NamedTuple):
    """For every source: the channels wanted in the sender's subtree, and its parent (node + 1, in the low NODES bits)."""

    size: Annotated[int, Int("sources", 0, "n")]
    told: Annotated[Ints, Int("channels and parent", 0, ENTRY)]


class Pub(NamedTuple):
    """A publication, with its source and its hop count."""

    source: Annotated[int, Int("source", 0, "node")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, "n")]


class SourceTreesState(HoodState, Protocol):
    """The complete state, as rules see it."""

    @property
    def pubsub(self) -> Sources: ...


# --- grow


def grow(st: SourceTreesState, net: Net, v: int) -> None:
    """Every period: forget the distance to each source whose parent is lost, and broadcast all distances."""
    dist, parent = st.pubsub.dist[v], st.pubsub.parent[v]
    for s in range(st.env.n):
        if s == v:
            dist[s], parent[s] = 0, NONE
        elif not up(st, v, parent[s]):
            dist[s], parent[s] = NONE, NONE
    net.broadcast(v, Dist(st.env.n, dist))


def on_dist(st: SourceTreesState, net: Net, v: int, j: int, m: Dist) -> None:
    """Take the sender as the parent towards each source to which it offers the shortest route (distance vector)."""
    dist, parent, n = st.pubsub.dist[v], st.pubsub.parent[v], st.env.n
    for s in range(min(m.size, n)):
        d = m.dist[s] + 1  # the distance through the sender; 0 if it knows no route
        if s == v:
            continue
        # The sender has no route, or a distance of n or more, which no real path has. If it is the parent, drop it.
        if d == 0 or d >= n:
            if parent[s] == j:
                dist[s], parent[s] = NONE, NONE
        elif parent[s] == j or parent[s] == NONE or d < dist[s] or (d == dist[s] and j < parent[s]):
            # The current parent is always believed. Another neighbour needs a shorter route, or a tie and a lower slot.
            dist[s], parent[s] = d, j


# --- prune


def on_subscribe(st: SourceTreesState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.pubsub.wants[v] |= 1 << m.channel
    prune(st, net, v)


def on_unsubscribe(st: SourceTreesState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.pubsub.wants[v] &= ~(1 << m.channel)
    prune(st, net, v)


def prune(st: SourceTreesState, net: Net, v: int) -> None:
    """Broadcast, for each source, v's parent and the channels wanted in v's subtree: every period, and after a change."""
    # `told[s]` first collects the bit mask of the channels that v and its children want in the tree of source s.
    parent, told, n = st.pubsub.parent[v], st.pubsub.told[v], st.env.n
    for s in range(n):
        told[s] = st.pubsub.wants[v]
    for j in slots(st, v):
        if up(st, v, j):
            behind = st.pubsub.behind[v][j]
            for s in range(n):
                if parent[s] != j:
                    told[s] |= behind[s]
    for s in range(n):
        # Pack the entry: the channels in the high bits, and the parent's number + 1 (0 for none) in the low NODES bits.
        above = st.hood.peer[v][parent[s]] + 1 if up(st, v, parent[s]) else 0
        told[s] = told[s] << NODES | above
    net.broadcast(v, Wanted(n, told))


def on_wanted(st: SourceTreesState, net: Net, v: int, j: int, m: Wanted) -> None:
    """Store the channels that the sender wants, for each source in whose tree it is a child of v."""
    behind, known = st.pubsub.behind[v][j], (1 << st.env.channels) - 1
    for s in range(min(m.size, st.env.n)):
        # An entry has the sender's parent + 1 in its low NODES bits, and the bit mask of its channels above them.
        is_child = m.told[s] & ((1 << NODES) - 1) == v + 1
        behind[s] = m.told[s] >> NODES & known if is_child else 0


# --- publications


def on_publish(st: SourceTreesState, net: Net, v: int, j: int, m: Publish) -> None:
    forward(st, net, v, v, m.channel, m.publication, 1)


def on_pub(st: SourceTreesState, net: Net, v: int, j: int, m: Pub) -> None:
    if m.source == v or st.pubsub.parent[v][m.source] != j:
        return  # the tree is being repaired: the PUB did not come from the parent
    if st.pubsub.wants[v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)
    if m.hops < st.env.n:
        forward(st, net, v, m.source, m.channel, m.publication, m.hops + 1)


def forward(st: SourceTreesState, net: Net, v: int, source: int, c: int, publication: int, hops: int) -> None:
    """Send a publication to each child in the source's tree whose subtree has a subscriber of channel c."""
    parent = st.pubsub.parent[v]
    for j in slots(st, v):
        if up(st, v, j) and j != parent[source] and st.pubsub.behind[v][j][source] >> c & 1:
            net.unicast(v, j, Pub(source, c, publication, hops))


# --- the judge and the inspector


def judge(st: SourceTreesState, truth: Any, wrong: list[int]) -> None:
    """Add each node's incorrect distances, parents and entries about its neighbours in use to `wrong`."""
    right: Trees = truth.pubsub
    right.follow(st.pubsub.wants)
    for actual, true in ((st.pubsub.dist, right.dist), (st.pubsub.parent, right.parent)):
        for v, row in enumerate(actual):
            if row != true[v]:
                wrong[v] += sum(map(ne, row, true[v]))
    # For each neighbour, `row` has the stored channels by source, and `wanted` has the correct non-zero entries.
    for v, rows in enumerate(st.pubsub.behind):
        for in_use, row, wanted in zip(truth.up[v], rows, right.behind[v], strict=True):
            if in_use:
                found = list(map(row.__getitem__, wanted))
                wrong[v] += sum(map(ne, found, wanted.values())) if found != list(wanted.values()) else 0
                # All other entries should be 0.
                wrong[v] += len(row) - row.count(0) - (len(found) - found.count(0))


class Trees:
    """The ground truth for `dist`, `parent` and `behind`. Of `behind`, it stores only the non-zero entries, by source.

    All trees are computed together, hop by hop. A set of sources is an integer with one bit for each source.
    """

    def __init__(self, truth: Truth) -> None:
        """Compute every node's distance and parent in the tree of every source, by one joint breadth-first search."""
        n, self.peer, self.back = len(truth.up), truth.peer, truth.back
        self.wants = [0] * n
        self.behind: list[list[dict[int, int]]] = [[{} for _ in row] for row in self.peer]
        self.dist, self.parent = ([[NONE] * n for _ in range(n)] for _ in range(2))
        # For each node v: `near` has the (slot, neighbour) of its working links, `missing` the sources that have not yet
        # reached v, and `reached` the sources that reached v at the latest hop. Sets of sources are bit masks.
        near = [[(j, w) for j, w in enumerate(row) if truth.up[v][j]] for v, row in enumerate(self.peer)]
        missing = [(1 << n) - 1 ^ 1 << v for v in range(n)]
        reached, hops = [1 << v for v in range(n)], 0
        for v in range(n):
            self.dist[v][v] = 0
        while any(reached):
            hops += 1
            last, reached = reached, [0] * n
            for v in range(n):
                left, dist, parent = missing[v], self.dist[v], self.parent[v]
                for j, w in near[v]:
                    if not left:
                        break
                    # The sources that reached neighbour w one hop earlier, and that v still lacks, reach v through w.
                    if found := last[w] & left:
                        left ^= found
                        for s in members(found):
                            dist[s], parent[s] = hops, j
                reached[v], missing[v] = missing[v] ^ left, left

    def follow(self, wants: list[int]) -> None:
        """Bring `behind` up to date with these subscriptions."""
        for v, (old, new) in enumerate(zip(self.wants, wants, strict=True)):
            if old != new:
                self.wants[v] = new
                self._report(v, new, fewer=old & ~new != 0)

    def _report(self, changed: int, wants: int, fewer: bool) -> None:
        """Update `behind` in every tree, upwards from the node whose subscriptions have changed, until nothing changes.

        `wants` is the bit mask of that node's channels, and `fewer` says whether it has given up a channel.
        """
        for s in range(len(self.wants)):
            v = changed
            while (j := self.parent[v][s]) != NONE:
                # w is v's parent in the tree of source s, and `row` is w's entry for v: the channels wanted in v's subtree.
                w = self.peer[v][j]
                row = self.behind[w][self.back[v][j]]
                before = row.get(s, 0)
                below = before | wants
                # Another node of the subtree may still want a dropped channel, so recompute from v and its children.
                if fewer:
                    below = reduce(or_, (x.get(s, 0) for x in self.behind[v]), self.wants[v])
                if below == before:
                    break
                if below:
                    row[s] = below
                else:
                    del row[s]
                v = w


def members(found: int) -> Iterator[int]:
    """Yield the indices of the bits that are set, the lowest first."""
    while found:
        lowest = found & -found
        yield lowest.bit_length() - 1
        found ^= lowest


def facts(st: SourceTreesState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    known = [s for s in range(st.env.n) if st.pubsub.dist[v][s] > 0]
    farthest = max((st.pubsub.dist[v][s] for s in known), default=0)
    serving = sum(any(st.pubsub.behind[v][j][s] for j in slots(st, v)) for s in range(st.env.n))
    return [
        (
            "Sources known",
            f"{len(known)}, up to {farthest} hops away",
            "other nodes, each the root of a tree",
        ),
        ("Trees forwarded", str(serving), "sources whose publications a node in the subtree wants"),
    ]


def table(st: SourceTreesState, v: int, c: int, now: float) -> dict[str, Any]:
    """Return the inspector's table for channel c: for each neighbour in use, the number of sources that it wants from v."""
    rows = []
    for j in slots(st, v):
        if up(st, v, j):
            w, behind = st.hood.peer[v][j], st.pubsub.behind[v][j]
            rows.append((j, w, (w, sum(behind[s] >> c & 1 for s in range(st.env.n)))))
    columns = (("Neighbour", "node"), ("Sources it wants by me", ""))
    note = (
        "The number of sources in whose tree this neighbour is a child of the node and has "
        "subscribers in its subtree."
    )
    return {"title": "Children in the trees of all sources", "columns": columns, "rows": rows, "note": note}


TREES = Layer(
    name="pubsub",
    key="pubsub",
    title="Pub/sub",
    step="Repair the source trees",
    summary="Nodes build a tree for each source, and tell their parents in it which channels they want.",
    state=Sources,
    every={grow: "grow_s", prune: "prune_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Dist: on_dist,
        Wanted: on_wanted,
        Pub: on_pub,
    },
    messages=(
        Message(
            Pub,
            "PUB",
            "publication",
            "A publication on its way down its source's tree.",
            shown=("source", "hops"),
        ),
        Message(
            Wanted,
            "WANTED",
            "subscription",
            "For every source: the sender's parent, and the channels that its subtree wants.",
        ),
        Message(Dist, "DIST", "structure", "The sender's distance to every source."),
    ),
    overlays={"subscriptions": {"wants": "wants"}},
    facts=facts,
    table=table,
    judge=Judge(everywhere=judge, truth=Trees),
    params=(
        Period(
            "grow_s",
            1.0,
            "Distance period",
            "How often a node sends its distance to every source.",
            phrase="distances every",
        ),
        Period(
            "prune_s",
            1.0,
            "Pruning period",
            "How often a node sends its parents the channels that are wanted.",
            600.0,
            phrase="pruning every",
            renews=True,
        ),
    ),
)


SOURCE_TREES = ProtocolSpec(
    name="source-trees",
    title="Source trees (T_D)",
    summary="Publications use a breadth-first tree for each publisher, pruned to the subscribers.",
    source="Siegemund, Turau: PSVR (SSS 2016), long version, §5: T_D",
    layers=(NEIGHBOURHOOD, TREES),
    params=(application.CHANNELS,),
    requests=application.REQUESTS,
    stabilises=True,
    promises=Promises(settle_s=50.0, subscribe_s=25.0),
    profile=Profile(
        full_name="A tree for each publisher (T_D)",
        family=Family.TREES,
        how="Each node periodically tells its neighbours its distance to every other node, which "
        "gives each publisher a tree of shortest paths. Children tell their parents which "
        "channels are wanted below them. A publication goes down its publisher's tree, only "
        "into branches with subscribers.",
        assumes=("Nodes know how many nodes there are, and a message has room for two numbers per node.",),
    ),
)

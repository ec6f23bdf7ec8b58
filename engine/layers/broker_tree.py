"""This layer builds a tree of brokers under an elected leader. Clients attach to a broker that they hear.

Source: MFT §4, which leaves the rules open. Here the smallest broker of a partition leads. It begins a round every period,
and each broker forwards each round once. A broker takes the neighbour from which it first hears a round as its parent. It
keeps its parent while it hears that parent, unless the parent is over one hop farther from the leader than that neighbour:
without this bound, parents might form a cycle. A broker that hears no round for `silence_s` becomes a leader, until it
hears of a smaller leader. Clients only listen, and keep a broker as long as they hear it.

Stabilises: yes. Wrong leaders, rounds and parents last until `silence_s` has passed.

Clients forward nothing, so the judges report wrong variables if the only path to a subscriber leads through a client.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    ALL_NODES,
    NONE,
    Column,
    Flag,
    Hops,
    Input,
    Int,
    Judge,
    Layer,
    Message,
    Net,
    NodeId,
    Param,
    Period,
    Role,
    Seconds,
    Slot,
    Table,
)
from engine.core.errors import ScenarioError
from engine.layers.chains import end_of
from engine.layers.shown import with_neighbours
from engine.layers.stack_state import StackState

ROUNDS = 1 << 28
NEVER = -1000.0
ASSUMES_BROKERS = "Each node is told whether it is a broker or a client. By default all routers are brokers."


class Overlay(NamedTuple):
    """What a node knows of the tree."""

    peer: Annotated[Table[int], "slot", Input("neighbour", 0, "node")]
    brokers: Annotated[Column[int], Input("broker")]
    leader: Annotated[Column[int], NodeId("Leader")]
    round: Annotated[Column[int], Int("Latest round", 0, ROUNDS - 1)]
    round_s: Annotated[Column[float], Seconds("Latest round heard", start=NEVER)]
    hops: Annotated[Column[int], Hops("Hops to the leader")]
    parent: Annotated[Column[int], Slot("Parent")]
    heard: Annotated[Table[float], "slot", Seconds("Broker last heard", start=NEVER)]
    its_leader: Annotated[Table[int], "slot", NodeId("Its leader")]
    distance: Annotated[Table[int], "slot", Hops("Its hops to the leader")]
    child: Annotated[Table[int], "slot", Flag("It has this node as its parent")]


class Heartbeat(NamedTuple):
    """Announces that the leader is alive, with its round and the sender's position in the tree."""

    leader: Annotated[int, NodeId("leader")]
    round: Annotated[int, Int("round", 0, ROUNDS - 1)]
    hops: Annotated[int, Hops("hops to the leader")]
    parent: Annotated[int, NodeId("parent")]


class NewParent(NamedTuple):
    """To the layer above: the node's parent has changed."""

    before: Annotated[int, Slot("previous parent")]


class OverlayState(StackState, Protocol):
    """A protocol's state with this layer."""

    @property
    def overlay(self) -> Overlay: ...


def is_broker(st: OverlayState, v: int) -> bool:
    return st.overlay.brokers[v] == 1


def in_tree(st: OverlayState, v: int, j: int) -> bool:
    """Whether the tree has a link from broker v to the broker at slot j."""
    return j != NONE and (j == st.overlay.parent[v] or st.overlay.child[v][j] == 1)


def is_recent(st: OverlayState, net: Net, t: float) -> bool:
    """Whether time t lies within the last `silence_s` seconds."""
    return 0.0 <= net.now() - t <= float(st.par.silence_s)


def pulse(st: OverlayState, net: Net, v: int) -> None:
    """Every heartbeat period: drop the children that have fallen silent and, at a client, a silent broker.

    The leader broadcasts a heartbeat with a new round number. A broker that hears no new rounds becomes a leader too.
    """
    o = st.overlay
    for j in range(len(o.peer[v])):
        if not is_recent(st, net, o.heard[v][j]):
            o.child[v][j] = 0
    if not is_broker(st, v):
        if o.parent[v] != NONE and not is_recent(st, net, o.heard[v][o.parent[v]]):
            follow(st, net, v, NONE)
    elif o.leader[v] == v or not is_recent(st, net, o.round_s[v]):
        o.leader[v], o.hops[v], o.round[v] = v, 0, (o.round[v] + 1) % ROUNDS
        follow(st, net, v, NONE)
        net.broadcast(v, Heartbeat(v, o.round[v], 0, NONE))


def follow(st: OverlayState, net: Net, v: int, j: int) -> None:
    """Make the broker at slot j the parent of v, and notify the layer above if that is a change."""
    before = st.overlay.parent[v]
    if j != before:
        st.overlay.parent[v] = j
        net.after(v, 0.0, NewParent(before))


def on_heartbeat(st: OverlayState, net: Net, v: int, j: int, m: Heartbeat) -> None:
    """Record the sender's state, and choose the parent. A broker also forwards each new round of the smallest leader."""
    o = st.overlay
    o.heard[v][j], o.child[v][j] = net.now(), 1 if m.parent == v else 0
    o.its_leader[v][j], o.distance[v][j] = m.leader, m.hops
    parent = o.parent[v]
    keeps = parent != NONE and is_recent(st, net, o.heard[v][parent])
    # A client keeps its broker as long as it hears that broker, and forwards nothing.
    if not is_broker(st, v):
        if not keeps:
            follow(st, net, v, j)
        if o.parent[v] == j:
            o.leader[v], o.hops[v] = m.leader, min(m.hops + 1, st.env.n)
        return
    # `known` is the smallest leader that v knows, which may be v itself. Ignore a heartbeat that names no leader, v or a
    # larger leader, and a heartbeat from a child of v.
    known = o.leader[v] if 0 <= o.leader[v] < v else v
    if m.leader == NONE or m.leader == v or m.leader > known or m.parent == v:
        return
    # Each round is forwarded only once.
    if m.leader == o.leader[v] and m.round <= o.round[v]:
        return
    # The parent stays if it is still heard, has this leader, is not v's child, and is at most one hop farther from the
    # leader than the sender. Without the last bound, parents might form a cycle.
    keeps = keeps and o.its_leader[v][parent] == m.leader and o.child[v][parent] == 0
    if not keeps or o.distance[v][parent] > m.hops + 1:
        follow(st, net, v, j)
    o.leader[v], o.round[v], o.round_s[v] = m.leader, m.round, net.now()
    o.hops[v] = min(o.distance[v][o.parent[v]] + 1, st.env.n)
    net.broadcast(v, Heartbeat(m.leader, m.round, o.hops[v], o.peer[v][o.parent[v]]))


# --- the judge and the inspector


class Leaders(NamedTuple):
    """The correct leader of each broker: the smallest broker that it can reach through other brokers."""

    leader: Annotated[Column[int], NodeId("leader")]


def find_leaders(st: OverlayState, truth: Any) -> bool:
    """Fill in the ground truth `truth.overlay.leader` where it is missing, and return whether anything was missing.

    A broker's correct leader is the smallest broker that it can reach through other brokers. A depth-first search from
    each such broker `top` labels them, with `waiting` as its stack.
    """
    leader, waiting, brokers, found = truth.overlay.leader, truth.spare, st.overlay.brokers, False
    for top in range(st.env.n):
        if brokers[top] == 1 and truth.alive[top] and leader[top] == NONE:
            leader[top], waiting[0], size, found = top, top, 1, True
            while size > 0:
                size -= 1
                w = waiting[size]
                for j in range(len(truth.peer[w])):
                    x = truth.peer[w][j]
                    if truth.up[w][j] == 1 and brokers[x] == 1 and leader[x] == NONE:
                        leader[x], waiting[size] = top, x
                        size += 1
    return found


def broker_of(st: OverlayState, truth: Any, x: int) -> int:
    """Return the broker that node x is attached to over a working link, x itself if it is a broker, or else NONE."""
    if st.overlay.brokers[x] == 1:
        return x
    j = st.overlay.parent[x]
    if j == NONE or truth.up[x][j] == 0 or st.overlay.brokers[truth.peer[x][j]] == 0:
        return NONE
    return int(truth.peer[x][j])


def judge(st: OverlayState, truth: Any, wrong: Any) -> None:
    """Add to `wrong[x]` the errors of each broker x: a wrong leader, parents that miss the leader, and wrong child flags.

    A client is wrong if it has no broker although a broker is in range.
    """
    # `above[x]` becomes x's parent if the link to it works, or else x, so that `end_of` finds the top of x's tree.
    o, leader, peer, above = st.overlay, truth.overlay.leader, truth.peer, truth.spare
    for x in range(st.env.n):
        j = o.parent[x]
        above[x] = peer[x][j] if j != NONE and truth.up[x][j] == 1 else x
    for x in range(st.env.n):
        if o.brokers[x] == 0:
            for j in range(len(peer[x])):
                if truth.up[x][j] == 1 and o.brokers[peer[x][j]] == 1 and broker_of(st, truth, x) == NONE:
                    wrong[x] = 1
            continue
        top = end_of(above, x)
        wrong[x] += (o.leader[x] != leader[x]) + (top != leader[x] or o.parent[top] != NONE)
        for j in range(len(peer[x])):
            w = peer[x][j]
            is_child = truth.up[x][j] == 1 and o.brokers[w] == 1 and o.parent[w] == truth.back[x][j]
            wrong[x] += o.child[x][j] != is_child


def facts(st: OverlayState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    o, parent = st.overlay, st.overlay.parent[v]
    above = with_neighbours([(o.peer[v][parent], name(o.peer[v][parent]))]) if parent != NONE else "none"
    if not is_broker(st, v):
        return [("Broker", above, "the node is a client")]
    children = with_neighbours(
        [(w, name(w)) for w, child in zip(o.peer[v], o.child[v], strict=True) if child]
    )
    return [
        ("Leader", name(o.leader[v]) if o.leader[v] != NONE else "none", f"round {o.round[v]}"),
        ("Parent", above, f"{o.hops[v]} hops to the leader"),
        ("Children", children or "none", "brokers that have this one as their parent"),
    ]


def check(par: Any) -> list[str]:
    """Raise ScenarioError if brokers would time out between two rounds. There are no warnings to return."""
    if par["silence_s"] <= 1.2 * par["heartbeat_s"]:
        allowed = f"more than 1.2·heartbeat_s = {1.2 * par['heartbeat_s']:g} s"
        problem = "brokers would time out between two heartbeats"
        raise ScenarioError("protocol.params.silence_s", par["silence_s"], allowed, problem)
    return []


BROKER_TREE = Layer(
    name="overlay",
    key="overlay",
    title="Brokers' tree",
    step="Repair the brokers' tree",
    summary="Brokers elect a leader, whose heartbeats build a tree. Clients attach to a broker within range.",
    state=Overlay,
    every={pulse: "heartbeat_s"},
    on={Heartbeat: on_heartbeat},
    messages=(
        Message(Heartbeat, "HB", "structure", "The leader is alive.", shown=("leader", "round", "hops")),
        Message(NewParent, "new parent", "local", "The node's parent has changed."),
    ),
    overlays={
        "brokers": {"is_broker": "brokers"},
        "tree": {"root": "leader", "depth": "hops", "parent": "parent"},
    },
    judge=Judge(everywhere=judge, update=find_leaders, truth=Leaders, cached=True),
    facts=facts,
    check=check,
    params=(
        Param(
            "brokers",
            ALL_NODES,
            "Brokers",
            'Which nodes are brokers, such as "b*". All others are clients. "*" means all routers, '
            "including routers that join later.",
        ),
        Period(
            "heartbeat_s",
            1.0,
            "Heartbeat period",
            "How often the leader begins a round.",
            phrase="heartbeats every",
        ),
        Param(
            "silence_s",
            3.0,
            "Silence",
            "How long a node waits for a broker or a heartbeat round before it considers the broker or leader lost.",
            0.2,
            1000.0,
            "s",
            multiple_of="heartbeat_s",
            role=Role.SILENCE,
            phrase="timeout",
        ),
    ),
)

"""The Chord layer arranges all nodes in a circle, with shortcuts called fingers. Stabilises: yes, see below.

Source: Stoica et al.: Chord: A Scalable Peer-to-Peer Lookup Protocol for Internet Applications (2003), Fig. 5 and 6. The
position of a peer on the circle, its id, is the hash of its number. Its k-th finger is the first peer from id + 2^k on, and
finger 0 is its successor. A message for an id goes to the finger that is closest before it, and in the end to the first
peer from there on. With N peers that takes about ½ log N + 1 messages.

  JOIN    asks for the successor of a peer; it starts at any node, and travels towards the peer's id.
  NOTIFY  tells the successor that the sender precedes it.
  HERE    answers both: the sender is alive, and names its predecessor.
  FIND    asks for the first peer from id + 2^k on, and travels towards that id.
  FOUND   answers a FIND.

Why it stabilises: a peer takes another peer as a neighbour only after a message from it, and drops it when it is silent.
So neighbours only get closer, until they are correct. A message for an id up to 2^k ahead uses only fingers below k,
so the fingers become correct one after the other.

Deviations: clients and routers all take part, because all may subscribe and publish. Peers never stop sending JOIN, which
unites circles that do not know of each other. There is no list of successors: the next finger replaces a silent successor,
and predecessors lead from there to the correct successor.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Input,
    Int,
    Judge,
    Layer,
    Message,
    NodeId,
    Param,
    Period,
    Role,
    RoutedNet,
    Seconds,
    Table,
)
from engine.layers.lone_peers import ALONE, SEARCHES, can_ask, counted
from engine.layers.sorting import sort_nodes
from engine.layers.stack_state import StackState
from engine.layers.truth import Truth

BITS = 32
SIZE = 1 << BITS
# Each hop but the last halves the distance, so a message that is forwarded more often than this goes in circles.
LONGEST = BITS + 1


class Chord(NamedTuple):
    """The neighbours of a peer on the circle, and its fingers."""

    home: Annotated[Column[int], Input("router", 0, "node")]
    alone: Annotated[Column[int], ALONE]
    predecessor: Annotated[Column[int], NodeId("predecessor", start="self")]
    heard_before: Annotated[Column[float], Seconds("predecessor last heard")]
    finger: Annotated[Table[int], "32", NodeId("finger", start="self")]
    heard_after: Annotated[Column[float], Seconds("successor last heard")]


class Join(NamedTuple):
    """Asks for the successor of `peer`."""

    to: Annotated[int, NodeId("to")]
    peer: Annotated[int, NodeId("peer")]
    passed: Annotated[int, Int("peers passed", 0, LONGEST)]


class Notify(NamedTuple):
    """Tells the receiver that the sender takes it as its successor."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]


class Here(NamedTuple):
    """Confirms that the sender is alive, and names its predecessor."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]
    predecessor: Annotated[int, NodeId("its predecessor")]


class Find(NamedTuple):
    """`peer` asks for a finger."""

    to: Annotated[int, NodeId("to")]
    peer: Annotated[int, NodeId("peer")]
    finger: Annotated[int, Int("finger", 0, BITS - 1)]
    passed: Annotated[int, Int("peers passed", 0, LONGEST)]


class Found(NamedTuple):
    """Answers a FIND: the sender is the requested finger."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]
    finger: Annotated[int, Int("finger", 0, BITS - 1)]


class ChordState(StackState, Protocol):
    """A stack with Chord."""

    @property
    def chord(self) -> Chord: ...


# --- the circle


def id_of(v: int) -> int:
    """Return the position of node v on the circle. Each step of the hash is invertible, so no two nodes collide."""
    x = v + 1
    x = (x ^ (x >> 16)) * 0x45D9F3B % SIZE
    x = (x ^ (x >> 16)) * 0x45D9F3B % SIZE
    return x ^ (x >> 16)


def ahead(a: int, b: int) -> int:
    """Return the distance along the circle from id a to id b, from 1 to SIZE. From an id to itself it is SIZE."""
    return (b - a - 1) % SIZE + 1


def is_other(v: int, w: int) -> bool:
    """Whether w is a node, and not v."""
    return w != v and w != NONE


def next_peer(st: ChordState, v: int, goal: int) -> int:
    """Return v's next hop towards the peer that is responsible for the id `goal`, or v if it is responsible itself.

    The responsible peer is the first at or after `goal` on the Chord circle. The next hop is v's farthest finger that lies
    before `goal`, or else its successor.
    """
    c, here, before = st.chord, id_of(v), id_of(st.chord.predecessor[v])
    # Node v is responsible for the ids after its predecessor's id, up to its own id.
    if ahead(before, goal) <= ahead(before, here):
        return v
    # `left` is the remaining distance. Finger k lies at least 2^k ahead, so it can help only if 2^k is less than that.
    left = ahead(here, goal)
    for k in range(BITS - 1, 0, -1):
        if 1 << k < left and ahead(here, id_of(c.finger[v][k])) < left:
            return c.finger[v][k]
    return c.finger[v][0]


# --- neighbours


def is_silent(st: ChordState, heard: float, now: float) -> bool:
    """Whether the time `heard` is older than `silent_s`, or in the future, which only a fault can have written."""
    return not now - st.par.silent_s <= heard <= now


def meet(st: ChordState, v: int, w: int, now: float) -> None:
    """Make peer w, which has sent a message, v's successor or predecessor if the present one is farther or silent."""
    c, here, there = st.chord, id_of(v), id_of(w)
    if ahead(here, there) <= ahead(here, id_of(c.finger[v][0])) or is_silent(st, c.heard_after[v], now):
        c.finger[v][0], c.heard_after[v] = w, now
    if ahead(there, here) <= ahead(id_of(c.predecessor[v]), here) or is_silent(st, c.heard_before[v], now):
        c.predecessor[v], c.heard_before[v] = w, now


def stabilise(st: ChordState, net: RoutedNet, v: int) -> None:
    """Every period: notify the successor. If it is silent, first replace it in all fingers with the next other finger."""
    c, now, finger = st.chord, net.now(), st.chord.finger[v]
    if is_silent(st, c.heard_after[v], now):
        # Finger 0 is the successor. Going from the farthest finger down, `follower` is the last other peer seen, or v.
        silent, follower = finger[0], v
        for k in range(BITS - 1, -1, -1):
            if finger[k] == silent:
                finger[k] = follower
            else:
                follower = finger[k]
        c.heard_after[v] = now
    # A peer that is its own successor is alone on the circle.
    if finger[0] == v:
        c.predecessor[v] = v
    else:
        net.send(v, Notify(finger[0], v))


def on_notify(st: ChordState, net: RoutedNet, v: int, j: int, m: Notify) -> None:
    """Answer a peer that takes v for its successor with v's predecessor, and consider that peer as a neighbour."""
    if is_other(v, m.sender):
        net.send(v, Here(m.sender, v, st.chord.predecessor[v]))
        meet(st, v, m.sender, net.now())


def on_here(st: ChordState, net: RoutedNet, v: int, j: int, m: Here) -> None:
    """Handle a peer's answer (HERE): consider the peer as v's successor or predecessor.

    If the peer's own predecessor would be a closer successor, v notifies that node, which answers if it is alive.
    """
    if is_other(v, m.sender):
        meet(st, v, m.sender, net.now())
        here = id_of(v)
        closer = ahead(here, id_of(m.predecessor)) < ahead(here, id_of(st.chord.finger[v][0]))
        if closer and m.predecessor != NONE:
            net.send(v, Notify(m.predecessor, v))


def search(st: ChordState, net: RoutedNet, v: int) -> None:
    """Every period: ask a random node for v's successor. A peer that stays alone asks all nodes (see `lone_peers`)."""
    w = int(net.uniform(v) * st.env.n)
    if w != v:
        net.send(v, Join(w, v, 0))
    st.chord.alone[v] = counted(st.chord.alone[v], st.chord.finger[v][0] == v)
    if st.chord.alone[v] == SEARCHES:
        for w in range(st.env.n):
            if can_ask(net, v, w):
                net.send(v, Join(w, v, 0))


def on_join(st: ChordState, net: RoutedNet, v: int, j: int, m: Join) -> None:
    """Forward a JOIN towards the id of its peer, or answer it if v is that peer's successor."""
    if is_other(v, m.peer):
        to = next_peer(st, v, id_of(m.peer))
        if to == v:
            net.send(v, Here(m.peer, v, st.chord.predecessor[v]))
        elif to != m.peer and m.passed < LONGEST:
            net.send(v, Join(to, m.peer, m.passed + 1))
        meet(st, v, m.peer, net.now())


# --- fingers


def fix_fingers(st: ChordState, net: RoutedNet, v: int) -> None:
    """Every period: start to refresh the fingers, from the successor on."""
    set_fingers(st, net, v, 0, st.chord.finger[v][0])


def set_fingers(st: ChordState, net: RoutedNet, v: int, k: int, w: int) -> None:
    """Store peer w as v's k-th finger, and as each following finger whose target id, id + 2^k, does not lie beyond w.

    Then send a lookup (FIND) for the next finger. The answer calls this function again.
    """
    here = id_of(v)
    while k < BITS:
        # If the target of finger k lies beyond w, it must be looked up, unless v itself is responsible for it.
        if ahead(here, id_of(w)) < 1 << k:
            w = next_peer(st, v, (here + (1 << k)) % SIZE)
            if w != v:
                net.send(v, Find(w, v, k, 0))
                return
        st.chord.finger[v][k] = w
        k += 1


def on_find(st: ChordState, net: RoutedNet, v: int, j: int, m: Find) -> None:
    """Forward a FIND towards its target id, or answer it if v is the first peer from that id on."""
    if is_other(v, m.peer):
        to = next_peer(st, v, (id_of(m.peer) + (1 << m.finger)) % SIZE)
        if to == v:
            net.send(v, Found(m.peer, v, m.finger))
        elif m.passed < LONGEST:
            net.send(v, Find(to, m.peer, m.finger, m.passed + 1))


def on_found(st: ChordState, net: RoutedNet, v: int, j: int, m: Found) -> None:
    """Store the sender as the requested finger, if it is far enough ahead."""
    if is_other(v, m.sender) and ahead(id_of(v), id_of(m.sender)) >= 1 << m.finger:
        set_fingers(st, net, v, m.finger, m.sender)


# --- the judge and the inspector


class RightCircle(NamedTuple):
    """The circle that follows from the ids of all peers."""

    part: Annotated[Column[int], Int("component it was computed for", NONE - 1, "n", NONE - 1)]
    before: Annotated[Column[int], NodeId("right predecessor")]
    id: Annotated[Column[int], Int("position on the circle", 0, SIZE)]
    order: Annotated[Column[int], NodeId("nodes by their ids")]
    last: Annotated[Column[int], NodeId("by component: the latest peer on the way around the circle")]


def works(st: ChordState, truth: Truth, w: int) -> bool:
    """Whether node w and its router are both alive."""
    return truth.alive[w] == 1 and truth.alive[st.chord.home[w]] == 1


def are_connected(st: ChordState, truth: Truth, a: int, b: int) -> bool:
    """Whether two nodes can send to each other."""
    home = st.chord.home
    return works(st, truth, a) and works(st, truth, b) and truth.part[home[a]] == truth.part[home[b]]


def update(st: ChordState, truth: Any) -> bool:
    """Recompute the correct predecessors if a peer's partition has changed, and return whether it has.

    A peer that is alone is its own predecessor.
    """
    right, changed = truth.chord, False
    for a in range(st.env.n):
        part = truth.part[st.chord.home[a]]
        changed = changed or right.part[a] != part
        right.part[a] = part
    if not changed:
        return False
    for a in range(st.env.n):
        right.before[a], right.id[a] = a, id_of(a)
    sort_nodes(right.order, right.id, st.env.n)
    for i in range(2 * st.env.n):  # twice around: the last peer of a partition precedes its first peer
        a = right.order[i % st.env.n]
        if works(st, truth, a):
            # `last` holds, for each partition, the peer that this walk around the circle has passed most recently.
            right.before[a], right.last[right.part[a]] = right.last[right.part[a]], a
    return True


def wrong(st: ChordState, truth: Any, v: int) -> int:
    """Count the incorrect fingers of node v, plus 1 if its predecessor is incorrect.

    Finger k is correct if it is reachable, and id + 2^k lies after that peer's true predecessor and not after the peer.
    """
    c, here, before = st.chord, id_of(v), truth.chord.before
    count = int(c.predecessor[v] != before[v])
    for k in range(BITS):
        w = c.finger[v][k]
        works = w == v or (w != NONE and are_connected(st, truth, v, w))
        count += not (works and (id_of(before[w]) - here) % SIZE < 1 << k <= ahead(here, id_of(w)))
    return count


def facts(st: ChordState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    c = st.chord
    fingers = ", ".join(name(w) for w in dict.fromkeys(c.finger[v]) if w not in (v, NONE))
    return [
        (
            "Position on the circle",
            f"{100 * id_of(v) / SIZE:.1f} %",
            "of the full circle: the hash of the node's number",
        ),
        ("Predecessor", name(c.predecessor[v]) if c.predecessor[v] != NONE else "none", ""),
        ("Fingers", fingers or "none", "the successor, and peers that are farther and farther ahead"),
    ]


CHORD = Layer(
    name="chord",
    key="chord",
    title="Chord",
    step="Repair the Chord ring",
    summary="Peers form a circle in the order of their hashes, with shortcuts.",
    state=Chord,
    every={stabilise: "stabilise_s", search: "search_s", fix_fingers: "fix_s"},
    on={Join: on_join, Notify: on_notify, Here: on_here, Find: on_find, Found: on_found},
    messages=(
        Message(Join, "JOIN", "structure", "A peer asks for its successor."),
        Message(Notify, "NOTIFY", "structure", "A peer tells its successor that it is the predecessor."),
        Message(Here, "HERE", "structure", "A peer confirms that it is alive, and names its predecessor."),
        Message(
            Find, "FIND", "structure", "A peer asks for a finger: the first peer at or after a position."
        ),
        Message(Found, "FOUND", "structure", "The reply from that finger."),
    ),
    judge=Judge(at_node=wrong, update=update, truth=RightCircle),
    overlays={"chord": {"contacts": "finger"}},
    place=lambda v: id_of(v) >> BITS - 20,
    facts=facts,
    params=(
        Period(
            "stabilise_s",
            1.0,
            "Stabilise period",
            "How often a peer notifies its successor.",
            phrase="checks every",
        ),
        Period(
            "search_s",
            2.0,
            "Search period",
            "How often a peer asks an arbitrary node to look up its successor.",
            phrase="searches every",
        ),
        Period("fix_s", 5.0, "Finger period", "How often a peer looks for its fingers."),
        Param(
            "silent_s",
            3.5,
            "Silence",
            "A neighbour that has been silent for this long is considered lost.",
            0.2,
            300.0,
            "s",
            role=Role.SILENCE,
            phrase="timeout",
        ),
    ),
)

"""Routes to subscribers over the brokers' tree: what Simple Routing, Phoenix and MFT-PubSub have in common.

A broker knows the channels of every subscriber, and the next hop to it. An event goes to each of these next hops once.

A layer that uses this has the key `routes`, declares these fields, and adds MEMORY to its parameters:

    wants: Annotated[Column[int], WANTS]              what the node wants itself
    seen: Annotated[Table[int], "memory", SEEN]       events by their numbers, modulo the size of this table
    filters: Annotated[Table[int], "node", FILTERS]   at brokers, by subscriber
    next: Annotated[Table[int], "node", NEXT]
    told: Annotated[Table[int], "slot", TOLD]         so that several subscribers behind a slot share an event

It also sets `counts_routed`, for these brokers tell whom they know.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import NONE, Input, Int, Judge, Message, Net, Param, Slot
from engine.layers.application import Publish
from engine.layers.broker_tree import OverlayState, broker_of, in_tree, is_broker
from engine.layers.event_store import LARGEST

WANTS = Input("subscribed channels", 0, "channels")
SEEN = Int("Event seen", NONE, LARGEST, NONE)
FILTERS = Int("Channels of a subscriber", 0, "channels")
NEXT = Slot("Next hop to it")
TOLD = Int("Latest event sent there", NONE, LARGEST, NONE)
MEMORY = Param("memory", 1024, "Memory", "How many events a node recognises when they come again.", 1, 65536)


class Pub(NamedTuple):
    """An event for all who want its channel."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]


PUB = Message(Pub, "PUB", "publication", "An event on its way.")


class RoutesState(OverlayState, Protocol):
    """A protocol's state with such a layer."""

    @property
    def routes(self) -> Any: ...


def is_open(st: RoutesState, v: int, s: int) -> bool:
    """Whether broker v can send to subscriber s now: directly, or by way of a broker next to it in the tree."""
    j = st.routes.next[v][s]
    return bool(s == v or (j != NONE and (in_tree(st, v, j) or st.overlay.peer[v][j] == s)))


def tell_brokers(st: RoutesState, net: Net, v: int, but: int, m: Any) -> None:
    """Send to the brokers next to v in the tree, except the one at slot `but`."""
    for j in range(len(st.overlay.peer[v])):
        if j != but and in_tree(st, v, j):
            net.unicast(v, j, m)


def is_new(st: RoutesState, v: int, publication: int) -> bool:
    """Whether v sees this event for the first time; from now on it has seen it."""
    seen = st.routes.seen[v]
    k = publication % len(seen)
    known = seen[k] == publication
    seen[k] = publication
    return not known


def publish(st: RoutesState, net: Net, v: int, m: Publish) -> bool:
    """A client leaves its event to its broker, and without one it is lost. True: v is a broker and has to route it."""
    is_new(st, v, m.publication)
    if not is_broker(st, v) and st.overlay.parent[v] != NONE:
        net.unicast(v, st.overlay.parent[v], Pub(m.channel, m.publication))
    return is_broker(st, v)


def receive(st: RoutesState, net: Net, v: int, m: Pub) -> bool:
    """Deliver an event that is new to v, if v wants it. True: v is a broker and has to route it."""
    if not is_new(st, v, m.publication):
        return False
    if st.routes.wants[v] >> m.channel & 1:
        net.count_routed(v, m.publication)  # brokers may be subscribers
        net.deliver(v, m.channel, m.publication)
    return is_broker(st, v)


def forward(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    """One copy to each next hop, but not back to slot j, where the event came from."""
    routes = st.routes
    for s in range(st.env.n):
        if s != v and routes.filters[v][s] >> m.channel & 1:
            net.count_routed(s, m.publication)
            y = routes.next[v][s]
            if is_open(st, v, s) and y != j and routes.told[v][y] != m.publication:
                routes.told[v][y] = m.publication
                net.unicast(v, y, m)


# --- what is right, and what readers see


def judge(st: RoutesState, truth: Any, wrong: Any) -> None:
    """For every broker, the subscribers in its part whose channels it does not know, or to whom no way leads."""
    filters = st.routes.filters
    for s in range(st.env.n):
        home, subscribes = broker_of(st, truth, s), st.routes.wants[s] != 0
        for x in range(st.env.n):
            if subscribes or filters[x][s] != 0:  # saves the call for most of the n² pairs
                wrong[x] += is_wrong(st, truth, x, s, home)


def is_wrong(st: RoutesState, truth: Any, x: int, s: int, home: int) -> bool:
    """Whether broker x does not know what subscriber s wants, or has no way to it; s is attached to broker `home`."""
    leader, wants = truth.overlay.leader, st.routes.wants[s]
    if home == NONE or st.overlay.brokers[x] == 0 or leader[x] != leader[home] or truth.alive[s] == 0:
        return False
    return bool(st.routes.filters[x][s] != wants or (wants != 0 and not leads_to(st, truth, x, s)))


def leads_to(st: RoutesState, truth: Any, x: int, s: int) -> bool:
    """Whether an event that broker x sends to subscriber s arrives there."""
    for _ in range(st.env.n):
        if x == s:
            return True
        if st.overlay.brokers[x] == 0 or not is_open(st, x, s) or truth.up[x][st.routes.next[x][s]] == 0:
            return False
        x = truth.peer[x][st.routes.next[x][s]]
    return False


def entry(st: RoutesState, truth: Any, x: int, channel: int, s: int) -> bool:
    """Whether what broker x knows of subscriber s is wrong."""
    return is_wrong(st, truth, x, s, broker_of(st, truth, s))


JUDGE = Judge(everywhere=judge, entry=entry, cached=True)


def facts(st: RoutesState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """(label, value, help) for a reader."""
    known = [s for s, channels in enumerate(st.routes.filters[v]) if channels]
    if not is_broker(st, v):
        return [("Subscribers", "none", "a client leaves them to its broker")]
    return [("Subscribers", str(len(known)), ", ".join(map(name, known)))]


def subscriber_table(st: RoutesState, v: int, *more: tuple[str, str, Callable[[int], Any]]) -> dict[str, Any]:
    """What broker v knows of each subscriber; `more` are further columns: name, kind, and the cell of a subscriber."""
    rows = []
    for s, channels in enumerate(st.routes.filters[v]):
        if channels:
            j = st.routes.next[v][s]
            w = NONE if j == NONE else st.overlay.peer[v][j]
            rows.append((s, w, (s, channels, w, *(cell(s) for _, _, cell in more))))
    columns = (("subscriber", "node"), ("channels", "channels"), ("next hop", "node"))
    return {
        "title": "Subscribers",
        "columns": (*columns, *((title, kind) for title, kind, _ in more)),
        "rows": rows,
        "note": "Brokers alone know them." if not is_broker(st, v) else "",
    }

"""Routes events to subscribers over the brokers' tree. Simple Routing, Phoenix and MFT-PubSub share this module.

A broker knows the filters of every subscriber, and the next hop to it. An event goes to each of these next hops once.

A layer that uses this has the key `routes`, declares the fields of `broker_filters` and these, and adds MEMORY to its
parameters:

    owned: Annotated[Column[int], OWNED]              what the node wants itself, see `records`
    own: Annotated[Table[int], "records", OWN]
    seen: Annotated[Table[int], "memory", SEEN]       events by their numbers, modulo the size of this table
    memory_overflows: Annotated[Column[int], overflows.FORGOTTEN]
    next: Annotated[Sparse[int], "node", NEXT]
    told: Annotated[Table[int], "slot", TOLD]         so that several subscribers behind a slot share an event

It also sets `counts_routed`, because these brokers report the subscribers that they know to `net.count_routed`.
"""

from collections.abc import Callable
from math import inf
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import NONE, Input, Int, Judge, Message, Net, Param, Slot
from engine.core.demand import Demand, Size
from engine.layers import application
from engine.layers.broker_filters import has_filter, has_same_records, own_in_order, places_of
from engine.layers.broker_tree import OverlayState, broker_of, in_tree, is_broker
from engine.layers.by_content import MOST, Publish, first_match, matches
from engine.layers.chains import end_of
from engine.layers.event_store import LARGEST
from engine.layers.overflows import note_collision
from engine.layers.records import end_of_records, in_use, is_wanted
from engine.layers.slices import end_of_run

MOST_KEPT = 1 << 21  # entries of a table in all nodes together, unless the scenario sets its size
OWNED = Input("own subscriptions", 0, MOST)
OWN = Input("own filter", 0, MOST)
FILTER = Int("filter", 0, MOST)
EVENT = Int("event", 0, MOST)
SEEN = Int("Event seen", NONE, LARGEST, NONE)
NEXT = Slot("Next hop to it")
TOLD = Int("Latest event sent there", NONE, LARGEST, NONE)
CHANNELS = application.CHANNELS._replace(
    help="The maximum number of channels, if the scenario sets it. Content filters do not count."
)


def events_under_way(demand: Demand) -> int:
    """Return the largest number of publications in the time that nodes need to notice a lost link and find another."""
    return demand.publications_within(2.0 * demand.params["silence_s"])


def events_to_remember(demand: Demand) -> int:
    """Return the automatic size of `memory`. Nodes with a store remember all events, because stored copies can be late."""
    if "store" not in demand.params or demand.has_memory_faults:
        return events_under_way(demand)
    every = min(demand.publications_within(inf), MOST_KEPT // (demand.nodes + demand.joins))
    return max(events_under_way(demand), every)


MEMORY = Param(
    "memory",
    1024,
    "Memory",
    "How many events a node remembers in order to detect duplicates. By default it grows with the scenario.",
    1,
    65536,
    size=Size(events_to_remember),
)


class Pub(NamedTuple):
    """An event for all whose filters match. `channel` is the number of its channel or content."""

    channel: Annotated[int, EVENT]
    publication: Annotated[int, Int("publication", 0, 0)]


PUB = Message(Pub, "PUB", "publication", "An event on its way.")


class RoutesState(OverlayState, Protocol):
    """A protocol's state with such a layer."""

    @property
    def routes(self) -> Any: ...


def is_open(st: RoutesState, v: int, s: int) -> bool:
    """Whether broker v can send to subscriber s now, either directly or through a neighbouring broker in the tree."""
    j = st.routes.next[v][s]
    return bool(s == v or (j != NONE and (in_tree(st, v, j) or st.overlay.peer[v][j] == s)))


def tell_brokers(st: RoutesState, net: Net, v: int, but: int, m: Any) -> None:
    """Send m to all of v's neighbouring brokers in the tree, except the broker at slot `but`."""
    for j in range(len(st.overlay.peer[v])):
        if j != but and in_tree(st, v, j):
            net.unicast(v, j, m)


def is_new(st: RoutesState, v: int, publication: int) -> bool:
    """Record a publication in v's memory, and return whether v sees it for the first time."""
    seen = st.routes.seen[v]
    k = publication % len(seen)
    known = seen[k] == publication
    note_collision(st.routes, v, seen[k], publication, len(seen))
    seen[k] = publication
    return not known


def publish(st: RoutesState, net: Net, v: int, m: Publish) -> bool:
    """Handle a new publication, and return whether v is a broker and has to route it.

    A client sends the event to its broker. If it has no broker, the event is lost.
    """
    is_new(st, v, m.publication)
    if not is_broker(st, v) and st.overlay.parent[v] != NONE:
        net.unicast(v, st.overlay.parent[v], Pub(m.event, m.publication))
    return is_broker(st, v)


def receive(st: RoutesState, net: Net, v: int, m: Pub) -> bool:
    """Deliver a new event if v subscribes to it. Return whether the event is new and v has to route it as a broker."""
    if not is_new(st, v, m.publication):
        return False
    if is_wanted(st, st.routes, v, m.channel):
        net.count_routed(v, m.publication)  # brokers may be subscribers
        net.deliver(v, m.channel, m.publication)
    return is_broker(st, v)


def matched_subscriber(st: RoutesState, v: int, k: int, event: int) -> int:
    """Return the subscriber of v's k-th record if it is another node and its filter matches the event, or else NONE."""
    s = int(st.routes.who[v][k])
    return s if s != v and matches(st, st.routes.filters[v][k], event) else NONE


def next_match(st: RoutesState, v: int, begin: int, event: int) -> int:
    """Return the index of v's first record from `begin` on whose filter matches the event, or NONE."""
    return first_match(st, st.routes.filters[v], begin, end_of_records(st.routes, v), event)


def forward(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> bool:
    """Send an event once to each next hop of its subscribers, except slot j. Return whether all of them have a route."""
    routes, reaches_all = st.routes, True
    # k runs over the subscription records that match the event. s is a record's subscriber, and y the slot towards it.
    k = next_match(st, v, 0, m.channel)
    while k != NONE:
        s = matched_subscriber(st, v, k, m.channel)
        k = next_match(st, v, k + 1, m.channel)
        if s != NONE:
            net.count_routed(s, m.publication)
            y = routes.next[v][s]
            if not is_open(st, v, s):
                reaches_all = False
            # `told` is the last publication sent to each slot, so subscribers behind the same slot share one copy.
            elif y != j and routes.told[v][y] != m.publication:
                routes.told[v][y] = m.publication
                net.unicast(v, y, m)
    return reaches_all


# --- the judge and the inspector


def judge(st: RoutesState, truth: Any, wrong: Any) -> None:
    """Add to `wrong[x]` the reachable subscribers that x's events would miss, and ex-subscribers that x still lists."""
    routes = st.routes
    find_equal_tables(st, truth)
    for s in range(st.env.n):
        if routes.owned[s] > 0 and truth.alive[s]:
            count_misses(st, truth, s, wrong)
    for x in range(st.env.n):
        # The records are sorted by subscriber, so each iteration below handles one subscriber and skips its other records.
        who, k, end = routes.who[x], 0, end_of_records(routes, x)
        while k < end:
            s, k = who[k], end_of_run(who, k, end)
            if s != NONE and routes.owned[s] == 0:
                wrong[x] += is_wrong(st, truth, x, s, broker_of(st, truth, s))


def find_equal_tables(st: RoutesState, truth: Any) -> None:
    """Group the brokers whose subscription tables are identical, so that the judge examines such a table only once.

    The scratch entry `truth.spare[n + x]` gets the representative of broker x. Usually all brokers have the same table.
    """
    routes, first = st.routes, NONE
    for x in range(st.env.n):
        if st.overlay.brokers[x] == 1:
            if first == NONE or not has_same_records(routes, x, first):
                first = x
            truth.spare[st.env.n + x] = first


def count_misses(st: RoutesState, truth: Any, s: int, wrong: Any) -> None:
    """Add 1 to `wrong[x]` for each node x whose events would miss subscriber s.

    The result is that of `is_cut_off` or `is_wrong`, but shared routes and equal tables are examined only once. For this,
    the scratch entry `spare[x]` holds x's next hop to s, and `spare[n + x]` a broker with the same table as x.
    """
    n, leader, spare, home = st.env.n, truth.overlay.leader, truth.spare, broker_of(st, truth, s)
    for x in range(n):
        spare[x] = next_hop(st, truth, x, s)
    # `knows` caches whether the table of the broker `asked` has exactly the filters of s.
    asked, knows = NONE, False
    for x in range(n):
        # `home` is the broker of s. Clients, and brokers outside the tree of `home`, are checked only for connectivity.
        if home == NONE or st.overlay.brokers[x] == 0 or leader[x] != leader[home]:
            wrong[x] += is_cut_off(st, truth, x, s, home)
        elif x != s:
            if spare[n + x] != asked:
                asked, knows = spare[n + x], knows_filters(st.routes, x, s)
            wrong[x] += not knows or end_of(spare, x) != s


def is_cut_off(st: RoutesState, truth: Any, x: int, s: int, home: int) -> bool:
    """Whether links connect node x with subscriber s, but no chain of brokers does. `home` is the broker of s."""
    if x == s or truth.alive[s] == 0 or truth.part[x] != truth.part[s]:
        return False
    first, leader = broker_of(st, truth, x), truth.overlay.leader
    return bool(home == NONE or first == NONE or leader[first] != leader[home])


def is_wrong(st: RoutesState, truth: Any, x: int, s: int, home: int) -> bool:
    """Whether broker x stores incorrect filters for subscriber s, or has no route to it. `home` is the broker of s.

    The result is False if x is no broker, if s has failed, or if x and `home` are not in the same tree of brokers.
    """
    leader, routes = truth.overlay.leader, st.routes
    if home == NONE or st.overlay.brokers[x] == 0 or leader[x] != leader[home] or truth.alive[s] == 0:
        return False
    if x == s:  # it delivers by its own subscriptions
        return False
    return not knows_filters(routes, x, s) or (routes.owned[s] > 0 and not leads_to(st, truth, x, s))


def knows_filters(routes: Any, x: int, s: int) -> bool:
    """Whether broker x stores exactly the filters that s subscribes to."""
    if len(places_of(routes, x, s)) != routes.owned[s]:
        return False
    if own_in_order(routes, x, s) < routes.owned[s]:
        for k in range(routes.owned[s]):
            if not has_filter(routes, x, s, routes.own[s][k]):
                return False
    return True


def next_hop(st: RoutesState, truth: Any, x: int, s: int) -> int:
    """Return the node to which x forwards an event for subscriber s, or x itself if the event gets no further."""
    j = st.routes.next[x][s]
    if x == s or st.overlay.brokers[x] == 0 or not is_open(st, x, s) or truth.up[x][j] == 0:
        return x
    return int(truth.peer[x][j])


def leads_to(st: RoutesState, truth: Any, x: int, s: int) -> bool:
    """Whether an event that broker x sends to subscriber s arrives there."""
    for _ in range(st.env.n):
        before, x = x, next_hop(st, truth, x, s)
        if x == before:
            break
    return x == s


def entry(st: RoutesState, truth: Any, x: int, channel: int, s: int) -> bool:
    """Whether broker x's entry for subscriber s is incorrect."""
    return is_wrong(st, truth, x, s, broker_of(st, truth, s))


JUDGE = Judge(everywhere=judge, entry=entry, cached=True)


def known_filters(st: RoutesState, v: int) -> dict[int, list[int]]:
    """Return the filters that v stores, by subscriber. The result is empty for a client."""
    found: dict[int, list[int]] = {}
    for k in in_use(st.routes, v) if is_broker(st, v) else ():
        found.setdefault(st.routes.who[v][k], []).append(st.routes.filters[v][k])
    return dict(sorted(found.items()))


def facts(st: RoutesState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    known = known_filters(st, v)
    if not is_broker(st, v):
        return [("Subscribers", "none", "a client leaves them to its broker")]
    return [("Subscribers", str(len(known)), ", ".join(map(name, known)))]


def subscriber_table(st: RoutesState, v: int, *more: tuple[str, str, Callable[[int], Any]]) -> dict[str, Any]:
    """Return the inspector's table of the subscribers that broker v knows.

    Each item of `more` adds a column: its name, its kind, and a function that returns the cell of a subscriber.
    """
    rows = []
    for s, filters in known_filters(st, v).items():
        j = st.routes.next[v][s]
        w = NONE if j == NONE else st.overlay.peer[v][j]
        # Each row is (subscriber, next hop, cells).
        rows.append((s, w, (s, tuple(filters), w, *(cell(s) for _, _, cell in more))))
    columns = (("subscriber", "node"), ("channels", "filters"), ("next hop", "node"))
    return {
        "title": "Subscribers",
        "columns": (*columns, *((title, kind) for title, kind, _ in more)),
        "rows": rows,
        "note": "Brokers alone know them." if not is_broker(st, v) else "",
    }

"""Forwards events over the spanning tree by filters: each broker knows which links lead to subscribers of a filter.

Two protocols are built on this, which differ in how subscriptions spread: `sf` and `brokers`. An event takes the links of
the smallest subtree with its publisher and all subscribers that it matches, and reaches each of them once. `sb` has the
same records, without a tree.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Input,
    Int,
    Judge,
    Message,
    Net,
    NodeId,
    Seconds,
    Slot,
    Table,
    TooSmall,
)
from engine.core.search import where
from engine.layers.by_content import MOST, ContentState, Publish, covers, first_match
from engine.layers.neighbourhood import slots
from engine.layers.records import (
    end_of_records,
    find_own,
    is_wanted,
    record_facts,
    record_table,
    write_record,
)
from engine.layers.spanning_tree import TreeState, is_tree
from engine.layers.storm_limits import FORWARDED_AGAIN, HANDLED, is_copy, was_forwarded
from engine.layers.truth import Truth


class Filters(NamedTuple):
    """A node's own subscriptions, and its records of the subscriptions of other nodes."""

    owned: Annotated[Column[int], Input("own subscriptions", 0, MOST)]
    own: Annotated[Table[int], "records", Input("own filter", 0, MOST)]
    held: Annotated[Column[int], Int("records", 0, MOST)]
    full: Annotated[Column[int], TooSmall(parameter="records")]
    who: Annotated[Table[int], "records", NodeId("subscriber")]
    filter: Annotated[Table[int], "records", Int("filter", 0, MOST)]
    towards: Annotated[Table[int], "records", Slot("link towards it")]
    heard: Annotated[Table[float], "records", Seconds("renewed")]
    waits: Annotated[Column[int], Input("waits for the first tree (only SF)", 0, 1)]
    handled: Annotated[Table[int], "recent", HANDLED]
    memory_overflows: Annotated[Column[int], FORWARDED_AGAIN]


class Sub(NamedTuple):
    """Announces that node `who` subscribes to a filter."""

    who: Annotated[int, NodeId("subscriber")]
    filter: Annotated[int, Int("filter", 0, MOST)]


class Unsub(NamedTuple):
    """Announces that node `who` unsubscribes from a filter."""

    who: Annotated[int, NodeId("subscriber")]
    filter: Annotated[int, Int("filter", 0, MOST)]


class Pub(NamedTuple):
    """An event, and the hops it made."""

    event: Annotated[int, Int("event", 0, MOST)]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, "n")]


class FiltersState(TreeState, ContentState, Protocol):
    """A stack with filters on its tree."""

    @property
    def filters(self) -> Filters: ...


def keep(st: Any, v: int, j: int, who: int, f: int, now: float) -> bool:
    """Record that node `who`, behind slot j, subscribes to filter f. Return False if v's table is full."""
    k = write_record(st.filters, v, who, f, now)
    if k != NONE:
        st.filters.towards[v][k] = j
    return k != NONE


def is_wanted_behind(st: FiltersState, v: int, j: int, event: int) -> bool:
    """Whether a filter behind slot j matches the event."""
    table, end = st.filters, end_of_records(st.filters, v)
    k = first_match(st, table.filter[v], 0, end, event)
    while k != NONE and (table.who[v][k] == NONE or table.towards[v][k] != j):
        k = first_match(st, table.filter[v], k + 1, end, event)
    return k != NONE


# --- publications


def on_publish(st: FiltersState, net: Net, v: int, j: int, m: Publish) -> None:
    forward(st, net, v, NONE, Pub(m.event, m.publication, 1))


def on_pub_once(st: FiltersState, net: Net, v: int, j: int, m: Pub) -> None:
    """Handle an event with `on_pub`, but drop a copy that v has already forwarded, which happens while the tree has cycles.

    Injected events all have the number 0, so they are never dropped as copies. Beyond their limit, they get the maximum hop
    count, so that they are delivered but not forwarded.
    """
    repeated = is_tree(st, v, j) and was_forwarded(st.filters, v, m.publication)
    if not is_copy(repeated, m.publication):
        on_pub(st, net, v, j, Pub(m.event, m.publication, st.env.n) if repeated else m)


def on_pub(st: FiltersState, net: Net, v: int, j: int, m: Pub) -> None:
    """Deliver an event that came over a tree link if v subscribes to it, and forward it within a limit of n hops."""
    if not is_tree(st, v, j):
        return  # the tree is being repaired: nodes disagree about it
    if is_wanted(st, st.filters, v, m.event):
        net.deliver(v, m.event, m.publication)
    if m.hops < st.env.n:
        forward(st, net, v, j, Pub(m.event, m.publication, m.hops + 1))


def forward(st: FiltersState, net: Net, v: int, back: int, m: Pub) -> None:
    """Send an event over every tree link behind which a filter matches it, except slot `back`."""
    for j in slots(st, v):
        if j != back and is_tree(st, v, j) and is_wanted_behind(st, v, j, m.event):
            net.unicast(v, j, m)


# --- the judge and the inspector


def judge(st: FiltersState, truth: Truth, wrong: Any) -> None:
    """Add to `wrong` each node's missing and stale subscription records. A wider filter does not replace a missing one."""
    count_wrong(st, truth, wrong, 0)


def count_wrong(st: FiltersState, truth: Truth, wrong: Any, covering: int) -> None:
    """Add to `wrong` each node's missing and stale subscription records.

    If `covering` is 1, a filter is not missing where the node has recorded a wider filter for the same link.
    """
    for who in range(st.env.n):
        if st.filters.owned[who] > 0 and truth.alive[who]:
            for node in range(st.env.n):
                if node != who and truth.part[node] == truth.part[who]:
                    wrong[node] += count_unknown(st, truth, node, who, covering)
    count_stale(st, truth, wrong)


def count_unknown(st: FiltersState, truth: Truth, node: int, who: int, covering: int) -> int:
    """Count the filters of subscriber `who` that a node has not recorded for the link towards that subscriber."""
    table, j = st.filters, slot_towards(truth, node, who)
    unknown = table.owned[who]
    if end_of_records(table, node) > 0:
        for i in range(table.owned[who]):
            unknown -= is_known(st, truth, node, j, table.own[who][i], covering)
    return unknown


def count_stale(st: FiltersState, truth: Truth, wrong: Any) -> None:
    """Add to `wrong` each node's records of filters that no node behind the recorded link subscribes to."""
    # The scratch row `truth.spare` gets the list of all subscribers, in which `is_right` searches.
    table, subscribers, count = st.filters, truth.spare, 0
    for who in range(st.env.n):
        if table.owned[who] > 0:
            subscribers[count] = who
            count += 1
    for node in range(st.env.n):
        for k in range(end_of_records(table, node) if truth.alive[node] else 0):
            if table.who[node][k] != NONE and truth.alive[table.who[node][k]]:
                wrong[node] += not is_right(st, truth, node, k, count)


def slot_towards(truth: Truth, node: int, goal: int) -> int:
    """Return the slot of `node` whose tree link leads towards `goal`, which is another node in the same partition."""
    # Climb from `goal` towards the root. If the climb meets `node`, the link leads down to the child `below`. If it
    # reaches the root instead, the link leads up to the parent of `node`.
    parent, below = truth.parent, goal
    while parent[below] != NONE and parent[below] != node:
        below = parent[below]
    return truth.slot[node] if parent[below] == NONE else truth.back[below][truth.slot[below]]


def is_known(st: FiltersState, truth: Truth, node: int, j: int, f: int, covering: int) -> bool:
    """Whether `node` has a record of filter f for the link at slot j or, if `covering` is 1, of a wider filter."""
    table, end = st.filters, end_of_records(st.filters, node)
    # Records mostly have the order in which the judge asks for them, so the search begins at the previous result.
    start = max(0, min(truth.spare[st.env.n + node], end))
    for wrapped in range(2):
        for k in where(table.filter[node], f, 0 if wrapped else start, start if wrapped else end):
            if table.who[node][k] != NONE and table.towards[node][k] == j:
                truth.spare[st.env.n + node] = k
                return True
    if covering == 1:
        for k in where(table.towards[node], j, 0, end):
            if table.who[node][k] != NONE and covers(st, table.filter[node][k], f):
                return True
    return False


def is_right(st: FiltersState, truth: Truth, node: int, k: int, count: int) -> bool:
    """Whether some node behind the link of a node's k-th record subscribes to the record's filter.

    The subscriber that the record names is tried first, and then the first `count` nodes in `truth.spare`.
    """
    table = st.filters
    f, j = table.filter[node][k], table.towards[node][k]
    for i in range(NONE, count):
        who = table.who[node][k] if i == NONE else truth.spare[i]
        is_other = who != node and truth.part[who] == truth.part[node]
        if is_other and is_own(st, truth, who, f) and slot_towards(truth, node, who) == j:
            return True
    return False


def is_own(st: Any, truth: Truth, who: int, f: int) -> bool:
    """Whether node `who` subscribes to filter f.

    Callers mostly ask in table order, so the index after the previous hit is cached in `truth.spare` and tried first.
    """
    table, k = st.filters, truth.spare[st.env.n + who]
    if not (0 <= k < table.owned[who] and table.own[who][k] == f):
        k = find_own(table, who, f)
    truth.spare[st.env.n + who] = k + 1
    return bool(k != NONE)


JUDGE = Judge(everywhere=judge, cached=True)


def facts(st: Any, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    return record_facts(st.filters, v, "for others, each with the neighbour towards them")


def table(st: Any, v: int, event: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of node v's records, with those that match the event first."""

    def cells(k: int) -> tuple[Any, ...]:
        """Return the extra cell of record k: the neighbour that leads towards its subscriber."""
        j = st.filters.towards[v][k]
        return (NONE if j == NONE else st.hood.peer[v][j],)

    return record_table(st, st.filters, v, event, [("towards", "node")], cells)


SUB = Message(Sub, "SUB", "subscription", "A subscription: a filter and its subscriber.")
UNSUB = Message(Unsub, "UNSUB", "subscription", "An unsubscription: a filter and its former subscriber.")
MESSAGE = Message(Pub, "PUB", "publication", "An event on its way over the tree.", shown=("hops",))

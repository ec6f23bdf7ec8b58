"""SB floods subscriptions, and events take the reverse paths. Stabilises: yes, by leases; the paper has none (`renewal`).

Source: Zheng, Cao, Liu, Wang: Efficient Event Delivery in Publish/Subscribe Systems for Wireless Mesh Networks (2007), as
Li, Zhang and Xia compare it with Hash (§IV). Deviation: as in that comparison, there is no geographic routing and no
prediction of movement.

  SUB, UNSUB   to every node. Each node stores the subscription, and the neighbour from which it heard of it first.
  CBR          from the publisher, which finds the matching subscriptions itself, back to the subscribers. A link that
               several of them share is used once.

A flood takes n messages if each node broadcasts once. If nodes send over every link but the one it came from, it takes
more: (3Z − 1)(Z − 1) on a lattice of Z × Z.

A node remembers a subscription that ends right after its SUB. Otherwise it would treat a late copy of the SUB as a new
subscription, and SUB and UNSUB would chase each other for ever.

Weakness, kept on purpose: every node receives and stores every subscription, however few events there are.
"""

from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Input,
    Int,
    Ints,
    Judge,
    Layer,
    Message,
    Net,
    NodeId,
    Overflows,
    Param,
    ProtocolSpec,
    Seconds,
    Slot,
    Table,
    TooSmall,
)
from engine.core.demand import Size
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.core.search import where
from engine.layers import application, by_content, filters
from engine.layers.by_content import MOST, ContentState, Publish, Subscribe, Unsubscribe, matches
from engine.layers.chains import end_of
from engine.layers.filters import Sub, Unsub, is_own, keep
from engine.layers.neighbourhood import NEIGHBOURHOOD, HoodState, slots, up
from engine.layers.records import (
    LEASES,
    RECORDS,
    RENEWAL,
    add_own,
    end_of_records,
    find_record,
    is_wanted,
    remove_old_records,
    remove_own,
    remove_record,
)
from engine.layers.truth import Truth

BROADCAST = 0  # the index of "broadcast" among the choices of `flood`
ECHO_S = 3.0  # for this long after a SUB, copies of it may still arrive from other neighbours
UNNOTED = Overflows("a subscription that ended at once may be flooded without end", parameter="endings")


class Paths(NamedTuple):
    """A node's own subscriptions, and the subscriptions of all other nodes, each with the link back to its subscriber."""

    owned: Annotated[Column[int], Input("own subscriptions", 0, MOST)]
    own: Annotated[Table[int], "records", Input("own filter", 0, MOST)]
    held: Annotated[Column[int], Int("records", 0, MOST)]
    full: Annotated[Column[int], TooSmall(parameter="records")]
    who: Annotated[Table[int], "records", NodeId("subscriber")]
    filter: Annotated[Table[int], "records", Int("filter", 0, MOST)]
    towards: Annotated[Table[int], "records", Slot("link towards it")]
    heard: Annotated[Table[float], "records", Seconds("renewed")]
    due: Annotated[Table[int], "records", NodeId("subscribers for the next message")]
    ended_who: Annotated[Table[int], "endings", NodeId("subscriber that has unsubscribed")]
    ended_filter: Annotated[Table[int], "endings", Int("its filter", 0, MOST)]
    ended_towards: Annotated[Table[int], "endings", Slot("link towards it")]
    ended_heard: Annotated[Table[float], "endings", Seconds("its last SUB")]
    ending_overflows: Annotated[Column[int], UNNOTED]


class Cbr(NamedTuple):
    """An event on the reverse path to the subscribers in `targets`, with its hop count."""

    event: Annotated[int, Int("event", 0, MOST)]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, "n")]
    size: Annotated[int, Int("subscribers", 0, MOST)]
    targets: Annotated[Ints, NodeId("subscriber")]


class SbState(HoodState, ContentState, Protocol):
    """The complete state, as rules see it."""

    @property
    def filters(self) -> Paths: ...


# --- subscribing


def on_subscribe(st: SbState, net: Net, v: int, j: int, m: Subscribe) -> None:
    add_own(st.filters, v, m.filter)
    flood(st, net, v, NONE, Sub(v, m.filter))


def on_unsubscribe(st: SbState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    remove_own(st.filters, v, m.filter)
    flood(st, net, v, NONE, Unsub(v, m.filter))


def renew(st: SbState, net: Net, v: int) -> None:
    """Every lease: flood all of v's subscriptions again, unless renewal is turned off."""
    for k in range(st.filters.owned[v] if st.par.renewal == LEASES else 0):
        flood(st, net, v, NONE, Sub(v, st.filters.own[v][k]))


def clean(st: SbState, net: Net, v: int) -> None:
    """Every period: delete the expired records, and the ended subscriptions that a fault has dated in the future."""
    if st.par.renewal == LEASES:
        remove_old_records(st.filters, v, net.now(), st.par.forget_s)
    table = st.filters
    for i in range(len(table.ended_who[v])):
        if table.ended_heard[v][i] > net.now():
            table.ended_who[v][i] = NONE  # a stamp from the future is a fault, and would block a later SUB


def on_sub(st: SbState, net: Net, v: int, j: int, m: Sub) -> None:
    """Store and forward the first copy of a SUB, whose sender becomes the next hop back to the subscriber.

    Copies that arrive within half a lease belong to the same flood, and are ignored.
    """
    k, now = find_record(st.filters, v, m.who, m.filter), net.now()
    is_new = k == NONE or (
        st.par.renewal == LEASES and abs(now - st.filters.heard[v][k]) > st.par.lease_s / 2
    )
    # An echo is a late copy of a subscription that has ended. `keep` stores the record, and fails if the table is full.
    if m.who != v and is_new and not is_echo(st, v, j, m, now) and keep(st, v, j, m.who, m.filter, now):
        flood(st, net, v, j, m)


def on_unsub(st: SbState, net: Net, v: int, j: int, m: Unsub) -> None:
    """Delete a record and forward the UNSUB if it comes from the record's next hop. Any other UNSUB may be outdated."""
    k = find_record(st.filters, v, m.who, m.filter)
    if k != NONE and st.filters.towards[v][k] == j:
        note_ending(st, v, k, net.now())
        remove_record(st.filters, v, k)
        flood(st, net, v, j, m)


def note_ending(st: SbState, v: int, k: int, now: float) -> None:
    """Remember that the k-th record has ended, if late copies of its SUB may still arrive."""
    table = st.filters
    if now - table.heard[v][k] > ECHO_S:
        return
    # Use the first entry that is for the same subscription, free, or expired. If there is none, count an overflow.
    for i in range(len(table.ended_who[v])):
        is_same = table.ended_who[v][i] == table.who[v][k] and table.ended_filter[v][i] == table.filter[v][k]
        if is_same or table.ended_who[v][i] == NONE or not 0.0 <= now - table.ended_heard[v][i] <= ECHO_S:
            table.ended_who[v][i], table.ended_filter[v][i] = table.who[v][k], table.filter[v][k]
            table.ended_towards[v][i], table.ended_heard[v][i] = table.towards[v][k], table.heard[v][k]
            return
    table.ending_overflows[v] += 1


def is_echo(st: SbState, v: int, j: int, m: Sub, now: float) -> bool:
    """Whether a SUB is a late copy of a subscription that has ended. A new SUB arrives over the same link as the UNSUB."""
    table = st.filters
    for i in range(len(table.ended_who[v])):
        if table.ended_who[v][i] == m.who and table.ended_filter[v][i] == m.filter:
            return table.ended_towards[v][i] != j and 0.0 <= now - table.ended_heard[v][i] <= ECHO_S
    return False


def flood(st: SbState, net: Net, v: int, back: int, m: Sub | Unsub) -> None:
    """Forward a SUB or UNSUB to all neighbours: by one broadcast, or over each link in use except slot `back`."""
    if st.par.flood == BROADCAST:
        net.broadcast(v, m)
    else:
        for j in slots(st, v):
            if j != back and up(st, v, j):
                net.unicast(v, j, m)


# --- publications


def on_publish(st: SbState, net: Net, v: int, j: int, m: Publish) -> None:
    """Find all matching subscribers in the publisher's own table, and start a CBR to them."""
    table, size = st.filters, 0
    due = table.due[v]
    for k in range(end_of_records(table, v)):
        who = table.who[v][k]
        if who != NONE and who != v and matches(st, table.filter[v][k], m.event):
            # Append the subscriber to the scratch row `due`, unless another of its filters has already put it there.
            i = 0
            while i < size and due[i] != who:
                i += 1
            due[i] = who
            size = max(size, i + 1)
    if size > 0:
        # The publisher sends the CBR (the event with its list of targets) to itself, so that `on_cbr` distributes it.
        net.after(v, 0.0, Cbr(m.event, m.publication, 0, size, due))


def on_cbr(st: SbState, net: Net, v: int, j: int, m: Cbr) -> None:
    """Deliver the event if v is a target, and send one CBR to each neighbour that leads back to other targets."""
    for i in range(m.size):
        if m.targets[i] == v and is_wanted(st, st.filters, v, m.event):
            net.deliver(v, m.event, m.publication)
    if m.hops == st.env.n:
        return  # after a fault: the records form a cycle
    # For each neighbour, collect the targets behind it in the scratch row `due`.
    due = st.filters.due[v]
    for j in slots(st, v):
        size = 0
        for i in range(m.size):
            if m.targets[i] != v and size < len(due) and way_back(st, v, m.targets[i], m.event) == j:
                due[size] = m.targets[i]
                size += 1
        if size > 0:
            net.unicast(v, j, Cbr(m.event, m.publication, m.hops + 1, size, due))


def way_back(st: SbState, v: int, who: int, event: int) -> int:
    """Return v's slot towards a subscriber, or NONE. All nodes follow its matching filter with the smallest number."""
    table, first, back = st.filters, MOST + 1, NONE
    for k in where(table.who[v], who, 0, end_of_records(table, v)):
        f = table.filter[v][k]
        if f < first and matches(st, f, event):
            first, back = f, table.towards[v][k]
    return back


# --- the judge


def judge(st: SbState, truth: Truth, wrong: Any) -> None:
    """Add to `wrong` the subscriptions whose reverse path from a node misses the subscriber, and the stale records."""
    table = st.filters
    # For each subscription, write every node's next hop to the scratch array `truth.spare`. From each node of the
    # subscriber's partition, that chain of next hops must end at the subscriber.
    for who in range(st.env.n):
        for i in range(table.owned[who] if truth.alive[who] else 0):
            for node in range(st.env.n):
                k = record_in_order(st, truth, node, who, i)
                truth.spare[node] = step_back(st, truth, node, who, table.own[who][i], k)
            for node in range(st.env.n):
                if truth.part[node] == truth.part[who]:
                    wrong[node] += end_of(truth.spare, node) != who
    for node in range(st.env.n):
        for k in range(end_of_records(table, node) if truth.alive[node] else 0):
            who = table.who[node][k]
            if who != NONE and truth.alive[who]:
                wrong[node] += not is_own(st, truth, who, table.filter[node][k])


def record_in_order(st: SbState, truth: Truth, node: int, who: int, i: int) -> int:
    """Return the index of a node's record of a subscriber's i-th filter, if it follows the records of the earlier filters.

    Otherwise the result is NONE. Most records have this order, so the judge seldom has to search the whole table.
    """
    # `truth.spare[place]` is a cursor into this node's records. It keeps its value from the call for filter i - 1.
    table, place = st.filters, st.env.n + node
    end = 0 if node == who else end_of_records(table, node)
    if i == 0:
        truth.spare[place] = 0
    for k in where(table.who[node], who, truth.spare[place], end):
        if table.filter[node][k] != table.own[who][i]:
            return NONE
        truth.spare[place] = k + 1
        return k
    return NONE


def step_back(st: SbState, truth: Truth, node: int, who: int, f: int, k: int = NONE) -> int:
    """Return the neighbour that a node's record of this subscription leads to, or the node itself if the path ends there.

    `k` is the index of that record, if the caller knows it.
    """
    if node == who:
        return node
    if k == NONE:
        k = find_record(st.filters, node, who, f)
    j = NONE if k == NONE else st.filters.towards[node][k]
    if not 0 <= j < len(truth.peer[node]) or truth.up[node][j] == 0:
        return node
    return truth.peer[node][j]


PATHS = Layer(
    name="filters",
    key="filters",
    title="Reverse paths",
    step="Update the paths",
    summary="Every node knows all subscriptions, and the neighbour that leads back to each subscriber.",
    state=Paths,
    every={renew: "lease_s", clean: "clean_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Sub: on_sub,
        Unsub: on_unsub,
        Cbr: on_cbr,
    },
    messages=(
        Message(
            Cbr,
            "CBR",
            "publication",
            "An event on its way back to subscribers.",
            shown=("hops",),
            targets="targets",
        ),
        filters.SUB,
        filters.UNSUB,
    ),
    judge=Judge(everywhere=judge, cached=True, by_filter=True),
    facts=filters.facts,
    table=filters.table,
    check=application.check_leases,
    params=(
        Param(
            "flood",
            "broadcast",
            "Flood",
            "How a node passes a subscription on.",
            choices=(
                ("broadcast", "each node broadcasts once"),
                ("links", "over every link but the one it came from"),
            ),
        ),
        RENEWAL,
        *application.LEASES,
        RECORDS,
        Param(
            "endings",
            16,
            "Remembered unsubscriptions",
            "How many subscriptions a node remembers that have just ended. By default it grows with the scenario.",
            1,
            MOST,
            size=Size(lambda demand: min(demand.unsubscriptions, demand.subscriptions)),
        ),
    ),
)


SB = ProtocolSpec(
    name="sb",
    title="Flooded subscriptions (SB)",
    summary="Every node knows every subscription; events take the reverse paths.",
    source="Zheng, Cao, Liu, Wang: Efficient Event Delivery in Publish/Subscribe Systems for Wireless Mesh Networks (2007)",
    layers=(NEIGHBOURHOOD, PATHS),
    requests=by_content.REQUESTS,
    stabilises=True,
    promises=Promises(settle_s=35.0, deliver_s=1.0, subscribe_s=1.0),
    profile=Profile(
        full_name="Flooded subscriptions (SB)",
        family=Family.MESH,
        how="Each subscription floods the network, and every node notes the neighbour from which it first heard "
        "it. So a publisher finds the matching subscribers in its own table. The publication follows the "
        "noted neighbours back, and uses a shared link only once.",
        assumes=("Every node has room for all subscriptions of the network.",),
    ),
)

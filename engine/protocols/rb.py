"""In RB, subscriptions and events meet at the peer that the hash of an attribute leads to. Stabilises: yes, by leases.

Source: the rendezvous-based system that SPINE is compared with: Briones, Koldehofe, Rothermel: SPINE (I2CS 2008), §4.1.1.
Peers form a Chord circle; the rendezvous of an attribute is the first peer at or after its hash.

  SUB   from finger to finger to the rendezvous of each attribute of the filter.
  PUB   in the same manner to the rendezvous of each attribute of the event.
  NOTE  from there to the subscribers: to each directly, or back along the routes of the SUBs, which then share links
        (`delivery`).

Deviations: only the rendezvous of the attribute with the smallest hash notifies, so that no subscriber gets an event twice.
The paper does not say how to avoid that; this method is the cheapest. Subscriptions are not handed over to a peer that
joins.

Weaknesses, kept on purpose: each attribute costs one more message, and neighbours on the circle may be far apart in the
network. A new rendezvous knows no subscription before it is renewed.
"""

from collections.abc import Callable
from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Flag,
    Input,
    Int,
    Ints,
    Judge,
    Layer,
    Message,
    NodeId,
    Param,
    ProtocolSpec,
    RoutedNet,
    Seconds,
    Table,
    TooSmall,
)
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.core.underlay import ASSUMES_ROUTES
from engine.layers import application, by_content
from engine.layers.by_content import MOST, ContentState, Publish, Subscribe, Unsubscribe, key_of, matches
from engine.layers.chord import CHORD, LONGEST, ChordState, are_connected, is_other, next_peer, works
from engine.layers.duplicates import REMEMBER_S, SERVED_AGAIN, SINCE, is_new
from engine.layers.overflows import HORIZON
from engine.layers.records import (
    LARGEST,
    LEASES,
    RECORDS,
    REMEMBERED,
    RENEWAL,
    add_own,
    end_of_records,
    find_own,
    find_record,
    is_wanted,
    record_facts,
    record_table,
    remove_old_records,
    remove_own,
    remove_record,
    write_record,
)
from engine.layers.routing import with_routing
from engine.layers.truth import Truth

KEY = (1 << 31) - 1
TREE = 1  # the index of "tree" among the choices of `delivery`


class Rendezvous(NamedTuple):
    """A peer's own subscriptions, and the records that it keeps for other peers."""

    owned: Annotated[Column[int], Input("own subscriptions", 0, MOST)]
    own: Annotated[Table[int], "records", Input("own filter", 0, MOST)]
    held: Annotated[Column[int], Int("records", 0, MOST)]
    full: Annotated[Column[int], TooSmall(parameter="records")]
    who: Annotated[Table[int], "records", NodeId("subscriber")]
    filter: Annotated[Table[int], "records", Int("filter", 0, MOST)]
    back: Annotated[Table[int], "records", NodeId("next peer on the route to the subscriber")]
    heard: Annotated[Table[float], "records", Seconds("renewed")]
    due: Annotated[Table[int], "records", NodeId("subscribers that still have to get an event")]
    way: Annotated[Table[int], "records", NodeId("next peers on the way to them")]
    targets: Annotated[Table[int], "records", NodeId("targets of the next message")]
    served: Annotated[Table[int], "remembered", Int("publication", NONE, LARGEST, NONE)]
    newest: Annotated[Column[int], Int("index of the latest", 0, MOST)]
    served_at: Annotated[Table[float], "remembered", SINCE]
    memory_overflows: Annotated[Column[int], SERVED_AGAIN]
    memory_horizon: Annotated[Column[int], HORIZON]


class Sub(NamedTuple):
    """Announces that peer `who` subscribes to a filter, or unsubscribes if `gone` is set."""

    to: Annotated[int, NodeId("to")]
    who: Annotated[int, NodeId("subscriber")]
    back: Annotated[int, NodeId("next peer on the way back")]
    key: Annotated[int, Int("key", 0, KEY)]
    filter: Annotated[int, Int("filter", 0, MOST)]
    gone: Annotated[int, Flag("unsubscribes")]
    passed: Annotated[int, Int("peers passed", 0, LONGEST)]


class Pub(NamedTuple):
    """An event on its way to the rendezvous of one of its attributes."""

    to: Annotated[int, NodeId("to")]
    key: Annotated[int, Int("key", 0, KEY)]
    event: Annotated[int, Int("event", 0, MOST)]
    publication: Annotated[int, Int("publication", 0, 0)]
    passed: Annotated[int, Int("peers passed", 0, LONGEST)]


class Note(NamedTuple):
    """An event on its way to subscribers."""

    to: Annotated[int, NodeId("to")]
    event: Annotated[int, Int("event", 0, MOST)]
    publication: Annotated[int, Int("publication", 0, 0)]
    passed: Annotated[int, Int("peers passed", 0, LONGEST)]
    size: Annotated[int, Int("targets", 0, "n")]
    targets: Annotated[Ints, NodeId("subscriber")]


class RbState(ChordState, ContentState, Protocol):
    """The complete state, as rules see it."""

    @property
    def rendezvous(self) -> Rendezvous: ...


def place_of(key: int) -> int:
    """Return the position of a key on the Chord circle, which is twice as long as the range of keys."""
    return 2 * key


# --- subscribing


def on_subscribe(st: RbState, net: RoutedNet, v: int, j: int, m: Subscribe) -> None:
    add_own(st.rendezvous, v, m.filter)
    tell(st, net, v, m.filter, 0)


def on_unsubscribe(st: RbState, net: RoutedNet, v: int, j: int, m: Unsubscribe) -> None:
    remove_own(st.rendezvous, v, m.filter)
    tell(st, net, v, m.filter, 1)


def tell(st: RbState, net: RoutedNet, v: int, f: int, gone: int) -> None:
    """Send a SUB for filter f to the rendezvous peer of each of its attributes. With `gone` = 1 it is an unsubscription."""
    keys = st.content.filter_keys[f]
    for i in range(len(keys)):
        if keys[i] != NONE:
            on_sub(st, net, v, NONE, Sub(NONE, v, v, keys[i], f, gone, 0))


def renew(st: RbState, net: RoutedNet, v: int) -> None:
    """Every lease: send all of v's subscriptions again, unless renewal is turned off."""
    for k in range(st.rendezvous.owned[v] if st.par.renewal == LEASES else 0):
        tell(st, net, v, st.rendezvous.own[v][k], 0)


def clean(st: RbState, net: RoutedNet, v: int) -> None:
    """Every period: delete the records whose leases have expired."""
    if st.par.renewal == LEASES:
        remove_old_records(st.rendezvous, v, net.now(), st.par.forget_s)


def on_sub(st: RbState, net: RoutedNet, v: int, j: int, m: Sub) -> None:
    """Forward a SUB towards its rendezvous, which stores it. With `delivery = tree`, every peer on its route does too."""
    # `to` is the next peer on the Chord circle towards the key, or v itself if v is the key's rendezvous.
    to, by_tree = next_peer(st, v, place_of(m.key)), st.par.delivery == TREE
    if to == v or (by_tree and m.who != v):
        keep(st, net, v, m)
    if to != v and m.passed < LONGEST:
        # Events will return through `back`: peer by peer along this route, or directly to the subscriber.
        back = v if by_tree else m.who
        net.send(v, Sub(to, m.who, back, m.key, m.filter, m.gone, m.passed + 1))


def keep(st: RbState, net: RoutedNet, v: int, m: Sub) -> None:
    """Store the record of a subscription, or delete it if the SUB is an unsubscription."""
    r = st.rendezvous
    if m.gone == 1:
        k = find_record(r, v, m.who, m.filter)
        if k != NONE:
            remove_record(r, v, k)
    else:
        k = write_record(r, v, m.who, m.filter, net.now())
        if k != NONE:
            r.back[v][k] = m.back


# --- publishing


def on_publish(st: RbState, net: RoutedNet, v: int, j: int, m: Publish) -> None:
    """Send one PUB for each key (attribute hash) of the event, towards the rendezvous peer of that key."""
    is_new(st, net, st.rendezvous, v, m.publication)  # the publisher does not get it back
    keys = st.content.keys[m.event]
    for i in range(len(keys)):
        if keys[i] != NONE:
            on_pub(st, net, v, NONE, Pub(NONE, keys[i], m.event, m.publication, 0))


def on_pub(st: RbState, net: RoutedNet, v: int, j: int, m: Pub) -> None:
    """Forward an event towards the rendezvous of its key. The rendezvous notifies the matching subscribers."""
    r, to, size = st.rendezvous, next_peer(st, v, place_of(m.key)), 0
    if to != v:
        if m.passed < LONGEST:
            net.send(v, Pub(to, m.key, m.event, m.publication, m.passed + 1))
        return
    # v is the rendezvous. A filter counts only under one of its keys, so that it is not notified once per attribute.
    for k in range(end_of_records(r, v)):
        if key_of(st, r.filter[v][k]) == m.key and matches(st, r.filter[v][k], m.event):
            size = add_due(st, v, k, size)
    notify(st, net, v, m.event, m.publication, 0, size)


def add_due(st: RbState, v: int, k: int, size: int) -> int:
    """Add the subscriber of v's k-th record to the recipients of an event, unless it is listed. Return their number.

    The `size` recipients so far are in the scratch row `due`, and `way` has the next peer towards each of them.
    """
    r = st.rendezvous
    for i in range(size):
        if r.due[v][i] == r.who[v][k]:
            return size
    if r.who[v][k] == NONE:
        return size
    r.due[v][size], r.way[v][size] = r.who[v][k], r.back[v][k]
    return size + 1


def notify(st: RbState, net: RoutedNet, v: int, event: int, publication: int, passed: int, size: int) -> None:
    """Send an event to the recipients that `add_due` has listed, with one NOTE for all that have the same next peer.

    `size` is the number of recipients, and `passed` counts the peers that the NOTE has passed, as a hop limit.
    """
    r = st.rendezvous
    for i in range(size):
        to, count = r.way[v][i], 0
        # Move the recipients behind the peer `to` into `targets`. Setting their `way` to NONE marks them as served.
        for k in range(i, size):
            if r.way[v][k] == to and to != NONE:
                r.targets[v][count], r.way[v][k] = r.due[v][k], NONE
                count += 1
        if count > 0 and to == v:
            deliver(st, net, v, event, publication)
        elif count > 0 and passed < LONGEST:
            net.send(v, Note(to, event, publication, passed + 1, count, r.targets[v]))


def on_note(st: RbState, net: RoutedNet, v: int, j: int, m: Note) -> None:
    """Deliver the event if v is a target, and forward it to the other targets along the routes of their SUBs."""
    r, size = st.rendezvous, 0
    for i in range(m.size):
        if m.targets[i] == v:
            deliver(st, net, v, m.event, m.publication)
        else:
            for k in range(end_of_records(r, v)):
                if r.who[v][k] == m.targets[i] and matches(st, r.filter[v][k], m.event):
                    size = add_due(st, v, k, size)
    notify(st, net, v, m.event, m.publication, m.passed, size)


def deliver(st: RbState, net: RoutedNet, v: int, event: int, publication: int) -> None:
    """Deliver an event to v's application once, even if two of its filters match at two rendezvous peers."""
    if is_wanted(st, st.rendezvous, v, event) and is_new(st, net, st.rendezvous, v, publication):
        net.deliver(v, event, publication)


# --- the judge and the inspector


def judge(st: RbState, truth: Truth, wrong: Any) -> None:
    """Add each peer's missing and superfluous records to `wrong`. A record belongs wherever a SUB would be stored."""
    r = st.rendezvous
    # Count the missing records: each filter is sent towards each of its keys (attribute hashes).
    for who in range(st.env.n):
        for i in range(r.owned[who] if works(st, truth, who) else 0):
            keys = st.content.filter_keys[r.own[who][i]]
            for k in range(len(keys)):
                if keys[k] != NONE:
                    find_missing(st, truth, who, r.own[who][i], keys[k], wrong)
    # Count the superfluous records.
    for node in range(st.env.n):
        for k in range(end_of_records(r, node)):
            who = r.who[node][k]
            if who != NONE and works(st, truth, who):
                wrong[node] += not is_right(st, truth, node, k)


def find_missing(st: RbState, truth: Truth, who: int, f: int, key: int, wrong: Any) -> None:
    """Follow the SUB of subscriber `who` for filter f towards `key`, and count its missing records in `wrong`."""
    at = who
    for _ in range(LONGEST + 1):
        to = next_peer(st, at, place_of(key))
        # The rendezvous, whose next peer is itself, keeps a record. With `delivery = tree`, so do the peers on the route.
        keeps = to == at or (st.par.delivery == TREE and at != who)
        wrong[at] += keeps and find_record(st.rendezvous, at, who, f) == NONE
        if not is_other(at, to):
            return
        at = to


def is_right(st: RbState, truth: Truth, node: int, k: int) -> bool:
    """Whether a node should have its k-th record, because a SUB of a current subscription would be stored there."""
    r = st.rendezvous
    who, f, back, sender = r.who[node][k], r.filter[node][k], r.back[node][k], node
    if find_own(r, who, f) == NONE or not are_connected(st, truth, node, who):
        return False
    if st.par.delivery == TREE:
        sender = back
    # `back` is the next peer towards the subscriber. It must be the subscriber itself or, with `delivery = tree`,
    # another peer that has the record too.
    if back != who and (sender == node or back == NONE or find_record(r, back, who, f) == NONE):
        return False
    # For one of the filter's keys, Chord must lead from `sender` to this node. A rendezvous leads to itself.
    keys = st.content.filter_keys[f]
    for i in range(len(keys)):
        if keys[i] != NONE and next_peer(st, sender, place_of(keys[i])) == node:
            return are_connected(st, truth, node, sender)
    return False


def facts(st: RbState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    return record_facts(st.rendezvous, v, "the hash of one of their attributes leads here")


def table(st: RbState, v: int, event: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of node v's records, with those that match the event first."""

    def cells(k: int) -> tuple[Any, ...]:
        return st.rendezvous.back[v][k], application.renewed(now - st.rendezvous.heard[v][k], st.par.lease_s)

    return record_table(st, st.rendezvous, v, event, [("notified through", "node"), ("renewed", "")], cells)


RENDEZVOUS = Layer(
    name="rendezvous",
    key="rendezvous",
    title="Rendezvous",
    step="Update the rendezvous",
    summary="The hash of an attribute leads subscriptions and events to the same peer.",
    state=Rendezvous,
    every={renew: "lease_s", clean: "clean_s"},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Sub: on_sub,
        Pub: on_pub,
        Note: on_note,
    },
    messages=(
        Message(Pub, "PUB", "publication", "An event on its way to a rendezvous."),
        Message(Note, "NOTE", "publication", "An event on its way to subscribers.", targets="targets"),
        Message(Sub, "SUB", "subscription", "A subscription on its way to a rendezvous."),
    ),
    judge=Judge(everywhere=judge, cached=True, by_filter=True),
    facts=facts,
    table=table,
    check=application.check_leases,
    params=(
        Param(
            "delivery",
            "direct",
            "Delivery",
            "How events get from the rendezvous to subscribers.",
            choices=(
                ("direct", "a message to each subscriber"),
                ("tree", "back along the routes of the subscriptions"),
            ),
        ),
        RENEWAL,
        *application.LEASES,
        RECORDS,
        REMEMBERED,
        REMEMBER_S,
    ),
)


RB = ProtocolSpec(
    name="rb",
    title="RB",
    summary="Subscriptions and events meet at the peer that the hash of an attribute leads to.",
    source="Briones, Koldehofe, Rothermel: SPINE: Publish/Subscribe for Wireless Mesh Networks (I2CS 2008), §4.1.1",
    layers=(with_routing(CHORD), RENDEZVOUS),
    requests=by_content.REQUESTS,
    stabilises=True,
    promises=Promises(settle_s=80.0, subscribe_s=2.0),
    profile=Profile(
        full_name="Rendezvous on a Chord ring (RB)",
        family=Family.MESH,
        how="All nodes form a Chord ring, ordered by the hashes of their numbers. Subscriptions "
        "and publications travel along it to the node that the hash of an attribute leads "
        "to: the rendezvous. That node notifies the subscribers, however far from them it is "
        "in the network.",
        assumes=(
            ASSUMES_ROUTES,
            "Every node can ask some other node to let it join the ring.",
        ),
    ),
)

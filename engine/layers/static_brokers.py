"""Spreads subscriptions over a tree of brokers that does not change. Simple Routing and Phoenix use this module.

A SUB floods the tree, from the subscriber's broker to all others. A broker with a new parent waits for `silence_s`, and so
does every node at the beginning, so that the tree is complete. A message that was not acknowledged is sent again. A broker
that joins the tree exchanges subscriptions with its parent. Nothing else is sent twice, so if links of the tree change, the
routes stay wrong.

A node's records of itself hold the subscriptions that it has reported to the others.

A layer over the tables of `broker_routes` also declares these fields, and takes the rules below:

    reported: Annotated[Column[int], REPORTED]
    since: Annotated[Column[float], SINCE]
    shared: Annotated[Table[int], "slot", SHARED]
    repeats: Annotated[Table[int], "records", REPEATS]
    repeat_s: Annotated[Table[float], "records", REPEAT_S]
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Flag, Int, Message, Net, NodeId, Seconds
from engine.core.promises import Assumption, Promise, Promises
from engine.layers.broker_filters import has_filter, is_sorted, own_in_order, place_of, set_filter
from engine.layers.broker_routes import FILTER, RoutesState, tell_brokers
from engine.layers.broker_tree import NewParent, in_tree, is_broker, is_recent
from engine.layers.by_content import MOST, Subscribe, Unsubscribe
from engine.layers.records import add_own, end_of_records, find_own, remove_own

AT_ONCE = 8  # subscriptions that one rule sends
REPORTED = Int("Its broker has been told everything", 0, MOST)
SHARED = Int("Records sent to this broker", 0, MOST)
SINCE = Seconds("When it got its parent", start=0.0)
SUBJECT_BITS = 32  # of an entry in `repeats`; the subscriber has the bits above
REPEATS = Int("Message that waits to be repeated", 0, 1 << 52)
REPEAT_S = Seconds("When it is repeated")
MOST_REPEATS = 4  # of one message that may wait at a broker
WEAKNESSES = {
    Promise.LINK_FAILS: "It assumes a static tree, so routes still use the failed link (MFT §3.1, §5).",
    Promise.ONE_WAY: "It assumes a static tree, whose links work both ways (MFT §3, §3.1).",
    Promise.NODE_FAILS: "It assumes a static tree, so routes still use the failed broker (MFT §3.1, §5).",
    Promise.REBOOT: "Subscriptions are not renewed, so a broker that starts again lacks them (MFT §3.1).",
    Promise.JOIN: "The paper's tree is given (MFT §3.1). Here the brokers elect the tree, so a new link can change it, "
    "and routes do not follow.",
    Promise.PARTITION: "It assumes a static tree, so routes do not adapt to a partition (MFT §3.1, §5).",
    Promise.MERGE: "Subscriptions are not renewed, so the other partition never hears of them (MFT §3.1, §5).",
    Promise.CORRUPTION: "Subscriptions are not renewed, so a wrong entry stays (MFT §3.1).",
}
PROMISES = Promises(
    WEAKNESSES,
    settle_s=10.0,
    assumptions={
        Assumption.FIFO: "If a subscription overtakes an earlier unsubscription, it is lost permanently. "
        "The paper assumes FIFO channels (MFT §3)."
    },
    subscribe_s=0.5,
    reconstructed=(Promise.JOIN,),
)


class Sub(NamedTuple):
    """Announces that node s subscribes to a filter or unsubscribes from it. `channel` is the number of the filter."""

    channel: Annotated[int, FILTER]
    on: Annotated[int, Flag("wanted")]
    s: Annotated[int, NodeId("subscriber")]


SUB = Message(
    Sub, "SUB", "subscription", "A subscription to a filter, or an unsubscription.", shown=("s", "on")
)


def on_subscribe(st: RoutesState, net: Net, v: int, j: int, m: Subscribe) -> None:
    add_own(st.routes, v, m.filter)
    st.routes.reported[v] = 0
    report(st, net, v)


def on_unsubscribe(st: RoutesState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    remove_own(st.routes, v, m.filter)
    st.routes.reported[v] = 0
    report(st, net, v)


def on_new_parent(st: RoutesState, net: Net, v: int, j: int, m: NewParent) -> None:
    """Record when a broker's parent changed. It reports its subscriptions only after the tree has had time to settle."""
    if is_broker(st, v):
        st.routes.since[v] = net.now()


def report(st: RoutesState, net: Net, v: int) -> None:
    """Send up to AT_ONCE subscriptions that other nodes lack. If there may be more, v continues by sending itself a SUB."""
    for _ in range(AT_ONCE):
        if not (share_one(st, net, v) or report_one(st, net, v)):
            return
    net.after(v, 0.0, Sub(0, 0, v))


def report_one(st: RoutesState, net: Net, v: int) -> bool:
    """Report one change of v's own subscriptions to its broker or to the other brokers. Return whether there was one."""
    routes, parent = st.routes, st.overlay.parent[v]
    # Do nothing if all is reported, if the tree may still be settling, or if v is a client without a broker.
    if (
        routes.reported[v] != 0
        or is_recent(st, net, routes.since[v])
        or (parent == NONE and not is_broker(st, v))
    ):
        return False
    f = first_unreported(routes, v)
    m = Sub(f, 0 if find_own(routes, v, f) == NONE else 1, v)
    # MOST means that no change is left. Otherwise v records the change in its own table, which fails if that is full.
    if f == MOST or not set_filter(routes, v, v, f, m.on):
        routes.reported[v] = 1
        return False
    if is_broker(st, v):
        tell_brokers(st, net, v, NONE, m)
    else:
        net.unicast(v, parent, m)
    return True


def first_unreported(routes: Any, v: int) -> int:
    """Return the smallest filter whose subscription or unsubscription v has not reported, or MOST if there is none."""
    # The entries that v's table has for v itself are the filters that it has reported. The first `reported` of them equal
    # its subscriptions. The first loop finds subscriptions without an entry, and the second entries without a subscription.
    first, reported = MOST, own_in_order(routes, v, v) if is_sorted(routes, v) else 0
    for k in range(reported, routes.owned[v]):
        if not has_filter(routes, v, v, routes.own[v][k]):
            first = min(first, routes.own[v][k])
    for k in range(place_of(routes, v, v, 0) + reported, place_of(routes, v, v + 1, 0)):
        if find_own(routes, v, routes.filters[v][k]) == NONE:
            first = min(first, routes.filters[v][k])
    return first


def share_one(st: RoutesState, net: Net, v: int) -> bool:
    """Send one stored subscription of broker v to a tree neighbour that has not had them all. Return whether one was sent.

    `shared[j]` is the index of the next record for the neighbour at slot j, or MOST if that neighbour needs no more.
    """
    routes, shared = st.routes, st.routes.shared[v]
    for j in range(len(shared) if is_broker(st, v) else 0):
        if in_tree(st, v, j) and shared[j] != MOST:
            for k in range(shared[j], end_of_records(routes, v)):
                s = routes.who[v][k]
                # The neighbour needs no record of a subscriber that lies behind it.
                if s != NONE and routes.next[v][s] != j:
                    shared[j] = k + 1
                    net.unicast(v, j, Sub(routes.filters[v][k], 1, s))
                    return True
            shared[j] = MOST
        elif st.overlay.its_leader[v][j] == st.overlay.leader[v] != NONE:
            shared[j] = MOST  # it has joined the tree elsewhere
    return False


def on_sub(st: RoutesState, net: Net, v: int, j: int, m: Sub) -> None:
    """Apply a subscription or unsubscription (SUB) to broker v's table, and forward it if the table has changed.

    With j = NONE the SUB is v's own timer message: v goes on reporting its own subscriptions, or resends a lost SUB.
    """
    s = m.s
    if s == v and j == NONE:
        report(st, net, v)
    if s in (v, NONE) or not is_broker(st, v):
        return
    if j == NONE:
        # The repeat carries the current state of the subscription, which may have changed since the SUB was lost.
        repeat(st, net, v, Sub(m.channel, 1 if has_filter(st.routes, v, s, m.channel) else 0, s))
    elif set_filter(st.routes, v, s, m.channel, m.on):
        st.routes.next[v][s] = j
        tell_brokers(st, net, v, j, m)


# --- messages that were not acknowledged


def on_lost_sub(st: RoutesState, net: Net, v: int, j: int, m: Sub) -> None:
    """Arrange to resend an unacknowledged subscription, unless it is another node's and enough repeats are pending."""
    if m.s == v or reserve_repeat(st, net, v, m.s, m.channel):
        sub_back(st, net, v, j, m)


def reserve_repeat(st: RoutesState, net: Net, v: int, s: int, subject: int) -> bool:
    """Return whether to repeat a lost message about subscriber s, and record the repeat. `subject` identifies the message.

    A repeat goes to all neighbours in the tree. If each lost copy caused its own repeat, the copies would multiply as
    soon as a broker loses more than one of them on average.
    """
    repeats, due, now = st.routes.repeats[v], st.routes.repeat_s[v], net.now()
    # Count the pending repeats of this message, and find an entry that is free because its repeat is not pending.
    key, waiting, free = s << SUBJECT_BITS | subject, 0, NONE
    for k in range(len(repeats)):
        if not now < due[k] <= now + st.par.heartbeat_s:
            free = k
        elif repeats[k] == key:
            waiting += 1
    # Without a free entry the repeat cannot be recorded, so it is allowed only if no other repeat of it is pending.
    if waiting >= (MOST_REPEATS if free != NONE else 1):
        return False
    if free != NONE:
        repeats[free], due[free] = key, now + st.par.heartbeat_s
    return True


def sub_back(st: RoutesState, net: Net, v: int, j: int, m: Sub) -> None:
    """Arrange to send an unacknowledged SUB again. If it is v's own SUB, mark that change as not yet reported."""
    if m.s == v:
        set_filter(st.routes, v, v, m.channel, 1 - m.on)
        st.routes.reported[v] = 0
    else:
        came_back(st, net, v, j, m)


def came_back(st: RoutesState, net: Net, v: int, j: int, m: Any) -> None:
    """Schedule the repeat of an unacknowledged message: v receives it from slot NONE after one heartbeat period."""
    net.after(v, st.par.heartbeat_s, m)


def repeat(st: RoutesState, net: Net, v: int, m: Any) -> None:
    """Send m again: a client to its broker, and a broker to all tree neighbours except the next hop to the subscriber.

    A node that already knows the message ignores it.
    """
    if is_broker(st, v):
        tell_brokers(st, net, v, st.routes.next[v][m.s], m)
    elif st.overlay.parent[v] != NONE:
        net.unicast(v, st.overlay.parent[v], m)

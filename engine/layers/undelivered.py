"""Keeps events at brokers for unreachable subscribers, and sends them later. Phoenix and MFT-PubSub use this module.

A layer over the tables of `broker_routes` and `event_store` also declares these fields, takes the rules below, and adds
PARAMS to its parameters:

    waits: Annotated[Sparse[int], "node", WAITS]       set it at news of a subscriber, and then send a `Resend`
    failed: Annotated[Table[float], "slot", FAILED]

The papers send kept events only at news of a subscriber, and do not repeat them: that is `replay` = once. By default,
brokers keep an event until it is acknowledged, and also try every `retry_s`, so that a short outage leaves no event behind.
In a crowded network that costs many messages.
"""

from typing import Annotated, NamedTuple

from engine.core.declare import NONE, Flag, Int, Message, Net, NodeId, Param, Period, Seconds
from engine.core.demand import Demand, Size
from engine.core.search import where, where_not
from engine.layers.broker_routes import (
    EVENT,
    MOST_KEPT,
    Pub,
    RoutesState,
    events_under_way,
    forward,
    is_new,
    is_open,
    matched_subscriber,
    publish,
    receive,
)
from engine.layers.broker_tree import NEVER, is_broker
from engine.layers.by_content import Publish
from engine.layers.event_store import STORE, keep, oldest_for
from engine.layers.records import end_of_records, is_wanted

AT_ONCE = 8  # kept events that are sent without a pause
WAITS = Flag("Gets what is kept for it next")
FAILED = Seconds("A kept event came back from there", start=NEVER)
ONCE = 1  # the index of "once" among the choices of `replay`
STORES = (
    40  # promised to each subscriber: the default `store` has room for 23 subscribers with that many events
)


def events_to_keep(demand: Demand) -> int:
    """Return the automatic size of `store`.

    For each subscriber, it holds the events during a change of broker, and during outages until the next retry.
    """
    nodes, events = demand.nodes + demand.joins, events_under_way(demand)
    if not demand.has_memory_faults:
        events += demand.publications_in_outages(2.0 * demand.params["silence_s"] + demand.params["retry_s"])
    return min(events * min(demand.subscriptions, nodes), MOST_KEPT // nodes)


PARAMS = (
    STORE._replace(size=Size(events_to_keep)),
    Param(
        "replay",
        "again",
        "Kept events",
        "How often a broker sends an event that it kept.",
        choices=(
            ("again", "until it is acknowledged"),
            ("once", "only once, when the broker hears of the subscriber, as in the paper"),
        ),
    ),
    Period(
        "retry_s",
        10.0,
        "Retry period",
        "How often brokers try to reach subscribers that events are kept for.",
        phrase="retries every",
    ),
    Param(
        "pause_s",
        0.2,
        "Pause",
        f"The pause between one batch of {AT_ONCE} kept events and the next.",
        0.01,
        10.0,
        "s",
    ),
)


class Rep(NamedTuple):
    """An event that was kept for subscriber s."""

    channel: Annotated[int, EVENT]
    publication: Annotated[int, Int("publication", 0, 0)]
    s: Annotated[int, NodeId("subscriber")]


class More(NamedTuple):
    """A timer message that makes the broker send more of the events that it keeps for subscriber s."""

    s: Annotated[int, NodeId("subscriber")]


class Resend(NamedTuple):
    """A message to the broker itself: send the kept events of the next waiting subscriber, from node s on."""

    s: Annotated[int, NodeId("subscriber")]
    retry: Annotated[int, Flag("there is no news of it")]


REP = Message(
    Rep, "REP", "publication", "An event that was kept for a subscriber.", shown=("s",), only_for="s"
)
TO_ONESELF = (
    Message(More, "more", "local", "Sends more of the events that were kept for a subscriber."),
    Message(Resend, "resend", "local", "Sends the events that were kept for the next subscriber."),
)


def on_publish(st: RoutesState, net: Net, v: int, j: int, m: Publish) -> None:
    if publish(st, net, v, m):
        route(st, net, v, NONE, Pub(m.event, m.publication))


def on_pub(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    if receive(st, net, v, m):
        route(st, net, v, j, m)


def route(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    """Forward an event, and keep it for the matching subscribers that v cannot reach."""
    if forward(st, net, v, j, m):
        return
    for k in range(end_of_records(st.routes, v)):
        s = matched_subscriber(st, v, k, m.channel)
        if s != NONE and not is_open(st, v, s):
            keep(st.routes, v, m.channel, m.publication, s)


def pub_back(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    """Keep an event that slot j did not acknowledge for all matching subscribers behind that slot. A client drops it.

    It is also kept for the neighbour at slot j itself, although that subscriber may have moved to another broker by now.
    """
    for k in range(end_of_records(st.routes, v) if is_broker(st, v) else 0):
        s = matched_subscriber(st, v, k, m.channel)
        if s != NONE and (st.routes.next[v][s] == j or st.overlay.peer[v][j] == s):
            keep(st.routes, v, m.channel, m.publication, s)


def on_rep(st: RoutesState, net: Net, v: int, j: int, m: Rep) -> None:
    """Deliver a kept event at its subscriber. A broker forwards it, or keeps it if it has no usable route."""
    if m.s == v:
        # The broker that kept the event may have missed an unsubscription.
        if is_wanted(st, st.routes, v, m.channel) and is_new(st, v, m.publication):
            net.deliver(v, m.channel, m.publication)
    elif m.s != NONE and is_broker(st, v):
        if is_open(st, v, m.s) and st.routes.next[v][m.s] != j:
            net.unicast(v, st.routes.next[v][m.s], m)
        else:
            keep(st.routes, v, m.channel, m.publication, m.s)


def rep_back(st: RoutesState, net: Net, v: int, j: int, m: Rep) -> None:
    """Record that slot j did not acknowledge a kept event, and keep the event again unless `replay` is once."""
    st.routes.failed[v][j] = net.now()
    if st.par.replay != ONCE:
        keep(st.routes, v, m.channel, m.publication, m.s)


def replay(st: RoutesState, net: Net, v: int, s: int, most: int) -> None:
    """Send the oldest `most` events that v keeps for subscriber s, and schedule the rest for after a pause."""
    # y is the slot of the next hop towards s.
    routes, y = st.routes, st.routes.next[v][s]
    routes.waits[v][s] = 0
    for _ in range(most):
        k = oldest_for(routes, v, s)
        if k == NONE or s == v or not is_open(st, v, s):
            return
        # This frees the entry. If the event is not acknowledged, `rep_back` may store it again.
        routes.owed[v][k] = NONE
        net.unicast(v, y, Rep(routes.topic[v][k], routes.kept[v][k], s))
    if oldest_for(routes, v, s) != NONE:
        net.after(v, st.par.pause_s, More(s))


def on_more(st: RoutesState, net: Net, v: int, j: int, m: More) -> None:
    """Send the next batch of kept events, unless the previous batch was not acknowledged."""
    y = st.routes.next[v][m.s]
    if y != NONE and not 0.0 <= net.now() - st.routes.failed[v][y] <= 2.0 * st.par.pause_s:
        replay(st, net, v, m.s, AT_ONCE)


def retry(st: RoutesState, net: Net, v: int) -> None:
    """Every period: start to resend the stored events of all subscribers that were unreachable, unless `replay` is once."""
    if st.par.replay == ONCE:
        return
    for k in where_not(st.routes.owed[v], NONE):
        st.routes.waits[v][st.routes.owed[v][k]] = 1
    # This starts at node 0, and marks the pass as a retry, which sends only one event to each subscriber.
    net.after(v, 0.0, Resend(0, 1))


def replay_next(st: RoutesState, net: Net, v: int, m: Resend) -> int:
    """Send kept events to the next waiting subscriber, and return that subscriber, or NONE. A retry sends only one event.

    Subscribers are served one after the other, because one call of a rule can send only a limited number of messages.
    """
    for s in where(st.routes.waits[v], 1, m.s):
        replay(st, net, v, s, 1 if m.retry == 1 else AT_ONCE)
        return s
    return NONE


def on_resend(st: RoutesState, net: Net, v: int, j: int, m: Resend) -> None:
    """Send kept events to the next waiting subscriber, and schedule the same for the subscriber after it."""
    s = replay_next(st, net, v, m)
    if s != NONE:
        net.after(v, 0.0, Resend(s, m.retry))

"""Handles routes of MFT-PubSub that seem open but lead nowhere. Brokers keep the events that such a route would lose.

MFT §2.3 and §6.1 promise that an undelivered event waits at a broker, but Algorithm 3 hands a lost subscriber over to the
new parent, whatever that parent knows. The parent's route may lead back to the migrating broker, or the parent may not
know the subscriber. A PUB does not name its subscribers and is never sent back, so nobody would notice the loss.
These rules are ours. They change no route.

A layer over `undelivered` declares these fields, calls `turn` to change a route, and takes the rules below:

    dead_end: Annotated[Sparse[int], "node", DEAD_END]
    highest: Annotated[Column[int], HIGHEST]
    turned_after: Annotated[Table[int], "slot", TURNED_AFTER]
"""

from engine.core.declare import NONE, Int, Net, Slot
from engine.core.search import where, where_not
from engine.layers.broker_filters import places_of
from engine.layers.broker_routes import Pub, RoutesState, matched_subscriber, next_match, publish, receive
from engine.layers.broker_tree import is_broker
from engine.layers.by_content import Publish
from engine.layers.event_store import LARGEST, keep
from engine.layers.records import end_of_records
from engine.layers.undelivered import pub_back, route

DEAD_END = Slot("Neighbour whose route to it leads here")
HIGHEST = Int("Highest event routed", NONE, LARGEST, NONE)
TURNED_AFTER = Int("Highest event routed when a route turned away", NONE, LARGEST, NONE)


def turn(st: RoutesState, v: int, s: int, j: int) -> None:
    """Change broker v's next hop to subscriber s to slot j.

    Events that were sent to the old next hop may still come back unacknowledged. So `turned_after` records the highest
    publication number so far for that neighbour, by which `on_lost_pub` recognises them.
    """
    routes, y = st.routes, st.routes.next[v][s]
    if y not in (j, NONE) and st.overlay.peer[v][y] != s:  # `pub_back` keeps the events for that neighbour
        routes.turned_after[v][y] = routes.highest[v]
    routes.next[v][s], routes.dead_end[v][s] = j, NONE


def on_publish(st: RoutesState, net: Net, v: int, j: int, m: Publish) -> None:
    """Route a new event. A client without a broker sends it to the broker that it heard last, if that was recent."""
    if publish(st, net, v, m):
        route_or_keep(st, net, v, NONE, Pub(m.event, m.publication))
    elif st.overlay.parent[v] == NONE and silent_broker(st, net, v) != NONE:
        net.unicast(v, silent_broker(st, net, v), Pub(m.event, m.publication))


def silent_broker(st: RoutesState, net: Net, v: int) -> int:
    """Return the slot of the broker that client v heard last, if that broker may only be waiting for its leader, or NONE.

    A broker that is cut off from its leader sends no heartbeat until it becomes a leader. Its clients drop it meanwhile.
    """
    heard, found = st.overlay.heard[v], NONE
    # A broker counts only if it was heard after this time. The loop raises the time to find the most recent broker.
    latest = net.now() - st.par.silence_s - 2.0 * st.par.heartbeat_s
    for j in range(len(heard)):
        if heard[j] > latest:
            found, latest = j, heard[j]
    return found


def on_pub(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    if receive(st, net, v, m):
        route_or_keep(st, net, v, j, m)


def route_or_keep(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    """Forward an event that came from slot j (NONE: from v itself), and store it for subscribers that it cannot reach.

    Besides subscribers without a route, these are subscribers with a dead end: a neighbour whose own route to them leads
    back to v. The event is lost there if v would send it to that neighbour, or if it came from there and stops at v.
    """
    routes = st.routes
    routes.highest[v] = max(routes.highest[v], m.publication)
    route(st, net, v, j, m)
    # First case: v's next hop to a matching subscriber is a dead end.
    k = next_match(st, v, 0, m.channel) if _may_have_dead_end(st, v) else NONE
    while k != NONE:
        s = matched_subscriber(st, v, k, m.channel)
        k = next_match(st, v, k + 1, m.channel)
        if s != NONE and routes.next[v][s] == routes.dead_end[v][s] != NONE:
            keep(routes, v, m.channel, m.publication, s)
    if j == NONE:
        return
    # Second case: the sender routes to s through v, but v knows no filter of s that would take the event further.
    for s in where(routes.dead_end[v], j):
        # Only the sender knows the latest filters of s. If the event does not match them, s will ignore it.
        if routes.next[v][s] != j and not is_matched(st, v, s, m.channel):
            keep(routes, v, m.channel, m.publication, s)


def _may_have_dead_end(st: RoutesState, v: int) -> bool:
    """Return False if broker v certainly knows no neighbour whose route to a subscriber leads back to v (a dead end).

    This only saves a search of v's subscriptions. If they are fewer than the nodes, that search is cheaper than the check,
    so the result is True without checking.
    """
    if end_of_records(st.routes, v) < st.env.n:
        return True
    for _ in where_not(st.routes.dead_end[v], NONE):
        return True
    return False


def is_matched(st: RoutesState, v: int, s: int, event: int) -> bool:
    """Whether v knows a filter of subscriber s that matches the event."""
    for k in places_of(st.routes, v, s):
        if matched_subscriber(st, v, k, event) == s:
            return True
    return False


def on_lost_pub(st: RoutesState, net: Net, v: int, j: int, m: Pub) -> None:
    """Store an event that the neighbour at slot j did not acknowledge, so that it can be sent again later.

    If routes have turned away from slot j since the event was sent, it is kept for every matching subscriber.
    """
    pub_back(st, net, v, j, m)
    # `turned_after` is the highest publication that v had routed when a route last changed from slot j to another slot.
    if is_broker(st, v) and m.publication <= st.routes.turned_after[v][j]:
        for k in range(end_of_records(st.routes, v)):
            s = matched_subscriber(st, v, k, m.channel)
            if s != NONE:
                keep(st.routes, v, m.channel, m.publication, s)

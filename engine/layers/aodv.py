"""The AODV layer finds routes to single nodes on demand. Higher layers send their events through it.

Source: RFC 3561. A layer above sends its node a `Send`, and the other node's layer gets an `Arrived`.

  RREQ   asks for a route to `target`; it floods the network, at first only a few hops, and leaves reverse routes
  RREP   the reply, which follows the reverse route
  RERR   the sender no longer has a route to these nodes
  HELLO  every period, from nodes that carry events; a next hop that is silent for two periods counts as lost
  ECHO   to a neighbour that did not acknowledge a message, and back; it tests whether the link works both ways again

This module forwards events. `aodv_discovery` finds routes, and `aodv_routes` keeps them. Stabilises: no. The deviations
from the RFC are listed in engine/protocols/aodv.py.
"""

from collections import Counter
from collections.abc import Callable
from math import ceil
from typing import Any

from engine.core.declare import NONE, Handler, Layer, Message, Net, Param, Period
from engine.core.demand import Demand, Size
from engine.core.search import where, where_not
from engine.layers.aodv_discovery import (
    abandon_search,
    on_rrep,
    on_rrep_back,
    on_rreq,
    on_search,
    on_wait,
    start_search,
)
from engine.layers.aodv_routes import (
    admit,
    break_link,
    delete_s,
    give_up,
    has_route,
    is_rebooting,
    is_silent,
    is_within,
    learn,
    on_echo,
    on_rerr,
    raised,
    remember,
    renew,
    send_waiting,
)
from engine.layers.aodv_state import (
    ACTIVE_ROUTE_S,
    BUSY_S,
    HELLO_LOSS,
    MOST_HOPS,
    NET_DIAMETER,
    NET_TRAVERSAL_S,
    NEVER,
    NODE_TRAVERSAL_S,
    NUMBER,
    PATH_DISCOVERY_S,
    RREQ_RATELIMIT,
    RREQ_RETRIES,
    SEARCH_REQUESTS,
    SEARCH_S,
    TTL_INCREMENT,
    TTL_START,
    TTL_THRESHOLD,
    Aodv,
    AodvState,
    Arrived,
    Data,
    Echo,
    Hello,
    Rerr,
    Rrep,
    Rreq,
    Search,
    Send,
    Wait,
)
from engine.layers.event_store import STORE, keep
from engine.layers.shown import Shown

__all__ = ["AODV_LAYER", "AodvState", "Arrived", "Send"]
# Programs import these from here, too.
__all__ += ["BUSY_S", "NODE_TRAVERSAL_S", "NUMBER", "PATH_DISCOVERY_S", "RREQ_RETRIES"]
__all__ += ["TTL_INCREMENT", "TTL_START", "TTL_THRESHOLD", "raised"]

MOST_STORED = 1 << 20  # events in the whole network; automatically sized stores do not grow beyond this
DETOURS = 1.25  # the factor by which a route may exceed the longest route at the start; repeated requests allow for more

# --- neighbours


def hello(st: AodvState, net: Net, v: int) -> None:
    """Every period: break the links to silent next hops, and send a HELLO if v is on an active route (§6.9).

    No HELLO is needed if v has broadcast a route request in this period.
    """
    a = st.aodv
    clean(st, net, v)
    for j in range(len(a.heard[v])):
        if is_silent(st, net, v, j):
            break_link(st, net, v, j)
    is_active = not is_rebooting(st, net, v) and is_within(net, a.active_s[v], ACTIVE_ROUTE_S)
    if is_active and not is_within(net, a.broadcast_s[v], st.par.hello_s):
        net.broadcast(v, Hello(a.own[v]))


def on_hello(st: AodvState, net: Net, v: int, j: int, m: Hello) -> None:
    """Store a one-hop route to the sender of a HELLO, unless that neighbour is blacklisted."""
    if admit(st, net, v, j):
        learn(st, net, v, j, st.aodv.peer[v][j], m.number, 1, HELLO_LOSS * st.par.hello_s)


def clean(st: AodvState, net: Net, v: int) -> None:
    """Delete node v's expired routes, and repair entries that only memory corruption can have written.

    Such entries are timestamps too far in the future, and events or route discoveries that would wait forever.
    """
    a, now = st.aodv, net.now()
    # No valid expiry time or timer lies beyond this time.
    horizon = now + delete_s(st)
    if a.reboot_s[v] > now:
        # This time is long past, but differs from NEVER, which would start another wait after a reboot.
        a.reboot_s[v] = NEVER / 2
    for j in range(len(a.failed_s[v])):
        if a.failed_s[v][j] > now:
            a.failed_s[v][j] = NEVER
    for w in where_not(a.seen_s[v], NEVER):
        if a.seen_s[v][w] > now:
            a.next[v][w], a.until[v][w], a.seen_s[v][w] = NONE, NEVER, NEVER
    for w in where_not(a.until[v], NEVER):
        if a.until[v][w] > horizon:
            a.next[v][w], a.until[v][w], a.seen_s[v][w] = NONE, NEVER, NEVER
    for w in where_not(a.next[v], NONE):
        if a.until[v][w] <= now:
            a.next[v][w] = NONE
    # A search radius above 0 means that a route discovery for node w is running.
    for w in where_not(a.radius[v], 0):
        if not now <= a.due_s[v][w] <= horizon:
            abandon_search(st, v, w)
    for w in where(a.waiting[v], 1):
        if a.radius[v][w] == 0:
            abandon_search(st, v, w)


# --- events


def on_send(st: AodvState, net: Net, v: int, j: int, m: Send) -> None:
    """Send an event from the layer above to its target, followed by the events that were waiting for that target."""
    if m.target == v:
        net.after(v, 0.0, Arrived(m.channel, m.publication))
    elif m.target != NONE:
        pass_on(st, net, v, Data(m.target, m.channel, m.publication, st.par.diameter, v))
        if has_route(st, net, v, m.target):
            send_waiting(st, net, v, m.target)


def pass_on(st: AodvState, net: Net, v: int, m: Data) -> None:
    """Send an event to the next hop. Without a route, store the event and start a route discovery (§6.3, §6.12)."""
    # w is the destination, and j is the slot of the next hop.
    a, w, j = st.aodv, m.target, st.aodv.next[v][m.target]
    if j != NONE and is_silent(st, net, v, j):
        break_link(st, net, v, j)
    if not has_route(st, net, v, w):
        if a.waiting[v][w] == 0:
            abandon_search(st, v, w)  # a memory fault may have left events in the store
        keep(a, v, m.channel, m.publication, w)
        a.waiting[v][w] = 1
        # A search radius of 0 means that no route discovery for w is running.
        if a.radius[v][w] == 0:
            start_search(st, net, v, w)
        return
    # The next hop of an idle route need not send hellos, so its silence counts only from this event on.
    if not is_within(net, a.sent_s[v][j], ACTIVE_ROUTE_S):
        a.heard[v][j] = net.now()  # so far it had no reason to send hellos
    a.sent_s[v][j], a.active_s[v] = net.now(), net.now()
    renew(st, net, v, j, w)
    renew(st, net, v, j, a.peer[v][j])
    net.unicast(v, j, m)


def on_data(st: AodvState, net: Net, v: int, j: int, m: Data) -> None:
    """Renew the routes that the event has used, and hand it to the layer above or relay it."""
    a, w = st.aodv, m.target
    a.heard[v][j], a.active_s[v] = net.now(), net.now()
    renew(st, net, v, j, a.peer[v][j])
    renew(st, net, v, j, m.origin)
    remember(st, net, v, m.origin)
    if w == v:
        net.after(v, 0.0, Arrived(m.channel, m.publication))
    elif w != NONE:
        relay(st, net, v, m)


def relay(st: AodvState, net: Net, v: int, m: Data) -> None:
    """Forward the event of another node towards its target, unless its hop limit (`ttl`) is used up.

    If v has no route and is not yet searching for one, it broadcasts a route error (RERR; RFC 3561 §6.11 (ii)). A node
    in the waiting period after a reboot always does so, and restarts that period.
    """
    a, w, rebooting = st.aodv, m.target, is_rebooting(st, net, v)
    a.used_s[v][w] = net.now()
    remember(st, net, v, w)
    if m.ttl <= 1 and has_route(st, net, v, w):
        give_up(st, net, v, w, 0)  # the route is too long, or has a loop
    if rebooting:
        a.reboot_s[v] = net.now()  # §6.13
    if rebooting or (not has_route(st, net, v, w) and a.radius[v][w] == 0):
        a.lost[v][0] = w
        net.broadcast(v, Rerr(1, a.lost[v]))
    if m.ttl > 1:
        pass_on(st, net, v, Data(w, m.channel, m.publication, m.ttl - 1, m.origin))
    elif m.ttl == 1 and st.par.diameter < st.env.n - 1:  # otherwise it went round in a loop
        # Count the drop as an overflow of the parameter `diameter`.
        a.cut_short[v] += 1


def on_data_back(st: AodvState, net: Net, v: int, j: int, m: Data) -> None:
    """Handle an event that the next hop did not acknowledge: break the link, and try another route (§6.10)."""
    st.aodv.failed_s[v][j] = net.now()
    break_link(st, net, v, j)
    if m.target not in (v, NONE):
        pass_on(st, net, v, m)


def diameter_needed(demand: Demand) -> int:
    """Return the automatic value of the parameter `diameter`, which is the hop limit of routes.

    No route passes a node twice, and in a large network routes are much shorter than that bound.
    """
    return min(demand.nodes + demand.joins - 1, max(MOST_HOPS, 2 * demand.longest_route))


def factor_needed(demand: Demand) -> int:
    """Return the automatic `timeout_factor`: the NET_TRAVERSAL_TIME (§10) needed, as a multiple of the RFC's default.

    The default suffices for twice its 2.8 s, because the first repetition of a request renews the routes back.
    """
    round_trip_s = 2.0 * demand.hop_s * demand.longest_route
    return 1 if round_trip_s <= PATH_DISCOVERY_S else ceil(DETOURS * round_trip_s / NET_TRAVERSAL_S)


def events_waiting(demand: Demand) -> int:
    """Return the automatic size of the store in which events wait for a route.

    It has an entry for each subscriber and each event published during the longest route discovery, up to a total of
    MOST_STORED entries in the network.
    """
    subscribers = min(demand.subscriptions, demand.nodes + demand.joins)
    factor = max(demand.params["timeout_factor"], factor_needed(demand))
    wait_s = SEARCH_S * factor + subscribers * SEARCH_REQUESTS / RREQ_RATELIMIT
    return min(demand.publications_within(wait_s) * subscribers, MOST_STORED // demand.nodes)


# --- the inspector


def facts(st: AodvState, v: int, name: Callable[[int], str]) -> list[tuple[str, str, str]]:
    """Return the inspector's rows about node v, each as (label, value, help)."""
    a = st.aodv
    known = [name(w) for w in range(st.env.n) if a.next[v][w] != NONE]
    sought = [name(w) for w in range(st.env.n) if a.radius[v][w] > 0]
    return [
        ("Routes", str(len(known)), ", ".join(known)),
        ("Looks for", ", ".join(sought) or "nobody", "nodes that events wait for"),
    ]


def table(st: AodvState, v: int, channel: int, now: float) -> dict[str, Any]:
    """Return the inspector's table of node v's routes, with the number of events that wait for each route."""
    a = st.aodv
    # This counts the stored events by their destination.
    owed = Counter(a.owed[v])
    # Each row is (destination, next hop, cells).
    rows: list[tuple[int, int, tuple[Any, ...]]] = []
    for w in range(st.env.n):
        j, waiting = a.next[v][w], owed[w]
        if j != NONE:
            next_hop, left = a.peer[v][j], max(0.0, a.until[v][w] - now)
            valid_for = Shown.of(f"{left:.1f} s", seconds=round(float(left), 1))
            rows.append((w, next_hop, (w, next_hop, a.hops[v][w], valid_for, waiting)))
        elif waiting:
            rows.append((w, NONE, (w, NONE, None, None, waiting)))
    columns = (
        ("to", "node"),
        ("next hop", "node"),
        ("hops", ""),
        ("valid for", ""),
        ("events waiting", "count"),
    )
    wait_s = a.reboot_s[v] + delete_s(st) - now
    note = (
        f"The node has rebooted, and takes no part in route discovery for {wait_s:.0f} s."
        if 0 < wait_s <= delete_s(st)
        else ""
    )
    return {"title": "Routes", "columns": columns, "rows": rows, "note": note}


RETURNED: dict[type, Handler] = {Data: on_data_back, Rrep: on_rrep_back}
AODV_LAYER = Layer(
    name="aodv",
    key="aodv",
    title="AODV",
    summary="Nodes discover a route to another node on demand.",
    state=Aodv,
    every={hello: "hello_s"},
    on={
        Send: on_send,
        Data: on_data,
        Rreq: on_rreq,
        Rrep: on_rrep,
        Rerr: on_rerr,
        Hello: on_hello,
        Echo: on_echo,
        Search: on_search,
        Wait: on_wait,
    },
    back=RETURNED,
    messages=(
        Message(Data, "DATA", "publication", "An event for one node.", shown=("target",), only_for="target"),
        Message(
            Rreq, "RREQ", "structure", "A request for a route to a node.", shown=("origin", "target", "ttl")
        ),
        Message(
            Rrep, "RREP", "structure", "A reply with a route to a node.", shown=("target", "hops", "origin")
        ),
        Message(Rerr, "RERR", "structure", "A list of nodes that have become unreachable."),
        Message(Hello, "HELLO", "structure", "Announces that the sender is alive."),
        Message(Echo, "ECHO", "structure", "Tests whether a link works in both directions."),
        Message(Send, "send", "local", "An event for one node, from the layer above.", only_for="target"),
        Message(Arrived, "arrived", "local", "An event, to the layer above."),
        Message(Search, "search", "local", "Starts a route discovery."),
        Message(Wait, "wait", "local", "The wait for a reply has timed out."),
    ),
    overlays={"queue": {"kept_for": "owed", "publication": "kept"}},
    facts=facts,
    table=table,
    params=(
        Period("hello_s", 1.0, "Hello period", "How often a node announces that it is alive."),
        Param(
            "diameter",
            NET_DIAMETER,
            "Diameter",
            "The maximum length of a route, in hops. By default it grows with the network.",
            1,
            30_000,
            size=Size(diameter_needed),
        ),
        STORE._replace(size=Size(events_waiting)),
        Param(
            "timeout_factor",
            1.0,
            "Timeout factor",
            "Multiplies the timeouts of route discovery, which in RFC 3561 allow 2.8 s to cross the network and return. "
            "By default it grows with the network's diameter and the radio's delay.",
            1.0,
            10_000.0,
            size=Size(factor_needed, "route discovery may fail for distant nodes"),
        ),
    ),
)

"""Implements AODV's route discovery with expanding rings of requests. Section numbers refer to RFC 3561.

A discovery takes up to 22 s, or longer with a `timeout_factor` above 1 or more than ten requests a second. Nodes detect
one-way links only on a radio that acknowledges frames.
"""

from engine.core.declare import NONE, Net
from engine.core.search import where
from engine.layers.aodv_routes import (
    admit,
    break_link,
    has_route,
    is_newer,
    is_rebooting,
    is_within,
    known_number,
    learn,
    raised,
    renew,
    stretch,
    traversal_s,
)
from engine.layers.aodv_state import (
    ACTIVE_ROUTE_S,
    BUSY_S,
    MY_ROUTE_MS,
    NET_DIAMETER,
    NEVER,
    PATH_DISCOVERY_S,
    RREQ_RATELIMIT,
    RREQ_RETRIES,
    TTL_INCREMENT,
    TTL_START,
    TTL_THRESHOLD,
    WINDOW,
    AodvState,
    Rrep,
    Rreq,
    Search,
    Wait,
)
from engine.layers.event_store import LARGEST

# --- the node that searches


def start_search(st: AodvState, net: Net, v: int, w: int) -> None:
    """Start a route discovery for node w, with a radius slightly above the last known distance (§6.4)."""
    a = st.aodv
    radius = TTL_START if known_number(st, net, v, w) == NONE else a.hops[v][w] + TTL_INCREMENT
    a.radius[v][w], a.retries[v][w], a.due_s[v][w] = min(radius, st.par.diameter), 0, net.now()
    net.after(v, 0.0, Search(w, a.radius[v][w]))


def abandon_search(st: AodvState, v: int, w: int) -> None:
    """End the route discovery for node w, and drop the events that wait for it (§6.3)."""
    st.aodv.radius[v][w], st.aodv.waiting[v][w] = 0, 0
    owed = st.aodv.owed[v]
    for k in where(owed, w):
        owed[k] = NONE


def is_due(st: AodvState, net: Net, v: int, w: int, radius: int) -> bool:
    """Whether a timer message with this hop radius belongs to v's current route discovery for w, and its time has come.

    Timers cannot be cancelled, so a timer of an earlier discovery may still fire.
    """
    return w != NONE and radius > 0 and st.aodv.radius[v][w] == radius and st.aodv.due_s[v][w] <= net.now()


def on_search(st: AodvState, net: Net, v: int, j: int, m: Search) -> None:
    """Broadcast a route request, or postpone it if v is rebooting or has reached its rate limit (§6.3)."""
    a, w, now = st.aodv, m.target, net.now()
    if not is_due(st, net, v, w, m.radius):
        return
    # The rate limit counts requests in windows of one second. `second` is the start of the current window.
    if not 0.0 <= now - a.second[v] < 1.0:
        a.second[v], a.requests[v] = now, 0
    if a.requests[v] >= RREQ_RATELIMIT or is_rebooting(st, net, v):
        a.due_s[v][w] = now + BUSY_S
        net.after(v, BUSY_S, m)
        return
    # Each request takes the next sequence number of v (`own`) and the next request id (`request`).
    a.requests[v], a.own[v], a.request[v] = a.requests[v] + 1, raised(a.own[v]), raised(a.request[v])
    net.broadcast(v, Rreq(v, a.own[v], a.request[v], w, known_number(st, net, v, w), 0, m.radius))
    # The wait for a reply doubles with each network-wide retry (binary exponential backoff).
    patience = ring_traversal_s(st, m.radius) * (1 << a.retries[v][w])
    a.broadcast_s[v], a.due_s[v][w] = now, now + patience
    net.after(v, patience, Wait(w, m.radius))


def ring_traversal_s(st: AodvState, radius: int) -> float:
    """Return how many seconds a node waits for the reply to a route request that travels `radius` hops.

    This is RING_TRAVERSAL_TIME of RFC 3561 §10, whose TIMEOUT_BUFFER adds 2 hops. The time of a hop follows from the
    network's traversal time and diameter, and the result never exceeds that traversal time.
    """
    hop_factor = max(1.0, stretch(st) * NET_DIAMETER / max(NET_DIAMETER, st.par.diameter))
    return float(min(hop_factor * traversal_s(radius + 2), stretch(st) * traversal_s(NET_DIAMETER)))


def on_wait(st: AodvState, net: Net, v: int, j: int, m: Wait) -> None:
    """Handle a route request that got no reply: widen its radius, then repeat it network-wide, and finally give up."""
    a, w = st.aodv, m.target
    if not is_due(st, net, v, w, m.radius):
        return
    if m.radius < st.par.diameter:
        farther = m.radius + TTL_INCREMENT
        a.radius[v][w] = min(farther, st.par.diameter) if farther <= TTL_THRESHOLD else st.par.diameter
    elif a.retries[v][w] < RREQ_RETRIES:
        a.retries[v][w] += 1
    else:
        abandon_search(st, v, w)
        return
    net.after(v, 0.0, Search(w, a.radius[v][w]))


# --- the nodes that receive requests and replies


def is_new_request(st: AodvState, net: Net, v: int, origin: int, request: int) -> bool:
    """Record a route request, and return whether v sees it for the first time (§6.5).

    Bit k of `window` stands for the k-th request before the latest request of that origin.
    """
    a, latest = st.aodv, st.aodv.seen[v][origin]
    # If the origin's last request is too old to matter, the window starts afresh. A newer request slides it forward.
    if not is_within(net, a.seen_s[v][origin], PATH_DISCOVERY_S * stretch(st)):
        a.seen[v][origin], a.window[v][origin] = request, 0
    elif is_newer(request, latest):
        shift = min((request - latest) & LARGEST, WINDOW)
        a.seen[v][origin], a.window[v][origin] = request, (a.window[v][origin] << shift) & LARGEST
    # The mask handles request ids that roll over. A request that is older than the window counts as seen.
    k = (a.seen[v][origin] - request) & LARGEST
    if k >= WINDOW or a.window[v][origin] >> k & 1:
        return False
    a.window[v][origin] |= 1 << k
    a.seen_s[v][origin] = net.now()
    return True


def on_rreq(st: AodvState, net: Net, v: int, j: int, m: Rreq) -> None:
    """Handle a route request (RREQ): store the route back to its origin, then answer or forward it (RFC 3561 §6.5, §6.6).

    Node v answers if it is the target, or if it has a route to the target that is at least as new as the request demands.
    """
    a, w = st.aodv, m.target
    # Ignore requests from blacklisted neighbours, corrupted requests, and v's own requests.
    if not admit(st, net, v, j) or NONE in (m.origin, w) or m.origin == v:
        return
    if not is_new_request(st, net, v, m.origin, m.request):
        return
    hops = min(m.hops + 1, st.env.n)
    lifetime_s = stretch(st) * max(PATH_DISCOVERY_S - traversal_s(hops), ACTIVE_ROUTE_S)
    learn(st, net, v, j, m.origin, m.own, hops, lifetime_s)
    # The target raises its own sequence number to the requested number, so that its reply is accepted.
    if w == v and is_newer(m.number, a.own[v]):
        a.own[v] = m.number
    if is_rebooting(st, net, v) or not has_route(st, net, v, m.origin):
        return
    known = known_number(st, net, v, w)
    if w == v:
        net.unicast(v, a.next[v][m.origin], Rrep(v, a.own[v], 0, m.origin, my_route_ms(st)))
    elif can_offer(st, net, v, w, m.origin) and not is_newer(m.number, known):
        offer(st, net, v, w, m.origin)
    elif m.ttl > 1:
        number = known if is_newer(known, m.number) else m.number
        a.broadcast_s[v], a.answered[v][w] = net.now(), NONE
        net.broadcast(v, Rreq(m.origin, m.own, m.request, w, number, hops, m.ttl - 1))
    elif st.par.diameter == hops < st.env.n - 1:
        # The hop limit `diameter` has stopped a network-wide request, which counts as an overflow.
        a.cut_short[v] += 1


def my_route_ms(st: AodvState) -> int:
    """Return MY_ROUTE_TIMEOUT (§10), the lifetime of a route in its destination's reply."""
    return int(MY_ROUTE_MS * stretch(st))


def can_offer(st: AodvState, net: Net, v: int, w: int, origin: int) -> bool:
    """Whether v can offer `origin` a route to w: it has routes to both nodes, through different neighbours."""
    has_both = has_route(st, net, v, w) and has_route(st, net, v, origin)
    return has_both and st.aodv.next[v][w] != st.aodv.next[v][origin]


def offer(st: AodvState, net: Net, v: int, w: int, origin: int) -> None:
    """Send a RREP with v's route to w and its remaining lifetime towards `origin` (§6.6.2, §6.7)."""
    a, back = st.aodv, st.aodv.next[v][origin]
    lifetime_ms = min(int(1000.0 * (a.until[v][w] - net.now()) + 0.5), my_route_ms(st))
    a.used_s[v][w], a.answered[v][w] = net.now(), origin
    renew(st, net, v, back, origin)
    net.unicast(v, back, Rrep(w, a.number[v][w], a.hops[v][w], origin, lifetime_ms))


def on_rrep(st: AodvState, net: Net, v: int, j: int, m: Rrep) -> None:
    """Store the route of a reply, and forward the reply if the route is new to v or to the origin (§6.7)."""
    a, w = st.aodv, m.target
    a.heard[v][j], a.failed_s[v][j] = net.now(), NEVER  # a neighbour that answers has heard v
    is_better = learn(st, net, v, j, w, m.number, m.hops + 1, m.lifetime_ms / 1000.0)
    if NONE in (m.origin, w) or m.origin == v or is_rebooting(st, net, v):
        return
    # `answered` is the last origin to which v has sent this route.
    if (is_better or a.answered[v][w] != m.origin) and can_offer(st, net, v, w, m.origin):
        offer(st, net, v, w, m.origin)
    elif not has_route(st, net, v, m.origin) and is_late(st, net, v, m.origin):
        # The reply is dropped because the route back has expired. The count shows that `timeout_factor` is too small.
        a.late_replies[v] += 1


def is_late(st: AodvState, net: Net, v: int, origin: int) -> bool:
    """Whether the latest request of a node is so old that the route back to that node may have expired."""
    seen_s = st.aodv.seen_s[v][origin]
    return seen_s != NEVER and net.now() - seen_s >= ACTIVE_ROUTE_S * stretch(st)


def on_rrep_back(st: AodvState, net: Net, v: int, j: int, m: Rrep) -> None:
    """Blacklist a neighbour that did not acknowledge a RREP, because the link may work in one direction only (§6.8)."""
    st.aodv.failed_s[v][j] = net.now()
    break_link(st, net, v, j)

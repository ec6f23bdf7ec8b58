"""Maintains AODV's routing table, in which routes are stored, expire and break. Section numbers refer to RFC 3561.

A route is active until it expires or breaks. Then it is invalid, and its sequence number counts as one higher. So no node
that still routes through this one can offer it a route, which would be a loop. After the delete period it is forgotten.
All three states follow from `next`, `until` and the time.
"""

from engine.core.declare import NONE, Net
from engine.core.search import where
from engine.layers.aodv_state import (
    ACTIVE_ROUTE_S,
    ECHO_S,
    HELLO_LOSS,
    NEVER,
    NODE_TRAVERSAL_S,
    SEARCH_S,
    AodvState,
    Echo,
    Rerr,
    Send,
)
from engine.layers.event_store import LARGEST, oldest_for

# --- times


def is_within(net: Net, since: float, seconds: float) -> bool:
    """Whether the time `since` lies within the last `seconds` seconds."""
    return 0.0 <= net.now() - since <= seconds


def traversal_s(hops: int) -> float:
    """Return the time in seconds for a round trip over this number of hops."""
    return 2.0 * NODE_TRAVERSAL_S * hops


def stretch(st: AodvState) -> float:
    """Return the factor for those times of §10 that must outlast a round trip through the network."""
    return float(st.par.timeout_factor)


def delete_s(st: AodvState) -> float:
    """Return DELETE_PERIOD (§10), the time in seconds for which a node remembers an invalid route."""
    return float(5.0 * max(ACTIVE_ROUTE_S * stretch(st), st.par.hello_s))


def is_rebooting(st: AodvState, net: Net, v: int) -> bool:
    """Whether v is in the waiting period after a reboot, which lets old routes through v expire (§6.13).

    The first call after v has lost its memory starts that period. The very first power-on has no waiting period.
    """
    a = st.aodv
    # Erased memory holds NEVER, whereas `has_run` survives a reboot. NEVER / 2 is a time long past that differs from it.
    if a.reboot_s[v] == NEVER:
        a.reboot_s[v] = net.now() if a.has_run[v] == 1 else NEVER / 2
        a.has_run[v] = 1
    return is_within(net, a.reboot_s[v], delete_s(st))


# --- sequence numbers, which roll over (§6.1)


def raised(number: int) -> int:
    """Return the next sequence number, which rolls over to 0."""
    return (number + 1) & LARGEST


def is_newer(number: int, other: int) -> bool:
    """Whether the sequence number `number` is newer than `other`. Every number is newer than NONE."""
    return number != NONE and (other == NONE or 0 < (number - other) & LARGEST <= LARGEST // 2)


def known_number(st: AodvState, net: Net, v: int, w: int) -> int:
    """Return the oldest sequence number that v accepts for a route to w, or NONE if it accepts any."""
    if has_route(st, net, v, w):
        return st.aodv.number[v][w]
    # An invalid route counts as one number higher, which prevents loops, until it is forgotten after the delete period.
    return raised(st.aodv.number[v][w]) if net.now() < st.aodv.until[v][w] + delete_s(st) else NONE


# --- routes


def has_route(st: AodvState, net: Net, v: int, w: int) -> bool:
    return st.aodv.next[v][w] != NONE and st.aodv.until[v][w] > net.now()


def learn(
    st: AodvState,
    net: Net,
    v: int,
    j: int,
    w: int,
    number: int,
    hops: int,
    lifetime_s: float = ACTIVE_ROUTE_S,
) -> bool:
    """Offer v a route to node w through slot j, with w's sequence number `number`. Return whether v has stored it.

    Node v stores the route if it has no active route, or if this route is newer, or as new and shorter.

    See §6.2 and §6.7. A route of one hop comes from w itself, so it is never stale (§6.9).
    """
    a = st.aodv
    if w in (v, NONE) or lifetime_s <= 0.0:
        return False
    known, is_active = known_number(st, net, v, w), has_route(st, net, v, w)
    if hops > 1 and is_newer(known, number):
        return False
    is_better = not is_active or number != known or hops < a.hops[v][w]
    if is_better:
        # The remaining lifetime of a route through another neighbour does not carry over.
        if a.next[v][w] != j:
            a.until[v][w] = net.now()
        a.next[v][w], a.hops[v][w], a.number[v][w] = j, min(hops, st.env.n), number
    if a.next[v][w] == j:
        a.until[v][w] = max(a.until[v][w], net.now() + lifetime_s)
    # A running route discovery for w ends here, and the events that waited for it are sent.
    if a.radius[v][w] > 0:
        a.radius[v][w] = 0
        send_waiting(st, net, v, w)
    return is_better


def renew(st: AodvState, net: Net, v: int, j: int, w: int) -> None:
    """Extend the lifetime of v's route to w, if that route is active and leads through slot j (§6.2)."""
    if w != NONE and st.aodv.next[v][w] == j and has_route(st, net, v, w):
        st.aodv.until[v][w] = max(st.aodv.until[v][w], net.now() + ACTIVE_ROUTE_S)


def remember(st: AodvState, net: Net, v: int, w: int) -> None:
    """Restart the delete period of an invalid route to w, because a neighbour may still route through v (§6.11)."""
    if w != NONE and known_number(st, net, v, w) != NONE:
        st.aodv.until[v][w] = max(st.aodv.until[v][w], net.now())


def send_waiting(st: AodvState, net: Net, v: int, w: int) -> None:
    """Send the oldest event that was waiting for a route to w. Each event that is sent triggers the next event."""
    a = st.aodv
    k = oldest_for(a, v, w) if a.waiting[v][w] == 1 else NONE
    if k == NONE:
        a.waiting[v][w] = 0
    else:
        # In the store, `owed` is each event's destination (NONE frees the entry), and `kept` is its publication number.
        owed, kept = a.owed[v], a.kept[v]
        owed[k] = NONE
        # A memory fault can fill the store with one event. Injected events all have the number 0, and are not copies.
        for i in where(owed, w):
            if kept[i] == kept[k] > 0:
                owed[i] = NONE
        net.after(v, 0.0, Send(w, a.topic[v][k], kept[k]))


# --- links and routes that break


def is_silent(st: AodvState, net: Net, v: int, j: int) -> bool:
    """Whether the neighbour at slot j has timed out (§6.9, §6.10).

    Only a neighbour to which v has recently sent events can time out, because only such a neighbour must send hellos.
    """
    is_active = is_within(net, st.aodv.sent_s[v][j], ACTIVE_ROUTE_S)
    return is_active and not is_within(net, st.aodv.heard[v][j], HELLO_LOSS * st.par.hello_s)


def admit(st: AodvState, net: Net, v: int, j: int) -> bool:
    """Note that slot j was heard, and return whether v accepts its broadcast, which it does unless j is blacklisted.

    A neighbour is blacklisted for a while after it has failed to acknowledge a message (RFC 3561 §6.8). It is then sent
    an ECHO request, at most every ECHO_S seconds, to test whether the link works both ways again (§6.10).
    """
    a = st.aodv
    a.heard[v][j] = net.now()
    if not is_within(net, a.failed_s[v][j], SEARCH_S * stretch(st)):
        return True
    if not is_within(net, a.failed_s[v][j], ECHO_S):
        a.failed_s[v][j] = net.now()
        net.unicast(v, j, Echo(0))
    return False


def on_echo(st: AodvState, net: Net, v: int, j: int, m: Echo) -> None:
    """Take the sender off the blacklist, because its ECHO proves that the link works both ways. Answer a request."""
    st.aodv.heard[v][j], st.aodv.failed_s[v][j] = net.now(), NEVER
    if m.reply == 0:
        net.unicast(v, j, Echo(1))


def break_link(st: AodvState, net: Net, v: int, j: int) -> None:
    """Invalidate all routes through slot j, and broadcast a RERR if other nodes use them (§6.11 (i))."""
    a, size = st.aodv, 0
    for w in where(a.next[v], j):
        if has_route(st, net, v, w):
            size = give_up(st, net, v, w, size)
    if size > 0:
        net.broadcast(v, Rerr(size, a.lost[v]))


def give_up(st: AodvState, net: Net, v: int, w: int, size: int) -> int:
    """Invalidate v's route to w, and append w to the list for the next route error (RERR) if other nodes use the route.

    `size` is the current length of that list, `lost[v]`. Return its new length.
    """
    a = st.aodv
    a.next[v][w], a.until[v][w] = NONE, net.now()
    if is_within(net, a.used_s[v][w], ACTIVE_ROUTE_S):
        a.lost[v][size] = w
        size += 1
    return size


def on_rerr(st: AodvState, net: Net, v: int, j: int, m: Rerr) -> None:
    """Handle a route error: invalidate the listed routes that lead through its sender, and tell the nodes that use them."""
    st.aodv.heard[v][j] = net.now()
    size = 0
    for i in range(m.size):
        w = m.lost[i]
        if w != NONE and st.aodv.next[v][w] == j and has_route(st, net, v, w):
            size = give_up(st, net, v, w, size)
    if size > 0:
        net.broadcast(v, Rerr(size, st.aodv.lost[v]))

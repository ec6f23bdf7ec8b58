"""Implements CAN's takeover for `zones = joined`: a neighbour takes over the zones of a peer that leaves or crashes.

Source: SPINE §3.1, whose "management of zones follows closely the way zones are managed inside CAN".

Each HOLD lists the sender's zones and its *heirs*: its neighbours, the smallest holding first. When a peer leaves, its
first heir takes over at once. When a peer falls silent, its heirs get their turns in that order, and the first to act tells
the others. A peer holds several zones until they form a rectangle, or until a newcomer's position lies in one of them.

Ringcast adds three rules. Two peers that hold the same piece settle who keeps it (`give_way`). A peer gives away zones that
are not connected to its position (`shed`), because rows and columns cross only if each peer's zones are connected. And all
peers join anew if a gap or an overlap outlasts the turns, as when a peer crashes together with all its neighbours.
"""

from typing import Annotated, NamedTuple

from engine.core.declare import NONE, Int, Ints, NodeId, RoutedNet
from engine.layers.holder_state import (
    ASKS,
    GIVES,
    GRANTS,
    TELLS,
    Changed,
    Hold,
    announce,
    coordinator,
    flaws,
    gap_at,
    is_leaving,
    is_lone,
    is_vacant,
    keep_vacant,
    meet,
    note_contact,
    send_row,
    stays,
    tidy,
    unpack,
    vacate,
)
from engine.layers.holdings import (
    FIRST_HEIR,
    FIRST_ZONE,
    HEIRS,
    LEAVES,
    MOST_HEIRS,
    MOST_ZONES,
    append,
    are_near,
    clear,
    copy_zones,
    count,
    detached,
    distance,
    heirs,
    remove,
    size,
    subtract,
    subtract_all,
    zone_at,
    zone_with,
)
from engine.layers.leaving import Leave
from engine.layers.rectangles import SIDE, UP, Area, distance_to, halve, overlap, overlaps
from engine.layers.zone_repair import TURNS, dissolve, enter
from engine.layers.zone_state import (
    NEVER,
    Join,
    ZonesState,
    find_contact,
    is_mate,
    listed,
    place_of,
    takes_over,
)

TURN = 1.5  # hello periods between the turns of two heirs; peers notice a silence up to 1.1 periods apart


class Contacts(NamedTuple):
    """All contacts of the sender, for a peer that holds some of its zones."""

    to: Annotated[int, NodeId("to")]
    size: Annotated[int, Int("contacts", 0, "n")]
    contacts: Annotated[Ints, NodeId("contact")]


# --- every hello period


def watch(st: ZonesState, net: RoutedNet, v: int) -> None:
    """Every hello period: maintain peer v's zones under CAN's takeover.

    Drop silent contacts, take over their zones when it is v's turn among the neighbours, and announce the result. While v
    sees a gap or an overlap, it searches for the missing peers. If that lasts too long, all peers join anew.
    """
    z, now, mine = st.zones, net.now(), st.zones.held[v]
    if is_leaving(st, net, v):
        announce(st, net, v)
        return
    x, y = place_of(st, v)
    z.identity_x[v], z.identity_y[v], z.left_at[v][0] = x, y, NEVER
    knows_any = False
    for k in range(len(z.contact[v])):
        w = z.contact[v][k]
        knows_any = knows_any or w != NONE or is_vacant(st, v, k)
        # Drop a contact that is silent, or that only a memory fault can have written. Its zones become vacant.
        if w != NONE and (w == v or not now - st.par.silent_s <= z.heard[v][k] <= now):
            vacate(st, v, k)
            z.broken[v][0] = 0
    # If v knows nobody, lies outside its zones or has an invalid overlay, it starts its own overlay with the whole area.
    if not knows_any or zone_with(mine, x, y) == NONE or not 0 <= z.overlay[v] < st.env.n - 1:
        enter(st, v, v, Area(0, SIDE, 0, SIDE))
    for k in range(len(z.contact[v])):
        if is_vacant(st, v, k):
            row = z.contact_held[v][k]
            # This is the time since the contact timed out, measured in turns. After the last turn, its zones are forgotten.
            turn = (now - z.heard[v][k] - st.par.silent_s) / (TURN * st.par.hello_s)
            if z.heard[v][k] > now or turn > MOST_HEIRS + 1:
                clear(row)
            elif turn >= rank_of(row, v):
                take(st, net, v, row)
    shed(st, net, v)
    announce(st, net, v)
    # `broken` counts the consecutive periods with a gap or an overlap.
    z.broken[v][0] = min(z.broken[v][0] + 1, SIDE) if flaws(st, v) > 0 else 0
    if z.broken[v][0] * st.par.hello_s > TURNS * st.par.silent_s:
        dissolve(st, net, v)
    # For each edge d of each zone, send a JOIN to the point just beyond its first gap, to find the peer there.
    for i in range(4 * count(mine) if z.broken[v][0] > 0 else 0):
        a, d = zone_at(mine, i >> 2), i & 3
        at, beyond = gap_at(st, v, a, d), a[d] - 1 + (d & 1)
        if at != NONE:
            x, y = (beyond, at) if d < UP else (at, beyond)
            route(st, net, v, Join(v, v, v, x, y, 0, NONE))


def rank_of(row: Ints, w: int) -> int:
    """Return peer w's turn, from 0, among the neighbours that take over the zones in `row`. Unlisted peers come last."""
    for i in range(heirs(row)):
        if row[FIRST_HEIR + i] == w:
            return i
    return heirs(row)


def take(st: ZonesState, net: RoutedNet, v: int, row: list[int]) -> None:
    """Add to v's zones those zones of `row` that no other peer holds, and contact the former owner's neighbours (heirs).

    Do nothing if v is leaving, has no room for the zones, or shares its position with a smaller peer, which acts for it.
    """
    mine = st.zones.held[v]
    keep_vacant(st, v, row)
    has_room = 0 < count(row) <= MOST_ZONES - count(mine)
    if has_room and coordinator(st, v) == v and not is_leaving(st, net, v):
        for i in range(count(row)):
            append(mine, zone_at(row, i))
        announce(st, net, v)
        for i in range(heirs(row)):
            meet(st, net, v, row[FIRST_HEIR + i])
        clear(row)


def shed(st: ZonesState, net: RoutedNet, v: int) -> None:
    """Give the zones that are not connected to v's position to the adjacent peer that holds the least area.

    They stay vacant until that neighbour answers, so v takes them back if the message is lost.
    """
    z, mine = st.zones, st.zones.held[v]
    x, y = place_of(st, v)
    # `apart` is a bit set of the disconnected zones. They move to a contact entry without a peer, at index `free`.
    apart = detached(mine, zone_with(mine, x, y))
    free = note_contact(st, net, v, NONE, x, y) if apart != 0 and coordinator(st, v) == v else NONE
    if free == NONE:
        return
    row, heir, least = z.contact_held[v][free], NONE, 0
    for i in range(count(mine)):
        if apart >> i & 1:
            append(row, zone_at(mine, i))
    for k in range(len(z.contact[v])):
        if stays(st, v, k) and not is_mate(st, v, k) and are_near(row, z.contact_held[v][k]):
            # The key orders the neighbours by area, and then by id.
            key = size(z.contact_held[v][k]) * SIDE + z.contact[v][k]
            if heir == NONE or key < least:
                heir, least = z.contact[v][k], key
    if heir == NONE:
        clear(row)
        return
    subtract_all(mine, row)
    send_row(st, net, v, heir, TELLS, mine)
    hand_over(st, net, v, heir, GIVES, row)


def hand_over(st: ZonesState, net: RoutedNet, v: int, w: int, purpose: int, row: Ints) -> None:
    """Send w its new zones, the peers that may be their neighbours, and whatever the layer above keeps for them."""
    send_row(st, net, v, w, purpose, row)
    send_contacts(st, net, v, w)
    net.after(v, 0.0, Changed(w))


def send_contacts(st: ZonesState, net: RoutedNet, v: int, w: int) -> None:
    net.send(v, Contacts(w, listed(st, v), st.zones.contact[v]))


def on_contacts(st: ZonesState, net: RoutedNet, v: int, j: int, m: Contacts) -> None:
    """Introduce v to each peer in a received contact list that it does not know yet, if v belongs to an overlay."""
    if takes_over(st) and count(st.zones.held[v]) > 0 and not is_lone(st, v):
        for i in range(m.size):
            meet(st, net, v, m.contacts[i])


# --- joining and leaving


def ask_to_join(st: ZonesState, net: RoutedNet, v: int, w: int) -> None:
    """Send node w a JOIN that asks for the peer at v's position.

    A lone peer must join any overlay instead of replacing it. It names the overlay of the last node, which cannot exist:
    of two lone peers, the smaller peer founds the overlay.
    """
    x, y = place_of(st, v)
    is_member = count(st.zones.held[v]) > 0 and not is_lone(st, v)
    if not is_leaving(st, net, v):
        net.send(v, Join(w, v, v, x, y, 0, st.zones.overlay[v] if is_member else st.env.n - 1))


def answer_join(st: ZonesState, net: RoutedNet, v: int, m: Join) -> None:
    """Forward or answer a JOIN, or admit its peer to v's overlay.

    The overlay with the smaller name admits the peers of the other overlay. Lone peers rank after all overlays.
    """
    z, first = st.zones, coordinator(st, v)
    # `mine` and `theirs` are the ranks of the two overlays. A lone peer's JOIN names the overlay n - 1.
    mine = st.env.n + v if is_lone(st, v) else z.overlay[v]
    theirs = st.env.n + m.peer if m.overlay == st.env.n - 1 else m.overlay
    if m.overlay == NONE:  # it asks who is behind a gap
        if is_lone(st, v):
            return
        theirs = mine
    if theirs < mine:
        ask_to_join(st, net, v, m.peer)
    elif zone_with(z.held[v], m.x, m.y) == NONE:
        route(st, net, v, m)
    elif theirs == mine:
        send_row(st, net, v, m.peer, ASKS, z.held[v])
    # Of the peers that share v's position, only the smallest may split their zones.
    elif first != v:
        net.send(v, Join(first, v, m.peer, m.x, m.y, m.zones, m.overlay))
    elif not is_leaving(st, net, v):
        admit(st, net, v, m)


def route(st: ZonesState, net: RoutedNet, v: int, m: Join) -> None:
    """Forward a JOIN to the contact whose zones are closest to its position, but neither back nor to the peer that asks."""
    z, best, least = st.zones, NONE, 0
    for k in range(len(z.contact[v])):
        w = z.contact[v][k]
        if w != NONE and w != m.sender:
            apart = distance(z.contact_held[v][k], m.x, m.y)
            if (best == NONE or apart < least) and (w != m.peer or apart == 0):
                best, least = w, apart
    # `m.zones` counts the hops, so that a JOIN cannot circle forever.
    if best != NONE and best != m.peer and m.zones < st.env.n:
        net.send(v, Join(best, v, m.peer, m.x, m.y, m.zones + 1, m.overlay))


def admit(st: ZonesState, net: RoutedNet, v: int, m: Join) -> None:
    """Grant a newcomer the zone that contains its position, or half of it if that zone also contains v's position.

    A newcomer at v's own position shares all of v's zones.
    """
    mine = st.zones.held[v]
    x, y = place_of(st, v)
    # Forget what the newcomer held before. k is its contact entry, and i indexes v's zone that contains its position.
    vacate(st, v, find_contact(st, v, m.peer))
    k, i = note_contact(st, net, v, m.peer, m.x, m.y), zone_with(mine, m.x, m.y)
    if k == NONE:
        return
    theirs, a = st.zones.contact_held[v][k], zone_at(mine, i)
    if is_mate(st, v, k):
        copy_zones(theirs, mine)
    else:
        remove(mine, i)
        if distance_to(a, x, y) == 0:
            append(mine, halve(a, x, y, m.x, m.y))
            a = halve(a, m.x, m.y, x, y)
        append(theirs, a)
    hand_over(st, net, v, m.peer, GRANTS, theirs)
    shed(st, net, v)
    announce(st, net, v)


def on_leave(st: ZonesState, net: RoutedNet, v: int, j: int, m: Leave) -> None:
    """Announce that v is leaving. It keeps serving its zones until it hears that another peer holds them."""
    if takes_over(st) and st.zones.is_peer[v] == 1:
        st.zones.left_at[v][0] = net.now()
        announce(st, net, v)


# --- what other peers hold


def on_hold(st: ZonesState, net: RoutedNet, v: int, j: int, m: Hold) -> None:
    """Handle a HOLD, in which a peer lists zones: its own, or zones that it grants or gives to v.

    Node v accepts granted or given zones, drops a contact that is outside its overlay or holds nothing, and otherwise
    records the sender's zones.
    """
    z = st.zones
    if not takes_over(st) or z.is_peer[v] == 0 or m.sender == v or m.sender == NONE:
        return
    mine, theirs = z.held[v], z.received[v]
    unpack(theirs, m)
    x, y = place_of(st, v)
    is_outside = count(mine) == 0 or is_lone(st, v)
    if m.purpose == GRANTS:
        # A grant admits v to the sender's overlay. It is accepted if v has no overlay, or one with a larger name.
        is_better = is_outside or m.overlay < z.overlay[v]
        if is_better and zone_with(theirs, x, y) != NONE and not is_leaving(st, net, v):
            enter(st, v, m.overlay, zone_at(theirs, 0))
            copy_zones(mine, theirs)
            note_contact(st, net, v, m.sender, m.x, m.y)
            tidy(st, net, v)
    elif is_outside or m.overlay != z.overlay[v]:
        vacate(st, v, find_contact(st, v, m.sender))
    elif m.purpose == GIVES:
        take(st, net, v, theirs)
        send_row(st, net, v, m.sender, TELLS, mine)
    elif count(theirs) == 0:
        vacate(st, v, find_contact(st, v, m.sender))
        after_news(st, net, v, False, NONE)
    elif m.leaves == 1 or zone_with(theirs, m.x, m.y) != NONE:  # otherwise the sender has just moved away
        hear(st, net, v, m)


def hear(st: ZonesState, net: RoutedNet, v: int, m: Hold) -> None:
    """Record the zones that a peer of the same overlay has announced, which are in `received`, and react to them.

    Node v resolves overlaps, answers a new contact, and takes over if the sender is leaving and v is its first heir.
    """
    z, mine, theirs = st.zones, st.zones.held[v], st.zones.received[v]
    x, y = place_of(st, v)
    is_here, has_changed = m.x == x and m.y == y, False
    if m.leaves == 0:
        # Zones that the sender holds are no longer vacant.
        for k in range(len(z.contact[v])):
            if is_vacant(st, v, k):
                subtract_all(z.contact_held[v][k], theirs)
        # A leaving v gives up what the sender holds. Peers at the same position (`is_here`) copy the zones of the
        # smallest of them, the coordinator. Other overlaps are settled by the coordinator.
        if is_leaving(st, net, v):
            has_changed = subtract_all(mine, theirs)
        elif is_here:
            has_changed = m.sender <= coordinator(st, v) and copy_zones(mine, theirs)
        elif coordinator(st, v) == v:
            has_changed = give_way(st, v, m.x, m.y)
    is_new = find_contact(st, v, m.sender) == NONE
    if is_new and not has_changed and not are_near(mine, theirs):
        return
    k = note_contact(st, net, v, m.sender, m.x, m.y)
    if k == NONE:
        return
    known = z.contact_held[v][k]
    is_news = copy_zones(known, theirs) or known[LEAVES] != m.leaves or has_changed
    # Copy the rest of the row: the sender's heirs (the neighbours that would take over), and whether it is leaving.
    for i in range(HEIRS, FIRST_ZONE):
        known[i] = theirs[i]
    if is_news:
        after_news(st, net, v, has_changed, m.sender if is_here and is_new else NONE)
    if not are_near(mine, theirs):
        z.contact[v][k] = NONE
        clear(known)
        return
    # Answer a new contact, a request, and a leaving peer at v's position if v itself stays.
    if is_new or m.purpose == ASKS or (is_here and m.leaves > mine[LEAVES]):
        send_row(st, net, v, m.sender, TELLS, mine)
    # After a change, or with a gap or an overlap, v may lack contacts, so it greets the sender's neighbours.
    if has_changed or ((is_news or z.broken[v][0] > 0) and flaws(st, v) > 0):
        for i in range(heirs(theirs)):
            meet(st, net, v, theirs[FIRST_HEIR + i])
    if m.leaves == 1 and heirs(theirs) > 0 and theirs[FIRST_HEIR] == v:
        take(st, net, v, theirs)


def after_news(st: ZonesState, net: RoutedNet, v: int, has_changed: bool, mate: int) -> None:
    """Update v's list of successors (heirs) after news from a contact, and notify the layer above.

    Also tell all contacts if v's zones have changed (`has_changed`), or if v is leaving and has another first heir. `mate`
    is a new peer at v's own position, which now shares v's zones, or NONE.
    """
    mine = st.zones.held[v]
    first = mine[FIRST_HEIR]
    tidy(st, net, v)
    if has_changed or (mine[LEAVES] == 1 and mine[FIRST_HEIR] != first):
        announce(st, net, v)
    net.after(v, 0.0, Changed(mate))


def give_way(st: ZonesState, v: int, their_x: int, their_y: int) -> bool:
    """Give up the pieces that another peer holds too and has the better claim to. Returns whether there were any.

    A piece belongs to the peer whose position it contains. With both positions it is halved, and with neither it belongs to
    the peer that is farther left or, failing that, farther up. The other peer decides by the same rule.
    """
    mine, before, theirs, gives = st.zones.held[v], st.zones.spare[v], st.zones.received[v], False
    x, y = place_of(st, v)
    # The loop reads a copy of v's zones, because it cuts pieces out of the original.
    copy_zones(before, mine)
    for i in range(count(before)):
        for k in range(count(theirs)):
            a, b = zone_at(before, i), zone_at(theirs, k)
            if overlaps(a, b):
                piece = overlap(a, b)
                has_mine, has_theirs = (
                    distance_to(piece, x, y) == 0,
                    distance_to(piece, their_x, their_y) == 0,
                )
                if has_theirs or (not has_mine and (their_x < x or (their_x == x and their_y < y))):
                    piece = halve(piece, their_x, their_y, x, y) if has_mine else piece
                    gives = subtract(mine, piece) or gives
    return gives

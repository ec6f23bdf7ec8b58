"""Repairs the zones for `zones = joined`: neighbours merge a zone that has lost its peer. Source: SPINE §3.1.

The paper leaves open who merges. Here the zones along one side of the empty zone stretch over it, if together they are
exactly as long as that side. So zones stay rectangles, and contain their peers' positions. The four sides take turns,
counted from the last message of the lost peer. A peer that finds another peer in a merged area gives that area back.

Not in the paper: no side may fit when neighbours fail together, and zones overlap when partitions meet again. A peer
whose gap or overlap outlasts all turns dissolves the overlay, and all peers join anew.
"""

from typing import Annotated, NamedTuple

from engine.core.declare import NONE, NodeId, RoutedNet
from engine.layers.holdings import append, clear
from engine.layers.rectangles import SIDE, Area, distance_to, fits, is_behind, overlaps, with_edge
from engine.layers.zone_state import (
    JOINED,
    ZonesState,
    find_contact,
    gap,
    is_mate,
    place_of,
    set_zone,
    takes_over,
    zone_of,
    zone_of_contact,
)

# In units of `silent_s`: when the first side merges, and when all sides have had their turn.
FIRST_TURN, TURNS = 2, 6


class Dissolve(NamedTuple):
    """Announces that the sender has left the overlay, and asks the receiver to leave it too."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]


def lost_zone(st: ZonesState, v: int, d: int) -> Area:
    """Return the zone that has lost its peer behind edge d of v's zone, or an empty rectangle."""
    lost = st.zones.lost[v]
    return Area(lost[4 * d], lost[4 * d + 1], lost[4 * d + 2], lost[4 * d + 3])


def set_lost(st: ZonesState, v: int, d: int, area: Area) -> None:
    """Remember `area` as the zone beyond edge d of v's zone whose peer has fallen silent."""
    for edge in range(4):
        st.zones.lost[v][4 * d + edge] = area[edge]


def note_loss(st: ZonesState, v: int, k: int) -> None:
    """Remember the zone of v's k-th contact, which has fallen silent, if v's zone could stretch over it."""
    z = st.zones
    for d in range(0 if z.contact[v][k] == NONE else 4):
        theirs = zone_of_contact(st, v, k)
        if fits(zone_of(st, v), theirs, d):
            set_lost(st, v, d, theirs)
            z.lost_at[v][d] = z.heard[v][k]


def merge(st: ZonesState, v: int, now: float) -> None:
    """Stretch v's zone over each adjacent zone whose peer has fallen silent, if it is the turn of v's side.

    The four sides of such a zone get their turns one `silent_s` apart, so that only one side takes it.
    """
    for d in range(4):
        turn = (now - st.zones.lost_at[v][d]) / st.par.silent_s
        if FIRST_TURN + d <= turn <= TURNS and can_stretch(st, v, d):
            set_zone(st, v, with_edge(zone_of(st, v), d, lost_zone(st, v, d)[d]))


def can_stretch(st: ZonesState, v: int, d: int) -> bool:
    """Whether v's zone may stretch over the lost zone behind edge d.

    It may if v knows no peer in its share of the lost zone, and no zone on its side that reaches past a corner.
    """
    mine, lost = zone_of(st, v), lost_zone(st, v, d)
    wider = with_edge(mine, d, lost[d])
    for k in range(len(st.zones.contact[v])):
        if st.zones.contact[v][k] != NONE and not is_mate(st, v, k):
            theirs = zone_of_contact(st, v, k)
            if overlaps(theirs, wider) or (is_behind(theirs, lost, d) and not fits(theirs, lost, d)):
                return False
    return fits(mine, lost, d)


def give_back(st: ZonesState, v: int, theirs: Area) -> Area:
    """Return v's zone without the merged part that overlaps the zone `theirs` of another peer, if there is such a part."""
    mine = zone_of(st, v)
    for d in range(4 if overlaps(mine, theirs) else 0):
        lost = lost_zone(st, v, d)
        # This is v's zone as it was before it stretched over the lost zone behind edge d; d ^ 1 is the opposite edge.
        before = with_edge(mine, d, lost[d ^ 1])
        if mine[d] == lost[d] and overlaps(before, mine) and not overlaps(before, theirs):
            return before
    return mine


def is_broken(st: ZonesState, v: int) -> bool:
    """Whether v knows of a gap at its zone or of a zone that overlaps it, or belongs to no overlay."""
    for d in range(4):
        if gap(st, v, d) != NONE:
            return True
    for k in range(len(st.zones.contact[v])):
        is_neighbour = st.zones.contact[v][k] != NONE and not is_mate(st, v, k)
        if is_neighbour and overlaps(zone_of(st, v), zone_of_contact(st, v, k)):
            return True
    return st.zones.overlay[v] == NONE


def has_left(st: ZonesState, v: int) -> bool:
    """Whether v has moved out of its zone, or away from the position that it shared with other peers."""
    z = st.zones
    x, y = place_of(st, v)
    for k in range(len(z.contact[v])):
        # `identity_x` and `identity_y` are v's position in the previous period.
        was_mate = z.contact_x[v][k] == z.identity_x[v] and z.contact_y[v][k] == z.identity_y[v]
        if z.contact[v][k] != NONE and was_mate and not is_mate(st, v, k):
            return True
    return distance_to(zone_of(st, v), x, y) > 0


def repair(st: ZonesState, net: RoutedNet, v: int) -> None:
    """Every hello period: restart v in an overlay of its own if it has moved, and absorb the zones of silent neighbours.

    If a gap or an overlap next to v's zone lasts too long, dissolve the overlay, so that all peers join anew.
    """
    z = st.zones
    if has_left(st, v):
        # The first peer must not take the name of the overlay with it.
        enter(st, v, st.env.n - 1 if z.overlay[v] == v else v, Area(0, SIDE, 0, SIDE))
    merge(st, v, net.now())
    # `broken` counts the consecutive periods with a gap or an overlap.
    z.broken[v][0] = min(z.broken[v][0] + 1, SIDE) if is_broken(st, v) else 0
    if z.broken[v][0] * st.par.hello_s > TURNS * st.par.silent_s:
        dissolve(st, net, v)


def enter(st: ZonesState, v: int, overlay: int, zone: Area) -> None:
    """Make v a member of an overlay with the given zone, and delete its contacts in the old overlay."""
    z = st.zones
    z.overlay[v], z.broken[v][0] = overlay, 0
    set_zone(st, v, zone)
    for k in range(len(z.contact[v])):
        z.contact[v][k] = NONE
    for d in range(4):
        set_lost(st, v, d, Area(0, 0, 0, 0))
    if takes_over(st):
        for k in range(len(z.contact[v])):
            clear(z.contact_held[v][k])
        clear(z.held[v])
        append(z.held[v], zone)


def dissolve(st: ZonesState, net: RoutedNet, v: int) -> None:
    """Tell all contacts to leave the overlay, and restart v in an overlay of its own, as at power-on."""
    for k in range(len(st.zones.contact[v])):
        if st.zones.contact[v][k] != NONE:
            net.send(v, Dissolve(st.zones.contact[v][k], v))
    enter(st, v, v, Area(0, SIDE, 0, SIDE))


def on_dissolve(st: ZonesState, net: RoutedNet, v: int, j: int, m: Dissolve) -> None:
    """Dissolve the overlay at v if the sender is a contact. A restarted peer has no contacts, so the flood ends."""
    if st.par.zones == JOINED and m.sender != NONE and find_contact(st, v, m.sender) != NONE:
        dissolve(st, net, v)

"""Declares and updates what a peer knows and sends under CAN's takeover. The rules are in `engine.layers.takeover`.

`held[v]` is the row (`engine.layers.holdings`) of a peer, and `contact_held[v][k]` that of its k-th contact. A row without
a contact holds *vacant* zones: their peer is gone, and v knows of no other peer that holds them.
"""

from typing import Annotated, NamedTuple

from engine.core.declare import NONE, Flag, Int, Ints, NodeId, RoutedNet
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
    count,
    covered_until,
    do_overlap,
    heirs,
    merge_pair,
    size,
    subtract_all,
    zone_at,
    zone_with,
)
from engine.layers.leaving import LEAVE_S
from engine.layers.rectangles import SIDE, UP, Area
from engine.layers.zone_state import ZonesState, find_contact, is_alone, is_mate, place_of, set_zone

TELLS, ASKS, GRANTS, GIVES = range(4)  # the purposes of a HOLD


class Hold(NamedTuple):
    """The sender's position, zones and heirs; or zones that it grants to a newcomer or gives to a neighbour."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]
    x: Annotated[int, Int("x", 0, SIDE)]
    y: Annotated[int, Int("y", 0, SIDE)]
    overlay: Annotated[int, NodeId("overlay")]
    purpose: Annotated[int, Int("tells, asks, grants or gives", 0, GIVES)]
    leaves: Annotated[int, Flag("the sender is leaving")]
    zones: Annotated[int, Int("zones", 0, MOST_ZONES)]
    size: Annotated[int, Int("numbers", 0, 4 * MOST_ZONES + MOST_HEIRS)]
    numbers: Annotated[Ints, Int("edge of a zone, or heir", 0, SIDE)]


class Changed(NamedTuple):
    """To the layer above: zones or contacts have changed."""

    successor: Annotated[int, NodeId("a peer that now holds some of these zones")]


def is_leaving(st: ZonesState, net: RoutedNet, v: int) -> bool:
    """Whether v was recently told to leave. This state expires by itself, because a fault may have written the time."""
    return 0.0 <= net.now() - st.zones.left_at[v][0] <= 2.0 * LEAVE_S


def is_lone(st: ZonesState, v: int) -> bool:
    """Whether v belongs to no overlay: it holds the whole area and knows nobody."""
    return size(st.zones.held[v]) == SIDE * SIDE and is_alone(st, v)


def stays(st: ZonesState, v: int, k: int) -> bool:
    """Whether entry k of v's contact table holds a peer, and that peer has not announced that it is leaving."""
    return st.zones.contact[v][k] != NONE and st.zones.contact_held[v][k][LEAVES] == 0


def is_vacant(st: ZonesState, v: int, k: int) -> bool:
    """Whether v's k-th contact entry holds vacant zones, which are zones without a known peer."""
    return st.zones.contact[v][k] == NONE and count(st.zones.contact_held[v][k]) > 0


def coordinator(st: ZonesState, v: int) -> int:
    """Return the smallest peer at v's position. Only that peer changes the zones that they share (SPINE §3.1)."""
    first = v
    for k in range(len(st.zones.contact[v])):
        if stays(st, v, k) and is_mate(st, v, k):
            first = min(first, st.zones.contact[v][k])
    return first


def note_contact(st: ZonesState, net: RoutedNet, v: int, w: int, x: int, y: int) -> int:
    """Record that contact w at (x, y) was heard now, and return the index of its entry, or NONE if the table is full.

    A new entry has no zones. With w = NONE, the call reserves an entry for vacant zones.
    """
    z = st.zones
    k = NONE if w == NONE else find_contact(st, v, w)
    # If w has no entry yet, take the first entry that holds neither a peer nor vacant zones.
    for i in range(len(z.contact[v]) if k == NONE else 0):
        if z.contact[v][i] == NONE and not is_vacant(st, v, i):
            k = i
            clear(z.contact_held[v][k])
            break
    if k == NONE:
        z.full[v] = 1
    else:
        z.contact[v][k], z.heard[v][k], z.contact_x[v][k], z.contact_y[v][k] = w, net.now(), x, y
    return k


def keep_vacant(st: ZonesState, v: int, row: list[int]) -> None:
    """Reduce a row to its vacant zones, by removing the zones of v and of all contacts that are not leaving."""
    subtract_all(row, st.zones.held[v])
    for k in range(len(st.zones.contact[v])):
        if stays(st, v, k):
            subtract_all(row, st.zones.contact_held[v][k])


def vacate(st: ZonesState, v: int, k: int) -> None:
    """Remove v's k-th contact, unless k is NONE. Its zones become vacant unless other peers hold them."""
    if k != NONE:
        st.zones.contact[v][k] = NONE
        keep_vacant(st, v, st.zones.contact_held[v][k])


def gap_at(st: ZonesState, v: int, a: Area, d: int) -> int:
    """Return the first coordinate along edge d of v's zone `a` at which v knows no adjacent zone.

    The result is NONE if known zones line the whole edge, or if the edge lies on the border of the area.
    """
    z, before = st.zones, NONE
    # The directions are LEFT, RIGHT, UP and DOWN (0 to 3), so d < UP is a vertical edge, and an odd d faces SIDE.
    at, end = (a.top, a.bottom) if d < UP else (a.left, a.right)
    if a[d] == (SIDE if d & 1 else 0):
        return NONE
    # Advance `at` past each adjacent zone, of v or of a contact, until a whole pass makes no progress.
    while before < at < end:
        before, at = at, covered_until(z.held[v], a, d, at)
        for k in range(len(z.contact[v])):
            if z.contact[v][k] != NONE:
                at = covered_until(z.contact_held[v][k], a, d, at)
    return at if at < end else NONE


def flaws(st: ZonesState, v: int) -> int:
    """Count the edges of v's zones that border on a gap, and the neighbours whose zones overlap v's zones."""
    z, found = st.zones, 0
    # Each i stands for edge i & 3 of zone i >> 2.
    for i in range(4 * count(z.held[v])):
        found += gap_at(st, v, zone_at(z.held[v], i >> 2), i & 3) != NONE
    # Contacts at v's own position (mates) share its zones, so their overlap is no flaw.
    for k in range(len(z.contact[v])):
        found += stays(st, v, k) and not is_mate(st, v, k) and do_overlap(z.held[v], z.contact_held[v][k])
    return found


def tidy(st: ZonesState, net: RoutedNet, v: int) -> None:
    """Normalise the record of v's zones: merge zones that form a rectangle, and set its main zone, which has its position.

    Then rebuild the list of heirs, the neighbours that take over if v is lost. They are sorted by the area that they hold,
    then by id, with leaving neighbours last. Each iteration selects the next larger sort key.
    """
    z, mine = st.zones, st.zones.held[v]
    while merge_pair(mine):
        pass
    x, y = place_of(st, v)
    own = zone_with(mine, x, y)
    set_zone(st, v, Area(0, 0, 0, 0) if own == NONE else zone_at(mine, own))
    mine[HEIRS], mine[LEAVES], previous = 0, int(is_leaving(st, net, v)), NONE
    for rank in range(MOST_HEIRS):
        best = NONE
        for k in range(len(z.contact[v])):
            if z.contact[v][k] != NONE and not is_mate(st, v, k):
                weight = size(z.contact_held[v][k]) + (0 if stays(st, v, k) else SIDE * SIDE)
                # The key packs (area, id) into one number, so `best % SIDE` below is the id.
                key = weight * SIDE + z.contact[v][k]
                if key > previous and (best == NONE or key < best):
                    best = key
        if best == NONE:
            break
        mine[FIRST_HEIR + rank], mine[HEIRS], previous = best % SIDE, rank + 1, best


def send_row(st: ZonesState, net: RoutedNet, v: int, w: int, purpose: int, row: Ints) -> None:
    """Send peer w a HOLD message with the zones in `row`, and the neighbours that would inherit them (heirs).

    `purpose` is TELLS, ASKS, GRANTS or GIVES.
    """
    # The message carries one flat list: four edge coordinates for each zone, and then the heirs.
    z, edges, numbers = st.zones, 4 * count(row), st.zones.spare[v]
    for i in range(edges):
        numbers[i] = row[FIRST_ZONE + i]
    for i in range(heirs(row)):
        numbers[edges + i] = row[FIRST_HEIR + i]
    x, y = place_of(st, v)
    leaves = min(row[LEAVES], 1)
    net.send(v, Hold(w, v, x, y, z.overlay[v], purpose, leaves, count(row), edges + heirs(row), numbers))


def unpack(row: list[int], m: Hold) -> None:
    """Write the zones and heirs of a HOLD into a row. This is the reverse of `send_row`."""
    edges = 4 * min(m.zones, m.size // 4)
    clear(row)
    for i in range(0, edges, 4):
        append(row, Area(m.numbers[i], m.numbers[i + 1], m.numbers[i + 2], m.numbers[i + 3]))
    row[HEIRS], row[LEAVES] = min(m.size - edges, MOST_HEIRS), m.leaves
    for i in range(row[HEIRS]):
        row[FIRST_HEIR + i] = m.numbers[edges + i]


def announce(st: ZonesState, net: RoutedNet, v: int) -> None:
    """Tell all contacts and the layer above what v holds, and forget the contacts that are no longer its neighbours."""
    z, mine = st.zones, st.zones.held[v]
    tidy(st, net, v)
    for k in range(len(z.contact[v])):
        if z.contact[v][k] != NONE:
            send_row(st, net, v, z.contact[v][k], TELLS, mine)
            if not are_near(mine, z.contact_held[v][k]):
                z.contact[v][k] = NONE
                clear(z.contact_held[v][k])
    # If v is leaving, the layer above learns which neighbour (the first heir) takes over its zones.
    bequeaths = mine[LEAVES] == 1 and count(mine) > 0 and heirs(mine) > 0
    net.after(v, 0.0, Changed(mine[FIRST_HEIR] if bequeaths else NONE))


def meet(st: ZonesState, net: RoutedNet, v: int, w: int) -> None:
    """Send peer w a message with v's zones that asks for w's zones in return, unless w is already among v's contacts."""
    if 0 <= w < st.env.n and w != v and find_contact(st, v, w) == NONE:
        send_row(st, net, v, w, ASKS, st.zones.held[v])

"""Declares and accesses a peer's position, zone and contacts. The rules are in `engine.layers.zones`."""

from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Cube,
    Input,
    Int,
    NodeId,
    Param,
    RoutedNet,
    Seconds,
    Table,
    TooSmall,
)
from engine.layers.holdings import ROW, lies_behind
from engine.layers.lone_peers import ALONE
from engine.layers.rectangles import SIDE, UP, Area, is_behind
from engine.layers.stack_state import StackState

PLACES, JOINED = range(2)  # the indices of the choices of `zones`
CAN = 1  # the index of "can" among the choices of `takeover`
NEVER = -1000.0
HELD = Int("number of zones, heir, or edge of a zone", 0, SIDE, needs="takeover")
HANDOVER = Param(
    "handover",
    0.1,
    "Hand-over threshold",
    "A client takes a new position when its router is farther from the old position than this share of the area's side.",
    0.0,
    1.5,
)


class Zones(NamedTuple):
    """A peer's position and zone, and the positions and zones of its contacts."""

    home: Annotated[Column[int], Input("router", 0, "node")]
    is_peer: Annotated[Column[int], Input("takes part; the others only forward", 0, 1)]
    x: Annotated[Column[int], Input("x", 0, SIDE)]
    y: Annotated[Column[int], Input("y", 0, SIDE)]
    routers: Annotated[Column[int], Input("routers; clients come after them", 0, "n")]
    alone: Annotated[Column[int], ALONE]
    identity_x: Annotated[Column[int], Input("x of its identity", NONE, SIDE, NONE)]
    identity_y: Annotated[Column[int], Input("y of its identity", NONE, SIDE, NONE)]
    overlay: Annotated[Column[int], NodeId("first peer of its overlay", "self")]
    left: Annotated[Column[int], Int("left edge", 0, SIDE)]
    right: Annotated[Column[int], Int("right edge", 0, SIDE, SIDE)]
    top: Annotated[Column[int], Int("upper edge", 0, SIDE)]
    bottom: Annotated[Column[int], Int("lower edge", 0, SIDE, SIDE)]
    full: Annotated[Column[int], TooSmall(parameter="contacts")]
    contact: Annotated[Table[int], "contacts", NodeId("contact")]
    heard: Annotated[Table[float], "contacts", Seconds("last heard")]
    contact_x: Annotated[Table[int], "contacts", Int("its x", 0, SIDE)]
    contact_y: Annotated[Table[int], "contacts", Int("its y", 0, SIDE)]
    contact_left: Annotated[Table[int], "contacts", Int("its left edge", 0, SIDE)]
    contact_right: Annotated[Table[int], "contacts", Int("its right edge", 0, SIDE)]
    contact_top: Annotated[Table[int], "contacts", Int("its upper edge", 0, SIDE)]
    contact_bottom: Annotated[Table[int], "contacts", Int("its lower edge", 0, SIDE)]
    # Only with `zones = joined`: for each direction, the zone of a contact that fell silent.
    lost: Annotated[Table[int], "16", Int("edge of a lost zone", 0, SIDE, needs="zones")]
    lost_at: Annotated[Table[float], "4", Seconds("lost zone last heard", needs="zones")]
    broken: Annotated[Table[int], "1", Int("hellos with a gap or an overlap", 0, SIDE, needs="zones")]
    # Only with CAN's takeover: see `engine.layers.holder_state`. The edges above then describe the zone that contains the
    # peer's position.
    held: Annotated[Table[int], ROW, HELD]
    contact_held: Annotated[Cube[int], "contacts", ROW, HELD]
    received: Annotated[Table[int], ROW, HELD]
    spare: Annotated[Table[int], ROW, HELD]
    left_at: Annotated[Table[float], "1", Seconds("told to leave", start=NEVER, needs="takeover")]


class Join(NamedTuple):
    """Asks, on behalf of `peer`, which peer owns the position (x, y)."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]
    peer: Annotated[int, NodeId("peer")]
    x: Annotated[int, Int("x", 0, SIDE)]
    y: Annotated[int, Int("y", 0, SIDE)]
    zones: Annotated[int, Int("zones passed", 0, "n")]
    overlay: Annotated[int, NodeId("overlay of the peer; none: it only wants to know")]


class ZonesState(StackState, Protocol):
    """A stack with zones."""

    @property
    def zones(self) -> Zones: ...


def takes_over(st: ZonesState) -> bool:
    """Whether the peers follow the rules of `engine.layers.takeover`."""
    return bool(st.par.takeover == CAN and st.par.zones == JOINED)


def needs_handover(dx: int, dy: int, side: int, threshold: float) -> bool:
    """Whether a peer that is (dx, dy) away from the position of its identity must take a new position (SPINE §3.2)."""
    limit = threshold * side
    return dx * dx + dy * dy > limit * limit


def place_of(st: ZonesState, v: int) -> tuple[int, int]:
    """Return a peer's position, which is that of its router. A client keeps its old position while its router is near."""
    z = st.zones
    # The identity is the position that the peer took last. `z.x` and `z.y` are the current position of its router, `home`.
    x, y = z.identity_x[v], z.identity_y[v]
    if z.home[v] == v or x == NONE or needs_handover(z.x[v] - x, z.y[v] - y, SIDE, st.par.handover):
        x, y = z.x[v], z.y[v]
    return x, y


def zone_of(st: ZonesState, v: int) -> Area:
    """The zone of node v."""
    z = st.zones
    return Area(z.left[v], z.right[v], z.top[v], z.bottom[v])


def set_zone(st: ZonesState, v: int, area: Area) -> None:
    z = st.zones
    z.left[v], z.right[v], z.top[v], z.bottom[v] = area.left, area.right, area.top, area.bottom


def zone_of_contact(st: ZonesState, v: int, k: int) -> Area:
    """The zone of the k-th contact, as v knows it."""
    z = st.zones
    return Area(z.contact_left[v][k], z.contact_right[v][k], z.contact_top[v][k], z.contact_bottom[v][k])


def find_contact(st: ZonesState, v: int, w: int) -> int:
    """Return the index of w among v's contacts, or NONE. With w = NONE, return the index of a free entry."""
    contact = st.zones.contact[v]
    for k in range(len(contact)):
        if contact[k] == w:
            return k
    return NONE


def write_contact(st: ZonesState, net: RoutedNet, v: int, w: int, x: int, y: int, area: Area) -> int:
    """Store the position and zone of peer w among v's contacts. Return its index, or NONE if the table is full."""
    z, k = st.zones, find_contact(st, v, w)
    if k == NONE:
        k = find_contact(st, v, NONE)
    if k == NONE:
        z.full[v] = 1
    else:
        z.contact[v][k], z.heard[v][k], z.contact_x[v][k], z.contact_y[v][k] = w, net.now(), x, y
        z.contact_left[v][k], z.contact_right[v][k] = area.left, area.right
        z.contact_top[v][k], z.contact_bottom[v][k] = area.top, area.bottom
    return k


def is_alone(st: ZonesState, v: int) -> bool:
    """Whether v has no contact."""
    for k in range(len(st.zones.contact[v])):
        if st.zones.contact[v][k] != NONE:
            return False
    return True


def listed(st: ZonesState, v: int) -> int:
    """Return how many contact entries a message carries: all entries up to the last in use, or at least the padding."""
    contact = st.zones.contact[v]
    end = len(contact)
    while end > st.par.padding and contact[end - 1] == NONE:
        end -= 1
    return end


def is_mate(st: ZonesState, v: int, k: int) -> bool:
    """Whether v's k-th contact has the same position as v, and therefore shares its zone."""
    z = st.zones
    if z.contact[v][k] == NONE:
        return False
    x, y = place_of(st, v)
    return z.contact_x[v][k] == x and z.contact_y[v][k] == y


def leads(st: ZonesState, v: int, k: int, d: int) -> bool:
    """Whether the zone of v's k-th contact borders on edge d of v's zone. Of several zones, the outermost edge counts."""
    if st.zones.contact[v][k] == NONE:
        return False
    if st.par.takeover == CAN and st.par.zones == JOINED:  # `takes_over`, without the cost of a call
        # A peer at the same position may not yet know that v has given a zone away.
        return lies_behind(st.zones.held[v], st.zones.contact_held[v][k], d) and not is_mate(st, v, k)
    return is_behind(zone_of(st, v), zone_of_contact(st, v, k), d)


def gap(st: ZonesState, v: int, d: int) -> int:
    """Return the first coordinate along edge d of v's zone at which v knows no adjacent zone.

    The result is NONE if known zones line the whole edge, or if the edge lies on the border of the area.
    """
    mine = zone_of(st, v)
    # The directions are LEFT, RIGHT, UP and DOWN (0 to 3), so an odd d faces SIDE, and d < UP is a vertical edge.
    if mine[d] == (SIDE if d & 1 else 0):
        return NONE
    at, end = (mine.top, mine.bottom) if d < UP else (mine.left, mine.right)
    # Advance `at` past each adjacent zone, until a whole pass over the contacts makes no progress.
    goes_on = True
    while goes_on and at < end:
        goes_on = False
        for k in range(len(st.zones.contact[v])):
            if st.zones.contact[v][k] != NONE:
                theirs = zone_of_contact(st, v, k)
                begin, until = (theirs.top, theirs.bottom) if d < UP else (theirs.left, theirs.right)
                if begin <= at < until and is_behind(mine, theirs, d):
                    at, goes_on = until, True
    return at if at < end else NONE

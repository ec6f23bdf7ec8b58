"""Counts the bytes and times of each node's radio in both engines, from which a run computes seconds and joules.

Theory of operation. Sending a frame only adds its bytes to the sender. The receivers of a node seldom change, so its bytes
are *settled* late: they are added to all its receivers before these change, and before the meter is read. Without a shared
medium, overhearing thus costs no work per frame. On a shared medium, frames can overlap at a node, and that time must count
only once, so `occupy` sums up the time that would count twice.

Where air time is proportional to size, the bytes also give the time spent sending and hearing. A medium with a table of air
times has further rows, which sum these seconds frame by frame, and note the frames that were too long for the table.
Sleeping radios sum their seconds train by train.

The tables `traffic` and `radio_s` have a row for each name below and a column for each node, and `by_kind` has a row for
each kind of message. They are lists in one engine, and arrays in the other.
"""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from engine.core.contents import Packed, publications_in
from engine.core.declare import ProtocolSpec, int_fields
from engine.core.medium.medium import BIT_S, FIFO, M_BITS, M_KIND, M_NODE, Medium
from engine.core.underlay import access_works

BYTE = 8  # bits
OVERHEAD_BYTES, FIELD_BYTES, PAYLOAD_BYTES, BITRATE_BPS = 17, 2, 20, 250_000.0
"""The defaults of a shared medium. Radios without one are measured by them."""
ROUTE_NUMBERS = 3  # in a routing table, for each router

# Rows of `traffic`, in bytes: sent as control overhead; sent for publications; settled so far; heard from others.
UPKEEP, PUBLISHED, SETTLED, HEARD = range(4)
# Row TRAFFIC_ROWS + k, if any, has the longest frame of message kind k that was too long to be sent.
TRAFFIC_ROWS = 4
# Columns of `by_kind`. UPKEEP and PUBLISHED have the transmissions, and KIND_BYTES + either has their bytes, with ACKs.
KIND_BYTES, KIND_COLUMNS = 2, 4
# Rows of `radio_s`. SWITCHED: the sum of the times at which the node went off, less those at which it came on.
# OVERLAP: for how long frames that it sent or heard overlapped earlier ones. BUSY_UNTIL: when the last of them ends.
# PAUSE_BEGIN, PAUSE_END: the silence before the latest one that was counted before it began, as an ACK may be.
SWITCHED, OVERLAP, BUSY_UNTIL, PAUSE_BEGIN, PAUSE_END = range(5)
RADIO_ROWS = 5
SENT_S, HEARD_S = RADIO_ROWS, RADIO_ROWS + 1  # only with a table of air times, or with sleeping radios
# Only with sleeping radios. LISTENED_S: apart from idle wake-ups. TRAINS_S: the trains of the node and of its neighbours.
LISTENED_S, TRAINS_S = RADIO_ROWS + 2, RADIO_ROWS + 3


class Meter(NamedTuple):
    """The radio counters of all nodes: the tables `traffic` in bytes and `radio_s` in seconds, with all bytes settled."""

    traffic: list[list[int]]
    radio_s: list[list[float]]

    @classmethod
    def starting(cls, n: int) -> Meter:
        """The meter of n nodes at the start of a run."""
        return cls([[0] * n for _ in range(TRAFFIC_ROWS)], [[0.0] * n for _ in range(RADIO_ROWS)])


def further_rows(spec: ProtocolSpec, medium: Medium | None) -> tuple[int, int]:
    """Return the numbers of rows that this medium adds to `traffic` and to `radio_s`."""
    if medium is not None and medium.mac.sleeps:
        return 0, 4
    return (len(spec.messages), 2) if medium is not None and medium.air_s else (0, 0)


def note_too_long(net: Any, x: int) -> None:
    """Note the size of frame x, which is too long to be sent. `net` is described in `engine.core.medium.medium`."""
    frame = net.frames[x]
    v, longest = frame[M_NODE], net.traffic[TRAFFIC_ROWS + frame[M_KIND]]
    longest[v] = max(longest[v], frame[M_BITS] // BYTE)


def is_shared(medium: Medium | None) -> bool:
    """Whether nodes compete for a shared medium. Frames then count when they go on the air, not when a rule sends."""
    return medium is not None and medium.mac.order == FIFO


def part_sizes(medium: Medium | None) -> tuple[int, int, int]:
    """Return the sizes in bytes of a frame's overhead, of one field, and of a payload."""
    if medium is None or not is_shared(medium):
        return OVERHEAD_BYTES, FIELD_BYTES, PAYLOAD_BYTES
    mac = medium.mac
    return mac.overhead_bits // BYTE, mac.field_bits // BYTE, mac.payload_bits // BYTE


def publication_bytes(medium: Medium | None) -> int:
    """Return the size of a class's frame with a publication, which has three fields, and one further field."""
    overhead, field, payload = part_sizes(medium)
    return overhead + payload + 4 * field


def default_air_time_s(frame_bytes: int, bitrate_bps: float = BITRATE_BPS) -> float:
    """Return the air time of a frame if every bit takes the same time. Without a radio model, the default rate applies."""
    return BYTE * frame_bytes / bitrate_bps


def frame_sizes(
    spec: ProtocolSpec, medium: Medium | None, home: Sequence[int] = ()
) -> list[tuple[int, int, int]]:
    """Return for each message kind its row in `traffic`, the bytes of its frame, and the bytes per entry of its list.

    The row PUBLISHED applies only to the frames that have a publication in them. An *empty frame* counts in UPKEEP.
    The frame of a `Packed` message has only its overhead here, because each message tells its own fields and payloads.
    A routing table grows with the number of routers, which are the nodes that are their own `home`.
    """
    overhead, field, payload = part_sizes(medium)
    sizes = []
    for m in spec.messages:
        # Each integer field takes `field` bytes, and only a message of the shape `publication` has a payload.
        carries = m.shape == "publication"
        content = 0 if issubclass(m.type, Packed) else field * len(int_fields(m.type)) + payload * carries
        if m.routing:
            content = field * ROUTE_NUMBERS * sum(v == router for v, router in enumerate(home))
        sizes.append((PUBLISHED if carries else UPKEEP, overhead + content, field))
    return sizes


def carries_publication(m: Any) -> bool:
    """Return whether a message of the shape `publication` has a publication in it. Otherwise it is control overhead.

    Publications are numbered from 1.
    """
    if getattr(m, "publication", 0) > 0:
        return True
    return isinstance(m, Packed) and max(publications_in(m), default=0) > 0


def count_access(net: Any, v: int, w: int, row: int, size: int) -> None:
    """Count a frame of `size` bytes from node v to node w on the link between a client and its router.

    `row` says whether it is control overhead or a publication. Nobody overhears it, and it is not counted if v is w.
    """
    if v != w:
        net.traffic[row][v] += size
        # Marking the bytes as settled keeps `settle` from adding them to v's radio neighbours.
        net.traffic[SETTLED][v] += size
        if access_works(net, v, w):
            net.traffic[HEARD][w] += size


def time_access(net: Any, v: int, w: int, size: int) -> None:
    """Add the air time of a frame that `count_access` has counted, on a medium that sums seconds.

    `net` is described in `engine.core.medium.medium`. The frame is sent once, also by a radio that sleeps.
    """
    radio_s = net.radio_s
    if v == w or len(radio_s) <= SENT_S:
        return
    seconds = BYTE * size * net.radio[BIT_S]
    if len(net.air_s) > 0:
        # This link takes any size, so a frame that is too long for the table takes the time of several frames.
        longest = len(net.air_s) - 1
        full = max(0, size - 1) // longest
        seconds = full * net.air_s[longest] + net.air_s[size - full * longest]
    radio_s[SENT_S][v] += seconds
    if access_works(net, v, w):
        radio_s[HEARD_S][w] += seconds
    if len(radio_s) > TRAINS_S:
        radio_s[TRAINS_S][v] += seconds
        if access_works(net, v, w):
            radio_s[TRAINS_S][w] += seconds


def occupy(radio_s: Any, w: int, now: float, begin: float, end: float) -> None:
    """Record that node w's radio is busy from `begin` to `end`, and add any overlap with earlier frames to OVERLAP.

    A frame such as an ACK is recorded at `now`, before it begins. The idle gap before it is kept in PAUSE_BEGIN and
    PAUSE_END, so that a later frame within that gap does not count as overlapping.
    """
    until = radio_s[BUSY_UNTIL][w]
    if until > begin:
        overlap = min(until, end) - begin
        if radio_s[PAUSE_END][w] > begin:
            # `silent` is the part of this frame that falls into the idle gap.
            silent = min(end, radio_s[PAUSE_END][w]) - max(begin, radio_s[PAUSE_BEGIN][w])
            if silent > 0.0:
                overlap -= silent
                radio_s[PAUSE_BEGIN][w] = end
        radio_s[OVERLAP][w] += overlap
    elif begin > now:
        radio_s[PAUSE_BEGIN][w], radio_s[PAUSE_END][w] = until, begin
    radio_s[BUSY_UNTIL][w] = max(until, end)


def settle(traffic: Any, v: int, receivers: Iterable[int]) -> None:
    """Add the bytes that v has sent since the last call to the HEARD count of each of its receivers."""
    if new := traffic[UPKEEP][v] + traffic[PUBLISHED][v] - traffic[SETTLED][v]:
        traffic[SETTLED][v] += new
        heard = traffic[HEARD]
        for w in receivers:
            heard[w] += new


def switch(radio_s: Any, v: int, on: bool, t: float) -> None:
    """Record that node v is switched on or off at time t. The sum of off times minus on times gives its uptime."""
    radio_s[SWITCHED][v] += -t if on else t

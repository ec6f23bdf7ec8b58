"""Encodes binary state frames: a 32-byte header and little-endian columns of numbers, as docs/wire.md describes."""

import struct
import sys
from array import array
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

FULL, DELTA = 1, 2
HEADER = struct.Struct("<2sBBIdIIIHH")
SECTION = struct.Struct("<BBHI")
MAGIC, VERSION = b"RC", 1

(
    COLUMN_FULL,
    COLUMN_CHANGES,
    LINKS_FULL,
    LINKS_CHANGES,
    POSITIONS_FULL,
    POSITIONS_CHANGES,
    SENDS,
    DROPS,
    LEGITIMACY,
    DELIVERIES,
    PLACES,
    RESCHEDULED,
) = range(1, 13)

Send = tuple[float, float, int, int, int, int, int, int]
"""A message in flight: start time, duration, from, to, from_pos, to_pos, publication, kind."""
Drop = tuple[float, int, int, int, int]
"""A lost message: t, from, to, kind, reason."""
Rescheduled = tuple[float, float, int, int, int, int]
"""A message whose arrival time has changed: old arrival, new arrival, from, to, publication, kind."""
Delivery = tuple[float, int, int]
"""A delivery: t, node, publication."""


def pack(code: str, values: Iterable[float]) -> bytes:
    """Encode numbers as a little-endian array of the struct type `code`. Integers beyond its range wrap around."""
    try:
        column = array(code, values)
    except OverflowError:
        # Wrap each value into the type's range, which begins at `lowest`. Upper-case type codes are unsigned.
        bits = 8 * array(code).itemsize
        lowest = 0 if code.isupper() else -(1 << bits - 1)
        column = array(code, ((int(x) - lowest) % (1 << bits) + lowest for x in values))
    if sys.byteorder == "big":
        column.byteswap()
    return column.tobytes()


def section(tag: int, id: int, count: int, *columns: bytes) -> bytes:
    """Encode one section of a frame: its header and its columns, padded to a multiple of 8 bytes."""
    payload = b"".join(columns)
    return SECTION.pack(tag, id, 0, count) + payload + bytes(-len(payload) % 8)


def frame(
    kind: int, number: int, t: float, n: int, m: int, epoch: int, sections: Sequence[bytes], left_out: int = 0
) -> bytes:
    """Encode a state frame at virtual time t for `n` nodes and `m` links, from its already encoded sections.

    `kind` is FULL or DELTA, and `number` is the frame's sequence number. `epoch` identifies the version of the network.
    `left_out` counts the messages in flight that did not fit.
    """
    # The header has 32 bits for `number` and `epoch`, which wrap around, and 16 bits for `left_out`, which is capped.
    head = HEADER.pack(
        MAGIC,
        VERSION,
        kind,
        number & 0xFFFFFFFF,
        t,
        n,
        m,
        epoch & 0xFFFFFFFF,
        len(sections),
        min(left_out, 0xFFFF),
    )
    return b"".join([head, *sections])


def column_full(id: int, values: Sequence[int]) -> bytes:
    """Encode a section with all values of the node column `id`."""
    return section(COLUMN_FULL, id, len(values), pack("i", values))


def column_changes(id: int, old: Sequence[int], new: Sequence[int]) -> bytes | None:
    """Encode the changed values of the per-node variable `id`, or all its values if that is shorter.

    Return None if nothing changed. A change takes 8 bytes (index and value), and a value in a full column takes 4.
    """
    if old == new:
        return None
    changed_nodes = [i for i, (a, b) in enumerate(zip(old, new, strict=True)) if a != b]
    if 2 * len(changed_nodes) >= len(new):
        return column_full(id, new)
    return section(
        COLUMN_CHANGES,
        id,
        len(changed_nodes),
        pack("I", changed_nodes),
        pack("i", [new[i] for i in changed_nodes]),
    )


def links_full(values: bytes) -> bytes:
    """Encode a section with the state of every link, one byte each."""
    return section(LINKS_FULL, 0, len(values), values)


def links_changes(old: bytes, new: bytes) -> bytes | None:
    """Encode the changed link states, or all link states if that is shorter. Return None if nothing changed.

    A change takes 5 bytes (index and state), whereas the full list takes 1 byte for each link.
    """
    if old == new:
        return None
    changed_links = [k for k, (a, b) in enumerate(zip(old, new, strict=True)) if a != b]
    if 5 * len(changed_links) >= len(new):
        return links_full(new)
    return section(
        LINKS_CHANGES, 0, len(changed_links), pack("I", changed_links), bytes(new[k] for k in changed_links)
    )


def places(columns: tuple[Sequence[float], Sequence[float]]) -> bytes:
    """Encode a section with the x and y coordinates of all nodes."""
    x, y = columns
    return section(PLACES, 0, len(x), pack("f", x), pack("f", y))


def _ragged(rows: Iterable[Sequence[int]]) -> tuple[list[int], list[int]]:
    """Flatten rows of different lengths. Return the offset of each row plus the end offset, and all values."""
    offsets: list[int] = [0]
    values: list[int] = []
    for row in rows:
        values.extend(row)
        offsets.append(len(values))
    return offsets, values


def positions_full(rows: Sequence[Sequence[int]]) -> bytes:
    """Encode a section with the ring positions of every node."""
    start, value = _ragged(rows)
    return section(POSITIONS_FULL, 0, len(value), pack("I", start), pack("i", value))


def positions_changes(old: Sequence[Sequence[int]], new: Sequence[Sequence[int]]) -> bytes | None:
    """Encode the ring positions of the changed nodes, or of all if half or more changed. Return None if equal."""
    if old == new:
        return None
    changed_nodes = [v for v, (a, b) in enumerate(zip(old, new, strict=True)) if a != b]
    if 2 * len(changed_nodes) >= len(new):
        return positions_full(new)
    offsets, positions = _ragged(new[v] for v in changed_nodes)
    return section(
        POSITIONS_CHANGES,
        0,
        len(changed_nodes),
        pack("I", changed_nodes),
        pack("I", offsets),
        pack("i", positions),
    )


def table(tag: int, codes: str, rows: Sequence[tuple[float, ...]]) -> bytes:
    """Encode rows of numbers as a section, column by column. `codes` are the struct types of the columns."""
    columns = zip(codes, zip(*rows, strict=True), strict=True)
    return section(tag, 0, len(rows), *(pack(code, column) for code, column in columns))


def legitimacy(layers: int, samples: Sequence[tuple[float, Sequence[int]]]) -> bytes:
    """Encode a section of samples, each a time and the number of wrong variables in each layer."""
    wrong = [row[layer] for layer in range(layers) for _, row in samples]
    return section(LEGITIMACY, layers, len(samples), pack("d", [t for t, _ in samples]), pack("i", wrong))


def events(
    layers: int,
    flights: Sequence[Send] = (),
    lost: Sequence[Drop] = (),
    samples: Sequence[tuple[float, Sequence[int]]] = (),
    delivered: Sequence[Delivery] = (),
    rescheduled: Sequence[Rescheduled] = (),
) -> list[bytes]:
    """Encode what happened since the last frame, with one section for each kind of event that occurred.

    The events are sent and lost messages, samples of the wrong variables in each of the `layers` protocol layers,
    deliveries, and messages whose arrival time a command has changed.
    """
    # Each letter is the struct type of one field of a `Send`, `Rescheduled`, `Drop` or `Delivery` row.
    sections = [
        table(SENDS, "dfIIiiiB", flights) if flights else b"",
        table(RESCHEDULED, "ddIIiB", rescheduled) if rescheduled else b"",
        table(DROPS, "dIIBB", lost) if lost else b"",
        legitimacy(layers, samples) if samples else b"",
        table(DELIVERIES, "dIi", delivered) if delivered else b"",
    ]
    return [section for section in sections if section]


@dataclass(frozen=True)
class State:
    """The state of a run at time t: node columns by name, one byte for each link, and the ring positions of each node.

    `places` holds the x and y coordinates of all nodes, or None if the nodes are static.
    """

    t: float
    columns: dict[str, list[int]]
    links: bytes
    positions: list[list[int]]
    places: tuple[list[float], list[float]] | None = None

    def full(self) -> list[bytes]:
        """Return the sections of a complete frame, which replace the viewer's whole state."""
        columns = [column_full(k, values) for k, values in enumerate(self.columns.values())]
        moving = [] if self.places is None else [places(self.places)]
        return [*columns, links_full(self.links), positions_full(self.positions), *moving]

    def since(self, before: State) -> list[bytes]:
        """Return the sections that turn `before`, an earlier state of the same network, into this state."""
        # Each entry is None if that part of the state has not changed.
        sections = [
            *(
                column_changes(k, before.columns[name], new)
                for k, (name, new) in enumerate(self.columns.items())
            ),
            links_changes(before.links, self.links),
            positions_changes(before.positions, self.positions),
            None if self.places is None or self.places == before.places else places(self.places),
        ]
        return [section for section in sections if section is not None]

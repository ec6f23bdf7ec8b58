"""Cuts a message into parts that fit a frame, and joins the parts again.

A part begins with its index, the number of parts, and two bytes that tell consecutive messages apart.
"""

from msgspec import DecodeError

from backend.real.context import ByteTable, Context
from backend.real.delivery.records import Whole, decode_whole
from backend.real.frames import encode

HEADER_BYTES, PART_BYTES = 4, 1024
UNFINISHED_BYTES = 16 << 20


def split(whole: Whole, serial: int) -> list[bytes]:
    """Encode a message, and cut it into parts of at most `PART_BYTES`. `serial` counts the sender's messages.

    Each part begins with its index, the number of parts, and the lowest two bytes of `serial`.
    """
    data, label = encode(whole), (serial % 65_536).to_bytes(2)
    count = -(-len(data) // PART_BYTES)
    return [bytes((k, count)) + label + data[k * PART_BYTES : (k + 1) * PART_BYTES] for k in range(count)]


def ends_message(part: bytes) -> bool:
    """Return whether this is the last part of its message. Byte 0 is its index, and byte 1 the number of parts."""
    return len(part) < HEADER_BYTES or part[0] + 1 >= part[1]


class Assembler:
    """Joins parts into messages. A source, which is (origin, channel, QoS), has one unfinished message at a time."""

    def __init__(self, context: Context) -> None:
        self._counters = context.counters
        self._unfinished = ByteTable[tuple[int, int, int], tuple[bytes, dict[int, bytes]]](UNFINISHED_BYTES)

    def add(self, source: tuple[int, int, int], part: bytes) -> Whole | None:
        """Collect one part of a message from `source`, and return the decoded message if it is complete.

        Return None while parts are missing, and for a malformed message. Byte 0 of a part is its index, byte 1 is the
        number of parts, and the next two bytes are the message's serial number.
        """
        data = part[HEADER_BYTES:]
        if len(part) >= HEADER_BYTES and part[1] > 1:
            label, parts = self._unfinished.get(source) or (b"", {})
            # The part belongs to another message than the collected parts, so the unfinished message is abandoned.
            if label != part[1:HEADER_BYTES]:
                label, parts = part[1:HEADER_BYTES], {}
            parts[part[0]] = data
            if len(parts) < part[1]:
                self._unfinished.put(source, (label, parts), part[1] * PART_BYTES)
                return None
            self._unfinished.discard(source)
            data = b"".join(parts[k] for k in sorted(parts))
        try:
            return decode_whole(data)
        except DecodeError, UnicodeError, RecursionError:
            self._counters["malformed"] += 1
            return None

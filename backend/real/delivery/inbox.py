"""Holds the messages that have arrived at a node until its application reads them."""

from collections import deque
from typing import NamedTuple, TypeAlias

from backend.real.context import ENTRY_BYTES

INBOX_BYTES = 16 << 20
Position: TypeAlias = tuple[int, int, int]
"""The origin and the channel of a stream, and the number of a message's first part in that stream."""


class Message(NamedTuple):
    """A message that has arrived. `sender` is the name of the node that published it."""

    topic: str
    payload: bytes
    sender: str
    qos: int = 0
    retain: bool = False


class Delivery(NamedTuple):
    """A message with what a bridge needs besides: its opaque properties, and its expiry on the context's clock."""

    message: Message
    properties: bytes = b""
    expires_s: float | None = None
    position: Position | None = None  # only if the node's session has to settle the message
    published_s: float | None = None  # only if the network has repeated a retained message for a session


class Inbox:
    """A queue of deliveries that knows its size in bytes. The caller checks `has_room` before it appends."""

    def __init__(self) -> None:
        self._queue: deque[tuple[Delivery, int]] = deque()
        self._bytes = 0

    def has_room(self) -> bool:
        return self._bytes < INBOX_BYTES

    def append(self, delivery: Delivery) -> None:
        message = delivery.message
        size = ENTRY_BYTES + len(message.topic) + len(message.payload) + len(delivery.properties)
        self._queue.append((delivery, size))
        self._bytes += size

    def pop(self) -> Delivery | None:
        """Remove and return the oldest delivery, or return None if the inbox is empty."""
        if not self._queue:
            return None
        delivery, size = self._queue.popleft()
        self._bytes -= size
        return delivery

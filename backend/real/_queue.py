"""Holds the items that wait for a link, and groups them into frames."""

from collections import deque

from msgspec import Raw

from backend.real.frames import ROOM

ITEM_BYTES = 100
"""The approximate memory of an item apart from its content."""


class Queue(deque[Raw]):
    """A queue of items that knows its size in bytes."""

    __slots__ = "bytes", "long_checks"

    def __init__(self) -> None:
        super().__init__()
        self.bytes = 0
        self.long_checks = 0  # the number of consecutive periodic checks that have found the queue long

    def put(self, item: Raw) -> None:
        self.append(item)
        self.bytes += ITEM_BYTES + len(item)

    def take_frame(self) -> list[Raw]:
        """Remove and return the items of one frame. An item that is too long for a frame is left to IP to fragment."""
        items = [self.popleft()]
        size = len(items[0])
        while self and (larger := size + len(self[0])) <= ROOM:
            items.append(self.popleft())
            size = larger
        self.bytes -= size + ITEM_BYTES * len(items)
        return items

    def take_all(self) -> list[Raw]:
        items, self.bytes = list(self), 0
        self.clear()
        return items

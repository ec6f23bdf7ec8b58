"""Holds the items that wait for a link, groups them into frames, and decides whom a long queue slows.

A node with long queues answers BUSY instead of ACK. Its neighbours then pause between frames, so their queues grow
too, until the publisher has to wait. Since nobody stops sending, a cycle of busy nodes cannot deadlock.
A node slows a sender only if that harms no other receiver. If application data also goes to a neighbour that keeps up,
or to the node's own application, the slow neighbour's queue overflows instead, and only its subscribers lack messages.
"""

from collections import deque

from msgspec import Raw

from backend.real.context import Context
from backend.real.frames import ROOM

ITEM_BYTES = 100
"""The approximate memory of an item apart from its content."""
SHORT_ITEMS, BUSY_ITEMS = 16, 256
"""The length of a queue at which background traffic waits, and the length at which all senders are slowed."""
SERVED_S = 10.0
"""For this long after its latest application data, a neighbour or the node's application counts as a receiver."""
BACKLOG_CHECKS = 3
"""The number of consecutive periodic checks that find a long queue before the node warns."""


class Queue(deque[Raw]):
    """A queue of items that knows its size in bytes."""

    __slots__ = "busy_since_s", "bytes", "long_checks", "served_s"

    def __init__(self) -> None:
        super().__init__()
        self.bytes = 0
        self.long_checks = 0  # the number of consecutive periodic checks that have found the queue long
        self.busy_since_s = 0.0  # when the queue last grew to `BUSY_ITEMS`
        self.served_s = float("-inf")  # when application data was last queued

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


class Backlogs:
    """Watches the queue of a link's broadcasts and, in `queues`, the queue of each neighbour."""

    def __init__(self, context: Context, broadcasts: Queue) -> None:
        self._context, self._broadcasts = context, broadcasts
        self.queues: dict[int, Queue] = {}
        self.delivered_s = float("-inf")  # when the node's own application last got a message

    def slows(self, sender: Queue | None) -> bool:
        """Return whether to apply backpressure to a sender: a queue is long, and no faster receiver would suffer.

        `sender` is the queue of the sending neighbour, or None for the node itself.
        """
        if len(self._broadcasts) >= BUSY_ITEMS:
            return True
        queues = self.queues.values()
        if max(map(len, queues), default=0) < BUSY_ITEMS:
            return False
        # A receiver is active if it has had application data during the oldest backlog, or up to `SERVED_S` before it.
        active_since_s = min(queue.busy_since_s for queue in queues if len(queue) >= BUSY_ITEMS) - SERVED_S
        # Slowing a neighbour would also delay the messages for this node's own application.
        if sender is not None and self.delivered_s > active_since_s:
            return False
        # It would also delay the messages for any other active neighbour whose queue is short.
        return not any(
            queue.served_s > active_since_s
            for queue in queues
            if queue is not sender and len(queue) < BUSY_ITEMS
        )

    def delays_background(self) -> bool:
        """Return whether background traffic should wait. It does not wait for a neighbour that is far behind."""
        return any(SHORT_ITEMS <= len(x) < 2 * BUSY_ITEMS for x in (self._broadcasts, *self.queues.values()))

    def check(self, queue: Queue, what: str) -> None:
        """Warn if this queue, which holds `what`, has been long at the latest `BACKLOG_CHECKS` calls."""
        queue.long_checks = queue.long_checks + 1 if len(queue) >= BUSY_ITEMS // 2 else 0
        if queue.long_checks >= BACKLOG_CHECKS:
            text = f"a backlog of {what} delays them, because the link is too slow; publish less, or subscribe to less"
            self._context.warn("backlog", text)

"""Represents one viewer of a session: what it wants to see, and a bounded queue of outgoing messages.

Theory of operation. The session puts messages and frames into every viewer's queue and never waits. `pump`, a task for
each viewer, sends them as fast as the connection takes them. When the queue grows, the viewer skips frames, log
lines and scheduled commands, which the history and the next complete frame replace. It keeps the other messages, but of
those with a `key` only the latest. A viewer that takes nothing for `stuck_s`, or whose queue is full all the same, is
dismissed; it may come back at any time.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Literal, Protocol

from pydantic import BaseModel
from starlette.websockets import WebSocketDisconnect

from backend.live.streaming.deferred_descriptions import DeferredQueue
from backend.live.wire.connection import Bye, Close, Pieces
from backend.live.wire.radio_use import Tint

MAX_FRAMES = 12
MAX_FRAME_BYTES = 2_000_000
LAGGING_ITEMS, MAX_ITEMS = 1_000, 4_000
"""The queue lengths at which a viewer begins to skip, and is dismissed. Publications take up to 2,200 places."""
MAX_BYTES = 16_000_000
_PIECE_BYTES = 16_000
"""A link of 13 kbit/s carries this much in the ten seconds after which the web UI gives up a silent connection."""


class Connection(Protocol):
    """The methods of a WebSocket that a viewer needs."""

    async def send_text(self, data: str) -> None: ...
    async def send_bytes(self, data: bytes) -> None: ...
    async def close(self, code: int = 1000, reason: str | None = None) -> None: ...


@dataclass(eq=False, slots=True)
class Item:
    """A queued message or frame. A later item with the same `key` replaces it."""

    data: str | bytes
    key: str | None = None
    skippable: bool = False


class Viewer:
    """A connection, its role, and what it wants to see."""

    def __init__(self, connection: Connection, role: Literal["owner", "watcher"], stuck_s: float) -> None:
        self.connection = connection
        self.role = role
        self.stuck_s = stuck_s
        self.wants_pieces = self.wants_air = False
        self.client: str | None = None  # the same for each connection of a client that reconnects
        self.selected: int | None = None
        self.channel: str | None = None
        self.follows = role == "watcher"  # its map shows what the owner's shows
        self.show: frozenset[int] = frozenset()
        self.totals = False
        self.tint: Tint | None = None
        self.towards: str | None = None  # the subscriber whose next hops it wants
        self.entries: str | None = None  # the channel whose entries on the ring it wants
        self.inspected = 0.0  # when, on the monotonic clock
        self.wants_full = True
        self.lagging = False  # it skipped frames; a complete one follows when the rest is sent
        self.gone = False
        self.waiting_requests = 0  # in the session's inbox
        self.drained: Callable[[], None] = lambda: None  # called when a lagging viewer's queue is empty again
        self.deferred = DeferredQueue(self.send)
        self._queue: deque[Item] = deque()
        self._latest: dict[str, Item] = {}
        self._bytes = 0
        self._filled = asyncio.Event()
        self._bye: Bye | None = None

    def send(self, message: BaseModel | str, key: str | None = None) -> None:
        """Queue a message; with a `key` it replaces an unsent one of the same key."""
        text = message if isinstance(message, str) else message.model_dump_json()
        superseded = self._latest.pop(key, None) if key is not None else None
        if superseded is not None:
            self._queue.remove(superseded)
            self._bytes -= len(superseded.data)
        self._put(Item(text, key))

    def send_skippable(self, text: str) -> None:
        """Queue a message that the history can replace, such as log lines, unless the viewer cannot keep up."""
        if not self.lagging:
            self._put(Item(text, skippable=True))

    def send_frame(self, data: bytes, full: bool) -> None:
        """Queue a binary state frame, which is complete if `full` is set, and otherwise a delta to the previous frame.

        If too much is queued, all that is skippable is dropped. Deltas are then skipped until a complete frame.
        """
        # `wants_full` means that the viewer lacks the previous frame, so a delta is of no use to it.
        if full:
            self.wants_full = False
        elif self.wants_full:
            return
        queued_frame_sizes = [len(item.data) for item in self._queue if isinstance(item.data, bytes)]
        # A complete frame may be large, and follows the long messages of a welcome or a jump.
        if len(queued_frame_sizes) >= MAX_FRAMES or (
            not full
            and (
                sum(queued_frame_sizes) + len(data) > MAX_FRAME_BYTES
                or self._bytes > MAX_BYTES / 2
                or len(self._queue) > LAGGING_ITEMS
            )
        ):
            self.wants_full = self.lagging = True
            self.deferred.waiting.clear()  # what it lacks is deferred again when it catches up
            self._queue = deque(item for item in self._queue if not item.skippable)
            self._bytes = sum(len(item.data) for item in self._queue)
            return
        self._put(Item(data, skippable=True))

    def _put(self, item: Item) -> None:
        """Append an item to the queue, and dismiss the viewer if the queue is then too large."""
        if self.gone or self._bye is not None:
            return
        self._queue.append(item)
        self._bytes += len(item.data)
        if item.key is not None:
            self._latest[item.key] = item
        if len(self._queue) > MAX_ITEMS or self._bytes > MAX_BYTES:
            self.dismiss("this connection is too slow for the run; trying again may help", Close.TOO_SLOW)
        self._filled.set()

    def dismiss(self, message: str, code: int) -> None:
        """Discard the queue, so that `pump` sends `bye` with this message and code, and closes the connection."""
        if self._bye is None:
            self._bye = Bye(message=message, code=code)
            self._queue.clear()
            self._latest.clear()
            self._filled.set()

    async def pump(self) -> None:
        """Send the queued messages and frames over the WebSocket until the viewer is dismissed, stuck or disconnected.

        A dismissed viewer is sent its `bye` message, and then the connection is closed.
        """
        try:
            while self._bye is None:
                while self._queue:
                    item = self._queue.popleft()
                    self._bytes -= len(item.data)
                    if item.key is not None:
                        self._latest.pop(item.key, None)
                    for data in _in_pieces(item.data) if self.wants_pieces else [item.data]:
                        async with asyncio.timeout(self.stuck_s):
                            if isinstance(data, bytes):
                                await self.connection.send_bytes(data)
                            else:
                                await self.connection.send_text(data)
                # The queue is empty. Report that a lagging viewer can take a complete frame, and wait for the next item.
                if self._bye is None:
                    self._filled.clear()
                    if self.lagging:
                        self.lagging = False
                        self.drained()
                    self.deferred.announce()
                    await self._filled.wait()
            async with asyncio.timeout(min(self.stuck_s, 2.0)):
                await self.connection.send_text(self._bye.model_dump_json())
                await self.connection.close(self._bye.code, close_reason(self._bye.message))
        except TimeoutError, RuntimeError, OSError, WebSocketDisconnect:
            pass  # gone, or not reading: the connection is closed by whoever runs this
        finally:
            self.gone = True


def _in_pieces(data: str | bytes) -> Iterator[str | bytes]:
    """Yield a short message as it is, and a long message as `pieces`, because a browser reports only whole messages."""
    if len(data) <= _PIECE_BYTES:
        yield data
        return
    whole = data.encode() if isinstance(data, str) else data
    yield Pieces(size=len(whole), is_text=isinstance(data, str)).model_dump_json()
    for start in range(0, len(whole), _PIECE_BYTES):
        yield whole[start : start + _PIECE_BYTES]


def close_reason(message: str) -> str:
    """Shorten a message to the 123 bytes that fit into a WebSocket close frame."""
    return message.encode()[:123].decode(errors="ignore")

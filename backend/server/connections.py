"""Closes connections that send no request, exceed the limit of their IP address, send too much, or have stopped reading."""

import asyncio
from collections.abc import Callable
from typing import ClassVar

from uvicorn.protocols.http.h11_impl import H11Protocol
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol
from websockets.frames import Frame

from backend.http.rate_limits import Bucket
from backend.live.wire.connection import Close
from backend.live.wire.controls import MAX_COMPARED
from backend.settings import Settings

HEADER_S = 10.0
"""A request's line and headers must arrive within this time."""
LINGER_S = 3.0
SPARE = 600
"""The connections that an address may have beyond the sockets of a full session, for requests and other sessions."""
REFUSALS = 50
"""Connections beyond an address's limit that may still send a request, so that `Admission` can tell them the reason."""
REFUSAL_S = 1.0
RESERVED_FILES = 600
"""The file descriptors that are reserved for session processes, the database and the operator."""
FRAME_BYTES, COMMAND_BYTES = 200, 500
"""What a client's WebSocket frame costs besides its data, and the allowance for each message within the rate limit."""
LONG_BYTES, MOST_UNREAD = 250_000, 48_000_000
"""The long messages that clients have yet to read may have MOST_UNREAD bytes in total. `pieces` are never long."""


def most_connections(viewers: int, files: int) -> tuple[int, int]:
    """Return the connection limits for one IP address and for the whole server. One address cannot take all of them.

    `viewers` is the most viewers of a session, each of whom may need a socket for every compared run. `files` is the
    process's limit of open file descriptors.
    """
    in_all = files - min(RESERVED_FILES, files // 4)
    return min(viewers * (1 + MAX_COMPARED) + SPARE, in_all * 3 // 4), in_all


class PatientProtocol(H11Protocol):
    """uvicorn's HTTP protocol, extended to close connections that send no complete request or exceed their limit.

    uvicorn itself only closes connections that are idle between two requests. A proxy's connections belong to many
    visitors, so `Admission` counts them once their requests identify the visitor. If a proxy has too many connections
    without a request, the oldest is closed.
    """

    sockets = 0  # the WebSockets of a session with the maximum number of viewers
    spare = SPARE
    header_s = HEADER_S
    _deadline: asyncio.TimerHandle | None = None
    _silent: ClassVar[dict[PatientProtocol, None]] = {}  # proxy connections without a request, oldest first

    @staticmethod
    def is_proxy(address: str | None) -> bool:
        """Return whether the address belongs to a trusted reverse proxy. `admitting` replaces this default."""
        return False

    @classmethod
    def admitting(cls, viewers: int, is_proxy: Callable[[str | None], bool]) -> type[PatientProtocol]:
        """Return a subclass whose limit per IP address lets `viewers` people each open a socket for every compared run."""
        class_attributes = {
            "sockets": viewers * (1 + MAX_COMPARED),
            "is_proxy": staticmethod(is_proxy),
            "_silent": {},
        }
        return type(cls.__name__, (cls,), class_attributes)

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        """Enforce the connection limit of the client's address, and start the timeout for its request."""
        super().connection_made(transport)
        address, limit = _address(self), self.sockets + self.spare
        if self.is_proxy(address):
            # A proxy serves many visitors, so only its connections without a request are limited; the oldest is closed.
            self._silent[self] = None
            if len(self._silent) > limit:
                oldest = next(iter(self._silent))
                oldest._stop_waiting()
                oldest.transport.abort()
        elif (count := sum(_address(other) == address for other in self.connections)) > limit:
            # A few connections beyond the limit get a short time for their request, so that they can be told the reason.
            if count > limit + REFUSALS:
                transport.abort()
                return
            self.header_s = min(self.header_s, REFUSAL_S)
        self._wait_for_request()

    def data_received(self, data: bytes) -> None:
        """Cancel the request timeout once a request is complete, or start it when a further request begins."""
        super().data_received(data)
        is_websocket = self not in self.connections  # this request has upgraded the connection
        answering = not getattr(self.cycle, "response_complete", True)  # at first there is no cycle
        if is_websocket or answering:
            self._stop_waiting()
        elif self._deadline is None:
            self._wait_for_request()

    def connection_lost(self, exc: Exception | None) -> None:
        self._stop_waiting()
        super().connection_lost(exc)

    def _wait_for_request(self) -> None:
        """Start the timer that aborts the connection unless a request arrives within `header_s`."""
        self._deadline = self.loop.call_later(self.header_s, self.transport.abort)

    def _stop_waiting(self) -> None:
        """Cancel the timer of `_wait_for_request`."""
        self._silent.pop(self, None)
        if self._deadline is not None:
            self._deadline.cancel()
            self._deadline = None


def _address(connection: object) -> str | None:
    """Return the IP address of a connection's client, or None if it is unknown."""
    client: tuple[str, int] | None = getattr(connection, "client", None)
    return client and client[0]


class AbortingProtocol(WebSocketsSansIOProtocol):
    """uvicorn's WebSocket protocol, which also closes connections whose other end sends too much or has stopped reading.

    A transport that is closed with unsent bytes waits until they are taken, which for a stopped reader is never: it would
    hold its buffers, and the server's shutdown, for ever.
    """

    _heard_at = float("-inf")
    _allowance: Bucket | None = None
    _rate: ClassVar[float]  # bytes a second
    _burst: ClassVar[int]
    _unread: ClassVar[dict[AbortingProtocol, int]]  # the bytes of long messages, the oldest first

    @classmethod
    def limited_by(cls, settings: Settings) -> type[AbortingProtocol]:
        """Return a subclass that lets a client send many short messages, and the longest message every four seconds."""
        class_attributes = {
            "_rate": settings.max_message / 4 + COMMAND_BYTES * settings.command_rate,
            "_burst": 5 * settings.max_message + COMMAND_BYTES * settings.command_burst,
            "_unread": {},
        }
        return type(cls.__name__, (cls,), class_attributes)

    def handle_events(self) -> None:
        """Handle the frames that have arrived, unless the client has sent too much. Pings and fragments count too."""
        self._allowance = self._allowance or Bucket(self._rate, self._burst)
        cost = sum(FRAME_BYTES + len(event.data) for event in self.conn.events if isinstance(event, Frame))
        if not cost or self._allowance.take(cost):
            super().handle_events()
        elif self.handshake_complete and not self.close_sent:
            self.conn.fail(Close.GARBAGE, f"too much data; send at most {self._rate:,.0f} bytes a second")
            self.handle_parser_exception()
        else:
            self._abort()

    def pause_writing(self) -> None:
        """Note a long message that the client has yet to read. Beyond the total, abort those who have waited longest."""
        super().pause_writing()
        if (size := self.transport.get_write_buffer_size()) > LONG_BYTES:
            self._unread[self] = size
            while sum(self._unread.values()) > MOST_UNREAD:
                oldest = next(iter(self._unread))
                del self._unread[oldest]
                oldest._abort()

    def resume_writing(self) -> None:
        self._unread.pop(self, None)
        super().resume_writing()

    def connection_lost(self, exc: Exception | None) -> None:
        self._unread.pop(self, None)
        super().connection_lost(exc)

    def data_received(self, data: bytes) -> None:
        self._heard_at = self.loop.time()
        super().data_received(data)

    def on_task_complete(self, task: asyncio.Task[None]) -> None:
        """After the application has finished, abort the connection if it has not closed within `LINGER_S`."""
        super().on_task_complete(task)
        if not self.disconnected:
            self.loop.call_later(LINGER_S, self._abort)

    def keepalive_timeout(self) -> None:
        # On a slow link the ping waits behind earlier data. A client that still sends is alive, so it gets more time.
        if self.ping_timeout and self.loop.time() - self._heard_at < self.ping_timeout:
            self.pong_timer = self.loop.call_later(self.ping_timeout, self.keepalive_timeout)
            return
        super().keepalive_timeout()
        self._abort()

    def _abort(self) -> None:
        if not self.disconnected:
            self.transport.abort()

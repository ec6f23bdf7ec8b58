"""Connections that do not do what they should: silent ones, too many of one address, and readers that have stopped."""

import asyncio
from collections.abc import Callable
from typing import ClassVar

from uvicorn.protocols.http.h11_impl import H11Protocol
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol

from backend.live.messages import MAX_COMPARED

HEADER_S = 10.0
"""A request's line and headers must arrive within this time."""
LINGER_S = 3.0
SPARE = 600
"""Connections of one address beyond the sockets of a full session, as for requests and other sessions."""
REFUSALS = 50
"""Connections beyond an address's limit that may still send a request, so that `Admission` can tell them the reason."""
REFUSAL_S = 1.0
RESERVED_FILES = 600
"""Not for visitors: for the processes of sessions, the database and the operator."""


def most_connections(viewers: int, files: int) -> tuple[int, int]:
    """How many one address may have, and all together. One address always leaves room for others."""
    in_all = files - min(RESERVED_FILES, files // 4)
    return min(viewers * (1 + MAX_COMPARED) + SPARE, in_all * 3 // 4), in_all


class PatientProtocol(H11Protocol):
    """uvicorn's HTTP protocol, which also closes connections that send no complete request, or are too many.

    uvicorn itself only closes those that are idle between two requests. A proxy's connections belong to many visitors,
    so `Admission` counts them once their requests say whose they are. Until then the oldest gives way to a new one.
    """

    sockets = 0  # of a full session
    spare = SPARE
    header_s = HEADER_S
    _deadline: asyncio.TimerHandle | None = None
    _silent: ClassVar[dict["PatientProtocol", None]] = {}  # of proxies, the oldest first

    @staticmethod
    def is_proxy(address: str | None) -> bool:
        return False

    @classmethod
    def admitting(cls, viewers: int, is_proxy: Callable[[str | None], bool]) -> type["PatientProtocol"]:
        """The protocol for sessions of so many viewers, who may all be behind one router and watch every track."""
        own = {"sockets": viewers * (1 + MAX_COMPARED), "is_proxy": staticmethod(is_proxy), "_silent": {}}
        return type(cls.__name__, (cls,), own)

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        address, most = _address(self), self.sockets + self.spare
        if self.is_proxy(address):
            self._silent[self] = None
            if len(self._silent) > most:
                oldest = next(iter(self._silent))
                oldest._stop_waiting()
                oldest.transport.abort()
        elif (count := sum(_address(other) == address for other in self.connections)) > most:
            if count > most + REFUSALS:
                transport.abort()
                return
            self.header_s = min(self.header_s, REFUSAL_S)
        self._wait_for_request()

    def data_received(self, data: bytes) -> None:
        super().data_received(data)
        is_websocket = self not in self.connections  # since this very request
        answering = not getattr(self.cycle, "response_complete", True)  # at first there is no cycle
        if is_websocket or answering:
            self._stop_waiting()
        elif self._deadline is None:
            self._wait_for_request()

    def connection_lost(self, exc: Exception | None) -> None:
        self._stop_waiting()
        super().connection_lost(exc)

    def _wait_for_request(self) -> None:
        self._deadline = self.loop.call_later(self.header_s, self.transport.abort)

    def _stop_waiting(self) -> None:
        self._silent.pop(self, None)
        if self._deadline is not None:
            self._deadline.cancel()
            self._deadline = None


def _address(connection: object) -> str | None:
    """Where a connection comes from."""
    client: tuple[str, int] | None = getattr(connection, "client", None)
    return client and client[0]


class AbortingProtocol(WebSocketsSansIOProtocol):
    """uvicorn's WebSocket protocol, which also closes connections whose other end has stopped reading.

    A transport that is closed with unsent bytes waits until they are taken, which for a stopped reader is never: it would
    hold its buffers, and the server's shutdown, for ever.
    """

    def on_task_complete(self, task: asyncio.Task[None]) -> None:
        super().on_task_complete(task)
        if not self.disconnected:
            self.loop.call_later(LINGER_S, self._abort)

    def keepalive_timeout(self) -> None:
        super().keepalive_timeout()
        self._abort()

    def _abort(self) -> None:
        if not self.disconnected:
            self.transport.abort()

"""Limits the number of open requests and WebSockets, for each client address (also behind a proxy) and in total."""

import re
import secrets
from collections import Counter
from contextlib import suppress

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send
from starlette.websockets import WebSocket, WebSocketDisconnect

from backend.errors import Problem
from backend.http.errors import answer
from backend.http.rate_limits import networks_of
from backend.live.wire.connection import Bye, Close

RETRY_S = 5
SESSION_SOCKET = re.compile(r"/ws/[^/]+$")


class Admission:
    """ASGI middleware that refuses connections beyond the limits. A request with the operator's key always gets in."""

    def __init__(self, app: ASGIApp, operator_key: str, per_address: int, in_all: int) -> None:
        self.app, self.per_address, self.in_all = app, per_address, in_all
        self._operator = f"Bearer {operator_key}".encode()
        self._open: Counter[str] = Counter()
        self._total = 0

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Count a connection while the application handles it, or refuse it if its address or the server is full."""
        if scope["type"] == "lifespan":
            await self.app(scope, receive, send)
            return
        address = networks_of(scope)[0]
        address_is_full = self._open[address] >= self.per_address
        if (address_is_full or self._total >= self.in_all) and not self._is_operator(scope):
            await self._refuse(address_is_full, scope, receive, send)
            return
        self._open[address] += 1
        self._total += 1
        try:
            await self.app(scope, receive, send)
        finally:
            self._total -= 1
            self._open[address] -= 1
            if not self._open[address]:
                del self._open[address]

    def _is_operator(self, scope: Scope) -> bool:
        """Whether the request's Authorization header has the key of the server's operator."""
        return secrets.compare_digest(Headers(scope=scope).get("authorization", "").encode(), self._operator)

    async def _refuse(self, of_address: bool, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuse a connection, with 429 if its address has too many (`of_address`), and otherwise with 503."""
        status, limit = (429, self.per_address) if of_address else (503, self.in_all)
        message = "too many connections from your address" if of_address else "the server is full"
        if scope["type"] == "websocket":
            await _close_socket(WebSocket(scope, receive, send), message)
            return
        problem = Problem(path="connections", value="", allowed=f"at most {limit:,} at once", message=message)
        response = answer(status, problem, RETRY_S)
        response.headers["Connection"] = "close"
        await response(scope, receive, send)


async def _close_socket(socket: WebSocket, reason: str) -> None:
    """Refuse a WebSocket with a close frame that gives the reason.

    The socket is accepted first: browsers hide the status of a failed handshake, but every client can read a close frame.
    """
    with suppress(WebSocketDisconnect, OSError):
        await socket.accept()
        if SESSION_SOCKET.search(socket.scope["path"]):  # the socket of a sweep carries only jobs
            await socket.send_text(Bye(message=reason, code=Close.FULL).model_dump_json())
        await socket.close(Close.FULL, reason)

"""How many requests and WebSockets may be open: for one visitor's address, also behind a proxy, and for all together."""

import secrets
from collections import Counter

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send
from starlette.websockets import WebSocketClose

from backend.errors import Problem
from backend.http.errors import answer
from backend.http.rate_limits import networks_of

RETRY_S = 5
TRY_AGAIN_LATER = 1013


class Admission:
    """Refuses what is too many. A request with the operator's key always gets in."""

    def __init__(self, app: ASGIApp, operator_key: str, per_address: int, in_all: int) -> None:
        self.app, self.per_address, self.in_all = app, per_address, in_all
        self._operator = f"Bearer {operator_key}".encode()
        self._open: Counter[str] = Counter()
        self._total = 0

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "lifespan":
            await self.app(scope, receive, send)
            return
        address = networks_of(scope)[0]
        too_many = self._open[address] >= self.per_address
        if (too_many or self._total >= self.in_all) and not self._is_operator(scope):
            await self._refuse(too_many, scope, receive, send)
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
        return secrets.compare_digest(Headers(scope=scope).get("authorization", "").encode(), self._operator)

    async def _refuse(self, of_address: bool, scope: Scope, receive: Receive, send: Send) -> None:
        status, most = (429, self.per_address) if of_address else (503, self.in_all)
        message = "too many connections from your address" if of_address else "the server is full"
        if scope["type"] == "websocket":
            await receive()
            await WebSocketClose(TRY_AGAIN_LATER, message)(scope, receive, send)
            return
        problem = Problem(path="connections", value="", allowed=f"at most {most:,} at once", message=message)
        response = answer(status, problem, RETRY_S)
        response.headers["Connection"] = "close"
        await response(scope, receive, send)

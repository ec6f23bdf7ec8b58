"""Limits the memory of request bodies, which stay in the main process until they are answered."""

import asyncio
from collections import Counter, deque
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from starlette.types import Message, Receive

from backend.errors import Refusal
from backend.http.turns import busy_with
from backend.live.hosting.slots import VISITOR, Visitor

PER_VISITOR, IN_ALL = 4, 16
"""The bytes that one visitor and all visitors may hold, as multiples of the largest body."""
SMALL_BODY = 250_000
"""Bodies up to this size count only against their own visitor's limit, so that others cannot lock them out."""


class HeldBodies:
    """Counts the bytes that have arrived, so that a slow sender keeps nobody waiting."""

    def __init__(self, max_body: int, stuck_s: float) -> None:
        self._share, self._stuck_s = max(max_body, SMALL_BODY), stuck_s
        self._bytes: Counter[Visitor] = Counter()

    @asynccontextmanager
    async def read(self, receive: Receive) -> AsyncIterator[Receive]:
        """Read the whole body of a request, and yield a `receive` function that delivers it again. Raises Refusal."""
        visitor, messages, size = VISITOR.get(), deque[Message](), 0

        async def again() -> Message:
            return messages.popleft() if messages else await receive()

        try:
            while not messages or messages[-1].get("more_body"):
                messages.append(await self._next(receive))
                size += (arrived := len(messages[-1].get("body", b"")))
                self._bytes[visitor] += arrived
                if self._bytes[visitor] > PER_VISITOR * self._share or (
                    size > SMALL_BODY and self._bytes.total() > IN_ALL * self._share
                ):
                    break
            else:
                yield again
                return
        finally:
            self._bytes -= Counter({visitor: size})
        # A client reads the refusal only after it has sent the rest.
        more = messages[-1].get("more_body")
        messages.clear()
        while more:
            more = (await self._next(receive)).get("more_body")
        raise busy_with("other large requests")

    async def _next(self, receive: Receive) -> Message:
        """Return the next part of a body. Raises Refusal if it does not arrive in time."""
        try:
            async with asyncio.timeout(self._stuck_s):
                return await receive()
        except TimeoutError:
            message = f"nothing of it has arrived for {self._stuck_s:g} s"
            raise Refusal(408, "body", "", "another attempt", message) from None

"""Sends a download while a worker computes it."""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import AbstractAsyncContextManager, suppress

from starlette.responses import Response, StreamingResponse
from starlette.types import Message, Receive, Scope, Send

from backend.http.static_files import CHUNK_BYTES


class _Stalled(Exception):
    """The client does not read."""


class Download(Response):
    """A response with the parts that `source` yields. It is cut off if the client reads nothing for `stuck_s` seconds."""

    def __init__(
        self,
        source: AbstractAsyncContextManager[AsyncIterator[bytes]],
        media_type: str,
        headers: Mapping[str, str],
        stuck_s: float,
    ) -> None:
        super().__init__()
        self._source, self._kind, self._given, self._stuck_s = source, media_type, headers, stuck_s

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def send_in_time(message: Message) -> None:
            try:
                async with asyncio.timeout(self._stuck_s):
                    await send(message)
            except TimeoutError:
                raise _Stalled from None

        async with self._source as parts:
            response = StreamingResponse(_in_chunks(parts), media_type=self._kind, headers=self._given)
            with suppress(_Stalled):
                await response(scope, receive, send_in_time)


async def _in_chunks(parts: AsyncIterator[bytes]) -> AsyncIterator[bytes]:
    """Split the parts, so that a slow client's progress can be seen."""
    async for part in parts:
        for start in range(0, len(part), CHUNK_BYTES):
            yield part[start : start + CHUNK_BYTES]

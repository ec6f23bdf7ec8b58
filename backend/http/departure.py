"""Ends the waiting and the work of an HTTP request when its client has gone."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from contextvars import ContextVar

from starlette.types import Receive

from backend.errors import Refusal

CLIENT: ContextVar[Receive | None] = ContextVar("client", default=None)
"""The connection of the present request, whose body has been read. With None, nothing interrupts the work."""
CLIENT_GONE = 499
"""The status with which nginx logs such a request. No client receives it."""


async def disconnection(receive: Receive) -> None:
    """Wait until the client of an HTTP request has gone. This discards any unread body."""
    while (await receive())["type"] != "http.disconnect":
        pass


@asynccontextmanager
async def while_wanted(grace_s: float = 0.0) -> AsyncIterator[None]:
    """Cancel the `async with` block `grace_s` seconds after the request's client has gone, and raise Refusal."""

    async def watch() -> None:
        if (receive := CLIENT.get()) is not None:
            await disconnection(receive)
            limit.reschedule(asyncio.get_running_loop().time() + grace_s)

    limit, watcher = asyncio.timeout(None), asyncio.create_task(watch())
    try:
        async with limit:
            yield
    except TimeoutError:
        if not limit.expired():
            raise
        raise Refusal(CLIENT_GONE, "connection", None, "an open connection", "the client has gone") from None
    finally:
        watcher.cancel()


@contextmanager
def uninterrupted() -> Iterator[None]:
    """Let the work in the `with` block finish even if the client goes. Work that writes in a worker needs this."""
    token = CLIENT.set(None)
    try:
        yield
    finally:
        CLIENT.reset(token)

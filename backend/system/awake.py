"""Provides time limits that leave out the time for which this process was suspended.

The monotonic clock continues while a process is stopped, and on some systems while the computer sleeps. These limits
count short ticks instead, so a suspension of any length counts as one tick.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

TICK_S = 1.0


async def sleep(seconds: float) -> None:
    """Wait until this process has been awake for this long."""
    while seconds > 0:
        await asyncio.sleep(min(seconds, TICK_S))
        seconds -= TICK_S


@asynccontextmanager
async def timeout(seconds: float) -> AsyncIterator[None]:
    """Like `asyncio.timeout`, but count only the time for which this process is awake."""
    async with asyncio.timeout(None) as limit:

        async def expire() -> None:
            await sleep(seconds)
            limit.reschedule(0)

        timer = asyncio.create_task(expire())
        try:
            yield
        finally:
            timer.cancel()

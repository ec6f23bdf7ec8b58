"""Queues expensive requests, so that many browsers behind one address delay others no more than one script does."""

import asyncio
import heapq
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import count
from weakref import WeakValueDictionary

from starlette.types import Scope

from backend.http.rate_limits import BROWSER, networks_of


class PrioritySemaphore:
    """A semaphore that admits the waiter with the lowest rank first."""

    def __init__(self, places: int) -> None:
        self._free, self._arrivals = places, count()
        self._waiting: list[tuple[str, int, asyncio.Future[None]]] = []

    @asynccontextmanager
    async def place(self, rank: str) -> AsyncIterator[None]:
        """Wait for a free slot of the semaphore, and hold it during the `async with` block."""
        admitted: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        # The arrival number keeps waiters of equal rank in order. `_admit` resolves the future when a slot is free.
        heapq.heappush(self._waiting, (rank, next(self._arrivals), admitted))
        self._admit()
        try:
            await admitted
            yield
        finally:
            # A waiter that was cancelled before its admission has no slot to give back.
            if not admitted.cancelled():
                self._free += 1
                self._admit()

    def _admit(self) -> None:
        """Give the free slots to the waiters with the lowest ranks, skipping cancelled waiters."""
        while self._free and self._waiting:
            if not (admitted := heapq.heappop(self._waiting)[2]).cancelled():
                self._free -= 1
                admitted.set_result(None)


class Turns:
    """Limits the concurrent requests of each browser and each address.

    The browser with the oldest id goes first, so a client that takes new ids delays nobody who already has an id.
    """

    def __init__(self, per_address: int) -> None:
        self.per_address, self.per_browser = per_address, max(1, per_address // 5)
        self._queues: WeakValueDictionary[str, PrioritySemaphore] = WeakValueDictionary()

    @asynccontextmanager
    async def turn(self, scope: Scope) -> AsyncIterator[None]:
        """Wait until the browser, and then its address, has few enough requests in progress."""
        id = scope[BROWSER]
        browser_semaphore = self._queues.setdefault(id, PrioritySemaphore(self.per_browser))
        address_semaphore = self._queues.setdefault(
            networks_of(scope)[-1], PrioritySemaphore(self.per_address)
        )
        # The browser id is the rank. Ids sort by age, so the oldest browser is admitted first.
        async with browser_semaphore.place(id), address_semaphore.place(id):
            yield

"""Queues expensive requests, so that neither one visitor nor many browsers behind one address can starve the others."""

import asyncio
import heapq
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from itertools import count
from weakref import WeakValueDictionary

from starlette.types import Scope

from backend.errors import Refusal
from backend.http.departure import while_wanted
from backend.http.rate_limits import BROWSER, networks_of
from backend.live.hosting.slots import VISITOR, Visitor
from backend.system import awake

PER_VISITOR, PER_ADDRESS, IN_ALL = 2, 6, 8
"""The most `Places` that one visitor, one address and all visitors hold at a time."""
MOST_WAITING = 500
"""The most requests of one visitor that wait for a place."""
RETRY_S = 5


def busy_with(what: str) -> Refusal:
    """Return the refusal of a request that may succeed a little later."""
    return Refusal(
        503, "server", None, "another attempt in a few seconds", f"the server is busy with {what}", RETRY_S
    )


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
        """Wait until the browser, and then its address, has few enough requests in progress. Raises Refusal."""
        id = scope[BROWSER]
        browser_semaphore = self._queues.setdefault(id, PrioritySemaphore(self.per_browser))
        address_semaphore = self._queues.setdefault(
            networks_of(scope)[-1], PrioritySemaphore(self.per_address)
        )
        # The browser id is the rank. Ids sort by age, so the oldest browser is admitted first.
        async with AsyncExitStack() as held:
            async with while_wanted():
                for semaphore in (browser_semaphore, address_semaphore):
                    await held.enter_async_context(semaphore.place(id))
            yield


class Places:
    """Shares a few places, such as workers, among the visitors.

    A request waits for at most `most_s` seconds, and only while its client is there.
    """

    def __init__(
        self,
        most_s: float,
        per_visitor: int = PER_VISITOR,
        per_address: int = PER_ADDRESS,
        in_all: int = IN_ALL,
    ) -> None:
        self.most_s, self.per_visitor, self.per_address = most_s, per_visitor, per_address
        self._all = asyncio.Semaphore(in_all)
        self._waiting: Counter[Visitor] = Counter()
        self._shares: WeakValueDictionary[Visitor | str, asyncio.Semaphore] = WeakValueDictionary()

    @asynccontextmanager
    async def place(self) -> AsyncIterator[None]:
        """Hold a place for the visitor of this request during the `async with` block. Raises Refusal."""
        visitor = VISITOR.get()
        if self._waiting[visitor] >= MOST_WAITING:
            raise busy_with("your earlier requests")
        async with AsyncExitStack() as held:
            self._waiting[visitor] += 1
            try:
                async with while_wanted(), awake.timeout(self.most_s):
                    for semaphore in self._semaphores(visitor):
                        await held.enter_async_context(semaphore)
            except TimeoutError:
                raise busy_with("other large requests") from None
            finally:
                self._waiting -= Counter([visitor])
            yield

    def are_taken(self) -> bool:
        """Whether the visitor of this request would have to wait for a place."""
        return any(semaphore.locked() for semaphore in self._semaphores(VISITOR.get()))

    def _semaphores(self, visitor: Visitor) -> tuple[asyncio.Semaphore, ...]:
        # A visitor's further requests wait at the first semaphore, so they do not lengthen the others' queues.
        return (
            self._shares.setdefault(visitor, asyncio.Semaphore(self.per_visitor)),
            self._shares.setdefault(visitor.address, asyncio.Semaphore(self.per_address)),
            self._all,
        )

"""What hosts the sessions of a server, and the rule for how many are in memory.

A session is in memory (`live`) or on disk, never in both: whatever moves it between the two holds the session's lock.
`backend.live.sessions` plays sessions in this process, `backend.http.players` each in a process of its own.
"""

import asyncio
import logging
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from typing import Generic, TypeVar
from weakref import WeakKeyDictionary, WeakValueDictionary

from backend.errors import Refusal
from backend.live.places import VISITOR, Shares, Visitor
from backend.live.saving import Saving
from backend.settings import Settings
from backend.store import Store

log = logging.getLogger("ringcast")

Live = TypeVar("Live")
"""What a host has of a session in memory."""

JANITOR_S = 1.0
PRUNE_S = 3_600.0
RETURN_S = 10.0
"""For so long an unwatched session is not parked if its holder could take the place back: its page may be connecting."""


class SessionHost(ABC, Generic[Live]):
    """Decides when a session is woken, parked or ended. A subclass says how."""

    def __init__(self, settings: Settings, store: Store, clock: Callable[[], float] = time.monotonic) -> None:
        self.clock = clock
        self.settings, self.store, self.saving = settings, store, Saving(store)
        self.live: dict[str, Live] = {}
        self._closing = False
        self._opening: list[Visitor] = []  # their sessions will be in `live` soon
        self._holders: WeakKeyDictionary[Live, Visitor] = WeakKeyDictionary()
        self._locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()

    @abstractmethod
    def viewers_by_session(self) -> dict[str, int]:
        """How many people watch each session in memory."""

    @abstractmethod
    def _left_at(self, live: Live) -> float | None:
        """When somebody last watched it or asked for its run; None while it has a viewer."""

    @abstractmethod
    async def _wake(self, id: str) -> Live:
        """Bring a session from disk into `live`, inside a `_place`. Raises Refusal."""

    @abstractmethod
    async def _park(self, id: str, live: Live) -> None:
        """Write a session to disk and free its memory. If the disk refuses, put it back into `live`."""

    @abstractmethod
    async def _end(self, live: Live, reason: str) -> None:
        """Stop a session without saving it, and tell its viewers why."""

    @abstractmethod
    async def _save(self, now: float) -> None:
        """Write what is due, once in `JANITOR_S`."""

    @abstractmethod
    async def _park_all(self) -> None:
        """Put all sessions on disk within about `Settings.stop_s`."""

    def start(self, prune: bool = True) -> None:
        """Begin to look after the sessions; inside a running event loop. `prune`: and after those on disk."""
        self._janitor = asyncio.create_task(self._look_after(prune), name="janitor")

    async def visit(self, id: str) -> Live:
        """The session of this id or of this compared run (`ID.1`), from disk if need be. Raises Refusal."""
        id = id.partition(".")[0]
        async with self._lock(id):
            return self.live[id] if id in self.live else await self._wake(id)

    async def park(self, id: str) -> None:
        """Put a session on disk and out of memory; the next visit brings it back."""
        async with self._lock(id):
            if (live := self.live.pop(id, None)) is not None:
                await self._park(id, live)

    async def delete(self, id: str, reason: str) -> None:
        """End a session for good, and tell its viewers why."""
        async with self._lock(id):
            if (live := self.live.pop(id, None)) is not None:
                await self._end(live, reason)
            await self.saving.delete(id)

    async def close(self) -> None:
        """Put all sessions on disk, and refuse new ones."""
        self._closing = True
        self._janitor.cancel()
        await self._park_all()
        await asyncio.to_thread(self.saving.close)

    def _lock(self, id: str) -> asyncio.Lock:
        return self._locks.setdefault(id, asyncio.Lock())

    def _check_open(self) -> None:
        if self._closing:
            message = "the server is stopping"
            raise Refusal(503, "server", None, "another attempt in a few seconds", message, retry_s=5)

    def _unwatched(self) -> list[tuple[float, str]]:
        """The sessions without a viewer, and since when; the longest first."""
        left = ((self._left_at(live), id) for id, live in self.live.items())
        return sorted((since, id) for since, id in left if since is not None)

    def _hold(self, id: str, live: Live) -> None:
        """Put a session into `live`. Its place counts for the visitor who opened or woke it."""
        self.live[id] = live
        self._holders.setdefault(live, VISITOR.get())

    def _to_park(self, newcomer: Visitor) -> Iterator[str]:
        """The sessions that may make room for one in `_opening`, best first: unwatched ones, then by `Shares`."""
        holders = {id: self._holders[live] for id, live in self.live.items()}
        places, now = [*holders.values(), *self._opening], self.clock()
        for since, id in self._unwatched():
            after = places.copy()
            after.remove(holders[id])
            if now - since > RETURN_S or not Shares(after).must_yield(newcomer, holders[id]):
                yield id
        places.remove(newcomer)
        shares, viewers = Shares(places), self.viewers_by_session()
        surplus = [id for id, holder in holders.items() if shares.must_yield(holder, newcomer)]
        yield from sorted(surplus, key=lambda id: (shares.rank(holders[id]), viewers[id]))

    @asynccontextmanager
    async def _place(self) -> AsyncIterator[None]:
        """A place for one more session. If none is free, parks another. Raises Refusal."""
        self._check_open()
        most, tried = self.settings.max_sessions, set[str]()  # the disk may refuse
        newcomer = VISITOR.get()
        self._opening.append(newcomer)  # before parking, so that nobody else takes the freed place
        try:
            while len(self.live) + len(self._opening) > most:
                id = next((id for id in self._to_park(newcomer) if id not in tried), None)
                if id is None:
                    message = f"all {most} session slots on this server are taken"
                    raise Refusal(
                        503, "sessions", most, "another attempt in a few minutes", message, retry_s=60
                    )
                tried.add(id)
                await self.park(id)
            yield
        finally:
            self._opening.remove(newcomer)

    async def _look_after(self, prune: bool) -> None:
        s, pruned = self.settings, float("-inf")
        limits = s.keep_links_days, s.keep_sessions_days, s.max_parked
        while True:
            now = self.clock()
            try:
                if prune and now - pruned >= PRUNE_S:
                    pruned = now
                    await asyncio.to_thread(self.store.prune, *limits)
                while (alone := self._unwatched()) and now - alone[0][0] > s.park_s:
                    await self.park(alone[0][1])
                await self._save(now)
            except Exception as error:  # the next round may do better
                log.error("looking after the sessions failed", exc_info=error)
            await asyncio.sleep(JANITOR_S)


def unknown(id: str) -> Refusal:
    """There is no such session."""
    return Refusal(404, "session", id, "the id of a session of this server", "there is no such session")

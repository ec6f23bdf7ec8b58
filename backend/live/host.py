"""What hosts the sessions of a server, and the rule for how many are in memory.

A session is in memory (`live`) or on disk, never in both: whatever moves it between the two holds the session's lock.
`backend.live.sessions` plays sessions in this process, `backend.http.players` each in a process of its own.
"""

import asyncio
import logging
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Generic, TypeVar
from weakref import WeakValueDictionary

from backend.errors import Refusal
from backend.live.saving import Saving
from backend.settings import Settings
from backend.store import Store

log = logging.getLogger("ringcast")

Live = TypeVar("Live")
"""What a host has of a session in memory."""

JANITOR_S = 1.0
PRUNE_S = 3_600.0


class SessionHost(ABC, Generic[Live]):
    """Decides when a session is woken, parked or ended. A subclass says how."""

    def __init__(self, settings: Settings, store: Store) -> None:
        self.settings, self.store, self.saving = settings, store, Saving(store)
        self.live: dict[str, Live] = {}
        self._closing = False
        self._opening = 0  # sessions that will be in `live` soon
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
            raise Refusal(503, "server", None, "the same in a few seconds", message, retry_s=5)

    def _unwatched(self) -> list[tuple[float, str]]:
        """The sessions without a viewer, and since when; the longest first."""
        left = ((self._left_at(live), id) for id, live in self.live.items())
        return sorted((since, id) for since, id in left if since is not None)

    @asynccontextmanager
    async def _place(self) -> AsyncIterator[None]:
        """A place for one more session. If none is free, parks the one unwatched for longest. Raises Refusal."""
        self._check_open()
        most, tried = self.settings.max_sessions, set[str]()  # the disk may refuse
        while len(self.live) + self._opening >= most:
            oldest = next((id for _, id in self._unwatched() if id not in tried), None)
            if oldest is None:
                message = f"all {most} places on this server are taken"
                raise Refusal(503, "sessions", most, "the same in a few minutes", message, retry_s=60)
            tried.add(oldest)
            await self.park(oldest)
        self._opening += 1
        try:
            yield
        finally:
            self._opening -= 1

    async def _look_after(self, prune: bool) -> None:
        s, pruned = self.settings, float("-inf")
        limits = s.keep_links_days, s.keep_sessions_days, s.max_parked
        while True:
            now = time.monotonic()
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

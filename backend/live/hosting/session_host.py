"""Defines the session host, which keeps a server's sessions and decides which of them stay in memory.

A session is in memory (`live`) or parked on disk, never both: code that moves it holds the session's lock.
`backend.live.hosting.in_process_host` hosts sessions in this process, and `backend.http.session_processes` hosts each in
a session process.
"""

import asyncio
import logging
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from weakref import WeakKeyDictionary, WeakValueDictionary

from backend.errors import Refusal
from backend.live.autosave.saving import Saving
from backend.live.hosting.session_copies import LAST_SLOTS, is_copy, most_slots
from backend.live.hosting.slots import VISITOR, Shares, Visitor
from backend.settings import Settings
from backend.storage.store import Store

log = logging.getLogger("ringcast")


JANITOR_S = 1.0
PRUNE_S = 3_600.0
RETURN_S = 10.0
"""For this long, an unwatched session is not parked if its holder could take the slot back: a browser may be connecting."""


class SessionHost[Live](ABC):
    """Decides when a session is loaded from disk (woken), moved to disk (parked) or ended. Subclasses implement how.

    `Live` is the object by which a host represents a session in memory.
    """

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
        """Return the number of viewers of each session in memory, by session id."""

    @abstractmethod
    def left_at(self, live: Live) -> float | None:
        """Return when the session was last watched or requested, or None while it has a viewer."""

    @abstractmethod
    async def wake(self, id: str) -> Live:
        """Load a session from disk into `live`, within a slot that `reserve_slot` reserves. Raises Refusal."""

    @abstractmethod
    async def park_live(self, id: str, live: Live) -> None:
        """Write a session to disk and free its memory. If the write fails, put the session back into `live`."""

    @abstractmethod
    async def end_live(self, live: Live, reason: str) -> None:
        """Stop a session without saving it, and tell its viewers why."""

    @abstractmethod
    async def save_changes(self, now: float) -> None:
        """Write the pending changes of the sessions to disk. This is called every `JANITOR_S` seconds."""

    @abstractmethod
    async def park_all(self) -> None:
        """Put all sessions on disk within about `Settings.stop_s`."""

    def start(self, prune: bool = True) -> None:
        """Start the housekeeping task in the running event loop. With `prune`, it also deletes expired stored data."""
        self._janitor = asyncio.create_task(self._look_after(prune), name="janitor")

    async def visit(self, id: str) -> Live:
        """Return the session with this id or compared run (`ID.1`), loading it from disk if needed. Raises Refusal."""
        id = id.partition(".")[0]
        async with self.lock_of(id):
            return self.live[id] if id in self.live else await self.wake(id)

    async def park(self, id: str) -> None:
        """Put a session on disk and out of memory; the next visit brings it back."""
        async with self.lock_of(id):
            if (live := self.live.pop(id, None)) is not None:
                await self.park_live(id, live)

    async def delete(self, id: str, reason: str) -> None:
        """End a session, tell its viewers the reason, and delete it from disk. Raises Refusal if it stays on disk."""
        async with self.lock_of(id):
            self.check_open()
            if (live := self.live.pop(id, None)) is not None:
                await self.end_live(live, reason)
                self.check_open()  # the writer thread may have ended meanwhile
            await self.saving.delete(id)

    async def close(self) -> None:
        """Put all sessions on disk, and refuse new ones."""
        self._closing = True
        self._janitor.cancel()
        await self.park_all()
        await asyncio.to_thread(self.saving.close)

    def lock_of(self, id: str) -> asyncio.Lock:
        """Return the lock for this session id, and create it if nobody holds or awaits it."""
        return self._locks.setdefault(id, asyncio.Lock())

    def check_open(self) -> None:
        """Raise Refusal if the server is stopping."""
        if self._closing:
            message = "the server is stopping"
            raise Refusal(503, "server", None, "another attempt in a few seconds", message, retry_s=5)

    def _unwatched(self) -> list[tuple[float, str]]:
        """Return (unwatched since, id) for each session without a viewer, the longest unwatched first."""
        entries = ((self.left_at(live), id) for id, live in self.live.items())
        return sorted((since, id) for since, id in entries if since is not None)

    def hold(self, id: str, live: Live) -> None:
        """Put a session into `live`, and count its slot against the visitor who opened or woke it."""
        self.live[id] = live
        self._holders.setdefault(live, VISITOR.get())

    def _to_park(self, newcomer: Visitor) -> Iterator[str]:
        """Yield the ids of the sessions that may be moved to disk to free a slot for the newcomer, the best choice first.

        Unwatched sessions come first. Then come the sessions of visitors who hold more than their fair share of the slots.
        """
        holders = {id: self._holders[live] for id, live in self.live.items()}
        # The list has the visitor who holds each slot, including the slots reserved for sessions that are being opened.
        slot_holders, now = [*holders.values(), *self._opening], self.clock()
        for left_at, id in self._unwatched():
            # Skip a session that was watched just now if its holder could immediately claim the slot back.
            other_holders = slot_holders.copy()
            other_holders.remove(holders[id])
            if now - left_at > RETURN_S or not Shares(other_holders).must_yield(newcomer, holders[id]):
                yield id
        # Compare the shares without the slot that the newcomer has just reserved.
        slot_holders.remove(newcomer)
        shares, viewers = Shares(slot_holders), self.viewers_by_session()
        over_share = [id for id, holder in holders.items() if shares.must_yield(holder, newcomer)]
        # Take first from the visitors with the most slots, and then the sessions with the fewest viewers.
        yield from sorted(over_share, key=lambda id: (shares.rank(holders[id]), viewers[id]))

    def _to_park_for_copy(self, newcomer: Visitor, needed: int, tried: set[str]) -> list[str]:
        """Return the ids of `needed` sessions that may be moved to disk even for a copy, or no ids if there are too few.

        Abandoned sessions come first. Then come the copies of visitors who hold more than their fair share of the slots.
        """
        now, viewers = self.clock(), self.viewers_by_session()
        chosen = [
            id
            for left_at, id in self._unwatched()
            if id not in tried and now - left_at > (RETURN_S if is_copy(id) else self.settings.pause_s)
        ][:needed]
        while len(chosen) < needed:
            holders = {id: self._holders[live] for id, live in self.live.items() if id not in chosen}
            slot_holders = [*holders.values(), *self._opening]
            slot_holders.remove(newcomer)  # the slot that it has just reserved
            shares = Shares(slot_holders)
            over_share = [
                (shares.rank(holder), viewers[id], id)
                for id, holder in holders.items()
                if is_copy(id) and id not in tried and shares.must_yield(holder, newcomer)
            ]
            if not over_share:
                return []
            chosen.append(min(over_share)[-1])
        return chosen

    @asynccontextmanager
    async def reserve_slot(self, copy: bool = False, *, returning: bool = False) -> AsyncIterator[None]:
        """Reserve a slot for one more session, parking other sessions if necessary. Raises Refusal if that fails.

        A `copy` gets only a spare slot: see `backend.live.hosting.session_copies`. If it is `returning` from disk and its
        visitor has no other copy in memory, it may also take one of the slots that new copies leave free.
        """
        self.check_open()
        slots, tried = self.settings.max_sessions, set[str]()  # parking may fail on a full disk
        newcomer, most = VISITOR.get(), slots
        if copy:
            holders = [self._holders[live] for id, live in self.live.items() if is_copy(id)] + self._opening
            most = slots - LAST_SLOTS if returning and newcomer not in holders else most_slots(slots)
        self._opening.append(newcomer)  # before parking, so that nobody else takes the freed slot
        try:
            while (needed := len(self.live) + len(self._opening) - most) > 0:
                candidates = (
                    self._to_park_for_copy(newcomer, needed, tried) if copy else self._to_park(newcomer)
                )
                id = next((id for id in candidates if id not in tried), None)
                if id is None:
                    message = (
                        "the server has no free slot for a copy"
                        if copy
                        else f"all {slots} session slots on this server are taken"
                    )
                    raise Refusal(
                        503, "sessions", slots, "another attempt in a few minutes", message, retry_s=60
                    )
                tried.add(id)
                await self.park(id)
            yield
        finally:
            self._opening.remove(newcomer)

    async def _look_after(self, prune: bool) -> None:
        """Run the housekeeping loop: prune the store, park long-unwatched sessions, and save changes."""
        settings, pruned_at = self.settings, float("-inf")
        prune_limits = settings.keep_links_days, settings.keep_sessions_days, settings.max_parked
        while True:
            now = self.clock()
            try:
                if prune and now - pruned_at >= PRUNE_S:
                    pruned_at = now
                    await asyncio.to_thread(self.store.prune, *prune_limits)
                # The first entry is (unwatched since, id) of the session that has had no viewer for longest.
                while (unwatched := self._unwatched()) and now - unwatched[0][0] > settings.park_s:
                    await self.park(unwatched[0][1])
                await self.save_changes(now)
            except Exception as error:  # the next iteration may succeed
                log.error("looking after the sessions failed", exc_info=error)
            await asyncio.sleep(JANITOR_S)


def unknown(id: str) -> Refusal:
    """Return the 404 refusal for a session id that does not exist."""
    return Refusal(404, "session", id, "the id of a session of this server", "there is no such session")

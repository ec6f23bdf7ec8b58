"""Keeps the sessions in memory on disk, too.

A command is on disk before it is confirmed, and so is every other change of the document. The time is written once a
second. One thread writes in the order of the calls, so that an older state never replaces a newer one.
"""

from __future__ import annotations

import asyncio
import logging
import sqlite3
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TYPE_CHECKING

from backend.live import stored_branches
from backend.live.start import PLAIN_START, Start
from backend.live.state_machine import State
from backend.store import Parked, Progress, Store, pack
from engine import ENGINE_VERSION

if TYPE_CHECKING:
    from backend.live.session import Session

log = logging.getLogger("ringcast")


class Saving:
    """Writes sessions into a store. If the disk refuses, they go on, and say that they are not saved."""

    def __init__(self, store: Store) -> None:
        self.store = store
        self._thread = ThreadPoolExecutor(1, "saving")

    async def command(self, session: Session, index: int) -> None:
        """Write the latest command; its index in the document."""
        event = session.present.scenario.events[index]
        plain = event.model_dump(mode="json", by_alias=True, exclude_none=True)
        if not await self._write(
            [session], partial(self.store.add_command, progress_of(session), index, plain)
        ):
            session.changed = True

    async def everything(self, session: Session) -> bool:
        """Write a session that remains in memory. False when the disk refused."""
        if session.failed:
            return True  # what is on disk is sound, and this may not be
        session.changed = False
        written = await self._write(
            [session], partial(self.store.save, parked(session, False), progress_of(session))
        )
        session.changed |= not written
        return written

    async def park(self, session: Session, snapshot: bool) -> bool:
        """Write a session that has stopped and leaves the memory. False when the disk refused."""
        if session.failed:
            return True
        stored = await asyncio.to_thread(parked, session, snapshot)
        return await self._write([session], partial(self.store.save, stored))

    async def progress(self, sessions: Iterable[Session]) -> None:
        """Write how far these sessions are, if that has changed."""
        late = [session for session in sessions if progress_of(session) != session.saved_progress]
        if late:
            await self._write(late, partial(self.store.save_progress, list(map(progress_of, late))))

    async def delete(self, id: str) -> None:
        """Delete a session, after all that is being written of it."""
        await self._write([], partial(self.store.delete, id))

    async def _write(self, sessions: list[Session], write: Callable[[], None]) -> bool:
        progress = list(map(progress_of, sessions))
        try:
            await asyncio.get_running_loop().run_in_executor(self._thread, write)
        except sqlite3.Error as error:
            log.error("%d sessions could not be written to %s: %s", len(sessions), self.store.path, error)
            for session in sessions:
                session.set_saved(False)
            return False
        for session, reached in zip(sessions, progress, strict=True):
            session.saved_progress = reached
            if not session.changed:  # else the rest will be written soon
                session.set_saved(True)
        return True

    def close(self) -> None:
        """Wait for what is being written."""
        self._thread.shutdown()


def progress_of(session: Session) -> Progress:
    """How far the session is; while it is being replayed, how far it will be."""
    playback = session.playback
    if playback.present is not None:
        return Progress(session.id, playback.present.t, playback.present.playing)
    if playback.replaying:
        return Progress(session.id, playback.goal or 0.0, False)
    return Progress(session.id, session.present.now, playback.playing)


def parked(session: Session, snapshot: bool) -> Parked:
    """The session as it is stored. `snapshot`: with the state of the engine, so that it need not be replayed.

    A compiled run is always replayed: another version of the program could not read its arrays.
    """
    playback, run = session.playback, session.present
    replaying = playback.replaying and playback.present is None
    current = session.current_branch()
    start = Start(
        note=session.note,
        play=playback.present is None and playback.state in (State.READY, State.CATCHING_UP),
        speed=playback.pace.speed if playback.present is None else playback.present.speed,
        expected_digest=session.expected,
        moment=session.moment,
        first_command=session.first_command,
        led=session.hall.led,
        curves=current.curves,
        branches=stored_branches.store(session.branches),
    )
    return Parked(
        id=session.id,
        token=session.token,
        engine=ENGINE_VERSION,
        scenario=session.document,
        t=progress_of(session).t,
        digest="" if replaying else run.digest,
        extra={**PLAIN_START.dump_python(start, mode="json"), "nodes": len(run.network.ids)},
        snapshot=pack(run.snapshot()) if snapshot and not replaying and run.engine == "interpreted" else None,
    )

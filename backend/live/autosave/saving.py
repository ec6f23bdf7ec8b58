"""Saves the sessions that are in memory to disk while they run.

A command is on disk before it is confirmed, and so is every other change of the document. The time is written once a
second. One thread writes in the order of the calls, so that an older state never replaces a newer one.
"""

import asyncio
import logging
import marshal
import sqlite3
import zlib
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial

from backend.errors import Refusal
from backend.live.autosave import changed_program
from backend.live.classroom.audience import Audience
from backend.live.playback.state_machine import State
from backend.live.timeline import stored_branches
from backend.live.timeline.session_start import Start, to_stored
from backend.live.tracks.track import Track
from backend.storage.store import Parked, Progress, Store, pack
from engine import ENGINE_VERSION
from engine.core.errors import PluginError, ProtocolBug
from engine.scenario.automatic.record import with_compared_runs

log = logging.getLogger("ringcast")


class Record:
    """Collects the data that is stored for a session. `on_saved` is called when saving fails or works again."""

    def __init__(
        self, token: str, start: Start, main: Track, audience: Audience, on_saved: Callable[[], None]
    ) -> None:
        self.token, self.main, self.audience, self._on_saved = token, main, audience, on_saved
        self.note, self.moment, self.tracks = start.note, start.moment, start.tracks
        self._plugins, self._unknown = start.plugins, start.unknown
        self.saving: Saving | None = None  # None: it is not kept on disk
        self.sound = True  # False after an internal error, so that the stored copy is not overwritten
        self.saved_progress: Progress | None = None

    async def save(self, command: int | None = None) -> None:
        """Write the whole session, or only the latest command if `command` gives its index in the scenario's events."""
        if self.saving is not None:
            await (self.saving.everything(self) if command is None else self.saving.command(self, command))

    def set_saved(self, saved: bool) -> None:
        """Record whether the session is on disk, and tell the viewers if that has changed."""
        if saved != self.main.broadcast.saved:
            self.main.broadcast.saved = saved
            self._on_saved()

    def progress(self) -> Progress:
        """Return the virtual time at which to restore the session after a crash, and whether it is running.

        This is the session's latest time even while its past is shown. During any other replay it is the replay's goal.
        """
        id, playback = self.main.id, self.main.shared.playback
        # `playback.present` is set only while the past is shown, and holds the status that the session had before.
        if playback.present is not None:
            return Progress(id, playback.present.t, playback.present.playing)
        if playback.replaying:
            return Progress(id, playback.goal or 0.0, False)
        return Progress(id, self.main.present.now, playback.playing)

    def parked(self, snapshot: bool) -> Parked:
        """Return the session in its stored form. `snapshot` includes the engine's state, which saves a replay.

        A compiled run is always replayed: another version of the program could not read its arrays.
        """
        main, playback, run = self.main, self.main.shared.playback, self.main.present
        # While the latest state is being rebuilt by a replay, the run's snapshot and digest are of too early a time.
        replaying = playback.replaying and playback.present is None
        # `Start` holds what is needed to restore the session. `playback.present` is set only while the past is shown.
        start = Start(
            note=self.note,
            play=playback.present is None and playback.state in (State.READY, State.CATCHING_UP),
            speed=playback.pace.speed if playback.present is None else playback.present.speed,
            expected_digest=main.broadcast.expected,
            moment=self.moment,
            first_command=main.shared.first_command,
            led=self.audience.led,
            curves=main.current_branch().curves,
            branches=stored_branches.store(main.branches),
            tracks=self.tracks,
            plugins=self._plugins | changed_program.plugin_hashes(run),
            automatic=with_compared_runs(run.automatic, run.scenario.compare, main.of_compared_runs or ()),
            unknown=self._unknown,
        )
        packed_snapshot = None
        if snapshot and not replaying and run.engine == "interpreted":
            with suppress(ProtocolBug, PluginError):  # a node's object may hold what cannot be saved
                state = run.snapshot()
                if (earlier := main.earlier(run)) and not run.is_large:
                    state["earlier"] = marshal.loads(zlib.decompress(earlier))
                packed_snapshot = pack(state)
        return Parked(
            id=main.id,
            token=self.token,
            engine=ENGINE_VERSION,
            scenario=main.document,
            t=self.progress().t,
            digest="" if replaying else run.digest,
            extra={**to_stored(start), "nodes": len(run.network.ids)},
            snapshot=packed_snapshot,
        )


class Saving:
    """Writes sessions into a store. If a write fails, the sessions continue, and report that they are not saved."""

    def __init__(self, store: Store) -> None:
        self.store = store
        self._thread = ThreadPoolExecutor(1, "saving")

    def start(self) -> None:
        """Start the writer thread now instead of at the first write."""
        self._thread.submit(lambda: None)

    async def command(self, record: Record, index: int) -> None:
        """Store the latest command, which has this index in the scenario's events. On failure, save everything later."""
        event = record.main.present.scenario.events[index]
        plain = event.model_dump(mode="json", by_alias=True, exclude_none=True)
        if not await self._write([record], partial(self.store.add_command, record.progress(), index, plain)):
            record.main.changed = True

    async def everything(self, record: Record) -> bool:
        """Write a whole session that remains in memory, without a snapshot. Return False if the write failed."""
        # After an internal error, the stored copy must not be overwritten.
        if not record.sound:
            return True
        # Clear the flag before the write, so that a change during the write sets it again.
        record.main.changed = False
        written = await self._write(
            [record], partial(self.store.save, record.parked(False), record.progress())
        )
        record.main.changed |= not written
        return written

    async def park(self, record: Record, snapshot: bool) -> bool:
        """Write a session that has stopped and is leaving memory. Return False if the write failed."""
        # After an internal error, the stored copy must not be overwritten.
        if not record.sound:
            return True
        stored = await asyncio.to_thread(record.parked, snapshot)
        return await self._write([record], partial(self.store.save, stored))

    async def progress(self, records: Iterable[Record]) -> None:
        """Write the virtual time and running state of each of these sessions in which either has changed."""
        outdated = [record for record in records if record.progress() != record.saved_progress]
        if outdated:
            await self._write(
                outdated, partial(self.store.save_progress, [record.progress() for record in outdated])
            )

    async def delete(self, id: str) -> None:
        """Delete a session from the store, after its pending writes. Raises Refusal if that fails."""
        try:
            await asyncio.get_running_loop().run_in_executor(self._thread, self.store.delete, id)
        except sqlite3.Error as error:
            log.error("session %s could not be deleted from %s: %s", id, self.store.path, error)
            message = f"the session has been stopped, but could not be deleted: {error}"
            raise Refusal(503, "session", id, "another attempt later", message, retry_s=60) from None

    async def _write(self, records: list[Record], write: Callable[[], None]) -> bool:
        """Call `write` in the writer thread, mark the records as saved or unsaved, and return whether it succeeded."""
        progress = [record.progress() for record in records]
        try:
            await asyncio.get_running_loop().run_in_executor(self._thread, write)
        except sqlite3.Error as error:
            log.error("%d sessions could not be written to %s: %s", len(records), self.store.path, error)
            for record in records:
                record.set_saved(False)
            return False
        for record, written_progress in zip(records, progress, strict=True):
            record.saved_progress = written_progress
            if not record.main.changed:  # else the rest will be written soon
                record.set_saved(True)
        return True

    def close(self) -> None:
        """Wait for the pending writes, and stop the writer thread."""
        self._thread.shutdown()

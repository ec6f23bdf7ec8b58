"""Holds the in-memory state of one sweep on the server: its database entry, its speed and its watchers."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager

from backend.jobs.submission import Submission
from backend.jobs.table import Entry
from backend.jobs.worker_process import Progress
from engine import ENGINE_VERSION
from engine.sweeps.versions import is_other_engine

ENDED = ("done", "failed", "cancelled")


class SweepJob:
    """One sweep of the server."""

    def __init__(self, entry: Entry, engine: str = ENGINE_VERSION, format_warning: str | None = None) -> None:
        self.entry = entry
        self.engine = engine
        self.format_warning = format_warning
        self.per_s: float | None = None
        self.left_s: float | None = None
        self.doing: str | None = None
        self.kept_runs = 0  # copied from a smaller sweep; a restarted server does not know them
        self.started_at = 0.0  # when the job was sent to the batch process, on the monotonic clock
        self.has_folder = True
        self.cancelling = False
        self.stop_reason: str | None = None  # set if the server itself cancels it
        self.deleted = False
        self.unsaved = False  # the entry differs from the database
        self._watchers: set[asyncio.Event] = set()

    @classmethod
    def new(cls, id: str, sweep: Submission, now: float, owner: str) -> SweepJob:
        """Create the queued job of a new sweep, which has no folder yet."""
        job = cls(
            Entry(id, sweep.name, "queued", now, now, sweep.runs, sweep.points, mb=sweep.mb, owner=owner)
        )
        job.has_folder = False
        return job

    @property
    def expected_mb(self) -> float:
        """The estimated size of the results that the job has yet to write."""
        return self.entry.mb * (1 - self.entry.done / self.entry.runs)

    @property
    def outdated(self) -> bool:
        """Whether its results are those of another engine version, so that no runs may be added."""
        return is_other_engine(self.engine)

    @property
    def ended(self) -> bool:
        """Whether the job is done, failed or cancelled. It may still be resumed."""
        return self.entry.state in ENDED

    @property
    def watchers(self) -> int:
        """The number of watchers."""
        return len(self._watchers)

    def update(self, progress: Progress) -> None:
        """Copy the batch process's progress report into the job: run counts, speed, time left and activity."""
        # While the process is preparing (`doing` is set), a count of 0 must not overwrite the stored counts.
        if progress.done or progress.doing is None:  # at first it has not counted the finished runs
            self.entry.done = min(progress.done, self.entry.runs)
            self.entry.failed = progress.failed
        self.per_s, self.left_s, self.doing = progress.per_s, progress.left_s, progress.doing

    def notify(self) -> None:
        """Tell all watchers that the job has changed."""
        for event in self._watchers:
            event.set()

    @contextmanager
    def watch(self) -> Iterator[asyncio.Event]:
        """Yield an event that is set at first, and again whenever the job changes."""
        event = asyncio.Event()
        event.set()
        self._watchers.add(event)
        try:
            yield event
        finally:
            self._watchers.discard(event)

    async def wait_until_stopped(self, timeout_s: float) -> bool:
        """Wait until the job is no longer running. Return False if the timeout passes first."""
        with self.watch() as changed:
            try:
                async with asyncio.timeout(timeout_s):
                    while self.entry.state == "running":
                        changed.clear()
                        await changed.wait()
            except TimeoutError:
                return False
        return True

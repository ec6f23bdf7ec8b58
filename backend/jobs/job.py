"""Holds the in-memory state of one sweep on the server: its database entry, its owners, its speed and its watchers."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from backend.errors import Refusal
from backend.jobs.owners import Caller, Owner
from backend.jobs.schemas import SweepState
from backend.jobs.submission import Submission
from backend.jobs.table import Entry
from backend.jobs.worker_process import Progress
from engine import ENGINE_VERSION
from engine.sweeps.versions import is_other_engine

ENDED = ("done", "failed", "cancelled")
OWNERS_PER_CLIENT = 100
"""A script without cookies has a new id in each request. Its further ids can only read a sweep that it starts again."""


class SweepJob:
    """One sweep of the server."""

    def __init__(
        self, entry: Entry, engine: str = ENGINE_VERSION, format_warning: str | None = None, goal: str = ""
    ) -> None:
        self.entry = entry
        self.engine = engine
        self.format_warning = format_warning
        self.goal = goal  # in the folder, as `goal_text` writes it
        self.lock = asyncio.Lock()  # held while a request makes, joins, cancels, resumes or deletes the sweep
        self.per_s: float | None = None
        self.left_s: float | None = None
        self.doing: str | None = None
        self.kept_runs = 0  # copied from a smaller sweep; a restarted server does not know them
        self.started_at = 0.0  # when the job was sent to the batch process, on the monotonic clock
        self.has_folder = True
        self.is_snapshot = False
        self.cancelling = False
        self.counting: asyncio.Task[None] | None = None  # counts the runs in the folder after a stop
        self.stop_reason: str | None = None  # set if the server itself cancels it
        self.deleted = False
        self.unsaved = False  # the entry differs from the database
        self._watchers: set[asyncio.Event] = set()

    @classmethod
    def new(cls, id: str, sweep: Submission, now: float) -> SweepJob:
        """Create the queued job of a new sweep, which has no folder and no owner yet."""
        entry = Entry(id, sweep.name, "queued", now, now, sweep.runs, sweep.points, mb=sweep.mb, owners={})
        job = cls(entry, goal=sweep.goal)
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
    def can_take_runs(self) -> bool:
        """Whether runs of another sweep can be added to the folder, which the batch process reads only when it starts."""
        return self.entry.state in ("cancelled", "failed")

    @property
    def is_stopping(self) -> bool:
        """Whether the job has been told to stop, and its final count of runs is not known yet."""
        return self.counting is not None or not (self.ended or self.is_wanted)

    # --- owners

    def owner(self, caller: Caller) -> Owner | None:
        """Return what the caller has of this sweep, or None for a mere reader."""
        return next((self.entry.owners[id] for id in caller.ids if id in self.entry.owners), None)

    def check_owner(self, caller: Caller) -> None:
        """Raise Refusal unless the caller owns the sweep."""
        if self.owner(caller) is None:
            allowed = "a sweep that this browser has started; start its document to own it too"
            raise Refusal(403, "sweep", self.entry.id, allowed, "this sweep was started by another user")

    def goal_of(self, caller: Caller) -> str | None:
        """Return the caller's `Owner.goal`. A mere reader gets None, which stands for the goal in the folder."""
        return owner.goal if (owner := self.owner(caller)) else None

    def state_for(self, caller: Caller) -> SweepState:
        """Return the state that the caller sees. A sweep that continues for other owners stays cancelled until it ends."""
        owner = self.owner(caller)
        return "cancelled" if owner and owner.has_cancelled and not self.ended else self.entry.state

    def is_held_by(self, caller: Caller) -> bool:
        """Whether the sweep counts against the caller's share of the server."""
        owners = self.entry.owners
        return caller.id in owners or any(owner.client == caller.client for owner in owners.values())

    @property
    def is_wanted(self) -> bool:
        """Whether an owner has not cancelled the sweep."""
        return any(not owner.has_cancelled for owner in self.entry.owners.values())

    def add_owner(self, caller: Caller, goal: str) -> None:
        """Make the caller an owner with this goal. An owner who sends no goal keeps the earlier goal."""
        assert caller.id
        owners, own_goal = self.entry.owners, None if goal == self.goal else goal
        if caller.id in owners:
            if goal:
                self._set_owners(owners | {caller.id: replace(owners[caller.id], goal=own_goal)})
        elif sum(owner.client == caller.client for owner in owners.values()) < OWNERS_PER_CLIENT:
            self._set_owners(owners | {caller.id: Owner(caller.client, own_goal)})

    def set_cancelled(self, ids: list[str], has_cancelled: bool) -> None:
        """Record that the owners with these ids have cancelled or resumed the sweep."""
        owners = self.entry.owners
        changed = {id: replace(owners[id], has_cancelled=has_cancelled) for id in ids if id in owners}
        self._set_owners(owners | changed)

    def remove_owners(self, ids: list[str]) -> None:
        """Take the sweep from the owners with these ids."""
        self._set_owners({id: owner for id, owner in self.entry.owners.items() if id not in ids})

    def _set_owners(self, owners: dict[str, Owner]) -> None:
        self.entry.owners, self.unsaved = owners, True
        self.notify()

    # --- progress

    @property
    def watchers(self) -> int:
        """The number of watchers."""
        return len(self._watchers)

    def update(self, progress: Progress) -> None:
        """Copy the batch process's progress report into the job: run counts, speed, time left and activity."""
        # The process reports no runs until it has read the folder. It may then find fewer, if a file is damaged.
        if progress.done or not progress.doing:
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

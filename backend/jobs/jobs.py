"""Manages all sweeps of one server: submits, resumes, cancels and deletes them, and saves their states.

Sweeps live in memory, on the event loop. Threads use the database and the disk, and workers parse documents and results.
A new server queues the jobs that were running when the last one stopped, unless another engine version began them.
`backend.jobs.scheduler` explains how jobs run.
"""

import asyncio
import logging
import secrets
import sqlite3
import time
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager, contextmanager, suppress
from contextvars import Context
from datetime import UTC, datetime
from itertools import chain, count
from typing import Any, TypeVar

from backend.errors import Refusal
from backend.jobs import folders, results
from backend.jobs.job import SweepJob
from backend.jobs.limits import check_disk, check_queue, check_spark, check_sweeps
from backend.jobs.scheduler import Scheduler
from backend.jobs.schemas import Job
from backend.jobs.submission import Submission
from backend.jobs.table import Entry, Table
from backend.settings import Settings
from backend.storage.store import Store
from backend.system.work import OverLimit, Work
from engine.core.errors import ScenarioError
from engine.documents.field_types import as_printable
from engine.sweeps.damage import DamagedFile
from engine.sweeps.versions import other_engine

log = logging.getLogger("ringcast")

T = TypeVar("T")

TURN_S = 0.5
SAVE_INTERVAL_S = 2.0


class Jobs:
    """All sweeps of a server. Use it inside one running event loop, between `start` and `close`."""

    def __init__(self, settings: Settings, store: Store, command: Sequence[str] | None = None) -> None:
        self.settings = settings
        self.root = settings.data / "sweeps"
        self.all: dict[str, SweepJob] = {}
        self.scheduler = Scheduler(settings, self.root, self.all, command)
        self.scheduler.on_stop = self._recount
        self._counting = set[asyncio.Task[None]]()
        self.closing = False
        self.work = Work()
        self._table = Table(store)
        self._database = ThreadPoolExecutor(1, "sweeps-database")
        self._readers = ThreadPoolExecutor(2, "sweeps-reading")
        self._task: asyncio.Task[None] | None = None
        self._saved_at = 0.0

    # --- start and stop

    async def start(self) -> None:
        """Load the stored sweeps, queue those that were interrupted, and start the scheduler."""
        for entry in await self._in_thread(self._database, self._load_entries):
            engine = await self._in_thread(self._readers, folders.engine_of, self.root, entry.id)
            warning = await self._in_thread(self._readers, folders.format_warning_of, self.root, entry.id)
            job = self.all[entry.id] = SweepJob(entry, engine, warning)
            # A sweep that another engine version began cannot be continued, because its runs would not be comparable.
            if job.outdated and not job.ended:
                self.scheduler.set_state(job, "cancelled", other_engine(engine))
            elif entry.state == "running":
                entry.state = "queued"
                job.unsaved = True
        self._task = asyncio.create_task(self._run_scheduler(), name="sweeps")

    def _load_entries(self) -> list[Entry]:
        """Return the entries in the database, and new entries for sweep folders that the database lacks."""
        entries = self._table.all()
        return entries + folders.recover(self.root, {entry.id for entry in entries})

    async def _run_scheduler(self) -> None:
        """Call the scheduler whenever it is woken and at least every TURN_S, and save changed entries periodically."""
        while True:
            waiting_since = time.monotonic()
            try:
                async with asyncio.timeout(TURN_S):
                    await self.scheduler.wake.wait()
            except TimeoutError:
                pass
            self.scheduler.wake.clear()
            try:
                now = time.monotonic()
                # If the server was suspended, the batch process's silence is no sign of a hang.
                if now - waiting_since > 10 * TURN_S:
                    self.scheduler.worker.message_at = now
                self.scheduler.turn(now)
                if now - self._saved_at > SAVE_INTERVAL_S:
                    self._saved_at = now
                    await self._save()
            except Exception as error:  # the next iteration may succeed
                log.error("scheduling the sweeps failed", exc_info=error)

    def _recount(self, job: SweepJob) -> None:
        """Count a stopped job's runs in its folder, because a batch process that is killed cannot report its last runs."""

        async def count_runs() -> None:
            # Reading the results will report any of these errors.
            with suppress(OSError, ScenarioError, Refusal, OverLimit, ImportError):
                counted = await self.work.call(results.counts, self.root, job.entry.id)
                if job.entry.state in ("cancelled", "failed"):
                    job.entry.done, job.entry.failed = counted
                    job.unsaved = True

        if not job.has_folder:
            return
        # The task outlives the request that has stopped the job, so it gets none of its context.
        task = asyncio.create_task(count_runs(), context=Context())
        self._counting.add(task)
        task.add_done_callback(self._counting.discard)

    async def close(self) -> None:
        """End the batch process. Its jobs go back to the queue, for the next server."""
        if self.closing:
            return
        self.closing = True
        if self._task is not None:
            self._task.cancel()
        await self.scheduler.close()
        for task in self._counting:
            task.cancel()
        for job in self.all.values():
            job.notify()
        await self._save()
        for pool in (self._database, self._readers):
            pool.shutdown(wait=False, cancel_futures=True)

    async def _save(self) -> None:
        """Write changed entries into the database."""
        changed = [job for job in self.all.values() if job.unsaved]
        for job in changed:
            job.unsaved = False
        if not changed:
            return
        try:
            await self._in_thread(self._database, self._table.save, *[job.entry for job in changed])
        except sqlite3.Error as error:
            log.error("the states of the sweeps could not be saved: %s", error)
            for job in changed:
                job.unsaved = True

    async def read(self, id: str, reader: Callable[..., T], *args: Any) -> T:
        """Return `reader(root, id, *args)`, called in a worker. Raises Refusal if there is no such sweep."""
        with self._reading(id):
            return await self.work.call(reader, self.root, id, *args)

    async def peek(self, id: str, reader: Callable[..., T]) -> T:
        """Like `read`, but in a thread, for a reader that parses nothing."""
        with self._reading(id):
            return await self._in_thread(self._readers, reader, self.root, id)

    @asynccontextmanager
    async def export(
        self, id: str, exporter: Callable[..., Iterator[bytes]], *args: Any
    ) -> AsyncIterator[AsyncIterator[bytes]]:
        """Like `read`, but yield the parts of a download."""
        with self._reading(id):
            async with self.work.stream(exporter, self.root, id, *args) as parts:
                yield parts

    @contextmanager
    def _reading(self, id: str) -> Iterator[None]:
        """Handle the errors of reading a sweep's folder. Raises Refusal if there is no such sweep.

        If a file of a finished sweep is damaged, the sweep is marked as failed, so that resuming can repair it.
        """
        job = self.find(id)
        try:
            yield
        except DamagedFile as error:
            if job.entry.state == "done" and not job.outdated:  # only a failed sweep can be resumed
                self.scheduler.set_state(job, "failed", f"{error.problem}; resume the sweep to repair it")
            raise
        except FileNotFoundError:
            self.find(id)  # it may have been deleted meanwhile
            raise
        except ModuleNotFoundError:  # an earlier server had Spark, and pyarrow with it
            check_spark()
            raise

    async def _in_thread(self, pool: ThreadPoolExecutor, call: Callable[..., T], *args: Any) -> T:
        return await asyncio.get_running_loop().run_in_executor(pool, call, *args)

    # --- states

    def find(self, id: str) -> SweepJob:
        """The job with this id. Raises Refusal."""
        job = self.all.get(id)
        if job is None:
            raise unknown_sweep(id)
        return job

    def check_owner(self, id: str, visitor: str | None) -> None:
        """Raises Refusal unless the visitor started the sweep."""
        if not is_owner(self.find(id).entry.owner, visitor):
            allowed = "the browser that it was started from; a copy of it can be started from anywhere"
            raise Refusal(403, "sweep", id, allowed, "this sweep was started by another user")

    def describe(self, job: SweepJob, visitor: str | None) -> Job:
        """Return the state of a job as the HTTP API shows it to this visitor."""
        entry = job.entry
        queued, running = entry.state == "queued", entry.state == "running"
        return Job(
            id=entry.id,
            name=as_printable(entry.name),
            state=entry.state,
            made=datetime.fromtimestamp(entry.made, UTC).strftime("%Y-%m-%dT%H:%M:%SZ"),
            runs=entry.runs,
            points=entry.points,
            done=entry.done,
            failed=entry.failed,
            kept_runs=job.kept_runs,
            per_s=job.per_s if running else None,
            left_s=job.left_s if running else None,
            doing=job.doing if running else None,
            queue_place=self.scheduler.queue().index(job) + 1 if queued else None,
            reason=entry.reason or (self.scheduler.waiting_reason(job) if queued else None),
            summary_version=entry.summary_version,
            yours=is_owner(entry.owner, visitor),
            engine=job.engine,
            outdated=job.outdated,
            format_warning=job.format_warning,
        )

    def describe_all(self, visitor: str | None) -> list[Job]:
        """The states of all jobs, the newest first."""
        newest_first = sorted(self.all.values(), key=lambda job: -job.entry.made)
        return [self.describe(job, visitor) for job in newest_first]

    # --- requests

    async def submit(self, sweep: Submission, owner: str) -> tuple[SweepJob, bool]:
        """Queue a sweep, unless the server has a job for it with this engine version. Return the job and whether it is new.

        `owner` is the id of the visitor who submits it.
        If the sweep has all runs of another sweep, it gets a copy of that sweep's finished runs. The other
        sweep stays as it is, because it may belong to another visitor, and links to it must keep working.
        Raises Refusal if the sweep would exceed a limit.
        """
        id = self._id_of(sweep, owner)
        if id in self.all:
            return self.all[id], False
        self._check_counts()
        smaller_sweep = await self._included_in(sweep)
        await self._check_disk(sweep.mb + (smaller_sweep.mb if smaller_sweep else 0))
        if id in self.all:  # somebody submitted the same sweep meanwhile
            return self.all[id], False
        self._check_counts()
        job = self.all[id] = SweepJob.new(id, sweep, time.time(), owner)
        try:
            await self.work.call(folders.make_for, self.root, id, sweep)
            await self._in_thread(self._database, self._table.save, job.entry)
        except Exception:  # such as a busy server or a full disk
            self.all.pop(id, None)
            raise
        if smaller_sweep:
            with suppress(OverLimit, Refusal):  # the remaining runs are simulated again
                finished, failed = smaller_sweep.done, smaller_sweep.failed
                if await self.work.call(folders.copy_rows, self.root, smaller_sweep.id, id):
                    job.kept_runs = job.entry.done = finished
                    job.entry.failed = failed
        if job.deleted:  # while its folder was being made
            await self._remove(id)
            raise unknown_sweep(id)
        job.has_folder = True
        # Unless the job was cancelled meanwhile, set its state again, which wakes the scheduler and notifies the watchers.
        if job.entry.state == "queued":
            self.scheduler.set_state(job, "queued")
        return job, True

    async def kept_runs(self, sweep: Submission) -> int:
        """Return how many finished runs the sweep would reuse if it were submitted."""
        return smaller_sweep.done if (smaller_sweep := await self._included_in(sweep)) else 0

    async def _included_in(self, sweep: Submission) -> Entry | None:
        """Return a stored sweep whose runs `sweep` can reuse, because it differs at most by having fewer seeds or values.

        Of several such sweeps, choose the sweep with the most finished runs. Return None if there is no such sweep.
        """
        similar = {
            id: job.entry
            for id, job in self.all.items()
            if not job.outdated and job.entry.name == sweep.name and job.entry.runs <= sweep.runs
        }
        with suppress(OverLimit):  # the large documents of others must not keep this sweep from starting
            ids = sorted(similar, key=lambda id: -similar[id].done)
            if ids and (found := await self.work.call(folders.first_included, self.root, ids, sweep)):
                return similar[found]
        return None

    def _id_of(self, sweep: Submission, visitor: str) -> str:
        """Return the id under which a submitted sweep is stored, which is normally the hash of its document.

        If results of another engine version have that id already, the current engine version is appended. If another
        visitor's stopped sweep has it, which this visitor cannot resume, a number is appended.
        """
        same = {
            id: job.entry
            for id, job in self.all.items()
            if folders.document_id(id) == sweep.hash and not job.outdated
        }
        usable = [id for id, entry in same.items() if entry.state not in ("cancelled", "failed")]
        usable += [id for id, entry in same.items() if is_owner(entry.owner, visitor)]
        if usable:
            return usable[0]
        first = (sweep.hash,) if same else (sweep.hash, folders.id_with_engine(sweep.hash))
        return next(id for id in chain(first, (f"{sweep.hash}-{k}" for k in count(2))) if id not in self.all)

    async def resume(self, id: str) -> SweepJob:
        """Queue a cancelled or failed sweep again. Finished runs are kept. Raises Refusal."""
        job = self.find(id)
        if job.entry.state in ("cancelled", "failed"):
            if job.outdated:
                allowed = "starting its document again as a new sweep; the old results stay readable"
                raise Refusal(409, "sweep", id, allowed, other_engine(job.engine))
            await self.read(id, folders.check_plugins)
            check_spark()
            check_queue(self.settings, len(self.scheduler.queue()))
            await self._check_disk(job.expected_mb)
        if job.entry.state in ("cancelled", "failed") and not job.deleted:  # it may have changed meanwhile
            # Forget earlier crashes of the batch process, and put the job at the end of the queue.
            job.entry.tries = 0
            job.entry.queued = time.time()
            self.scheduler.retry_start()
            self.scheduler.set_state(job, "queued")
        return job

    async def cancel(self, id: str) -> SweepJob:
        """Stop a sweep and wait until no more runs are simulated. Finished runs are kept."""
        job = self.find(id)
        if job.entry.state == "queued":
            self.scheduler.set_state(job, "cancelled")
        elif job.entry.state == "running":
            await self.scheduler.cancel(job)
        return job

    async def delete(self, id: str) -> None:
        """Delete a sweep and its results. Raises Refusal if they stay on disk."""
        job = await self.cancel(id)
        if self.all.pop(id, None) is None:
            raise unknown_sweep(id)
        job.deleted = True
        try:
            await self._remove(id)
        except (OSError, sqlite3.Error) as error:
            job.deleted, job.unsaved = False, True
            self.all.setdefault(id, job)
            message = f"the sweep could not be deleted: {error}"
            raise Refusal(503, "sweep", id, "another attempt later", message, retry_s=60) from None
        finally:
            job.notify()
            self.scheduler.notify_queue()

    async def _remove(self, id: str) -> None:
        """Delete the database entry and the folder of a sweep."""
        await self._in_thread(self._database, self._table.delete, id)
        await self._in_thread(self._readers, folders.remove, self.root, id)

    def _check_counts(self) -> None:
        """Raise Refusal if Spark is unavailable, or if the server already has too many stored or queued sweeps."""
        check_spark()
        check_sweeps(self.settings, len(self.all))
        check_queue(self.settings, len(self.scheduler.queue()))

    async def _check_disk(self, mb: float) -> None:
        """Raise Refusal if `mb` more megabytes of results do not fit beside those of the other sweeps."""
        expected = sum(job.expected_mb for job in self.all.values() if not job.ended)
        used, free = await self._in_thread(self._readers, folders.megabytes, self.root)
        check_disk(self.settings, mb, expected, used, free)


def unknown_sweep(id: str) -> Refusal:
    """Return the 404 error for an unknown sweep id."""
    return Refusal(404, "sweep", id, "the id of a sweep on this server", "there is no such sweep")


def is_owner(owner: str, visitor: str | None) -> bool:
    """Whether the visitor is the owner. A sweep without an owner belongs to everybody."""
    return not owner or (visitor is not None and secrets.compare_digest(owner.encode(), visitor.encode()))

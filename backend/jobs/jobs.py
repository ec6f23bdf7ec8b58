"""Manages all sweeps of one server: submits, resumes, cancels and deletes them, and saves their states.

Sweeps live in memory, on the event loop. Threads use the database and the disk, and workers parse documents and results.
A new server queues the jobs that were running when the last one stopped, unless another engine version began them.
`backend.jobs.scheduler` explains how jobs run.

A sweep belongs to everybody who has started it. It runs while an owner wants it, and is stored while it has an owner.
"""

import asyncio
import logging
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
from backend.jobs.owners import Caller
from backend.jobs.scheduler import Scheduler
from backend.jobs.schemas import Job
from backend.jobs.submission import Submission
from backend.jobs.table import Entry, Table
from backend.settings import Settings
from backend.storage.store import Store
from backend.system.work import OverLimit, Work
from engine.core.errors import ScenarioError
from engine.documents.field_types import as_printable
from engine.documents.wording import plural
from engine.sweeps.damage import DamagedFile
from engine.sweeps.versions import other_engine

log = logging.getLogger("ringcast")

T = TypeVar("T")

TURN_S = 0.5
SAVE_INTERVAL_S = 2.0
WANTED_BY_OTHERS = "it continues for the others who have started it"


class Jobs:
    """All sweeps of a server. Use it inside one running event loop, between `start` and `close`."""

    def __init__(self, settings: Settings, store: Store, command: Sequence[str] | None = None) -> None:
        self.settings = settings
        self.root = settings.data / "sweeps"
        self.all: dict[str, SweepJob] = {}
        self.scheduler = Scheduler(settings, self.root, self.all, command)
        self.scheduler.on_stop = self._recount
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
            goal = await self._in_thread(self._readers, folders.stored_goal, self.root, entry.id)
            job = self.all[entry.id] = SweepJob(entry, engine, warning, goal)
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
            try:
                await self._count(job)
            finally:
                if job.counting is asyncio.current_task():
                    job.counting = None
                job.notify()

        if job.has_folder:
            # The task outlives the request that has stopped the job, so it gets none of its context.
            job.counting = asyncio.create_task(count_runs(), context=Context())

    async def _count(self, job: SweepJob) -> None:
        """Count the finished runs in a job's folder. The result is dropped if the job has started meanwhile."""
        entry, started_at = job.entry, job.started_at
        # Reading the results will report any of these errors.
        with suppress(OSError, ScenarioError, Refusal, OverLimit, ImportError):
            counted = await self.work.call(results.counts, self.root, entry.id)
            if job.started_at == started_at and counted != (entry.done, entry.failed):
                entry.done, entry.failed = counted
                entry.summary_version += 1
                job.unsaved = True

    async def close(self) -> None:
        """End the batch process. Its jobs go back to the queue, for the next server."""
        if self.closing:
            return
        self.closing = True
        if self._task is not None:
            self._task.cancel()
        await self.scheduler.close()
        for job in self.all.values():
            if job.counting:
                job.counting.cancel()
            job.notify()
        await self._save()
        for pool in (self._database, self._readers):
            pool.shutdown(wait=False, cancel_futures=True)

    async def _save(self) -> None:
        """Write changed entries into the database."""
        changed = [job for job in self.all.values() if job.unsaved and job.has_folder and not job.deleted]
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
        if job is None or job.deleted:
            raise unknown_sweep(id)
        return job

    def describe(self, job: SweepJob, caller: Caller) -> Job:
        """Return the state of a job as the HTTP API shows it to this caller."""
        entry, state = job.entry, job.state_for(caller)
        queued, running = state == "queued", state == "running"
        reason = WANTED_BY_OTHERS if state != entry.state and job.is_wanted else entry.reason
        return Job(
            id=entry.id,
            name=as_printable(entry.name),
            state=state,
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
            reason=reason or (self.scheduler.waiting_reason(job) if queued else None),
            summary_version=entry.summary_version,
            yours=job.owner(caller) is not None,
            is_snapshot=job.is_snapshot,
            has_own_goal=job.goal_of(caller) is not None,
            engine=job.engine,
            outdated=job.outdated,
            format_warning=job.format_warning,
        )

    def describe_all(self, caller: Caller) -> list[Job]:
        """The states of the jobs that the caller may list, the newest first."""
        listed = [job for job in self.all.values() if caller.is_only_user or job.owner(caller)]
        return [self.describe(job, caller) for job in sorted(listed, key=lambda job: -job.entry.made)]

    # --- requests

    async def submit(self, sweep: Submission, caller: Caller) -> tuple[SweepJob, bool]:
        """Make the caller an owner of a sweep. Return its job, and whether that is new. Raises Refusal at a limit.

        A job is new unless the server has one for the sweep with this engine version.
        If the sweep has all runs of another sweep, it gets a copy of that sweep's finished runs. The other
        sweep stays as it is, because it may have other owners, and links to it must keep working.
        """
        while True:
            id = self._id_of(sweep, caller)
            if (job := self.all.get(id)) is not None:
                async with job.lock:
                    if not job.deleted:
                        await self._join(job, sweep, caller)
                        return job, False
                continue
            self._check_counts(caller)
            smaller_sweep = await self._included_in(sweep)
            await self._check_disk(sweep.mb + (smaller_sweep.mb if smaller_sweep else 0))
            if id not in self.all:  # or else somebody has submitted the same sweep meanwhile
                self._check_counts(caller)
                return await self._create(id, sweep, caller, smaller_sweep), True

    async def _join(self, job: SweepJob, sweep: Submission, caller: Caller) -> None:
        """Add the caller to the owners of a stored sweep. A stopped sweep continues for a new owner."""
        if job.can_take_runs and (smaller_sweep := await self._included_in(sweep, job)):
            with suppress(Refusal):  # the runs are simulated again
                await self._check_disk(smaller_sweep.mb)
                await self._take_runs(job, smaller_sweep)
        if job.owner(caller) is None:
            await self._continue(job, caller)
        job.add_owner(caller, sweep.goal)
        await self._save()

    async def _create(
        self, id: str, sweep: Submission, caller: Caller, smaller_sweep: Entry | None
    ) -> SweepJob:
        """Store and queue a new sweep, with the finished runs of a smaller sweep."""
        job = self.all[id] = SweepJob.new(id, sweep, time.time())
        job.add_owner(caller, sweep.goal)
        async with job.lock:
            try:
                await self.work.call(folders.make_for, self.root, id, sweep)
                await self._in_thread(self._database, self._table.save, job.entry)
            except BaseException:  # such as a busy server or a full disk
                job.deleted = True
                del self.all[id]
                job.notify()
                raise
            try:
                if smaller_sweep:
                    await self._take_runs(job, smaller_sweep)
            finally:
                job.has_folder = True
                job.notify()
                self.scheduler.notify_queue()
        return job

    async def _take_runs(self, job: SweepJob, smaller_sweep: Entry) -> None:
        """Copy the finished runs of a smaller sweep to a job that is not running."""
        if job.counting:
            await asyncio.wait([job.counting])
        with suppress(OverLimit, Refusal):  # the remaining runs are simulated again
            counts = max((entry.done, entry.failed) for entry in (job.entry, smaller_sweep))
            if await self.work.call(folders.copy_rows, self.root, smaller_sweep.id, job.entry.id):
                job.entry.done, job.entry.failed = counts  # in case the rows are too many to count
                job.unsaved = True
        await self._count(job)
        job.kept_runs = job.entry.done
        job.notify()

    async def kept_runs(self, sweep: Submission, caller: Caller) -> int:
        """Return how many runs of the sweep would be finished from the start if the caller submitted it."""
        job = self.all.get(self._id_of(sweep, caller))
        own = job.entry.done if job else 0
        if (job and not job.can_take_runs) or not (smaller_sweep := await self._included_in(sweep, job)):
            return own
        # A new value may outdate finished runs, for example by delaying the start that they share with it.
        ids = [smaller_sweep.id, *([job.entry.id] if job and own else [])]
        with suppress(OSError, ScenarioError, OverLimit, ImportError):
            return await self.work.call(results.count_merged, self.root, sweep, ids)
        return max(own, smaller_sweep.done)

    async def _included_in(self, sweep: Submission, besides: SweepJob | None = None) -> Entry | None:
        """Return a stored sweep whose runs `sweep` can reuse, because it differs at most by having fewer seeds or values.

        Of several such sweeps, choose the sweep with the most finished runs. Return None if there is no such sweep.
        """
        similar = {
            id: job.entry
            for id, job in self.all.items()
            if job is not besides and not job.outdated
            if job.entry.name == sweep.name and job.entry.runs <= sweep.runs
        }
        with suppress(OverLimit):  # the large documents of others must not keep this sweep from starting
            ids = sorted(similar, key=lambda id: -similar[id].done)
            if ids and (found := await self.work.call(folders.first_included, self.root, ids, sweep)):
                return similar[found]
        return None

    def _id_of(self, sweep: Submission, caller: Caller) -> str:
        """Return the id under which a submitted sweep is stored, which is normally the hash of its document.

        If results of another engine version have that id already, the current engine version is appended, and after
        that a number. Of several stored sweeps with this document, the caller's own comes first.
        """
        same = [
            job for id, job in self.all.items() if folders.document_id(id) == sweep.hash and not job.outdated
        ]
        if same:
            return min(same, key=lambda job: (job.owner(caller) is None, -job.entry.done)).entry.id
        ids = chain((sweep.hash, folders.id_with_engine(sweep.hash)), (f"{sweep.hash}-{k}" for k in count(2)))
        return next(id for id in ids if id not in self.all)

    @asynccontextmanager
    async def _changing(self, id: str, caller: Caller | None) -> AsyncIterator[tuple[SweepJob, list[str]]]:
        """Yield a job and the ids of the owners for whom the caller acts. Raises Refusal.

        Without a caller, the operator acts for all owners. No other request changes the job meanwhile.
        """
        job = self.find(id)
        async with job.lock:
            if job.deleted:
                raise unknown_sweep(id)
            if caller:
                job.check_owner(caller)
            yield job, caller.ids if caller else list(job.entry.owners)

    async def resume(self, id: str, caller: Caller) -> SweepJob:
        """Continue a cancelled or failed sweep for an owner. Finished runs are kept. Raises Refusal."""
        async with self._changing(id, caller) as (job, ids):
            await self._continue(job, caller)
            job.set_cancelled(ids, False)
        return job

    async def _continue(self, job: SweepJob, caller: Caller) -> None:
        """Queue a job again if it is cancelled or has failed. Raises Refusal."""
        if job.entry.state not in ("cancelled", "failed"):
            return
        if job.outdated:
            allowed = "starting its document again as a new sweep; the old results stay readable"
            raise Refusal(409, "sweep", job.entry.id, allowed, other_engine(job.engine))
        await self.read(job.entry.id, folders.check_plugins)
        check_spark()
        await self._check_disk(job.expected_mb)
        self._check_queue(caller)
        # Forget earlier crashes of the batch process, and put the job at the end of the queue.
        job.entry.tries = 0
        job.entry.queued = time.time()
        self.scheduler.retry_start()
        self.scheduler.set_state(job, "queued")

    async def cancel(self, id: str, caller: Caller | None) -> SweepJob:
        """Cancel a sweep for an owner, or without a caller for all owners. Finished runs are kept. Raises Refusal."""
        async with self._changing(id, caller) as (job, ids):
            if not job.ended:
                job.set_cancelled(ids, True)
                await self._stop_unless_wanted(job)
        return job

    async def _stop_unless_wanted(self, job: SweepJob) -> None:
        """Stop a job that no owner wants, and wait until its finished runs are counted."""
        if job.is_wanted:
            return
        if job.entry.state == "queued":
            self.scheduler.set_state(job, "cancelled")
        elif job.entry.state == "running":
            await self.scheduler.cancel(job)
        if job.counting:
            await asyncio.wait([job.counting])

    async def delete(self, id: str, caller: Caller | None) -> None:
        """Take a sweep from an owner, or without a caller from all owners. Its results go with the last owner.

        Raises Refusal, also if the results stay on disk.
        """
        async with self._changing(id, caller) as (job, ids):
            job.set_cancelled(ids, True)
            await self._stop_unless_wanted(job)
            if job.entry.owners.keys() - ids:
                job.remove_owners(ids)
                await self._save()
            else:
                await self._remove(job)

    async def _remove(self, job: SweepJob) -> None:
        """Delete the database entry and the folder of a stopped job. Its id stays taken until then. Raises Refusal."""
        id, job.deleted = job.entry.id, True
        try:
            await self._in_thread(self._database, self._table.delete, id)
            await self._in_thread(self._readers, folders.remove, self.root, id)
        except BaseException as error:
            job.deleted, job.unsaved = False, True
            if isinstance(error, OSError | sqlite3.Error):
                message = f"the sweep could not be deleted: {error}"
                raise Refusal(503, "sweep", id, "another attempt later", message, retry_s=60) from None
            raise
        del self.all[id]
        job.notify()

    def _check_counts(self, caller: Caller) -> None:
        """Raise Refusal if Spark is unavailable, or if the server or the caller has too many stored or queued sweeps."""
        check_spark()
        check_sweeps(self.settings, len(self.all))
        remedy = "another attempt after you have deleted some of your sweeps"
        check_share(caller, list(self.all.values()), self.settings.max_sweeps, "stored", remedy)
        self._check_queue(caller)

    def _check_queue(self, caller: Caller) -> None:
        """Raise Refusal if the queue has no slot for the caller."""
        queue = self.scheduler.queue()
        check_queue(self.settings, len(queue))
        remedy = "another attempt in a few minutes"
        check_share(caller, queue, self.settings.max_sweeps_queued, "waiting", remedy)

    async def _check_disk(self, mb: float) -> None:
        """Raise Refusal if `mb` more megabytes of results do not fit beside those of the other sweeps."""
        expected = sum(job.expected_mb for job in self.all.values() if not job.ended)
        used, free = await self._in_thread(self._readers, folders.megabytes, self.root)
        check_disk(self.settings, mb, expected, used, free)


def unknown_sweep(id: str) -> Refusal:
    """Return the 404 error for an unknown sweep id."""
    return Refusal(404, "sweep", id, "the id of a sweep on this server", "there is no such sweep")


def check_share(caller: Caller, jobs: list[SweepJob], slots: int, kind: str, remedy: str) -> None:
    """Raise Refusal if the caller holds as many of the slots as these jobs leave free, and so at most half of them."""
    held = sum(job.is_held_by(caller) for job in jobs)
    if held >= slots - len(jobs) and not caller.is_only_user:
        message = (
            f"you have {plural(held, f'{kind} sweep')}, and the remaining slots are kept for other users"
        )
        raise Refusal(503, "sweeps", held, remedy, message, retry_s=60)

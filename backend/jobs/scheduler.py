"""Starts and stops the batch process that runs the server's sweeps, sends it jobs, and handles its messages.

Theory of operation. Everything here happens on the event loop, so nothing needs a lock. A job is *queued* until the batch
process gets it, *running* until the process reports its end, and then *done*, *failed* or *cancelled*. After each change,
and twice a second, `turn` starts the process if there are jobs (or soon will be: somebody intends to sweep), gives it
jobs, and ends it if it is idle or silent.

If the process dies, its jobs go back to the queue. Finished chunks are on disk and are not run again. The job may have
caused the death, so from then on it runs alone: other jobs must not suffer. After MAX_TRIES deaths it has failed, with the
last line of the process's log. If the process says that it cannot work at all (no Java, no answer from the master), all
queued jobs fail, since the next start would end the same.
"""

import asyncio
import logging
import shutil
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from backend.jobs import worker_process
from backend.jobs.folders import MB
from backend.jobs.job import SweepJob
from backend.jobs.schemas import SweepState
from backend.jobs.submission import Submission
from backend.jobs.worker_process import WorkerProcess
from backend.settings import Settings

log = logging.getLogger("ringcast")

CANCEL_TIMEOUT_S = 1.7
"""After this time without an answer to a cancel, the batch process is killed."""
SILENCE_TIMEOUT_S = 90.0
"""A process with jobs sends messages every second. After so long without a message, it counts as hung."""
MAX_TRIES = 3
RETRY_S = 60.0
"""For this long after a failed start, `prepare` does not start the process."""
DISK_INTERVAL_S = 5.0


class Scheduler:
    """Decides when each queued sweep runs. The owner of the dict `jobs` adds and removes its entries."""

    def __init__(
        self, settings: Settings, root: Path, jobs: dict[str, SweepJob], command: Sequence[str] | None = None
    ) -> None:
        self.settings, self.root, self.jobs = settings, root, jobs
        self.trouble: str | None = None  # why Spark could not be used the last time
        self.closing = False
        self.blocked = False  # the batch process of another server still uses the folder
        self.wake = asyncio.Event()
        self.on_stop: Callable[[SweepJob], None] = lambda job: None  # it was cancelled, or has failed
        self.worker = WorkerProcess(
            command or worker_process.command_of(), settings.master, root, self._on_message, self._on_exit
        )
        self._wanted_until = 0.0  # somebody may start a sweep until then; monotonic clock
        self._disk_checked_at = 0.0
        self._sweep_to_load: Submission | None = None
        self._loaded: set[str] = set()  # the code that the process has loaded
        self._failed_starts = 0
        self._retry_at = 0.0
        self._killed_by_us = False

    # --- jobs

    def in_state(self, state: SweepState) -> list[SweepJob]:
        """All jobs in this state."""
        return [job for job in self.jobs.values() if job.entry.state == state]

    def queue(self) -> list[SweepJob]:
        """The queued jobs in their order."""
        return sorted(self.in_state("queued"), key=lambda job: (job.entry.queued, job.entry.id))

    def waiting_reason(self, job: SweepJob) -> str | None:
        """Why a queued job does not run yet."""
        if not self.worker.ready:
            if self.blocked:
                return "another server works in the same folder"
            return f"Spark is {self.worker.waiting or 'starting'}"
        if job.entry.tries:
            return "it runs alone, because the batch process died while running it"
        return "other sweeps are running" if self.in_state("running") else None

    def set_state(self, job: SweepJob, state: SweepState, reason: str | None = None) -> None:
        """Change the state of a job and notify all watchers."""
        job.entry.state, job.entry.reason = state, reason
        if state != "running":
            job.stop_reason, job.cancelling = None, False
        if state in ("cancelled", "failed"):
            job.entry.summary_version += 1  # its statistics now come from its rows
            self.on_stop(job)
        job.unsaved = True
        job.notify()
        self.notify_queue()

    def notify_queue(self) -> None:
        """Notify the watchers of queued jobs, whose positions may have changed, and wake the scheduler."""
        for job in self.in_state("queued"):
            job.notify()
        self.wake.set()

    # --- requests

    def prepare(self, sweep: Submission | None = None) -> None:
        """Start the batch process for a sweep that somebody may start soon, and load the sweep's code if it is known."""
        self._wanted_until = time.monotonic() + self.settings.sweeps_idle_s
        self._sweep_to_load = sweep or self._sweep_to_load
        self.wake.set()

    def retry_start(self) -> None:
        """Allow the batch process to start again at once, even if its last start failed."""
        self._retry_at = 0.0

    async def cancel(self, job: SweepJob) -> None:
        """Stop a running job and wait until it has stopped. Kill the batch process if it does not respond."""
        job.cancelling = True
        self.worker.send(do="cancel", job=job.entry.id)
        if not await job.wait_until_stopped(CANCEL_TIMEOUT_S):
            log.warning("the batch process did not cancel sweep %s: it is started again", job.entry.id)
            self._killed_by_us = True
            self.worker.kill()
            await job.wait_until_stopped(CANCEL_TIMEOUT_S)

    async def close(self) -> None:
        """End the batch process. Its jobs go back to the queue."""
        self.closing = True
        await self.worker.stop()

    # --- messages of the batch process

    def _on_message(self, message: worker_process.Message) -> None:
        """Update the scheduler or the affected job from a message of the batch process."""
        if isinstance(message, worker_process.Trouble):
            self.trouble = message.reason
            return
        if isinstance(message, worker_process.Waiting):
            self.notify_queue()
            return
        if isinstance(message, worker_process.Ready):
            self.trouble = None
            self._failed_starts = 0
            self.notify_queue()
            return
        job = self.jobs.get(message.job)
        if job is None or job.entry.state != "running":
            return  # it was deleted or cancelled meanwhile
        if isinstance(message, worker_process.Ended):
            self._on_end(job, message)
            return
        if isinstance(message, worker_process.Progress):
            job.update(message)
        else:
            # The only remaining kind of message says that the job's summary file was rewritten.
            job.entry.summary_version += 1
        job.unsaved = True
        job.notify()

    def _on_end(self, job: SweepJob, message: worker_process.Ended) -> None:
        """Set the state of a job that the batch process reports as ended."""
        job.entry.summary_version += 1
        if message.state == "done":
            job.entry.done = job.entry.runs
        if message.state != "cancelled":
            self.set_state(job, message.state, message.reason)
        elif job.cancelling:
            self._set_cancelled(job)
        else:
            # Nobody cancelled this job, so it can continue later.
            self.set_state(job, "queued")  # the whole process stops

    def _set_cancelled(self, job: SweepJob) -> None:
        """Mark a stopped job as cancelled if a visitor stopped it, or as failed if the server did."""
        if job.stop_reason is None:
            self.set_state(job, "cancelled")
        else:
            self.set_state(job, "failed", job.stop_reason)

    def _on_exit(self) -> None:
        """Handle the exit of the batch process: queue its jobs again, or mark them as cancelled or failed."""
        was_asked_to_stop, last_line = self.worker.stopping or self.closing, self.worker.last_log_line()
        for job in self.in_state("running"):
            if job.cancelling:
                self._set_cancelled(job)
            elif was_asked_to_stop or self._killed_by_us:
                self.set_state(job, "queued")
            else:
                self._retry_job(job, last_line)
        # Reset the state that belonged to this process, including any wish to keep it ready for an upcoming sweep.
        self._wanted_until, self._killed_by_us = 0.0, False
        self._loaded.clear()
        if not was_asked_to_stop:
            self._check_start(last_line)
        self.wake.set()

    def _retry_job(self, job: SweepJob, last_line: str) -> None:
        """Queue a job again after the batch process died while running it. After MAX_TRIES deaths, mark it as failed."""
        job.entry.tries += 1
        log.warning("the batch process died (%s) under sweep %s", last_line, job.entry.id)
        if job.entry.tries >= MAX_TRIES:
            reason = f"the batch process died {job.entry.tries} times during this sweep; its last output: {last_line}"
            self.set_state(job, "failed", reason)
        else:
            self.set_state(job, "queued")

    def _check_start(self, last_line: str) -> None:
        """After an unexpected exit of the batch process, fail all queued jobs if the process cannot work at all.

        That is the case if it has said so, or has died `MAX_TRIES` times while starting. `last_line` ends its log.
        """
        if self.trouble is None and not self.worker.was_ready:
            self._failed_starts += 1
            if self._failed_starts >= MAX_TRIES:
                self.trouble = f"the batch process cannot be started; its last output: {last_line}"
        if self.trouble is not None:
            self._failed_starts = 0
            self._retry_at = time.monotonic() + RETRY_S
            for job in self.in_state("queued"):
                self.set_state(job, "failed", self.trouble)

    # --- turns

    def turn(self, now: float) -> None:
        """Do one scheduling step: start or stop the batch process as needed, send it queued jobs, and check its health."""
        if not self.worker.exists:
            # Start it for queued jobs, or in advance for a sweep that may come, unless a start has just failed.
            if self.in_state("queued") or (self._retry_at <= now < self._wanted_until):
                self.blocked = not self.worker.start()
        elif self.worker.ready:
            self._load_code()
            self._start_jobs()
            self._check_process(self.in_state("running"), now)
        elif self.worker.was_ready:
            if now - self.worker.message_at > SILENCE_TIMEOUT_S:
                log.error("the batch process does not stop: killed")
                self.worker.kill()
        elif not self.in_state("queued") and now >= self._wanted_until:
            # A start has no time limit, because of busy machines and clusters' queues. It ends when nobody needs it.
            self.worker.ask_to_stop()
            self.worker.kill()  # it does not read its input yet

    def _load_code(self) -> None:
        """Tell the batch process to load the code of the sweep that was last passed to `prepare`, unless it has already."""
        sweep, self._sweep_to_load = self._sweep_to_load, None
        if sweep is not None and sweep.code not in self._loaded:
            self._loaded.add(sweep.code)
            order = b'{"do":"warm","memory_mb":%f,"sweep":%b}' % (self.settings.session_mb, sweep.text)
            self.worker.send_json(order)

    def _start_jobs(self) -> None:
        """Send queued jobs to the batch process in order, up to the limit. A job that has seen a crash runs alone."""
        running = self.in_state("running")
        for job in self.queue():
            # A job that was just submitted cannot start until its result folder has been made.
            if not job.has_folder:
                continue
            # `tries` counts how often the batch process died while it ran the job.
            alone = job.entry.tries > 0 or any(other.entry.tries for other in running)
            if len(running) >= (1 if alone else self.settings.sweeps_at_once):
                return  # later jobs do not overtake
            job.started_at = time.monotonic()
            self.set_state(job, "running")
            self.worker.send(
                do="run",
                job=job.entry.id,
                out=str(self.root / job.entry.id),
                memory_mb=self.settings.session_mb,
            )
            running.append(job)

    def _check_process(self, running: list[SweepJob], now: float) -> None:
        """Stop the batch process if it has been idle for too long, kill it if it hangs, and watch the free disk space."""
        active_at = max([self.worker.message_at, *(job.started_at for job in running)])
        if not running:
            # The second term is the time of the last `prepare` call, which also counts as activity.
            idle_since = max(active_at, self._wanted_until - self.settings.sweeps_idle_s)
            if now - idle_since > self.settings.sweeps_idle_s:
                self.worker.ask_to_stop()
        elif now - active_at > SILENCE_TIMEOUT_S:
            log.error("the batch process has sent nothing for %g s: killed", SILENCE_TIMEOUT_S)
            self.worker.kill()
        elif now - self._disk_checked_at > DISK_INTERVAL_S:
            self._disk_checked_at = now
            self._check_disk(running)

    def _check_disk(self, running: list[SweepJob]) -> None:
        """Stop the running jobs if less than half of the disk space that is reserved for sessions is free."""
        free = shutil.disk_usage(self.root).free / MB
        if free >= self.settings.min_free_mb / 2:
            return
        for job in running:
            if not job.cancelling:
                job.cancelling = True
                job.stop_reason = (
                    f"the disk is nearly full: {free:,.0f} MB are left; free some space, then resume"
                )
                self.worker.send(do="cancel", job=job.entry.id)

"""Runs the jobs of a check on several cores.

Theory of operation. The workers belong to loky. Unlike `multiprocessing`, it needs no `fork` and does not import the
user's script again, so it works in the same way on every system, in a notebook and in a script without a `__main__` guard.

This process runs every job for which no worker gives a result. That one rule covers a short check, which ends before any
worker is ready, and every problem of a worker: if a worker cannot load the protocol, raises an exception or dies, the job
is run here, with the effect that it would have had without workers.

The workers are killed when the check ends. If this process is killed first, they end with it
(`backend.system.lifeline`). The resource trackers end after this process, and delete the semaphores that are left.
"""

import os
import signal
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
lazy import multiprocessing.resource_tracker
lazy from concurrent.futures import Future, wait

lazy from loky import ProcessPoolExecutor
lazy from loky.backend import resource_tracker

from backend.system.platforms import cores
from engine.check.jobs import Job, Result, Results, Worker, in_this_process
from engine.core.errors import ScenarioError
lazy from ringcast.headless import check_worker

VARIABLE = "RINGCAST_CHECK_PROCESSES"
MAX_PROCESSES = 256
START_AFTER_S = 0.15
"""A check that ends earlier starts no workers."""
PAUSE_S = 0.2
"""The time between two signs of life while a job runs."""
AHEAD = 2000
"""The workers get at most this many jobs beyond the job that is reported next."""
WORKER_VARIABLES = {
    "PYTHONSAFEPATH": "1",  # a user's signal.py in the working folder must not hide Python's module
    "LOKY_MAX_MEMORY_LEAK_SIZE": "1e18",  # a large search is no leak
}
TRACKER_VARIABLES = {
    "PYTHONSAFEPATH": "1",
    "PYTHONWARNINGS": "ignore:resource_tracker",  # it would list the semaphores of a killed check
}


class Pool:
    """Runs the jobs of `engine.check.report.check` in worker processes, by default one for each core.

    Raises ScenarioError for an invalid number of processes.
    """

    def __init__(self, processes: int | None = None) -> None:
        given = str(processes or os.environ.get(VARIABLE) or min(cores(), MAX_PROCESSES))
        # Comparing as text rejects in one step whatever is not a plain whole number in the range.
        if given not in map(str, range(1, MAX_PROCESSES + 1)):
            allowed = f"a whole number from 1 to {MAX_PROCESSES}"
            raise ScenarioError("--processes" if processes else VARIABLE, processes or given, allowed)
        self.processes = int(given)

    def __call__(self, worker: Worker, jobs: Sequence[Job]) -> Results:
        """Yield the result of each job in order, and None as a sign of life while a job is running.

        Worker processes start only after `START_AFTER_S`, so a short check runs entirely in this process.
        """
        began_s = last_yield_s = time.monotonic()
        workers_to_start = min(self.processes, len(jobs))
        with _Team(worker, jobs) as team:
            for index in range(len(jobs)):
                for result in team.result(index):
                    now = time.monotonic()
                    if workers_to_start > 1 and now >= began_s + START_AFTER_S:
                        team.start(workers_to_start)
                        workers_to_start = 0
                    team.hand_out(index + 1)
                    # Every result is passed on, but a sign of life only after `PAUSE_S` without a yield.
                    if result is not None or now >= last_yield_s + PAUSE_S:
                        last_yield_s = now
                        yield result


class _Team(ExitStack):
    """The worker processes of one check, which are killed at the end of the `with` block."""

    def __init__(self, worker: Worker, jobs: Sequence[Job]) -> None:
        super().__init__()
        self._worker, self._jobs = worker, jobs
        self._ready: Future[int] | None = None  # is done when the first worker has started
        self._futures: dict[int, Future[Result | None]] = {}
        self._handed_out = 0

    def start(self, count: int) -> None:
        """Start `count` workers, unless the protocol cannot be sent to them or the system refuses them."""
        with suppress(Exception), _signals_blocked():  # a protocol may refer to any object
            briefing = check_worker.briefing(self._worker)
            lifeline, _ = map(self.enter_context, multiprocessing.Pipe(duplex=False))
            _start_resource_trackers()
            # Windows can wait for only 63 objects at once, and loky warns of more workers than it can watch.
            count = min(count, 60) if sys.platform == "win32" else count
            self._executor = ProcessPoolExecutor(
                count, initializer=check_worker.start, initargs=(lifeline, briefing), env=WORKER_VARIABLES
            )
            self.callback(self._executor.shutdown, kill_workers=True)
            self._ready = self._executor.submit(os.getpid)

    def hand_out(self, first: int) -> None:
        """Give the workers the jobs from index `first` on, as soon as a worker is ready."""
        if self._ready is None or not self._ready.done():
            return
        try:
            for index in range(max(first, self._handed_out), min(first + AHEAD, len(self._jobs))):
                self._futures[index] = self._executor.submit(check_worker.run, self._jobs[index])
                self._handed_out = index + 1
        except RuntimeError:  # a worker has died, and loky has ended the others
            self._ready = None

    def result(self, index: int) -> Results:
        """Yield None while the job runs, and then its result. The job runs here if no worker gives a result."""
        if future := self._futures.pop(index, None):
            while not wait([future], PAUSE_S).done:
                yield None
            if future.exception() is None and (result := future.result()) is not None:
                yield result
                return
        yield from in_this_process(self._worker, [self._jobs[index]])


@contextmanager
def _signals_blocked() -> Iterator[None]:
    """Make the processes and threads that start in this block deaf to signals that concern only the check's own process.

    A terminal sends Ctrl-C and SIGHUP to all processes, and the `ringcast` command dies if a thread gets SIGPIPE.
    """
    with ExitStack() as stack:
        if sys.platform != "win32":
            mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT, signal.SIGHUP, signal.SIGPIPE])
            stack.callback(signal.pthread_sigmask, signal.SIG_SETMASK, mask)
        yield


def _start_resource_trackers() -> None:
    """Start the two resource trackers that loky needs, because loky cannot give them `TRACKER_VARIABLES`."""
    before = {name: os.environ[name] for name in TRACKER_VARIABLES if name in os.environ}
    os.environ.update(TRACKER_VARIABLES)
    try:
        resource_tracker.ensure_running()
        if sys.platform != "win32":
            multiprocessing.resource_tracker.ensure_running()
    finally:
        for name in TRACKER_VARIABLES:
            del os.environ[name]
        os.environ.update(before)

"""Runs the jobs of a check on several cores.

Theory of operation. A worker is a new Python process that exchanges pickles with one thread of this process. Unlike
`multiprocessing`, this needs no `fork` and does not import the user's script again, so it works in the same way on every
system, in a notebook and in a script without a `__main__` guard.

Workers take the jobs in order. This process runs a job itself only if that job is the next to be reported and no worker
has it. That one rule covers a short check, which ends before any worker has started, and every problem of a worker: if
a worker cannot load the protocol, raises an exception or dies, its job is run here, with the effect that it would have
had without workers.

The workers are killed when the check ends. If this process is killed first, they end with it
(`backend.system.lifeline`). Where the system cannot interrupt a rule that never returns, a worker ends after `STUCK_S`.
"""

import faulthandler
import gc
import os
import pickle
import signal
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, redirect_stdout, suppress
from multiprocessing.connection import Connection, Pipe
from types import FunctionType
from typing import IO, Any

from backend.system.lifeline import end_with_parent
from backend.system.platforms import cores
from engine import plugin_transfer, registry
from engine.check.jobs import Job, Result, Results, Worker, in_this_process
from engine.core.errors import ScenarioError

VARIABLE = "RINGCAST_CHECK_PROCESSES"
MAX_PROCESSES = 256
START_AFTER_S = 0.15
"""A check that ends earlier starts no workers."""
PAUSE_S = 0.2
"""The time between two signs of life while a job runs."""
STUCK_S = 60
NO_LIFELINE = -1
"""Windows cannot pass a file descriptor to a worker."""
PROGRAM = "import sys; sys.path[:] = sys.argv[2:]; from ringcast.headless.check_pool import work; work(int(sys.argv[1]))"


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
        team, began_s = _Team(jobs), time.monotonic()
        last_yield_s, workers_to_start = began_s, min(self.processes, len(jobs))
        try:
            for result in team.results(worker):
                now = time.monotonic()
                if workers_to_start > 1 and now >= began_s + START_AFTER_S:
                    team.start(workers_to_start, worker)
                    workers_to_start = 0
                # Every result is passed on, but a sign of life only after `PAUSE_S` without a yield.
                if result is not None or now >= last_yield_s + PAUSE_S:
                    last_yield_s = now
                    yield result
        finally:
            team.stop()


class _Team:
    """The worker processes of one check, and the jobs that nobody has taken yet."""

    def __init__(self, jobs: Sequence[Job]) -> None:
        self._jobs = jobs
        self._waiting = deque(range(len(jobs)))
        self._finished: dict[int, Result | None] = {}  # None: the worker gave no result
        self._changed = threading.Condition()
        self._processes: list[subprocess.Popen[bytes]] = []
        self._threads: list[threading.Thread] = []
        self._lifelines = ExitStack()

    def results(self, worker: Worker) -> Results:
        """Yield each job's result in order, or None while waiting. A job that no worker process completes runs here."""
        for index, job in enumerate(self._jobs):
            with self._changed:
                # If no worker has taken this job, mark it as finished without a result, so that it runs here.
                if self._waiting and self._waiting[0] == index:
                    self._finished[self._waiting.popleft()] = None
            while not self._has_finished(index):
                yield None
            if (result := self._finished.pop(index)) is None:
                yield from in_this_process(worker, [job])
            else:
                yield result

    def _has_finished(self, index: int) -> bool:
        """Wait up to `PAUSE_S` for the job with this index, and return whether it has finished."""
        with self._changed:
            return self._changed.wait_for(lambda: index in self._finished, PAUSE_S)

    def start(self, count: int, worker: Worker) -> None:
        """Start up to `count` worker processes, or none if the protocol cannot be sent to another process."""
        # A worker imports a built-in protocol itself, but a plug-in (which has an `origin`) must be sent to it.
        spec = registry.protocol(worker.name)
        if spec.origin is None and spec is not registry.BUILT_IN.get(spec.name):
            return  # it was put into the registry directly, so no other process can get it
        try:
            plugin = plugin_transfer.packed(spec, "numba.cloudpickle") if spec.origin else None
            setup = pickle.dumps((plugin, worker.name, worker.task, _built_in_code()))
        except Exception:  # a protocol may refer to any object
            return
        with suppress(OSError, RuntimeError):  # the system refuses more processes or threads
            for _ in range(count):
                self._processes.append(process := self._start_worker())
                thread = threading.Thread(target=self._feed, args=(process, setup), daemon=True)
                thread.start()
                self._threads.append(thread)

    def _start_worker(self) -> subprocess.Popen[bytes]:
        """Start a worker process, with a pipe (the lifeline) whose closing tells it that this process has ended."""
        child_end, parent_end = Pipe(duplex=False)
        self._lifelines.enter_context(parent_end)
        with child_end:
            lifeline = NO_LIFELINE if sys.platform == "win32" else child_end.fileno()
            return subprocess.Popen(
                [sys.executable, "-P", "-c", PROGRAM, str(lifeline), *map(str, sys.path)],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                pass_fds=() if lifeline == NO_LIFELINE else (lifeline,),
                # Ctrl-C must reach only this process, which then ends the workers.
                start_new_session=True,
                creationflags=getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),
            )

    def stop(self) -> None:
        """Kill the worker processes, and wait until they and their threads have ended."""
        for process in self._processes:
            process.kill()
        for thread in self._threads:
            thread.join()
        for process in self._processes:
            process.wait()
        self._lifelines.close()

    def _feed(self, process: subprocess.Popen[bytes], setup: bytes) -> None:
        """Send the pickled `setup` and then jobs to one worker process, and collect its results.

        This runs in a thread until no job is left or the worker fails.
        """
        if sys.platform != "win32":  # the `ringcast` command would die from writing to a dead worker
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGPIPE])
        assert process.stdin is not None
        assert process.stdout is not None
        index = None
        with suppress(Exception), process.stdin as requests, process.stdout as answers:
            requests.write(setup)
            requests.flush()
            result = _receive(answers)  # the worker is ready
            while (index := self._exchange(index, result)) is not None:
                _send(requests, self._jobs[index])
                # None is only a sign of life, so keep waiting for the result.
                while (result := _receive(answers)) is None:
                    pass
        # The worker has failed during this job. The missing result makes this process run the job itself.
        if index is not None:
            with self._changed:
                self._finished[index] = None
                self._changed.notify()

    def _exchange(self, index: int | None, result: Result | None) -> int | None:
        """Store the result of job `index`, and return the index of the next waiting job, or None if there is none."""
        with self._changed:
            if index is not None:
                self._finished[index] = result
                self._changed.notify()
            return self._waiting.popleft() if self._waiting else None


def work(lifeline: int = NO_LIFELINE) -> None:
    """Run jobs from standard input, as the main function of a worker process.

    The worker ends silently on any error. The parent then runs the job itself, and meets the same error.
    """
    if lifeline != NO_LIFELINE:
        end_with_parent(Connection(lifeline))
    gc.set_threshold(100_000, 20, 20)  # as in the `ringcast` command
    # The parent's pipes are standard input and output. The worker talks to the parent over duplicates of them.
    with (
        suppress(BaseException),
        open(os.dup(0), "rb") as requests,
        open(os.dup(1), "wb") as answers,
        open(os.devnull, "r+", encoding="utf-8") as nowhere,
    ):
        os.dup2(nowhere.fileno(), 0)  # what a rule reads or prints must not touch the pipes
        os.dup2(2, 1)

        def answer(result: Result | None) -> None:
            """Send a result, or None as a sign of life, to the parent, and restart the watchdog."""
            _send(answers, result)
            # This watchdog needs no interpreter lock, so it also ends a call such as sum(range(10**15)).
            faulthandler.dump_traceback_later(STUCK_S, exit=True, file=nowhere)

        plugin, name, task, parent_code = _receive(requests)
        if plugin is not None:
            with redirect_stdout(nowhere):  # the plug-in has already printed this once
                plugin_transfer.unpack(plugin)
        # If this worker has loaded other protocol code than its parent, it must not run any job.
        if any(parent_code.get(key, value) != value for key, value in _built_in_code().items()):
            return
        worker, last_answer_s = Worker(name, task), time.monotonic()
        # This first answer tells the parent that the worker is ready.
        answer(None)
        for job in _requested(requests):
            for result in in_this_process(worker, [job]):
                if result is not None or time.monotonic() >= last_answer_s + PAUSE_S:
                    last_answer_s = time.monotonic()
                    answer(result)


def _requested(requests: IO[bytes]) -> Iterator[Job]:
    """Yield the jobs that the parent process sends."""
    while True:
        yield _receive(requests)


def _built_in_code() -> dict[str, object]:
    """Return a fingerprint of each function and number in the loaded protocol and layer modules.

    A worker must check the same code as its parent. The two differ if a program has patched a module, or if a file was
    edited after it had been imported.
    """
    fingerprints: dict[str, object] = {}
    for module in [name for name in sys.modules if name.startswith(("engine.protocols.", "engine.layers."))]:
        for name, value in vars(sys.modules[module]).items():
            if isinstance(value, FunctionType):
                code = value.__code__
                numbers = [x for x in code.co_consts if isinstance(x, int | float)]
                fingerprints[f"{module}.{name}"] = (code.co_code, code.co_names, repr(numbers))
            elif isinstance(value, int | float):
                fingerprints[f"{module}.{name}"] = repr(value)
    return fingerprints


def _send(pipe: IO[bytes], message: object) -> None:
    pipe.write(pickle.dumps(message))
    pipe.flush()


def _receive(pipe: IO[bytes]) -> Any:
    return pickle.load(pipe)  # noqa: S301 (both ends of the pipe belong to one check)

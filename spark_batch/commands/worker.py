"""Implements `python -m spark_batch worker`, which runs many sweeps in one Spark session on request of lines of JSON.

Input, on standard input; its end means stop:

    {"do": "run", "job": ID, "out": DIR}        DIR has a sweep.json; finished chunks are kept
    {"do": "cancel", "job": ID}
    {"do": "warm", "sweep": DOCUMENT}           load the code of a sweep that may come; no answer
    {"do": "stop"}

"run" and "warm" may also have "memory_mb", the megabytes that a single run may use.

Output, on standard output:

    {"is": "waiting", "reason": text}                           no session yet: the cluster's queue; every second
    {"is": "ready"}                                             the session has started
    {"is": "progress", "job": ID, "done": N, "failed": N, "of": M, "per_s": x, "left_s": y, "doing": text or null}
    {"is": "summary", "job": ID}                                summary.json was rewritten
    {"is": "ended", "job": ID, "state": "done" | "cancelled" | "failed", "reason": text or null}
    {"is": "trouble", "reason": text}                           no session: the process ends with 1
"""

import json
import os
import sys
import threading
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from typing import IO, Any

from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from spark_batch.commands.json_lines import reserve_stdout, write_line
from spark_batch.driver.job import Job
from spark_batch.driver.progress import Progress
from spark_batch.spark.errors import Cancelled, reason, without_tokens
from spark_batch.spark.session import Session, connect

REPORT_INTERVAL_S = 0.5


class Worker:
    """Starts and cancels jobs, and writes their messages to `out`."""

    def __init__(self, session: Session, out: IO[str]) -> None:
        self.session, self._out = session, out
        self._out_lock, self._jobs_lock = threading.Lock(), threading.Lock()
        self._jobs: dict[str, Job] = {}
        self._threads: list[threading.Thread] = []

    def send(self, **message: Any) -> None:
        """Write a message as a line of JSON. A closed pipe is ignored, because standard input then ends too."""
        with self._out_lock, suppress(BrokenPipeError, ValueError):
            write_line(self._out, **message)

    def serve(self, lines: IO[str]) -> None:
        """Execute the JSON commands in `lines` until "stop" or the end of the input. Then cancel the running jobs."""
        for line in lines:
            try:
                command = json.loads(line)
                action, job_name = command["do"], str(command.get("job", ""))
                out = str(command["out"]) if action == "run" else ""
                document = json.dumps(command["sweep"]) if action == "warm" else ""
                memory_mb = float(command["memory_mb"]) if "memory_mb" in command else None
            except ValueError, LookupError, TypeError:
                _log(f"not understood: {line[:200]}")
                continue
            if action == "stop":
                break
            if action == "run":
                self._start(job_name, Path(out), memory_mb)
            elif action == "cancel":
                self._cancel(job_name)
            elif action == "warm":
                self.warm_up(document, memory_mb)
        for job_name in list(self._jobs):
            self._cancel(job_name)
        for thread in self._threads:
            thread.join(10.0)

    def warm_up(self, document: str = "", memory_mb: float | None = None) -> None:
        """Load code in the background, so that the next sweep starts sooner. It may never start, so nothing is compiled."""

        def work() -> None:
            with suppress(Exception):  # the sweep will report the same error
                self.session.warm_up(document, memory_mb)

        self.session.thread(work, "warm up").start()

    def _start(self, name: str, out: Path, memory_mb: float | None) -> None:
        """Start a job for the sweep in the folder `out`, unless a job with this name is running."""
        with self._jobs_lock:
            if name in self._jobs:
                return
            reporter = _ProgressReporter(self, name)
            job = Job(
                self.session,
                Folder(out),
                name,
                reporter.update,
                lambda: self.send(**{"is": "summary", "job": name}),
                memory_mb,
            )
            self._jobs[name] = job
        thread = self.session.thread(lambda: self._play(name, job, reporter), f"job {name}")
        # Keep the thread so that `serve` can wait for it, and forget the threads that have ended.
        self._threads = [t for t in self._threads if t.is_alive()] + [thread]
        thread.start()

    def _play(self, name: str, job: Job, reporter: _ProgressReporter) -> None:
        """Run the job and report how it ended. Exit the process if Spark's Java process has died."""
        state, why = "done", None
        with reporter:
            try:
                job.play()
            except Cancelled:
                state = "cancelled"
            except Exception as error:
                if self.session.has_died():
                    _log("the Java process of Spark has died")
                    os._exit(1)  # the server starts another one, which goes on with all jobs
                state, why = "failed", reason(error)
                _log(f"{name}: {without_tokens(str(error))}")
        with self._jobs_lock:
            del self._jobs[name]
        self.send(**{"is": "ended", "job": name, "state": state, "reason": why})

    def _cancel(self, name: str) -> None:
        """Cancel the job with this name, if it is running. This uses a thread, because `Job.cancel` waits for the end."""
        job = self._jobs.get(name)
        if job is not None:
            thread = self.session.thread(job.cancel, f"cancel {name}")
            self._threads.append(thread)
            thread.start()


class _ProgressReporter:
    """Sends a job's progress every REPORT_INTERVAL_S, changed or not, and at once at its beginning and end."""

    def __init__(self, worker: Worker, name: str) -> None:
        self._worker, self._name = worker, name
        self._latest: Progress | None = None
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._work, name=f"progress of {name}", daemon=True)

    def update(self, progress: Progress) -> None:
        """Store the latest progress. Send a change at once if no run or every run is finished."""
        changed = self._latest is None or (self._latest.done, self._latest.doing) != (
            progress.done,
            progress.doing,
        )
        self._latest = progress
        if changed and progress.done in (0, progress.of):
            self._send()

    def _send(self) -> None:
        if self._latest is not None:
            self._worker.send(**{"is": "progress", "job": self._name, **asdict(self._latest)})

    def _work(self) -> None:
        """Send the latest progress every REPORT_INTERVAL_S until stopped."""
        while not self._stopped.wait(REPORT_INTERVAL_S):
            self._send()

    def __enter__(self) -> None:
        self._thread.start()

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.join()
        self._send()


def _log(line: str) -> None:
    """Write a line to standard error. That is a file on the disk of the results, and a full disk must stop no report."""
    with suppress(OSError):
        sys.stderr.write(f"{line}\n")
        sys.stderr.flush()


def main(master: str | None, conf: Mapping[str, str]) -> int:
    """Start Spark and execute the commands on standard input. Return 1 if Spark does not start."""
    out = reserve_stdout()
    try:
        session = connect(master, conf, lambda state: write_line(out, **{"is": "waiting", "reason": state}))
    except ScenarioError as error:
        if "JAVA_GATEWAY_EXITED" in error.problem:  # it may have been killed; the server tries again
            _log(error.problem)
            return 1
        write_line(out, **{"is": "trouble", "reason": str(error)})
        return 1
    worker = Worker(session, out)
    worker.send(**{"is": "ready"})
    worker.warm_up()
    worker.serve(sys.stdin)
    session.stop()
    return 0

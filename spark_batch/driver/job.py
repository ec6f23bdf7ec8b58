"""Runs one sweep, from its result folder to its statistics. However a job ends, the next job resumes from the folder.

The driver never holds the list of all runs. Chunks (ranges of runs) follow from the plan by arithmetic, Spark simulates
them in waves, and the driver writes each chunk as it arrives. Workers never touch the folder. Finished chunks are never
simulated again, so a resumed sweep has the same rows as an uninterrupted sweep. A job owns its folder while it runs, and
first repairs what is damaged there.

Trial runs and compiling are Spark tasks too, because a worker is a process that can be ended and limited. The driver's own
steps are short, and look for a cancel after each file.
"""

import json
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from math import inf

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan, Sweep, sources
from engine.sweeps.baseline import baseline_first
from engine.sweeps.folder import SOURCES_FILE
from engine.sweeps.stored_plugins import parse_sources
from spark_batch.driver import repair
from spark_batch.driver.calibration import TRIED_RUNS, Calibration, plan_for, spread_out
from spark_batch.driver.earlier_rows import EarlierRows
from spark_batch.driver.partial_summaries import PartialSummaries
from spark_batch.driver.preparation import check_disk
from spark_batch.driver.progress import ChunkCounter, Progress
from spark_batch.driver.summary import Summaries
from spark_batch.driver.waves import Waves
from spark_batch.executor import shipping, tasks
from spark_batch.executor.worker_state import task_document
from spark_batch.spark.errors import Cancelled
from spark_batch.spark.session import WAITING, Session, spark_name
from spark_batch.spark.worker_check import check_workers
from spark_batch.store.ownership import Ownership, owned

TRYING = "trying some runs"
GRACE_S = 3.0
"""After Ctrl-C, local tasks get this long to stop by themselves, because Spark logs warnings for tasks that it kills."""
_COPIED_RUNS = 2_000
"""The size of the chunks if all runs have earlier rows, so that no run is timed."""


class Job:
    """Runs the sweep that a folder's sweep.json describes, and writes the results into that folder.

    `on_progress` and `on_summary` are called from threads of the job. Passing `on_summary` means that somebody is waiting
    for the first statistics, so they take precedence over the runs. A run that needs more than `memory_mb` fails.
    Without a `session`, only `play` works, and only if earlier rows supply all runs.
    """

    def __init__(
        self,
        session: Session | None,
        folder: Folder,
        name: str,
        on_progress: Callable[[Progress], None] = lambda progress: None,
        on_summary: Callable[[], None] | None = None,
        memory_mb: float | None = None,
    ) -> None:
        self._memory_mb = memory_mb
        self._session, self.folder, self.tag = session, folder, f"ringcast {name}"
        self._on_progress, self._on_summary = on_progress, on_summary or (lambda: None)
        self.is_watched = on_summary is not None
        self._cancelled, self._ended = threading.Event(), threading.Event()
        self._latest = Progress(0, 0, 0)
        self._lifeline = ""

    @property
    def session(self) -> Session:
        assert self._session is not None, "this sweep has runs to simulate"
        return self._session

    def cancel(self, grace_s: float = 0.0) -> None:
        """Cancel the job and wait until it has ended. `play` then raises Cancelled. Tasks are killed after `grace_s`."""
        self._cancelled.set()
        with suppress(OSError), open(self._lifeline, "r+b") as lifeline:  # see `executor.lifeline`
            lifeline.write(b"stop")
        self._ended.wait(grace_s)
        while not self._ended.wait(0.05):
            self.session.cancel(self.tag)

    def _report(self, progress: Progress) -> None:
        """Pass the progress to `on_progress`, marked as waiting if the cluster provides no executor."""
        self._latest = progress
        if not progress.doing and progress.done < progress.of and self.session.is_waiting:
            progress = replace(progress, per_s=None, left_s=None, doing=WAITING)
        self._on_progress(progress)

    def _report_step(self, doing: str) -> None:
        """Report the latest counts again, with `doing` as the description of the current step."""
        self._report(replace(self._latest, doing=doing))

    def play(self) -> None:
        """Simulate the missing chunks, and write the statistics of all runs.

        Raises: Cancelled, ScenarioError, and Spark's errors, which `reason` turns into a sentence.
        """
        try:
            sweep, origin = self.folder.sweep(), self.folder.origin
            self._report(Progress(0, 0, sweep.runs, doing="starting"))
            with (
                owned(self.folder, "job") as ownership,
                tempfile.NamedTemporaryFile(prefix="ringcast-job-") as lifeline,
            ):
                self._lifeline = lifeline.name
                self._play(sweep, origin, ownership, lifeline.name)
        except Exception:
            # Cancelling makes Spark raise errors of its own, which are not failures.
            if self._cancelled.is_set():
                raise Cancelled from None
            raise
        finally:
            self._ended.set()

    def play_until_ctrl_c(self) -> None:
        """Like `play`, but cancel the job on Ctrl-C. The job runs in another thread, which has its own Spark tags."""
        errors, ended = list[BaseException](), threading.Event()

        def work() -> None:
            try:
                self.play()
            except BaseException as error:
                errors.append(error)
            finally:
                ended.set()

        self.session.thread(work, self.tag).start()
        try:
            while not ended.wait(0.2):  # on Windows, Ctrl-C does not interrupt a wait
                pass
        except KeyboardInterrupt:
            self.cancel(GRACE_S if self.session.local and not self.session.configurable else 0.0)
            raise
        if errors:
            raise errors[0]

    def _play(self, sweep: Sweep, origin: str, ownership: Ownership, lifeline: str) -> None:
        """Repair the folder, divide the runs into chunks, simulate the missing chunks, and write the final summary.

        `origin` holds the hashes of sweep.json, which each chunk stores. `ownership` is the lock on the folder; it is
        checked before each write, because it can be lost. The job's workers end when the file `lifeline` vanishes.
        """
        self.folder.begin()
        stored_chunks = repair.survey(self.folder, self._stop_if_cancelled)
        # A complete sweep needs no simulation, so only report its result.
        if repair.is_complete(self.folder, sweep, stored_chunks):
            with suppress(OSError, ScenarioError):  # a complete sweep may be read-only
                self._store_plugins(sweep, ownership)
            failed = sum(chunk.failed for chunk in stored_chunks.values() if chunk is not None)
            self._report(Progress(sweep.runs, failed, sweep.runs))
            self._on_summary()
            return
        ownership.check()
        self.folder.remove("_done")
        plan = repair.restore_plan(self.folder, sweep, stored_chunks)
        check_disk(sweep, self.folder)
        # If the sweep has changed, these are the results that it can take from its earlier versions.
        earlier_rows = EarlierRows(self.folder, sweep, self._stop_if_cancelled)
        for name in earlier_rows.damaged:
            sys.stderr.write(f"{name} in {self.folder} is damaged, and its rows are not used\n")
        program, run_s = None, inf
        if new_runs := sweep.runs - earlier_rows.count(0, sweep.runs)[0]:
            sweep = replace(sweep, finished_protocols=earlier_rows.finished_protocols())
            check_workers(
                self.session, self.tag, self._report_step, self._cancelled.is_set, sweep_name=sweep.name
            )
            # Workers on other machines need a copy of Ringcast's code.
            program = None if self.session.local else self._pack_program(sweep)
        if plan is None:
            plan = Plan.of(sweep.runs, _COPIED_RUNS, _COPIED_RUNS, 1)
            if new_runs:  # time a few of them to choose the size of the chunks
                runs = earlier_rows.new_runs(spread_out(new_runs, TRIED_RUNS))
                run_s = self._try_runs(sweep, runs, program, lifeline).mean
                plan = plan_for(sweep, run_s, self.session.slots)
            ownership.check()
            self.folder.write_plan(plan)
        self._store_plugins(sweep, ownership)
        ownership.check()
        counter = ChunkCounter(
            self.folder,
            plan,
            found=repair.remove_unusable(self.folder, plan, stored_chunks),
            earlier=earlier_rows.count,
        )
        if earlier_rows:
            self._copy_earlier(earlier_rows, counter, origin, ownership)
        summaries = Summaries(self._session, sweep, self.folder, plan, self.tag, self._stop_if_cancelled)
        if counter.done < sweep.runs:
            with Waves(
                self.session, sweep, plan, self.tag, program, origin, earlier_rows, lifeline, self._memory_mb
            ) as waves:
                try:
                    self._play_missing(sweep, waves, summaries, counter, ownership, run_s)
                except Exception:
                    self._on_progress(counter.progress())  # chunks may have arrived since the last report
                    raise
        self._report(counter.progress("summarising"))
        ownership.check()
        summaries.write_final(counter.done, counter.failed)
        self._on_summary()
        ownership.check()
        earlier_rows.drop_copies(ownership.check)
        self.folder.finish()
        self._report(counter.progress())

    def _copy_earlier(
        self, rows: EarlierRows, counter: ChunkCounter, origin: str, ownership: Ownership
    ) -> None:
        """Write the missing chunks whose runs all have earlier rows, which takes no task."""
        for number in range(counter.plan.chunks):
            first, end = counter.plan.chunk(number)
            if number not in counter.chunks and rows.count(first, end)[0] == end - first:
                self._stop_if_cancelled()
                ownership.check()
                counter.store(number, rows.chunk(first, end, origin))

    def _store_plugins(self, sweep: Sweep, ownership: Ownership) -> None:
        """Write the source of the sweep's plug-ins into the folder, unless it is there already."""
        if sweep.plugins and parse_sources(sources.read(self.folder), sweep).keys() != sweep.plugins.keys():
            ownership.check()
            self.folder.write(SOURCES_FILE, sources.pack(sweep))

    def _play_missing(
        self,
        sweep: Sweep,
        waves: Waves,
        summaries: Summaries,
        counter: ChunkCounter,
        ownership: Ownership,
        run_s: float,
    ) -> None:
        """Simulate the missing chunks, the small ones first, and report progress until they are done.

        run_s: the duration of a trial run, or infinity if it was not measured.
        """

        def store(number: int, data: bytes) -> None:
            ownership.check()
            counter.store(number, data)

        def summarise(*, pairs: bool = True) -> None:
            """Write a partial summary, with paired differences if `pairs`, and announce it."""
            ownership.check()
            if summaries.write_partial(counter.done, counter.failed, pairs=pairs):
                self._on_summary()

        def poll() -> None:
            """Report the progress, and raise Cancelled if the job was cancelled."""
            self._report(counter.update())
            self._stop_if_cancelled()

        self._report(counter.progress())
        # If somebody is waiting for statistics, simulate the small chunks on their own, and summarise them at once
        # unless the whole sweep is about to finish.
        first_chunks = [number for number in counter.plan.firsts() if number not in counter.chunks]
        if first_chunks and self.is_watched:
            done_before, begin = counter.done, time.monotonic()
            waves.play(first_chunks, store, poll)
            # The first chunks also wait for the workers to start, so they may overstate the time.
            seconds_per_run = min(
                run_s / self.session.slots, (time.monotonic() - begin) / max(1, counter.done - done_before)
            )
            if seconds_per_run * (counter.plan.runs - counter.done) > PartialSummaries.SHORT_S:
                summarise(pairs=False)
        with PartialSummaries(self.session, self.tag, summarise, counter, is_watched=self.is_watched):
            waves.play(self._missing(sweep, counter), store, poll)

    def _stop_if_cancelled(self) -> None:
        if self._cancelled.is_set():
            raise Cancelled

    def _pack_program(self, sweep: Sweep) -> shipping.Program:
        """Pack the sources and the sweep's compiled code for workers on other machines."""
        self._report_step("packing the program, compiling it where that is new")
        return tasks.ship(task_document(sweep), self._stop_if_cancelled, self._memory_mb)

    def _try_runs(
        self, sweep: Sweep, runs: list[int], program: shipping.Program | None, lifeline: str
    ) -> Calibration:
        """Let a worker compile the sweep's code where necessary, and time some of these runs."""
        titles, name = list[str](), spark_name("trial runs", sweep.name)
        self._report_step(TRYING)
        while True:
            task = tasks.trial_task(task_document(sweep), program, lifeline, titles, runs, self._memory_mb)
            self._stop_if_cancelled()
            [answer] = self.session.run_tagged(self.tag, partial(self.session.collect, task, 1), title=name)
            self._stop_if_cancelled()
            if not isinstance(result := json.loads(answer), str):
                return Calibration(tuple(result))
            titles.append(result)
            self._report_step(f"compiling {result}")

    def _missing(self, sweep: Sweep, counter: ChunkCounter) -> Iterator[int]:
        """Return the numbers of the unfinished chunks, in the order in which they are simulated."""
        return (number for number in baseline_first(sweep, counter.plan) if number not in counter.chunks)

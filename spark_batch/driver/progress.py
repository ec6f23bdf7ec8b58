"""Counts the finished runs of a sweep from its chunks, and estimates the remaining time."""

import threading
import time
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from engine.sweeps import Folder, Plan
from spark_batch.driver.repair import Chunk, remove_unusable, survey
from spark_batch.executor.chunks import count_failed

RATE_WINDOW_S = 30.0
LEAST_MEASURED_S = 10.0
"""Workers deliver their chunks in bursts, so the rate over a shorter time would be far off."""


@dataclass(frozen=True)
class Progress:
    """The progress of a sweep.

    done, failed, of: the numbers of finished runs, failed runs and all runs. per_s: runs per second. left_s: the estimated
    remaining time. doing: the current step, while no runs are being simulated.
    """

    done: int
    failed: int
    of: int
    per_s: float | None = None
    left_s: float | None = None
    doing: str | None = None


class ChunkCounter:
    """Counts the runs in finished chunks: those that the folder has at first, and those that are stored through it.

    `found`: the usable chunks of the folder, if they are known already. `earlier`: `EarlierRows.count` of a changed
    sweep. The reported progress includes these runs, also before a chunk has them.
    """

    def __init__(
        self,
        folder: Folder,
        plan: Plan,
        clock: Callable[[], float] = time.monotonic,
        found: Mapping[int, Chunk] | None = None,
        earlier: Callable[[int, int], tuple[int, int]] = lambda first, end: (0, 0),
    ) -> None:
        self.folder, self.plan, self._clock = folder, plan, clock
        self.chunks: set[int] = set()
        self.done = self.failed = 0
        self._earlier = earlier
        self._all_done, self._all_failed = earlier(0, plan.runs)
        self._lock = threading.Lock()
        self._history: deque[tuple[float, int]] = deque()
        self._small = frozenset(plan.firsts())
        self._is_steady = self._is_measuring = False
        self._count_folder(found)
        self._is_steady = False  # the chunks of an earlier job say nothing about this job's workers
        self._note_time()

    def _count_folder(self, found: Mapping[int, Chunk] | None = None) -> None:
        """Count the chunks in `found`. Without `found`, read the folder and delete its unusable chunks first."""
        if found is None:
            found = remove_unusable(self.folder, self.plan, survey(self.folder))
        for number, chunk in found.items():
            self._add(number, chunk.failed)

    def store(self, number: int, data: bytes) -> None:
        """Write a chunk and count it. Several threads may call this."""
        if (failed := count_failed(data)) is None:
            raise RuntimeError(f"a worker sent chunk {number} damaged")
        self.folder.write_chunk(number, data)
        self._add(number, failed)

    def _add(self, number: int, failed: int) -> None:
        """Count the runs of a chunk, unless the chunk has been counted already."""
        first, end = self.plan.chunk(number)
        with self._lock:
            if number not in self.chunks:
                self.chunks.add(number)
                self.done += end - first
                self.failed += failed
                counted, counted_failed = self._earlier(first, end)
                self._all_done += end - first - counted
                self._all_failed += failed - counted_failed
                # The small chunks come first, so they wait for the workers to start and to compile.
                self._is_steady |= number not in self._small and counted < end - first

    def _note_time(self) -> None:
        """Record the time and the number of finished runs, for the rate over the last RATE_WINDOW_S."""
        now = self._clock()
        # `_history` holds pairs (time, finished runs), from the end of the first ordinary chunk that was simulated.
        if self._history and not self._is_measuring:
            self._history[-1] = (now, self._all_done)  # another thread may read, so never empty the history
        else:
            self._history.append((now, self._all_done))
        self._is_measuring = self._is_steady
        while len(self._history) > 2 and now - self._history[0][0] > RATE_WINDOW_S:
            self._history.popleft()

    def update(self, ahead: int = 0) -> Progress:
        """Update the rate of finished runs, and return the progress.

        If `ahead` is not 0, first read the folder again, to count the chunks that other processes have written.
        """
        if ahead:
            self._count_folder()
        self._note_time()
        return self.progress()

    def progress(self, doing: str | None = None) -> Progress:
        """Return the progress, with the rate as of the latest `update`."""
        (oldest_time, oldest_done), (latest_time, latest_done) = self._history[0], self._history[-1]
        rate = (
            (latest_done - oldest_done) / (latest_time - oldest_time)
            if latest_done > oldest_done and latest_time - oldest_time >= LEAST_MEASURED_S
            else None
        )
        left_s = (self.plan.runs - self._all_done) / rate if rate else None
        return Progress(self._all_done, self._all_failed, self.plan.runs, rate, left_s, doing)

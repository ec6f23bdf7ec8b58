"""Decides when a running sweep gets a summary of the runs that have finished so far."""

import threading
import time
from collections.abc import Callable

from spark_batch.driver.progress import ChunkCounter
from spark_batch.spark.session import Session


class PartialSummaries:
    """Writes partial summaries in the background while chunks are simulated, using at most a tenth of the time."""

    SHORT_S = 10.0
    """A sweep with less time left than this gets no partial summary, because the final summary follows soon.

    Until the first summary, the web UI draws the runs as they finish.
    """
    MIN_INTERVAL_S = 2.0
    UNWATCHED_S = 20.0
    """The delay before the first summary if nobody is waiting for it."""
    INTERVAL_FACTOR = 10.0

    def __init__(
        self,
        session: Session,
        tag: str,
        summarise: Callable[[], None],
        counter: ChunkCounter,
        *,
        is_watched: bool,
    ) -> None:
        self._summarise, self._counter = summarise, counter
        self._first_s = self.MIN_INTERVAL_S if is_watched else self.UNWATCHED_S
        self._stopped = threading.Event()
        self._thread = session.thread(self._work, f"{tag} summaries")

    def _work(self) -> None:
        """Write a summary after each interval in which more runs have finished, unless the end is near."""
        interval, summarised_runs, started = self._first_s, self._counter.done, time.monotonic()
        while not self._stopped.wait(interval):
            # Slow runs finish too rarely for an estimate, so assume that the rest takes as long as the time so far.
            if (left_s := self._counter.progress().left_s) is None:
                left_s = time.monotonic() - started
            if self._counter.done == summarised_runs or left_s < self.SHORT_S:
                continue
            summarised_runs, begin = self._counter.done, time.monotonic()
            try:
                self._summarise()
            except Exception:
                return  # the job or the final summary will report the same error
            # Pause much longer than the summary took, so that summaries hardly slow down the simulation.
            interval = max(self.MIN_INTERVAL_S, self.INTERVAL_FACTOR * (time.monotonic() - begin))

    def __enter__(self) -> None:
        self._thread.start()

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.join()

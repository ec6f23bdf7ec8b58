"""Simulates chunks on Spark in small Spark jobs, called waves, and brings their rows to the driver.

Spark hands over the results of a job only when all its tasks have ended. So the chunks go in many small jobs, the waves.
Several run at a time, with two chunks for each slot among them: a slow task delays only its own wave. Spark takes
one result for each task, however many attempts it has started.
"""

from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from functools import partial
from itertools import islice
from queue import Empty, SimpleQueue
from typing import Self

from engine.sweeps import Plan, Sweep
from engine.sweeps.rows import run_bytes
from spark_batch.driver.earlier_rows import EarlierRows
from spark_batch.executor import tasks
from spark_batch.executor.shipping import Program
from spark_batch.executor.worker_state import task_document
from spark_batch.spark.broadcast import broadcast
from spark_batch.spark.errors import Cancelled
from spark_batch.spark.session import Session, spark_name

CHUNKS_PER_SLOT = 2
MAX_WAVES = 32
"""The largest number of waves that run at a time. Each wave has a thread."""
WAVE_BYTES = 8_000_000
"""The limit on the estimated size of a wave's rows. With MAX_WAVES, this limits the driver's memory."""
POLL_S = 0.25
Store = Callable[[int, bytes], None]
"""Takes the number of a chunk and its Parquet file."""


def wave_shape(slots: int, chunk_bytes: int, *, local: bool) -> tuple[int, int]:
    """Return how many small Spark jobs (waves) to run at a time, and how many chunks of runs to put in each job.

    The aim is `CHUNKS_PER_SLOT` chunks for each of the `slots` cores, with at most `WAVE_BYTES` of results in a job.

    On a cluster a wave has two chunks or more, because Spark finds a slow task by comparing it with others of its job.
    """
    total_chunks = CHUNKS_PER_SLOT * slots
    # -(-a // b) is a / b rounded up.
    chunks_per_wave = max(1 if local else 2, -(-total_chunks // MAX_WAVES))
    chunks_per_wave = max(1, min(chunks_per_wave, WAVE_BYTES // chunk_bytes))
    return max(2, min(MAX_WAVES, -(-total_chunks // chunks_per_wave))), chunks_per_wave


class _Running:
    """The waves that are under way. Each has a thread."""

    def __init__(self, session: Session, tag: str) -> None:
        self._session, self._tag = session, tag
        self._ended: SimpleQueue[BaseException | None] = SimpleQueue()
        self.count = 0

    def start(self, play_wave: Callable[[], None]) -> None:
        """Start a thread that simulates a wave and reports its end to `wait`."""

        def work() -> None:
            try:
                play_wave()
            except BaseException as error:
                self._ended.put(error)
            else:
                self._ended.put(None)

        self._session.thread(work, self._tag).start()
        self.count += 1

    def wait(self) -> BaseException | None:
        """Wait up to POLL_S for a wave to end, and return its error if it failed."""
        try:
            error = self._ended.get(timeout=POLL_S)
        except Empty:
            return None
        self.count -= 1
        return error

    def cancel(self) -> None:
        """Cancel repeatedly until all waves have ended, because a cancel misses a Spark job that has not started yet."""
        while self.count:
            with suppress(Exception):  # Spark may have died, which ends the waves too
                self._session.cancel(self._tag)
            self.wait()


class Waves:
    """Simulates chunks of one sweep on Spark. `program` is None if the workers have Ringcast installed.

    Inside a `with` block, the program, the document and the plug-ins go to the workers once instead of with each wave.
    `earlier` has the runs that a changed sweep need not simulate. For the other arguments, see `tasks.rows_task`.
    """

    def __init__(
        self,
        session: Session,
        sweep: Sweep,
        plan: Plan,
        tag: str,
        program: Program | None,
        origin: str = "",
        earlier: EarlierRows | None = None,
        lifeline: str = "",
        memory_mb: float | None = None,
    ) -> None:
        self._session, self._plan, self._tag, self._earlier = session, plan, tag, earlier
        self._title = spark_name("runs", sweep.name)
        self._chunk_bytes = plan.size * run_bytes(sweep)
        self._task = tasks.rows_task(task_document(sweep), program, origin, lifeline, memory_mb)
        self._sent = ExitStack()

    def __enter__(self) -> Self:
        # Use a broadcast version of the task factory inside the `with` block, and restore the original on exit.
        self._sent.callback(setattr, self, "_task", self._task)
        self._task = self._sent.enter_context(broadcast(self._session, self._task))
        return self

    def __exit__(self, *_: object) -> None:
        self._sent.close()

    def play(self, numbers: Iterable[int], store: Store, poll: Callable[[], None] = lambda: None) -> None:
        """Simulate the chunks with these numbers, in about this order. After an error, the other waves are cancelled.

        `store` is called from the threads of the waves. `poll` is called here, after each wave and every POLL_S.
        Raises: the first error of Spark, `store` or `poll`.
        """
        waiting, running = iter(numbers), _Running(self._session, self._tag)
        try:
            while True:
                poll()
                max_running, chunks_per_wave = wave_shape(
                    self._session.slots, self._chunk_bytes, local=self._session.local
                )
                while running.count < max_running and (wave := list(islice(waiting, chunks_per_wave))):
                    running.start(partial(self._play_wave, wave, store))
                if not running.count:
                    return
                if error := running.wait():
                    raise error
        except Cancelled:
            while running.count:  # `Job.cancel` ends the waves
                running.wait()
            raise
        except Exception:
            running.cancel()
            raise

    def _play_wave(self, wave: list[int], store: Store) -> None:
        """Simulate the chunks of one wave as a Spark job, and pass each resulting Parquet file to `store`."""
        chunks = [(number, *self._plan.chunk(number)) for number in wave]
        if self._earlier:
            task = self._task(chunks, [self._earlier.between(first, end) for _, first, end in chunks])
        else:
            task = self._task(chunks)
        collect = partial(self._session.collect, task, len(chunks))
        for number, data in zip(
            wave, self._session.run_tagged(self._tag, collect, title=self._title), strict=True
        ):
            if not data:
                raise Cancelled
            store(number, data)

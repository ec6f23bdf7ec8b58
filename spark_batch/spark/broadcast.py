"""Sends the data that many Spark jobs have in common to the workers only once.

Spark sends a job's function anew with each job, and keeps a file on the driver for each function above 1 MiB.
"""

import pickle
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

lazy from pyspark import cloudpickle

from engine.sweeps.damage import checksum
from spark_batch.executor.tasks import Call, Task
from spark_batch.spark.session import Session

SMALL_BYTES = 200_000
"""Data below this size is cheaper to send with each job than to broadcast."""


@contextmanager
def broadcast[T: (Call, Task)](session: Session, make_task: Callable[..., T]) -> Iterator[Callable[..., T]]:
    """Yield a replacement for `make_task` whose tasks are small, because workers fetch the pickled `make_task` only once.

    Yield `make_task` itself if it is small, or if a Connect server refuses the upload.
    """
    data = cloudpickle.dumps(make_task)  # type: ignore[no-untyped-call]
    with ExitStack() as stack:
        # `fetch` is the function with which a worker gets the data, or None if the data travels with each task.
        if len(data) < SMALL_BYTES:
            fetch = None
        elif session.connect:
            fetch = _as_artifact(session, data)
        else:
            fetch = stack.enter_context(_as_variable(session, data))

        def make_small_task(*arguments: Any) -> Any:
            def run(given: Any) -> Any:
                """Fetch `make_task` on the worker, build the real task with it, and run that task."""
                assert fetch is not None
                return pickle.loads(fetch())(*arguments)(given)  # noqa: S301 (from the driver)

            return run

        yield make_task if fetch is None else make_small_task


@contextmanager
def _as_variable(session: Session, data: bytes) -> Iterator[Callable[[], bytes]]:
    """Put the data in a broadcast variable, and yield a function that reads it on a worker."""
    variable = session.spark.sparkContext.broadcast(data)
    try:
        yield lambda: variable.value
    finally:
        with suppress(Exception):  # Spark may have ended
            variable.destroy()


def _as_artifact(session: Session, data: bytes) -> Callable[[], bytes] | None:
    """Upload the data as an artifact, and return a function that reads it on a worker, or None if the server refuses.

    Spark Connect has no broadcast variables. An artifact stays until the session ends, so it is named by its checksum.
    """
    name = f"ringcast-{checksum(data)}"
    with tempfile.TemporaryDirectory() as folder:
        (path := Path(folder, name)).write_bytes(data)
        try:
            session.spark.addArtifact(path.as_uri(), file=True)
        except Exception:
            # The caller then sends the data with each job.
            return None

    def fetch() -> bytes:
        from pyspark import SparkFiles

        return Path(SparkFiles.get(name)).read_bytes()

    return fetch

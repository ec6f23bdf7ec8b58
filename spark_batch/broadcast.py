"""Sends what many Spark jobs have in common to the workers once.

Spark sends a job's function anew with each job, and keeps a file on the driver for each function above 1 MiB.
"""

import pickle
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

from engine.sweeps.damage import checksum
from spark_batch.session import Session
from spark_batch.tasks import Task

SMALL_BYTES = 200_000
"""Less than this is cheaper to send with each job."""


@contextmanager
def broadcast(session: Session, make_task: Callable[..., Task]) -> Iterator[Callable[..., Task]]:
    """A function with the same arguments as `make_task`, whose tasks are small: workers fetch the rest once."""
    from pyspark import cloudpickle

    data = cloudpickle.dumps(make_task)  # type: ignore[no-untyped-call]
    with ExitStack() as stack:
        if len(data) < SMALL_BYTES:
            fetch = None
        elif session.connect:
            fetch = _as_artifact(session, data)
        else:
            fetch = stack.enter_context(_as_variable(session, data))

        def make_small_task(*arguments: Any) -> Task:
            def run(batches: Iterator[Any]) -> Iterator[Any]:
                assert fetch is not None
                yield from pickle.loads(fetch())(*arguments)(batches)  # noqa: S301 (from the driver)

            return run

        yield make_task if fetch is None else make_small_task


@contextmanager
def _as_variable(session: Session, data: bytes) -> Iterator[Callable[[], bytes]]:
    variable = session.spark.sparkContext.broadcast(data)
    try:
        yield lambda: variable.value
    finally:
        with suppress(Exception):  # Spark may have ended
            variable.destroy()


def _as_artifact(session: Session, data: bytes) -> Callable[[], bytes] | None:
    """Spark Connect has no broadcast variables. An artifact stays until the session ends, so its content names it.

    None if the server does not accept it.
    """
    name = f"ringcast-{checksum(data)}"
    with tempfile.TemporaryDirectory() as folder:
        (path := Path(folder, name)).write_bytes(data)
        try:
            session.spark.addArtifact(path.as_uri(), file=True)
        except Exception:
            return None

    def fetch() -> bytes:
        from pyspark import SparkFiles

        return Path(SparkFiles.get(name)).read_bytes()

    return fetch

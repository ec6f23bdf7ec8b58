"""Waits until a cluster gives us workers, and checks that they can play a sweep."""

from collections.abc import Callable

from spark_batch.session import Session


def check_workers(
    session: Session, tag: str, report: Callable[[str], None], is_cancelled: Callable[[], bool]
) -> None:
    """Return when a worker has taken a task."""
    if not session.local:
        report("checking the workers")
        session.run_tagged(tag, session.spark.range(1).count)

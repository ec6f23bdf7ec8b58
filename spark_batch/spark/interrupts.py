"""Keeps Ctrl-C in a call of Ringcast from cancelling the other jobs of the user's Spark session."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def other_jobs_spared() -> Iterator[None]:
    """Let Ctrl-C only raise KeyboardInterrupt in the block. PySpark's handler would first cancel all jobs.

    A handler that the user has installed stays in place.
    """
    handler = signal.getsignal(signal.SIGINT)
    is_pysparks = getattr(handler, "__module__", None) == "pyspark.core.context"
    # Only the main thread receives signals and may change their handlers.
    if not is_pysparks or threading.current_thread() is not threading.main_thread():
        yield
        return
    signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, handler)

"""Keeps Ctrl-C in a call of Ringcast from cancelling the user's other Spark jobs, and from printing a traceback."""

import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import TracebackType


def quietly(message: str) -> KeyboardInterrupt:
    """Print a line, and return a KeyboardInterrupt for which neither Python nor IPython prints a traceback."""
    sys.stderr.write(f"{message}\n")
    interrupt, hook = KeyboardInterrupt(message), sys.excepthook
    vars(interrupt)["_render_traceback_"] = list
    if not hasattr(hook, "is_ringcasts"):

        def skip_ours(kind: type[BaseException], error: BaseException, trace: TracebackType | None) -> None:
            if vars(error).get("_render_traceback_") is not list:
                hook(kind, error, trace)

        vars(skip_ours)["is_ringcasts"] = True
        sys.excepthook = skip_ours
    return interrupt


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

"""Discards what a plug-in prints while a copy of its run is simulated, because that is not part of the run."""

from collections.abc import Iterator
from contextlib import contextmanager, redirect_stdout
from io import StringIO
from threading import RLock

from engine.core.pause_points import checking

_lock = RLock()
"""Threads share `sys.stdout`, so only one thread at a time may replace it."""


@contextmanager
def quiet() -> Iterator[None]:
    """Discard the standard output within this context."""
    # A thread that paused at a checkpoint would keep the lock.
    with checking(None), _lock, redirect_stdout(StringIO()):
        yield

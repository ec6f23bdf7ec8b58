"""Ends a Python worker of Spark as soon as the job that it works for has ended.

Spark looks for cancelled Python workers only every two seconds, and by default waits two more before it kills them. So a
job also keeps an empty file, its lifeline, for as long as it runs. Workers on other machines do not see that file, and
Spark ends them.
"""

import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress

POLL_S = 0.1


@contextmanager
def ended_without(lifeline: str) -> Iterator[None]:
    """Exit this process if the file `lifeline` vanishes during the block."""
    if not os.path.exists(lifeline):
        yield
        return
    done = threading.Event()

    def watch() -> None:
        while not done.is_set():
            with suppress(MemoryError):  # a run may be at its limit
                if not done.wait(POLL_S) and not os.path.exists(lifeline):
                    os._exit(1)

    thread = threading.Thread(target=watch, name="lifeline", daemon=True)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()

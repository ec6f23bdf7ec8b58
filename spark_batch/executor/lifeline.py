"""Stops a task as soon as the job that it works for is interrupted, and ends its worker as soon as that job has ended.

Spark looks for cancelled Python workers only every two seconds, by default waits two more before it kills them, and logs
warnings. So a job also keeps an empty file, its lifeline, for as long as it runs, and writes into it to ask its tasks to
stop. Workers on other machines do not see that file, and Spark ends them.
"""

import os
import threading
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from typing import cast

POLL_S = 0.1

_held = list[str]()
"""The lifeline of the task that this process is running."""


class _Stopped(BaseException):
    """The job wants no more results. Unlike an Exception, this does not become the error of a run."""


def clock() -> float:
    """Return the time for a run's timeout, or leave the block of `holding` if the job has asked to stop."""
    with suppress(OSError):
        if _held and os.path.getsize(_held[0]):
            raise _Stopped
    return time.monotonic()


def holding(lifeline: str) -> AbstractContextManager[None, bool]:
    """Leave the block at the next pause of a run if the file `lifeline` gets content. Exit if the file vanishes."""
    return cast("AbstractContextManager[None, bool]", _holding(lifeline))  # it may swallow an exception


@contextmanager
def _holding(lifeline: str) -> Iterator[None]:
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
    _held.append(lifeline)
    try:
        with suppress(_Stopped):
            yield
    finally:
        _held.clear()
        done.set()
        thread.join()

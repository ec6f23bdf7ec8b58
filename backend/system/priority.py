"""Lowers the scheduling priority of a process, so that it uses only processor time that other processes leave."""

import os
import sys
from contextlib import suppress
from pathlib import Path

LOWEST_PRIORITY = 19  # the largest nice value


def lower_priority(pid: int | None = None) -> None:
    """Give a process, by default this process, the lowest priority. That cannot be undone.

    On Linux, it applies only to the main thread and the threads that start later. Raises psutil.Error.
    """
    import psutil

    if sys.platform == "win32":
        psutil.Process(pid).nice(psutil.IDLE_PRIORITY_CLASS)
    else:
        psutil.Process(pid).nice(LOWEST_PRIORITY)


def lower_session_priority() -> None:
    """Give the lowest priority to the operating system's session too, if this process has a session of its own.

    Linux may divide the processor among sessions first (autogroups), whatever the priorities of their processes.
    """
    if sys.platform == "linux" and os.getsid(0) == os.getpid():
        with suppress(OSError):
            Path("/proc/self/autogroup").write_text(str(LOWEST_PRIORITY), encoding="ascii")

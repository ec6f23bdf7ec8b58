"""Lowers the scheduling priority of a process, so that it uses only processor time that other processes leave."""

import sys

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

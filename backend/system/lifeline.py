"""Ends a child process when its parent ends, even if the parent is killed while a user's rule hangs in the child.

The parent makes a pipe for each child with `multiprocessing.Pipe(duplex=False)`, passes the reading end on, and keeps the
writing end without ever writing to it. However the parent ends, the system closes that end.
"""

import os
import signal
import sys
import threading
from contextlib import suppress
from typing import Any

STDIN_IS_LIFELINE = "_RINGCAST_STDIN_IS_LIFELINE"
"""The environment variable that tells a command, which users can also run themselves, to call `end_with_stdin`."""

_watched: list[Any] = []
"""Keeps the connections alive, because garbage collection would close their pipes."""


def end_with_parent(lifeline: Any) -> None:
    """End this process when the other end of this connection closes. Call it in the main thread."""
    _watched.append(lifeline)

    def wait() -> None:
        """Block until the parent's end of the pipe closes, and then exit this process."""
        with suppress(EOFError, OSError):
            lifeline.recv_bytes()
        os._exit(1)

    if sys.platform == "linux":
        import fcntl

        # SIGIO ends even a rule that never releases the interpreter's lock, such as sum(range(10**15)).
        signal.signal(signal.SIGIO, signal.SIG_DFL)
        # These two calls make the kernel send SIGIO to this process when the pipe closes.
        fcntl.fcntl(lifeline.fileno(), fcntl.F_SETOWN, os.getpid())
        fcntl.fcntl(lifeline.fileno(), fcntl.F_SETFL, os.O_ASYNC)
        if lifeline.poll():  # the parent has ended already
            wait()
    else:
        threading.Thread(target=wait, daemon=True).start()


def end_with_stdin() -> None:
    """End this process when its standard input closes, which must be a pipe from the parent. Not on Windows."""
    if sys.platform != "win32":
        from multiprocessing.connection import Connection

        end_with_parent(Connection(0, writable=False))

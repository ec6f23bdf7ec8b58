"""Starts session processes, on Linux by forking a fork server that has the program loaded already.

Windows cannot fork, and the system libraries of macOS may crash in a forked process. There each process loads the program.
"""

import multiprocessing
import signal
import sys
from importlib import import_module
from multiprocessing.process import BaseProcess
from typing import Any

from backend.system.lifeline import end_with_parent

PRELOADED = "backend.http.preload"
COMMAND = "ringcast.cli"
"""Each new process runs the script `ringcast` again, which imports this."""


def start() -> None:
    """Start the fork server on Linux, so that it loads the program while this process is still starting."""
    if sys.platform == "linux":
        from multiprocessing import forkserver

        forkserver.set_forkserver_preload([PRELOADED, COMMAND])
        forkserver.ensure_running()


def start_session_process(*arguments: Any, lifeline: Any = None) -> BaseProcess:
    """Start a session process that calls `session_program.main` with the arguments. See also `backend.system.lifeline`."""
    start()
    if sys.platform == "linux":
        context = multiprocessing.get_context("forkserver")
    else:
        context = multiprocessing.get_context("spawn")
    process = context.Process(target=_run_session, args=(lifeline, *arguments), name="session", daemon=True)
    process.start()
    return process


def _run_session(lifeline: Any, *arguments: Any) -> None:
    """Run in the new session process: tie its life to the server's, ignore Ctrl-C, and call `session_program.main`."""
    if lifeline is not None:
        end_with_parent(lifeline)
    # Ctrl-C is for the server, which then stops this process. It may come while the program loads.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    if sys.platform == "win32":
        signal.signal(signal.SIGBREAK, signal.SIG_IGN)
    import_module(PRELOADED).session_program.main(*arguments)

"""Runs jobs of a check in a worker process of `check_pool`.

A worker reports no error. Its parent runs the job itself instead, and meets the same error.
"""

import faulthandler
import gc
import os
import pickle
import signal
import sys
import time
from contextlib import redirect_stdout
from multiprocessing.connection import Connection
from types import FunctionType
from zlib import crc32

from backend.system.lifeline import end_with_parent
lazy from engine import plugin_transfer, registry  # a worker watches its lifeline before it loads the engine
lazy from engine.check.jobs import Job, Result, Worker, in_this_process

STUCK_S = 60
"""A worker ends if one step of a job takes this long, because not every system can interrupt a rule."""

_worker: Worker
_nowhere: int
"""The file descriptor of the null device."""


def briefing(worker: Worker) -> bytes:
    """Return what `start` needs to check the same protocol. Raises any exception if the protocol cannot be sent."""
    # A worker imports a built-in protocol itself, but a plug-in (which has an `origin`) must be sent to it.
    spec = registry.protocol(worker.name)
    if spec.origin is None and spec is not registry.BUILT_IN.get(spec.name):
        raise LookupError(f"{spec.name} was put into the registry directly, so no other process can get it")
    plugin = plugin_transfer.packed(spec, "numba.cloudpickle") if spec.origin else None
    return pickle.dumps((plugin, worker.name, worker.task, _built_in_code()))


def start(lifeline: Connection, briefing: bytes) -> None:
    """Prepare this process for `run`, or end it if it cannot check the same code as its parent."""
    global _worker, _nowhere  # noqa: PLW0603 (loky keeps no other state between calls)
    try:
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent ends this process
        if sys.platform == "linux":
            # All workers inherit the same open file, but Linux signals only one process for each open file.
            lifeline = Connection(os.open(f"/proc/self/fd/{lifeline.fileno()}", os.O_RDONLY))
        end_with_parent(lifeline)
        gc.set_threshold(100_000, 20, 20)  # as in the `ringcast` command
        _nowhere = os.open(os.devnull, os.O_RDWR)
        os.dup2(_nowhere, 0)
        os.dup2(2, 1)  # what a rule prints must not get into a report on standard output
        plugin, name, task, parent_code = pickle.loads(briefing)  # noqa: S301 (it comes from the parent)
        if plugin is not None:
            with redirect_stdout(open(_nowhere, "w", encoding="utf-8", closefd=False)):
                plugin_transfer.unpack(plugin)  # it has already printed its output once
        _worker = Worker(name, task)
        if all(parent_code.get(key, value) == value for key, value in _built_in_code().items()):
            return
    except BaseException:  # loky would log it
        pass
    os._exit(1)


def run(job: Job) -> Result | None:
    """Return the result of the job, or None if it raises an exception."""
    try:
        restart_s = _restart_watchdog()
        for result in in_this_process(_worker, [job]):
            if time.monotonic() >= restart_s:
                restart_s = _restart_watchdog()
            if result is not None:
                return result
    except BaseException:  # a plug-in may raise anything, also what cannot be pickled
        pass
    finally:
        faulthandler.cancel_dump_traceback_later()
    return None


def _restart_watchdog() -> float:
    """End this process in `STUCK_S`, and return the time from which another restart is worth its cost."""
    # This watchdog needs no interpreter lock, so it also ends a call such as sum(range(10**15)).
    faulthandler.dump_traceback_later(STUCK_S, exit=True, file=_nowhere)
    return time.monotonic() + 1


def _built_in_code() -> dict[tuple[str, str], int]:
    """Return a checksum of each function and number in the loaded protocol and layer modules.

    A worker must check the same code as its parent. The two differ if a program has patched a module, or if a file was
    edited after it had been imported. Checksums keep the briefing small, so that starting a worker rarely blocks.
    """
    checksums = {}
    for module in [name for name in sys.modules if name.startswith(("engine.protocols.", "engine.layers."))]:
        for name, value in vars(sys.modules[module]).items():
            if isinstance(value, FunctionType):
                code = value.__code__
                numbers = [x for x in code.co_consts if isinstance(x, int | float)]
                checksums[module, name] = crc32(repr((code.co_names, numbers)).encode() + code.co_code)
            elif isinstance(value, int | float):
                checksums[module, name] = crc32(repr(value).encode())
    return checksums

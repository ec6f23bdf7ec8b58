"""Calls functions in a child process that may use only so much memory, so that a call which needs more fails alone.

As in a session's process, Linux refuses the allocation that would exceed the limit; elsewhere the parent measures.
The limit cannot apply to the caller's own process, because Python may crash at it, and keeps much of the memory afterwards.
The child is forked, so it starts at once. It serves many calls, and ends with its parent.
"""

import gc
import mmap
import multiprocessing
import os
import sys
import threading
import warnings
from collections.abc import Callable
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any

lazy import psutil

from engine.compiled.permission import NotCompiled, compiling_is

COMPILER_MB = 1_000.0
"""What the compiler may use in addition."""
MEASURE_S = 0.1


class LimitedProcess:
    """A child process that may grow by `mb` megabytes."""

    def __init__(self, mb: float) -> None:
        self.mb = mb
        self._pipe, childs_end = multiprocessing.Pipe()
        fork: Any = multiprocessing.get_context("fork")  # Windows lacks it, but runs no sweeps
        self._process: BaseProcess = fork.Process(target=_serve, args=(childs_end, mb), daemon=True)
        # The other threads of a worker belong to Arrow and to the lifeline, and the child uses neither.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning), childs_end:
            self._process.start()
        self._base = 0 if sys.platform == "linux" else self._resident()

    @property
    def is_alive(self) -> bool:
        """Whether the process can take calls."""
        return not self._pipe.closed

    def call[T](self, function: Callable[..., T], *arguments: Any) -> T:
        """Return the result of the call, or raise its error. Raises MemoryError if the process has ended."""
        mb = self.mb
        try:
            self._pipe.send((function, arguments))
            while True:
                while sys.platform != "linux" and not self._pipe.poll(MEASURE_S):
                    if self._resident() - self._base > mb * 1e6:
                        raise MemoryError
                match self._pipe.recv():
                    case "compiling", _:
                        mb += COMPILER_MB
                    case kind, value:
                        break
        except EOFError, OSError, MemoryError:
            self.end()
            raise MemoryError from None
        if kind == "raised":
            raise value
        result: T = value
        return result

    def end(self) -> None:
        """Kill the process."""
        self._process.kill()
        self._process.join()
        self._pipe.close()

    def _resident(self) -> int:
        try:
            return int(psutil.Process(self._process.pid).memory_info().rss)
        except psutil.Error:  # it has ended, which the pipe will tell
            return 0


def limit_growth(mb: float) -> None:
    """On Linux, let this process allocate at most `mb` more megabytes."""
    if sys.platform == "linux":
        import resource

        # The sixth number is what RLIMIT_DATA counts, in pages.
        most = int(Path("/proc/self/statm").read_bytes().split()[5]) * mmap.PAGESIZE + int(mb * 1e6)
        _, hard = resource.getrlimit(resource.RLIMIT_DATA)
        resource.setrlimit(resource.RLIMIT_DATA, (most if hard < 0 else min(most, hard), hard))


def _serve(pipe: Connection, mb: float) -> None:
    """Answer the parent's calls until the memory runs out."""
    threading.Thread(target=_end_with_parent, daemon=True).start()
    gc.freeze()  # otherwise the garbage collection would copy the memory that is shared with the parent
    limit_growth(mb)
    try:
        while True:
            function, arguments = pipe.recv()
            try:
                pipe.send(("returned", _with_compiler(pipe, mb, function, arguments)))
            except MemoryError:
                return
            except Exception as error:
                pipe.send(("raised", RuntimeError(f"{type(error).__name__}: {error}")))
    finally:
        os._exit(1)


def _with_compiler(pipe: Connection, mb: float, function: Callable[..., Any], arguments: Any) -> Any:
    """Call the function, and once more with a higher limit if it turns out to need the compiler."""
    try:
        with compiling_is("refused"):
            return function(*arguments)
    except NotCompiled:
        pipe.send(("compiling", None))
    limit_growth(mb + COMPILER_MB)
    try:
        return function(*arguments)
    finally:
        limit_growth(mb)


def _end_with_parent() -> None:
    parent = multiprocessing.parent_process()
    assert parent is not None
    try:
        parent.join()
    finally:
        os._exit(1)

"""Starts the commands and scripts of a version of Ringcast, and measures the time of all their processes."""

import json
import os
import subprocess
import sys
import threading
import time
import tomllib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import mkdtemp
from typing import Any, NamedTuple

import psutil

from engine.core.errors import ScenarioError

POLL_S = 0.1


class Took(NamedTuple):
    """A measured wall-clock time, and the CPU time of all processes involved, which is None where it is meaningless."""

    wall_s: float
    cpu_s: float | None


class Version:
    """The sources of a version of Ringcast and its entry point, with a cache of its own in the folder `scratch`."""

    def __init__(self, sources: Path, entry_point: str, scratch: str) -> None:
        self.sources, self.scratch, self.cache = sources, scratch, mkdtemp(dir=scratch)
        module, _, function = entry_point.partition(":")
        self.launcher = f"import sys; from {module} import {function}; sys.exit({function}())"

    def new_folder(self) -> Path:
        """Return a new, empty folder."""
        return Path(mkdtemp(dir=self.scratch))

    def start(
        self, *words: str, script: str = "", cold: bool = False, **options: Any
    ) -> subprocess.Popen[bytes]:
        """Start a `ringcast` command of this version, or a script. With `cold`, the cache of compiled code is empty."""
        env = {
            **os.environ,
            "PYTHONPATH": str(self.sources),
            "RINGCAST_CACHE": str(self.new_folder()) if cold else self.cache,
            "RINGCAST_DATA": str(self.new_folder()),
            "RINGCAST_COMPILE_AHEAD": "0",
        }
        return subprocess.Popen(
            [sys.executable, "-P", "-c", script or self.launcher, *words], env=env, **options
        )

    def command(self, *words: str, document: object = None, script: str = "", cold: bool = False) -> Took:
        """Time what `start` starts, with `document` as its standard input. Raises ScenarioError."""
        before, begin = os.times(), time.perf_counter()
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
        with (
            self.start(*words, script=script, cold=cold, **pipes) as process,
            watched(process.pid) as polled_cpu_s,
        ):
            errors = process.communicate(json.dumps(document).encode())[1].decode(errors="replace")
        wall_s, after = time.perf_counter() - begin, os.times()
        if process.returncode:
            raise ScenarioError("command", " ".join(words), "a command that works", errors.strip()[-300:])
        # The system counts only child processes that were waited for, and polling misses the last moments of each
        # process. Both values are therefore lower bounds of the CPU time, and the larger value counts.
        children_cpu_s = (
            after.children_user + after.children_system - before.children_user - before.children_system
        )
        return Took(wall_s, max(children_cpu_s, sum(polled_cpu_s.values())))


def entry_point_of(clone: Path) -> str:
    """Return the function that a clone declares as its command, as `module:function`. Raises: ScenarioError"""
    try:
        return str(
            tomllib.loads((clone / "pyproject.toml").read_text("utf-8"))["project"]["scripts"]["ringcast"]
        )
    except OSError, ValueError, KeyError:
        raise ScenarioError(
            "--against", str(clone), "a clone of Ringcast", "no sources in this folder"
        ) from None


@contextmanager
def watched(pid: int) -> Iterator[dict[int, float]]:
    """Yield a dict that has, after the block, the CPU time that a process and each descendant have used in the block.

    Polling is needed because the system does not add up the time of child processes that nobody waits for.
    """

    def read() -> dict[int, float]:
        found = {}
        with suppress(psutil.Error):
            for process in (root := psutil.Process(pid), *root.children(recursive=True)):
                with suppress(psutil.Error):
                    found[process.pid] = sum(process.cpu_times()[:2])
        return found

    def poll() -> None:
        is_last = False
        while not is_last:
            is_last = ended.wait(POLL_S)
            used.update({each: cpu_s - before.get(each, 0) for each, cpu_s in read().items()})

    before, used, ended = read(), dict[int, float](), threading.Event()
    (thread := threading.Thread(target=poll)).start()
    try:
        yield used
    finally:
        ended.set()
        thread.join()

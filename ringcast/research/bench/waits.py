"""Implements `ringcast bench waits`: measure how long a user waits for a command to start, the compiler and a small sweep.

Each measurement runs a whole command in a new process. With `--against`, another version takes turns with this version.
"""

import argparse
import asyncio
import json
import os
import re
import ssl
import subprocess
import sys
import threading
import time
import tomllib
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from typing import Any, NamedTuple

import psutil

from backend.system.extras import require
from backend.system.terminal import clear_progress, count, show_progress
from engine.core.errors import ScenarioError
from ringcast.research.bench.browser import Browser
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import publish, three_digits

RUN = {
    "version": 1,
    "topology": {"kind": "geometric", "n": 200, "mean_degree": 10},
    "protocol": {"name": "psvr"},
    "workload": {"publishers": 4, "subscribers": 10, "rate_per_s": 0.1, "start_s": 40},
}
SWEEP = {
    "version": 1,
    "base": {
        "version": 1,
        "topology": {"kind": "geometric", "n": 36, "mean_degree": 6},
        "protocol": {"name": "psvr"},
        "duration_s": 120,
        "workload": {"publishers": 4, "subscribers": 8, "start_s": 60},
    },
    "axes": [{"path": "radio.loss", "values": [0, 0.05, 0.1, 0.2]}],
    "repetitions": 25,
}
DURATIONS_S = (60, 600)
COMPILED = ("flooding", "psvr", "mft", "spine")
CHOOSING_S = 20.0
"""How long a user looks at the form of a sweep before the click."""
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

    def _start(self, words: tuple[str, ...], cold: bool, **options: Any) -> subprocess.Popen[bytes]:
        """Start a `ringcast` command of this version. With `cold`, its cache of compiled code is empty."""
        env = {
            **os.environ,
            "PYTHONPATH": str(self.sources),
            "RINGCAST_CACHE": mkdtemp(dir=self.scratch) if cold else self.cache,
            "RINGCAST_DATA": mkdtemp(dir=self.scratch),
            "RINGCAST_COMPILE_AHEAD": "0",
        }
        return subprocess.Popen([sys.executable, "-P", "-c", self.launcher, *words], env=env, **options)

    def command(self, *words: str, document: object = None, cold: bool = False) -> Took:
        """Time the `ringcast` command `words`, which reads `document` from standard input. Raises ScenarioError.

        With `cold`, the cache of compiled code is empty.
        """
        polled_cpu_s: dict[int, float] = {}
        before, begin, ended = os.times(), time.perf_counter(), threading.Event()
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
        with self._start(words, cold, **pipes) as process:
            threading.Thread(target=_watch, args=(process.pid, polled_cpu_s, ended), daemon=True).start()
            errors = process.communicate(json.dumps(document).encode())[1].decode(errors="replace")
        wall_s, after = time.perf_counter() - begin, os.times()
        ended.set()
        if process.returncode:
            raise ScenarioError("command", " ".join(words), "a command that works", errors.strip()[-300:])
        # The system counts only child processes that were waited for, and polling misses the last moments of each
        # process. Both values are therefore lower bounds of the CPU time, and the larger value counts.
        children_cpu_s = (
            after.children_user + after.children_system - before.children_user - before.children_system
        )
        return Took(wall_s, max(children_cpu_s, sum(list(polled_cpu_s.values()))))

    def run(self, duration_s: float, engine: str, cold: bool = False) -> Took:
        """Time `ringcast run` for `duration_s` virtual seconds. With `cold`, the cache of compiled code is empty."""
        return self.command(
            "run", "-", "--engine", engine, document=RUN | {"duration_s": duration_s}, cold=cold
        )

    def sweep(self) -> Took:
        """Time `ringcast sweep`."""
        out = str(Path(mkdtemp(dir=self.scratch), "sweep"))
        return self.command("sweep", "-", "--out", out, "--master", "local[2]", document=SWEEP)

    def first_dots(self) -> Took:
        """Start a server, and measure the time from the click that starts a sweep to the sweep's first finished runs."""
        with self._start(("serve", "--port", "0"), False, stdout=subprocess.PIPE) as server:
            try:
                assert server.stdout is not None
                url_match = re.search(r"http://\S+/", server.stdout.readline().decode())
                assert url_match is not None, "the server did not start"
                return asyncio.run(_click(Browser(url_match[0], ssl.create_default_context())))
            finally:
                server.terminate()


def _entry_point(clone: Path) -> str:
    """Return the function that a clone declares as its command, as `module:function`. Raises: ScenarioError"""
    try:
        return str(
            tomllib.loads((clone / "pyproject.toml").read_text("utf-8"))["project"]["scripts"]["ringcast"]
        )
    except OSError, ValueError, KeyError:
        raise ScenarioError(
            "--against", str(clone), "a clone of Ringcast", "no sources in this folder"
        ) from None


def _watch(pid: int, cpu_s: dict[int, float], ended: threading.Event) -> None:
    """Record the CPU time of a process and its descendants in `cpu_s` until `ended` is set.

    Polling is needed because the system does not add up the time of child processes that nobody waits for.
    """
    while not ended.wait(POLL_S):
        with suppress(psutil.Error):
            for process in (root := psutil.Process(pid), *root.children(recursive=True)):
                cpu_s[process.pid] = sum(process.cpu_times()[:2])


async def _click(browser: Browser) -> Took:
    """Start a sweep as the web UI does, and return the time until its first runs can be drawn."""
    # The form asks for an estimate, which lets the server start Spark while the user is still choosing.
    await browser.ask("api/sweeps/estimate", SWEEP)
    await asyncio.sleep(CHOOSING_S)
    begin = time.perf_counter()
    job = await browser.ask("api/sweeps", SWEEP)
    while not job["done"] and job["state"] in ("queued", "running"):
        await asyncio.sleep(POLL_S)
        job = await browser.ask(f"api/sweeps/{job['id']}")
    if job["state"] == "failed":
        raise ScenarioError("sweep", job["state"], "a server that can run sweeps", job["reason"])
    return Took(time.perf_counter() - begin, None)


Case = tuple[str, Callable[[Version], Took]]


def _start_cases() -> Iterator[Case]:
    """Yield the cases that time the start of a command."""
    yield "`ringcast --help`", lambda version: version.command("--help")
    yield "fixed cost of a compiled run", lambda version: version.run(0.001, "compiled")


def _auto_cases() -> Iterator[Case]:
    """Yield the cases that compare the engine `auto` with the two fixed engines, with a cold and a warm cache."""
    for duration_s in DURATIONS_S:
        run = partial(Version.run, duration_s=duration_s)
        yield f"{duration_s} s, interpreted", partial(run, engine="interpreted")
        for cache in ("cold", "warm"):
            for engine in ("compiled", "auto"):
                yield f"{duration_s} s, {engine}, {cache}", partial(run, engine=engine, cold=cache == "cold")


def _compile_case(name: str) -> Case:
    """Return the case that times the compilation of this protocol with an empty cache."""
    return f"compiling {name}", lambda version: version.command("compile", name, cold=True)


def _sweep_cases() -> Iterator[Case]:
    """Yield the cases that time a sweep on the command line and on a server."""
    yield "sweep of 100 runs", Version.sweep
    yield "from the click to the first dots", Version.first_dots


PARTS: dict[str, Callable[[], Iterator[Case]]] = {
    "start": _start_cases,
    "auto": _auto_cases,
    "compile": lambda: map(_compile_case, COMPILED),
    "sweep": _sweep_cases,
}


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--only",
        nargs="+",
        choices=PARTS,
        default=list(PARTS),
        help="measure only start-up, the engine auto, compiling or a sweep (default: all, in about five minutes)",
    )
    parser.add_argument(
        "--against",
        type=Path,
        metavar="FOLDER",
        help="also measure the version whose sources are in this folder",
    )
    parser.add_argument(
        "--repeat", type=count, default=1, metavar="N", help="take the fastest of N measurements (default 1)"
    )
    add_write_option(parser)


def cells(own: Took, other: Took | None = None) -> list[str]:
    """Format the wall-clock and CPU time and, if `other` is given, their ratios to the other version's times."""
    numbers = list(own)
    if other is not None:
        numbers += [a / b if a is not None and b else None for a, b in zip(own, other, strict=True)]
    return ["" if x is None else three_digits(x) for x in numbers]


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print its table. Raises ScenarioError, MissingExtra."""
    # The first version is this source tree, which has no pyproject.toml if it is installed.
    sources = [(Path(__file__).parents[3], "ringcast.cli:main")]
    if args.against is not None:
        sources.append((args.against.resolve(), _entry_point(args.against)))
    if "sweep" in args.only:
        require("spark", "bench waits")
    rows = []
    with TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
        versions = [Version(*source, scratch) for source in sources]
        show_progress("compiling ")
        for version in versions:  # fills its cache; timing the compiler needs only Python's bytecode cache
            version.run(0.001, "interpreted" if args.only == ["compile"] else "compiled")
        for name, case in (case for part in args.only for case in PARTS[part]()):
            show_progress(f"{name} ")
            repetitions = [[case(version) for version in versions] for _ in range(args.repeat)]
            # For each version, the repetition with the shortest wall-clock time counts.
            rows.append([name, *cells(*map(min, zip(*repetitions, strict=True)))])
    clear_progress()
    # The last two columns exist only with --against.
    head = ("case", "seconds", "CPU seconds", "× other version", "× its CPU time")[: len(rows[0])]
    publish(machine_and_table(head, rows), "ringcast bench waits --write docs", args.write)
    return 0

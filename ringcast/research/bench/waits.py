"""Implements `ringcast bench waits`: measure how long a user waits for a command to start, the compiler and a small sweep.

Each measurement runs a whole command in a new process. With `--against`, another version takes turns with this version.
"""

import argparse
import asyncio
import re
import ssl
import subprocess
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from backend.system.extras import require
from backend.system.terminal import clear_progress, count, show_progress
from engine.core.errors import ScenarioError
from ringcast.research.bench import edit_loop
from ringcast.research.bench.browser import Browser
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import publish, three_digits
from ringcast.research.bench.versions import POLL_S, Took, Version, entry_point_of

RUN = {
    "version": 1,
    "topology": {"kind": "geometric", "n": 200, "mean_degree": 10},
    "protocol": {"name": "psvr"},
    "workload": {"publishers": 4, "subscribers": 10, "rate_per_s": 0.1, "start_s": 40},
}
SWEEP = edit_loop.sweep_of(["psvr", "shen"], seeds=5)
SWEEP_SCRIPT = "import json, sys, ringcast; ringcast.sweep(json.load(sys.stdin)).count()"
DURATIONS_S = (60, 600)
COMPILED = ("flooding", "psvr", "mft", "spine")
CHOOSING_S = 20.0
"""How long a user looks at the form of a sweep before the click."""


def _run(version: Version, duration_s: float, engine: str, cold: bool = False) -> Took:
    """Time `ringcast run` for `duration_s` virtual seconds. With `cold`, the cache of compiled code is empty."""
    return version.command(
        "run", "-", "--engine", engine, document=RUN | {"duration_s": duration_s}, cold=cold
    )


def _sweep(version: Version) -> Took:
    """Time `ringcast sweep`."""
    return version.command(
        "sweep", "-", "--out", str(version.new_folder()), "--master", "local[2]", document=SWEEP
    )


def _first_dots(version: Version) -> Took:
    """Start a server, and measure the time from the click that starts a sweep to the sweep's first finished runs."""
    with version.start("serve", "--port", "0", stdout=subprocess.PIPE) as server:
        try:
            assert server.stdout is not None
            url_match = re.search(r"http://\S+/", server.stdout.readline().decode())
            assert url_match is not None, "the server did not start"
            return asyncio.run(_click(Browser(url_match[0], ssl.create_default_context())))
        finally:
            server.terminate()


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
    yield "fixed cost of a compiled run", lambda version: _run(version, 0.001, "compiled")


def _auto_cases() -> Iterator[Case]:
    """Yield the cases that compare the engine `auto` with the two fixed engines, with a cold and a warm cache."""
    for duration_s in DURATIONS_S:
        run = partial(_run, duration_s=duration_s)
        yield f"{duration_s} s, interpreted", partial(run, engine="interpreted")
        for cache in ("cold", "warm"):
            for engine in ("compiled", "auto"):
                yield f"{duration_s} s, {engine}, {cache}", partial(run, engine=engine, cold=cache == "cold")


def _compile_case(name: str) -> Case:
    """Return the case that times the compilation of this protocol with an empty cache."""
    return f"compiling {name}", lambda version: version.command("compile", name, cold=True)


def _sweep_cases() -> Iterator[Case]:
    """Yield the cases that time a sweep on the command line and on a server."""
    yield "sweep of 20 runs", _sweep
    yield (
        "the same with `ringcast.sweep`",
        lambda version: version.command(script=SWEEP_SCRIPT, document=SWEEP),
    )
    yield "from the click to the first dots", _first_dots


def _loop_cases() -> Iterator[Case]:
    """Yield the cases that time the way from an edit of a protocol to the verdict of a sweep."""
    yield "from an edit to the verdict", edit_loop.on_the_command_line
    yield "the same in an open Spark session", edit_loop.in_a_session


PARTS: dict[str, Callable[[], Iterator[Case]]] = {
    "start": _start_cases,
    "auto": _auto_cases,
    "compile": lambda: map(_compile_case, COMPILED),
    "sweep": _sweep_cases,
    "loop": _loop_cases,
}


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--only",
        nargs="+",
        choices=PARTS,
        default=list(PARTS),
        help="measure only these parts; `loop` goes from an edit to a verdict (default: all, in about ten minutes)",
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
        sources.append((args.against.resolve(), entry_point_of(args.against)))
    if {"sweep", "loop"} & set(args.only):
        require("spark", "bench waits")
    rows = []
    with TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
        versions = [Version(*source, scratch) for source in sources]
        show_progress("compiling ")
        for version in versions:  # fills its cache; timing the compiler needs only Python's bytecode cache
            _run(version, 0.001, "interpreted" if args.only == ["compile"] else "compiled")
            if "sweep" in args.only:
                _sweep(version)  # also the first start of Java fills a cache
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

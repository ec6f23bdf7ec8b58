"""`ringcast bench classroom`: how a class finds the server: many watchers of one run, and many visitors of one link.

A server of its own plays the first example, a network of 210 routers. The presenter clicks twice a second while everybody
watches. Then visitors open a link to this run within ten seconds, and each gets a run of their own. The watchers play on
the same machine, so a network is left out, and their work is counted, too.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import os
import re
import sys
import time
import urllib.request
from asyncio.subprocess import PIPE, Process
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from typing import Any
from urllib.error import HTTPError

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed

from backend.research.bench.report import machine, table

CLICK_S = 0.5
ARRIVE_S = 10.0
"""Visitors come within this time."""
PATIENCE_S = 120.0


@dataclass
class Watching:
    """What watchers have seen: the gaps between frames in seconds, and how many were dropped."""

    gaps: list[float] = field(default_factory=list)
    dropped: int = 0


def add_options(parser: argparse.ArgumentParser) -> None:
    """The command's options."""
    parser.add_argument("--watchers", type=int, default=300, help="of one run (default: %(default)s)")
    parser.add_argument("--visitors", type=int, default=100, help="of one link (default: %(default)s)")
    parser.add_argument("--seconds", type=float, default=20.0, help="to watch (default: %(default)s)")


def measure(options: argparse.Namespace) -> int:
    """Print what both groups have seen."""
    rows = asyncio.run(_measure(options.watchers, options.visitors, options.seconds))
    sys.stdout.write(f"{table(('what', 'measured', 'goal'), rows)}\n\nMachine: {machine()}\n")
    return 0


async def _measure(watchers: int, visitors: int, seconds: float) -> list[tuple[str, str, str]]:
    async with _server(visitors) as url:
        loop = asyncio.get_running_loop()
        loop.set_default_executor(ThreadPoolExecutor(visitors + 2))
        session = await asyncio.to_thread(_ask, f"{url}/api/sessions", {"example": "first-visit"})
        async with _viewer(url, session, session["token"]) as presenter:
            watching, ready = Watching(), asyncio.Semaphore(0)
            end = loop.create_future()
            tasks = [asyncio.create_task(_watch(url, session, watching, ready, end)) for _ in range(watchers)]
            for _ in tasks:
                await asyncio.wait_for(ready.acquire(), PATIENCE_S)
            watching.gaps.clear()  # while they came
            clicks = await _click(presenter, seconds)
            end.set_result(None)
            await asyncio.gather(*tasks)
        link = await asyncio.to_thread(_ask, f"{url}/api/sessions/{session['id']}/link")
        opened = await asyncio.gather(
            *(_visit(url, link["fragment"], ARRIVE_S * k / visitors) for k in range(visitors))
        )
    late = quantiles(watching.gaps, n=100)[98] if len(watching.gaps) > 1 else 0.0
    return [
        (f"{watchers} watchers: dropped", f"{watching.dropped}", "0"),
        ("99th percentile of the gap between frames", f"{1_000 * late:,.0f} ms", "250 ms"),
        ("the presenter's click, median", f"{1_000 * median(clicks):,.0f} ms", "150 ms"),
        (
            f"{visitors} visitors: the last one sees the run after",
            f"{max(opened, default=0.0):,.1f} s",
            "15 s",
        ),
    ]


@asynccontextmanager
async def _server(visitors: int) -> AsyncIterator[str]:
    """The address of a server that lasts as long as the with block."""
    with TemporaryDirectory() as folder:
        limits = {"CREATE_RATE": "1000", "CREATE_BURST": "10000", "MAX_SESSIONS": str(visitors + 2)}
        env = {**os.environ, "RINGCAST_DATA": folder, **{f"RINGCAST_{k}": v for k, v in limits.items()}}
        command = [sys.executable, "-P", "-m", "backend.cli", "serve", "--port", "0"]
        server: Process = await asyncio.create_subprocess_exec(*command, env=env, stdout=PIPE)
        try:
            assert server.stdout is not None
            found = re.search(r"http://\S+:\d+", (await server.stdout.readline()).decode())
            assert found is not None, "the server did not start"
            yield found[0]
        finally:
            server.terminate()
            await server.wait()


def _ask(url: str, body: dict[str, Any] | None = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": "application/json"})
    try:
        with urllib.request.urlopen(request, timeout=PATIENCE_S) as response:
            return json.load(response)
    except HTTPError as error:
        raise RuntimeError(f"{url}: {error.code} {error.read().decode()}") from None


@asynccontextmanager
async def _viewer(url: str, session: dict[str, Any], token: str | None) -> AsyncIterator[ClientConnection]:
    address = url.replace("http", "ws", 1) + session["ws"]
    async with connect(address, max_size=None, compression=None, open_timeout=PATIENCE_S) as viewer:
        await viewer.send(json.dumps({"type": "hello", "v": 1, "token": token}))
        yield viewer


async def _watch(
    url: str, session: dict[str, Any], watching: Watching, ready: asyncio.Semaphore, end: asyncio.Future[None]
) -> None:
    """One watcher, from its first frame until the end."""
    try:
        async with _viewer(url, session, None) as viewer:
            before = 0.0
            while not end.done():
                if isinstance(await viewer.recv(), bytes):
                    now = time.monotonic()
                    if before:
                        watching.gaps.append(now - before)
                    else:
                        ready.release()
                    before = now
    except ConnectionClosed:
        watching.dropped += 1


async def _click(presenter: ClientConnection, seconds: float) -> list[float]:
    """Switch a router off and on again; how long each answer took."""
    took: list[float] = []
    nodes = await _node_ids(presenter)
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        ref = len(took)
        event = {"do": "fail-node" if ref % 2 == 0 else "restore-node", "node": nodes[ref // 2 % len(nodes)]}
        begin = time.monotonic()
        await presenter.send(json.dumps({"type": "command", "ref": ref, "event": event}))
        await _until(presenter, "done")
        took.append(time.monotonic() - begin)
        await asyncio.sleep(CLICK_S)
    return took


async def _node_ids(viewer: ClientConnection) -> list[str]:
    ids: list[str] = (await _until(viewer, "welcome"))["world"]["ids"]
    return ids


async def _until(viewer: ClientConnection, kind: str) -> dict[str, Any]:
    """The next message of this type."""
    while True:
        data = await asyncio.wait_for(viewer.recv(), PATIENCE_S)
        if isinstance(data, str) and data.startswith(f'{{"type":"{kind}"'):
            message: dict[str, Any] = json.loads(data)
            return message


async def _visit(url: str, fragment: str, after_s: float) -> float:
    """Open the link after a while; seconds until the run is there."""
    await asyncio.sleep(after_s)
    begin = time.monotonic()
    session = await asyncio.to_thread(_ask, f"{url}/api/sessions", {"link": fragment})
    async with _viewer(url, session, session["token"]) as viewer:
        state = (await _until(viewer, "welcome"))["run"]
        while state["replaying"] is not None:
            state = await _until(viewer, "run")
    return time.monotonic() - begin

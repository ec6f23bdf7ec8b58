"""Implements `ringcast bench classroom`: measure the server with many viewers of one run, and many visitors of one link.

The server simulates the Leipzig example, a network of 210 routers, beside three other protocols. The presenter clicks twice
a second while the audience watches all four tracks and requests previews, which watchers do not get while so large a run
plays. Some viewers also ask *Why?* about the same miss at once. Then visitors open a link to the main run within ten
seconds, and each gets a separate run. All clients have the same IP address. If they run on the server's machine, the
results include their own work, and no network delay.
"""

import argparse
import asyncio
import json
import os
import re
import signal
import ssl
import sys
import time
from asyncio.subprocess import PIPE, Process
from collections.abc import AsyncIterator, Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from typing import Any, TypeAlias

from websockets.asyncio.client import ClientConnection
from websockets.exceptions import WebSocketException

from backend.system.open_files import allow_many_files
from backend.system.terminal import index
from engine.core.errors import ScenarioError
from ringcast.research.bench.browser import PATIENCE_S, Browser
from ringcast.research.bench.class_questions import Questions, create_session
from ringcast.research.bench.report import machine, table

CLICK_S = 0.5
PREVIEW_S = 5.0
"""Each viewer requests a preview on each track at this interval."""
ARRIVE_S = 10.0
"""The viewers arrive within this time, and so do the visitors."""
COMPARED = ("psvr2", "shen", "flooding")

Rows: TypeAlias = list[tuple[str, str]]


@dataclass
class Watching:
    """What the viewers have seen: the gaps between state frames in seconds, and which viewers were dropped or refused."""

    gaps: list[float] = field(default_factory=list)
    dropped: set[Browser] = field(default_factory=set)
    arrived: asyncio.Semaphore = field(default_factory=lambda: asyncio.Semaphore(0))


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--watchers", type=index, default=300, help="number of viewers of one session (default: %(default)s)"
    )
    parser.add_argument(
        "--asking",
        type=index,
        default=30,
        help="how many of the viewers ask Why? at once (default: %(default)s)",
    )
    parser.add_argument(
        "--misses",
        type=int,
        choices=range(1, 10),
        default=1,
        help="how many different misses they ask about, each of which needs a search (default: %(default)s)",
    )
    parser.add_argument(
        "--visitors",
        type=index,
        default=100,
        help="number of visitors who open one link (default: %(default)s)",
    )
    parser.add_argument(
        "--seconds", type=float, default=20.0, help="how long the viewers watch (default: %(default)s)"
    )
    parser.add_argument(
        "--tracks",
        type=int,
        choices=(1, 2, 3, 4),
        default=4,
        help="number of runs that are compared side by side (default: %(default)s)",
    )
    parser.add_argument("--url", help="public URL of your own server's web UI (default: start a server)")
    parser.add_argument("--cacert", metavar="FILE", help="a certificate to trust for --url")


def measure(options: argparse.Namespace) -> int:
    """Run the benchmark, and print the results for viewers and visitors. Raises ScenarioError."""
    if options.url is not None and not re.match(r"https?://[^/]", options.url):
        raise ScenarioError("--url", options.url, "a URL such as https://host/ringcast/", "not a URL")
    try:
        tls = ssl.create_default_context(cafile=options.cacert)
    except OSError as error:
        raise ScenarioError("--cacert", options.cacert, "a PEM file", str(error)) from None
    allow_many_files()
    if sys.platform != "win32":  # a socket that the server closes must not end this process
        signal.signal(signal.SIGPIPE, signal.SIG_IGN)
    try:
        rows = asyncio.run(_measure(options, tls))
    except (OSError, WebSocketException) as error:
        allowed = "a running server whose web UI is built"
        raise ScenarioError("server", options.url, allowed, str(error) or "no answer in time") from None
    sys.stdout.write(f"{table(('metric', 'result'), rows)}\n\nMachine: {machine()}\n")
    return 0


async def _measure(options: argparse.Namespace, tls: ssl.SSLContext) -> Rows:
    """Start a session, let the viewers watch it and the visitors open its link, and return the table's rows."""
    # Each HTTP request blocks a thread, and all visitors may be waiting at the same time.
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(options.visitors + 8))
    async with _server(options.url, options.visitors) as url:
        new_browser = partial(Browser, url, tls)
        presenter = new_browser()
        await presenter.load_page()
        session = await create_session(presenter)
        async with presenter.socket(session["id"], session["token"]) as socket:
            node_ids = (await _until(socket, "welcome"))["world"]["ids"]
            questions = await Questions.about(presenter, session, options.misses)
            tracks = [session["id"], *await _compare(socket, COMPARED[: options.tracks - 1])]
            viewers = [new_browser() for _ in range(options.watchers)]
            askers = viewers[: options.asking]
            await asyncio.gather(*(asker.load_page() for asker in askers))  # for their cookies
            click = partial(_click, socket, node_ids, options.seconds)
            rows = await _lecture(viewers, tracks, click, questions.asked_by(presenter, askers))
            # Comparing with an empty list of runs removes the added tracks, so that the link opens only the main run.
            if options.tracks > 1:
                await socket.send(json.dumps({"type": "compare", "ref": 0, "runs": []}))
                await _until(socket, "compared")
        link = await presenter.ask(f"api/sessions/{session['id']}/link")
        return rows + await _open_link([new_browser() for _ in range(options.visitors)], link["fragment"])


@asynccontextmanager
async def _server(url: str | None, visitors: int) -> AsyncIterator[str]:
    """Yield the web UI's URL: `url` if it is given, or else that of a new server that runs during the `with` block."""
    if url is not None:
        yield url.rstrip("/") + "/"
        return
    with TemporaryDirectory() as folder:
        env = {**os.environ, "RINGCAST_DATA": folder, "RINGCAST_MAX_SESSIONS": str(visitors + 2)}
        command = [sys.executable, "-P", "-m", "ringcast", "serve", "--port", "0"]
        server: Process = await asyncio.create_subprocess_exec(*command, env=env, stdout=PIPE)
        try:
            assert server.stdout is not None
            # With port 0 the system chooses a free port, so the URL is read from the first line that the server prints.
            url_match = re.search(r"http://\S+/", (await server.stdout.readline()).decode())
            assert url_match is not None, "the server did not start"
            yield url_match[0]
        finally:
            server.terminate()
            # Unlike `wait`, this closes the pipe, which the server's child processes keep open a little longer.
            await server.communicate()


async def _until(socket: ClientConnection, kind: str, ref: int | None = None) -> dict[str, Any]:
    """Wait for the next message of the type `kind` and return it. With `ref`, wait for the answer to that request."""
    async with asyncio.timeout(PATIENCE_S):
        while True:
            data = await socket.recv()
            # Checking the prefix avoids parsing the JSON of all other messages.
            if isinstance(data, str) and data.startswith(f'{{"type":"{kind}"'):
                message: dict[str, Any] = json.loads(data)
                if ref in (None, message.get("ref")):
                    return message


# --- many viewers watch a session


async def _compare(presenter: ClientConnection, protocols: tuple[str, ...]) -> list[str]:
    """Add a track for each of these protocols to the presenter's session, and return the tracks' ids."""
    if not protocols:
        return []
    runs = [{"protocol": {"name": name}} for name in protocols]
    await presenter.send(json.dumps({"type": "compare", "ref": 0, "runs": runs}))
    tracks = [run["id"] for run in (await _until(presenter, "compared"))["runs"]]
    assert len(tracks) == len(protocols)
    return tracks


async def _lecture(
    viewers: list[Browser],
    tracks: list[str],
    click: Callable[[], Awaitable[list[float]]],
    asking: AbstractAsyncContextManager[Rows],
) -> Rows:
    """Connect the viewers, let the presenter click, and return rows for dropped viewers, frame gaps and click latency.

    Each viewer watches all `tracks`. `click` sends the presenter's commands, and returns their
    latencies in seconds. Meanwhile, `asking` asks questions, and gives further rows.
    """
    watching, watchers = Watching(), len(viewers)
    tasks = [
        asyncio.create_task(_watch(viewer, tracks, watching, ARRIVE_S * k / watchers))
        for k, viewer in enumerate(viewers)
    ]
    try:
        # Wait until every connection has received its first frame or has failed.
        for _ in range(watchers * len(tracks)):
            await asyncio.wait_for(watching.arrived.acquire(), PATIENCE_S)
        watching.gaps.clear()  # ignores the gaps while the viewers were arriving
        async with asking as question_rows:
            click_latencies_s = await click()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    gap_p99_s = quantiles(watching.gaps, n=100)[98] if len(watching.gaps) > 1 else 0.0
    return [
        (f"{watchers} viewers of {len(tracks)} runs: dropped", f"{len(watching.dropped)}"),
        ("99th percentile of the gap between frames", f"{1_000 * gap_p99_s:,.0f} ms"),
        ("the presenter's click, median", f"{1_000 * median(click_latencies_s):,.0f} ms"),
        *question_rows,
    ]


async def _watch(browser: Browser, tracks: list[str], watching: Watching, after_s: float) -> None:
    """Wait `after_s` seconds, and then watch all tracks as one viewer until the task is cancelled."""
    await asyncio.sleep(after_s)
    await asyncio.gather(*(_watch_track(browser, track, watching) for track in tracks))


async def _watch_track(browser: Browser, track: str, watching: Watching) -> None:
    """Receive a track's state frames, and record in `watching` the gaps between them and any loss of the connection.

    `watching.arrived` is released exactly once: at the first frame, or when the connection fails before that frame.
    """
    last_frame_at = previewed_at = 0.0
    try:
        async with browser.socket(track) as socket:
            nodes = (await _until(socket, "welcome"))["world"]["ids"]
            while True:
                # State frames are the binary messages.
                if isinstance(await socket.recv(), bytes):
                    now = time.monotonic()
                    if last_frame_at:
                        watching.gaps.append(now - last_frame_at)
                    else:
                        watching.arrived.release()
                    last_frame_at = now
                    if now >= previewed_at + PREVIEW_S:
                        previewed_at, node = now, nodes[len(watching.gaps) % len(nodes)]
                        await socket.send(json.dumps({"type": "preview", "ref": 0, "node": node}))
    except (OSError, WebSocketException) as error:
        sys.stderr.write(f"a viewer was dropped: {error}\n")
        watching.dropped.add(browser)
        if not last_frame_at:
            watching.arrived.release()


async def _click(presenter: ClientConnection, nodes: list[str], seconds: float) -> list[float]:
    """Alternately fail and restore nodes for this many seconds, and return how long each command's answer took."""
    latencies_s: list[float] = []
    end = time.monotonic() + seconds
    # At least one command is sent. Each node fails in an even iteration, and is restored in the next iteration.
    while not latencies_s or time.monotonic() < end:
        click_number = len(latencies_s)
        event = {
            "do": "fail-node" if click_number % 2 == 0 else "restore-node",
            "node": nodes[click_number // 2 % len(nodes)],
        }
        begin = time.monotonic()
        await presenter.send(json.dumps({"type": "command", "ref": click_number + 1, "event": event}))
        await _until(presenter, "done", click_number + 1)
        latencies_s.append(time.monotonic() - begin)
        await asyncio.sleep(CLICK_S)
    return latencies_s


# --- many visitors open a link


async def _open_link(visitors: list[Browser], fragment: str) -> Rows:
    """Let all visitors open the link within `ARRIVE_S`, and return rows for the refusals and the longest wait."""
    count = len(visitors)
    waits_s = await asyncio.gather(
        *(_visit(one, fragment, ARRIVE_S * k / count) for k, one in enumerate(visitors))
    )
    return [
        (f"{count} visitors: refused", f"{sum(visitor.refused for visitor in visitors)}"),
        ("the longest wait for the run", f"{max(waits_s, default=0.0):,.1f} s"),
    ]


async def _visit(browser: Browser, fragment: str, after_s: float) -> float:
    """Open a shared link after `after_s` seconds, and return the seconds until the server has replayed its run.

    `fragment` is the part of the link that encodes the run. A visitor whose connection fails is marked as refused.
    """
    await asyncio.sleep(after_s)
    begin = time.monotonic()
    try:
        await browser.load_page()
        session = await browser.ask("api/sessions", {"link": fragment})
        async with browser.socket(session["id"], session["token"]) as socket:
            state = (await _until(socket, "welcome"))["run"]
            while state["replaying"] is not None:
                state = await _until(socket, "run")
    except (OSError, WebSocketException) as error:
        sys.stderr.write(f"a visitor got no run: {error!r}\n")
        browser.refused = True
    return time.monotonic() - begin

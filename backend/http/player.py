"""A process that plays a session: the application, asked by messages.

It stops by itself when the server has gone. What it has not saved by then is lost, as when it is killed: a new server
may be playing the session by now.
"""

import asyncio
import logging
import mmap
import os
import signal
import socket
import sys
import threading
import time
from collections import Counter
from typing import Any, NoReturn

from backend.http.app import create_app, state_of
from backend.http.players.pipe import EXIT_NO_MEMORY, Pipe
from backend.inside import MessageServer
from backend.settings import Settings

if sys.platform == "linux":
    import resource

RESERVE = 16_000_000
"""Bytes below the limit of memory at which the process ends itself."""
BUSY_S, IDLE_S = 0.01, 0.2
"""Time between two checks of that reserve."""
ON_THE_WAY = 8
"""Messages of one connection that the server has not passed on yet; then the sender waits, as on a network."""


def main(sock: socket.socket, settings: Settings, host: str, server: str) -> None:
    """What the process does, from its start to its end. `server`: the id of the one that it plays for."""
    logging.basicConfig(format="%(levelname)s: %(message)s", level=logging.WARNING)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)  # the fork server ignores it
    if sys.platform == "linux":  # elsewhere the server measures: see `PlayerProcess._watch`
        limit = int(settings.session_mb * 1e6)
        resource.setrlimit(resource.RLIMIT_DATA, (limit, limit))
    logging.getLogger("concurrent.futures").addFilter(_on_lost_thread)
    threading.excepthook = _on_lost_thread
    asyncio.run(Player(settings, host, server).work(sock))


def _on_lost_thread(report: object) -> NoReturn:
    """End the process. A worker thread dies only without memory, and its request would get no answer."""
    os._exit(EXIT_NO_MEMORY)


def _check_reserve(cpu_before: float = 0.0, waited_s: float = 0.0) -> None:
    """End shortly before the limit of memory, and check again soon. At the limit itself Python may abort."""
    try:
        mmap.mmap(-1, RESERVE, access=mmap.ACCESS_COPY).close()
    except OSError:
        os._exit(EXIT_NO_MEMORY)
    cpu = time.process_time()
    pause_s = BUSY_S if cpu - cpu_before > waited_s / 10 else IDLE_S
    asyncio.get_running_loop().call_later(pause_s, _check_reserve, cpu, pause_s)


def _on_error(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """End at once without memory: everything else would fail, too."""
    if isinstance(context.get("exception"), MemoryError):
        os._exit(EXIT_NO_MEMORY)
    loop.default_exception_handler(context)


class Player:
    """Passes messages between the pipe and the application."""

    def __init__(self, settings: Settings, host: str, server: str) -> None:
        app = create_app(settings, host=host, plays_for=server)
        self._sessions = state_of(app).sessions
        self._server = MessageServer(app, self._reply)
        self._on_the_way: Counter[int] = Counter()
        self._waiting: dict[int, asyncio.Future[None]] = {}
        self._stopping: asyncio.Future[None] | None = None

    async def work(self, sock: socket.socket) -> None:
        """Until the server asks to stop."""
        asyncio.get_running_loop().set_exception_handler(_on_error)
        try:
            self._pipe = await Pipe.on(sock)
            await self._server.start()
            if sys.platform != "win32":  # as when the system stops, which tells all processes at once
                asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, self._begin_to_stop)
            if sys.platform == "linux":
                _check_reserve()
            async for name, *arguments in self._pipe.messages():
                self._handle(name, arguments)
        except MemoryError:
            os._exit(EXIT_NO_MEMORY)
        os._exit(0 if self._stopping else 1)  # `_stop` has closed the pipe, or the server has died

    def _begin_to_stop(self) -> None:
        self._stopping = self._stopping or asyncio.ensure_future(self._stop())

    async def _stop(self) -> None:
        """Put the session on disk, tell its viewers, and end."""
        await self._sessions.close()
        await self._pipe.close()
        os._exit(0)  # a thread may be building something for long that nobody waits for

    def _handle(self, name: str, arguments: list[Any]) -> None:
        match name:
            case "request":
                self._server.request(*arguments)
            case "open":
                self._server.open(*arguments)
            case "receive":
                self._server.receive(*arguments)
            case "close":
                self._server.close(*arguments)
                self._forget(arguments[0])
            case "sent":
                self._sent(arguments[0])
            case "stop":
                self._begin_to_stop()
            case "park":
                self._parking = asyncio.ensure_future(self._park(*arguments))
            case "ping":
                self._report()

    async def _park(self, id: int) -> None:
        """Put the session on disk. The answer is 503 if the disk refuses."""
        for session in list(self._sessions.live):
            await self._sessions.park(session)
        self._reply(id, "response", b"", 503 if self._sessions.live else 200, {})

    def _report(self) -> None:
        viewers = self._sessions.viewers_by_session()
        self._pipe.send("state", not viewers, sum(viewers.values()), self._sessions.out_of_memory)

    # --- answers

    def _reply(
        self, id: int, kind: str, data: str | bytes, status: int, headers: dict[str, str]
    ) -> asyncio.Future[None] | None:
        if kind == "message" and id not in self._on_the_way:  # a welcome
            self._report()
        self._pipe.send("reply", id, kind, data, int(status), headers)
        if kind == "close":
            self._forget(id)
        if kind != "message":
            return None
        self._on_the_way[id] += 1
        if self._on_the_way[id] < ON_THE_WAY:
            return None
        return self._waiting.setdefault(id, asyncio.get_running_loop().create_future())

    def _sent(self, id: int) -> None:
        if id in self._on_the_way:
            self._on_the_way[id] -= 1
            if (waiting := self._waiting.pop(id, None)) is not None:
                waiting.set_result(None)

    def _forget(self, id: int) -> None:
        del self._on_the_way[id]
        if (waiting := self._waiting.pop(id, None)) is not None:
            waiting.set_result(None)

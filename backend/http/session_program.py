"""Implements the session process, which runs the application for one session and gets its requests over a pipe.

The process stops by itself when the server has gone. What it has not saved by then is lost, as when it is killed: a new
server may be hosting the session by now.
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
from backend.http.inside import MessageServer
from backend.http.session_processes.calls import carry_out
from backend.http.session_processes.pipe import EXIT_NO_MEMORY, Pipe
from backend.settings import Settings
from backend.system.priority import lower_priority
from engine.control_characters import guarded_output

if sys.platform == "linux":
    import resource

RESERVE = 16_000_000
"""The process ends itself when fewer than this many bytes are left below its memory limit."""
BUSY_S, IDLE_S = 0.01, 0.2
"""The time between two checks of that reserve, while the process is busy and while it is idle."""
ON_THE_WAY = 128_000
"""The bytes of one WebSocket that the server may have yet to forward. Then the sender waits, as on a network.

A busy session reads the acknowledgements only between two slices, so a limit on messages would hold back short messages.
"""


@guarded_output()  # the log may quote a visitor
def main(sock: socket.socket, settings: Settings, host: str, server: str) -> None:
    """Set the memory limit and run a session process, the child process that simulates one session, until it ends.

    `sock` is the connection to the main server, `host` is the address at which that server listens, and `server` is its id.
    """
    logging.basicConfig(format="%(levelname)s: %(message)s", level=logging.WARNING)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)  # the fork server ignores it
    if sys.platform == "linux":  # elsewhere the server measures: see `SessionProcess._watch`
        limit = int(settings.session_mb * 1e6)
        resource.setrlimit(resource.RLIMIT_DATA, (limit, limit))
    # A thread pool logs the death of a worker instead of raising an error, so a log filter is used to notice it.
    logging.getLogger("concurrent.futures").addFilter(_on_lost_thread)
    threading.excepthook = _on_lost_thread
    asyncio.run(SessionProgram(settings, host, server).work(sock))


def _on_lost_thread(report: object) -> NoReturn:
    """End the process. A worker thread dies only if memory has run out, and its request would get no answer."""
    os._exit(EXIT_NO_MEMORY)


def _check_reserve(cpu_before: float = 0.0, waited_s: float = 0.0) -> None:
    """End the process if it cannot allocate RESERVE more bytes, as Python may abort at the memory limit. Then repeat.

    The next check comes sooner if the process used over 10 % CPU since the last check, which was `waited_s` seconds ago
    at the CPU time `cpu_before`.
    """
    try:
        # Try to allocate the reserve as anonymous private memory, and release it at once.
        mmap.mmap(-1, RESERVE, access=mmap.ACCESS_COPY).close()
    except OSError:
        os._exit(EXIT_NO_MEMORY)
    cpu = time.process_time()
    pause_s = BUSY_S if cpu - cpu_before > waited_s / 10 else IDLE_S
    asyncio.get_running_loop().call_later(pause_s, _check_reserve, cpu, pause_s)


def _on_error(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """Handle an uncaught error in the event loop. A MemoryError ends the process, as everything else would fail too."""
    if isinstance(context.get("exception"), MemoryError):
        os._exit(EXIT_NO_MEMORY)
    loop.default_exception_handler(context)


class SessionProgram:
    """The main object of a session process. It passes messages between the pipe and the application."""

    def __init__(self, settings: Settings, host: str, server: str) -> None:
        app = create_app(settings, host=host, plays_for=server)
        self._sessions = state_of(app).sessions
        self._server = MessageServer(app, self._reply)
        # Flow control, by WebSocket id: the bytes that the main server has yet to forward, and the future on which a
        # blocked sender waits.
        self._on_the_way: Counter[int] = Counter()
        self._waiting: dict[int, asyncio.Future[None]] = {}
        self._stopping: asyncio.Future[None] | None = None

    async def work(self, sock: socket.socket) -> None:
        """Handle the server's messages until the pipe closes, and then exit the process."""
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
        """Start saving the session and exiting the process, unless that has begun already."""
        self._stopping = self._stopping or asyncio.ensure_future(self._stop())

    async def _stop(self) -> None:
        """Save the session to disk, tell its viewers, and exit the process."""
        await self._sessions.close()
        await self._pipe.close()
        os._exit(0)  # do not wait for worker threads, whose long jobs nobody needs now

    def _handle(self, name: str, arguments: list[Any]) -> None:
        """Carry out one message from the main server, given its name and arguments.

        `request` is an HTTP request, and `abandon` says that its client has gone. `open`, `receive` and `close` are events
        of a WebSocket, whose id comes first. `call` calls a function in a worker.
        `sent` acknowledges a forwarded WebSocket message. `stop` and `park` save the session, and `ping` gets the status.
        """
        match name:
            case "request" | "abandon" | "open" | "receive":
                getattr(self._server, name)(*arguments)
            case "close":
                self._server.close(*arguments)
                self._forget(arguments[0])
            case "sent":
                self._sent(*arguments)
            case "stop":
                self._begin_to_stop()
            case "park":
                self._parking = asyncio.ensure_future(self._park(*arguments))
            case "call":
                self._calling = asyncio.ensure_future(self._call(*arguments))
            case "lower-priority":
                # The writer keeps its priority, because all other sessions wait while it holds the database's lock.
                self._sessions.saving.start()
                lower_priority()
            case "ping":
                self._report()

    async def _call(self, id: int, call: bytes) -> None:
        """Call a function in a thread, so that pings are still answered, and answer the request `id` with its outcome."""
        try:
            self._reply(id, "response", await asyncio.to_thread(carry_out, call), 200, {})
        except MemoryError, RuntimeError:  # the latter if there is no memory for a thread
            os._exit(EXIT_NO_MEMORY)

    async def _park(self, id: int) -> None:
        """Save the session to disk and unload it. Answer the request `id` with 200, or with 503 if the write failed."""
        for session in list(self._sessions.live):
            await self._sessions.park(session)
        self._reply(id, "response", b"", 503 if self._sessions.live else 200, {})

    def _report(self) -> None:
        """Tell the server whether this process has no session, its number of viewers, and whether it must be killed."""
        viewers, hangs = self._sessions.viewers_by_session(), self._sessions.answers.queue.hangs
        self._pipe.send("state", not viewers, sum(viewers.values()), self._sessions.out_of_memory, hangs)

    # --- answers

    def _reply(
        self, id: int, kind: str, data: str | bytes, status: int, headers: dict[str, str]
    ) -> asyncio.Future[None] | None:
        """Send the main server a response or WebSocket event for the request or socket `id`.

        For flow control, return a future to wait for if too much of the socket's data is not yet forwarded.
        """
        # The first message of a WebSocket is the welcome to a viewer, so the main server needs the changed viewer count.
        if kind == "message" and id not in self._on_the_way:  # a welcome
            self._report()
        self._pipe.send("reply", id, kind, data, int(status), headers)
        if kind == "close":
            self._forget(id)
        if kind != "message":
            return None
        # This counts the bytes that the main server has not acknowledged. `_sent` lowers it and resolves the future.
        self._on_the_way[id] += len(data)
        if self._on_the_way[id] < ON_THE_WAY:
            return None
        return self._waiting.setdefault(id, asyncio.get_running_loop().create_future())

    def _sent(self, id: int, size: int) -> None:
        """Note that the server has forwarded a message of this WebSocket, and let a waiting sender continue."""
        if id in self._on_the_way:
            self._on_the_way[id] -= size
            if self._on_the_way[id] < ON_THE_WAY:
                self._release(id)

    def _forget(self, id: int) -> None:
        """Drop the flow control of a closed WebSocket, and release a waiting sender."""
        del self._on_the_way[id]
        self._release(id)

    def _release(self, id: int) -> None:
        """Let the sender that waits for this WebSocket continue. A sender whose time is up has cancelled its future."""
        if (waiting := self._waiting.pop(id, None)) is not None and not waiting.done():
            waiting.set_result(None)

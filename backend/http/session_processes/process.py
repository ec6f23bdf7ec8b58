"""Controls a session process from the server: starts it, forwards requests and WebSockets, and ends it if it hangs."""

import asyncio
import logging
import multiprocessing
import signal
import socket
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from itertools import count
from typing import Any, TypeAlias

import psutil
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from backend.http.asking import forwarded_headers
from backend.http.departure import disconnection
from backend.http.session_processes.fork_server import start_session_process
from backend.http.session_processes.pipe import EXIT_NO_MEMORY, Pipe
from backend.live.hosting.session_copies import PATIENCE
from backend.live.questions.question_queue import busy
from backend.live.streaming.viewer import close_reason
from backend.live.wire.connection import Bye, Close
from backend.settings import Settings
from backend.system import awake
from backend.system.priority import lower_priority

log = logging.getLogger("ringcast")

PING_S = 1.0
PATIENCE_S = 2.0
"""The time beyond `Settings.stop_s` that a stopping process gets to save its session."""
ON_DISK = "the session has just been saved to disk"
CPU_CHECK_S = 0.1
TOO_LARGE = "{} needs more than {:,g} MB of memory, so the server has ended it"
NO_MEMORY = 507
"""The HTTP status with which a process reports that a request ran out of memory."""

Messages: TypeAlias = "asyncio.Queue[tuple[str, str | bytes, int]]"
"""A WebSocket's events: `open`, `message` or `close` from the process, `ended` for its exit, `gone` for a disconnect."""


class Ended(Exception):
    """The process was ended, or has died. The message says why."""


class SessionProcess:
    """The server's handle on one session process. Its `task` is done when the process has ended."""

    def __init__(self, settings: Settings, clock: Callable[[], float] = time.monotonic) -> None:
        self.settings, self.clock = settings, clock
        self.fault = ""  # why it was ended, or died; empty: it was asked to stop
        self.subject = "this run"  # what the messages about its limits call its work
        self.is_busy = False  # a request is unanswered, even if nobody waits for it any more
        self._close_code = Close.GOING_AWAY
        self._viewers = 0  # as it has reported
        self.sockets: dict[int, Messages] = {}
        self.left_at = self.clock()  # when the last viewer went, or somebody asked for the run
        self._requests: dict[int, asyncio.Future[Response]] = {}
        self._ids = count(1)
        self._stopping = self._started = self._has_low_priority = False

    async def start(self, host: str, server: str) -> None:
        """Start the process for the server with the address `host` and the id `server`. Raises OSError."""
        server_end, child_end = socket.socketpair()
        # The child watches this second pipe, which closes when the server dies, so that it never outlives the server.
        child_lifeline, self._lifeline = multiprocessing.Pipe(duplex=False)
        with child_end, child_lifeline:
            self._process = await asyncio.to_thread(
                start_session_process, child_end, self.settings, host, server, lifeline=child_lifeline
            )
        self._pipe = await Pipe.on(server_end)
        self.pid, self._silent_s = self._process.pid, 0.0
        self.task = asyncio.create_task(self._follow(), name=f"session process {self.pid}")
        self._watcher = asyncio.create_task(self._watch())

    @property
    def viewers(self) -> int:
        """The number of viewers that the process has reported, but at most the number of WebSockets that are still open."""
        return min(self._viewers, len(self.sockets))  # the process reports departures late

    @property
    def _too_large(self) -> str:
        return TOO_LARGE.format(self.subject, self.settings.session_mb)

    def lower_priority(self) -> None:
        """Give the process the lowest priority, which cannot be undone. Call it before the first request."""
        self._has_low_priority = True
        if sys.platform == "linux":  # each thread has its own priority, and the process exempts one thread
            self._pipe.send("lower-priority")
        else:
            with suppress(psutil.Error):  # it has ended, which its first request reports
                lower_priority(self.pid)

    # --- the life cycle of the process

    async def _follow(self) -> None:
        """Handle the process's messages until it exits. Then fail its open requests, and close its WebSockets."""
        async for name, *arguments in self._pipe.messages():
            self._silent_s, self._started = 0.0, True
            if name == "reply":
                self._take(*arguments)
            else:
                self._note_state(*arguments)
        # The pipe has closed, so the process is exiting. Its exit code tells whether it has failed.
        self._watcher.cancel()
        await asyncio.to_thread(self._process.join)
        if self._process.exitcode == EXIT_NO_MEMORY:
            self.fault = self._too_large
        elif self._process.exitcode and not (self._stopping or self.fault):
            self.fault = f"the process of {self.subject} has died ({self._process.exitcode})"
            # At shutdown, SIGTERM may reach a spare process before it has installed its handler. It had no session.
            if self._started or self._process.exitcode != -signal.SIGTERM:
                log.error("session process %s has died: exit code %s", self.pid, self._process.exitcode)
        await self._pipe.close()
        self._process.close()
        self._lifeline.close()
        for future in self._requests.values():
            if not future.done():
                future.set_exception(Ended(self.fault or ON_DISK))
        # Each relay loop (`connect`) passes this reason and close code on to its viewer.
        for queue in self.sockets.values():
            queue.put_nowait(("ended", self.fault or ON_DISK, self._close_code))

    def _note_state(self, empty: bool, viewers: int, out_of_memory: bool, hangs: bool) -> None:
        """Record a status report of the process, and end it if memory ran out or one of its threads `hangs`.

        `empty`: it has no session in memory.
        """
        if out_of_memory:
            self.end(self._too_large)
        elif hangs:
            self.end("this run hangs while it is loaded or replayed, so the server has ended it")
        self._viewers = viewers
        if empty and not (self._requests or self.sockets):
            self.left_at = float("-inf")  # its session has failed, so the janitor may end it at once

    async def _watch(self) -> None:
        """Ping the process, and kill it if it stops answering or, except on Linux, exceeds its memory limit."""
        while True:
            self._pipe.send("ping")
            pinged_at, cpu_s = self.clock(), self._cpu_s()
            await asyncio.sleep(PING_S)
            # If this task wakes late, the whole server was suspended or busy, and the process could not be heard.
            tick_s = min(self.clock() - pinged_at, PING_S)
            if self._has_low_priority:  # it may be waiting for the processor, so mainly its CPU time counts
                tick_s = max(tick_s / PATIENCE, min(tick_s, self._cpu_s() - cpu_s))
            self._silent_s += tick_s
            # Until its first message the process is still starting, and a different time limit applies.
            silence_limit_s = self.settings.step_s if self._started else self.settings.answer_s
            if self._silent_s > silence_limit_s + PING_S:
                self.end(
                    f"one step of {self.subject} took more than {silence_limit_s:g} s, so the server has ended it"
                )
            # On Linux the process sets a memory limit on itself. Elsewhere its resident memory is measured here.
            if sys.platform != "linux" and self.megabytes() > self.settings.session_mb:
                self.end(self._too_large)
            # On Windows the pipe does not close by itself if the process dies while starting.
            if sys.platform == "win32" and not self._started and not self._process.is_alive():
                self._pipe.abort()  # the other end stays open in the server until the process has fetched it

    def _cpu_s(self) -> float:
        """Return the CPU time that the process has used, or 0 if it has ended."""
        try:
            times = psutil.Process(self.pid).cpu_times()
        except psutil.Error:
            return 0.0
        return float(times.user + times.system)

    def megabytes(self) -> float:
        """Return the resident memory of the process, or 0 if it has ended."""
        try:
            return float(psutil.Process(self.pid).memory_info().rss / 1e6)
        except psutil.Error:
            return 0.0

    @contextmanager
    def cpu_limit(self, most_s: float, close_code: int = Close.GOING_AWAY) -> Iterator[None]:
        """Kill the process if it uses more CPU time during the `with` block. Other visitors' load does not count."""

        async def watch() -> None:
            # The first answer to a ping ends the start of the process, which is not the request's fault.
            while not self._started:
                await asyncio.sleep(CPU_CHECK_S)
            deadline = self._cpu_s() + most_s
            while self._cpu_s() <= deadline:
                await asyncio.sleep(CPU_CHECK_S)
            fault = f"{self.subject} needs more than {most_s:g} s of CPU time, so the server has ended it"
            self.end(fault, close_code)

        watcher = asyncio.create_task(watch())
        try:
            yield
        finally:
            watcher.cancel()

    def end(self, fault: str, close_code: int = Close.GOING_AWAY) -> None:
        """Kill the process. Its viewers get `fault` as the reason, with this close code."""
        if not (self.fault or self.task.done()):
            self.fault, self._close_code = fault, close_code
            # `Close.ENDED` is intended, as when the operator or the owner has asked for it, so it is no error.
            level = logging.INFO if close_code == Close.ENDED else logging.ERROR
            log.log(level, "session process %s was killed: %s", self.pid, fault)
            self._process.kill()

    async def park(self) -> bool:
        """Have the process save its session and exit. Return False, and let it continue, if the write fails."""
        # A process that has ended already has nothing left to save.
        with suppress(Ended):
            if (await self._ask("park")).status_code != 200:
                return False
        await self.stop()
        return True

    async def stop(self) -> None:
        """Have the process save its sessions and exit, and kill it if that takes too long."""
        self._stopping = True
        self._pipe.send("stop")
        _, unfinished = await asyncio.wait([self.task], timeout=self.settings.stop_s + PATIENCE_S)
        if unfinished:
            self.end("the server could not wait for it any longer")
            await self.task

    # --- requests

    async def request(self, request: Request, *, may_queue: bool = True) -> Response:
        """Forward a request that passed the guards, and return the response. Raises Ended or Refusal.

        `may_queue`: the process has a session, in whose queue a GET request may wait.
        """
        headers = [("content-type", kind) for kind in request.headers.getlist("content-type")]
        headers += forwarded_headers(request)
        body, is_question = await request.body(), may_queue and request.method == "GET"
        receive = request.receive if is_question else None
        return await self._ask(
            "request", request.method, _address(request.scope), body, headers, question=receive
        )

    async def call(self, call: bytes) -> bytes:
        """Return what `calls.carry_out` returns in the process. Raises Ended."""
        return bytes((await self._ask("call", call)).body)

    async def _ask(self, name: str, *arguments: Any, question: Receive | None = None) -> Response:
        """Send a message and return its response. Kill the process and raise Ended if it times out or lacks memory.

        A request with `question`, which reports when its client has gone, may be waiting in the process's queue. It is
        therefore dropped instead, with a Refusal, if it times out.
        """
        if self.task.done():
            raise Ended(self.fault or ON_DISK)
        id = next(self._ids)
        answer: asyncio.Future[Response] = asyncio.get_running_loop().create_future()
        # `_take` resolves this future when the reply with the same id arrives.
        self._requests[id] = answer
        self._pipe.send(name, id, *arguments)
        self.is_busy = True
        listener = asyncio.create_task(self._report_departure(id, question))
        try:
            async with awake.timeout(self.settings.answer_s):
                response = await answer
            self.is_busy = False
            if response.status_code != NO_MEMORY:
                return response
            self.end(self._too_large)
        except TimeoutError:
            if question is not None:
                self._pipe.send("abandon", id)
                raise busy() from None
            self.end(f"this took more than {self.settings.answer_s:g} s, so the server has ended it")
            raise Ended(self.fault) from None
        finally:
            # The future holds its error, whose traceback holds this frame. That cycle would keep the request's body.
            del self._requests[id], answer
            listener.cancel()
        raise Ended(self.fault)

    async def _report_departure(self, id: int, receive: Receive | None) -> None:
        """Tell the process when the client of this request has gone."""
        if receive is not None:
            await disconnection(receive)
            self._pipe.send("abandon", id)

    async def connect(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Relay an accepted WebSocket to and from the process, until either side closes it."""
        id = next(self._ids)
        queue: Messages = asyncio.Queue()
        self.sockets[id] = queue
        # If the process has exited already, the loop below only tells the viewer why.
        if self.task.done():
            queue.put_nowait(("ended", self.fault or ON_DISK, self._close_code))
        self._pipe.send("open", id, _address(scope))
        listener = asyncio.create_task(self._listen(id, receive, queue))
        try:
            while True:
                # `message` and `close` come from the process. `ended` means that the process has exited, and `gone` that
                # the viewer has disconnected.
                kind, data, code = await queue.get()
                if kind == "message":
                    async with asyncio.timeout(self.settings.stuck_s):
                        await send(
                            {"type": "websocket.send", "text" if isinstance(data, str) else "bytes": data}
                        )
                    # Acknowledge the message, because the process pauses when too much is unacknowledged.
                    self._pipe.send("sent", id, len(data))
                elif kind == "ended":
                    await say_bye(send, str(data), code)
                elif kind == "close":
                    await send({"type": "websocket.close", "code": code, "reason": close_reason(str(data))})
                if kind in ("ended", "close", "gone"):
                    return
        # The viewer has stopped reading, or uvicorn has closed the socket because the viewer sent too much.
        except TimeoutError, RuntimeError:
            pass
        finally:
            del self.sockets[id]
            self.left_at = self.clock()
            self._pipe.send("close", id, Close.GOING_AWAY)
            listener.cancel()
            with suppress(asyncio.CancelledError):
                await listener

    async def _listen(self, id: int, receive: Receive, queue: Messages) -> None:
        """Forward the viewer's WebSocket messages to the process, and queue `gone` when the viewer disconnects."""
        while (message := await receive())["type"] == "websocket.receive":
            text = message.get("text")
            self._pipe.send("receive", id, message["bytes"] if text is None else text)
            await self._pipe.drain()  # or a busy process would make this server hold all that arrives
        queue.put_nowait(("gone", "", 0))

    def _take(self, id: int, kind: str, data: Any, status: int, headers: dict[str, str]) -> None:
        """Pass a reply of the process to the request that waits for it, or to the queue of its WebSocket."""
        if kind == "response":
            answer = self._requests.get(id)
            if answer is not None and not answer.done():
                answer.set_result(Response(data, status, headers))
        elif id in self.sockets:
            self.sockets[id].put_nowait((kind, data, status))


async def say_bye(send: Send, message: str, code: int) -> None:
    """Tell a viewer why its connection ends, and close it."""
    await send({"type": "websocket.send", "text": Bye(message=message, code=code).model_dump_json()})
    await send({"type": "websocket.close", "code": code, "reason": close_reason(message)})


def _address(scope: Scope) -> str:
    """Return the request's raw path, with its query string if it has one."""
    query = scope["query_string"].decode("latin-1")
    path = scope["raw_path"].decode("latin-1")
    return f"{path}?{query}" if query else path

"""Decides which process answers a request: that of a session, one for checking documents, or the server's own."""

from __future__ import annotations

import asyncio
import json
import logging
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from typing import TYPE_CHECKING, Any
from weakref import WeakValueDictionary

from starlette.requests import Request
from starlette.types import ASGIApp, Receive, Scope, Send

from backend.errors import Problem, Refusal
from backend.http.errors import answer
from backend.http.players.process import Ended, PlayerProcess, Response
from backend.live.messages import Bye, Close
from backend.live.sessions import unknown
from backend.live.viewer import close_reason
from backend.settings import Settings

if TYPE_CHECKING:
    from backend.http.services import State

log = logging.getLogger("ringcast")

SESSIONS = "/api/sessions"
CHECKS = (
    "/api/scenarios/check",
    "/api/unlink",
    "/api/moments",
    "/api/networks",
    "/api/mobility",
    "/api/lessons",
)
"""Path prefixes of POST requests whose documents may be heavy; all of them share a process."""
FREE = ("/api/unlink", "/api/moments")
"""Those that need not be counted."""
COUNTED = ("/why", "/origin", "/messages")
"""Questions about a run whose answers take long; so many of one address are allowed, as with POST requests."""
WITHOUT_RUN = ("", "/scenario")
"""What can be told of a session on disk without waking it."""
IDLE_S = 3.0
PATIENCE_S = 2.0
"""Beyond `Settings.stop_s`, for a process that puts its session on disk."""
MOST_FAULTS = 2
"""After so many faults, a session is not tried again for `FORGIVE_S`."""
FORGIVE_S = 600.0


class Players:
    """The application of the server, whose sessions play in other processes."""

    def __init__(self, app: ASGIApp, state: State) -> None:
        self.app, self.state = app, state
        self.live: dict[str, PlayerProcess] = {}  # by session
        self._all: set[PlayerProcess] = set()
        self._opening = 0  # sessions that will be in `live` soon
        self._free: list[PlayerProcess] = []  # they have no session
        self._next: asyncio.Task[PlayerProcess] | None = None  # one more, started before it is needed
        self._checker: PlayerProcess | None = None
        self._locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()
        self._faults: dict[str, list[tuple[float, str]]] = {}
        self._janitor: asyncio.Task[None] | None = None

    @property
    def viewers(self) -> int:
        return sum(len(process.sockets) for process in self._all)

    def viewers_by_session(self) -> dict[str, int]:
        return {id: len(process.sockets) for id, process in self.live.items()}

    # --- processes

    def start(self) -> None:
        """Begin to start processes; inside a running event loop."""
        self._next = asyncio.create_task(self._start())
        self._janitor = asyncio.create_task(self._look_after())

    async def _start(self) -> PlayerProcess:
        settings = player_settings(self.state.settings, first=not self._all)
        process = PlayerProcess(settings, self.state.host, self.state.store.server, self._forget)
        await process.start()
        self._all.add(process)
        return process

    async def _take_process(self) -> PlayerProcess:
        """A process without a session."""
        while self._free:
            process = self._free.pop()
            if process in self._all:
                return process
        taken, self._next = self._next, asyncio.create_task(self._start())
        process = await taken if taken is not None else await self._start()
        return process if process in self._all else await self._start()

    def _forget(self, process: PlayerProcess) -> None:
        """A process has ended."""
        self._all.discard(process)
        for id in [id for id, player in self.live.items() if player is process]:
            del self.live[id]
            if process.fault:
                self._faults.setdefault(id, []).append((time.monotonic(), process.fault))

    async def _look_after(self) -> None:
        """End processes whose sessions are on disk."""
        while True:
            await asyncio.sleep(1.0)
            if not self.state.store.in_charge:
                await asyncio.to_thread(self.state.store.take_over)
            now = time.monotonic()
            for process in set(self.live.values()):
                if process.idle_since is not None and now - process.idle_since > IDLE_S:
                    await self._stop(process)
            for id, faults in list(self._faults.items()):
                if now - faults[-1][0] > FORGIVE_S:
                    del self._faults[id]

    async def _stop(self, process: PlayerProcess) -> None:
        await process.stop(self.state.settings.stop_s + PATIENCE_S)

    async def delete(self, id: str, reason: str) -> None:
        """End a session for good, even if it hangs, and tell its viewers why."""
        async with self._locks.setdefault(id, asyncio.Lock()):
            if (process := self.live.get(id)) is not None:
                process.end(reason, Close.ENDED)
                await asyncio.wait([process.task])
            await self.state.sessions.saving.delete(id)

    async def close(self) -> None:
        """Have all sessions put on disk."""
        if self._janitor is not None:
            self._janitor.cancel()
        if self._next is not None:
            await asyncio.wait([self._next])
        await asyncio.gather(*(self._stop(process) for process in list(self._all)))

    # --- which process

    async def _player_of(self, id: str) -> PlayerProcess | None:
        """The process of a session, which brings it back from disk if need be; None if there is no such session."""
        async with self._locks.setdefault(id, asyncio.Lock()):
            process = self.live.get(id)
            if process is not None and not process.stopping:
                return process
            if process is not None:
                await asyncio.wait([process.task])  # what it writes is what the next one reads
            if not await asyncio.to_thread(self.state.store.has_session, id):
                return None
            faults = self._faults.get(id, [])
            if len(faults) >= MOST_FAULTS:
                message = f"{faults[-1][1]}, {len(faults)} times"
                raise Refusal(503, "session", id, "another run, or its scenario with a change", message)
            async with self._place():
                process = self.live[id] = await self._take_process()
            return process

    @asynccontextmanager
    async def _place(self) -> AsyncIterator[None]:
        """A place for one more session. If there is none, that goes on disk which nobody has watched for longest.

        Raises Refusal if all are watched.
        """
        most = self.state.settings.max_sessions
        while len(self.live) + self._opening >= most:
            alone = [process for process in self.live.values() if not process.sockets]
            if not alone:
                message = f"all {most} places on this server are taken"
                raise Refusal(503, "sessions", most, "the same in a few minutes", message, retry_s=60)
            await self._stop(min(alone, key=lambda process: process.left_at))
        self._opening += 1
        try:
            yield
        finally:
            self._opening -= 1

    async def _checker_process(self) -> PlayerProcess:
        if self._checker is None or self._checker not in self._all:
            self._checker = await self._take_process()
        return self._checker

    # --- requests

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        path = scope.get("path", "")
        if scope["type"] == "websocket" and path.startswith("/ws/"):
            await self._socket(scope, receive, send, session_in(path))
            return
        posted = scope["type"] == "http" and scope["method"] == "POST"
        try:
            if posted and path == SESSIONS:
                await self._create(scope, receive, send)
            elif posted and path.startswith(CHECKS):
                if path not in FREE:
                    self.state.rates.take(Request(scope))
                body = await Request(scope, receive).body()
                process = await self._checker_process()
                await respond(await process.request(scope, body), send)
            elif scope["type"] == "http" and path.startswith(f"{SESSIONS}/"):
                await self._ask(scope, receive, send)
            else:
                await self.app(scope, receive, send)
        except Refusal as refusal:
            await answer(refusal.status, refusal.error, refusal.retry_s)(scope, receive, send)
        except Ended as ended:
            allowed = "a smaller scenario" if posted else "the same in a moment"
            problem = Problem(
                path="scenario" if posted else "session", value="", allowed=allowed, message=str(ended)
            )
            status = 422 if posted else 503
            await answer(status, problem, None if posted else 1)(scope, receive, send)

    async def _create(self, scope: Scope, receive: Receive, send: Send) -> None:
        """A new session, in a process of its own."""
        self.state.rates.take(Request(scope))
        body = await Request(scope, receive).body()
        async with self._place():
            process = await self._take_process()
            made = await process.request(scope, body)
            if made.status == 201:
                self.live[json.loads(made.body)["id"]] = process
            else:
                self._free.append(process)
        await respond(made, send)

    async def _ask(self, scope: Scope, receive: Receive, send: Send) -> None:
        """About a session, from its process; on disk it is left alone where possible."""
        id = session_in(scope["path"].removeprefix(SESSIONS))
        rest = scope["path"].removeprefix(f"{SESSIONS}/{id}")
        if rest.endswith(COUNTED):
            self.state.rates.take(Request(scope))
        process = self.live.get(id) if rest in WITHOUT_RUN else await self._player_of(id)
        if process is None:
            await self.app(scope, receive, send)
        else:
            body = await Request(scope, receive).body()
            await respond(await process.request(scope, body), send)

    async def _socket(self, scope: Scope, receive: Receive, send: Send, id: str) -> None:
        """Accept a viewer at once: its session may take a while to come back from disk."""
        await receive()  # that it wants to connect
        await send({"type": "websocket.accept"})
        try:
            process = await self._player_of(id)
            if process is None:
                raise unknown(id)
        except Refusal as refusal:
            code = Close.FULL if refusal.retry_s else Close.ENDED
            if refusal.status == 404:
                code = Close.UNKNOWN_SESSION
            await refuse(str(refusal), code, self.state.settings.hello_s, receive, send)
        else:
            await process.connect(scope, receive, send)


def session_in(path: str) -> str:
    """The session that `/ws/ID` or `/ID/report` is about. A run that is compared with its own is `ID.1`."""
    return path.strip("/").removeprefix("ws/").partition("/")[0].partition(".")[0]


def player_settings(settings: Settings, first: bool) -> Settings:
    """Settings of a process that plays. How often somebody may ask is counted by the server.

    `first`: it prepares the first example, if that is wanted.
    """
    changes: dict[str, Any] = {"processes": False, "create_rate": 1e9, "create_burst": 10**9}
    return settings.model_copy(update=changes | {"compile_ahead": first and settings.compile_ahead})


async def refuse(message: str, code: int, hello_s: float, receive: Receive, send: Send) -> None:
    """Answer the hello of a viewer with a bye."""
    with suppress(TimeoutError):
        async with asyncio.timeout(hello_s):
            await receive()
    await send({"type": "websocket.send", "text": Bye(message=message, code=code).model_dump_json()})
    await send({"type": "websocket.close", "code": code, "reason": close_reason(message)})


async def respond(response: Response, send: Send) -> None:
    """Pass an answer on."""
    headers = [(name.encode("latin-1"), value.encode("latin-1")) for name, value in response.headers.items()]
    await send({"type": "http.response.start", "status": response.status, "headers": headers})
    await send({"type": "http.response.body", "body": response.body})

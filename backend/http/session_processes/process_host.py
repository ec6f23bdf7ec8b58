"""Hosts each session in its own session process, and forwards requests to those processes."""

import asyncio
import json
import time
from collections.abc import AsyncIterator, Callable
from contextlib import ExitStack, asynccontextmanager, closing, suppress

from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Receive, Scope, Send

from backend.errors import Problem, Refusal
from backend.http.departure import while_wanted
from backend.http.errors import answer
from backend.http.route_policy import Where
from backend.http.session_processes.process import Ended, SessionProcess, say_bye
from backend.http.session_processes.workers import Workers
from backend.live.hosting.session_copies import is_copy
from backend.live.hosting.session_host import SessionHost, unknown
from backend.live.wire.connection import Close
from backend.settings import Settings
from backend.storage.store import Store
from backend.system.platforms import cores
from backend.system.work import OverLimit

MOST_FAULTS = 2
"""After its process has failed this often, a session is not loaded again for `FORGIVE_S`."""
FORGIVE_S = 600.0
COPY_TURN_S = 3.0
"""A copy that takes longer to open no longer delays the copies behind it."""


class ProcessHost(SessionHost[SessionProcess]):
    """The session host that manages session processes.

    `app` answers for the sessions that no process has. `host` is the address at which the server listens.
    """

    def __init__(
        self,
        settings: Settings,
        store: Store,
        app: ASGIApp,
        host: str,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        super().__init__(settings, store, clock)
        self.app, self.host = app, host
        self._all: set[SessionProcess] = set()
        self._free: list[SessionProcess] = []  # they have no session
        self._opening_copies = asyncio.Semaphore(cores())
        self.workers = Workers(settings, self._take_process)
        # By session id: the time and the reason of each recent failure of its process.
        self._faults: dict[str, list[tuple[float, str]]] = {}

    def viewers_by_session(self) -> dict[str, int]:
        return {id: process.viewers for id, process in self.live.items()}

    def left_at(self, live: SessionProcess) -> float | None:
        """Return when the process last had a viewer or a request, or None while it has an open WebSocket."""
        return None if live.sockets else live.left_at

    async def wake(self, id: str) -> SessionProcess:
        """Assign a process to a stored session. Raises Refusal if it is unknown or keeps failing, or if no slot is free."""
        if not await asyncio.to_thread(self.store.has_session, id):
            raise unknown(id)
        if len(faults := self._faults.get(id, [])) >= MOST_FAULTS:
            # The message gives the reason of the latest failure.
            message = f"{faults[-1][1]}, {len(faults)} times"
            raise Refusal(503, "session", id, "another run, or its scenario with a change", message)
        # Reserve one of the server's limited session slots.
        async with self._slot(is_copy(id), returning=True) as process:
            return self._admit(id, process)

    def _admit(self, id: str, process: SessionProcess) -> SessionProcess:
        """Register the process as the host of this session, and restart its idle timer."""
        self.hold(id, process)
        process.left_at = self.clock()
        return process

    async def park_live(self, id: str, live: SessionProcess) -> None:
        """Have the process save its session to disk and exit. If the write fails, keep the process running."""
        if not await live.park():
            self._admit(id, live)

    async def end_live(self, live: SessionProcess, reason: str) -> None:
        """Kill the session's process without saving, tell its viewers the reason, and wait until it has exited."""
        live.end(reason, Close.ENDED)
        await asyncio.wait([live.task])

    async def save_changes(self, now: float) -> None:
        """Register this server in the database if that is still pending, forget old failures, and end idle workers.

        The processes write their sessions themselves, once the database knows their server.
        """
        if not self.store.in_charge:
            await asyncio.to_thread(self.store.take_over)
        self._faults = {id: faults for id, faults in self._faults.items() if now - faults[-1][0] <= FORGIVE_S}
        self.workers.end_idle(now)

    async def park_all(self) -> None:
        """Wait until the spare process has started, and then have every process save its session and exit."""
        await asyncio.wait([self._next])
        await asyncio.gather(*(process.stop() for process in list(self._all)))

    # --- processes

    def start(self, prune: bool = True) -> None:
        """Start the housekeeping task and a spare session process."""
        super().start(prune)
        self._next = asyncio.create_task(self._start())  # always one more, started before it is needed

    async def _start(self) -> SessionProcess:
        """Start and return a session process that has no session yet.

        Only the first process caches the default example. This host, not the process, decides when to unload a session.
        """
        caches_example = self.settings.compile_ahead and not self._all
        setting_overrides = {"processes": False, "compile_ahead": caches_example, "park_s": float("inf")}
        process = SessionProcess(self.settings.model_copy(update=setting_overrides), self.clock)
        await process.start(self.host, self.store.server)
        self._all.add(process)
        process.task.add_done_callback(lambda _: self._forget(process))
        return process

    async def _take_process(self) -> SessionProcess:
        """Return a process without a session: a free process, or else the spare process, which is then replaced."""
        self.check_open()
        # A process that is missing from `_all` has exited while it was waiting, and cannot be used.
        while self._free:
            if (process := self._free.pop()) in self._all:
                return process
        spare, self._next = self._next, asyncio.create_task(self._start())
        process = await spare
        return process if process in self._all else await self._start()

    @asynccontextmanager
    async def _slot(self, copy: bool, *, returning: bool = False) -> AsyncIterator[SessionProcess]:
        """Reserve a session slot, and yield a process for it. Raises Refusal.

        A copy leaves the spare process to other sessions. Only a few copies open at a time, so that another session never
        waits behind a whole class for the fork server or the database.
        """
        async with self.reserve_slot(copy, returning=returning):
            if not copy:
                yield await self._take_process()
                return
            await self._opening_copies.acquire()
            turn = ExitStack()  # releases only once
            turn.callback(self._opening_copies.release)
            turn.callback(asyncio.get_running_loop().call_later(COPY_TURN_S, turn.close).cancel)
            with closing(turn):
                self.check_open()
                process = await self._start()
                process.lower_priority()
                yield process

    def _forget(self, process: SessionProcess) -> None:
        """Remove a process that has ended from the tables, and count its failure, if any, against its session."""
        self._all.discard(process)
        for id in [id for id, assigned in self.live.items() if assigned is process]:
            del self.live[id]
            if process.fault:
                self._faults.setdefault(id, []).append((self.clock(), process.fault))

    # --- requests

    async def forward(self, where: Where, id: str, scope: Scope, receive: Receive, send: Send) -> None:
        """Forward a request or WebSocket to the process that its route declares (`where`). Raises Refusal.

        `id` is the session id in the path, or empty. If the process ends before it answers, the response is 503 for a
        session, which can be loaded again, and otherwise 422, because the submitted scenario is the likely cause.
        """
        if scope["type"] == "websocket":
            await self._socket(id, scope, receive, send)
            return
        # A response is an ASGI application. Unless a process answers, the server's own application handles the request.
        request, response = Request(scope, receive), self.app
        try:
            if where in (Where.NEW_SESSION, Where.NEW_COPY):
                response = await self._create(request, where is Where.NEW_COPY)
            # An id with a dot names one of the compared runs of a session, which are not stored on disk.
            elif where is Where.WORKER or (
                where is Where.SESSION_OR_DISK and "." not in id and id not in self.live
            ):
                response = await self.workers.request(request)
            elif (process := await self._process_for(where, id)) is not None:
                response = await process.request(request)
        except OverLimit as error:
            response = answer(422, Problem(**error.as_dict()))
        except Ended as ended:
            path, allowed = (
                ("session", "another attempt in a moment") if id else ("scenario", "a smaller scenario")
            )
            problem = Problem(path=path, value="", allowed=allowed, message=str(ended))
            response = answer(503, problem, 1) if id else answer(422, problem)
        await response(scope, receive, send)

    async def _process_for(self, where: Where, id: str) -> SessionProcess | None:
        """Return the process of a session, waking the session if the route requires that.

        Return None if the session is unknown. The route then runs here, and reports any error.
        """
        if where is Where.SESSION_OR_DISK and id in self.live:
            return self.live[id]
        try:
            process = await self.visit(id)
        except Refusal as refusal:
            if refusal.status != 404:
                raise
            return None
        process.left_at = self.clock()
        return process

    async def _create(self, request: Request, copy: bool) -> Response:
        """Reserve a session slot and forward a request for a new session to a free process, which then hosts it."""
        await request.body()  # a slow sender must not hold a session slot
        async with self._slot(copy) as process:
            try:
                async with while_wanted():
                    response = await process.request(request)
            except Refusal:
                process.end("nobody waits for this session", Close.ENDED)
                raise
            if response.status_code == 201:
                self._admit(json.loads(bytes(response.body))["id"], process)
            elif copy:  # its priority cannot be raised again for another session
                await process.stop()
            else:
                self._free.append(process)
        return response

    async def _socket(self, id: str, scope: Scope, receive: Receive, send: Send) -> None:
        """Connect a WebSocket to its session's process. Accept it first, as loading the session may take a while."""
        await receive()  # the `websocket.connect` event
        await send({"type": "websocket.accept"})
        try:
            process = await self.visit(id)
        except Refusal as refusal:
            code = Close.FULL if refusal.retry_s else Close.ENDED
            # Wait for the client's hello before refusing, in the same order as the WebSocket route does.
            with suppress(TimeoutError):
                await asyncio.wait_for(receive(), self.settings.hello_s)
            await say_bye(send, str(refusal), Close.UNKNOWN_SESSION if refusal.status == 404 else code)
        else:
            await process.connect(scope, receive, send)

"""Runs the work of visitors who have no session for it, such as uploads and checks, in worker processes.

A worker has one request at a time, so ending it at a limit harms no other request. Workers are reused, because their
caches make the next request faster, unless they have grown.

The cost of a request is not known in advance. So a request that finds all places taken is tried in one of a few further
places, with little CPU time. If that time is too short, it begins again when an ordinary place is free.
"""

import pickle
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, suppress
from math import inf
from typing import Any, NamedTuple, TypeVar

from starlette.requests import Request
from starlette.responses import Response

from backend.errors import Refusal
from backend.http.departure import CLIENT, while_wanted
from backend.http.session_processes import calls
from backend.http.session_processes.process import Ended, SessionProcess
from backend.http.turns import RETRY_S, Places
from backend.live.wire.connection import Close
from backend.settings import Settings
from backend.system.work import OverLimit, Work

T = TypeVar("T")

KEPT_SHARE = 0.1
"""A worker is ended after a request if it has grown by more than this share of its memory limit."""
IDLE_S = 60.0
"""All workers but one are ended after this time without a request."""
QUICK_S = 1.0
"""The CPU time for a request that passes the queue."""
GRACE_S = 0.25
"""A worker goes on for this long after its client has gone, because finishing may cost less than a new worker."""


class _Idle(NamedTuple):
    process: SessionProcess
    first_mb: float
    since: float


class Workers(Work):
    """The worker processes of a server. `new_process` returns a process that has no session."""

    def __init__(self, settings: Settings, new_process: Callable[[], Awaitable[SessionProcess]]) -> None:
        self.settings, self._new_process = settings, new_process
        self._idle: list[_Idle] = []
        self._places = Places(settings.answer_s)
        self._quick = Places(settings.answer_s, per_visitor=1, per_address=2, in_all=3)
        self._downloads = Places(settings.answer_s)  # apart, because their clients decide how long they take

    async def request(self, request: Request) -> Response:
        """Return a worker's response to an HTTP request. Raises OverLimit or Refusal."""
        await request.body()  # a slow sender must not hold a worker
        return await self._run(lambda process: process.request(request, may_queue=False))

    async def call(self, function: Callable[..., T], *arguments: Any, most_s: float = inf) -> T:
        result: T = _result(await self._run(_calling(function, *arguments), most_s))
        return result

    @asynccontextmanager
    async def stream(
        self, function: Callable[..., Iterator[bytes]], *arguments: Any
    ) -> AsyncIterator[AsyncIterator[bytes]]:
        async with self._worker(self._downloads) as process:

            async def call(*call: Any) -> Any:
                with process.cpu_limit(self.settings.work_s):
                    return _result(await _calling(*call)(process))

            async with while_wanted(GRACE_S):
                await call(calls.begin_download, function, *arguments)

            # From here on, the response itself stops when the client goes.
            async def each() -> AsyncIterator[bytes]:
                while (part := await call(calls.continue_download)) is not None:
                    yield part

            yield each()

    async def _run(self, work: Callable[[SessionProcess], Awaitable[T]], most_s: float = inf) -> T:
        """Return the result of work in a worker, which is ended if the client goes. Raises OverLimit or Refusal."""

        async def attempt(places: Places, cpu_s: float, close_code: int) -> T:
            async with self._worker(places) as process, while_wanted(GRACE_S):
                with process.cpu_limit(cpu_s, close_code):
                    return await work(process)

        most_s = min(most_s, self.settings.work_s)
        if self._places.are_taken() and CLIENT.get() is not None:
            with suppress(OverLimit):
                return await attempt(self._quick, min(most_s, QUICK_S), Close.ENDED)
        return await attempt(self._places, most_s, Close.GOING_AWAY)

    @asynccontextmanager
    async def _worker(self, places: Places) -> AsyncIterator[SessionProcess]:
        """Wait for the visitor's turn, and yield a worker. Raises Refusal, or OverLimit if the worker is ended."""
        async with places.place():
            process, first_mb = await self._take()
            try:
                yield process
            except Ended as ended:
                if not process.fault:
                    message, allowed = "the server is stopping", "another attempt in a few seconds"
                    raise Refusal(503, "server", None, allowed, message, RETRY_S) from None
                raise OverLimit(str(ended)) from None
            finally:
                if process.is_busy or process.megabytes() - first_mb > KEPT_SHARE * self.settings.session_mb:
                    _dismiss(process)
                else:
                    self._idle.append(_Idle(process, first_mb, process.clock()))

    async def _take(self) -> tuple[SessionProcess, float]:
        """Return the worker that was used last, or a new worker, and the megabytes with which it began."""
        while self._idle:
            process, first_mb, _ = self._idle.pop()
            if not (process.fault or process.task.done()):
                return process, first_mb
        process = await self._new_process()
        process.subject = "this request"
        return process, process.megabytes()

    def end_idle(self, now: float) -> None:
        """End the workers that have not been needed for a while, except for the last."""
        while len(self._idle) > 1 and now - self._idle[0].since > IDLE_S:
            _dismiss(self._idle.pop(0).process)


def _calling(function: Callable[..., Any], *arguments: Any) -> Callable[[SessionProcess], Awaitable[bytes]]:
    """Return the work that calls a function in a process, and gives its pickled outcome."""
    return lambda process: process.call(pickle.dumps((function, arguments)))


def _dismiss(process: SessionProcess) -> None:
    process.end("the worker is no longer needed", Close.ENDED)


def _result(outcome: bytes) -> Any:
    """Return the result in an outcome of `calls.carry_out`, or raise its error."""
    result, error = pickle.loads(outcome)  # noqa: S301 - from this server's own process
    if error is None:
        return result
    try:
        raise error
    finally:
        del error  # a reference cycle would keep the request's body in memory

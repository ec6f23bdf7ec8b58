"""Lets each route declare which process handles it and what it costs in rate limits, and enforces both."""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import AsyncExitStack
from enum import Enum
from functools import partial
from typing import Any, TypeAlias, TypeVar

from fastapi import APIRouter, Depends
from starlette.routing import BaseRoute, Match
from starlette.types import ASGIApp, Receive, Scope, Send

from backend.errors import ErrorBody, Refusal
from backend.http.asking import asking
from backend.http.departure import CLIENT
from backend.http.errors import answer, refusals
from backend.http.held_bodies import HeldBodies
from backend.http.large_answers import LargeAnswers
from backend.http.rate_limits import BROWSER, Rates, networks_of
from backend.http.turns import Turns
from backend.live.hosting.slots import VISITOR, Visitor
from backend.settings import Settings


class Where(Enum):
    """The process that handles a route, if sessions run in session processes."""

    SERVER = "the server's own, which leaves all work that grows with the input to `State.work`"
    WORKER = "a worker, which has only this request, and limits of time and memory"
    NEW_SESSION = "a new one, which keeps the session that it makes"
    NEW_COPY = "a new one with the lowest priority, which keeps the copy that it makes"
    SESSION = "that of the session `{id}`, which is woken for it"
    SESSION_OR_DISK = "that of the session `{id}`; a worker while its run is on disk"


class Cost(Enum):
    """What a request takes from the rate limit of its browser or address."""

    FREE = "nothing"
    COUNTED = "one, even if the request is wrong"
    UNLESS_CACHED = "one unless the answer is cached or cheap; the route takes it, in `Where.SERVER`"


_OF_SESSION = Where.SESSION, Where.SESSION_OR_DISK
METHOD_REFUSALS = {"POST": (400, 403, 413), "DELETE": (403,)}
"""The statuses with which the guard and the body parser may answer before any route runs."""

F = TypeVar("F", bound=Callable[..., Any])
Forward: TypeAlias = Callable[[Where, str, Scope, Receive, Send], Awaitable[None]]
"""Forwards a request to another process. The string is the `{id}` of the path, or empty."""


class Router:
    """A wrapper around `APIRouter` that requires every route to declare its `Where` and its `Cost`."""

    def __init__(self, **options: Any) -> None:
        invalid = {"model": ErrorBody, "description": "The request contains an invalid value."}
        other = {"model": ErrorBody, "description": "Any other error, such as too many open connections."}
        self.api = APIRouter(responses={422: invalid, **refusals(421), "default": other}, **options)
        self.declared: list[tuple[BaseRoute, Where, Cost]] = []
        self.get, self.post = partial(self.route, ["GET"]), partial(self.route, ["POST"])
        self.delete, self.websocket = partial(self.route, ["DELETE"]), partial(self.route, None)

    def route(
        self, methods: list[str] | None, path: str, where: Where, cost: Cost, **options: Any
    ) -> Callable[[F], F]:
        """Return a decorator that adds a route, or a WebSocket route if `methods` is None. `options` are FastAPI's.

        `where` is the process that handles the route, and `cost` is what a request takes from the rate limit.
        """
        if methods is not None:
            # Document in OpenAPI the errors that middleware can return for these methods, and 429 for a rate-limited route.
            error_statuses = [code for method in methods for code in METHOD_REFUSALS.get(method, ())]
            error_statuses += [] if cost is Cost.FREE else [429]
            options["responses"] = refusals(*error_statuses) | options.get("responses", {})
        if methods == ["GET"] and where in _OF_SESSION:
            options["dependencies"] = [Depends(asking), *options.get("dependencies", ())]

        def add(endpoint: F) -> F:
            """Register the endpoint with FastAPI, and record its process and its rate limit cost."""
            if methods is None:
                self.api.add_api_websocket_route(path, endpoint, **options)
            else:
                self.api.add_api_route(path, endpoint, methods=methods, **options)
            self.declared.append((self.api.routes[-1], where, cost))
            return endpoint

        return add


class Dispatcher:
    """ASGI middleware that applies a route's rate limit, and calls `app`, or `forward` for another process."""

    def __init__(
        self,
        app: ASGIApp,
        routers: Sequence[Router],
        rates: Rates,
        forward: Forward | None,
        settings: Settings,
    ) -> None:
        self.app, self.rates, self.forward = app, rates, forward
        self.turns = Turns(rates.burst)
        self.bodies = HeldBodies(settings.max_body, settings.stuck_s)
        self.large_answers = LargeAnswers(settings.stuck_s)
        self.declared = [declared for router in routers for declared in router.declared]

    def _find(self, scope: Scope) -> tuple[Where, Cost, str]:
        """Return the process that handles the request's route, the route's rate limit cost, and the `{id}` in its path.

        A request that matches no route is handled by the server itself, and is not counted.
        """
        for route, where, cost in self.declared:
            match, route_scope = route.matches(scope)
            if match is Match.FULL:
                return where, cost, route_scope["path_params"].get("id", "")
        return Where.SERVER, Cost.FREE, ""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Apply the route's rate limit and the browser's concurrency limit, then handle the request here or forward it."""
        where, cost, id = self._find(scope)
        # Record the client's address and browser id in a context variable, for the code that assigns session slots.
        VISITOR.set(Visitor(networks_of(scope)[0], scope.get(BROWSER)))
        CLIENT.set(receive if scope["type"] == "http" else None)
        if self.forward is not None and scope["type"] == "http":
            send = self.large_answers.limited(send)
        try:
            async with AsyncExitStack() as exit_stack:
                if cost is Cost.COUNTED:
                    self.rates.take(scope)
                # First, because a slow sender must not hold a turn, and watching the client would discard the body.
                if scope["type"] == "http":
                    receive = await exit_stack.enter_async_context(self.bodies.read(receive))
                # A question waits in its session's queue. With a turn, it would delay an owner at the same address.
                is_question = where in _OF_SESSION and scope.get("method") == "GET"
                if cost is Cost.COUNTED and scope.get(BROWSER) is not None and not is_question:
                    await exit_stack.enter_async_context(self.turns.turn(scope))
                if self.forward is None or where is Where.SERVER:
                    await self.app(scope, receive, send)
                else:
                    await self.forward(where, id, scope, receive, send)
        except Refusal as refusal:
            await answer(refusal.status, refusal.error, refusal.retry_s)(scope, receive, send)

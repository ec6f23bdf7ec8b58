"""Assembles the ASGI application from its routes, error handlers and middleware, and starts and stops its services."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from fastapi import FastAPI
from starlette.types import ASGIApp

from backend.http import errors
from backend.http.browser_cookies import BrowserCookies
from backend.http.escaped_links import EscapedLinks
from backend.http.guard import WASM, Guard, policy
from backend.http.precompile import Precompiler
from backend.http.rate_limits import Rates
from backend.http.route_policy import Dispatcher, Router
from backend.http.routes import catalogue, lessons, links, operator, page, sessions, socket, source, sweeps
from backend.http.services import State
from backend.http.sweep_key import GUESS_BURST, GUESS_RATE
from backend.jobs.jobs import Jobs
from backend.live.hosting.in_process_host import Sessions
from backend.settings import Settings
from backend.storage.store import Store
from engine import ENGINE_VERSION

ABOUT = (
    "See, break and measure publish/subscribe protocols for wireless ad-hoc networks. "
    "docs/wire.md describes the WebSocket API."
)
ROUTERS = [
    routes.router for routes in (catalogue, sessions, source, lessons, links, socket, sweeps, operator, page)
]


def state_of(app: ASGIApp) -> State:
    """Return the state of an application that `create_app` made."""
    assert isinstance(app, Guard)
    return app.state


def create_app(
    settings: Settings | None = None,
    *,
    host: str = "127.0.0.1",
    plays_for: str | None = None,
    more_routes: Callable[[State], Router] | None = None,
) -> ASGIApp:
    """Create the server as an ASGI application. `host` is the address at which it listens.

    `plays_for` is None in the main server. In a session process (a child process that simulates one session), it is the id
    of the main server. Such an application leaves sweeps, cookies and rate limits to the main server.
    `more_routes` makes routes that only this application has.
    Raises: ScenarioError when the data folder cannot be used.
    """
    settings = settings or Settings.from_env()
    store = Store(settings.data, server=plays_for)
    local_sessions = Sessions(settings, store)
    rates = Rates(settings.create_rate, settings.create_burst, settings.address_browsers)
    guesses = Rates(GUESS_RATE, GUESS_BURST, settings.address_browsers, "wrong keys")
    # The local sessions are also the session host, unless session processes take that role below.
    state = State(
        settings, store, local_sessions, local_sessions, rates, guesses, Jobs(settings, store), host
    )
    if plays_for is None:
        local_sessions.prepared.clear()

    @asynccontextmanager
    async def life(app: FastAPI) -> AsyncIterator[None]:
        """Start the session host, the sweeps and the precompiler with the application, and stop them at shutdown."""
        state.session_host.start(prune=plays_for is None)
        precompiler = Precompiler()
        if plays_for is None:
            await state.jobs.start()
            if settings.compile_ahead:
                precompiler.start()
        yield
        await asyncio.gather(state.close(), precompiler.close())
        await asyncio.to_thread(store.close)

    app = FastAPI(
        title="Ringcast",
        version=ENGINE_VERSION,
        description=ABOUT,
        openapi_url="/api/openapi.json",
        servers=[{"url": settings.root_path}] if settings.root_path else None,
        docs_url=None,  # both would load scripts from elsewhere
        redoc_url=None,
        lifespan=life,
    )
    app.state.ringcast = state
    errors.install(app)
    routers = [more_routes(state), *ROUTERS] if more_routes else ROUTERS
    for router in routers:  # `include_router` would build each route again, in the process of every session
        app.router.routes.extend(router.api.routes)
    forward = None
    if settings.processes:
        from backend.http.session_processes.process_host import ProcessHost  # not importable in a browser

        state.session_host = process_host = ProcessHost(settings, store, app, host)
        state.work = state.jobs.work = process_host.workers
        forward = process_host.forward
    # A request passes the guard, then (in the main server only) the repair of escaped links, the cookies and the
    # dispatcher, and then reaches its route.
    dispatched: ASGIApp = app
    if not plays_for:
        dispatched = EscapedLinks(
            BrowserCookies(Dispatcher(app, routers, rates, forward, settings), settings), settings
        )
    return Guard(dispatched, state, policy(settings.dist / "index.html", WASM))

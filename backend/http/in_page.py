"""Creates the server that runs inside the browser, for the standalone HTML file. See frontend/src/pageServer."""

import time
from collections.abc import Callable
from pathlib import Path

from starlette.types import ASGIApp, Receive, Scope, Send

from backend.http.app import create_app, state_of
from backend.http.inside import MessageServer, Reply
from backend.http.route_policy import Router
from backend.http.services import State
from backend.settings import Settings
from engine.core.pause_points import checking

FOLDER = Path("/data")
"""The data folder. It is in the browser's memory, so its contents are lost when the tab is closed."""

PREPARED = Path(__file__).parent / "prepared.bin"
"""The introduction's examples at the moments where they begin; made by tools/pack_page.py."""

REPORT_S = 0.5
"""The shortest time between two reports of progress."""


def server(
    reply: Reply, workbench: bool = False, progress: Callable[[], object] = lambda: None
) -> MessageServer:
    """Return a server for one visitor. It has no sweeps, because a browser has no Spark.

    `workbench`: it runs code that it is sent. Only for the sandbox, which has neither the web UI's origin nor a network.
    Such a server calls `progress` while it simulates, because the web UI stops a sandbox that shows no progress.
    """
    settings = Settings.from_env(
        {},
        data=FOLDER,
        max_sweeps=0,
        max_nodes=5_000,
        max_sessions=8,
        snapshots_mb=16.0,
        prepared_mb=0.0,  # nobody else opens a link here, and the web UI asks for one every few seconds
        create_rate=1000.0,
        show_plugins=True,  # they are the visitor's own
    )
    app = create_app(settings, more_routes=_workbench if workbench else None)
    if PREPARED.exists():
        state_of(app).sessions.prepared.load(PREPARED)
    return MessageServer(_reporting(app, progress) if workbench else app, reply)


def _reporting(app: ASGIApp, progress: Callable[[], object]) -> ASGIApp:
    """Return the application, with runs that call `progress` between their slices. A rule that hangs reaches no slice."""
    due = 0.0

    def report() -> None:
        nonlocal due
        if (now := time.monotonic()) >= due:
            due = now + REPORT_S
            progress()

    async def reporting_app(scope: Scope, receive: Receive, send: Send) -> None:
        with checking(report):
            await app(scope, receive, send)

    return reporting_app


def _workbench(state: State) -> Router:
    """Return the routes that load and check edited code."""
    from backend.http.routes.workbench import router_for  # other pages start sooner without it

    return router_for(state.sessions)

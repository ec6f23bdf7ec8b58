"""Identifies the sender of a request about sweeps, by a random cookie that is set when it starts its first sweep.

A page whose cookies are denied sends an id of its own in a header, which lasts until the page is closed.
"""

import secrets
from dataclasses import replace
from hashlib import sha256
from typing import Annotated

from fastapi import Cookie, Depends, Header, Request, Response
from starlette.requests import HTTPConnection

from backend.http.addresses import is_loopback
from backend.http.rate_limits import BROWSER, networks_of
from backend.http.services import Server
from backend.http.this_machine import is_from_this_machine
from backend.jobs.owners import Caller

COOKIE = "ringcast-visitor"
MAX_AGE_S = 365 * 24 * 3600


async def _caller(
    server: Server,
    connection: HTTPConnection,
    cookie: Annotated[
        str | None, Cookie(alias=COOKIE, max_length=64, description="set when the first sweep is started")
    ] = None,
    header: Annotated[
        str | None,
        Header(alias=COOKIE, pattern=r"^[0-9a-f]{32}$", description="a random id, used without the cookie"),
    ] = None,
) -> Caller:
    """Return the sender of the request, whose id comes from the cookie or else from the header."""
    client = connection.scope.get(BROWSER) or networks_of(connection.scope)[0]
    is_at_machine = is_from_this_machine(connection, server.settings)
    return Caller(
        id=cookie or header,
        client=sha256(client.encode()).hexdigest()[:16],
        is_at_machine=is_at_machine,
        is_only_user=is_at_machine and is_loopback(server.host),
    )


Sender = Annotated[Caller, Depends(_caller)]


def with_id(caller: Caller, request: Request, response: Response) -> Caller:
    """Return the caller with an id, which is new if necessary. If the request has no id cookie, set it on the response."""
    id = caller.id or secrets.token_urlsafe(24)
    if not request.cookies.get(COOKIE):
        secure = request.url.scheme == "https"
        path = request.app.state.ringcast.settings.public_path("/api/sweeps")
        response.set_cookie(
            COOKIE, id, max_age=MAX_AGE_S, path=path, secure=secure, httponly=True, samesite="strict"
        )
    return replace(caller, id=id)

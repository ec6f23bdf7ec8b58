"""Identifies the browser that owns a sweep, by a random cookie that is set when it starts its first sweep.

Other browsers may look at a sweep, but only the one that started it may cancel or delete it. A page whose cookies
are denied sends an id of its own in a header, which lasts until the page is closed.
"""

import secrets
from typing import Annotated

from fastapi import Cookie, Depends, Header, Request, Response

COOKIE = "ringcast-visitor"
MAX_AGE_S = 365 * 24 * 3600


async def _visitor(
    cookie: Annotated[
        str | None, Cookie(alias=COOKIE, max_length=64, description="set when the first sweep is started")
    ] = None,
    header: Annotated[
        str | None,
        Header(alias=COOKIE, pattern=r"^[0-9a-f]{32}$", description="a random id, used without the cookie"),
    ] = None,
) -> str | None:
    """Return the browser's id from the cookie or else the header, or None if it has neither."""
    return cookie or header


Visitor = Annotated[str | None, Depends(_visitor)]


def ensure_id(visitor: str | None, request: Request, response: Response) -> str:
    """Return the browser's id, creating one if necessary. If the request has no id cookie, set it on the response."""
    id = visitor or secrets.token_urlsafe(24)
    if not request.cookies.get(COOKIE):
        secure = request.url.scheme == "https"
        path = request.app.state.ringcast.settings.public_path("/api/sweeps")
        response.set_cookie(
            COOKIE, id, max_age=MAX_AGE_S, path=path, secure=secure, httponly=True, samesite="strict"
        )
    return id

"""Tells the queue of questions who has sent a request about a session, and when nobody waits for the answer any more."""

import asyncio
import sys
from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import Header, Request

from backend.http.departure import disconnection
from backend.http.services import Server
from backend.live.hosting.slots import NOBODY, VISITOR
from backend.live.questions.question_queue import ASKER, FINISH, Asker, busy
from backend.system import awake

TOKEN, FORWARDED_VISITOR = "ringcast-token", "ringcast-visitor"


def forwarded_headers(request: Request) -> list[tuple[str, str]]:
    """Return the headers from which a session process learns who has sent this request."""
    return [(TOKEN, request.headers.get(TOKEN, "")), (FORWARDED_VISITOR, ascii(VISITOR.get()))]


async def asking(
    server: Server,
    request: Request,
    ringcast_token: Annotated[
        str, Header(description="the session's token, with which the request goes before those of watchers")
    ] = "",
) -> AsyncIterator[None]:
    """Set `ASKER` for a route. `Router` adds this dependency to every route that reads a session."""
    # Only a session process has no visitor, and it gets no headers but those that its server has chosen.
    visitor = request.headers.get(FORWARDED_VISITOR) if VISITOR.get() is NOBODY else VISITOR.get()
    # A server in a browser has only one user, and no threads that could pause.
    asker = Asker(ringcast_token, visitor, server.settings.answer_s, is_owner=sys.platform == "emscripten")
    gone = asyncio.create_task(disconnection(request.receive))
    late = asyncio.create_task(awake.sleep(FINISH * asker.answer_s))
    asker.ends |= {gone: busy, late: asker.late}
    ASKER.set(asker)
    try:
        yield
    finally:
        gone.cancel()
        late.cancel()
        asker.ends.clear()  # `asker.late` forms a cycle, which would keep the session in memory

"""Checks the sweep key: if the operator has set a key, only requests with that key may start work on the cluster."""

import secrets
from hashlib import sha256
from typing import Annotated, Any

from fastapi import Depends, Header, Request

from backend.errors import ErrorBody, Refusal
from backend.http.services import Server

HEADER = "ringcast-sweep-key"
GUESS_RATE, GUESS_BURST = 0.1, 10
"""The rate limit for wrong keys from one browser: tries per second, and the burst."""
ABOUT = "the key for sweeps, if the server has one"
REFUSED: dict[int | str, dict[str, Any]] = {
    403: {
        "model": ErrorBody,
        "description": f"The header `{HEADER}` is missing or wrong, or the sweep belongs to another user. After "
        "many wrong keys the answer is 429.",
    }
}
"""The OpenAPI `responses` entry for a route that reads the key."""


def _refusal(message: str) -> Refusal:
    """Return the 403 error for a missing or wrong sweep key."""
    allowed = f"the key from the operator of this server, in the header {HEADER}"
    return Refusal(403, HEADER, "", allowed, message)


async def _may_sweep(
    server: Server, request: Request, given: Annotated[str, Header(alias=HEADER, description=ABOUT)] = ""
) -> bool:
    """Whether the request may start sweeps: the server needs no key, or the request's header has the right key.

    Raises Refusal for a wrong key (403), and for any key after too many wrong guesses (429).
    """
    key = server.settings.sweep_key
    if not key:
        return True
    if not given:
        return False
    server.guesses.check(request.scope)  # before comparing, or the answer would still tell a right guess
    if secrets.compare_digest(sha256(given.encode()).digest(), sha256(key.encode()).digest()):
        return True
    server.guesses.take(request.scope)
    raise _refusal("this is not the key for sweeps on this server")


MaySweep = Annotated[bool, Depends(_may_sweep)]


async def _require(may_sweep: MaySweep) -> None:
    """Raise Refusal (403) unless the request may use the cluster."""
    if not may_sweep:
        raise _refusal("this server requires a key to run sweeps")


NEEDS_KEY = [Depends(_require)]
"""The dependencies of a route that starts work on the cluster."""

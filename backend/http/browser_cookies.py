"""Issues and verifies the signed id cookie by which rate limits tell browsers apart.

The cookie is set when a browser loads an HTML page. An address gets a limited number of ids, so dropping or inventing
cookies gains little. It is not the cookie that owns sweeps (`browser_id.py`), which a client may choose itself.
"""

import hmac
import logging
import os
import secrets
import time
from functools import cached_property

from starlette.datastructures import MutableHeaders
from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from backend.http.browser_id import MAX_AGE_S
from backend.http.guard import is_embedded
from backend.http.rate_limits import BROWSER, Limit, take_all
from backend.settings import Settings

log = logging.getLogger("ringcast")

COOKIE = "ringcast-browser"
SECRET_FILE = "cookie.key"
SECRET_BYTES = 32
REFILL_S = 3_600.0
"""An address that was given all its ids may have as many again after this time."""


class BrowserCookies:
    """ASGI middleware that puts the browser's id into the scope, and gives an id to a browser that has none."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self.app, self.settings = app, settings
        self.name = settings.cookie_name(COOKIE)
        self.new_ids = Limit(settings.address_browsers / REFILL_S, settings.address_browsers)

    @cached_property
    def _secret(self) -> bytes:
        """The signing key. It is kept in the data folder, so that browsers keep their ids when the server restarts."""
        file, secret = self.settings.data / SECRET_FILE, secrets.token_bytes(SECRET_BYTES)
        try:
            if file.is_file() and len(stored_secret := file.read_bytes()) == SECRET_BYTES:
                return stored_secret
            # There is no valid key on disk, so store the random key, readable only by its owner.
            with open(file, "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as key_file:
                key_file.write(secret)
        except OSError as error:
            log.warning("browsers need new cookies after a restart: %s", error)
        return secret

    def _signed(self, id: str) -> str:
        """Return the cookie value for an id: the id, a dot, and its HMAC."""
        return f"{id}.{hmac.new(self._secret, id.encode(), 'sha256').hexdigest()[:32]}"

    def _id_of(self, scope: Scope) -> str | None:
        """Return the browser id from the request's cookie, or None if the cookie is missing or its signature is wrong."""
        cookie = HTTPConnection(scope).cookies.get(self.name, "")
        id = cookie.partition(".")[0]
        return id if id and hmac.compare_digest(cookie.encode(), self._signed(id).encode()) else None

    def _new_cookie(self, scope: Scope) -> str:
        """Return a Set-Cookie value with a new signed id."""
        id = f"{time.time_ns():016x}{secrets.token_hex(4)}"  # ids sort by age
        # Lax, or a link on another site would come without it and use up an id each time.
        cookie = f"{self.name}={self._signed(id)}; Max-Age={MAX_AGE_S}; HttpOnly; SameSite=Lax"
        secure = "; Secure" if scope["scheme"] == "https" else ""
        return f"{cookie}; Path={self.settings.public_path('/')}{secure}"

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Store the verified browser id in the scope. If a GET request has none, let its HTML response set an id cookie."""

        async def send_with_cookie(message: Message) -> None:
            """Send a response, and add a new id cookie if it is an HTML page and the address may have another id."""
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                is_page = headers.get("content-type", "").startswith("text/html")
                if is_page and take_all(self.new_ids.of_address(scope)):
                    headers.append("Set-Cookie", self._new_cookie(scope))
            await send(message)

        needs_id = False
        if scope["type"] in ("http", "websocket"):
            scope[BROWSER] = self._id_of(scope)
        if scope["type"] == "http":
            # A page that is embedded in another site could not keep the cookie.
            needs_id = scope[BROWSER] is None and scope["method"] == "GET" and not is_embedded(scope)
        await self.app(scope, receive, send_with_cookie if needs_id else send)

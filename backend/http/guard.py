"""Guards the server: checks the Host and Origin headers, limits the size of bodies, and sets security headers.

Without these, any page in the same browser could use a server on this machine: by a name that points to 127.0.0.1 (DNS
rebinding), by posting forms, or by opening a WebSocket, which browsers allow across origins.
"""

import asyncio
import base64
import hashlib
import re
from pathlib import Path

from starlette.datastructures import Headers, MutableHeaders, QueryParams
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from backend.errors import Problem
from backend.http.addresses import is_address, is_loopback, own_names
from backend.http.errors import answer
from backend.http.origins import host_name, same_origin
from backend.http.root_path import without_root_path
from backend.http.services import State
from engine.core.errors import shown

SAFE = frozenset({"GET", "HEAD", "OPTIONS"})
SENT_HOST = "ringcast.sent_host"
"""The scope key for the original Host header, before a forwarded host replaced it. A local page can forge the latter."""
WASM = " 'wasm-unsafe-eval'"
"""Lets the web UI run Python as WebAssembly. The sandbox needs it too, since its frame inherits the web UI's policy."""
DISCARD_S = 2.0
"""How long the rest of a body that is too big is read and ignored, so that its sender can read the answer."""


def own_address(scope: Scope) -> str:
    """Return the server's IP address that this connection was made to. No other site can point it elsewhere."""
    address, _ = scope["server"]
    return str(address).removeprefix("::ffff:")  # IPv4 on a socket for both


def is_embedded(scope: Scope) -> bool:
    """Whether the request is for the web UI with `?embed`, which other sites may show in a frame.

    That is safe because the embedded web UI has no sweeps, and no run of the visitor's own.
    """
    path = scope["path"]
    return (path in ("/", "/index.html") or path.startswith("/page/")) and "embed" in QueryParams(
        scope["query_string"]
    )


class Guard:
    """ASGI middleware that refuses requests not meant for this server, and sets the security headers of responses."""

    def __init__(self, app: ASGIApp, state: State, policy: str) -> None:
        self.app, self.state, self.policy = app, state, policy
        self.settings = settings = state.settings
        self.hosts = {host_name(host) for host in settings.allowed_hosts | own_names(state.host)}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuse a request with a foreign Host or Origin, or with too large a body. Pass other requests to the application.

        Every HTTP response gets security headers.
        """
        if scope["type"] not in ("http", "websocket"):
            await self.app(scope, receive, send)
            return
        scope = without_root_path(scope, self.settings.root_path)
        headers = Headers(scope=scope)
        problem = self._problem(scope, headers)
        if scope["type"] == "websocket":
            if problem is not None:
                # Consume the `websocket.connect` event, which must precede the answer.
                await receive()
                await answer(403, problem)(scope, receive, send)  # as the response to the handshake
                return
            await self.app(scope, receive, send)
            return

        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                self._add_headers(MutableHeaders(scope=message), scope)
            await send(message)

        if problem is not None:
            await answer(421 if problem.path == "Host" else 403, problem)(scope, receive, send_with_headers)
            return
        await self._serve_within_limit(scope, receive, send_with_headers, headers.get("content-length", ""))

    async def _serve_within_limit(
        self, scope: Scope, receive: Receive, send: Send, content_length: str
    ) -> None:
        """Pass a request to the application, but answer 413 if its Content-Length or its body exceeds the limit."""
        # This wrapper counts the bytes that the application reads, because a request need not have a Content-Length.
        body = Body(receive, self.settings.max_body)
        if content_length.isdigit() and int(content_length) > self.settings.max_body:
            await self._too_big(scope, send, receive, int(content_length))
            return
        # Once the application has begun its response, it is too late to answer 413.
        started = False

        async def unless_too_big(message: Message) -> None:
            """Send the application's response, unless the request's body has exceeded the limit."""
            nonlocal started
            if not body.too_big:
                started = True
                await send(message)

        try:
            await self.app(scope, body, unless_too_big)
        except Exception:
            if not (started or body.too_big):  # else answered and logged already
                raise
        if body.too_big and not started:
            await self._too_big(scope, send, receive, body.size)

    def _is_ours(self, host: str, scope: Scope) -> bool:
        """Whether this server may answer for the host. DNS rebinding needs a name, so IP addresses are safe."""
        if host in self.hosts or host == own_address(scope):
            return True
        # A server that other machines can reach accepts every IP address as its host.
        return not is_loopback(self.state.host) and is_address(host)

    def _problem(self, scope: Scope, headers: Headers) -> Problem | None:
        """Return the reason to refuse the request's Host or Origin, or None if both are acceptable."""
        host = headers.get("host", "")
        # Check both the Host that was sent and the Host that a proxy's headers may have put in its place.
        for name in (scope.get(SENT_HOST, host), host):
            if not self._is_ours(host_name(name), scope):
                allowed = ", ".join(sorted(self.hosts)) + "; add other names to RINGCAST_HOSTS"
                return Problem(
                    path="Host", value=shown(name), allowed=allowed, message="this server has another name"
                )
        # The Origin matters only for WebSockets and for methods that can change something.
        if (scope["type"] == "websocket" or scope["method"] not in SAFE) and not same_origin(
            headers, self.settings, scope.get("scheme", "http")
        ):
            allowed = (
                "pages of this server, which the request's Host or X-Forwarded headers place at "
                f"{shown(host)}; add other origins to RINGCAST_ORIGINS"
            )
            origin = shown(headers.get("origin"))
            return Problem(
                path="Origin",
                value=origin,
                allowed=allowed,
                message="the request came from a page of another site",
            )
        return None

    async def _too_big(self, scope: Scope, send: Send, receive: Receive, size: int) -> None:
        """Answer 413, then discard the rest of the body for up to DISCARD_S so that the client can read the answer."""
        max_bytes = self.settings.max_body
        problem = Problem(
            path="body", value=f"{size:,} bytes", allowed=f"at most {max_bytes:,} bytes", message="too big"
        )
        await answer(413, problem)(scope, receive, send)
        try:
            async with asyncio.timeout(DISCARD_S):
                while (message := await receive())["type"] == "http.request" and message.get("more_body"):
                    pass
        except TimeoutError:
            pass

    def _add_headers(self, headers: MutableHeaders, scope: Scope) -> None:
        """Add the security headers to a response. Only the embeddable web UI may be shown in a frame."""
        headers.setdefault("Content-Security-Policy", self.policy)
        headers.setdefault("X-Content-Type-Options", "nosniff")
        if not is_embedded(scope):
            headers["Content-Security-Policy"] += "; frame-ancestors 'none'"
            headers.setdefault("X-Frame-Options", "DENY")
        headers.setdefault("Referrer-Policy", "no-referrer")
        headers.setdefault("Cross-Origin-Opener-Policy", "same-origin")
        headers.setdefault("Cross-Origin-Resource-Policy", "same-origin")
        headers.setdefault("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
        if scope["path"].startswith("/api/"):
            headers.setdefault("Cache-Control", "no-store")


class Body:
    """Reads a request's body and counts its bytes. If there are too many, the application sees a disconnect."""

    def __init__(self, receive: Receive, most: int) -> None:
        self.receive, self.most, self.size = receive, most, 0

    @property
    def too_big(self) -> bool:
        return self.size > self.most

    async def __call__(self) -> Message:
        """Return the next ASGI message of the request, or a disconnect once the body has exceeded the size limit."""
        message = await self.receive()
        if message["type"] == "http.request":
            self.size += len(message.get("body", b""))
            if self.too_big:
                return {"type": "http.disconnect"}
        return message


def policy(index: Path, more: str = "") -> str:
    """Return the content security policy, which allows only this server and the inline scripts of the HTML file `index`.

    `more`: further sources to append to `script-src`.
    """
    hashes = ""
    if index.is_file():
        for script in re.findall(
            r'<script(?: type="module")?>(.*?)</script>', index.read_text("utf-8"), re.DOTALL
        ):
            digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()
            hashes += f" 'sha256-{digest}'"
    return (
        f"default-src 'none'; script-src 'self'{hashes}{more}; style-src 'self' 'unsafe-inline'; "
        "img-src 'self' data: blob:; font-src 'self'; connect-src 'self'; worker-src 'self' blob:; manifest-src 'self'; "
        "base-uri 'none'; form-action 'none'"
    )

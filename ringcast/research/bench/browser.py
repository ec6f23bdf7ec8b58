"""Provides an HTTP client that acts like the web UI: it keeps cookies, sends its origin, and obeys `Retry-After`."""

import asyncio
import json
import re
import ssl
import time
import urllib.request
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from http.cookiejar import CookieJar
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urljoin, urlsplit

from websockets.asyncio.client import ClientConnection, connect
from websockets.typing import Origin

PATIENCE_S = 120.0
FILES = re.compile(r'(?:src|href)="([^":]+\.(?:js|css))"')


class Browser:
    """A simulated visitor of the web UI at `url`, which ends with a slash. `refused` is set if it was told to wait."""

    def __init__(self, url: str, tls: ssl.SSLContext) -> None:
        parts = urlsplit(url)
        self.url, self.origin = url, f"{parts.scheme}://{parts.netloc}"
        self.tls = tls if parts.scheme == "https" else None
        self.refused = False
        self._cookies = CookieJar()
        self._opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}),
            urllib.request.HTTPSHandler(context=tls),
            urllib.request.HTTPCookieProcessor(self._cookies),
        )

    async def load_page(self) -> None:
        """Download the web UI's HTML, and the scripts and style sheets that it refers to."""
        page = await asyncio.to_thread(self._fetch, self.url)
        for file in FILES.findall(page.decode()):
            await asyncio.to_thread(self._fetch, urljoin(self.url, file))

    async def ask(self, path: str, body: dict[str, Any] | None = None) -> Any:
        """Send a GET request to the API, or a POST if there is a body, and return the JSON response. Raises OSError."""
        data = None if body is None else json.dumps(body).encode()
        return json.loads(await asyncio.to_thread(self._fetch, self.url + path, data))

    async def status(self, path: str, token: str = "") -> int:
        """Send a GET request, and return its status. Unlike in `ask`, cancelling withdraws the request. Raises OSError."""
        url, cookies = urlsplit(self.url), "; ".join(f"{c.name}={c.value}" for c in self._cookies)
        port = url.port or (443 if self.tls else 80)
        reader, writer = await asyncio.open_connection(url.hostname, port, ssl=self.tls)
        try:
            headers = f"Host: {url.netloc}\r\nCookie: {cookies}\r\nRingcast-Token: {token}\r\n"
            writer.write(f"GET {url.path}{path} HTTP/1.1\r\n{headers}\r\n".encode())
            if not (status_line := await reader.readline()):
                raise OSError(f"{path}: no response")
            return int(status_line.split()[1])
        finally:
            writer.close()

    def _fetch(self, url: str, data: bytes | None = None) -> bytes:
        """Return the body of a response, retrying after each `Retry-After` for up to `PATIENCE_S`. Raises OSError."""
        headers = {} if data is None else {"Content-Type": "application/json", "Origin": self.origin}
        deadline = time.monotonic() + PATIENCE_S
        while True:
            try:
                with self._opener.open(urllib.request.Request(url, data, headers), timeout=PATIENCE_S) as got:
                    return bytes(got.read())
            except HTTPError as error:
                with error:
                    retry_after = error.headers.get("Retry-After", "")
                    # Give up if the server names no waiting time, or a time that ends after the deadline.
                    if not retry_after.isdigit() or time.monotonic() + int(retry_after) > deadline:
                        raise OSError(
                            f"{url}: {error.code} {error.read(300).decode(errors='replace')}"
                        ) from None
                self.refused = True
                time.sleep(int(retry_after))

    @asynccontextmanager
    async def socket(self, track: str, token: str | None = None) -> AsyncIterator[ClientConnection]:
        """Open the WebSocket of a track (one run of a session), send the hello message, and yield the connection.

        With the session's `token`, the client connects as the owner instead of as a viewer.
        """
        async with connect(
            f"{self.url.replace('http', 'ws', 1)}ws/{track}",
            ssl=self.tls,
            origin=Origin(self.origin),
            proxy=None,
            max_size=None,
            max_queue=None,
            compression=None,
            ping_interval=None,  # browsers send none
            open_timeout=PATIENCE_S,
        ) as socket:
            await socket.send(json.dumps({"type": "hello", "v": 1, "token": token}))
            yield socket

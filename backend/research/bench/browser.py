"""A client that talks to a server as the page does: it keeps cookies, names its origin, and obeys `Retry-After`."""

import asyncio
import json
import re
import ssl
import time
import urllib.request
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urljoin, urlsplit

from websockets.asyncio.client import ClientConnection, connect
from websockets.typing import Origin

PATIENCE_S = 120.0
FILES = re.compile(r'(?:src|href)="([^":]+\.(?:js|css))"')


class Browser:
    """One visitor of the page at `url`, which ends with a slash. `refused`: it was told to wait at least once."""

    def __init__(self, url: str, tls: ssl.SSLContext) -> None:
        parts = urlsplit(url)
        self.url, self.origin = url, f"{parts.scheme}://{parts.netloc}"
        self.tls = tls if parts.scheme == "https" else None
        self.refused = False
        self._opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}),
            urllib.request.HTTPSHandler(context=tls),
            urllib.request.HTTPCookieProcessor(),
        )

    async def load_page(self) -> None:
        """Load the page, and the scripts and styles that it names."""
        page = await asyncio.to_thread(self._fetch, self.url)
        for file in FILES.findall(page.decode()):
            await asyncio.to_thread(self._fetch, urljoin(self.url, file))

    async def ask(self, path: str, body: dict[str, Any] | None = None) -> Any:
        """The answer of the API; with a body, to a POST. Raises OSError."""
        data = None if body is None else json.dumps(body).encode()
        return json.loads(await asyncio.to_thread(self._fetch, self.url + path, data))

    def _fetch(self, url: str, data: bytes | None = None) -> bytes:
        headers = {} if data is None else {"Content-Type": "application/json", "Origin": self.origin}
        end = time.monotonic() + PATIENCE_S
        while True:
            try:
                with self._opener.open(urllib.request.Request(url, data, headers), timeout=PATIENCE_S) as got:
                    return bytes(got.read())
            except HTTPError as error:
                with error:
                    wait = error.headers.get("Retry-After", "")
                    if not wait.isdigit() or time.monotonic() + int(wait) > end:
                        raise OSError(
                            f"{url}: {error.code} {error.read(300).decode(errors='replace')}"
                        ) from None
                self.refused = True
                time.sleep(int(wait))

    @asynccontextmanager
    async def socket(self, track: str, token: str | None = None) -> AsyncIterator[ClientConnection]:
        """The WebSocket of a session or of a compared run, after its hello."""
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

"""Serves files compressed, and answers conditional requests for them.

Each version of a file is compressed once, on its first request, and then kept in memory. Starlette's GZipMiddleware
would compress the 10 MB of Python's WebAssembly again for every student, and keep the uncompressed file's ETag.
A request for a range gets the uncompressed file.
"""

import asyncio
import gzip
import re
from collections.abc import AsyncIterator, Callable, Hashable, Mapping, Sequence
from functools import partial
from pathlib import Path

from starlette.requests import Request
from starlette.responses import FileResponse, Response, StreamingResponse

from backend.http.root_path import with_root_path

MEDIA_TYPES = {
    ".css": "text/css",
    ".html": "text/html",
    ".js": "text/javascript",
    ".json": "application/json",
    ".svg": "image/svg+xml",
    ".wasm": "application/wasm",
}
"""Browsers insist on these. On Windows Python would ask the registry, which other programs change."""
COMPRESSIBLE = frozenset({*MEDIA_TYPES, ".csv", ".ipynb", ".map", ".py", ".txt", ".xml"})
MAX_CACHED_BYTES = 64_000_000
"""Several times the size of all compressed files, so in practice only replaced versions are evicted."""
CHUNK_BYTES = 65_536
WEIGHT_ZERO = re.compile(r"\s*q\s*=\s*0(\.0*)?\s*")


def accepts_gzip(request: Request) -> bool:
    """Whether the request's Accept-Encoding allows gzip (RFC 9110, section 12.5.3)."""
    codings = ",".join(request.headers.getlist("accept-encoding")).lower().split(",")
    # Each item looks like `gzip;q=0.5`. The weight is optional, and a weight of zero forbids the coding.
    weights = {coding.strip(): weight for coding, _, weight in (item.partition(";") for item in codings)}
    # An entry for gzip takes precedence over the wildcard. If neither is listed, gzip is not allowed.
    weight = next((weights[name] for name in ("gzip", "x-gzip", "*") if name in weights), "q=0")
    return not WEIGHT_ZERO.fullmatch(weight)


def compress(content: bytes) -> bytes:
    """Compress with gzip so that the same content always gives the same bytes, as a strong ETag requires."""
    return gzip.compress(content, compresslevel=6, mtime=0)


def in_chunks(request: Request, parts: Sequence[bytes], headers: Mapping[str, str]) -> Response:
    """Return a response that streams these parts. One write would copy them all into each slow connection's buffer."""

    async def chunks() -> AsyncIterator[bytes]:
        for part in () if request.method == "HEAD" else parts:
            for start in range(0, len(part), CHUNK_BYTES):
                yield part[start : start + CHUNK_BYTES]

    return StreamingResponse(chunks(), headers={**headers, "content-length": str(sum(map(len, parts)))})


class StaticFiles:
    """Builds the responses for static files, and caches their compressed contents."""

    def __init__(self) -> None:
        self._cache: dict[Hashable, bytes] = {}
        self._filling = asyncio.Lock()

    async def response(
        self, request: Request, path: Path, headers: Mapping[str, str], root_path: str = ""
    ) -> Response:
        """Return the response for the file at `path`, compressed if possible, or 304 if the client's copy is current.

        A `root_path` is written into the file, which must then be an HTML page.
        """
        stat = path.stat()
        file_response = FileResponse(
            path, headers=headers, media_type=MEDIA_TYPES.get(path.suffix), stat_result=stat
        )
        compressed = False
        if path.suffix in COMPRESSIBLE:
            file_response.headers["vary"] = "Accept-Encoding"
            compressed = accepts_gzip(request) and "range" not in request.headers
        # Each representation has its own ETag, so a suffix is inserted before the closing quote of the file's ETag.
        variant = f"{'-gzip' if compressed else ''}{root_path}"
        etag = file_response.headers["etag"] = f'{file_response.headers["etag"][:-1]}{variant}"'
        response_headers = {
            name: value for name, value in file_response.headers.items() if name != "content-length"
        }
        client_etags = {
            tag.strip().removeprefix("W/") for tag in request.headers.get("if-none-match", "").split(",")
        }
        if client_etags & {etag, "*"}:
            return Response(status_code=304, headers=response_headers)
        # An unchanged file is sent straight from the disk. Other variants come from the cache, without range support.
        if not variant:
            return file_response
        del response_headers["accept-ranges"]
        if compressed:
            response_headers["content-encoding"] = "gzip"
        key = (str(path).casefold(), stat.st_ino, etag)  # some file systems accept any letter case
        return in_chunks(
            request,
            [await self._cached(key, partial(_content, path, root_path, compressed))],
            response_headers,
        )

    async def _cached(self, key: Hashable, make: Callable[[], bytes]) -> bytes:
        """Return the cached content for the key, made once in a thread if it is missing. Evict the oldest entries."""
        if key not in self._cache:
            async with self._filling:  # a class requests the same file at the same moment
                if key not in self._cache:
                    content = await asyncio.to_thread(make)
                    while (
                        self._cache and sum(map(len, self._cache.values())) + len(content) > MAX_CACHED_BYTES
                    ):
                        del self._cache[next(iter(self._cache))]
                    self._cache[key] = content
        return self._cache[key]


def _content(path: Path, root_path: str, compressed: bool) -> bytes:
    """Read a file, write the root path into it if one is given, and compress it if `compressed` is set."""
    content = path.read_bytes()
    if root_path:
        content = with_root_path(content.decode(), root_path).encode()
    return compress(content) if compressed else content

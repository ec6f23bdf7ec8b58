"""Serves the web UI, the standalone HTML file and the documentation as static files with cache headers."""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache
from html import escape
from os.path import normpath
from pathlib import Path as FilePath
from typing import Annotated

from fastapi import Path, Query, Request
from fastapi.responses import HTMLResponse, RedirectResponse, Response

from backend.errors import Refusal
from backend.http import preview
from backend.http.bodies import FragmentBody
from backend.http.departure import uninterrupted
from backend.http.guard import WASM, policy
from backend.http.root_path import with_root_path
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server, State
from backend.http.static_files import accepts_gzip, compress, in_chunks
from backend.http.static_page import docs, publish, with_values
from backend.http.unparsed import Body, Unparsed
from backend.jobs import snapshots
from backend.settings import Settings
from backend.system.work import OverLimit
from engine.core.errors import ScenarioError
from engine.scenario import share_link
from engine.scenario.share_link import MAX_FRAGMENT, Shared

router = Router(include_in_schema=False)
READ = ["GET", "HEAD"]
MAX_RUN = 100_000
PREVIEW_S = 10.0
"""The CPU time for the text or the picture of a short link's preview."""
EMPTY_RUN = '"run":""'
ATTACHMENT = {"Content-Disposition": 'attachment; filename="ringcast.html"'}

NOTICE = """<!doctype html>
<html lang="en"><meta charset="utf-8"><title>Ringcast</title>{head}
<body style="font: 16px/1.5 system-ui, sans-serif; max-width: 40em; margin: 4em auto; padding: 0 1em">
{body}
</body></html>
"""
MISSING = NOTICE.format(
    head="",
    body="""<h1>The web UI has not been built yet</h1>
<p>The server is up: its API answers at <a href="./api/health">api/health</a>. The files of the web UI are missing.</p>
<p>Stop the server and start it with <code>./run</code>, which builds the web UI first, or build it yourself:</p>
<pre>npm ci &amp;&amp; npm run build</pre>
<p>Help: <a href="./docs/">the documentation</a>.</p>""",
)
DOCS_MISSING = NOTICE.format(
    head='<meta http-equiv="refresh" content="5">',
    body="""<h1>The documentation is not ready yet</h1>
<p><code>./run</code> builds it in the background, in a few minutes. This page then shows it.
<a href="./">Ringcast itself</a> works already.</p>
<p>If you started the server in another way, or nothing changes, run <code>make docs</code>.</p>""",
)
UNREADABLE = """<h1>The result folder cannot be shown</h1>
<p>The problem: {problem}.</p>
<p>What is needed: {allowed}.</p>
<p>Reload this page when the folder is in order again.</p>"""


@router.route(READ, "/", Where.SERVER, Cost.FREE)
@router.route(READ, "/index.html", Where.SERVER, Cost.FREE)
@router.route(READ, "/sweep", Where.SERVER, Cost.FREE)
async def index(server: Server, request: Request) -> Response:
    """Serve the web UI's index page."""
    return _index(request, server.settings)


@router.route(READ, "/sweep/{id}", Where.SERVER, Cost.FREE)
async def result_page(server: Server, request: Request, id: str) -> Response:
    """Serve the web UI, which reads the sweep's id from the URL. A user's folder leads to its latest results."""
    key = id.partition("-")[0]
    if (folder := server.result_folders.get(key)) is not None:
        try:
            async with server.session_host.lock_of(key):
                with uninterrupted():
                    current = await snapshots.current_id(server.jobs, folder, key)
        except ScenarioError as error:
            body = UNREADABLE.format(problem=escape(error.problem), allowed=escape(error.allowed))
            return HTMLResponse(NOTICE.format(head="", body=body), 422, {"Cache-Control": "no-store"})
        if current != id:
            return RedirectResponse(server.settings.public_path(f"/sweep/{current}"))
    return _index(request, server.settings)


def _index(request: Request, settings: Settings, tags: str = "") -> Response:
    """Return the web UI's index page with these tags in its head, or a 503 notice if it has not been built."""
    page = settings.dist / "index.html"
    if not page.is_file():
        return HTMLResponse(_linked(MISSING, settings), 503, {"Cache-Control": "no-store"})
    text = with_root_path(_linked(page.read_text("utf-8"), settings), settings.root_path)
    content = text.replace("</head>", f"{tags}</head>", 1).encode()
    headers = {"Cache-Control": "no-cache", "Vary": "Accept-Encoding"}
    # The page has only a few kilobytes, which differ from link to link, so it is not cached.
    if accepts_gzip(request) and len(compressed := compress(content)) < len(content):
        return HTMLResponse(compressed, headers=headers | {"Content-Encoding": "gzip"})
    return HTMLResponse(content, headers=headers)


def _linked(page: str, settings: Settings) -> str:
    """Return the HTML with its `./` links as absolute paths, because it is served at several depths."""
    return page.replace('="./', f'="{settings.public_path("/")}')


@router.route(READ, "/s/{hash}", Where.SERVER, Cost.UNLESS_CACHED)
async def short_link(
    server: Server, request: Request, hash: Annotated[str, Path(max_length=100)]
) -> Response:
    """Serve the web UI with the preview tags for this short link. The web UI opens the link itself."""
    async with server.session_host.lock_of(f"card {hash}"):  # a class opens a link at the same moment
        card = server.cards.get(hash) or await _card(server, request, hash)
    if card is None:
        return _index(request, server.settings)
    url = request.url.replace(path=server.settings.public_path(request.url.path), query="", fragment="")
    return _index(request, server.settings, preview.head(card, str(url)))


async def _card(server: Server, request: Request, hash: str) -> preview.Card | None:
    """Build and cache the preview text of a short link. Return None if it is unreadable, or over the rate limit."""
    try:
        server.rates.take(request.scope)
        card = await _of_link(server, hash, preview.card_of)
    except Refusal:
        return None
    return card and preview.remember(server.cards, hash, card)


@router.route(READ, "/s/{hash}/preview.png", Where.SERVER, Cost.UNLESS_CACHED)
async def preview_picture(
    server: Server, request: Request, hash: Annotated[str, Path(max_length=100)]
) -> Response:
    """Serve the preview picture of a short link's network."""
    png = server.previews.get(hash)
    if png is None:
        server.rates.take(request.scope)
        png = await _of_link(server, hash, preview.picture)
        if png is None:
            raise Refusal(404, "hash", hash, "a short link to a small network", "there is no picture")
        preview.remember(server.previews, hash, png)
    # Some chats load it on their own pages.
    headers = {"Cache-Control": "public, max-age=86400", "Cross-Origin-Resource-Policy": "cross-origin"}
    return Response(png, media_type="image/png", headers=headers)


async def _of_link[T](server: State, hash: str, make: Callable[[Shared], T]) -> T | None:
    """Return what `make` gives for a short link's run, or None if the link is unknown, unreadable or too expensive."""
    if (fragment := await asyncio.to_thread(server.store.open_link, hash)) is None:
        return None
    try:
        return await server.work.call(_of_fragment, fragment, make, most_s=PREVIEW_S)
    except OverLimit:
        return None


def _of_fragment[T](fragment: str, make: Callable[[Shared], T]) -> T | None:
    try:
        return make(share_link.decode(fragment))
    except ScenarioError:
        return None


@router.route(READ, "/ringcast.html", Where.SERVER, Cost.UNLESS_CACHED)
async def page_file(
    server: Server, request: Request, run: Annotated[str, Query(max_length=MAX_RUN)] = ""
) -> Response:
    """Serve the standalone HTML file as a download. `run` is a share link's fragment for the file to open."""
    if not run:
        return await server.files.response(request, _page_file(server), ATTACHMENT)
    server.rates.take(request.scope)
    return await _with_run(server, request, await server.work.call(_run_as_json, run))


@router.post("/ringcast.html", Where.SERVER, Cost.COUNTED)
async def page_file_with_long_run(server: Server, request: Request, body: Unparsed) -> Response:
    """Serve the standalone HTML file with a share link's fragment that is too long for a URL."""
    return await _with_run(server, request, await server.work.call(_run_in, body))


def _run_in(body: Body) -> bytes:
    return _run_as_json(body.parsed(FragmentBody).fragment)


def _run_as_json(run: str) -> bytes:
    """Return the field `run` of the standalone HTML file's document, with this fragment. Raises ScenarioError."""
    with suppress(ScenarioError):  # only the web UI reads a link with code, and it explains a damaged link
        run = share_link.public(run)
    field = with_values(EMPTY_RUN, run=run).encode(errors="replace")
    if len(field) > len(EMPTY_RUN) + MAX_FRAGMENT:  # escapes can multiply its length
        raise ScenarioError("fragment", run[:20], f"at most {MAX_FRAGMENT:,} bytes", "too big")
    return field


async def _with_run(server: State, request: Request, field: bytes) -> Response:
    """Return the standalone HTML file with this field `run`. All downloads share one copy of the rest of the file.

    Each result is different, so it is sent uncompressed: compressing it would take most of a second.
    """
    path = _page_file(server)
    async with server.writes_page:
        before, empty, after = await asyncio.to_thread(_around_run, path, path.stat().st_mtime_ns)
    headers = ATTACHMENT | {"Content-Type": "text/html; charset=utf-8"}
    return in_chunks(request, [before, empty and field, after], headers)


@lru_cache(maxsize=1)
def _around_run(path: FilePath, modified_ns: int) -> tuple[bytes, bytes, bytes]:
    """Split the standalone HTML file at its empty field `run`. `modified_ns` is only a cache key."""
    return path.read_bytes().partition(EMPTY_RUN.encode())


def _page_file(server: State) -> FilePath:
    """Return the path of the standalone HTML file. Raises Refusal (404) if it has not been built."""
    path = server.settings.page_file
    if not path.is_file():
        raise Refusal(
            404,
            "/ringcast.html",
            "",
            "the standalone HTML file, which is ready a minute after `./run` has started, or after `make page`",
            "it has not been built",
        )
    return path


@router.route(READ, "/page/{path:path}", Where.SERVER, Cost.FREE)
async def own_page(server: Server, request: Request, path: str) -> Response:
    """Serve the standalone HTML file unpacked into a folder. Its runs are simulated in the visitor's browser."""
    folder = server.settings.data / "page"
    # Unpack the file on the first request, and again after it has been rebuilt.
    async with server.writes_page:
        if not server.page_policies or _is_newer(server.settings.page_file, folder / "index.html"):
            server.page_policies = await asyncio.to_thread(_publish, _page_file(server), folder)
    path = path or "index.html"
    # `page_policies` has an entry for each HTML page. Only these pages get the server's root path written into them.
    root_path = server.settings.root_path if path in server.page_policies else ""
    response = await _file(server, request, folder, path, "python", root_path)
    response.headers["Content-Security-Policy"] = server.page_policies.get(
        path, server.page_policies["index.html"]
    )
    return response


def _is_newer(file: FilePath, published: FilePath) -> bool:
    """Whether the standalone HTML file is newer than its unpacked copy, as after a rebuild while the server runs.

    A modification time in the future gives False, so that the file is not unpacked again for every request.
    """
    try:
        return published.stat().st_mtime < file.stat().st_mtime <= time.time()
    except OSError:
        return False


def _publish(file: FilePath, folder: FilePath) -> dict[str, str]:
    """Unpack the standalone HTML file into the folder, and return the content security policy of each page there.

    The pages of earlier versions have other scripts, and so need their own policies.
    """
    publish(file, folder)
    return {page.name: policy(page, WASM) for page in folder.glob("*.html")}


@router.route(READ, "/docs", Where.SERVER, Cost.FREE)
async def to_documentation(server: Server) -> Response:
    """Redirect /docs to /docs/, because the links in the documentation are relative to its folder."""
    return RedirectResponse(server.settings.public_path("/docs/"))


@router.route(READ, "/docs/{path:path}", Where.SERVER, Cost.FREE)
async def documentation(server: Server, request: Request, path: str) -> Response:
    """Serve a file of the documentation. Its pages may embed the web UI in frames."""
    folder = docs()
    if folder is None:
        return HTMLResponse(
            _linked(DOCS_MISSING, server.settings), 503, {"Cache-Control": "no-store", "Retry-After": "5"}
        )
    if not path or path.endswith("/"):
        path += "index.html"
    response = await _file(server, request, folder, path, "assets/javascripts")
    if path.endswith(".html"):
        # Each page needs its own content security policy, with the hashes of its inline scripts.
        page_policy = await asyncio.to_thread(policy, folder / path)
        response.headers["Content-Security-Policy"] = f"{page_policy}; frame-src 'self'"
    return response


@router.route(READ, "/{path:path}", Where.SERVER, Cost.FREE)
async def file(server: Server, request: Request, path: str) -> Response:
    """Serve a file of the web UI, or redirect the root path without its final slash to the index page."""
    if f"/{path}" == server.settings.root_path:
        query = request.url.query
        return RedirectResponse(server.settings.public_path(f"/?{query}" if query else "/"))
    return await _file(server, request, server.settings.dist, path, "assets")


async def _file(
    server: State, request: Request, folder: FilePath, path: str, immutable: str, root_path: str = ""
) -> Response:
    """Return the response for a file in the folder. Raises Refusal (404) if it is missing or lies outside the folder.

    URLs of files in the subfolder `immutable` contain a hash of their content, so browsers may cache them for a year.
    """
    settings, folder = server.settings, folder.resolve()
    try:
        # Resolving a path outside could make Windows ask another host.
        target = FilePath(normpath(folder / path))
        # The file must lie in the folder both before and after symbolic links are resolved.
        exists = (
            target.is_relative_to(folder) and target.resolve().is_relative_to(folder) and target.is_file()
        )
    except OSError, ValueError:
        exists = False
    if not exists:
        allowed = f"the web UI at {settings.public_path('/')}, the API at {settings.public_path('/api')}"
        raise Refusal(404, f"/{path}"[:200], "", allowed, "there is nothing here")
    never_changes = target.is_relative_to(folder / immutable)
    headers = {"Cache-Control": "public, max-age=31536000, immutable" if never_changes else "no-cache"}
    return await server.files.response(request, target, headers, root_path)

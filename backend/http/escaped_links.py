"""Opens links whose `#` a chat program has escaped as `%23`, by sending the browser to the link as it was written.

The target is always a page of the web UI on this server. Its path must match `_PAGE`, and the rest of the request can
reach only the query and the fragment, where every character that a link does not need is escaped.
The fragment may hold a user's code, so it is neither logged nor cached.
"""

import re
from html import escape
from urllib.parse import quote

from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.types import ASGIApp, Receive, Scope, Send

from backend.settings import Settings

_PAGE = re.compile(
    r"/(index\.html|s/[\w-]{1,100}|sweep(/[\w-]{1,100})?|page/([\w-][\w.-]{0,99}\.html)?)?", re.ASCII
)
"""The paths of the pages that read a fragment."""
_HASH = re.compile(r"%((?:25){0,4})23(?=learn$|[a-z]\w*(?:[.=]|%(?:25)*3[Dd]))", re.ASCII)
"""An escaped `#` before a link, such as `s1.…`, or a parameter. Each `25` comes from a further round of escaping."""
_LINK = re.compile(r"[sc]\d+\.|lesson\.|watch\.|learn$|view(?:=|%(?:25)*3[Dd])", re.ASCII)
"""What must follow in a query, whose own values may contain a `#` too."""
_MAX_REDIRECT = 2_000
"""The longest target in a header. nginx answers 502 if a response's headers exceed its buffer, by default 4 kB."""
_REFRESH = """<!doctype html>
<html lang="en"><meta charset="utf-8"><title>Ringcast</title>
<meta http-equiv="refresh" content="0; url={target}">
<a href="{target}">Open the run</a>
</html>
"""


class EscapedLinks:
    """ASGI middleware that answers the requests for escaped links, and passes on all other requests."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self.app, self.settings = app, settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        target = _target(scope, self.settings) if scope.get("method") in ("GET", "HEAD") else None
        await (self.app if target is None else _lead_to(target))(scope, receive, send)


def _target(scope: Scope, settings: Settings) -> str | None:
    """Return the address that an escaped link had, without the host, or None if the request is no such link."""
    path = (scope.get("raw_path") or b"").decode("latin-1")
    query = scope.get("query_string", b"").decode("latin-1")
    if found := _HASH.search(path):
        path, fragment = path[: found.start()], path[found.end() :]
    # The address of an embedded run has a query before its link.
    elif found := next((x for x in _HASH.finditer(query) if _LINK.match(query, x.end())), None):
        query, fragment = query[: found.start()], query[found.end() :]
    else:
        return None
    if path == settings.root_path:
        path = "/"
    if not _PAGE.fullmatch(path):
        return None
    # The further rounds have escaped each `%` too. The web UI restores an escaped `=` or `&` itself.
    fragment = fragment.replace(f"%{found[1]}", "%")
    return f"{settings.public_path(path)}{'?' if query else ''}{_quoted(query)}#{_quoted(fragment)}"


def _quoted(text: str) -> str:
    """Escape all characters but those of links and their parameters. Existing escapes stay."""
    return quote(text, safe="%&=+,*", encoding="latin-1")


def _lead_to(target: str) -> Response:
    """Return a redirect to the target, or a page that opens a long target at once."""
    headers = {"Cache-Control": "no-store"}
    if len(target) <= _MAX_REDIRECT:
        return RedirectResponse(target, headers=headers)
    return HTMLResponse(_REFRESH.format(target=escape(target)), headers=headers)

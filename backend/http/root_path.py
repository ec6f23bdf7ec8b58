"""Removes the root path from requests, and adds it to pages.

Guards, limits, routes and the sessions' processes see one spelling of a path: that without the root path.
`Settings.public_path` makes the other.
"""

from urllib.parse import quote

from starlette.types import Scope


def without_root_path(scope: Scope, root_path: str) -> Scope:
    """Return the scope with the root path removed from the start of its path, if the path has that prefix."""
    if not root_path or not scope["path"].startswith(f"{root_path}/"):
        return scope
    path, raw = scope["path"].removeprefix(root_path), scope.get("raw_path") or b""
    # `raw_path` is the percent-encoded path. If the prefix cannot be cut from it literally, encode the shorter path again.
    is_plain = raw.startswith(f"{root_path}/".encode())  # else a character of the root path is escaped
    return {**scope, "path": path, "raw_path": raw[len(root_path) :] if is_plain else quote(path).encode()}


def with_root_path(page: str, root_path: str) -> str:
    """Return the HTML with the root path in a meta tag, which frontend/src/util/rootPath.ts reads."""
    if not root_path:
        return page
    return page.replace("<title>", f'<meta name="ringcast-root-path" content="{root_path}" />\n<title>', 1)

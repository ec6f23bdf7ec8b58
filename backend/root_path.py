"""Validates the root path, which is the prefix of a server's URLs, such as `/ringcast` in `https://host/ringcast/`.

A proxy may remove the prefix from a request or pass it on. The server accepts both, so the prefix must not begin like
one of the server's own paths. `./run` imports this module before any package is installed.
"""

import re

OWN_NAMES = ("api", "assets", "docs", "icon.svg", "index.html", "page", "ringcast.html", "s", "sweep", "ws")
"""The first segments of the server's own paths."""
FORM = re.compile(r"(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)*")
"""None of these characters needs escaping in an address, a cookie or HTML."""
MAX_LENGTH = 200


def checked_root_path(text: str) -> str:
    """Return the root path without a trailing slash, so "" for `/`. Raises ValueError if it is not valid."""
    path = text.removesuffix("/")
    if len(path) > MAX_LENGTH or not FORM.fullmatch(path):
        raise ValueError(
            "a root path looks like /ringcast or /teaching/ringcast: each name follows a slash, has letters, "
            f"digits or - _ ~ . and does not begin with a dot; at most {MAX_LENGTH} characters in all"
        )
    if path and (first := path.split("/")[1]) in OWN_NAMES:
        raise ValueError(f"the server uses /{first} itself; begin with another name, as in /ringcast{path}")
    return path

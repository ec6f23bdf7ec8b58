"""The root path: the folder of a host that a server is reached at, such as `/ringcast` in `https://host/ringcast/`.

A proxy may remove it from a request or pass it on. The server takes both, so it must not begin like one of the
server's own paths. `./run` imports this before it has any package.
"""

import re

OWN_NAMES = ("api", "assets", "docs", "icon.svg", "index.html", "page", "ringcast.html", "s", "sweep", "ws")
"""What the server's own paths begin with."""
FORM = re.compile(r"(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)*")
"""None of these characters needs escaping in an address, a cookie or HTML."""
MAX_LENGTH = 200


def checked_root_path(text: str) -> str:
    """The root path without a slash at its end; empty for `/`. Raises ValueError."""
    path = text.removesuffix("/")
    if len(path) > MAX_LENGTH or not FORM.fullmatch(path):
        raise ValueError(
            "a root path looks like /ringcast or /teaching/ringcast: each name follows a slash, has letters, "
            f"digits or - _ ~ . and does not begin with a dot; at most {MAX_LENGTH} characters in all"
        )
    if path and (first := path.split("/")[1]) in OWN_NAMES:
        raise ValueError(f"the server uses /{first} itself; begin with another name, as in /ringcast{path}")
    return path

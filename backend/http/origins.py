"""Compares the Origin of a request with its Host.

One address has many spellings. Browsers omit the default port from an origin (RFC 6454, section 6.2), whereas proxies
and operators often write it, and an IPv6 address may be abbreviated. Both sides are therefore parsed first.
"""

import re
from contextlib import suppress
from ipaddress import IPv6Address
from typing import NamedTuple

from starlette.datastructures import Headers

from backend.settings import Settings

DEFAULT_PORTS = {"http": 80, "https": 443}
HOST_AND_PORT = re.compile(r"(\[[^\]]*\]|[^:]*):(\d{0,5})", re.ASCII)


class Origin(NamedTuple):
    """The scheme, host and port of a web page. The port is filled in if it is the scheme's default."""

    scheme: str
    name: str
    port: int | None


def split_host(host: str) -> tuple[str, int | None]:
    """Split a host into its canonical name and its port, if any: `[0::1]:8000` gives `::1` and 8000."""
    match = HOST_AND_PORT.fullmatch(host)
    name, port = match.groups() if match else (host, "")
    name = name.lower()
    # An IPv6 address gets its shortest spelling. Any other name raises ValueError and stays as it is.
    with suppress(ValueError):
        name = str(IPv6Address(name.removeprefix("[").removesuffix("]")))
    return name, int(port) if port else None


def host_name(host: str) -> str:
    """The name of a host without its port."""
    return split_host(host)[0]


def parse_origin(text: str) -> Origin:
    """Parse an Origin header. Text that is not a URL, such as `null`, gives an origin that equals no web address."""
    scheme, _, host = text.lower().partition("://")
    name, port = split_host(host)
    return Origin(scheme, name, DEFAULT_PORTS.get(scheme) if port is None else port)


def same_origin(headers: Headers, settings: Settings, scheme: str = "http") -> bool:
    """Whether the request has no Origin header, or its Origin matches its Host or is allowed in the settings.

    `scheme` is the request's scheme. An https origin is accepted for an http request, because a proxy may have terminated
    TLS without saying so. An http origin is not accepted for an https request.
    """
    if "origin" not in headers:
        return True
    origin = parse_origin(headers["origin"])
    if origin in map(parse_origin, settings.allowed_origins):
        return True
    if origin.scheme not in DEFAULT_PORTS or (scheme in ("https", "wss") and origin.scheme != "https"):
        return False
    name, port = split_host(headers.get("host", ""))
    return (name, DEFAULT_PORTS[origin.scheme] if port is None else port) == (origin.name, origin.port)

"""Applies a trusted proxy's headers to a request: the client's address, the scheme, and the public host and port.

uvicorn reads X-Forwarded-For and X-Forwarded-Proto. This module adds the host and the port, which the Origin check
needs, and the standard header Forwarded (RFC 7239).
"""

import re
from typing import Any

from starlette.datastructures import Headers, MutableHeaders
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from backend.http.guard import SENT_HOST
from backend.http.origins import DEFAULT_PORTS, host_name, parse_origin, split_host
from backend.settings import Settings


class Forwarded:
    """Sets the client, the scheme and the Host of requests from the proxies that the settings name."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self.app = app
        untyped: Any = app  # uvicorn has types of its own for ASGI
        self._uvicorn: Any = ProxyHeadersMiddleware(untyped, [str(net) for net in settings.proxy_networks])

    def is_proxy(self, address: str | None) -> bool:
        """Whether this address belongs to a trusted proxy."""
        return address is not None and _plain(address) in self._uvicorn.trusted_hosts

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Normalise the forwarding headers and Host of a request from a trusted proxy, then call uvicorn's middleware."""
        if client := scope.get("client"):
            scope["client"] = (_plain(client[0]), client[1])
            if self.is_proxy(client[0]):
                headers = MutableHeaders(scope=scope)
                _translate_forwarded(headers)
                # uvicorn ignores a list of schemes, and upper case.
                scheme = _first(headers, "x-forwarded-proto").lower().replace("ws", "http")
                headers["x-forwarded-proto"] = scheme
                scope[SENT_HOST] = headers.get("host", "")
                headers["host"] = _public_host(headers, scheme)
        await self._uvicorn(scope, receive, send)


def _plain(address: str) -> str:
    """Return the address without the prefix `::ffff:`, which a dual-stack socket adds to IPv4 addresses."""
    return address.removeprefix("::ffff:")


def _first(headers: Headers, name: str) -> str:
    """Return the first entry of a comma-separated header, which the proxy nearest to the browser has set."""
    return headers.get(name, "").partition(",")[0].strip()


def _translate_forwarded(headers: MutableHeaders) -> None:
    """Fill in missing X-Forwarded headers from Forwarded.

    The X-Forwarded headers take precedence, because a proxy that sets them passes on a visitor's Forwarded unchanged.
    No valid value contains a comma or a semicolon, so splitting ignores quotes. A visitor's unclosed quote therefore
    cannot hide what the proxy has appended.
    """
    # The header looks like `for=192.0.2.1;host=example.org;proto=https, for=…`, with a group for each proxy.
    pairs = [pair.partition("=") for pair in re.split("[,;]", ",".join(headers.getlist("forwarded")))]
    for key in ("for", "host", "proto"):
        values = [value.strip().strip('"') for name, _, value in pairs if name.strip().lower() == key]
        if values:
            # X-Forwarded-For lists addresses without ports or brackets, which `host_name` removes.
            headers.setdefault(
                f"x-forwarded-{key}", ",".join(map(host_name, values) if key == "for" else values)
            )


def _public_host(headers: Headers, scheme: str) -> str:
    """Reconstruct the host and port in the browser's address bar from a proxy's headers, for use as the Host header.

    The port comes from X-Forwarded-Host or Host, else from X-Forwarded-Port, else from an Origin with the same name.
    A default port is left out. `scheme` is empty if the proxy does not state it.
    """
    name, port = split_host(_first(headers, "x-forwarded-host") or headers.get("host", ""))
    origin = parse_origin(headers.get("origin", ""))
    # 80 is also the port of a proxy behind a load balancer that terminates TLS.
    default_ports = {80, 443} if scheme == "https" or (port is None and not scheme) else {80}
    if port is None and (forwarded_port := _first(headers, "x-forwarded-port")):
        port = split_host(f":{forwarded_port}")[1]
    elif port is None and headers.get("sec-fetch-site", "same-origin") == "same-origin":
        # No header has the port, so a page on this host may be the server's own, whichever port it has.
        port = origin.port if origin.name == name and scheme in ("", origin.scheme) else None
    # A default port stays if the Origin has the same port and it is not the default of the Origin's scheme.
    is_explicit = port == origin.port != DEFAULT_PORTS.get(origin.scheme)  # as in https://host:80
    host = f"[{name}]" if ":" in name else name
    return host if port is None or (port in default_ports and not is_explicit) else f"{host}:{port}"

"""What a trusted proxy says about a request: who sent it, with which scheme, and to which host and port.

uvicorn reads X-Forwarded-For and X-Forwarded-Proto. This adds the host and the port, which the Origin check needs.
"""

from typing import Any
from urllib.parse import urlsplit

from starlette.datastructures import Headers, MutableHeaders
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from backend.http.guard import SENT_HOST, host_name
from backend.settings import Settings

DEFAULT_PORTS = ("80", "443")


class Forwarded:
    """Sets the client, the scheme and the Host of requests from the proxies that the settings name."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self.app = app
        untyped: Any = app  # uvicorn has types of its own for ASGI
        self._uvicorn: Any = ProxyHeadersMiddleware(untyped, [str(net) for net in settings.proxy_networks])

    def is_proxy(self, address: str | None) -> bool:
        """Whether connections from this address carry the requests of others."""
        return address is not None and _plain(address) in self._uvicorn.trusted_hosts

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if client := scope.get("client"):
            scope["client"] = (_plain(client[0]), client[1])
            if self.is_proxy(client[0]):
                headers = MutableHeaders(scope=scope)
                scope[SENT_HOST] = headers.get("host", "")
                headers["host"] = _public_host(headers)
        await self._uvicorn(scope, receive, send)


def _plain(address: str) -> str:
    """An IPv4 address without the prefix that a socket for both families gives it."""
    return address.removeprefix("::ffff:")


def _first(headers: Headers, name: str) -> str:
    """What the proxy nearest to the browser has said."""
    return headers.get(name, "").partition(",")[0].strip()


def _public_host(headers: Headers) -> str:
    """The host and port in the browser's address bar."""
    host = _first(headers, "x-forwarded-host") or headers.get("host", "")
    if ":" in host.rpartition("]")[2]:
        return host
    port = _first(headers, "x-forwarded-port") or _origin_port(headers, host)
    is_port = port.isascii() and port.isdigit() and len(port) <= 5 and int(port) < 2**16
    return f"{host}:{port}" if is_port and port not in DEFAULT_PORTS else host


def _origin_port(headers: Headers, host: str) -> str:
    """For a proxy that drops the port: that of the asking page, if it is on this host and may be one of ours."""
    if headers.get("sec-fetch-site", "same-origin") != "same-origin":
        return ""
    try:
        origin = urlsplit(headers.get("origin", ""))
        same_scheme = _first(headers, "x-forwarded-proto").replace("ws", "http") in ("", origin.scheme)
        return str(origin.port or "") if same_scheme and origin.hostname == host_name(host) else ""
    except ValueError:
        return ""

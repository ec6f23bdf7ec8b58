"""Decides whether a request comes from a user at the server's machine.

A loopback address does not prove that, because a reverse proxy on the machine connects from there too.
"""

from starlette.requests import HTTPConnection

from backend.http.addresses import is_loopback
from backend.http.origins import host_name
from backend.settings import Settings

PROXY_HEADERS = ("forwarded", "via", "x-forwarded-", "x-real-ip")
"""The beginnings of the names of headers that proxies add."""


def is_from_this_machine(connection: HTTPConnection, settings: Settings) -> bool:
    """Whether the request comes over loopback, and neither it nor the settings show any sign of a proxy."""
    if settings.hosts or settings.origins or settings.root_path:
        return False
    return (
        connection.client is not None
        and is_loopback(connection.client.host)
        and is_loopback(host_name(connection.headers.get("host", "")))
        # An unconfigured nginx adds no header and replaces the Host, but it uses HTTP/1.0.
        and connection.scope.get("http_version") != "1.0"
        and not any(value for name, value in connection.headers.items() if name.startswith(PROXY_HEADERS))
    )

"""Opens a port, and creates a web server for it that stops cleanly."""

import asyncio
import errno
import socket
import sys
from collections.abc import Callable
from pathlib import Path

import uvicorn
from starlette.types import ASGIApp
from websockets import http11

from backend.http.addresses import ALL_ADDRESSES, http_url, lan_host, own_names
from backend.http.admission import Admission
from backend.http.app import create_app, state_of
from backend.http.forwarded import Forwarded
from backend.server.connections import AbortingProtocol, PatientProtocol, most_connections
from backend.server.data_folder import CERTIFICATE
from backend.settings import Settings
from backend.system.extras import how_to_install
from backend.system.open_files import allow_many_files
from engine.core.errors import ScenarioError

GRACE_S = 1
BACKLOG = 1_000
"""Connections that may wait to be accepted, as when a class opens a link."""
HEADER_BYTES = 32_768
"""The room for a request's headers, which include the cookies of a login and of other applications on the same host."""
PORT_TAKEN = (errno.EADDRINUSE, errno.EACCES) if sys.platform == "win32" else (errno.EADDRINUSE,)
"""Windows denies access to a port that it has reserved, or that another program holds exclusively."""


def make_server(settings: Settings, host: str, sock: socket.socket, https: bool = False) -> Server:
    """Create the application and a server for this socket, without starting the server."""
    app = create_app(settings, host=host)
    greeting = where(host, sock.getsockname()[1], https, settings.public_path("/"))
    certificate_file = settings.data / CERTIFICATE if https else None
    if certificate_file is not None:
        try:
            greeting += "\n" + _certify(
                certificate_file, {*own_names(host), *settings.allowed_hosts, lan_host(host) or host}
            )
        except BaseException:
            state_of(app).store.close()  # the application, which closes it at shutdown, will not start
            raise
    connection_limits = most_connections(settings.max_viewers, allow_many_files())
    # A request passes `Forwarded`, which applies a proxy's headers, and then `Admission`, which enforces the limits.
    forwarded = Forwarded(Admission(app, state_of(app).operator_key, *connection_limits), settings)
    # websockets parses a handshake again after h11 has accepted it, and by default refuses a line of over 8 kB. Its
    # environment variable would have no effect in a program that has already imported the package.
    http11.MAX_LINE_LENGTH = sys.maxsize
    config = uvicorn.Config(
        forwarded,
        proxy_headers=False,  # `forwarded` applies them
        log_level="warning",
        log_config=None,
        access_log=False,
        http=PatientProtocol.admitting(settings.max_viewers, forwarded.is_proxy),
        h11_max_incomplete_event_size=HEADER_BYTES,
        ws=AbortingProtocol.limited_by(settings),
        ws_max_size=4
        * settings.max_message,  # beyond `max_message` the server answers itself; this is for far larger ones
        ws_per_message_deflate=False,
        ssl_certfile=certificate_file,
        server_header=False,
        timeout_graceful_shutdown=GRACE_S,
    )
    return Server(config, app, greeting)


def _certify(pem: Path, hosts: set[str]) -> str:
    """Make a certificate if there is none, and return what to tell the user about it. Raises ScenarioError."""
    try:
        from backend.server import certificate  # `cryptography` has no wheel for some machines
    except ImportError as error:
        allowed = f"a server without --https, or --https with that package ({how_to_install('cryptography')})"
        raise ScenarioError("--https", error.name, allowed, "this package cannot be loaded") from None
    certificate.ensure(pem, hosts)
    return (
        "Browsers warn once, because the certificate is self-signed. Continue if its SHA-256 fingerprint is\n"
        + certificate.fingerprint(pem)
    )


def own_url(host: str, port: int, https: bool) -> str:
    """Return the URL at which this machine reaches the server."""
    return http_url("127.0.0.1" if host in ALL_ADDRESSES else host, port, https)


def where(host: str, port: int, https: bool = False, path: str = "/") -> str:
    """Return the start-up message, with the web UI's URL for this machine and for other machines."""
    local_message = f"Ringcast is at {own_url(host, port, https)}{path}"
    if host not in ALL_ADDRESSES:
        return local_message
    lan_address = lan_host(host)
    remote_message = (
        f"\nOthers on your network open\n\n    {http_url(lan_address, port, https)}{path}\n\nor scan the QR code "
        "that the key Q shows in the web UI, which leads them to your run."
        if lan_address
        else "This machine's IP address was not found. To let others connect, give it with --host ADDRESS"
    )
    return f"{local_message}\n{remote_message}"


class Server(uvicorn.Server):
    """A uvicorn server that prints its URL once it has started, and saves the sessions before it closes connections."""

    def __init__(self, config: uvicorn.Config, app: ASGIApp, greeting: str) -> None:
        super().__init__(config)
        self.state, self.greeting = state_of(app), greeting
        self.on_started: Callable[[], None] = lambda: None  # called in the event loop, before the greeting

    def announce(self, text: str) -> None:
        """Print a message for the user who started the server."""
        print(text, flush=True)

    def run(self, sockets: list[socket.socket] | None = None) -> None:
        if sys.platform == "win32":
            from backend.server.windows_loop import new_loop

            with asyncio.Runner(loop_factory=new_loop) as runner:
                runner.run(self.serve(sockets))
        else:
            super().run(sockets)

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        if self.started:
            self.on_started()
            self.announce(self.greeting)

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Stop accepting connections, close the application's state, and only then let uvicorn close the connections."""
        for listener in self.servers:
            listener.close()
        await self.state.close()
        await asyncio.sleep(0)  # lets the `bye` messages be sent
        await super().shutdown(sockets)


def listening(host: str, port: int) -> socket.socket:
    """Return a socket that listens on this host and port. Raises ScenarioError if either cannot be used."""
    try:
        family, kind, _, _, address = socket.getaddrinfo(
            host, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE
        )[0]
        sock = socket.socket(family, kind)
    except OSError, UnicodeError:
        raise ScenarioError("--host", host, "the name or address of this machine", "not known") from None
    try:
        if sys.platform != "win32":  # there it would let two servers have one port
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if host == "::":  # IPv4, too, whatever the system's default
            sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        sock.bind(address)
        sock.listen(BACKLOG)
        sock.set_inheritable(False)
    except OSError as error:
        sock.close()
        if error.errno in PORT_TAKEN:
            allowed = f"another port, such as --port {port % 65535 + 1}, or 0 for any free one"
            raise ScenarioError("--port", port, allowed, "this port is taken") from None
        if error.errno == errno.EACCES:
            raise ScenarioError(
                "--port", port, "a port above 1023", "you have no permission to use this port"
            ) from None
        problem = (error.strerror or "not usable").lower()
        raise ScenarioError("--host", host, "an address of this machine", problem) from None
    return sock

"""Finds this machine's addresses and names: where the server listens, and where other machines can reach it."""

import ipaddress
import socket

ALL_ADDRESSES = {"0.0.0.0": [socket.AF_INET], "::": [socket.AF_INET, socket.AF_INET6]}
"""The values of `--host` that mean all addresses of the machine, with the address families that can then connect."""

LOOPBACK = frozenset({"localhost", "127.0.0.1", "::1"})

DOCUMENTATION = {socket.AF_INET: "192.0.2.1", socket.AF_INET6: "2001:db8::1"}
"""Addresses that belong to nobody (RFC 5737, RFC 3849)."""


def http_url(host: str, port: int, https: bool) -> str:
    """Return the base URL of a server, without a path."""
    scheme = "https" if https else "http"
    return f"{scheme}://[{host}]:{port}" if ":" in host else f"{scheme}://{host}:{port}"


def is_loopback(host: str) -> bool:
    """Whether the host is a loopback address or `localhost`, so that only this machine can reach it."""
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host.casefold() == "localhost"


def is_address(host: str) -> bool:
    """Whether the host is an IP address rather than a name."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def own_names(host: str) -> frozenset[str]:
    """Return the host names, in lower case, under which a server that listens at `host` may be addressed."""
    if is_loopback(host):
        return LOOPBACK
    machine = socket.gethostname().casefold()
    return LOOPBACK | {host.casefold(), machine, f"{machine}.local"}


def lan_host(host: str) -> str | None:
    """Return the address at which other machines reach a server that listens at `host`, or None if they cannot."""
    if host in ALL_ADDRESSES:
        # The server listens on all interfaces, so use the outgoing address of the first address family that has a route.
        return next((address for family in ALL_ADDRESSES[host] if (address := _route_source(family))), None)
    return None if is_loopback(host) else host


def _route_source(family: socket.AddressFamily) -> str | None:
    """Return this machine's outgoing address, or None. Connecting a UDP socket finds the route and sends nothing."""
    try:
        with socket.socket(family, socket.SOCK_DGRAM) as probe:
            # Any outside address and port will do. The operating system picks the local address that would reach them.
            probe.connect((DOCUMENTATION[family], 9))
            source = ipaddress.ip_address(probe.getsockname()[0])
    except OSError:
        return None
    return None if source.is_loopback or source.is_link_local or source.is_unspecified else str(source)

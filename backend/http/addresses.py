"""The addresses of this machine: where the server listens, and where others on the network reach it."""

import ipaddress
import socket

ALL_ADDRESSES = {"0.0.0.0": [socket.AF_INET], "::": [socket.AF_INET, socket.AF_INET6]}
"""What `--host` says for every address of the machine, with the families that can connect then."""

LOOPBACK = frozenset({"localhost", "127.0.0.1", "::1"})

DOCUMENTATION = {socket.AF_INET: "192.0.2.1", socket.AF_INET6: "2001:db8::1"}
"""Addresses that belong to nobody (RFC 5737, RFC 3849)."""


def http_url(host: str, port: int, https: bool) -> str:
    """The address of a page, without a path."""
    scheme = "https" if https else "http"
    return f"{scheme}://[{host}]:{port}" if ":" in host else f"{scheme}://{host}:{port}"


def is_loopback(host: str) -> bool:
    """Whether only this machine can reach a server that listens there."""
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host.casefold() == "localhost"


def is_address(host: str) -> bool:
    """Whether it is an address and no name."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def own_names(host: str) -> frozenset[str]:
    """The names of a server that listens at `host`, in lower case."""
    if is_loopback(host):
        return LOOPBACK
    machine = socket.gethostname().casefold()
    return LOOPBACK | {host.casefold(), machine, f"{machine}.local"}


def lan_host(host: str) -> str | None:
    """Where other machines reach a server that listens at `host`; None: nowhere, or no network is up."""
    if host in ALL_ADDRESSES:
        return next((found for family in ALL_ADDRESSES[host] if (found := _route_source(family))), None)
    return None if is_loopback(host) else host


def _route_source(family: socket.AddressFamily) -> str | None:
    """The address that this machine sends from. Connecting a UDP socket looks up the route and sends nothing."""
    try:
        with socket.socket(family, socket.SOCK_DGRAM) as probe:
            probe.connect((DOCUMENTATION[family], 9))
            found = ipaddress.ip_address(probe.getsockname()[0])
    except OSError:
        return None
    return None if found.is_loopback or found.is_link_local or found.is_unspecified else str(found)

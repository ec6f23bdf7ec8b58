"""Parses the URL of a Spark master, and checks that the master is reachable."""

import re
import socket
import time
from contextlib import suppress
from urllib.parse import urlsplit

from engine.core.errors import ScenarioError
from spark_batch.spark.errors import without_tokens

CONNECT_TIMEOUT_S = 10.0
"""The time that a master's host has to accept a connection. Its kernel does that, however busy the master is."""
WATCH_INTERVAL_S = 10.0
DEFAULT_PORTS = {"spark": 7077, "sc": 15002, "https": 443, "http": 80}
LOCAL = re.compile(r"local(\[(\*|[0-9]+)(\s*,\s*[0-9]+)?\])?|local-cluster\[[0-9,\s]+\]")


def is_local(master: str) -> bool:
    """Whether Spark runs without a cluster. `localhost:7077` is not such a master."""
    return LOCAL.fullmatch(master) is not None


def addresses(master: str) -> list[tuple[str, int]]:
    """Return the hosts and ports in a master URL; the list is empty for `local` and `yarn`. Raises: ScenarioError"""
    if is_local(master) or master == "yarn":
        return []
    scheme, _, rest = master.partition("://")
    if scheme not in ("spark", "sc", "k8s"):
        allowed = "local[*], spark://HOST:PORT, sc://…, yarn, k8s://…; other masters through spark-submit"
        raise ScenarioError("master", without_tokens(master), allowed, "not a Spark master URL")
    if scheme == "k8s":  # without a scheme of its own it means https
        scheme, _, rest = (
            rest.partition("://") if rest.startswith(("https://", "http://")) else ("https", "", rest)
        )
    # Drop the path and Spark Connect's parameters. Several standalone masters are separated by commas.
    host_list = rest.partition("/")[0].partition(";")[0]
    try:
        return [_address(host_and_port, DEFAULT_PORTS[scheme]) for host_and_port in host_list.split(",")]
    except ValueError:
        allowed = "HOST or HOST:PORT after the scheme; an IPv6 address in brackets"
        raise ScenarioError("master", without_tokens(master), allowed, "not a valid host and port") from None


def _address(place: str, default_port: int) -> tuple[str, int]:
    """Parse HOST[:PORT] into a host and a port. Raises: ValueError"""
    parts = urlsplit(f"//{place}")
    if not parts.hostname:
        raise ValueError(place)
    parts.hostname.encode("idna")  # as the socket will
    return parts.hostname, default_port if parts.port is None else parts.port


def check_master(master: str) -> None:
    """Raise ScenarioError if the kind of master is unknown, or if nothing listens at any of its addresses."""
    endpoints = addresses(master)
    for endpoint in endpoints:
        with suppress(OSError), socket.create_connection(endpoint, CONNECT_TIMEOUT_S):
            return
    if endpoints:
        allowed = (
            f"a master that answers within {CONNECT_TIMEOUT_S:g} s; check its URL and that it is running"
        )
        raise ScenarioError("master", without_tokens(master), allowed, "the master does not answer")


class MasterWatch:
    """Notices that a master has gone away while we wait for Spark, which may itself wait for ever."""

    def __init__(self, master: str) -> None:
        self._master, self._checked_at = master, time.monotonic()

    def check(self) -> None:
        """Raise ScenarioError if a standalone master or Connect server no longer listens. Most calls return at once."""
        if is_sparks_own(self._master) and time.monotonic() - self._checked_at >= WATCH_INTERVAL_S:
            check_master(self._master)
            self._checked_at = time.monotonic()


def is_sparks_own(master: str) -> bool:
    """Whether the URL is the address of a standalone master or a Connect server."""
    return master.startswith(("spark://", "sc://"))


def is_on_this_machine(master: str) -> bool:
    """Whether the master is local, or a standalone master on loopback.

    A Kubernetes master on loopback does not count, because its port may be a tunnel.
    """
    if master.startswith("spark://"):
        return all(host in ("127.0.0.1", "localhost") for host, _ in addresses(master))
    return is_local(master)

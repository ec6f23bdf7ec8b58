"""Opens and serves the socket of a node: UDP to listed peers, or IPv6 link-local multicast on one interface."""

import asyncio
import errno
import socket
import struct
import sys
from collections.abc import Callable, Sequence
from ipaddress import ip_address

from backend.real.context import Context, log
from backend.real.link import Address, shown
from engine.core.errors import ScenarioError

PORT = 7263
GROUP = "ff02::7263"
"""Routers never forward a link-local group."""
RECEIVE_BUFFER = 1 << 20
READS_AT_ONCE = 64
"""The number of datagrams that are read before timers have their turn."""
CHECK_INTERFACE_S = 1.0
QUIET_CHECKS = 10
"""After this many checks without a datagram, a multicast socket is opened again.

An interface that has disappeared and returned between two checks can have its old index, but has left the group.
"""


def split_address(text: str, option: str, default_port: int = PORT) -> tuple[str, int]:
    """Return the host and port of HOST:PORT, [IPV6]:PORT, HOST, or a PORT on loopback. Raises ScenarioError."""
    host, port = text, str(default_port)
    if text.isdigit():
        host, port = "127.0.0.1", text
    elif text.count(":") == 1 or "]:" in text:
        host, _, port = text.rpartition(":")
    host = host.removeprefix("[").removesuffix("]")
    if not (host and port.isascii() and port.isdigit() and len(port) < 6 and int(port) < 65_536):
        raise ScenarioError(option, text, "HOST:PORT, HOST, or a PORT on this machine", "not an address")
    return host, int(port)


def _resolve(text: str, option: str, family: int = socket.AF_UNSPEC, port: int = PORT) -> tuple[int, Address]:
    """Return the address family and socket address for `text`, preferring IPv4. `option` names it in a ScenarioError."""
    try:
        candidates = socket.getaddrinfo(*split_address(text, option, port), family, socket.SOCK_DGRAM)
    except OSError, UnicodeError:
        # The messages mention the IP version only if a `family` is required.
        allowed = "a known host" + ", with the same IP version as the listening address" * bool(family)
        raise ScenarioError(
            option, text, allowed, "the host is not known" + ", or has another IP version" * bool(family)
        ) from None
    family, _, _, _, address = min(candidates, key=lambda entry: entry[0] != socket.AF_INET)
    return family, address


def loopback_address(text: str, option: str, default_port: int) -> tuple[str, int]:
    """Return the numeric host and the port of a server that gets unencrypted traffic. Raises ScenarioError."""
    host, port, *_ = _resolve(text, option, port=default_port)[1]
    if port == 0:
        raise ScenarioError(option, text, "a port from 1 to 65535", "not the port of a server")
    if not ip_address(host).is_loopback:
        allowed = f"a loopback address such as 127.0.0.1:{default_port}"
        raise ScenarioError(
            option, text, allowed, "the connection is not encrypted, so it must stay on this machine"
        )
    return host, port


class Endpoint:
    """The address at which a node listens, and the addresses of its broadcasts. It opens nothing before `open`.

    Raises ScenarioError.
    """

    def __init__(self, listen: str | None, peers: Sequence[str], interface: str | None) -> None:
        """Resolve and check the addresses: either `listen` and unicast `peers`, or a multicast `interface` and a port."""
        self.interface, self._index = interface, 0
        self.listed: list[Address]
        if interface is None:
            self._family, self._own = _resolve(listen or str(PORT), "listen")
            self.listed = [_resolve(peer, "peer", self._family)[1] for peer in peers]
            for peer, address in zip(peers, self.listed, strict=True):
                # A socket address begins with the host and the port.
                if address[1] == 0 or ip_address(address[0]).is_multicast:
                    raise ScenarioError("peer", peer, "the address and port of one node", "not a peer")
                if self.is_loopback and not ip_address(address[0]).is_loopback:
                    allowed = "this peer together with a listening address such as --listen 0.0.0.0"
                    raise ScenarioError(
                        "peer", peer, allowed, "a node on loopback cannot reach another machine"
                    )
            return
        if peers or not (listen or "0").isdigit():
            allowed = "an interface with at most a port to listen on, or peers without an interface"
            raise ScenarioError("interface", interface, allowed, "multicast needs no addresses")
        try:
            self._index = socket.if_nametoindex(interface)
        except OSError, ValueError, TypeError:
            allowed = ", ".join(name for _, name in socket.if_nameindex())
            raise ScenarioError("interface", interface, allowed, "no such interface") from None
        _, port = split_address(listen or str(PORT), "listen")
        # Listen on all IPv6 addresses, and broadcast to the group. The interface's index is the scope of its address.
        self._family, self._own, self.listed = socket.AF_INET6, ("::", port), [(GROUP, port, 0, self._index)]

    @property
    def is_loopback(self) -> bool:
        """Whether only this machine can reach the node."""
        return ip_address(self._own[0]).is_loopback

    def look_up_interface(self) -> int:
        """Return the present index of the interface, or 0 if it is gone. Later sockets and broadcasts use this index."""
        try:
            self._index = socket.if_nametoindex(self.interface or "")
        except OSError:
            return 0
        self.listed[:] = [(GROUP, self._own[1], 0, self._index)]  # the link has the same list
        return self._index

    def open(self) -> socket.socket:
        """Return a new bound socket. Raises ScenarioError."""
        sock = socket.socket(self._family, socket.SOCK_DGRAM)
        try:
            if self.interface is not None:
                self._join(sock, self.interface)
            sock.bind(self._own)
        except OSError as error:
            sock.close()
            taken = error.errno == errno.EADDRINUSE
            problem = "this port is taken" if taken else (error.strerror or "not usable").lower()
            allowed = "an address of this machine with a free port, such as --listen 7264"
            raise ScenarioError("listen", shown(self._own), allowed, problem) from None
        return sock

    def _join(self, sock: socket.socket, interface: str) -> None:
        """Bind the socket to the interface and join the nodes' multicast group. Raises OSError, always outside Linux."""
        if sys.platform == "linux":
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, interface.encode())
            group = socket.inet_pton(socket.AF_INET6, GROUP) + struct.pack("@I", self._index)
            sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, group)
            sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, 0)
        else:  # other systems would open the port on every interface
            raise OSError(errno.ENOTSUP, "multicast works only on Linux; list the peers instead")


class Datagrams:
    """Sends and receives on a bound socket without blocking. Network errors are counted, because links come and go."""

    def __init__(self, context: Context, sock: socket.socket) -> None:
        self._context, self._loop = context, asyncio.get_running_loop()
        self._receive: Callable[[bytes, Address], None] = lambda frame, address: None
        self._index = self._quiet_checks = 0
        self._use(sock)

    def _use(self, sock: socket.socket) -> None:
        self._socket, self._is_open = sock, True
        sock.setblocking(False)
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)

    def follow_interface(self, endpoint: Endpoint) -> None:
        """Open a new socket whenever the endpoint's interface has disappeared and returned, as a USB adapter may."""
        # The last field of the group's IPv6 socket address is the interface's index.
        self._index = endpoint.listed[0][3]
        self._context.every(CHECK_INTERFACE_S, lambda: self._check_interface(endpoint))

    def _check_interface(self, endpoint: Endpoint) -> None:
        """Reopen the multicast socket if it is closed, its interface has changed, or nothing has arrived for long."""
        previous, self._index = self._index, endpoint.look_up_interface()
        self._quiet_checks += 1
        if self._is_open and self._index == previous and self._quiet_checks < QUIET_CHECKS:
            return
        self.close()
        if not self._index:
            text = f"the interface {endpoint.interface} has disappeared; the node waits for its return"
            self._context.warn("interface missing", text)
            return
        try:
            self._use(endpoint.open())
        except ScenarioError as error:
            text = f"the interface {endpoint.interface} cannot be used, and the node keeps trying: {error}"
            self._context.warn("interface missing", text)
            return
        self._quiet_checks = 0
        self.listen(self._receive)
        if self._index != previous:
            log.info("the interface %s has returned", endpoint.interface)

    def send(self, frame: bytes, address: Address) -> None:
        """Send one datagram."""
        if not self._is_open:
            self._context.counters["send failed"] += 1
            return
        try:
            self._socket.sendto(frame, address)
        except OSError as error:
            self._context.warn("send failed", f"cannot send to {shown(address)}: {error.strerror}")

    def listen(self, receive: Callable[[bytes, Address], None]) -> None:
        """Pass each datagram to `receive` from now on."""
        self._receive = receive
        self._loop.add_reader(self._socket, self._read, receive)

    def _read(self, receive: Callable[[bytes, Address], None]) -> None:
        """Pass up to `READS_AT_ONCE` waiting datagrams to `receive`."""
        self._quiet_checks = 0
        for _ in range(READS_AT_ONCE):
            try:
                frame, address = self._socket.recvfrom(65_536)
            except OSError:  # nothing is left, or Windows reports that an earlier datagram was refused
                return
            receive(frame, address)

    def close(self) -> None:
        """Stop listening, and close the socket."""
        if self._is_open:
            self._is_open = False
            self._loop.remove_reader(self._socket)
            self._socket.close()

"""One MQTT 5 connection to a broker, which paho runs on the node's event loop. Section numbers refer to MQTT 5.0.

A connection is never reopened, because paho would then repeat a refused message for ever. The bridge makes a new
`Connection` instead, and decides itself what to send again.

paho closes the connection over some packets that Mosquitto sends: a property with the character U+FEFF or an unknown
payload format, and the reason "Packet too large" in a PUBACK. The broker would repeat such a PUBLISH after every
reconnection. `_Client` therefore reads these two packets itself, which needs private names of paho.
"""

import asyncio
import math
import socket
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from paho.mqtt.client import PUBACK, PUBLISH, Client
from paho.mqtt.enums import CallbackAPIVersion, MQTTErrorCode, MQTTProtocolVersion
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties
from paho.mqtt.subscribeoptions import SubscribeOptions

from backend.real.mqtt.packets import Delivery, Publication, packed_properties, read_publish, refusal

CLIENT_ID = "ringcast"
"""All nodes use this id. A node thus resumes the session of its predecessor, and a broker serves one node at a time."""
SESSION_S = 86_400
RECEIVE_MAXIMUM = 32_000
"""The number of unacknowledged messages that the broker may send. It is below half of the 65,535 packet ids."""
CONNECT_TIMEOUT_S = 0.1
"""Connecting blocks the event loop, but a broker on loopback answers at once."""
READS_AT_ONCE = 64


class Limits(NamedTuple):
    """The limits that a broker announces in its CONNACK, with the defaults of section 3.2.2.3."""

    receive_maximum: int = 65_535
    packet_bytes: int = 1 << 28
    qos: int = 2
    has_retain: bool = True
    has_identifiers: bool = True


LIMIT_PROPERTIES = (
    "ReceiveMaximum", "MaximumPacketSize", "MaximumQoS", "RetainAvailable", "SubscriptionIdentifierAvailable",
)  # fmt: skip


class Listener(Protocol):
    """The receiver of a connection's events."""

    def on_connect(self, has_session: bool) -> None: ...
    def on_subscribe(self, packet_id: int, problem: str | None) -> None: ...
    def on_message(self, delivery: Delivery) -> None: ...
    def on_published(self, packet_id: int, problem: str | None) -> None: ...


class _Client(Client):
    """A paho client that passes PUBLISH packets on unparsed, and accepts every reason code in a PUBACK."""

    on_packet: Callable[[int, bytes], None]
    problem: str | None = None  # why the broker has refused the message, during `on_publish`
    packets = 0

    def _packet_handle(self) -> MQTTErrorCode:
        """Override paho's packet dispatch: pass a PUBLISH on raw, and strip a PUBACK's reason code into `problem`."""
        self.packets += 1
        header, body = self._in_packet["command"], self._in_packet["packet"]
        # The upper four bits of the first byte are the packet's type.
        if header & 0xF0 == PUBLISH:
            self.on_packet(header, bytes(body))
            return MQTTErrorCode.MQTT_ERR_SUCCESS
        if header & 0xF0 == PUBACK and len(body) > 2:
            # The reason code follows the two bytes of the packet id. paho gets only the id, which means success.
            self.problem = refusal(body[2])
            self._in_packet["packet"], self._in_packet["remaining_length"] = body[:2], 2
        result = super()._packet_handle()
        self.problem = None
        return result


@dataclass
class _Packed:
    """Properties that are encoded already, in the form that paho's `publish` takes."""

    data: bytes

    def pack(self) -> bytes:
        return self.data


class Connection:
    """A connection that resumes the broker's session. `limits` is valid from `Listener.on_connect` on."""

    def __init__(self, listener: Listener) -> None:
        """Create a paho client that runs on the current event loop and reports to `listener`. It does not connect yet."""
        self._listener, self._loop, self.limits = listener, asyncio.get_running_loop(), Limits()
        self._closed, self._problem = asyncio.Event(), "has closed the connection"
        self._client = client = _Client(
            CallbackAPIVersion.VERSION2, CLIENT_ID, protocol=MQTTProtocolVersion.MQTTv5, manual_ack=True
        )
        client.connect_timeout = CONNECT_TIMEOUT_S
        client.max_inflight_messages = 0  # the caller obeys the broker's Receive Maximum
        # These callbacks let the event loop watch paho's socket, so that paho needs no thread.
        client.on_socket_open, client.on_socket_close = self._on_socket_open, self._on_socket_close
        client.on_socket_register_write = lambda _, __, sock: self._loop.add_writer(sock, client.loop_write)
        client.on_socket_unregister_write = self._on_written
        client.on_connect, client.on_disconnect = self._on_connect, self._on_disconnect
        client.on_subscribe, client.on_packet = self._on_subscribe, self._on_packet
        client.on_publish = lambda _, __, packet_id, *___: listener.on_published(packet_id, client.problem)

    async def run(self, host: str, port: int) -> str:
        """Connect, and serve the connection until it ends.

        Return why it ended, as a phrase such as "cannot be reached" that follows the broker's name in a warning.
        """
        connect_properties = _properties(
            PacketTypes.CONNECT, ReceiveMaximum=RECEIVE_MAXIMUM, SessionExpiryInterval=SESSION_S
        )
        try:
            self._client.connect(host, port, clean_start=False, properties=connect_properties)
        except OSError:
            return "cannot be reached"
        try:
            while not self._closed.is_set():
                self._client.loop_misc()  # sends the keep-alive packets
                with suppress(TimeoutError):
                    async with asyncio.timeout(0.5):
                        await self._closed.wait()
        finally:
            self._client.disconnect()
            self._client.loop_write()
            self._client._sock_close()  # the broker may have stopped reading
        return self._problem

    def subscribe(self, wanted: str, qos: int, *, fetch_retained: bool = True, identifier: int = 0) -> int:
        """Subscribe to other clients' messages that match the topic filter `wanted`, and return the request's packet id.

        With `fetch_retained`, the broker first sends its retained messages. A broker that supports subscription identifiers
        marks each matching message with `identifier`, unless that is 0.
        """
        retain_handling = 0 if fetch_retained else SubscribeOptions.RETAIN_DO_NOT_SEND
        options = SubscribeOptions(qos, noLocal=True, retainAsPublished=True, retainHandling=retain_handling)
        values = {"SubscriptionIdentifier": identifier} if identifier and self.limits.has_identifiers else {}
        properties = _properties(PacketTypes.SUBSCRIBE, **values)
        return self._client.subscribe(wanted, options=options, properties=properties)[1] or 0

    def publish(self, m: Publication) -> int:
        """Send a message, and return its packet id. `on_published` follows its PUBACK, or with QoS 0 its transmission."""
        left_s = None if m.expires_s is None else max(1, math.ceil(m.expires_s - self._loop.time()))
        properties: Any = _Packed(packed_properties(m.properties, left_s))
        return self._client.publish(m.topic, m.payload, m.qos, m.retain, properties).mid

    def acknowledge(self, packet_id: int) -> None:
        """Send the PUBACK for a message of the broker."""
        self._client.ack(packet_id, 1)

    def _on_socket_open(self, _: Client, __: None, sock: Any) -> None:
        # Without this option, a small packet can wait 40 ms for the acknowledgement of the previous packet.
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._loop.add_reader(sock, self._read)

    def _on_socket_close(self, _: Client, __: None, sock: Any) -> None:
        self._loop.remove_reader(sock)
        self._closed.set()

    def _on_written(self, _: Client, __: None, sock: Any) -> None:
        """Stop watching the socket for writability, because paho has nothing left to send."""
        self._loop.remove_writer(sock)

    def _read(self) -> None:
        """Let paho read up to `READS_AT_ONCE` packets from the socket, and close the socket on a malformed packet."""
        try:
            for _ in range(READS_AT_ONCE):
                before = self._client.packets
                self._client.loop_read()
                # Stop when the socket has no further complete packet.
                if self._client.packets == before:
                    return
        except (ValueError, LookupError) as error:
            self._problem = f"has sent a malformed packet ({error})"
            self._client._sock_close()

    def _on_connect(self, _: Client, __: None, flags: Any, reason: Any, properties: Any) -> None:
        """Handle the CONNACK: record why the broker refuses, or else store its limits and tell the listener."""
        if reason.is_failure:
            self._problem = f"refuses the connection ({reason})"
            if reason == "Not authorized":
                self._problem += ", so it needs a listener on loopback with `allow_anonymous true`"
            return
        # A limit that the broker does not announce keeps its default.
        announced: list[Any] = [
            getattr(properties, name, default)
            for name, default in zip(LIMIT_PROPERTIES, Limits(), strict=True)
        ]
        self.limits = Limits(*announced)
        self._listener.on_connect(flags.session_present)

    def _on_disconnect(self, _: Client, __: None, flags: Any, reason: Any, ___: Any) -> None:
        """Record why the connection has ended, if it timed out or the broker gave a reason."""
        if reason == "Keep alive timeout":
            self._problem = "does not answer"
        elif flags.is_disconnect_packet_from_server and reason.is_failure:
            self._problem = f"has closed the connection ({reason})"

    def _on_subscribe(self, _: Client, __: None, packet_id: int, reasons: list[Any], ___: Any) -> None:
        self._listener.on_subscribe(packet_id, str(reasons[0]) if reasons[0].is_failure else None)

    def _on_packet(self, header: int, body: bytes) -> None:
        self._listener.on_message(read_publish(header, body, self._loop.time()))


def _properties(packet_type: int, **values: int) -> Any:
    """Return paho's MQTT properties for a packet of this type, with these values by property name."""
    made = Properties(packet_type)  # type: ignore[no-untyped-call]
    for name, value in values.items():
        setattr(made, name, value)
    return made

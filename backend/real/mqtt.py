"""The bridge between a node and the MQTT 5 broker on its machine, of which the node is an ordinary client.

Everything that the broker's other clients publish goes into the network, and everything that the node receives goes to
the broker. The bridge marks its own messages with a user property, so that no bridge sends them into the network again.

A message with QoS 1 is acknowledged to the broker only when the node has taken it. While the node is congested, further
messages therefore wait in the broker's queue. The broker also keeps the bridge's session while the connection is broken,
and then sends all unacknowledged messages again; the bridge recognises the messages that it already has.
"""

import asyncio
import secrets
import socket
from collections.abc import Callable
from typing import Any, NamedTuple

from paho.mqtt.client import Client, MQTTMessage
from paho.mqtt.enums import CallbackAPIVersion, MQTTErrorCode, MQTTProtocolVersion
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties
from paho.mqtt.subscribeoptions import SubscribeOptions

from backend.real.context import log, printable, put_bounded
from backend.real.node import Node
from backend.real.topics import check
from engine.core.errors import ScenarioError

MARK = "ringcast-sender"
MOST_WAITING = 4096
"""Messages of the broker that wait for the node. Only messages with QoS 0 can exceed this number."""
WINDOW = 64
"""Messages in flight between the broker and the bridge, in each direction."""
SESSION_S = 600
"""For so long the broker collects messages for a bridge that has lost its connection."""
STORED, LIVE = 1, 2
"""Subscription identifiers. The first subscription fetches the retained messages, and the second replaces it at once."""
RETAIN_HANDLING = {
    STORED: SubscribeOptions.RETAIN_SEND_ON_SUBSCRIBE,
    LIVE: SubscribeOptions.RETAIN_DO_NOT_SEND,
}


def _properties(packet: int, **values: Any) -> Any:
    made = Properties(packet)  # type: ignore[no-untyped-call]
    for name, value in values.items():
        setattr(made, name, value)
    return made


class Waiting(NamedTuple):
    """A message of the broker. Its packet id is valid only on the connection on which it arrived."""

    message: MQTTMessage
    connection: int
    is_duplicate: bool
    is_of_later_session: bool


class Bridge:
    """Connects a running node to a broker, and connects again whenever the connection is lost."""

    def __init__(self, node: Node, host: str, port: int) -> None:
        self._node, self._host, self._port = node, host, port
        self._waiting: asyncio.Queue[Waiting] = asyncio.Queue()
        self._received: dict[
            int, int
        ] = {}  # hashes of the session's latest messages with QoS 1, by packet id
        self._connection = 0  # the number of connections that have ended
        self._sessions = 0
        self._connected = asyncio.Event()
        self._acknowledgements_due = len(RETAIN_HANDLING)  # of subscriptions
        loop = asyncio.get_running_loop()

        def soon(action: Callable[..., None], *args: Any) -> None:
            loop.call_soon_threadsafe(action, *args)  # paho calls back from its own thread

        def disconnected(*_: Any) -> None:
            self._connection += (
                1  # in paho's thread, so that it precedes the next connection even if the loop is late
            )
            soon(self._on_trouble, "has closed the connection")

        self._client = client = Client(
            CallbackAPIVersion.VERSION2,
            client_id=f"ringcast{secrets.token_hex(7)}",
            protocol=MQTTProtocolVersion.MQTTv5,
            manual_ack=True,
        )
        client.reconnect_delay_set(1, 2)
        client.on_connect = lambda _, __, flags, reason, ___: soon(
            self._on_connect, reason, flags.session_present
        )
        client.on_subscribe = lambda _, __, ___, reasons, ____: soon(self._on_subscribe, reasons[0])
        client.on_message = lambda _, __, message: soon(self._on_message, message, self._connection)
        client.on_connect_fail = lambda *_: soon(self._on_trouble, "cannot be reached")
        client.on_disconnect = disconnected
        client.on_publish = lambda _, __, ___, reason, ____: soon(self._on_publish, reason)
        client.on_socket_open = lambda _, __, sock: _send_at_once(sock)

    async def run(self, stop: asyncio.Event) -> None:
        """Pass messages in both directions until `stop` is set."""
        client = self._client
        properties = _properties(PacketTypes.CONNECT, ReceiveMaximum=WINDOW, SessionExpiryInterval=SESSION_S)
        client.connect_async(self._host, self._port, properties=properties)  # only the first start is clean
        client.loop_start()
        try:
            async with asyncio.TaskGroup() as group:
                tasks = group.create_task(self._export()), group.create_task(self._import())
                await stop.wait()
                for task in tasks:
                    task.cancel()
        finally:
            client.on_disconnect = None
            client.disconnect(properties=_properties(PacketTypes.DISCONNECT, SessionExpiryInterval=0))
            client.loop_stop()

    def _on_connect(self, reason: Any, has_session: bool) -> None:
        if reason.is_failure:
            self._on_trouble(f"refuses the connection ({reason})")
            return
        if not has_session:
            self._received.clear()
            self._sessions += 1
            if self._sessions > 1:
                self._warn("has lost the node's session, so messages of its clients may be missing")
        elif self._acknowledgements_due == 0:
            self._on_ready()
            return
        for identifier, retained in RETAIN_HANDLING.items():
            options = SubscribeOptions(qos=1, noLocal=True, retainAsPublished=True, retainHandling=retained)
            properties = _properties(PacketTypes.SUBSCRIBE, SubscriptionIdentifier=identifier)
            self._client.subscribe("#", options=options, properties=properties)
        self._acknowledgements_due = len(RETAIN_HANDLING)

    def _on_subscribe(self, reason: Any) -> None:
        self._acknowledgements_due -= 1
        if reason.is_failure:
            self._warn(f"refuses the subscription to all topics ({reason})")
        if self._acknowledgements_due == 0:
            self._on_ready()

    def _on_ready(self) -> None:
        self._connected.set()
        log.info("connected to the MQTT broker at %s:%d", self._host, self._port)

    def _on_publish(self, reason: Any) -> None:
        if reason.is_failure:
            self._warn(f"refuses messages from the network ({reason})")

    def _on_trouble(self, problem: str) -> None:
        self._connected.clear()
        self._warn(f"{problem}; the node keeps trying")

    def _warn(self, problem: str) -> None:
        self._node.context.warn("broker errors", f"the MQTT broker at {self._host}:{self._port} {problem}")

    def _on_message(self, message: MQTTMessage, connection: int) -> None:
        is_duplicate = False
        if message.qos:
            digest = hash((message.topic, bytes(message.payload)))
            is_duplicate = bool(message.dup) and self._received.get(message.mid) == digest
            put_bounded(self._received, message.mid, digest, 2 * WINDOW)
        if message.qos == 0 and self._waiting.qsize() >= MOST_WAITING:
            self._node.context.warn(
                "queue full", "MQTT messages with QoS 0 are dropped, because the network is busy"
            )
        else:
            self._waiting.put_nowait(Waiting(message, connection, is_duplicate, self._sessions > 1))

    async def _export(self) -> None:
        while True:
            m, connection, is_duplicate, again = await self._waiting.get()
            is_marked = any(name == MARK for name, _ in getattr(m.properties, "UserProperty", ()))
            if not (is_duplicate or is_marked) and self._fits(m):
                stored = bool(m.retain) and STORED in getattr(m.properties, "SubscriptionIdentifier", ())
                topics = await self._node.ready_to_publish(m.qos)
                topics.publish(m.topic, bytes(m.payload), m.qos, bool(m.retain), stored=stored, again=again)
            if connection == self._connection:
                self._client.ack(m.mid, m.qos)

    async def _import(self) -> None:
        count = 0
        async for m in self._node:
            await self._connected.wait()
            if self._fits(m):
                mark = _properties(PacketTypes.PUBLISH, UserProperty=(MARK, printable(m.sender)))
                sent = self._client.publish(m.topic, m.payload, m.qos, m.retain, mark)
                count += 1
                while count % WINDOW == 0 and self._connected.is_set():  # paho's own queue has no limit
                    if sent.rc != MQTTErrorCode.MQTT_ERR_SUCCESS or sent.is_published():
                        break
                    await asyncio.sleep(0.002)

    def _fits(self, m: Any) -> bool:
        try:
            check(m.topic, m.payload, m.qos)
        except ScenarioError as error:
            text = f"an MQTT message on {m.topic[:80]} is dropped: {error}"
            self._node.context.warn("messages refused", printable(text))
            return False
        return True


def _send_at_once(sock: Any) -> None:
    """Without this, a small packet can wait 40 ms for the acknowledgement of the previous packet."""
    sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

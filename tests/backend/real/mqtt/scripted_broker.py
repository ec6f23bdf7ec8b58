"""Lets a test take the broker's side of a bridge's connection, packet by packet. Section numbers refer to MQTT 5.0."""

import asyncio
import json
import socket
from contextlib import asynccontextmanager

import ringcast
from backend.real.mqtt.bridge import Bridge

CONNECT, CONNACK, PUBLISH, PUBACK, SUBSCRIBE, SUBACK, DISCONNECT = 0x10, 0x20, 0x30, 0x40, 0x80, 0x90, 0xE0
CLAIM, VERSION = "$ringcast/node", "$SYS/broker/version"


async def until(condition):
    while not condition():
        await asyncio.sleep(0.005)


def length_of(data):
    """Encode a length below 16,384 as a Variable Byte Integer (section 1.5.5)."""
    high, low = divmod(len(data), 128)
    return bytes([low + 128, high] if high else [low])


class ScriptedBroker:
    """A port on loopback that refuses connections until `accept` is called."""

    def __init__(self, sock):
        self._listener, self._socket, self._loop = sock, None, asyncio.get_running_loop()
        sock.bind(("127.0.0.1", 0))
        sock.setblocking(False)
        self.port = sock.getsockname()[1]

    def hang_up(self):
        if self._socket:
            self._socket.close()

    async def accept(self):
        """End the previous connection, and wait for the next CONNECT."""
        self.hang_up()
        self._listener.listen()
        self._socket, _ = await self._loop.sock_accept(self._listener)
        await self.receive(CONNECT)

    async def connect(self, *stored, has_session=False, properties=b"", granted=1, version_id=0):
        """Accept a bridge, and answer its four subscriptions.

        `stored` has the topic and payload of each retained message. Only the version has a packet id, `version_id`.
        """
        await self.accept()
        self.send(CONNACK, bytes([has_session, 0]) + length_of(properties) + properties)
        for wanted in CLAIM, VERSION, "#", "#":
            _, body = await self.receive(SUBSCRIBE)
            assert body[:-1].endswith(wanted.encode())
            # The first property is the subscription's identifier, and bit 5 of the options declines retained messages.
            for topic, payload in () if body[-1] & 32 else stored:
                if topic == wanted or (wanted == "#" and not topic.startswith("$")):
                    packet_id, identifier = version_id if topic == VERSION else 0, body[3 : 3 + body[2]]
                    self.publish(topic, payload, packet_id=packet_id, retain=True, properties=identifier)
            self.send(SUBACK, body[:2] + bytes([0, granted]))

    def send(self, header, body):
        self._socket.sendall(bytes([header]) + length_of(body) + body)

    def publish(self, topic, payload, *, packet_id=0, retain=False, properties=b""):
        """Send a PUBLISH (section 3.3), which has QoS 1 if it has a packet id."""
        start = len(topic).to_bytes(2) + topic.encode() + (packet_id.to_bytes(2) if packet_id else b"")
        header = PUBLISH | 2 * bool(packet_id) | retain
        self.send(header, start + length_of(properties) + properties + payload)

    async def _read(self, size):
        data = b""
        while len(data) < size:
            part = await self._loop.sock_recv(self._socket, size - len(data))
            assert part, "the bridge has closed the connection"
            data += part
        return data

    async def receive(self, kind):
        """Return the first byte and the body of the next packet of this kind."""
        while True:
            header, size = await self._read(2)
            if size >= 128:
                size += 128 * (await self._read(1))[0] - 128
            body = await self._read(size)
            if header & 0xF0 == kind:
                return header, body

    async def message(self, topic):
        """Return the packet id and the payload of the next PUBLISH on this topic, which must have no properties."""
        start = len(topic).to_bytes(2) + topic.encode()
        while True:
            header, body = await self.receive(PUBLISH)
            if body.startswith(start):
                rest, id_bytes = body.removeprefix(start), 2 if header & 6 else 0
                return rest[:id_bytes], rest[id_bytes + 1 :]

    async def claim(self):
        return json.loads((await self.message(CLAIM))[1])


@asynccontextmanager
async def bridged():
    """Yield a node without peers, its broker, and the event that stops the bridge between them."""
    with socket.socket() as sock:
        broker, stop = ScriptedBroker(sock), asyncio.Event()
        try:
            async with ringcast.Node(listen=0, name="here") as node, asyncio.TaskGroup() as group:
                group.create_task(Bridge(node, "127.0.0.1", broker.port).run(stop))
                yield node, broker, stop
                stop.set()
        finally:
            broker.hang_up()

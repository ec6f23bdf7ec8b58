"""The bridge and Mosquitto on loopback, with a relay between them that breaks their connection."""

import asyncio
import shutil
import socket
import subprocess

import pytest

import ringcast
from backend.real.mqtt import Bridge
from tests.long import apt

pytestmark = pytest.mark.timeout(120)


@pytest.fixture
def port(tmp_path):
    if not all(shutil.which(x, path="/usr/sbin:/usr/bin") for x in ("mosquitto", "mosquitto_pub")):
        apt.install("Mosquitto", "mosquitto", "mosquitto-clients")
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    (tmp_path / "conf").write_text(f"listener {port} 127.0.0.1\nallow_anonymous true\n")
    with subprocess.Popen(["/usr/sbin/mosquitto", "-c", tmp_path / "conf"], stderr=subprocess.PIPE) as broker:
        try:
            assert any(b"running" in line for line in broker.stderr)
            yield port
        finally:
            broker.kill()


class Relay:
    def __init__(self, port):
        self.port, self.writers, self.drops_answers = port, [], False

    async def serve(self, from_bridge, to_bridge):
        from_broker, to_broker = await asyncio.open_connection("127.0.0.1", self.port)
        self.writers += to_bridge, to_broker

        async def copy(reader, writer):
            while data := await reader.read(65_536):
                if not (self.drops_answers and writer is to_broker):
                    writer.write(data)

        await asyncio.gather(
            copy(from_bridge, to_broker), copy(from_broker, to_bridge), return_exceptions=True
        )

    def cut(self):
        self.drops_answers = False
        while self.writers:
            self.writers.pop().close()


def test_qos_1_messages_arrive_once_and_in_order_around_a_reconnection(port):
    async def publish(*payloads):
        for payload in payloads:
            options = "-h", "127.0.0.1", "-p", str(port), "-q", "1", "-r", "-t", "news", "-m", payload
            await asyncio.to_thread(subprocess.run, ["mosquitto_pub", *options], check=True)

    async def exchange():
        relay, stop = Relay(port), asyncio.Event()
        async with (
            await asyncio.start_server(relay.serve, "127.0.0.1", 0) as server,
            ringcast.Node(listen=0) as far,
            ringcast.Node(listen=0, peers=[far.address]) as near,
        ):

            async def receive(count):
                return [(await anext(far)).payload.decode() for _ in range(count)]

            far.subscribe("news")
            await publish("stored")
            bridge = asyncio.create_task(Bridge(near, *server.sockets[0].getsockname()).run(stop))
            assert await receive(1) == ["stored"]
            relay.drops_answers = True
            await publish("unacknowledged", "unacknowledged")
            assert await receive(2) == ["unacknowledged"] * 2
            relay.cut()
            await publish("away 1", "away 2")
            assert await receive(2) == ["away 1", "away 2"]
            await publish("back")
            assert await receive(1) == ["back"]
            stop.set()
            await bridge
            relay.cut()

    asyncio.run(exchange())

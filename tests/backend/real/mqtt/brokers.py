"""Starts Mosquitto brokers, `ringcast node --mqtt` processes and paho clients on loopback, for tests of the bridge."""

import logging
import re
import secrets
import select
import shutil
import socket
import subprocess
import sys
import threading
import time
from collections import deque
from contextlib import ExitStack, suppress

from paho.mqtt.client import Client
from paho.mqtt.enums import CallbackAPIVersion, MQTTProtocolVersion
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties
from paho.mqtt.subscribeoptions import SubscribeOptions

PATIENCE_S = 120
WITH_WRONG_CLOCK = """import runpy, sys, time
shift_s, seconds, nanoseconds = int(sys.argv.pop(1)), time.time, time.time_ns
time.time, time.time_ns = lambda: seconds() + shift_s, lambda: nanoseconds() + shift_s * 10**9
runpy.run_module("ringcast", run_name="__main__")"""


def mosquitto():
    """Return the path of the broker's program, or None if it is not installed."""
    return shutil.which("mosquitto") or shutil.which("mosquitto", path="/usr/sbin")


def until(condition):
    deadline = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < deadline, "the expected state was not reached"
        time.sleep(0.02)
    return result


def free_port(kind=socket.SOCK_STREAM):
    with socket.socket(type=kind) as sock:
        sock.bind(("127.0.0.1", 0))
        return sock.getsockname()[1]


def properties(packet_type=PacketTypes.PUBLISH, **values):
    made = Properties(packet_type)
    for name, value in values.items():
        setattr(made, name, value)
    return made


class Process:
    """A restartable process. `lines` has the output of its current run, which pytest also shows after a failure."""

    def launch(self, *command):
        self.popen = subprocess.Popen(
            list(map(str, command)), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )
        self.lines, self._reader = [], threading.Thread(target=self._read)
        self._reader.start()

    def _read(self):
        with self.popen.stdout as output:
            for line in output:
                self.lines.append(line)
                logging.getLogger(self.name).warning("%s", line.rstrip())

    def wait_for(self, text):
        return until(lambda: next((line for line in self.lines if text in line), None))

    def stop(self, kill=False):
        self.popen.kill() if kill else self.popen.terminate()
        self.popen.wait()
        self._reader.join()


class Broker(Process):
    def __init__(self, folder, *settings):
        self.port, self._folder, self._settings = free_port(), folder, settings
        self.name = f"broker {self.port}"
        self.start()

    def start(self, *settings):
        """Start Mosquitto, with further settings for this run. As root, it must keep its access to the folder."""
        common = [
            f"listener {self.port} 127.0.0.1",
            "allow_anonymous true",
            "user root",
            "set_tcp_nodelay true",
        ]
        files = [f"persistence_location {self._folder}/", f"persistence_file {self.port}.db"]
        path = self._folder / f"{self.port}.conf"
        path.write_text("\n".join([*common, *files, *self._settings, *settings, ""]))
        self.launch(mosquitto(), "-c", path)
        self.wait_for("running")


class Node(Process):
    def __init__(self, name, broker_port, peer_ports):
        self.name, self.port = name, free_port(socket.SOCK_DGRAM)
        self._options = ["--name", name, "--listen", self.port, "--mqtt", broker_port]
        self._options += [f"--peer={port}" for port in peer_ports]
        self.start()

    def start(self, clock_shift_s=0):
        self.launch(sys.executable, "-c", WITH_WRONG_CLOCK, clock_shift_s, "node", *self._options)

    def count(self, counter):
        """Return a counter of a node that has stopped."""
        found = re.search(rf"{counter}: ([\d,]*\d)", self.wait_for("stopped; "))
        return int(found[1].replace(",", "")) if found else 0


class Application:
    """An MQTT client with a persistent session. `messages` lists what it has received."""

    def __init__(self, broker, *filters):
        self.messages, is_ready = [], threading.Event()
        name = f"application{secrets.token_hex(6)}"
        self.client = client = Client(CallbackAPIVersion.VERSION2, name, protocol=MQTTProtocolVersion.MQTTv5)
        client.on_message = lambda _, __, message: self.messages.append(message)
        client.on_connect = lambda *_: client.subscribe([(x, SubscribeOptions(1)) for x in filters])
        client.on_subscribe = lambda *_: is_ready.set()
        client.reconnect_delay_set(0.1, 0.1)
        wishes = properties(PacketTypes.CONNECT, SessionExpiryInterval=3600, ReceiveMaximum=65_535)
        # Mosquitto 2.0.11 does not save a session that began with a clean start.
        client.connect("127.0.0.1", broker.port, clean_start=False, properties=wishes)
        client.loop_start()
        until(is_ready.is_set)

    def publish(self, topic, *payloads, **options):
        """Publish each payload with QoS 1, and wait until the broker has accepted them all."""
        until(self.client.is_connected)
        sent = [self.client.publish(topic, payload, 1, **options) for payload in payloads]
        until(lambda: all(info.is_published() for info in sent))

    def texts(self):
        return [message.payload.decode() for message in self.messages]

    def receive_until(self, last):
        """Return the payloads so far, as soon as `last` is among them."""
        until(lambda: last in self.texts())
        return self.texts()

    def close(self):
        self.client.disconnect(properties=properties(PacketTypes.DISCONNECT, SessionExpiryInterval=0))
        self.client.loop_stop()
        self.client._reset_sockets()  # paho leaves its socket pair to the garbage collector


class Relay:
    """The base of a thread that forwards traffic from its own port to the port `target`."""

    def __init__(self, sock, target):
        self._socket, self._target, self.port = sock, ("127.0.0.1", target), sock.getsockname()[1]
        self._is_open, self._thread = True, threading.Thread(target=self._run)
        self._thread.start()

    def close(self):
        self._is_open = False
        self._thread.join()
        self._socket.close()


class Link(Relay):
    """A UDP link between two nodes, which can be cut or delayed."""

    works, delay_s = True, 0.0

    def __init__(self, target):
        sock = socket.socket(type=socket.SOCK_DGRAM)
        sock.bind(("127.0.0.1", 0))
        super().__init__(sock, target)

    def _run(self):
        other, waiting = None, deque()
        while self._is_open:
            if select.select([self._socket], [], [], 0.002 if waiting else 0.05)[0]:
                frame, source = self._socket.recvfrom(65_536)
                other = other if source == self._target else source
                if self.works and other:
                    receiver = other if source == self._target else self._target
                    waiting.append((time.monotonic() + self.delay_s, frame, receiver))
            while waiting and waiting[0][0] <= time.monotonic():
                self._socket.sendto(*waiting.popleft()[1:])


class Proxy(Relay):
    """A TCP connection from a node to its broker. It breaks when the node sends `POISON`, or when `cuts` is raised."""

    POISON = b"poison"
    cuts, drops_requests = 0, False

    def __init__(self, target):
        super().__init__(socket.create_server(("127.0.0.1", 0)), target)

    def _run(self):
        while self._is_open:
            if select.select([self._socket], [], [], 0.05)[0]:
                node, _ = self._socket.accept()
                with node, suppress(OSError), socket.create_connection(self._target) as broker:
                    self._copy(node, broker)
                self.drops_requests = False

    def _copy(self, node, broker):
        cuts = self.cuts
        while self._is_open and cuts == self.cuts:
            for source in select.select([node, broker], [], [], 0.05)[0]:
                data = source.recv(65_536)
                if not data or (source is node and self.POISON in data):
                    return
                if source is broker or not self.drops_requests:
                    (node if source is broker else broker).sendall(data)


class Lab(ExitStack):
    """Starts the parts of a test, and stops all of them at its end."""

    def __init__(self, folder):
        super().__init__()
        self._folder = folder

    def broker(self, *settings):
        self.callback((broker := Broker(self._folder, *settings)).stop, kill=True)
        return broker

    def node(self, name, broker, *peers):
        self.callback((node := Node(name, broker.port, [x.port for x in peers])).stop, kill=True)
        return node

    def relay(self, kind, target):
        self.callback((relay := kind(target.port)).close)
        return relay

    def application(self, broker, wanted="unused"):
        self.callback((application := Application(broker, wanted)).close)
        return application

    def retained(self, broker, wanted):
        """Return the retained payloads that a new subscriber gets, by topic."""
        application = Application(broker, wanted, "$end")
        try:
            application.publish("$end", "end")
            application.receive_until("end")
            return {m.topic: m.payload.decode() for m in application.messages if m.retain}
        finally:
            application.close()

    def wait_for_routes(self, *brokers):
        """Wait until every broker has received a message from every broker."""
        applications = [Application(broker, "probe") for broker in brokers]

        def have_all_arrived():
            for k, application in enumerate(applications):
                application.client.publish("probe", k)
            return all(len(set(x.texts())) == len(brokers) for x in applications)

        try:
            until(have_all_arrived)
        finally:
            for application in applications:
                application.close()

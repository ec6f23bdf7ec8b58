"""Tests Mosquitto's own clients across a mesh of `ringcast node --interface --mqtt`, in network namespaces.

0 - 1 - 2 - 3 - 4       The brokers are on hosts 0 and 4, which are four hops apart on either route.
 \\            /
  5 --- 6 --- 7
"""

import queue
import shutil
import subprocess
import sys
import threading
import time
from contextlib import ExitStack
from random import Random

import pytest

from backend.real.keys import write_key
from tests.long import apt
from tests.long.namespaces import namespaces

LINKS = [(0, 1), (1, 2), (2, 3), (3, 4), (0, 5), (5, 6), (6, 7), (7, 4)]
NEAR, FAR = 0, 4
PATIENCE_S = 120


class Program:
    """A process whose lines of output can be awaited."""

    def __init__(self, command):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        self.process, self.lines = subprocess.Popen(command, text=True, bufsize=1, **pipes), queue.Queue()
        self._reader = threading.Thread(
            target=lambda: [self.lines.put(x.rstrip("\n")) for x in self.process.stdout]
        )
        self._reader.start()

    def line(self):
        return self.lines.get(timeout=PATIENCE_S)

    def wait_for(self, text):
        while text not in (line := self.line()):
            assert "Traceback" not in line
        return line

    def kill(self):
        self.process.kill()
        self._reader.join()
        self.process.__exit__(None, None, None)


class Mesh:
    def __init__(self, network, stack, folder):
        self.network, self.stack, self.key, self.nodes = network, stack, folder / "key", {}
        write_key(self.key)
        self.brokers = {k: self.broker(k) for k in (NEAR, FAR)}
        self.publish(NEAR, "stored/before", "the node started", "-r")
        for k in network.hosts:
            self.start(k)
        for k in (NEAR, FAR):
            self.nodes[k].wait_for("connected to the MQTT broker")

    def run(self, k, *command):
        program = Program([*self.network.inside(k), *map(str, command)])
        self.stack.callback(program.kill)
        return program

    def broker(self, k):
        """Without a configuration, Mosquitto listens only on the loopback interface of its namespace."""
        broker = self.run(k, shutil.which("mosquitto") or "/usr/sbin/mosquitto")
        broker.wait_for("running")
        return broker

    def start(self, k):
        options = ["--mqtt", "127.0.0.1:1883"] if k in (NEAR, FAR) else []
        options += ["--name", k, "--interface", "mesh0", "--key-file", self.key]
        self.nodes[k] = self.run(k, sys.executable, "-m", "ringcast", "node", *options)

    def publish(self, k, topic, payload, *options):
        command = [*self.network.inside(k), "mosquitto_pub", "-q", "1", "-t", topic, "-s", *options]
        subprocess.run(command, input=payload.encode() if isinstance(payload, str) else payload, check=True)

    def subscribe(self, k, wanted, layout="%t %p"):
        """A subscriber, as soon as a retained message shows that it is subscribed."""
        self.publish(k, "$ready", "yes", "-r")
        subscriber = self.run(k, "mosquitto_sub", "-q", "1", "-t", "$ready", "-t", wanted, "-F", layout)
        assert subscriber.line().startswith("$ready")
        return subscriber


@pytest.fixture(scope="module")
def mesh(tmp_path_factory):
    if not all(
        shutil.which(x, path="/usr/sbin:/usr/bin") for x in ("mosquitto", "mosquitto_sub", "ip", "tc")
    ):
        apt.install("Mosquitto", "mosquitto", "mosquitto-clients", "iproute2")
    with namespaces(LINKS) as network, ExitStack() as stack:
        yield Mesh(network, stack, tmp_path_factory.mktemp("mesh"))


def test_mqtt_wildcard_subscribers_at_both_ends_of_the_mesh_get_each_message_once(mesh):
    subscribers = {k: mesh.subscribe(k, "home/+/temperature") for k in (NEAR, FAR)}
    for k, value in (NEAR, "19"), (FAR, "20"), (NEAR, "21"):
        mesh.publish(k, "home/hall/humidity", "50")
        mesh.publish(k, "home/hall/temperature", value)
        assert [x.line() for x in subscribers.values()] == [f"home/hall/temperature {value}"] * 2


def test_retained_messages_reach_later_clients(mesh):
    assert mesh.subscribe(FAR, "stored/#").line() == "stored/before the node started"
    early = mesh.subscribe(FAR, "door")
    for state in ("open", "closed"):
        mesh.publish(NEAR, "door", state, "-r")
        assert early.line() == f"door {state}"
    assert mesh.subscribe(FAR, "door", "%t %r %p").line() == "door 1 closed"


def test_an_mqtt_payload_of_64_kb_crosses_the_mesh_and_a_larger_one_is_dropped_with_a_warning(mesh):
    subscriber, payload = mesh.subscribe(FAR, "file", "%t %x"), Random(1).randbytes(65_536)
    mesh.publish(NEAR, "file", payload + b"!")
    mesh.publish(NEAR, "file", payload)
    assert subscriber.line() == f"file {payload.hex()}"
    assert "65,537 bytes" in mesh.nodes[NEAR].wait_for("an MQTT message on file is dropped")


def test_mqtt_qos_1_messages_arrive_once_and_in_order_despite_cut_links_and_killed_nodes(mesh):
    subscriber, cut = mesh.subscribe(FAR, "count", "%t %p"), mesh.network.set_link
    publisher, count = mesh.run(NEAR, "mosquitto_pub", "-q", "1", "-t", "count", "-l"), 0

    def stream():
        nonlocal count
        for _ in range(100):
            publisher.process.stdin.write(f"{count}\n")
            count += 1
            time.sleep(0.02)

    # Each step but the last leaves one route, which the step before had broken.
    steps = [
        [lambda: cut(5, 6, works=False)],
        [lambda: cut(2, 3, works=False), lambda: cut(5, 6, works=True)],
        [mesh.nodes[6].kill, lambda: cut(2, 3, works=True)],
        [mesh.nodes[1].kill, lambda: mesh.start(6)],
        [lambda: mesh.start(1)],
    ]
    for step in steps:
        first = count
        for change in step:
            change()
            stream()
        assert [subscriber.line() for _ in range(first, count)] == [f"count {k}" for k in range(first, count)]
    publisher.process.stdin.write("end\n")
    assert subscriber.line() == "count end"


def test_an_mqtt_message_published_during_a_partition_arrives_after_the_partition_ends(mesh):
    subscriber, middle = mesh.subscribe(FAR, "letter"), [(2, 3), (6, 7)]
    for link in middle:
        mesh.network.set_link(*link, works=False)
    mesh.publish(NEAR, "letter", "late")
    with pytest.raises(queue.Empty):  # which also shows that there is no other way between the hosts
        subscriber.lines.get(timeout=6)
    for link in middle:
        mesh.network.set_link(*link, works=True)
    assert subscriber.line() == "letter late"


def test_messages_wait_while_the_broker_restarts(mesh):
    mesh.brokers[FAR].kill()
    mesh.nodes[FAR].wait_for("the node keeps trying")
    mesh.publish(NEAR, "meanwhile", "kept", "-r")
    mesh.brokers[FAR] = mesh.broker(FAR)
    assert mesh.subscribe(FAR, "meanwhile").line() == "meanwhile kept"

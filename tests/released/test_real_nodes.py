"""Tests that the key files, claims and testbed reports of released versions still work, and that their nodes are refused.

A version's `peer.py` reads and writes its frames without Ringcast's code. All sockets are on loopback.
"""

import json
import re
import runpy
import socket
import subprocess
from contextlib import ExitStack
from itertools import count
from types import SimpleNamespace

import msgspec
import pytest
from msgspec import msgpack

from backend.real.mqtt.claim import Claimant
from backend.real.versions import MESSAGE_VERSION
from tests.backend.real.mqtt.brokers import Lab, mosquitto, until
from tests.backend.support import scenario, wait_for
from tests.released.support import COMMAND, HERE, each_version, frozen, paths, within

PATIENCE_S = 60


def key_in(file):
    return bytes.fromhex(file.read_text("utf-8"))


@each_version("node")
def test_a_new_key_file_has_the_released_format(ringcast, tmp_path, version):
    ringcast("key", tmp_path / "new.key")
    assert len(key_in(tmp_path / "new.key")) == len(key_in(HERE / version / "node/test.key"))


@pytest.fixture
def sock():
    with socket.socket(type=socket.SOCK_DGRAM) as sock:
        sock.bind(("127.0.0.1", 0))
        sock.settimeout(PATIENCE_S)
        yield sock


@pytest.fixture
def start_node(files_of, tmp_path, version):
    """Provide a function that starts a `ringcast node` with a version's key file and protocol.

    The function returns the process, its port, and a function that reads the node's output and its log.
    """
    words = [
        x.replace("HERE", str(files_of(version))) for x in frozen(version, "node/datagrams.json")["words"]
    ]
    with ExitStack() as running:

        def start(name, *more):
            file = tmp_path / f"{name}.txt"
            command = [*COMMAND, "node", *words, "--listen=127.0.0.1:0", f"--name={name}", *more]
            with file.open("wb") as out:
                process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=out, stderr=out)
            running.enter_context(process)
            running.callback(process.kill)

            def output():
                return file.read_text("utf-8")

            wait_for(lambda: "Ctrl-C" in output(), "the node's start", PATIENCE_S)
            port = re.search(r":(\d+); Ctrl-C", output())[1]
            return SimpleNamespace(process=process, port=port, output=output)

        yield start


def deliver(start_node, receiver, has_arrived):
    """Start a node named sensor beside the receiver, and wait until its message has arrived."""
    sensor = start_node("sensor", f"--peer={receiver.port}", "--publish=hall/door")
    wait_for(lambda: "neighbour sensor" in receiver.output(), "the handshake", PATIENCE_S)
    sensor.process.stdin.write(b"open\n")
    sensor.process.stdin.flush()
    wait_for(has_arrived, "the message", PATIENCE_S)


def shake_hands(sock, version):
    """Greet the node with the frames of a released node, and then send that node's messages.

    Return the settings of the node's reply to a last challenge, which shows that it has handled all earlier frames.
    """
    peer = SimpleNamespace(**runpy.run_path(str(HERE / version / "peer.py.txt")))
    then, key = frozen(version, "node/datagrams.json"), key_in(HERE / version / "node/test.key")
    frames = [peer.unseal(key, bytes.fromhex(frame)) for frame in then["frames"]]
    (me, boot, *_), counter = frames[0], count(1 << 20)

    def recorded(purpose):
        return [items for _, _, what, _, _, items in frames if what == purpose]

    def send(purpose, to, number, items):
        sock.sendto(peer.seal(key, me, boot, next(counter), purpose, to, number, items), address)

    def receive(purpose):
        """The number and the items of the next frame with this purpose."""
        for _ in range(PATIENCE_S):  # the node also sends periodic frames
            _, _, what, _, number, items = peer.unseal(key, sock.recv(65_536))
            if what == purpose:
                return number, items
        raise AssertionError(f"no frame with the purpose {purpose}")

    first, address = sock.recvfrom(65_536)
    display = peer.unseal(key, first)[0]
    assert display == frozen("2.2.0", "node/datagrams.json")["id of display"]
    sock.sendto(bytes.fromhex(then["frames"][0]), address)
    send(peer.REPLY, display, receive(peer.CHALLENGE)[0], recorded(peer.REPLY)[0])
    for items in recorded(peer.BROADCAST):
        send(peer.BROADCAST, -1, 0, items)
    send(peer.CHALLENGE, display, 7, [])
    name, settings = msgpack.decode(receive(peer.REPLY)[1][0])  # a released node expects these two fields
    assert name == "display"
    return settings


@each_version("node/datagrams.json", slow="2.[3-9].0")
def test_a_node_refuses_a_released_node_and_names_both_versions_and_the_remedy(sock, start_node, version):
    port, then = sock.getsockname()[1], frozen(version, "node/datagrams.json")["settings"]
    display = start_node("display", f"--peer={port}", "--subscribe=#")
    settings = shake_hands(sock, version)
    assert (
        f"node sensor at 127.0.0.1:{port} is ignored: it uses the messages of Ringcast 2.7.0 or earlier, "
        f"and this node uses those of {MESSAGE_VERSION}; upgrade all nodes together"
    ) in display.output().splitlines()
    assert "neighbour sensor" not in display.output()
    assert "sensor: " not in display.output()
    # The released node refuses this node too, even if both have a plug-in with the same hash.
    assert settings != then
    assert settings["source"] == ("built-in" if then["source"].startswith("Ringcast") else then["source"])


@pytest.mark.slow
@each_version("node/datagrams.json")
def test_two_nodes_exchange_a_message_with_a_released_key_file_and_protocol(start_node, version):
    display = start_node("display", "--subscribe=#")
    deliver(start_node, display, lambda: "hall/door sensor: open" in display.output())


@pytest.mark.slow
@pytest.mark.skipif(not mosquitto(), reason="Mosquitto is not installed")
@each_version("node/claim.json")
def test_a_bridge_takes_over_a_released_claim_and_passes_messages_to_its_broker(
    start_node, tmp_path, version
):
    # The times of a claim come from the monotonic clock, so the stored times could lie in this machine's future.
    claim = frozen(version, "node/claim.json") | {"started_ns": 1, "stamp_s": 1.0}
    with Lab(tmp_path) as lab:
        broker = lab.broker()
        claims, application = lab.application(broker, "$ringcast/node"), lab.application(broker, "#")
        claims.publish("$ringcast/node", json.dumps(claim), retain=True)
        display = start_node("display", f"--mqtt=127.0.0.1:{broker.port}")
        until(lambda: len(claims.messages) > 2)  # the bridge is ready when it stamps its claim again
        deliver(start_node, display, lambda: application.texts() == ["open"])
    assert "unreadable" not in display.output()
    latest = json.loads(claims.texts()[-1])
    assert latest["name"] == "display"
    assert latest["memory"]["sessions"].keys() >= claim["memory"]["sessions"].keys()


@each_version("node/claim.json")
def test_a_released_claim_is_read_whole_and_a_new_claim_has_its_keys(version):
    claimant, then = Claimant("display", "broker"), frozen(version, "node/claim.json")
    assert claimant.read((HERE / version / "node/claim.json").read_bytes()) is None
    assert within(json.loads(msgspec.json.encode(claimant.found)), then) == then
    assert paths(then) <= paths(json.loads(claimant.publication(claimant.found.memory).payload))


@pytest.mark.slow
@each_version("names.json", having="testbed")
def test_the_testbed_report_keeps_its_released_keys(ringcast, tmp_path, monkeypatch, version):
    monkeypatch.setattr("ringcast.cli.testbed.stop_as_with_ctrl_c", lambda: None)  # keeps pytest's signals
    events = [
        {"t": 0, "do": "subscribe", "node": "1", "channel": "x"},
        {"t": 0.1, "do": "publish", "node": "0", "channel": "x"},
    ]
    document = scenario(topology={"kind": "line", "n": 2}, protocol={"name": "flooding"}, events=events)
    file, report = tmp_path / "scenario.json", tmp_path / "report.json"
    file.write_text(json.dumps({**document, "radio": {"kind": "ideal"}}), "utf-8")
    ringcast("testbed", file, "--until", 0.2, "--report", report)
    now, then = json.loads(report.read_text("utf-8")), frozen(version, "names.json")
    assert set(then["testbed report"]) <= set(now)
    assert set(then["testbed"]) <= set(now["testbed"])
    assert now["digest"] is None

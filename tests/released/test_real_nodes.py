"""Tests that the key files, datagrams and testbed reports of released versions still work. All sockets are on loopback.

A version's `peer.py` reads and writes its frames without Ringcast's code.
"""

import json
import runpy
import socket
import subprocess
import sys
from contextlib import ExitStack
from itertools import count
from pkgutil import resolve_name
from types import SimpleNamespace

import msgspec
import pytest
from msgspec import msgpack

from backend.real._mqtt_claim import Claimant
from backend.real._records import decode_record
from backend.real.context import Context
from tests.backend.real.brokers import Lab, mosquitto, until
from tests.backend.real.virtual import VirtualLoop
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
def start_node(files_of, tmp_path, sock, version):
    """Provide a function that starts a `ringcast node` whose neighbour is `sock`, and returns the file with its output."""
    words = [
        x.replace("HERE", str(files_of(version))) for x in frozen(version, "node/datagrams.json")["words"]
    ]
    words += ["--listen=127.0.0.1:0", f"--peer={sock.getsockname()[1]}", "--name=display"]
    file = tmp_path / "output.txt"
    with file.open("wb") as out, ExitStack() as running:

        def start(*more):
            process = running.enter_context(subprocess.Popen([*COMMAND, "node", *words, *more], stdout=out))
            running.callback(process.kill)
            return file

        yield start


def shake_hands(sock, version):
    """Greet the node with the frames of a released node, and return a function that sends that node's messages.

    Both run the same plug-in, or a built-in protocol whose messages have not changed since that release.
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

    def send_messages():
        for items in recorded(peer.BROADCAST):
            send(peer.BROADCAST, -1, 0, items)

    first, address = sock.recvfrom(65_536)
    display = peer.unseal(key, first)[0]
    assert display == frozen("2.2.0", "node/datagrams.json")["id of display"]
    sock.sendto(bytes.fromhex(then["frames"][0]), address)
    send(peer.REPLY, display, receive(peer.CHALLENGE)[0], recorded(peer.REPLY)[0])
    send(peer.CHALLENGE, display, 7, [])
    assert msgpack.decode(receive(peer.REPLY)[1][0]) == ["display", then["settings"]]
    return send_messages


@each_version("node", slow="2.3.0 2.4.0")
def test_a_node_shakes_hands_with_a_released_node_and_prints_its_messages(sock, start_node, version):
    output, then = start_node("--subscribe=#"), frozen(version, "node/datagrams.json")
    lines = then.get("lines") or [f"{topic} sensor: {payload}" for topic, payload, *_ in then["messages"]]
    shake_hands(sock, version)()
    wait_for(lambda: output.read_bytes().count(b"\n") >= len(lines), "the messages", PATIENCE_S)
    ordered = list if "lines" in then else sorted  # `messages` mixes QoS 0 and 1, which have no common order
    assert ordered(output.read_text("utf-8").splitlines()) == ordered(lines)


@pytest.mark.slow
@pytest.mark.skipif(not mosquitto(), reason="Mosquitto is not installed")
@each_version("node/claim.json")
def test_a_bridge_takes_over_a_released_claim_and_gets_the_properties_and_expiry_of_released_messages(
    sock, start_node, tmp_path, version
):
    # The times of a claim come from the monotonic clock, so the stored times could lie in this machine's future.
    claim = frozen(version, "node/claim.json") | {"started_ns": 1, "stamp_s": 1.0}
    then = frozen(version, "node/datagrams.json")["messages"]
    with Lab(tmp_path) as lab:
        broker = lab.broker()
        claims, application = lab.application(broker, "$ringcast/node"), lab.application(broker, "#")
        claims.publish("$ringcast/node", json.dumps(claim), retain=True)
        start_node(f"--mqtt=127.0.0.1:{broker.port}")
        send_messages = shake_hands(sock, version)
        until(lambda: len(claims.messages) > 2)  # the bridge is ready when it stamps its claim again
        send_messages()
        until(lambda: len(application.messages) >= len(then))
        retained, now = lab.retained(broker, "#"), []
    for message in application.messages:
        properties = json.loads(json.dumps(message.properties.json()))
        expires = 0 < properties.pop("MessageExpiryInterval", 0) <= 3600
        now.append(
            [
                message.topic,
                message.payload.decode(),
                message.qos,
                message.topic in retained,
                expires,
                properties,
            ]
        )
    assert sorted(now) == sorted(then)
    latest = json.loads(claims.texts()[-1])
    assert latest["name"] == "display"
    assert latest["memory"]["sessions"].keys() >= claim["memory"]["sessions"].keys()


@each_version("node/claim.json")
def test_a_released_claim_is_read_whole_and_a_new_claim_has_its_keys(version):
    claimant, then = Claimant("display", "broker"), frozen(version, "node/claim.json")
    assert claimant.read((HERE / version / "node/claim.json").read_bytes()) is None
    assert within(json.loads(msgspec.json.encode(claimant.found)), then) == then
    assert paths(then) <= paths(json.loads(claimant.publication(claimant.found.memory).payload))


@each_version("names.json", having="testbed")
def test_the_testbed_report_keeps_its_released_keys(ringcast, tmp_path, monkeypatch, version):
    monkeypatch.setattr("backend.cli.testbed.stop_as_with_ctrl_c", lambda: None)  # keeps pytest's signals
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


@pytest.mark.parametrize(
    ("name", "value"),
    [("link:MOST_ITEMS", 8192), ("node:MOST_INBOX", 4096), ("mqtt:WINDOW", 64), ("topics:REPEAT_S", 10.0)],
)
def test_a_deprecated_real_node_constant_of_version_2_2_0_keeps_its_value_and_warns(name, value):
    with pytest.deprecated_call():
        assert resolve_name(f"backend.real.{name}") == value


def old_streams(*names):
    """Return these names of the deprecated module `backend.real.streams`, whose first import warns."""
    sys.modules.pop("backend.real.streams", None)
    with pytest.deprecated_call():
        return [resolve_name(f"backend.real.streams:{name}") for name in names]


def test_the_deprecated_streams_class_of_2_2_0_still_retransmits_a_lost_record():
    streams, part = old_streams("Streams", "Part")
    loop, taken, lost, ends, closing = VirtualLoop(), [], [b"b"], [], []

    def send(channel, record):
        if isinstance(record, part):
            closing.append(record.is_closing)
        if getattr(record, "data", None) in lost:
            lost.clear()
            return
        for end in ends:
            loop.call_later(0.01, end.receive, channel, record)

    callbacks = {"take": lambda *part: taken.append(part), "is_busy": lambda: False, "has_room": lambda: True}
    ends += [streams(Context(loop), origin, f"n{origin}", send=send, **callbacks) for origin in (1, 2)]
    ends[1].subscribe(5, True)
    loop.run(1)
    for data in (b"a", b"b", b"c"):
        ends[0].publish(5, data, is_repetition=False)
    loop.run(3)
    assert (lost, ends[0].kept) == ([], 3)
    assert taken == [(1, 5, b"a"), (1, 5, b"b"), (1, 5, b"c")]
    assert not any(closing[:3])
    ends[0].close()
    assert closing[-1] is True


def test_the_deprecated_stream_records_of_2_2_0_keep_their_fields_and_their_encoding():
    part, kept, outgoing = old_streams("Part", "Kept", "Outgoing")
    released = msgpack.encode([1, 7, 0, 2, None, [1.0, 2.0, 3.0], "a", True])
    closing = part(7, 0, 2, None, (1.0, 2.0, 3.0), "a", is_closing=True)
    assert msgpack.decode(released, type=part) == closing
    assert decode_record(msgpack.encode(closing)) == decode_record(released)
    stream = outgoing(1.0, 2.0, first=4)
    stream.kept.append(kept(b"x", 3.0, 33.0))
    assert (stream.expired_s, stream.end, stream.kept[0].expires_s, stream.kept[0].sent_s) == (
        2.0,
        5,
        33.0,
        0.0,
    )

"""Tests that the key files, datagrams and testbed reports of released versions still work. All sockets are on loopback.

A version's `peer.py` reads and writes its frames without Ringcast's code.
"""

import json
import runpy
import socket
import subprocess
from itertools import count
from pkgutil import resolve_name
from types import SimpleNamespace

import pytest
from msgspec import msgpack

from backend.real.context import Context
from tests.backend.real.virtual import VirtualLoop
from tests.backend.support import scenario, wait_for
from tests.released.support import COMMAND, HERE, each_version, frozen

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
def node_output(files_of, tmp_path, sock, version):
    """The file with the output of a `ringcast node` whose neighbour is `sock`."""
    words = [
        x.replace("HERE", str(files_of(version))) for x in frozen(version, "node/datagrams.json")["words"]
    ]
    words += ["--listen=127.0.0.1:0", f"--peer={sock.getsockname()[1]}", "--name=display", "--subscribe=#"]
    file = tmp_path / "output.txt"
    with file.open("wb") as out, subprocess.Popen([*COMMAND, "node", *words], stdout=out) as process:
        yield file
        process.kill()


@each_version("node")
def test_a_node_shakes_hands_with_a_released_node_and_prints_its_messages(sock, node_output, version):
    """The test sends what the released node sent. Both run the same plug-in, so the settings name no version."""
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
    assert display == then["id of display"]
    sock.sendto(bytes.fromhex(then["frames"][0]), address)
    send(peer.REPLY, display, receive(peer.CHALLENGE)[0], recorded(peer.REPLY)[0])
    send(peer.CHALLENGE, display, 7, [])
    assert msgpack.decode(receive(peer.REPLY)[1][0]) == ["display", then["settings"]]

    for items in recorded(peer.BROADCAST):
        send(peer.BROADCAST, -1, 0, items)
    wait_for(lambda: node_output.read_bytes().count(b"\n") >= len(then["lines"]), "the messages", PATIENCE_S)
    assert node_output.read_text("utf-8").splitlines() == then["lines"]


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


def test_the_deprecated_streams_class_of_2_2_0_still_retransmits_a_lost_record():
    with pytest.deprecated_call():
        streams = resolve_name("backend.real.streams:Streams")
    loop, taken, lost, ends = VirtualLoop(), [], [b"b"], []

    def send(channel, record):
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

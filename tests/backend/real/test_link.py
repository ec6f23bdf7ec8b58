"""Tests the link in virtual time: order, retries, back-pressure, and frames that must be refused."""

import os
from random import Random

import pytest
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from hypothesis import given
from hypothesis import strategies as st
from msgspec import Raw

from backend.real import link
from backend.real.context import printable
from backend.real.frames import Cipher, encode
from backend.real.keys import read_key, write_key
from engine.core.errors import ScenarioError
from tests.backend.real.virtual import KEY, Mesh, line


def items(count, size=0):
    return [encode((k, bytes(size))) for k in range(count)]


def pair(seed=1):
    return Mesh(line(2), seed=seed).run(1)


def send(mesh, sent):
    """Unicast each of the encoded items in `sent` from node 0 to node 1."""
    for item in sent:
        mesh[0].link.unicast(1, Raw(item))


def test_a_frame_has_the_documented_layout():
    from hashlib import blake2b

    header = bytes.fromhex("01 00000007 0000000000000009 0000000000000002")
    key = blake2b(header[:13] + bytes(8), key=KEY, digest_size=32).digest()
    assert Cipher(KEY, 7, 9).seal(2, b"body") == header + ChaCha20Poly1305(key).encrypt(
        header[9:], b"body", header
    )


@pytest.mark.parametrize("seed", range(5))
def test_under_loss_each_unicast_arrives_once_and_in_order_or_is_reported_as_failed(seed):
    mesh, sent = pair(seed), items(600, 200)
    mesh.loss = 0.35
    for k in range(0, 600, 6):
        send(mesh, sent[k : k + 6])
        mesh.run(0.3)
    got, back = mesh.run(2)[1].upper.got, mesh[0].upper.back
    assert got == [item for item in sent if item in got]
    assert {*got, *back} == set(sent)
    assert len(got) > len(sent) / 2
    assert back
    assert mesh[1].counters["repeated"] > 0
    assert max(len(frame) for _, frame, _ in mesh.frames) <= 1280 - 48


def test_an_unacknowledged_unicast_is_returned_to_its_sender_after_four_tries():
    mesh, sent = pair(), items(3, 1000)
    mesh.cut_link(0, 1)
    send(mesh, sent)
    assert mesh.run(0.74)[0].upper.back == []
    assert mesh.run(0.02)[0].upper.back == sent
    assert mesh[0].counters["retries"] == 3
    assert mesh[0].link.is_idle


def test_the_broadcast_of_a_node_with_no_configured_peers_reaches_a_node_that_has_it_as_a_peer():
    mesh = Mesh(line(2))
    mesh.links = []
    mesh.start(1)
    mesh.run(3)[1].link.broadcast(Raw(encode("hello")))
    assert mesh.run(1)[0].upper.got == [encode("hello")]


def test_an_unreachable_neighbour_is_forgotten_but_an_idle_neighbour_is_kept():
    mesh = pair().run(200)
    assert mesh[0].upper.gone == []
    mesh.kill(1)
    assert mesh.run(55)[0].upper.gone == []
    assert mesh.run(10)[0].upper.gone == [1]


def test_replayed_frames_are_refused_also_after_sender_or_receiver_restarts():
    mesh = pair()
    send(mesh, items(3, 1000))
    mesh[0].link.broadcast(Raw(encode("to all")))
    recorded = [entry for entry in mesh.run(1).frames if entry[0] == 0]

    def replay():
        before = list(mesh[1].upper.got)
        for entry in recorded * 2:
            mesh.hand_over(*entry)
            mesh.run(0.05)
        assert mesh[1].upper.got == before

    assert len(mesh[1].upper.got) == 4
    replay()
    assert mesh[1].counters["replayed"] == 2 * len(recorded)
    mesh.start(0)
    mesh.run(1)
    replay()
    send(mesh, [encode("after the restart")])
    assert mesh.run(1)[1].upper.got[-1] == encode("after the restart")
    mesh.kill(0)
    mesh.start(1)
    replay()
    assert mesh[1].upper.met == []


def test_every_altered_or_shortened_frame_is_refused():
    mesh = pair()
    mesh.cut_link(0, 1)
    send(mesh, [encode("secret")])
    frame = mesh.run(0.01).frames[-1][1]
    assert b"secret" not in frame
    wrong = [frame[:k] for k in range(len(frame))] + [frame + b"\0"]
    wrong += [(int.from_bytes(frame) ^ 1 << bit).to_bytes(len(frame)) for bit in range(8 * len(frame))]
    for altered in wrong:
        mesh.hand_over(0, altered, 1)
    assert (mesh[1].counters["not authentic"], mesh[1].upper.got) == (len(wrong), [])
    mesh.hand_over(0, frame, 1)
    assert mesh[1].upper.got == [encode("secret")]


@pytest.mark.slow
@given(st.lists(st.binary(max_size=200), max_size=20))
def test_invalid_datagrams_are_counted_and_get_no_answer(frames):
    mesh = pair()
    sent = len(mesh.frames)
    for frame in frames:
        mesh.hand_over(0, frame, 1)
    assert (mesh[1].counters["not authentic"], len(mesh.frames)) == (len(frames), sent)


_VALUES = st.recursive(
    st.none()
    | st.integers(-2, 7)
    | st.integers(-(2**63), 2**64 - 1)
    | st.binary(max_size=4)
    | st.text(max_size=4),
    lambda inner: st.lists(inner, max_size=4),
)
_BODIES = st.tuples(st.integers(0, 6), st.just(1), _VALUES, st.lists(_VALUES, max_size=2)) | _VALUES


@pytest.mark.slow
@given(st.lists(_BODIES.map(encode) | st.binary(max_size=30), max_size=10), st.booleans())
def test_correctly_encrypted_frames_with_arbitrary_content_do_not_break_the_link(bodies, as_neighbour):
    mesh = Mesh([(0, 1), (1, 2)]).run(1)
    cipher = mesh[1].link.neighbours[2].cipher if as_neighbour else Cipher(KEY, 9, 9)
    for counter, body in enumerate([*bodies, b"\x94\0\0\0" + b"\x91" * 60_000], 1000):
        mesh.hand_over(2, cipher.seal(counter, body), 1)
    send(mesh, [encode("still works")])
    assert mesh.run(1)[1].upper.got[-1] == encode("still works")


def test_the_table_of_unknown_senders_is_bounded():
    mesh, random = pair(), Random(1)
    for w in range(10, 2000):
        mesh.hand_over(0, Cipher(KEY, w, random.getrandbits(64)).seal(1, encode((0, -1, 0, []))), 1)
    assert len(mesh[1].link._strangers) == link.MOST_STRANGERS
    assert mesh[1].upper.met == [0]


def test_frame_counters_work_beyond_32_bits():
    mesh, sent = pair(), items(5, 1000)
    mesh[0].link._counter = 2**32 - 2
    send(mesh, sent)
    assert mesh.run(1)[1].upper.got == sent


def test_a_peer_with_a_different_key_or_a_duplicate_name_causes_one_warning(caplog):
    mesh = Mesh(line(3))
    mesh.start(0, key=bytes(32))
    mesh.start(2, name="1")
    assert mesh.run(10)[1].upper.met == []
    assert sorted(caplog.messages) == [
        *(f"a node at node:{k} has the same name as this node" for k in (1, 2)),
        *(f"frames from node:{k} are not authentic; does that node have another key?" for k in (0, 1)),
    ]


def test_a_node_warns_only_about_peers_that_have_never_answered(caplog):
    mesh = Mesh([(0, k) for k in range(6)])  # station 0 lists itself too
    mesh.kill(0)
    mesh.kill(2)
    mesh.start(3, key=bytes(32))
    mesh.start(4, "psvr2")  # it answers, and gets a warning about its settings
    mesh.run(1).start(0)
    mesh.run(3).kill(5)
    mesh.run(2)[0].link.warn_about_silence()
    named = [text.split()[3] for text in caplog.messages if text.startswith("no answer from")]
    assert named == ["node:2", "node:3"]
    assert caplog.messages.count("the peer node:0 is this node itself") == 1


def test_a_node_warns_if_nobody_answers_on_its_multicast_interface(caplog):
    mesh = Mesh(line(3))
    mesh.cut_link(1, 2)
    mesh.run(1).start(2)
    for station in mesh.run(5).stations.values():
        station.link._multicast = True
        station.link.warn_about_silence()
    assert [text.split(";")[0] for text in caplog.messages] == ["no answer on the interface yet"]


def test_a_congested_receiver_slows_its_sender():
    mesh = pair()
    mesh[1].link.backlogs.slows = lambda sender: True
    send(mesh, items(300, 1000))
    assert mesh[0].link.is_busy
    assert 40 <= len(mesh.run(1)[1].upper.got) <= 50
    del mesh[1].link.backlogs.slows
    assert len(mesh.run(1)[1].upper.got) == 300
    assert not mesh[0].link.is_busy


def test_a_link_with_a_long_round_trip_stops_sending_each_frame_twice():
    mesh = pair()
    mesh.delays_s = {0: 0.05, 1: 0.05}
    send(mesh, items(100, 1000))
    retries = mesh.run(3)[0].counters["retries"]
    assert (len(mesh.run(8)[1].upper.got), mesh[0].counters["retries"]) == (100, retries)


def test_broadcasts_are_paced_and_a_full_queue_is_reported(caplog, monkeypatch):
    monkeypatch.setattr(link, "QUEUE_BYTES", 500 * 1100)
    mesh = pair()
    for item in [encode(bytes(997))] * 505:  # each counts as 1,100 bytes
        mesh[0].link.broadcast(Raw(item))
    assert 400 <= len(mesh.run(1)[1].upper.got) <= 440
    assert mesh[0].counters["queue full"] == 5
    assert [text.split(";")[0] for text in caplog.messages] == [
        "messages are dropped, because a link's queue is full"
    ]


def test_a_key_file_is_readable_only_by_its_owner_and_never_overwritten(tmp_path):
    write_key(tmp_path / "a")
    write_key(tmp_path / "b")
    key = read_key(tmp_path / "a")
    assert len(key) == 32
    assert key != read_key(tmp_path / "b")
    assert os.name == "nt" or (tmp_path / "a").stat().st_mode & 0o777 == 0o600
    with pytest.raises(ScenarioError, match="never overwritten"):
        write_key(tmp_path / "a")
    assert read_key(tmp_path / "a") == key


@pytest.mark.parametrize("text", [b"", b"password", b"ab" * 31, b"\xff" * 64, b"0" * 64])
def test_a_file_without_a_key_is_refused(tmp_path, text):
    (tmp_path / "key").write_bytes(text)
    with pytest.raises(ScenarioError, match="holds no key"):
        read_key(tmp_path / "key")


def test_a_flood_of_one_kind_of_warning_hides_no_other_kind(caplog):
    mesh = pair()
    for k in range(300):
        mesh[0].link.receive(bytes(100), (f"stranger {k}", 1))
    mesh[0].context.warn("parts lost", "another kind")
    assert caplog.messages[32:] == [
        'further warnings of the kind "not authentic" are suppressed for up to 10 minutes',
        "another kind",
    ]
    assert mesh[0].counters["not authentic"] == 300
    mesh.run(600)[0].link.receive(bytes(100), ("latecomer", 1))
    assert "latecomer" in caplog.messages[-1]


def test_two_neighbours_with_one_name_cause_a_warning_but_a_restart_does_not(caplog):
    mesh = Mesh(line(3))
    for _ in range(3):
        mesh.run(5).start(0)
    assert mesh.run(5).total("same name") == 0
    mesh.start(2, name="0")
    assert mesh.run(10)[1].counters["same name"] > 0
    assert caplog.text.count("several neighbours are named 0") == 1


def test_only_characters_that_control_a_terminal_are_escaped():
    ordinary = "a\u200cb\u200dc\xa0d\u3000e"
    assert printable(ordinary + "\x1b\x9b\u202e\u2028") == ordinary + r"\x1b\x9b\u202e\u2028"

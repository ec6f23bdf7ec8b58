"""Tests topics, long payloads, QoS 1 and retained messages in virtual time."""

from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from backend.real.delivery import store
from backend.real.delivery.inbox import Message
from backend.real.delivery.records import Plain, Whole
from backend.real.delivery.topic_checks import check
from backend.real.frames import encode
from engine.core.errors import ScenarioError
from tests.backend.real.virtual import Mesh, line, ring


def settled(links, subscriber, wanted="#", protocol="psvr2", seed=1):
    """Return a simulated network in which one node subscribes to the filter `wanted`, after 12 s to find its routes."""
    mesh = Mesh(links, protocol, seed=seed)
    mesh[subscriber].topics.subscribe(wanted)
    return mesh.run(12)


def publish(mesh, k, payload, topic="news", qos=1, retain=False, **more):
    return mesh[k].topics.publish(topic, payload, qos, retain, **more)


@pytest.mark.parametrize(
    ("wanted", "expected"),
    [
        ("a/+", ["a/b"]),
        ("a/#", ["a", "a/b", "a/b/c"]),
        ("+/b", ["a/b", "x/b"]),
        ("a", ["a"]),
        ("$own/#", ["$own/b"]),
    ],
)
def test_filters_match_as_in_mqtt(wanted, expected):
    mesh = settled(line(3), 2, wanted)
    for topic in ("a", "a/b", "a/b/c", "x/b", "$own/b"):
        publish(mesh, 0, b"", topic)
    assert sorted(mesh.run(1)[2].inbox) == [Message(topic, b"", "host 0", 1, False) for topic in expected]
    mesh[2].topics.unsubscribe(wanted)
    publish(mesh, 0, b"", expected[0])
    assert len(mesh.run(1)[2].inbox) == len(expected)


@pytest.mark.slow
@pytest.mark.parametrize("qos", [0, 1])
def test_payloads_near_the_fragment_size_and_of_64_kb_arrive_intact(qos):
    mesh = settled(line(3), 2)
    sent = [Random(size).randbytes(size) for size in (0, *range(990, 1030), 65_536)]
    for payload in sent:
        publish(mesh, 0, payload, qos=qos)
    publish(mesh, 0, sent[-1], "news/" + "x" * 1019, qos)
    assert mesh.run(2)[2].payloads == [*sent, sent[-1]]
    assert max(len(frame) for _, frame, _ in mesh.frames) <= 1280 - 48


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "seed"), [("psvr2", 1), ("psvr2", 2), ("psvr2", 3), ("flooding", 1)])
def test_qos_1_delivers_everything_despite_frame_loss_link_cuts_crashes_and_a_partition(protocol, seed):
    mesh, sent = settled(ring(8), 4, protocol=protocol, seed=seed), []
    mesh.loss = 0.1
    faults = [
        lambda: mesh.cut_link(1, 2),
        lambda: mesh.kill(6),  # now there is no route
        lambda: mesh.start(6),
        mesh.cut.clear,
        lambda: mesh.kill(3),
    ]
    for fault in faults:
        fault()
        for _ in range(40):
            sent.append(b"%d " % len(sent) * (700 if len(sent) % 10 == 0 else 1))
            publish(mesh, 0, sent[-1])
            mesh.run(0.2)
    assert mesh.run(20)[4].payloads == sent
    assert mesh[0].counters["parts sent again"] > 0


def test_a_message_published_before_the_network_has_formed_is_still_delivered():
    mesh = Mesh(line(4), "psvr2")
    mesh[3].topics.subscribe("news")
    publish(mesh, 0, b"early")
    assert mesh.run(10)[3].payloads == [b"early"]


def test_a_restarted_subscriber_does_not_get_earlier_messages_again():
    mesh = settled(line(3), 2)
    publish(mesh, 0, b"old")
    assert mesh.run(2)[2].payloads == [b"old"]
    mesh.start(2).topics.subscribe("news")
    publish(mesh.run(0.5), 0, b"new")
    assert mesh.run(15)[2].payloads == [b"new"]
    assert mesh[2].counters["parts lost"] == 0


def test_subscribers_receive_the_messages_of_a_restarted_publisher():
    mesh = settled(line(3), 2)
    publish(mesh, 0, b"first life")
    mesh.run(1).start(0)
    publish(mesh, 0, b"second life")
    assert mesh.run(15)[2].payloads == [b"first life", b"second life"]


@pytest.mark.slow
@pytest.mark.parametrize("history", ["none", "received", "before the subscription"])
@pytest.mark.parametrize(("cut_s", "after"), [(35, []), (200, [b"after"])])
def test_the_first_or_last_message_of_a_stream_survives_a_long_partition(history, after, cut_s):
    mesh = partitioned_after(history)
    publish(mesh, 0, b"waits")
    mesh.run(cut_s).cut.clear()
    for payload in after:
        publish(mesh, 0, payload)
    assert (mesh.run(20)[2].payloads, mesh.total("messages lost")) == ([b"waits", *after], 0)


def partitioned_after(history):
    """Return a line of three nodes in which the publisher, node 0, is cut off from the subscriber, node 2.

    Unless `history` is "none", a message was published before the cut. Node 2 got it only if `history` is "received".
    """
    mesh = settled(line(3), 2, "news" if history == "received" else "$nothing")
    if history != "none":
        publish(mesh, 0, b"before")
    mesh.run(3).cut_link(0, 1)
    mesh[2].topics.subscribe("news")
    mesh[2].inbox.clear()
    return mesh.run(2)


@pytest.mark.slow
@pytest.mark.parametrize("history", ["none", "received", "before the subscription"])
def test_a_message_evicted_from_the_retransmission_buffer_in_a_partition_counts_as_lost(
    history, monkeypatch, caplog
):
    monkeypatch.setattr(store, "STORE_BYTES", 1000)
    mesh = partitioned_after(history)
    publish(mesh, 0, b"lost")
    publish(mesh.run(35), 0, bytes(600))
    assert not mesh[0].topics.must_wait(1)
    mesh.cut.clear()
    assert mesh.run(20)[2].payloads == [bytes(600)]
    assert [mesh[2].counters[x] for x in ("messages lost", "lost: store full", "parts lost")] == [1, 1, 1]
    assert "from host 0 are lost, because that node was out of reach for too long" in caplog.text


@pytest.mark.slow
@pytest.mark.parametrize("age_s", [3, 29, 31, 60])
def test_a_message_from_before_the_subscription_is_not_reported_as_lost(age_s):
    mesh = settled(line(3), 1)
    publish(mesh, 0, b"old")
    mesh.run(age_s)[2].topics.subscribe("news")
    assert (mesh.run(45)[2].inbox, mesh.total("parts lost")) == ([], 0)


@pytest.mark.slow
def test_a_slow_link_several_hops_away_throttles_the_publisher_so_that_no_message_is_dropped():
    mesh, count = settled(line(4), 3), 0
    mesh.delays_s[2] = 0.01
    for _ in range(1500):
        while not mesh[0].topics.must_wait(0):
            publish(mesh, 0, bytes(900), qos=0)
            count += 1
        mesh.run(0.01)
    assert count < 15 * 100 + 4 * 300  # what the slow link carries, and the queues before it
    assert len(mesh.run(20)[3].inbox) == count


def test_a_publisher_waits_while_its_retransmission_buffer_is_full_of_recent_messages(monkeypatch):
    monkeypatch.setattr(store, "STORE_BYTES", 2000)
    mesh = settled(line(2), 1)
    for _ in range(10):
        publish(mesh, 0, b"")
    assert (mesh.run(1)[0].topics.must_wait(1), mesh[0].topics.must_wait(0)) == (True, False)
    assert not mesh.run(store.KEEP_S)[0].topics.must_wait(1)


def test_qos_1_waits_for_room_in_the_inbox():
    mesh = settled(line(2), 1)
    mesh[1].room = 0
    publish(mesh, 0, b"once", qos=0)
    publish(mesh, 0, b"surely")
    assert mesh.run(5)[1].inbox == []
    mesh[1].room = 10
    assert mesh.run(2)[1].payloads == [b"surely"]


@pytest.mark.slow
@pytest.mark.parametrize("qos", [0, 1])
def test_a_later_subscriber_gets_the_latest_retained_message_once(qos):
    mesh = settled(line(4), 0)
    publish(mesh, 0, b"old", qos=qos, retain=True)
    publish(mesh.run(1), 0, b"not retained", qos=qos)
    mesh[1].topics.subscribe("news")
    publish(mesh.run(12), 1, b"new", qos=qos, retain=True)
    publish(mesh, 2, b"of unknown age", qos=qos, retain=True, stored=True)
    mesh.run(12)[3].topics.subscribe("news")
    assert mesh.run(40)[3].inbox[-1] == Message("news", b"new", "host 1", qos, True)
    assert mesh[3].payloads.count(b"new") == 1
    assert b"old" not in mesh[3].payloads
    assert mesh[0].payloads == [b"new"]


@pytest.mark.slow
@pytest.mark.parametrize("restart_as", ["host 0", "another name"])
@pytest.mark.parametrize("was_stored", [False, True])
@pytest.mark.parametrize("stored", [False, True])
def test_after_a_restart_a_live_retained_value_replaces_the_old_one_but_a_stored_copy_does_not(
    restart_as, was_stored, stored
):
    mesh = settled(line(3), 2)
    publish(mesh, 0, b"old", retain=True, stored=was_stored)
    mesh.run(35).kill(0)
    mesh.run(10).start(0, name=restart_as)
    publish(mesh, 0, b"new", retain=True, stored=stored, age_s=10)
    assert mesh.run(40)[2].payloads == ([b"old"] if stored else [b"old", b"new"])


@pytest.mark.slow
@pytest.mark.parametrize(("stored", "winner"), [(True, b"live"), (False, b"stored")])
def test_a_retained_value_stored_on_a_broker_replaces_a_live_value_only_if_known_to_be_newer(stored, winner):
    mesh = settled(line(3), 2)
    mesh[0].topics.subscribe("#")
    publish(mesh, 1, b"live", retain=True)
    publish(mesh.run(5), 0, b"stored", retain=True, stored=stored)
    assert mesh.run(60)[2].payloads == list(dict.fromkeys([b"live", winner]))


@pytest.mark.slow
@pytest.mark.parametrize(("version", "malformed"), [(2**62 - 1, 0), (2**62, 1), (2**64 - 1, 1), (-1, 1)])
def test_a_retained_message_with_an_extreme_version_number_does_not_block_later_messages(version, malformed):
    mesh = settled(line(2), 1)
    mesh[0].topics.subscribe("#")
    whole = encode(Whole("news", b"odd", "host 0", 0, version, False, b"", None))
    mesh.run(3)[0].host.publish(0, 1, encode(Plain(1, b"\0\1\0\0" + whole)))
    publish(mesh.run(1), 1, b"next", retain=True)
    assert mesh.run(25)[0].payloads == [b"next"]
    assert (mesh[1].counters["malformed"], mesh[0].counters["malformed"]) == (malformed, 0)


_NUMBERS = st.integers(0, 3) | st.integers(-(2**63), 2**64 - 1)
_PARTS = st.binary(max_size=12) | st.binary(max_size=12).map(lambda data: b"\0\1\0\0\x9a" + data)
_SESSIONS = st.sampled_from(["", "cellar"])
_RECORDS = st.one_of(
    st.tuples(st.just(0), _NUMBERS, _PARTS),
    st.tuples(
        st.just(1),
        _NUMBERS,
        _NUMBERS,
        _NUMBERS,
        st.none() | _PARTS,
        st.tuples(*[st.floats(0, 9)] * 3),
        _NUMBERS,
    ),
    st.tuples(
        st.just(2),
        st.just(7),
        _NUMBERS,
        _NUMBERS,
        st.floats(),
        _NUMBERS,
        st.binary(max_size=4),
        st.floats(0, 9),
        st.booleans(),
        _NUMBERS,
        _NUMBERS,
        _SESSIONS,
        st.booleans(),
    ),
    st.tuples(st.just(3), _NUMBERS, st.just(7), _NUMBERS, _NUMBERS),
    st.tuples(
        st.just(4),
        _NUMBERS,
        _SESSIONS,
        st.booleans(),
        st.lists(_NUMBERS, max_size=2),
        st.lists(st.tuples(st.just(7), _NUMBERS, _NUMBERS), max_size=2),
        st.booleans(),
    ),
)


@pytest.mark.slow
@given(st.lists(_RECORDS.map(encode) | st.binary(max_size=20), max_size=12))
def test_arbitrary_received_payloads_cause_no_exception_and_do_not_block_later_messages(payloads):
    mesh = Mesh(line(2), "flooding")
    mesh[1].topics.streams.publisher._origin = mesh[1].topics.streams.subscriber._origin = 7
    mesh[1].topics.subscribe("#")
    publish(mesh.run(3), 1, b"kept")
    for number, payload in enumerate(payloads):
        mesh[0].host.publish(number % 8, number, payload)
    publish(mesh.run(1), 0, b"still works")
    assert mesh.run(1)[1].payloads[-1] == b"still works"
    assert mesh.total("rule failed") == 0


@pytest.mark.parametrize(
    ("topic", "size", "qos", "problem"),
    [
        *(
            (topic, 0, 0, "not a topic")
            for topic in ("", "a/+", "#", "a\0", "a\n", "\ud800", "\uffff", "x" * 1025, 5)
        ),
        ("a", 65_537, 0, "65,537 bytes"),
        ("a", 0, 2, "0 or 1"),
    ],
    ids=lambda value: ascii(value)[:12],
)
def test_publishing_an_invalid_message_raises_an_error(topic, size, qos, problem):
    with pytest.raises(ScenarioError, match=problem):
        check(topic, bytes(size), qos)


@pytest.mark.long
def test_a_mesh_of_fifty_hosts_delivers_200_messages_per_simulated_second_in_order():
    links = [(k, k + 1) for k in range(50) if k % 10 < 9] + [(k, k + 10) for k in range(40)]
    mesh, subscribers, sent = Mesh(links, "psvr2", nodes=64), (9, 25, 40, 49), [b"%d" % k for k in range(400)]
    for k in subscribers:
        mesh[k].topics.subscribe("news")
    mesh.run(15)
    for payload in sent:
        publish(mesh, 0, payload, qos=0)
        mesh.run(0.005)
    assert [mesh.run(0.2)[k].payloads for k in subscribers] == [sent] * 4

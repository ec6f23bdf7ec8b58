"""Tests QoS 1 on slow routes, with slow readers and when a publisher stops, in virtual time."""

import pytest

from backend.real.delivery import store
from tests.backend.real.delivery.test_topics import publish, settled
from tests.backend.real.virtual import Mesh, line, ring
from tests.engine.support import long_unless


@pytest.mark.slow
def test_no_message_is_lost_if_a_retransmission_request_is_delayed_by_seconds():
    mesh, sent = settled(line(2), 0, "bulk"), [b"%d" % k for k in range(20)]
    mesh.delays_s[1] = 0.01

    def congest():
        for _ in range(4):
            while not mesh[1].topics.must_wait(0):
                publish(mesh, 1, bytes(900), "bulk", qos=0)
            mesh.run(0.05)

    congest()
    mesh[1].topics.subscribe("news")
    for payload in sent:
        congest()
        publish(mesh, 0, payload)
    assert mesh.run(20)[1].payloads == sent


@pytest.mark.slow
def test_message_fragments_that_still_wait_in_a_queue_are_not_retransmitted():
    mesh, sent = settled(line(4), 3), []
    mesh.delays_s[2] = 0.01  # about 90 frames per second
    for step in range(2000):
        mesh.cut = {(1, 2), (2, 1)} if 100 <= step < 500 else set()
        if not mesh[0].topics.must_wait(1):
            sent.append(b"%900d" % step)
            publish(mesh, 0, sent[-1])
        mesh.run(0.02)
    assert mesh.run(10)[3].payloads == sent
    assert mesh.total("parts sent again") < 2 * 400  # the cut lasted for 400 messages


@pytest.mark.slow
def test_a_slow_reader_that_is_the_only_subscriber_slows_the_publisher_and_loses_nothing(monkeypatch):
    monkeypatch.setattr(store, "STORE_BYTES", 700 * 230)
    mesh, count, read = settled(line(2), 1), 0, []
    mesh[1].room = 20
    for _ in range(150):
        while not mesh[0].topics.must_wait(1):
            publish(mesh, 0, b"%d" % count)
            count += 1
        assert len(mesh.run(1)[1].inbox) <= 20
        read += mesh[1].payloads[:10]
        del mesh[1].inbox[:10]
    assert read == [b"%d" % k for k in range(1500)]
    assert count <= 1500 + 20 + 700


@pytest.mark.slow
@pytest.mark.parametrize("publisher_stops", [False, True])
def test_a_slow_reader_loses_nothing_when_two_streams_compete_for_its_inbox(publisher_stops):
    mesh, read = settled(line(2), 1), []
    mesh[1].room = 5
    for topic in ["news"] * 300 + ["alarm"] * 100:
        publish(mesh, 0, b"", topic)
    mesh.run(1)
    if publisher_stops:
        mesh.kill(0)
    for _ in range(85):
        read += mesh.run(1)[1].inbox
        mesh[1].inbox.clear()
    assert (len(read), mesh.total("parts lost")) == (400, 0)


def test_a_node_does_not_confirm_messages_published_before_it_subscribed():
    mesh = Mesh(line(2), "psvr2").run(12)
    publish(mesh, 0, b"unread")
    mesh[0].topics.streams.close()
    mesh.run(3)[1].topics.subscribe("news")
    assert (mesh.run(5)[1].inbox, mesh[0].topics.streams.is_confirmed) == ([], False)
    mesh[1].topics.unsubscribe("news")
    mesh[1].topics.streams.close()
    assert not mesh.run(1)[0].topics.streams.is_confirmed


@pytest.mark.parametrize("stored", [False, True])
def test_a_late_subscriber_confirms_a_retained_message(stored):
    mesh = Mesh(line(2), "psvr2").run(12)
    publish(mesh, 0, b"value", retain=True, stored=stored)
    assert mesh[0].topics.streams.close()
    mesh.run(3)[1].topics.subscribe("news")
    assert (mesh.run(15)[1].payloads, mesh[0].topics.streams.is_confirmed) == ([b"value"], True)


def test_the_repetitions_of_a_retained_message_need_no_confirmation():
    mesh = Mesh(line(2), "psvr2")
    publish(mesh, 0, b"value", retain=True)
    assert not mesh.run(45)[0].topics.streams.close()


@pytest.mark.slow
def test_a_reader_that_has_stopped_does_not_block_the_publisher(monkeypatch, caplog):
    monkeypatch.setattr(store, "STORE_BYTES", 500)
    mesh = settled(line(2), 1)
    mesh[1].room = 2
    for _ in range(10):
        publish(mesh, 0, b"")
    assert not mesh.run(2 * store.KEEP_S + 10)[0].topics.must_wait(1)
    assert (len(mesh.run(6)[1].inbox), mesh[1].counters["lost: slow reader"]) == (2, 6)
    assert "the application left them unread" in caplog.text
    mesh[1].room = 10
    assert len(mesh.run(1)[1].inbox) == 4


def publish_at_rate(mesh, per_tick, ticks, size):
    """Offer messages ten times a second, and return the payloads. The publisher must never have to wait."""
    sent = []
    for _ in range(ticks):
        for _ in range(per_tick):
            assert not mesh[0].topics.must_wait(1)
            sent.append(b"%*d" % (size, len(sent)))
            publish(mesh, 0, sent[-1])
        mesh.run(0.1)
    return sent


@pytest.mark.slow
@pytest.mark.parametrize(
    "links",
    [long_unless(False, [(0, 1), (0, 2)]), long_unless(False, line(3)), [(0, 3), (3, 1), (3, 2)]],
    ids=str,
)
def test_a_subscriber_behind_a_slow_link_delays_only_itself(links, monkeypatch, caplog):
    monkeypatch.setattr("backend.real.link.DATA_BYTES", 400_000)
    mesh = Mesh(links, "psvr2")
    mesh.delays_s[2] = 0.04  # about 25 frames per second
    for k in 1, 2:
        mesh[k].topics.subscribe("#")
    sent = publish_at_rate(mesh.run(12), 10, 90, 900)
    assert mesh[1].payloads == sent
    assert mesh.total("queue full") > 0
    assert "a backlog of messages for host 2" in caplog.text
    assert (mesh.run(60)[2].payloads, mesh.total("messages lost")) == (sent, 0)


@pytest.mark.slow
def test_a_slow_subscriber_counts_the_messages_it_loses_while_a_fast_subscriber_gets_them_all(monkeypatch):
    monkeypatch.setattr(store, "STORE_BYTES", 400 * 230)
    mesh, sent = Mesh([(0, 1), (0, 2)], "psvr2"), []
    for k in 1, 2:
        mesh[k].topics.subscribe("#")
    mesh.run(12)
    for second in range(80):
        mesh[2].room = second
        sent += publish_at_rate(mesh, 1, 10, 1)
    assert mesh[1].payloads == sent
    mesh[2].room = 1000
    assert 0 < mesh.run(10)[2].counters["messages lost"] == len(sent) - len(mesh[2].inbox)


@pytest.mark.slow
def test_a_backlog_from_a_link_outage_arrives_completely():
    mesh = settled(line(2), 1)
    mesh.cut_link(0, 1)
    sent = publish_at_rate(mesh, 2, 20, 1)
    mesh.cut.clear()
    assert (mesh.run(15)[1].payloads, mesh.total("messages lost")) == (sent, 0)


@pytest.mark.slow
@pytest.mark.parametrize("pause_s", [0, 0.3, 5, 40])
def test_resubscribing_delivers_no_message_twice_and_reports_no_loss(pause_s):
    mesh = settled(line(3), 2)
    publish(mesh, 0, b"first")
    mesh.run(0.01)[2].topics.unsubscribe("#")
    if pause_s:
        publish(mesh, 0, b"meanwhile")
    mesh.run(pause_s)[2].topics.subscribe("#")
    publish(mesh, 0, b"second")
    assert (mesh.run(10)[2].payloads, mesh.total("parts lost")) == ([b"first", b"second"], 0)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr2", "psvr", "shen", "flooding"])
def test_no_message_is_lost_if_the_publisher_stops_as_soon_as_delivery_is_confirmed(protocol):
    mesh, sent = settled(line(3), 2, protocol=protocol), [b"%d" % k for k in range(6)]
    for payload in sent:
        own = mesh.start(0).topics.streams
        publish(mesh, 0, payload)
        assert own.close()
        assert any(mesh.run(0.5) and own.is_confirmed for _ in range(60))
    assert mesh[2].payloads == sent


def test_a_subscriber_does_not_confirm_delivery_while_a_fragment_is_missing():
    mesh = settled(line(3), 1)
    mesh[2].topics.subscribe("#")
    mesh[2].room, own = 0, mesh[0].topics.streams
    publish(mesh.run(3), 0, b"last")
    own.close()
    assert (mesh.run(3)[1].payloads, own.is_confirmed) == ([b"last"], False)
    mesh[2].room = 1
    assert (mesh.run(3)[2].payloads, own.is_confirmed) == ([b"last"], True)


@pytest.mark.parametrize("publishes_again", [False, True])
def test_a_stopping_subscriber_confirms_the_messages_it_has_received_but_no_later_ones(publishes_again):
    mesh = settled(line(3), 2)
    publish(mesh, 0, b"read")
    mesh.run(1)[2].topics.streams.close()
    mesh.run(0.1).kill(2)
    if publishes_again:
        publish(mesh, 0, b"unread")
    mesh[0].topics.streams.close()
    assert mesh.run(5)[0].topics.streams.is_confirmed != publishes_again


def test_a_replaced_retained_value_is_not_resent_even_if_its_publisher_subscribes_to_nothing():
    mesh = Mesh(line(3), "psvr2").run(12)
    publish(mesh, 0, b"old", retain=True)
    publish(mesh.run(3), 1, b"new", retain=True)
    mesh.run(25)[2].topics.subscribe("news")
    assert mesh.run(25)[2].payloads == [b"new"]


@pytest.mark.slow
def test_a_burst_that_overflows_floodings_duplicate_cache_causes_no_endless_rebroadcasts():
    mesh = settled(ring(5), 2, protocol="flooding")
    mesh.delays_s[4] = 0.03
    for _ in range(700):
        publish(mesh, 0, b"x", qos=0)
    before = mesh.run(2).total("bytes sent")
    assert mesh.run(1).total("bytes sent") - before < 10_000
    assert (len(mesh[2].inbox), mesh.total("queue full")) == (700, 0)
    assert mesh.total("echoes") > 0

"""Tests the order and the cost of retained messages, and properties and expiry, in virtual time."""

import pytest

from backend.real.delivery import inbox as inbox_module
from backend.real.delivery import retained, store
from backend.real.delivery.inbox import Delivery, Inbox, Message
from tests.backend.real.delivery.test_topics import publish, settled
from tests.backend.real.virtual import Mesh, line

pytestmark = pytest.mark.slow


def set_wall_clock(monkeypatch, seconds):
    monkeypatch.setattr(retained, "time", type("Clock", (), {"time_ns": lambda: seconds * 10**9}))


@pytest.mark.parametrize("qos", [0, 1])
@pytest.mark.parametrize("second_publisher", [0, 1])
def test_a_later_retained_value_wins_although_its_publishers_clock_is_behind(
    monkeypatch, qos, second_publisher
):
    mesh = settled(line(4), 2)
    set_wall_clock(monkeypatch, 1_000_000)
    publish(mesh, 0, b"open", qos=qos, retain=True)
    mesh.run(12).start(second_publisher)
    set_wall_clock(monkeypatch, 1_000_000 - 1800)
    publish(mesh.run(12), second_publisher, b"closed", qos=qos, retain=True)
    mesh.run(20)[3].topics.subscribe("#")
    assert [(m.payload, m.retain) for m in mesh.run(20)[2].inbox] == [(b"open", True), (b"closed", True)]
    assert mesh[3].payloads == [b"closed"]


def test_a_retained_value_delayed_by_a_partition_does_not_replace_a_later_value(monkeypatch):
    mesh = settled(line(3), 1)
    mesh.cut_link(0, 1)
    set_wall_clock(monkeypatch, 2_000_000)
    publish(mesh, 0, b"earlier", retain=True)
    set_wall_clock(monkeypatch, 1_000_000)
    mesh[0].topics.subscribe("#")
    publish(mesh.run(20), 2, b"later", retain=True)
    mesh.run(20).cut.clear()
    assert [m.payload for m in mesh.run(30)[1].inbox if m.retain] == [b"later"]
    assert [(m.payload, m.retain) for m in mesh[0].inbox] == [(b"later", True)]


def test_a_late_subscriber_gets_1100_retained_messages_once_and_little_traffic_follows():
    mesh = Mesh(line(2), "psvr2")
    for k in range(1100):
        publish(mesh, 0, bytes(500), f"sensor/{k}", qos=0, retain=True, stored=True)
    mesh.run(20)[1].topics.subscribe("#")
    before = mesh.run(45).total("bytes sent")
    assert len({m.topic for m in mesh[1].inbox}) == len(mesh[1].inbox) == 1100
    assert mesh.run(20).total("bytes sent") - before < 20 * 2000


def test_a_second_topic_filter_on_the_same_channel_gets_the_retained_messages():
    mesh = settled(line(2), 1, "home/a")
    for topic in "home/a", "home/b":
        publish(mesh, 0, b"x", topic, retain=True)
    mesh.run(1)[1].topics.subscribe("home/+")
    assert [m.topic for m in mesh.run(10)[1].inbox] == ["home/a", "home/b"]


def test_a_second_subscription_gets_the_retained_message_again():
    mesh = settled(line(2), 1)
    publish(mesh, 0, b"x", retain=True)
    mesh.run(1)[1].topics.unsubscribe("#")
    mesh.run(5)[1].topics.subscribe("#")
    assert mesh.run(15)[1].payloads == [b"x", b"x"]


def test_a_retained_message_evicted_from_the_retransmission_buffer_still_arrives_after_a_link_outage(
    monkeypatch,
):
    monkeypatch.setattr(store, "STORE_BYTES", 1000)
    mesh = settled(line(2), 1)
    mesh.cut_link(0, 1)
    publish(mesh, 0, b"value", retain=True)
    publish(mesh, 0, bytes(600))
    assert not mesh.run(35)[0].topics.must_wait(1)
    mesh.cut.clear()
    assert mesh.run(20)[1].payloads == [bytes(600), b"value"]


def test_retained_messages_are_limited_in_bytes(monkeypatch):
    monkeypatch.setattr(retained, "RETAINED_BYTES", 25_000)
    mesh = Mesh(line(2), "psvr2")
    for topic in "abc":
        publish(mesh, 0, bytes(10_000), topic, retain=True)
    mesh.run(12)[1].topics.subscribe("#")
    assert sorted(m.topic for m in mesh.run(15)[1].inbox) == ["b", "c"]
    assert mesh[0].counters["retained forgotten"] == 1


@pytest.mark.parametrize("qos", [0, 1])
def test_properties_and_the_time_of_expiry_cross_the_mesh(qos):
    mesh = settled(line(3), 2)
    expires_s = mesh.loop.now + 60
    publish(mesh, 0, bytes(65_536), qos=qos, properties=b"p" * 65_536, lifetime_s=60)
    (delivery,) = mesh.run(2)[2].deliveries
    assert delivery.properties == b"p" * 65_536
    assert delivery.expires_s == pytest.approx(expires_s, abs=0.01 if qos else 1)


def test_time_spent_waiting_for_retransmission_counts_towards_a_messages_expiry():
    mesh = settled(line(2), 1)
    publish(mesh, 0, b"old", "valve", retain=True)
    mesh.run(1).cut_link(0, 1)
    expires_s = mesh.loop.now + 100
    publish(mesh, 0, b"expires", lifetime_s=10)
    publish(mesh, 0, b"expires", "valve", retain=True, lifetime_s=10)
    publish(mesh, 0, b"lasts", lifetime_s=100)
    mesh.run(20).cut.clear()
    got = mesh.run(15)[1].deliveries
    assert [x.message.payload for x in got if x.message.retain] == [b"old", b""]
    assert [x.expires_s for x in got if not x.message.retain] == [pytest.approx(expires_s, abs=0.01)]
    assert mesh[1].counters["lost: expired"] == 2


def test_a_late_subscriber_gets_the_remaining_lifetime_and_no_expired_value():
    mesh = Mesh(line(2), "psvr2").run(12)
    expires_s = mesh.loop.now + 100
    publish(mesh, 0, b"expires", "a", retain=True, lifetime_s=3)
    publish(mesh, 0, b"lasts", "b", retain=True, lifetime_s=100)
    mesh.run(20)[1].topics.subscribe("#")
    (delivery,) = mesh.run(15)[1].deliveries
    assert (delivery.message.payload, delivery.expires_s) == (b"lasts", pytest.approx(expires_s, abs=0.01))
    assert mesh.total("messages lost") == 0


def test_the_inbox_is_limited_in_bytes(monkeypatch):
    monkeypatch.setattr(inbox_module, "INBOX_BYTES", 10_000)
    inbox, large = Inbox(), Delivery(Message("a", bytes(5000), "b"), bytes(5000))
    inbox.append(large)
    assert (inbox.has_room(), inbox.pop(), inbox.has_room(), inbox.pop()) == (False, large, True, None)

"""Tests two bridges with real Mosquitto brokers, from the clients' side. All tests share one network."""

from types import SimpleNamespace

import pytest

from tests.backend.real.mqtt.brokers import Lab, Link, Proxy, mosquitto, properties, until

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not mosquitto(), reason="Mosquitto is not installed")]


@pytest.fixture(scope="module", autouse=True)
def own_data_home(tmp_path_factory):
    """One data folder for all tests, because a node of `net` that restarts must find the same key."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_DATA_HOME", str(tmp_path_factory.mktemp("share")))
        yield


@pytest.fixture(scope="module")
def net(tmp_path_factory):
    """The brokers `a` and `b` with the nodes `near` and `far`. The node `far` reaches its broker through `proxy`."""
    with Lab(tmp_path_factory.mktemp("brokers")) as lab:
        a, b = lab.broker(), lab.broker("max_packet_size 2048", "message_size_limit 1000")
        near, proxy = lab.node("near", a), lab.relay(Proxy, b)
        link = lab.relay(Link, near)
        far = lab.node("far", proxy, link)
        lab.wait_for_routes(a, b)
        yield SimpleNamespace(a=a, b=b, near=near, far=far, link=link, proxy=proxy)


@pytest.fixture
def lab(tmp_path):
    with Lab(tmp_path) as lab:
        yield lab


def numbers(first, end):
    return [str(k) for k in range(first, end)]


def without_duplicates(texts):
    return list(dict.fromkeys(texts))


def restart(broker, node, *settings):
    """Kill a broker, start it again, and wait until its node has connected."""
    broker.stop(kill=True)
    node.lines.clear()
    broker.start(*settings)
    node.wait_for("connected to the MQTT broker")


def test_a_burst_beyond_the_brokers_queue_limit_arrives_once_and_in_order(net, lab):
    receiver = lab.application(net.b, "burst")
    net.link.works = False
    lab.application(net.a).publish("burst", *numbers(0, 2000))
    net.link.works = True
    assert receiver.receive_until("1999") == numbers(0, 2000)


def test_mqtt_properties_cross_the_bridge_unchanged_also_when_copied_into_a_reply(net, lab):
    asker, service = lab.application(net.a, "answer"), lab.application(net.b, "question")
    pairs = [("b", "2"), ("ringcast-sender", "near"), ("b", "1")]
    sent = properties(
        ResponseTopic="answer", CorrelationData=b"\0\xff", ContentType="text", UserProperty=pairs
    )
    asker.publish("question", "?", properties=sent)
    service.receive_until("?")
    service.publish("answer", "!", properties=service.messages[0].properties)
    assert asker.receive_until("!") == ["!"]
    assert asker.messages[0].properties.json() == sent.json()


def test_a_retained_message_expires_on_the_other_broker(net, lab):
    receiver, sender = lab.application(net.b, "valve"), lab.application(net.a)
    sender.publish("valve", "shut", retain=True, properties=properties(MessageExpiryInterval=600))
    receiver.receive_until("shut")
    assert 0 < receiver.messages[0].properties.MessageExpiryInterval <= 600
    sender.publish("valve", "open", retain=True, properties=properties(MessageExpiryInterval=2))
    until(lambda: not lab.retained(net.b, "valve"))


def test_a_property_that_paho_cannot_decode_blocks_no_message(net, lab):
    receiver, sender = lab.application(net.b, "after"), lab.application(net.a)
    sender.publish("marked", "text", properties=properties(ContentType="\ufeff"))
    sender.publish("after", "next")
    assert receiver.receive_until("next") == ["next"]


@pytest.mark.parametrize(
    ("payload", "node", "reason"),
    [
        (b"x" * 65_537, "near", "65,537 bytes"),
        (b"x" * 5000, "far", "packets of at most 2,048 bytes"),
        (b"x" * 1500, "far", "Packet too large"),
        (Proxy.POISON, "far", "has ended at every attempt"),
    ],
    ids=["network limit", "announced limit", "negative PUBACK", "closed connection"],
)
def test_a_message_refused_by_a_bridge_or_broker_causes_a_warning_and_does_not_block_later_messages(
    net, lab, payload, node, reason
):
    receiver, sender = lab.application(net.b, "reading"), lab.application(net.a)
    sender.publish("picture", payload)
    sender.publish("reading", *numbers(0, 50))
    assert without_duplicates(receiver.receive_until("49")) == numbers(0, 50)
    assert "on picture is dropped" in getattr(net, node).wait_for(reason)


def test_messages_arrive_once_and_in_order_around_a_reconnection(net, lab):
    receiver, sender = lab.application(net.a, "news"), lab.application(net.b)
    net.proxy.drops_requests = True
    sender.publish("news", "same", "same", "unacknowledged")
    receiver.receive_until("unacknowledged")
    net.proxy.cuts += 1
    sender.publish("news", "away", "back")
    assert receiver.receive_until("back") == ["same", "same", "unacknowledged", "away", "back"]


def test_a_restarted_broker_gets_its_retained_messages_again(net, lab):
    receiver = lab.application(net.b, "setting/#")
    lab.application(net.a).publish("setting/imported", "on", retain=True)
    lab.application(net.b).publish("setting/own", "off", retain=True)
    receiver.receive_until("on")
    until(lambda: len(lab.retained(net.a, "setting/#")) == 2)
    restart(net.b, net.far)
    net.far.wait_for("has lost the node's session")
    until(lambda: lab.retained(net.b, "setting/#") == {"setting/imported": "on", "setting/own": "off"})


def test_messages_are_downgraded_for_a_broker_that_supports_neither_qos_1_nor_retain(net, lab):
    restart(net.b, net.far, "max_qos 0", "retain_available false")
    receiver = lab.application(net.b, "plain")
    lab.application(net.a).publish("plain", "text", retain=True)
    assert receiver.receive_until("text") == ["text"]
    net.far.wait_for("accepts only QoS 0")
    restart(net.b, net.far)


def test_a_second_node_on_a_broker_stops_with_an_error_that_names_the_first(net, lab):
    second = lab.node("second", net.a, net.far)
    second.wait_for("the node near uses this broker already")
    assert second.popen.wait() == 2
    receiver = lab.application(net.b, "count")
    lab.application(net.a).publish("count", *numbers(0, 10))
    assert receiver.receive_until("9") == numbers(0, 10)


def test_killing_a_bridge_loses_only_the_messages_that_the_broker_drops_and_these_are_counted(net, lab):
    receiver, sender = lab.application(net.b, "log"), lab.application(net.a)
    net.link.works = False
    sender.publish("log", *numbers(0, 100))
    net.near.stop(kill=True)
    sender.publish(
        "log", *numbers(100, 1200)
    )  # Mosquitto keeps 1,000 messages, including unacknowledged ones
    net.link.works = True
    net.near.start()
    net.near.wait_for("max_queued_messages")
    net.near.wait_for("no record that the previous node stopped cleanly")
    sender.publish("log", "restarted")
    receiver.receive_until("restarted")

    net.far.stop(kill=True)
    sender.publish("log", "end")
    net.far.start()
    *arrived, restarted, _ = without_duplicates(receiver.receive_until("end"))
    net.near.stop()
    assert (arrived, restarted) == (numbers(0, len(arrived)), "restarted")
    assert net.near.count("lost: dropped by the broker") == 1200 - len(arrived) > 0
    net.near.start()
    lab.wait_for_routes(net.a, net.b)


def test_messages_that_expire_while_the_node_is_stopped_are_counted(lab):
    node = lab.node("alone", broker := lab.broker())
    node.wait_for("connected to the MQTT broker")
    node.stop()
    sender = lab.application(broker)
    sender.publish("command", *numbers(0, 10), retain=True, properties=properties(MessageExpiryInterval=1))
    # Mosquitto drops a queued message one second later than a retained message, so wait for a later expiry.
    sender.publish("$clock", "tick", retain=True, properties=properties(MessageExpiryInterval=2))
    until(lambda: not lab.retained(broker, "$clock"))
    node.start()
    node.wait_for("connected to the MQTT broker")
    node.stop()
    assert (node.count("messages lost"), node.count("unclean stops")) == (10, 0)


@pytest.mark.long
def test_a_renamed_bridge_does_not_pass_earlier_messages_to_its_broker_again(net, lab):
    receiver, sender = lab.application(net.b, "command"), lab.application(net.a)
    sender.publish("command", "earlier")
    receiver.receive_until("earlier")
    net.far.stop()
    renamed = lab.node("renamed", net.b, net.link)
    renamed.wait_for("connected to the MQTT broker")
    sender.publish("command", "later")
    assert receiver.receive_until("later") == ["earlier", "later"]
    renamed.stop()
    net.far.start()
    lab.wait_for_routes(net.a, net.b)

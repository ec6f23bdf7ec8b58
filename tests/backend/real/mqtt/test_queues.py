"""Tests the bridge's packets, export queue and retained copies without a broker. paho encodes the expected bytes."""

import asyncio
import json
from types import SimpleNamespace

import pytest

import ringcast
from backend.real.delivery import inbox
from backend.real.mqtt import claim as mqtt_claim
from backend.real.mqtt import from_broker, retained_copies, to_broker
from backend.real.mqtt.bridge import Bridge
from backend.real.mqtt.client import Limits
from backend.real.mqtt.packets import Delivery, Publication, packed_properties, read_publish
from backend.real.mqtt.session_memory import Memory
from ringcast.cli import main
from tests.backend.real.mqtt.brokers import properties


def test_a_publish_packet_keeps_only_the_properties_that_subscribers_get():
    forwarded = {
        "PayloadFormatIndicator": 1,
        "ResponseTopic": "r" * 200,
        "UserProperty": [("a", ""), ("a", "b")],
    }
    section = properties(
        **forwarded, MessageExpiryInterval=7, SubscriptionIdentifier=300, TopicAlias=1
    ).pack()
    m, packet_id, is_repeated, identifier = read_publish(0x3B, b"\0\1t\1\2" + section + b"data", 100.0)
    assert (packet_id, is_repeated, identifier) == (258, True, 300)
    assert m._replace(properties=b"") == Publication("t", b"data", 1, True, b"", 107.0)
    assert packed_properties(m.properties, None) == properties(**forwarded).pack()


def test_the_packet_size_includes_the_header_the_packet_id_and_the_expiry():
    assert packed_properties(b"", 7) == properties(MessageExpiryInterval=7).pack()
    assert Publication("é", bytes(122), 0, False).packet_bytes == 2 + 127
    assert Publication("é", bytes(116), 1, False, b"", 1.0).packet_bytes == 3 + 128


def export(messages):
    """Give messages to an exporter that never publishes. Return the acknowledged packet ids and the counters."""

    async def run():
        acknowledged = []
        async with ringcast.Node(listen=0) as node:
            exporter = from_broker.Exporter(node)
            exporter.on_connect(SimpleNamespace(acknowledge=acknowledged.append), has_session=False)
            for packet_id, m in enumerate(messages, 1):
                exporter.add(m, exporter.register(Delivery(m, packet_id, False, 0)), stored=False)
            exporter.acknowledge()
            exporter.close()
        return acknowledged, {k: x for k, x in node.counters.items() if k.startswith("lost: ")}

    return asyncio.run(run())


def test_a_full_bridge_queue_drops_its_oldest_messages_and_both_acknowledges_and_counts_them(monkeypatch):
    m = Publication("t", bytes(50_000), 1, False)
    monkeypatch.setattr(from_broker, "MOST_BYTES", 160_000)
    assert export([m] * 5) == ([1, 2], {"lost: queue full": 2})


def test_a_stopping_node_logs_how_many_unconfirmed_messages_remain_with_its_mqtt_broker(caplog):
    assert export([Publication("t", b"", 1, False)] * 20) == ([], {})
    assert "leaves unconfirmed messages (20) to its MQTT broker" in caplog.text


@pytest.mark.parametrize(("is_clean", "absence_s"), [(True, 10), (False, 9)])
def test_a_bridges_downtime_counts_from_its_last_heartbeat_only_after_a_clean_stop(
    monkeypatch, is_clean, absence_s
):
    old, new = mqtt_claim.Claimant("n", "broker"), mqtt_claim.Claimant("n", "broker")
    monkeypatch.setattr(mqtt_claim, "time", SimpleNamespace(monotonic=iter([100.0, 110.0]).__next__))
    if is_clean:
        old.resign(1)
    new.read(old.publication(Memory()).payload)
    assert new.absence_s() == absence_s


def reaction_to_claim(payload):
    """Return the claim that a bridge has found in this payload, and the number of claims that it could not read."""

    async def run():
        async with ringcast.Node(listen=0) as node:
            bridge = Bridge(node, "127.0.0.1", 1)  # it never connects
            bridge.on_message(Delivery(Publication(mqtt_claim.TOPIC, payload, 0, True), 0, False, 0))
            return bridge._claimant.found, node.counters.get("unreadable claims", 0)

    return asyncio.run(run())


def claim(**changes):
    return json.dumps({"name": "a", "started_ns": 1} | changes).encode()


UNREADABLE_CLAIMS = {
    "not JSON": b"mine",
    "truncated": claim()[:-1],
    "not UTF-8": b"\xff\xfe",
    "a name that is not UTF-8": b'{"name": "\xff", "started_ns": 1}',
    "an unknown key that is not UTF-8": b'{"name": "a", "started_ns": 1, "later": "\xff"}',
    "a list": b"[]",
    "null": b"null",
    "no name": b'{"started_ns": 1}',
    "no start": b'{"name": "a"}',
    **{f"mistyped {key}": claim(**{key: [0]}) for key in mqtt_claim.Claim.__struct_fields__},
    **{f"mistyped memory.{key}": claim(memory={key: "x"}) for key in Memory.__struct_fields__},
    "a silence that is no time": claim(memory={"sessions": {"b": [[0], 10**400, 1]}}),
    "too deep": claim()[:-1] + b', "later": ' + b"[" * 100_000,
}


@pytest.mark.parametrize("kind", UNREADABLE_CLAIMS)
def test_a_bridge_counts_an_unreadable_claim_and_warns(caplog, kind):
    assert reaction_to_claim(UNREADABLE_CLAIMS[kind]) == (None, 1)
    assert "the MQTT broker at 127.0.0.1:1 has an unreadable claim in $ringcast/node (" in caplog.text


@pytest.mark.parametrize(("payload", "found"), [(b"", None), (claim(later=1), mqtt_claim.Claim("a", 1))])
def test_a_bridge_accepts_a_deleted_claim_and_a_claim_with_an_unknown_key(caplog, payload, found):
    assert reaction_to_claim(payload) == (found, 0)
    assert "claim" not in caplog.text


def test_a_bridge_warns_only_when_restoring_a_retained_value_that_may_have_been_deleted(caplog):
    async def run():
        async with ringcast.Node(listen=0) as node:
            copies, sent = retained_copies.RetainedCopies(), asyncio.Queue()
            copies.remember(Publication("present", b"x", 1, True))
            importer = to_broker.Importer(node, copies)
            importer.left_s = 10.0
            importer.on_ready(SimpleNamespace(limits=Limits(), publish=sent.put_nowait))
            for topic, published_s in ("deleted", 5.0), ("present", 5.0), ("recent", 15.0), ("live", None):
                node._arrived(
                    inbox.Delivery(inbox.Message(topic, b"x", "n", 1, True), published_s=published_s)
                )
            task = asyncio.create_task(importer.run())
            while (await sent.get()).topic != "live":
                pass
            task.cancel()
            return node.counters["retained conflicts"]

    assert asyncio.run(run()) == 1
    assert "retained value on deleted" in caplog.text


def test_a_flood_of_qos_0_messages_is_counted_as_lost_and_does_not_evict_a_queued_qos_1_message():
    flood = [Publication("t", bytes(65_536), 0, False)] * 1000
    acknowledged, lost = export([Publication("t", b"", 1, False), *flood])
    assert acknowledged == []
    assert lost["lost: queue full"] + lost["lost: shutdown"] == 1000


@pytest.mark.parametrize("has_serial_ids", [False, True])
def test_a_redelivered_message_counts_as_a_duplicate_only_if_the_broker_uses_sequential_packet_ids(
    has_serial_ids,
):
    async def run():
        async with ringcast.Node(listen=0) as node:
            exporter, m = from_broker.Exporter(node), Publication("t", b"on", 1, False)
            exporter.has_serial_ids = has_serial_ids
            exporter.on_connect(SimpleNamespace(acknowledge=lambda _: None), has_session=True)
            exporter.register(Delivery(m, 1, False, 0))
            exporter.acknowledge()
            return exporter.register(Delivery(m, 1, True, 0))

    assert (asyncio.run(run()) is None) == has_serial_ids


def test_an_invalid_topic_from_the_network_is_counted_and_blocks_no_message():
    async def run():
        async with ringcast.Node(listen=0) as node:
            importer, sent = to_broker.Importer(node, retained_copies.RetainedCopies()), asyncio.Queue()
            importer.on_ready(SimpleNamespace(limits=Limits(), publish=sent.put_nowait))
            for topic in "a/#", "a":
                node._arrived(inbox.Delivery(inbox.Message(topic, b"", "faulty", 1)))
            task = asyncio.create_task(importer.run())
            first = await sent.get()
            task.cancel()
            return first.topic, node.counters["messages lost"]

    assert asyncio.run(run()) == ("a", 1)


def test_an_oversized_message_is_dropped_on_arrival():
    assert export([Publication("t", bytes(1_000_000), 1, False)]) == ([1], {"lost: not carried": 1})


@pytest.mark.parametrize("latest", [b"latest", b""])
@pytest.mark.parametrize(
    ("has_claim", "stored", "verdict"),
    [(True, b"other", "OUTDATED"), (False, b"other", "NEWER"), (False, b"initial", "OUTDATED")],
)
def test_a_different_retained_value_on_a_reconnected_broker_is_outdated_unless_the_broker_was_reset(
    latest, has_claim, stored, verdict
):
    copies, m = retained_copies.RetainedCopies(), Publication("t", latest, 1, True)
    copies.on_connect()
    assert copies.compare(m._replace(payload=b"initial"), has_claim=False).name == "UNKNOWN"
    copies.remember(m)
    copies.on_connect()
    assert copies.compare(m._replace(payload=stored), has_claim=has_claim).name == verdict
    if verdict == "OUTDATED":
        assert copies.missing(0.0) == [m]


def test_deleted_expired_and_evicted_retained_messages_are_not_restored(monkeypatch):
    monkeypatch.setattr(retained_copies, "MOST_BYTES", 4000)
    copies = retained_copies.RetainedCopies()
    for topic, payload, expires_s in ("old", b"x", None), ("a", b"", None), ("b", b"x", 5), ("c", b"x", 15):
        copies.remember(Publication(topic, payload, 1, True, b"", expires_s))
    copies.on_connect()
    assert [copy.topic for copy in copies.missing(10.0)] == ["c"]


def test_the_node_command_refuses_a_second_interface_option(capsys):
    with pytest.raises(SystemExit, match="2"):
        main(["node", "--interface", "lo", "--interface", "lo"])
    assert "a node uses only one interface" in capsys.readouterr().err


@pytest.mark.parametrize(("most", "ages_s"), [(2, [30, 20, 5]), (1, [30, 20, 5]), (0, [30, 30, 5])])
def test_unconfirmed_retained_messages_keep_their_age_across_a_restart(most, ages_s):
    """Two messages were published 30 s and 20 s ago. The node left 5 s ago, and a third message has waited since."""
    m = Publication("t", b"x", 1, True)

    async def run():
        async with ringcast.Node(listen=0) as node:
            before, after = from_broker.Exporter(node), from_broker.Exporter(node)
            for packet_id, age_s in ((1, 30), (2, 20)):
                before.add(m, before.register(Delivery(m, packet_id, False, 0)), stored=False, waited_s=age_s)
            old, new = mqtt_claim.Claimant("n", ""), mqtt_claim.Claimant("n", "")
            new.read(old.publication(Memory(), before.retained_times(most)).payload)
            receipts = [after.register(Delivery(m, packet_id, packet_id < 3, 0)) for packet_id in (1, 2, 3)]
            for receipt in receipts:
                after.add(m, receipt, stored=False, waited_s=None)
            after.date_backlog(5, new.retained_s)
            return [node.context.time() - receipt.retained_s for receipt in receipts]

    assert asyncio.run(run()) == pytest.approx(ages_s, abs=3)

"""Tests a bridge against a scripted broker, which needs no Mosquitto and can also misbehave."""

import asyncio
import json
import time
from functools import wraps

import paho.mqtt.client
import pytest

from backend.real.delivery import inbox
from backend.real.mqtt import bridge
from engine.core.errors import ScenarioError
from tests.backend.real.mqtt.scripted_broker import (
    CLAIM,
    CONNACK,
    DISCONNECT,
    PUBACK,
    PUBLISH,
    VERSION,
    bridged,
    until,
)

pytestmark = pytest.mark.timeout(120)


@pytest.fixture(autouse=True)
def quick_retries(monkeypatch):
    monkeypatch.setattr(bridge, "FIRST_RETRY_S", 0.005)


def in_event_loop(test):
    return wraps(test)(lambda **arguments: asyncio.run(test(**arguments)))


def earlier_claim(**fields):
    return CLAIM, json.dumps({"name": "here", "started_ns": 1} | fields).encode()


def packet_limit(size):
    """Return the CONNACK's property Maximum Packet Size."""
    return b"\x27" + size.to_bytes(4)


@in_event_loop
async def test_a_bridge_keeps_trying_until_its_broker_listens(caplog):
    async with bridged() as (_, broker, _):
        await until(lambda: "cannot be reached; the node keeps trying" in caplog.text)
        await broker.connect()
        assert (await broker.claim())["name"] == "here"


@pytest.mark.parametrize(
    ("packets", "warning"),
    [
        ([(CONNACK, b"\0\x88\0")], "refuses the connection (Server unavailable); the node"),
        ([(CONNACK, b"\0\x87\0")], "(Not authorized), so it needs a listener on loopback"),
        ([(CONNACK, b"\0\0\0"), (DISCONNECT, b"\x8e\0")], "has closed the connection (Session taken over)"),
        ([(CONNACK, b"\0\0\0"), (0x30, b"\0\1t\xff\xff\xff\xff")], "has sent a malformed packet"),
    ],
    ids=["unavailable", "not authorised", "taken over", "malformed"],
)
@in_event_loop
async def test_a_bridge_says_why_a_connection_has_ended_and_connects_again(caplog, packets, warning):
    async with bridged() as (_, broker, _):
        await broker.accept()
        caplog.clear()
        for packet in packets:
            broker.send(*packet)
        await until(lambda: "keeps trying" in caplog.text)
        assert warning in caplog.text
        await broker.connect()


@in_event_loop
async def test_a_bridge_gives_up_a_connection_on_which_the_broker_is_silent(caplog, monkeypatch):
    async with bridged() as (_, broker, _):
        await broker.accept()
        caplog.clear()
        monkeypatch.setattr(paho.mqtt.client, "time_func", lambda: time.monotonic() + 3600)
        await until(lambda: "keeps trying" in caplog.text)
        assert "does not answer" in caplog.text


@in_event_loop
async def test_a_bridge_warns_of_a_refused_subscription(caplog):
    async with bridged() as (_, broker, _):
        await broker.connect(granted=0x87)
        await broker.claim()
        assert "refuses the subscription to all topics (Not authorized)" in caplog.text


@in_event_loop
async def test_a_message_that_the_broker_refuses_is_counted_and_an_accepted_message_is_not(caplog):
    async with bridged() as (node, broker, _):
        await broker.connect()
        # "Packet too large" is a reason of DISCONNECT, which Mosquitto also uses here.
        for topic, reason in ("large", b"\x95"), ("small", b""):
            node._arrived(inbox.Delivery(inbox.Message(topic, b"data", "there", 1)))
            packet_id, payload = await broker.message(topic)
            assert payload == b"data"
            broker.send(PUBACK, packet_id + reason)
    assert node.counters["messages lost"] == 1
    assert "a message on large is dropped: the broker refuses it (Packet too large)" in caplog.text


@pytest.mark.parametrize(("version", "lost"), [(b"mosquitto version 2.0.20", 6), (b"another broker", 0)])
@in_event_loop
async def test_gaps_in_mosquittos_packet_ids_count_as_losses_also_where_the_ids_wrap_around(version, lost):
    """The ids 65,530, 65,532, 65,533, 2, 3 and 4 are missing. No packet has the id 0."""
    async with bridged() as (node, broker, stop):
        stored = earlier_claim(next_packet_id=65_530), (VERSION, version)
        await broker.connect(*stored, has_session=True, version_id=65_531)
        for packet_id in 65_534, 65_535, 1, 5:
            broker.publish(VERSION, version, packet_id=packet_id)
        while (await broker.receive(PUBACK))[1] != b"\0\5":
            pass
        assert node.counters.get("lost: dropped by the broker", 0) == lost
        stop.set()
        while (next_packet_id := (await broker.claim())["next_packet_id"]) is None:
            pass
        assert next_packet_id == 6


@pytest.mark.parametrize(
    ("has_session", "next_packet_id", "counted"),
    [(True, 7, set()), (True, None, {"unclean stops"}), (False, 7, {"sessions lost"})],
)
@in_event_loop
async def test_a_bridge_warns_if_its_predecessor_was_killed_or_its_session_is_lost(
    has_session, next_packet_id, counted
):
    async with bridged() as (node, broker, _):
        await broker.connect(earlier_claim(next_packet_id=next_packet_id), has_session=has_session)
        await broker.claim()
        assert node.counters.keys() & {"unclean stops", "sessions lost"} == counted


@in_event_loop
async def test_a_bridge_that_the_claim_names_as_a_rival_stops_with_an_error():
    with pytest.RaisesGroup(pytest.RaisesExc(ScenarioError, match="the node first uses this broker already")):
        async with bridged() as (_, broker, stop):
            await broker.connect()
            started_ns = (await broker.claim())["started_ns"]
            await broker.connect(earlier_claim(name="first", rival_ns=started_ns), has_session=True)
            await stop.wait()


@pytest.mark.parametrize(("size", "remembered"), [(2000, 20), (300, 0)])
@in_event_loop
async def test_a_claim_omits_the_other_bridges_if_they_exceed_the_packet_size(caplog, size, remembered):
    sessions = {f"bridge {k}": [[0], 0, 1] for k in range(20)}
    async with bridged() as (_, broker, _):
        await broker.connect(earlier_claim(memory={"sessions": sessions}), properties=packet_limit(size))
        assert len((await broker.claim())["memory"]["sessions"]) == remembered
        assert ("accepts too small packets" in caplog.text) == (not remembered)


@in_event_loop
async def test_an_outdated_retained_value_is_replaced_after_a_reconnection(caplog):
    async with bridged() as (_, broker, _):
        await broker.connect(("valve", b"shut"))
        await broker.claim()
        await broker.connect(("valve", b"open"), has_session=True)
        assert (await broker.message("valve"))[1] == b"shut"
        assert "a retained value of unknown age on valve is replaced" in caplog.text


@in_event_loop
async def test_a_retained_value_is_not_restored_after_an_update_that_the_network_cannot_carry(monkeypatch):
    monkeypatch.setattr("backend.real.delivery.topic_checks.MOST_PAYLOAD", 5)
    async with bridged() as (node, broker, _):
        await broker.connect(("picture", b"small"), ("valve", b"shut"))
        broker.publish("picture", b"too large", retain=True)
        await until(lambda: node.counters.get("lost: not carried"))
        await broker.connect()
        await broker.claim()
        # Values are restored in the order of their arrival, so the picture would come first.
        assert (await broker.receive(PUBLISH))[1] == b"\0\5valve\0shut"


@in_event_loop
async def test_a_stopping_bridge_refreshes_its_claim_until_the_broker_acknowledges_its_message(monkeypatch):
    monkeypatch.setattr(bridge, "FINISH_S", 3600)
    monkeypatch.setattr(bridge.mqtt_claim, "STAMP_S", 0)
    async with bridged() as (node, broker, stop):
        await broker.connect()
        node._arrived(inbox.Delivery(inbox.Message("last", b"", "there", 1)))
        packet_id, _ = await broker.message("last")
        stop.set()
        first, second = await broker.claim(), await broker.claim()
        assert first["stamp_s"] < second["stamp_s"]
        assert second["next_packet_id"] is None
        broker.send(PUBACK, packet_id)
        while (await broker.claim())["next_packet_id"] is None:
            pass

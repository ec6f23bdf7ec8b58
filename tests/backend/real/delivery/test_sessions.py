"""Tests in virtual time that bridges lose nothing silently when either end restarts or stops."""

from random import Random

import pytest

from backend.real.delivery import publisher, store
from backend.real.mqtt import session_memory
from tests.backend.real.delivery.test_topics import publish
from tests.backend.real.virtual import Mesh, line, ring

pytestmark = pytest.mark.slow


def start_bridge(mesh, k, is_resumed=False):
    """Start node k as an MQTT bridge would: it subscribes to all topics, and publishers remember its progress."""
    station = mesh.start(k)
    station.topics.keep_session(is_resumed=is_resumed)
    station.topics.subscribe("#")
    return station


def restart_bridge(mesh, k, is_killed=True):
    """Restart a bridge with the memory that its broker would keep. A stopping node counts its losses itself."""
    old = mesh[k]
    memory = session_memory.save(old.topics.streams.publisher, old.context)
    new = start_bridge(mesh, k, True)
    memory = memory if is_killed else session_memory.Memory(memory.sessions)
    session_memory.restore(new.topics.streams.publisher, new.context, memory)
    return new


def bridges(count):
    """Return a simulated line of `count` bridge nodes, after 15 s in which they find their routes."""
    mesh = Mesh(line(count), "psvr2")
    for k in range(count):
        start_bridge(mesh, k)
    return mesh.run(15)


def test_a_killed_subscriber_gets_its_unconfirmed_and_missed_messages_after_a_restart():
    mesh = bridges(3)
    publish(mesh, 0, b"settled")
    mesh.run(3)[2].settles = False
    publish(mesh, 0, b"unsettled" * 500)
    mesh.run(3).kill(2)
    publish(mesh, 0, b"missed")
    publish(mesh, 0, b"in a new stream", "alarm")
    start_bridge(mesh.run(100), 2)
    assert sorted(mesh.run(20)[2].payloads) == [b"in a new stream", b"missed", b"unsettled" * 500]
    assert mesh.total("messages lost") == 0


@pytest.mark.parametrize(("is_resumed", "expected"), [(True, [b"earlier"]), (False, [])])
def test_a_subscriber_gets_earlier_messages_of_an_unknown_publisher_only_if_it_resumes_a_session(
    is_resumed, expected
):
    mesh = bridges(2)
    mesh.kill(1)
    start_bridge(mesh, 0)
    publish(mesh, 0, b"earlier")
    start_bridge(mesh.run(20), 1, is_resumed)
    assert mesh.run(20)[1].payloads == expected
    start_bridge(mesh, 1, True)
    assert mesh.run(20)[1].payloads == []


def test_a_message_counts_as_delivered_once_all_subscribing_bridges_confirm_it():
    mesh = bridges(3)
    mesh[2].settles = False
    ticket, streams = publish(mesh, 0, b"x"), mesh[0].topics.streams
    assert (mesh.run(5)[2].payloads, streams.is_settled(ticket)) == ([b"x"], False)
    mesh[2].topics.settle(mesh[2].deliveries[0])
    assert mesh.run(1.1)[0].topics.streams.is_settled(ticket)


def test_a_message_counts_as_delivered_after_a_timeout_if_only_some_bridges_confirm_it():
    mesh = bridges(3)
    mesh[2].settles = False
    ticket = publish(mesh, 0, b"x")
    assert mesh.run(store.KEEP_S + 1)[0].topics.streams.is_settled(ticket)
    assert mesh[0].topics.streams.publisher.unconfirmed() == (1, ["host 2"])


def test_messages_stay_unconfirmed_during_a_link_outage_unless_they_are_withdrawn():
    mesh = bridges(2)
    mesh.cut_link(0, 1)
    first, second = publish(mesh, 0, b"1"), publish(mesh, 0, b"2")
    streams = mesh.run(200)[0].topics.streams
    assert (streams.is_settled(first), streams.publisher.unconfirmed()) == (False, (2, ["host 1"]))
    streams.withdraw(second)
    assert streams.publisher.unconfirmed() == (1, ["host 1"])


def test_a_message_needs_no_confirmation_in_a_network_without_other_bridges():
    mesh = Mesh(line(2), "psvr2")
    ticket = publish(mesh, 0, b"x")
    assert [mesh.run(10)[0].topics.streams.is_settled(ticket) for _ in range(2)] == [False, True]


def test_a_restarted_publisher_awaits_confirmation_from_a_bridge_that_it_hears_late():
    mesh = bridges(3)
    mesh.cut_link(1, 2)
    streams = restart_bridge(mesh, 0).topics.streams
    ticket = publish(mesh, 0, b"x")
    assert (mesh.run(8)[1].payloads, streams.is_settled(ticket)) == ([b"x"], False)
    mesh.cut.clear()
    assert (mesh.run(15)[2].payloads, streams.is_settled(ticket)) == ([b"x"], True)


def test_a_publisher_that_starts_isolated_counts_a_message_as_delivered_only_after_it_arrives():
    mesh = bridges(2)
    mesh.cut_link(0, 1)
    streams = start_bridge(mesh, 0).topics.streams
    ticket = publish(mesh, 0, b"x")
    mesh.run(100).cut.clear()
    while not streams.is_settled(ticket):
        assert mesh.run(0.05).loop.now < 6000
    assert mesh[1].payloads == [b"x"]


def test_a_publisher_counts_unconfirmed_messages_as_lost_when_a_bridges_session_expires(monkeypatch):
    monkeypatch.setattr(publisher, "FORGET_SESSION_S", 40)
    mesh = bridges(2)
    publish(mesh, 0, b"confirmed")
    mesh.run(3).kill(1)
    publish(mesh, 0, b"missed")
    assert mesh.run(50)[0].counters["lost: session expired"] == mesh.total("messages lost") == 1


@pytest.mark.parametrize("publisher_stops", [False, True])
def test_a_stopping_bridge_counts_unconfirmed_messages_of_a_stopped_publisher_as_lost(publisher_stops):
    mesh = bridges(2)
    mesh[1].settles = False
    publish(mesh, 0, b"x")
    if publisher_stops:
        mesh.run(1)[0].topics.streams.close()
    mesh.run(1)[1].topics.streams.close()
    assert mesh[1].counters["lost: shutdown"] == int(publisher_stops)


def test_a_message_burst_that_overflows_the_protocols_tables_causes_no_loss_or_warning(caplog):
    mesh = bridges(2)
    for k in range(400):
        publish(mesh, 0, b"%d" % k)
    assert len(mesh.run(6)[1].payloads) == 400
    assert mesh.total("overflows of memory") > 0
    assert caplog.text == ""


def test_a_publisher_counts_messages_for_an_absent_bridge_as_lost_when_its_buffer_fills(monkeypatch, caplog):
    monkeypatch.setattr(store, "STORE_BYTES", 1000)
    mesh = bridges(2)
    mesh.kill(1)
    for k in range(10):
        publish(mesh, 0, b"%d" % k)
    assert not mesh.run(31)[0].topics.must_wait(1)
    start_bridge(mesh.run(1), 1)
    assert (mesh[0].counters["lost: store full"], mesh.run(20)[1].payloads) == (6, [b"6", b"7", b"8", b"9"])
    assert "for host 1 are lost, because the store filled up" in caplog.text


def test_a_subscriber_counts_the_missing_messages_of_a_killed_publisher_as_lost(caplog):
    mesh = bridges(2)
    mesh.cut_link(0, 1)
    publish(mesh, 0, b"lost")
    mesh.run(1).cut.clear()
    mesh[0].topics.streams.publisher.answer = lambda ask: None
    publish(mesh.run(8), 0, b"after the gap")
    start_bridge(mesh.run(1), 0)
    publish(mesh.run(10), 0, b"restarted")
    assert sorted(mesh.run(10)[1].payloads) == [b"after the gap", b"restarted"]
    assert mesh[1].counters["lost: publisher gone"] == mesh[1].counters["publisher restarted"] == 1
    assert "node host 0 has restarted after it was killed" in caplog.text


def test_a_bridge_that_ends_its_session_counts_pending_messages_as_lost_and_is_no_longer_awaited():
    mesh = bridges(2)
    mesh[1].settles = False
    publish(mesh, 0, b"x")
    mesh.run(1)[1].topics.streams.close(ends_session=True)
    assert mesh.run(0.1)[1].counters["lost: shutdown"] == 1
    assert mesh[0].topics.streams.publisher.unconfirmed()[1] == []


def test_a_sessionless_subscriber_confirms_a_message_without_waiting_for_the_publisher_to_stop():
    mesh = Mesh(line(2), "psvr2")
    mesh[1].topics.subscribe("news")
    publish(mesh, 0, b"x")
    assert not mesh.run(31)[0].topics.streams.close()
    assert mesh[0].topics.streams.publisher.unconfirmed() == (0, [])


@pytest.mark.parametrize("seed", [0, *(pytest.param(k, marks=pytest.mark.long) for k in range(1, 12))])
def test_every_message_reaches_every_bridge_through_random_kills_cuts_and_loss(seed):
    """Each station's `queued` stands for its broker's session, which sends unsettled messages again after a restart."""
    mesh, random = Mesh(ring(4), "psvr2", seed=seed), Random(seed)
    stations = {k: [start_bridge(mesh, k)] for k in range(4)}
    queued, sent = {k: {} for k in range(4)}, {k: set() for k in range(4)}
    mesh.run(15).loss = 0.05
    for step in range(120):
        k = random.randrange(4)
        if step % 16 == 0:  # one fault at a time, for 8 s
            mesh.kill(k) if random.random() < 0.6 else mesh.cut_link(k, (k + 1) % 4)
        elif step % 16 == 8:
            mesh.cut.clear()
            for dead in stations.keys() - mesh.stations.keys():
                stations[dead].append(start_bridge(mesh, dead, True))
                queued[dead] = dict.fromkeys(queued[dead])
        payload = b"%d " % step * random.choice([1, 800])
        sent[k].add(payload)
        queued[k][payload] = None
        for w, station in mesh.stations.items():
            tickets = {x: ticket or publish(mesh, w, x) for x, ticket in queued[w].items()}
            queued[w] = {
                x: ticket for x, ticket in tickets.items() if not station.topics.streams.is_settled(ticket)
            }
        mesh.run(1)
    for dead in stations.keys() - mesh.stations.keys():
        stations[dead].append(start_bridge(mesh, dead, True))
    mesh.cut.clear()
    for k in stations:
        for payload in queued[k]:
            publish(mesh, k, payload)
    mesh.run(30)
    for k, lives in stations.items():
        expected = set().union(*(sent[w] for w in sent if w != k))
        assert {payload for station in lives for payload in station.payloads} == expected


@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(k, marks=pytest.mark.long) for k in range(2, 12))])
def test_the_loss_count_of_a_repeatedly_restarted_publisher_equals_what_an_absent_bridge_misses(seed):
    mesh, random = bridges(3), Random(seed)
    mesh.kill(2) if seed % 2 else mesh.cut_link(1, 2)
    sent, queued, counted = set(), [], 0
    for life in range(4):
        sent |= (new := {b"%d %d" % (life, k) for k in range(random.randint(1, 5))})
        tickets = {x: publish(mesh, 0, x) for x in queued + sorted(new)}
        streams = mesh.run(40 if life == 1 else random.choice([1, 8, 40]))[0].topics.streams
        queued = [x for x, ticket in tickets.items() if not streams.is_settled(ticket)]
        for x, ticket in tickets.items():
            streams.withdraw(ticket) if x in queued else streams.release(ticket)
        is_killed = random.random() < 0.5
        counted += 0 if is_killed else streams.publisher.unconfirmed()[0]
        counted += restart_bridge(mesh, 0, is_killed).counters["lost: killed"]
    for x in queued:
        publish(mesh, 0, x)
    start_bridge(mesh, 2, True) if seed % 2 else mesh.cut.clear()
    mesh.run(60)
    assert set(mesh[1].payloads) == sent
    assert len(sent - set(mesh[2].payloads)) == counted > 0


def test_a_bridge_reports_once_that_a_known_node_has_restarted_without_its_session(caplog):
    mesh = Mesh(line(2), "psvr2")
    start_bridge(mesh, 0).topics.streams.subscriber.is_fresh = True
    start_bridge(mesh, 1)
    restart_bridge(mesh.run(15), 1)
    restart_bridge(mesh.run(15), 0)
    assert (mesh.run(15).total("sessions lost"), caplog.text) == (0, "")
    start_bridge(mesh, 0).topics.streams.subscriber.is_fresh = True
    restart_bridge(mesh, 1)
    assert mesh.run(30)[1].counters["sessions lost"] == 1
    assert "node host 0 has restarted, and its broker has lost its session" in caplog.text

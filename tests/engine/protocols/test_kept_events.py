"""Tests that an event for a known subscriber waits at a broker until the subscriber is reachable (MFT §2.3 and §6.1)."""

from itertools import permutations
from types import SimpleNamespace

import pytest

from engine.core.declare import NONE
from engine.layers.event_store import keep, oldest_for
from tests.engine.support import document_of, long_unless, play, publish, subscribe

SHAPES = {
    "line of 3": [(0, 1), (1, 2)],
    "line of 4": [(0, 1), (1, 2), (2, 3)],
    "star of 4": [(0, 1), (0, 2), (0, 3)],
}


def network(links):
    nodes = sorted({node for link in links for node in link})
    return {"kind": "explicit", "nodes": [{"id": v} for v in nodes], "links": [list(x) for x in links]}


def outage(link, begin, end):
    return [
        {"t": begin, "do": "fail-link", "link": list(link)},
        {"t": end, "do": "restore-link", "link": list(link)},
    ]


def run_of(links, events, duration, **more):
    """Simulate MFT-PubSub on links given as pairs of letters, such as "AB", and return the run."""
    return play(document_of("mft", network(links), sorted(events, key=lambda e: e["t"]), duration, **more))


def failures(run, subscribers):
    """Return the times of the publications that did not reach each subscriber, except their publisher, exactly once."""
    wanted = set(map(run.network.index, subscribers))
    return [p.t for p in run.publications if p.duplicates or set(p.delivered) != wanted - {p.node}]


def test_an_event_is_stored_and_delivered_later_despite_a_routing_loop_between_brokers():
    events = [subscribe("A"), *outage("AC", 40, 60), publish("B", 52)]
    run = run_of(["AC", "BC"], events, 70)
    assert failures(run, "A") == []
    assert 60 < run.publications[0].delivered[run.network.index("A")][0] < 63


@pytest.mark.slow
@pytest.mark.parametrize("shape", [long_unless(shape == "line of 3", shape) for shape in SHAPES])
def test_events_arrive_exactly_once_despite_a_temporary_failure_of_any_one_link(shape):
    """The order of the names decides which broker leads each partition, so every order is tried."""
    pairs = SHAPES[shape]
    names = "ABCD"[: len(pairs) + 1]
    numberings = {tuple(sorted("".join(sorted(x[a] + x[b])) for a, b in pairs)) for x in permutations(names)}
    requests = [publish(v, t / 2) for v in names for t in range(19, 48)]
    for links in sorted(numberings):
        for cut in links:
            for subscribers in (*names, names):
                events = [*map(subscribe, subscribers), *outage(cut, 10, 20), *requests]
                assert failures(run_of(links, events, 45), subscribers) == [], (links, cut, subscribers)


def test_an_event_reaches_a_disconnected_subscriber_later_even_if_a_broker_changed_its_parent():
    """C subscribes and is cut off before B meets A."""
    events = [*outage("AB", 1, 30), subscribe("C", t=10), *outage("BC", 20, 50), publish("B", 40)]
    assert failures(run_of(["AB", "BC"], events, 80), "C") == []


@pytest.mark.parametrize("seed", [1, 2])
def test_an_unacknowledged_event_is_still_delivered_if_its_route_has_changed_meanwhile(seed):
    """On slow links, events still return from the failed link after C has migrated to B."""
    events = [*map(subscribe, "ABC"), *outage("AC", 10, 90)]
    events += [publish(v, 10 + k / 5) for k in range(30) for v in "AC"]
    run = run_of(["AB", "AC", "BC"], events, 50, radio={"kind": "ideal", "delay_s": 0.3}, seed=seed)
    assert failures(run, "ABC") == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_a_clients_events_arrive_even_if_its_broker_is_temporarily_cut_off_from_the_leader(seed):
    events = [subscribe("A"), *outage("AB", 10, 20), *(publish("c0", 10 + k / 10) for k in range(60))]
    assert failures(run_of(["AB"], events, 45, clients={"count": 1, "at": ["B"]}, seed=seed), "A") == []


def test_an_event_is_delivered_without_resending_if_its_subscriber_became_the_brokers_parent():
    """C was a child of E, and leads after A and B have failed. The route from E to C cannot lead back."""
    faults = [{"t": t, "do": "fail-node", "node": node} for t, node in ((25, "A"), (31, "B"))]
    events = [subscribe("C"), *faults, publish("E", 41)]
    run = run_of(["AC", "AD", "BD", "CE", "DE"], events, 70, seed=6002)
    assert failures(run, "C") == []
    assert run.counts["REP"] == 0


def store(size):
    """Return an empty event store with `size` entries for node 0."""
    return SimpleNamespace(
        store_overflows=[0], latest=[0], kept=[[NONE] * size], topic=[[0] * size], owed=[[NONE] * size]
    )


def take(table, s):
    """Remove the events that are kept for subscriber s, and return them as (publication, channel), the oldest first."""
    taken = []
    while (k := oldest_for(table, 0, s)) != NONE:
        table.owed[0][k] = NONE
        taken.append((table.kept[0][k], table.topic[0][k]))
    return taken


def test_the_event_store_overwrites_nothing_while_it_has_a_free_entry():
    table = store(4)
    for publication in (1, 2, 3):
        keep(table, 0, 10 * publication, publication, 7)
    for publication in range(4, 20):
        keep(table, 0, 0, publication, 8)
        assert take(table, 8) == [(publication, 0)]
    assert take(table, 7) == [(1, 10), (2, 20), (3, 30)]


def test_a_full_event_store_drops_its_oldest_event():
    table = store(3)
    for publication in range(1, 6):
        keep(table, 0, 0, publication, 7)
    assert take(table, 7) == [(3, 0), (4, 0), (5, 0)]

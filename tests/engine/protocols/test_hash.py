"""Tests that the message counts of Hash on a lattice equal its closed forms, and that it survives failures."""

from collections import Counter
from itertools import count
from typing import Any

import pytest

from engine.documents.content import key
from engine.run.batch import results
from engine.run.report import run_report
from engine.run.run import Run
from engine.sweeps.metrics import metrics_of
from tests.engine.support import document_of, play, publish, subscribe

Z = 4
ZONES = range(Z * Z)


def topic(zone: int) -> str:
    """A channel whose broker is the router of this zone."""
    return next(f"t{k}" for k in count() if key("channel", f"t{k}") % (Z * Z) == zone)


TOPICS = [topic(zone) for zone in ZONES]


def at(zone: int) -> str:
    """Return the id of a zone's router."""
    return f"r{zone % Z}-{zone // Z}"


def distance(a: int, b: int) -> int:
    """Return the number of hops between two zones of the lattice."""
    return abs(a % Z - b % Z) + abs(a // Z - b // Z)


def route(a: int, b: int) -> set[tuple[int, int]]:
    """The links from one zone to another, x first."""
    x, y, links = a % Z, a // Z, set()
    while (x, y) != (b % Z, b // Z):
        before = y * Z + x
        if x != b % Z:
            x += 1 if x < b % Z else -1
        else:
            y += 1 if y < b // Z else -1
        links.add((before, y * Z + x))
    return links


def played(events: list[dict[str, Any]], clients: int = 0, **params: Any) -> Run:
    """Simulate Hash on the lattice for 20 s, by default without renewals, and return the run."""
    zones = {"kind": "zones", "Z": Z, "clients": clients}
    return play(document_of("hash", zones, events, 20, seed=4, params={"renewal": "never", **params}))


@pytest.mark.slow
@pytest.mark.parametrize("copies", [0, 1])
def test_messages_per_subscription_equal_the_mean_hop_count_and_replicas_equal_the_mean_degree(
    copies: int,
) -> None:
    """Every router subscribes to a topic of every zone, so means are exact: D = 2(Z² - 1)/3Z, δ = 4 - 4/Z."""
    events = [{"t": 8, "do": "subscribe", "node": at(v), "channel": name} for v in ZONES for name in TOPICS]
    run = played(events, copies=copies)
    assert run.counts["SUB"] * 3 * Z == len(events) * 2 * (Z * Z - 1)
    assert run.counts["COPY"] * Z == copies * len(events) * (4 * Z - 4)
    assert sum(run.samples[-1][1]) == 0


def test_messages_per_publication_equal_the_mean_hop_count_times_the_number_of_its_topics() -> None:
    events = [
        {"t": 8, "do": "publish", "node": at(v), "content": {"channel": [TOPICS[zone], TOPICS[-1 - zone]]}}
        for v in ZONES
        for zone in range(Z * Z // 2)
    ]
    assert played(events).counts["PUB"] * 3 * Z == 2 * len(events) * 2 * (Z * Z - 1)


@pytest.mark.parametrize("subscribers", [[5], [0, 15], [3, 7, 11, 12], list(ZONES)])
def test_a_broker_sends_an_event_once_over_each_link_of_the_routes_to_its_subscribers(
    subscribers: list[int],
) -> None:
    broker, publisher = 6, 9
    events = [{"t": 8, "do": "subscribe", "node": at(v), "channel": TOPICS[broker]} for v in subscribers]
    events.append({"t": 15, "do": "publish", "node": at(publisher), "channel": TOPICS[broker]})
    run = played(events)
    links = set[tuple[int, int]]().union(*(route(broker, v) for v in subscribers))
    assert (run.counts["PUB"], run.counts["NOTE"]) == (distance(publisher, broker), len(links))
    assert set(run.publications[0].delivered) == set(subscribers) - {publisher}


def test_a_clients_message_takes_one_hop_to_its_router_plus_the_route_between_routers() -> None:
    events = [{"t": 8, "do": "subscribe", "node": "c0", "channel": TOPICS[0]}]
    events.append({"t": 15, "do": "publish", "node": "c1", "channel": TOPICS[0]})
    run = played(events, clients=2)
    home = run.network.home[-2:]
    travel = run_report(run)["travel"]
    assert travel["SUB"] == {
        "overlay": 1 + distance(home[0], 0),
        "underlay": distance(home[0], 0),
        "access": 1,
    }
    assert travel["PUB"] == {
        "overlay": 1 + distance(home[1], 0),
        "underlay": distance(home[1], 0),
        "access": 1,
    }
    assert travel["EVENT"] == {"overlay": 1, "underlay": 0, "access": 1}
    ((_, hops),) = run.publications[0].delivered.values()
    assert hops == 2 + distance(home[1], 0) + distance(home[0], 0)


def test_a_neighbour_with_replicated_subscriptions_takes_over_from_a_failed_broker() -> None:
    events = [{"t": 8, "do": "subscribe", "node": at(15), "channel": TOPICS[5]}]
    events += [{"t": 12, "do": "fail-node", "node": at(5)}]
    events += [{"t": 17, "do": "publish", "node": at(0), "channel": TOPICS[5]}]
    assert len(played(events).publications[0].delivered) == 1
    assert len(played(events, copies=0).publications[0].delivered) == 0


@pytest.mark.parametrize("failed", [[0, 1, 4], [1, 5, 9, 13]], ids=["with its neighbours", "cut off"])
def test_another_router_takes_over_if_a_broker_and_all_its_replicas_are_unreachable(failed):
    events = [subscribe(at(15), TOPICS[0], 5), publish(at(10), 19, TOPICS[0])]
    events += [{"t": 7, "do": "fail-node", "node": at(v)} for v in failed]
    assert set(played(events, renewal="leases").publications[0].delivered) == {15}


def subscribers_kept(run):
    """Return the number of records in all routers, by subscriber."""
    return Counter(run.network.ids[w] for row in run.simulation.sim.st.broker.who for w in row if w >= 0)


@pytest.mark.slow
@pytest.mark.parametrize("node", [at(15), "c0"])
@pytest.mark.parametrize("leaves", [{"do": "unsubscribe", "channel": TOPICS[5]}, {"do": "fail-node"}])
def test_lazy_unsubscription_deletes_a_subscription_and_its_replicas_when_delivery_fails(node, leaves):
    events = [subscribe(node, TOPICS[5], 5), subscribe("c1", TOPICS[5], 5), {"t": 6, "node": node, **leaves}]
    assert subscribers_kept(played(events, 2, lazy_unsubscribe=1)) == {node: 1 + 4, "c1": 1 + 4}
    run = played([*events, *(publish(at(0), t, TOPICS[5]) for t in (10, 15))], 2, lazy_unsubscribe=1)
    assert subscribers_kept(run) == {"c1": 1 + 4}
    assert [len(p.delivered) for p in run.publications] == [1, 1]
    assert run.publications[1].messages == distance(0, 5) + distance(5, run.network.home[-1]) + 1


def test_lazy_unsubscription_deletes_only_the_filter_whose_delivery_failed():
    steps = [(5, "subscribe", [0, 9]), (5, "subscribe", [20, 29]), (6, "unsubscribe", [0, 9])]
    events = [{"t": t, "do": do, "node": "c0", "content": {"temp": x}} for t, do, x in steps]
    events += [
        {"t": t, "do": "publish", "node": at(0), "content": {"temp": x}} for t, x in ((8, 5), (15, 25))
    ]
    run = played(events, 1, lazy_unsubscribe=1, copies=0)
    assert [len(p.delivered) for p in run.publications] == [0, 1]
    assert (run.counts["ERROR"], subscribers_kept(run)) == (1, {"c0": 1})


def test_sweep_results_count_overlay_underlay_and_access_hops_separately() -> None:
    run = played([{"t": 8, "do": "subscribe", "node": at(15), "channel": TOPICS[0]}])
    row = results(run)
    assert [row[f"travel.SUB.{part}"] for part in ("overlay", "underlay", "access")] == [6, 6, 0]
    assert {name for name in row if name.startswith("travel.")} <= set(metrics_of([run.protocol]))

"""Tests that SPINE's zones tile the area, that rows and columns cross, and that its costs equal the closed forms."""

from collections.abc import Callable
from functools import partial
from itertools import combinations
from statistics import mean
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as some

from engine.core.declare import NONE
from engine.layers.rectangles import DOWN, LEFT, RIGHT, SIDE, UP, Area, cut, distance_to, halve, is_behind
from engine.layers.zone_state import zone_of
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import (
    SHORT_LEASES,
    converge,
    document_of,
    legitimate,
    messages_of,
    play,
    publish_from,
    subscribe,
)

Z = 5
LATTICE = {"kind": "zones", "Z": Z}
Rule = Callable[[list[tuple[int, int]]], list[Area]]
places = some.lists(
    some.tuples(some.integers(0, SIDE - 1), some.integers(0, SIDE - 1)), min_size=1, max_size=40, unique=True
)


def begin(
    topology: dict[str, Any],
    events: list[dict[str, Any]],
    seed: int = 1,
    engine: str = "interpreted",
    **params: Any,
) -> Run:
    """Return a new run of SPINE with short leases, at time 0."""
    document = document_of("spine", topology, events, 300, seed=seed, params=SHORT_LEASES | params)
    return Run(load_scenario(document), engine=engine)


sent = partial(messages_of, ("SUB", "UNSUB", "PUB", "CBR"))


# --- zones


def zones_by_place(points: list[tuple[int, int]]) -> list[Area]:
    """Return the zone of each position under the rule `zones = places`."""
    found = []
    for x, y in points:
        zone = Area(0, SIDE, 0, SIDE)
        for other in points:
            zone = cut(zone, x, y, *other)
        found.append(zone)
    return found


def zones_as_joined(points: list[tuple[int, int]]) -> list[Area]:
    """Return the zone of each position under the rule `zones = joined`, after the peers have joined in this order."""
    found: list[Area] = []
    for x, y in points:
        zone = Area(0, SIDE, 0, SIDE)
        for k, (other, theirs) in enumerate(zip(points, found, strict=False)):
            if distance_to(theirs, x, y) == 0:
                zone, found[k] = halve(theirs, x, y, *other), halve(theirs, *other, x, y)
        found.append(zone)
    return found


both_rules = pytest.mark.parametrize("zones_of", [zones_by_place, zones_as_joined])


def chain(zones: list[Area], start: int, directions: tuple[int, int]) -> set[int]:
    """Return the indices of a chain of adjacent zones that leads from the zone `start` to the border in both directions."""
    found = {start}
    for d in directions:
        at = start
        while (at := next((k for k, b in enumerate(zones) if is_behind(zones[at], b, d)), NONE)) != NONE:
            found.add(at)
    return found


@pytest.mark.slow
@both_rules
@given(points=places)
def test_the_peers_zones_cover_the_whole_area_and_each_contains_only_its_own_peer(
    zones_of: Rule, points: list[tuple[int, int]]
) -> None:
    zones = zones_of(points)
    assert sum((a.right - a.left) * (a.bottom - a.top) for a in zones) == SIDE * SIDE
    for (x, y), zone in zip(points, zones, strict=True):
        assert zone.left <= x < zone.right
        assert zone.top <= y < zone.bottom
        assert [
            other
            for other in points
            if zone.left <= other[0] < zone.right and zone.top <= other[1] < zone.bottom
        ] == [(x, y)]


@pytest.mark.slow
@both_rules
@given(points=places, data=some.data())
def test_a_horizontal_and_a_vertical_chain_of_zones_share_exactly_one_zone(
    zones_of: Rule, points: list[tuple[int, int]], data: Any
) -> None:
    zones = zones_of(points)
    start = some.integers(0, len(points) - 1)
    row, column = chain(zones, data.draw(start), (LEFT, RIGHT)), chain(zones, data.draw(start), (UP, DOWN))
    assert len(row & column) == 1


# --- costs


@pytest.mark.slow
def test_subscribe_publish_and_unsubscribe_send_the_predicted_message_counts_on_a_grid() -> None:
    run = begin(LATTICE, [], lease_s=100.0, forget_s=300.0)
    converge(run, 30.0)
    for k, (x, y) in enumerate([(0, 0), (2, 3), (4, 1)]):
        subscriber, publisher = f"r{x}-{y}", f"r{(2 * k + 1) % Z}-{k}"
        ask = {"node": subscriber, "channel": "c"}
        assert sent(run, {"do": "subscribe", **ask}) == {"SUB": Z - 1, "UNSUB": 0, "PUB": 0, "CBR": 0}
        apart = abs((2 * k + 1) % Z - x)
        publication = {"do": "publish", "node": publisher, "channel": "c"}
        assert sent(run, publication) == {"SUB": 0, "UNSUB": 0, "PUB": Z - 1, "CBR": apart}
        assert run.publications[-1].delivered.keys() == run.publications[-1].expected
        assert sent(run, {"do": "unsubscribe", **ask}) == {"SUB": 0, "UNSUB": Z - 1, "PUB": 0, "CBR": 0}
    assert run.travel["SUB"] == {"overlay": 3 * (Z - 1), "underlay": 3 * (Z - 1), "access": 0}


@pytest.mark.slow
def test_a_peer_listed_twice_in_a_corrupt_contact_table_gets_a_subscription_only_once() -> None:
    run = begin(LATTICE, [], lease_s=100.0, forget_s=300.0)
    converge(run, 30.0)
    for contacts in run.simulation.sim.st.zones.contact:
        contacts[24:] = contacts[:24]
    run.command({"do": "subscribe", "node": "r2-2", "channel": "c"})
    run.advance(run.now + 0.1)
    assert run.counts["SUB"] == Z - 1


@pytest.mark.slow
def test_an_event_is_sent_only_once_over_a_path_that_several_subscribers_share() -> None:
    run = begin(
        LATTICE, [subscribe(node, t=10.0) for node in ("r0-2", "r1-2", "r2-2")], lease_s=100.0, forget_s=300.0
    )
    run.advance(12.0)
    converge(run, 30.0)
    assert sent(run, {"do": "publish", "node": "r4-0", "channel": "c"})["CBR"] == 4


def test_clients_that_share_a_router_and_thus_a_zone_receive_all_publications() -> None:
    topology = {"kind": "zones", "Z": 3, "clients": 8}
    run = begin(topology, [subscribe("c1", "x"), subscribe("c3", "y"), subscribe("c6", "x")])
    converge(run, 60.0)
    publish_from(run, [f"c{k}" for k in range(8)], ["x"])


# --- zones as joined


@pytest.mark.long
def test_subscription_message_counts_match_the_paper_if_zones_are_split_in_join_order() -> None:
    """450 subscriptions of 45 peers on 64 routers take 3,322 messages (Fig. 10, by an independent model)."""
    found = []
    for seed in range(20):
        events = [subscribe(str((seed + k % 45) % 64), f"c{k}", t=30.0 + k // 45) for k in range(450)]
        topology = {"kind": "geometric", "n": 64, "range_m": 250, "side_m": 700}
        run = begin(topology, events, seed, engine="compiled", zones="joined", renewal="never")
        run.advance(29.9)
        assert legitimate(run)
        run.advance(42.0)
        found.append(run.counts["SUB"])
    assert mean(found) == pytest.approx(3322, rel=0.05)


@pytest.mark.slow
def test_both_engines_agree_if_clients_share_routers_and_zones_are_split_in_join_order() -> None:
    events = [subscribe(f"c{k}", "x", t=30.0) for k in (1, 3, 6)]
    runs = [
        begin({"kind": "zones", "Z": 3, "clients": 12}, events, engine=engine, zones="joined")
        for engine in ("interpreted", "compiled")
    ]
    for run in runs:
        run.advance(31.0)
        converge(run, 60.0)
        publish_from(run, [f"c{k}" for k in range(12)], ["x"])
    assert runs[0].digest == runs[1].digest


@pytest.mark.slow
def test_a_neighbour_merges_the_zone_of_a_failed_peer():
    others = "01235678"
    events = [subscribe(v, "x", t=15) for v in others] + [{"t": 20, "do": "fail-node", "node": "4"}]
    run = begin({"kind": "grid", "n": 9}, events, zones="joined", lease_s=10.0, forget_s=25.0)
    run.advance(19.9)
    before = zones_now(run)
    run.advance(60)
    publish_from(run, list(others), ["x"])
    assert sum(len(p.delivered) for p in run.publications) == 56
    assert_tiled(run)
    for v, zone in zones_now(run).items():
        assert zone == before[v] or any(is_behind(before[v], before[4], d) for d in range(4))
    assert run.counts["DISSOLVE"] == 0


def zones_now(run):
    """Return the zone of each live peer."""
    sim = run.simulation.sim
    return {v: zone_of(sim.st, v) for v in range(sim.n) if sim.alive[v] and run.network.is_peer(v)}


def assert_tiled(run):
    """Check that the zones of the live peers cover the whole area without overlapping."""
    zones = set(zones_now(run).values())
    assert sum((a.right - a.left) * (a.bottom - a.top) for a in zones) == SIDE * SIDE
    for a, b in combinations(zones, 2):
        assert a.right <= b.left or b.right <= a.left or a.bottom <= b.top or b.bottom <= a.top


FAULTS = {
    "neighbours fail": [{"t": 20, "do": "fail-node", "nodes": ["c3", "c4", "c12", "c1", "c10"]}],
    "the first peer reboots": [
        {"t": 20, "do": "fail-node", "node": "c0"},
        {"t": 21, "do": "restore-node", "node": "c0"},
    ],
    "a peer moves": [{"t": 20, "do": "attach", "node": "c7", "to": "0"}],
    "corruption": [{"t": 20, "do": "corrupt", "node": "*", "layer": "*"}],
}


@pytest.mark.slow
@pytest.mark.parametrize("fault", FAULTS)
def test_both_engines_agree_and_zones_split_in_join_order_cover_the_area_again_after_a_fault(fault):
    events = [subscribe(v, "x") for v in ("c0", "c5", "c7")] + FAULTS[fault]
    clients, params = {"count": 13, "at": list("012345678")}, {"zones": "joined"}
    document = document_of("spine", {"kind": "grid", "n": 9}, events, 80, clients=clients, params=params)
    run = play(document, judged=False)
    assert play(document, engine="compiled").digest == run.digest
    assert_tiled(run)
    publish_from(run, ["c0", "c2", "c6", "c7", "c8"], ["x"])


# --- hand-over


@pytest.mark.slow
@pytest.mark.parametrize(("params", "places"), [({}, [0, 2, 2, 4]), ({"handover": 0}, [1, 2, 3, 4])])
def test_a_clients_overlay_position_changes_only_after_it_moves_a_tenth_of_the_areas_width(params, places):
    """Sixteen routers in a row: one step is a fifteenth of the side."""
    row = {
        "kind": "explicit",
        "nodes": [{"id": str(k), "x": 10 * k, "y": 0} for k in range(16)],
        "range_m": 11,
    }
    document = document_of(
        "spine", row, [subscribe("c0", "x")], 60, clients={"at": ["0", "15"]}, params=params
    )
    run = play(document)
    for router, place in enumerate(places, 1):
        run.command({"do": "attach", "node": "c0", "to": str(router)})
        run.advance(run.now + 3)
        known_to_the_other = run.simulation.sim.st.zones.contact_x[17][0]
        assert known_to_the_other == run.network.place(place)[0]
        assert legitimate(run)
        publish_from(run, ["c1"], ["x"])

"""Tests that with CAN's takeover, SPINE's zones keep tiling the area while peers leave, crash and join."""

from itertools import combinations
from random import Random

import pytest

from engine.core.warning_kinds import texts
from engine.layers.holdings import count, zone_at
from engine.layers.rectangles import SIDE
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, legitimate, long_unless, play, publish, publish_from, subscribe

CAN = {"zones": "joined", "takeover": "can"}
PAPER = CAN | {"renewal": "never"}


def complete(places):
    """Return a complete graph on these positions, so that no failure partitions the network."""
    nodes = [{"id": node, "x": x, "y": y} for node, (x, y) in places.items()]
    return {"kind": "explicit", "nodes": nodes, "links": [list(pair) for pair in combinations(places, 2)]}


def holdings(run):
    """The zones of each working peer."""
    sim = run.simulation.sim
    peers = [v for v in range(sim.n) if sim.alive[v] and run.network.is_peer(v)]
    rows = {run.network.ids[v]: list(map(int, sim.st.zones.held[v])) for v in peers}
    return {node: frozenset(zone_at(row, i) for i in range(count(row))) for node, row in rows.items()}


def area(zones):
    return sum((right - left) * (bottom - top) for left, right, top, bottom in zones)


def assert_tiled(run):
    """Check that the zones of different positions are disjoint and fill the area, and contain their peers' positions."""
    by_place = {}
    for node, zones in holdings(run).items():
        x, y = run.network.place(run.network.home[run.network.index(node)])
        assert any(left <= x < right and top <= y < bottom for left, right, top, bottom in zones)
        assert by_place.setdefault((x, y), zones) == zones
    zones = [zone for held in by_place.values() for zone in held]
    assert all(0 <= a.left < a.right <= SIDE and 0 <= a.top < a.bottom <= SIDE for a in zones)
    assert area(zones) == SIDE * SIDE
    for a, b in combinations(zones, 2):
        assert a.right <= b.left or b.right <= a.left or a.bottom <= b.top or b.bottom <= a.top


def lost(run):
    """Return the number of expected deliveries that did not happen."""
    return sum(len(p.expected - p.delivered.keys()) for p in run.publications)


# --- A, B and C in a row


def row(event, b_at=40):
    """Return a new run in which A subscribes, C publishes twice a second, and B gets the command `event` at 15 s."""
    events = [subscribe("A", t=12), *(publish("C", 13.01 + k / 2) for k in range(20))]
    events.append({"t": 15, "do": event, "node": "B"})
    network = complete({"A": (0, 0), "B": (b_at, 0), "C": (100, 0)})
    return Run(load_scenario(document_of("spine", network, events, 24, params=PAPER)))


@pytest.mark.parametrize(("b_at", "heir", "other"), [(30, "A", "C"), (70, "C", "A")])
def test_a_leaving_peer_hands_over_its_zone_within_100_ms_losing_at_most_one_publication(b_at, heir, other):
    run = row("leave", b_at)
    run.advance(14.99)
    before = holdings(run)
    assert area(before[heir]) < area(before[other])
    run.advance(15.1)
    after = holdings(run)
    assert (after["B"], after[other], len(after[heir])) == (frozenset(), before[other], 1)
    assert area(after[heir]) == area(before[heir]) + area(before["B"])
    paths = run.simulation.sim.st.paths
    assert (paths.who[2][0], paths.back[2][0]) == (0, 0), "C sends events straight to A"
    run.advance(24)
    assert_tiled(run)
    assert legitimate(run)
    assert len(run.publications) == 20
    assert lost(run) <= 1


def test_after_a_peer_crashes_publications_are_lost_only_until_its_neighbour_times_out():
    """B was last heard up to 1.1 s before the crash. Its heir notices that 2.5 to 3.6 s later."""
    run = row("fail-node")
    run.advance(24)
    assert_tiled(run)
    assert legitimate(run)
    assert 2 * 1.4 <= lost(run) <= 2 * 3.7 + 1


# --- several zones, and records

TEE = {"big": (0, 50), "upper": (100, 0), "lower": (100, 80)}


@pytest.mark.slow
@pytest.mark.parametrize("event", ["leave", "fail-node"])
def test_a_peer_keeps_a_departed_peers_zone_until_a_joining_peer_takes_it_or_the_zones_merge(event):
    def after(*events):
        """`lower` joins last, so `big` holds the left half, and `upper` the upper 40 % of the right half."""
        late = [{"t": 0, "do": "fail-node", "node": "lower"}, {"t": 6, "do": "restore-node", "node": "lower"}]
        run = play(document_of("spine", complete(TEE), [*late, *events], 30, params=CAN))
        assert_tiled(run)
        assert run.counts["DISSOLVE"] == 0
        return holdings(run)

    before, gone = after(), {"t": 12, "do": event, "node": "big"}
    assert [round(area(before[node]) / SIDE**2, 2) for node in TEE] == [0.5, 0.2, 0.3]
    heir, other = "upper", "lower"
    assert after(gone) == {heir: before[heir] | before["big"], other: before[other]}
    new = {"t": 20, "do": "add-node", "id": "new", "x": 10, "y": 10, "links": [heir, other]}
    assert after(gone, new) == {heir: before[heir], other: before[other], "new": before["big"]}
    assert after(gone, gone | {"t": 20, "node": other}) == {heir: {(0, SIDE, 0, SIDE)}}


def test_a_joining_peer_receives_the_subscriptions_stored_in_its_zone():
    """Without leases, nothing else tells c2 of the subscription."""
    events = [{"t": 0, "do": "fail-node", "node": "c2"}, subscribe("c1", t=15)]
    events.append({"t": 16, "do": "restore-node", "node": "c2"})
    clients = {"count": 3, "at": ["0", "1"]}
    run = play(document_of("spine", {"kind": "line", "n": 2}, events, 25, clients=clients, params=PAPER))
    assert legitimate(run)
    publish_from(run, ["c2"], ["c"])
    assert len(run.publications[0].delivered) == 1


def test_the_takeover_option_causes_a_warning_unless_zones_are_split_in_join_order():
    run = play(document_of("spine", complete(TEE), [], 0.1, params={"takeover": "can"}))
    assert any("Set zones = joined" in warning for warning in texts(run.warnings()))


# --- random churn


def churn(seed, peers=12, rounds=6, params=PAPER):
    """Return a scenario with random churn, and the peers that are alive at its end.

    In each round up to three peers join, leave or crash, at once or in quick succession. Some peers share a position.

    At most one peer crashes in a round, so it never crashes together with all its neighbours.
    """
    r = Random(seed)
    places = {"0": (0, 0), "1": (100, 100)} | {
        str(v): (r.randrange(101), r.randrange(101)) for v in range(2, peers)
    }
    places[str(peers - 1)] = places["2"]
    working, events = list(places), [subscribe(node, t=18) for node in places]
    for k in range(rounds):
        kinds = r.sample(["add-node", "add-node", "leave", "leave", "fail-node"], r.randint(1, 3))
        for i, kind in enumerate(kinds):
            t = 20 + 8 * k + i * (0.0, 0.015, 0.7)[k % 3]
            if kind == "add-node" or len(working) <= 3:
                x, y = r.choice([(r.randrange(101), r.randrange(101))] * 3 + [places[r.choice(list(places))]])
                node = f"new{k}-{i}"
                events.append({"t": t, "do": "add-node", "id": node, "x": x, "y": y, "links": list(working)})
                events.append(subscribe(node, t=20 + 8 * rounds + 8))
                working.append(node)
            else:
                events.append({"t": t, "do": kind, "node": working.pop(r.randrange(len(working)))})
    return document_of(
        "spine", complete(places), events, 20 + 8 * rounds + 10, seed=seed, params=params
    ), working


@pytest.mark.slow
@pytest.mark.parametrize("seed", [long_unless(seed in (10, 22), seed) for seed in range(100)])
def test_zones_tile_the_area_after_random_joins_leaves_and_crashes(seed):
    """With seed 10 one peer encloses another. With seed 22 two peers at one position give a zone to a newcomer."""
    document, working = churn(seed)
    run = play(document, judged=False)
    assert_tiled(run)
    assert run.counts["DISSOLVE"] == 0
    publish_from(run, working, ["c"])
    assert all(len(p.delivered) == len(working) - 1 for p in run.publications)


@pytest.mark.slow
def test_both_engines_agree_and_heal_after_churn_and_corruption():
    document, working = churn(100, peers=7, rounds=3, params=CAN)
    document["events"].append({"t": 54, "do": "corrupt", "node": "*", "layer": "*"})
    run = play(document, 54, engine="compiled")
    run.advance(56)
    assert run.digest == play(document, 56, judged=False).digest
    run.advance(134)
    assert legitimate(run)
    assert_tiled(run)
    publish_from(run, working, ["c"])

"""Tests that each publication's optimum uses the links of its own moment, whether they were recorded or are replayed."""

import json
from functools import partial
from math import dist

import networkx as nx
import pytest

from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.run.measure.optimum import optima_of, optimum_of
from engine.run.records import deliveries
from engine.run.run import Run
from tests.engine.networks.test_steiner import fewest_links
from tests.engine.support import document_of, play, publish, slow_unless, subscribe

ENGINES = [slow_unless(engine == "interpreted", engine) for engine in ("interpreted", "compiled")]
RING = {"kind": "explicit", "nodes": [{"id": v} for v in "abcdef"]}
RING["links"] = [list(link) for link in ("ab", "bc", "cd", "de", "ef", "fa")]
EVENTS = [
    subscribe("b"),
    subscribe("c"),
    publish("a", 5),
    {"t": 6, "do": "fail-link", "link": ["b", "a"], "oneway": True},
    publish("a", 7),
    {"t": 8, "do": "fail-node", "node": "b"},
    publish("a", 9),
    {"t": 10, "do": "fail-node", "node": "e"},
    publish("a", 11),
]
SIZES = [2, 5, 4, 0]


recorded = partial(play, links="latest")


@pytest.mark.parametrize("engine", ENGINES)
def test_the_optimum_follows_the_faults_also_through_a_snapshot(engine):
    run = recorded(document_of("psvr", RING, EVENTS, 12), 8.5, engine=engine)
    for same in (Run.resume(json.loads(json.dumps(run.snapshot()))), run.copy(), run):
        same.advance(12)
        assert [optimum_of(p).size for p in same.publications] == SIZES
    assert optimum_of(run.publications[0]).links == ((0, 1), (1, 2))


def test_a_session_keeps_only_its_latest_graphs_and_no_large_one(monkeypatch):
    def sizes(**options):
        run = recorded(document_of("psvr", RING, [*EVENTS, publish("a", 11.5)], 12), **options)
        return [p.links and optimum_of(p).size for p in run.publications]

    monkeypatch.setattr(deliveries, "LATEST_GRAPHS", 2)
    assert sizes() == [None, None, 4, 0, 0]
    monkeypatch.setattr(deliveries, "LATEST_GRAPHS", 4)
    monkeypatch.setattr(deliveries, "MOST_LIVE_LINKS", 5)
    assert sizes() == [None, 5, 4, 0, 0]
    assert sizes(links="all") == [*SIZES, 0]


def test_a_run_that_has_not_recorded_its_links_is_replayed_only_on_request():
    run = play(document_of("psvr", RING, EVENTS, 12))
    assert [optimum_of(p) for p in run.publications] == [None] * 4
    assert [optimum.size for optimum in optima_of(run, run.publications)] == SIZES


def test_the_metric_covers_the_publications_after_the_warm_up():
    document = document_of("flooding", RING, EVENTS, 12, warmup_s=6)
    row = with_ratios(play_one(document, {}, "interpreted", metrics=["optimum_per_publication"]))
    assert (row["optimum_per_publication"], row["publications"], row["approximate_optima"]) == (3, 3, 0)
    assert "optimum" not in play_one(document, {}, "interpreted")


def test_a_row_says_that_an_approximation_is_an_upper_bound():
    events = [*(subscribe(str(v)) for v in range(2, 14)), publish("0", 1)]
    document = document_of("flooding", {"kind": "line", "n": 14}, events, 2)
    row = play_one(document, {}, "interpreted", metrics=["optimum"])
    assert (row["optimum"], row["approximate_optima"]) == (13, 1)


@pytest.mark.parametrize("name", ["hash", "flooding"])
def test_the_link_between_a_client_and_its_router_counts(name):
    document = document_of(name, RING, [subscribe("c1"), publish("c0", 1)], 2, clients={"at": ["a", "c"]})
    run = recorded(document, 2)
    assert optimum_of(run.publications[0]).size == 4


@pytest.mark.parametrize("engine", ENGINES)
def test_mobile_nodes_have_the_optimum_of_their_positions(engine):
    topology = {"kind": "explicit", "range_m": 30}
    topology["nodes"] = [{"id": str(v), "x": 20 * (v % 3), "y": 20 * (v // 3)} for v in range(9)]
    events = [*map(subscribe, "268"), *(publish("0", t) for t in range(1, 20, 2))]
    mobility = {"kind": "waypoint", "speed_m_per_s": [3, 6]}
    run, expected = (
        recorded(document_of("psvr", topology, events, 20, mobility=mobility), 0, engine=engine),
        [],
    )
    for t in range(1, 20, 2):
        run.advance(t)
        at = run.network.positions()
        graph = nx.Graph((v, w) for v in range(9) for w in range(9) if dist(at[v], at[w]) <= 30)
        expected.append(fewest_links(graph, nx.node_connected_component(graph, 0) & {0, 2, 6, 8}))
    assert [optimum_of(p).size for p in run.publications] == expected
    assert len(set(expected)) > 1


@pytest.mark.parametrize(("name", "broadcasts"), [("flooding", True), ("psvr", False)])
def test_a_publication_knows_whether_it_was_broadcast(name, broadcasts):
    run = play(document_of(name, RING, [subscribe("c"), publish("a", 9)], 10))
    assert run.publications[0].delivered
    assert run.publications[0].is_broadcast == broadcasts

"""Tests the descriptions of routing entries against the papers' rules, worked out here from the network alone."""

from dataclasses import replace

import networkx as nx
import pytest

from backend.demos.show import SHOW
from engine.run import views
from engine.run.routes.entries import entries_at, table_layer
from engine.run.routes.facts import RouteFacts
from engine.run.routes.migrations import MigrationWatch
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import long_unless

FIG_4 = {"kind": "builtin", "name": "psvr-fig4"}


def command(t, do, node, **more):
    return {"t": t, "do": do, "node": node, **(more or {"channel": "news"})}


def ring_run(protocol, topology, events, **params):
    document = {"version": 1, "seed": 1, "topology": topology, "events": events, "duration_s": 400}
    run = Run(load_scenario(document | {"protocol": {"name": protocol, "params": params}}))
    return run, RouteFacts(run)


def fig_4(protocol="psvr", *events):
    """Return Fig. 4 just after n10, at position 10, has joined the subscribers at 2, 5, and 16 and 18."""
    first = [command(24, "subscribe", node) for node in ("n2", "n5", "n16")]
    run, watch = ring_run(protocol, FIG_4, [*first, command(30, "subscribe", "n10"), *events], root="X")
    run.advance(39)
    return run, watch


@pytest.mark.slow
def test_a_migration_turns_the_hops_from_the_new_to_the_old_parent_and_stored_publications_follow():
    run = Run(load_scenario(SHOW["mft"].scenario))
    watch, ids = MigrationWatch(run), run.network.ids

    def hops():
        found = watch.next_hops(-1)
        return {ids[v]: ids[hop] for v, hop in zip(found["brokers"], found["hops"], strict=True)}

    run.advance(17)
    assert hops() == {"b1": "b2", "b2": "b3", "b3": "b4", "b4": "s", "b5": "b2", "b6": "b3"}
    run.advance(45)
    assert hops() == {"b1": "b4", "b2": "b1", "b3": "b2", "b4": "s", "b5": "b2", "b6": "b3"}
    migration = watch.next_hops(-1)["migration"]
    turned = [[ids[one[key]] for key in ("node", "before", "after")] for one in migration["turned"]]
    assert turned == [["b1", "b2", "b4"], ["b2", "b3", "b1"], ["b3", "b4", "b2"]]
    assert [[ids[v] for v in hop] for hop in migration["route"]] == [["b4", "b1"], ["b1", "b2"], ["b2", "b3"]]
    assert migration["sent"] == 3
    # The publications at 20, 24, 28 and 32 s find b4 gone.
    assert (migration["stored"], migration["arrived"]) == ([{"node": ids.index("b3"), "count": 4}], 4)
    run.advance(57)
    assert watch.next_hops(-1)["migration"] is None
    unwatched = Run(run.scenario)
    unwatched.advance(57)
    assert run.digest == unwatched.digest


@pytest.mark.parametrize("protocol", ["psvr", "psvr2", "ringps"])
def test_a_new_subscriber_in_figure_4_takes_over_the_positions_from_the_previous_subscriber_on(protocol):
    run, watch = fig_4(protocol)
    found = watch.described().ring["subscription"]
    assert sorted((one["position"], one["before"]) for one in found["changed"]) == [
        (p, 16) for p in range(5, 10)
    ]
    told = found["announcement"] and [found["announcement"][key] for key in ("sent", "is_broadcast")]
    # PSVR: n10, n9, X, a, b and n4 broadcast. RingPS visits the 19 other positions. PSVR 2 reports by timers.
    assert told == {"psvr": [6, True], "ringps": [19, False], "psvr2": None}[protocol]
    unwatched = Run(run.scenario)
    unwatched.advance(39)
    assert run.digest == unwatched.digest


@pytest.mark.slow
@pytest.mark.parametrize("seed", [long_unless(k == 0, k) for k in range(3)])
@pytest.mark.parametrize("protocol", ["psvr", "psvr2", long_unless(False, "ringps")])
def test_on_a_random_network_exactly_the_positions_before_the_new_subscriber_change(protocol, seed):
    graph = nx.connected_watts_strogatz_graph(14, 3, 0.6, seed=seed)
    nodes, links = [{"id": f"v{v}"} for v in graph], [[f"v{a}", f"v{b}"] for a, b in graph.edges]
    events = [command(40, "subscribe", "v3"), command(40, "subscribe", "v8"), command(80, "subscribe", "v11")]
    run, watch = ring_run(protocol, {"kind": "explicit", "nodes": nodes, "links": links}, events)
    run.advance(110)
    owner = {p: run.network.ids[v] for v, own in enumerate(views.positions(run.simulation)) for p in own}

    def following(p, subscribers):
        ahead = (q % len(owner) for q in range(p + 1, p + len(owner)))
        return next(q for q in ahead if owner[q] in subscribers - {owner[p]})

    old, new = ({p: following(p, who) for p in owner} for who in ({"v3", "v8"}, {"v3", "v8", "v11"}))
    found = watch.described().ring
    assert {one["position"]: one["next"] for one in found["entries"]} == new
    changed = {one["position"]: one["before"] for one in found["subscription"]["changed"]}
    assert changed == {p: old[p] for p in owner if old[p] != new[p]} != {}


@pytest.mark.parametrize(
    "event",
    [
        command(40, "publish", "a"),
        command(40, "unsubscribe", "n10"),
        {"t": 40, "do": "fail-node", "node": "n13"},
    ],
)
def test_a_subscription_is_described_only_until_a_publication_its_end_or_a_change_of_the_ring(event):
    run, watch = fig_4("psvr", event)
    assert watch.described().ring is not None
    run.advance(40.5)
    assert watch.described("news").ring["subscription"] is None


def test_an_entry_for_a_subscriber_that_has_left_is_wrong_and_gets_the_next_subscriber_as_its_candidate():
    run, watch = fig_4("psvr", command(40, "unsubscribe", "n10"))
    run.advance(41)
    wrong = [one for one in watch.described("news").ring["entries"] if one["is_wrong"]]
    assert sorted((one["position"], one["next"]) for one in wrong) == [(p, 10) for p in range(5, 10)]
    states = []
    for t in range(41, 43 + int(run.params["forget_s"] + run.params["clean_s"])):
        run.advance(t)
        [entry] = [one for one in watch.described("news").ring["entries"] if one["position"] == 7]
        states.append((entry["next"], entry["candidate"], entry["is_wrong"]))
    assert list(dict.fromkeys(states))[-2:] == [(10, 16, True), (16, -1, False)]


def test_stopping_restores_the_rules():
    run, watch = fig_4()
    watch.stop()
    rules = Run(run.scenario).simulation.sim.handlers
    assert [rule.__name__ for rule in run.simulation.sim.handlers] == [rule.__name__ for rule in rules]


def test_a_table_that_raises_an_error_has_no_entries():
    run, _ = fig_4()
    assert entries_at(run.simulation, replace(table_layer(run.protocol), table=lambda *_: 1 / 0), 0, 0) == []

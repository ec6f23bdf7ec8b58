"""Tests MFT-PubSub on the paper's example, with subscribers that leave and return, and after all nodes have stopped."""

from random import Random
from typing import Any

import pytest

from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.layers.undelivered import Rep, rep_back
from engine.protocols.mft import Bmig, on_bmig
from engine.run import views
from engine.run.batch import results
from engine.run.measure.columns import with_ratios
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.support import (
    FakeNet,
    Path,
    legitimate,
    long_unless,
    play,
    publish,
    subscribe,
    subscriber_away,
    walkers,
)

Document = dict[str, Any]


def fig_1a() -> Document:
    """Return the scenario of Fig. 1a, in which broker b3 moves from b1 to b2 together with its subscriber."""
    places = {"b1": [0.0, 0.0], "b2": [10.0, 0.0], "b3": [-10.0, 0.0], "s": [-20.0, 0.0], "p": [0.0, -11.0]}
    paths: dict[str, Path] = {"b3": [[20, -10, 0], [20.5, 20, 0]], "s": [[20, -20, 0], [20.5, 30, 0]]}
    return walkers(places, paths, events=[subscribe("s", t=10), publish("p", 15), publish("p", 40)])


@pytest.mark.slow
def test_a_brokers_change_of_parent_costs_two_messages_as_in_figure_1a_of_the_paper() -> None:
    run = play(fig_1a(), 19.0)
    before = dict(run.counts)
    run.advance(50.0)
    sent = {name: count - before[name] for name, count in run.counts.items() if name not in ("HB", "PUB")}
    assert {name: count for name, count in sent.items() if count} == {"BMIG": 2}
    assert [p["delivered"]["s"]["hops"] for p in run_report(run)["publications"]] == [3, 4]
    assert legitimate(run)


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["paper", "access"])
def test_a_broker_keeps_the_route_to_its_client_when_its_own_migration_message_returns(mode: str) -> None:
    run = play(fig_1a() | {"protocol": {"name": "mft", "params": {"brokers": "b*", "mode": mode}}}, 19.0)
    st, (b1, b3, s) = run.simulation.sim.st, map(run.network.index, ("b1", "b3", "s"))
    there = st.routes.next[b3][s]
    back = Bmig(2, 3, 3, (s, st.routes.t[b3][s], 1))
    on_bmig(st, FakeNet(), b3, run.simulation.sim.peers[b3].index(b1), back)
    assert run.simulation.sim.peers[b3][there] == s
    assert st.routes.next[b3][s] == there


@pytest.mark.slow
@pytest.mark.parametrize("until", [23.0, 50.0])
def test_a_returning_subscriber_gets_stored_events_without_duplicates(until: float) -> None:
    run = play(subscriber_away(until))
    index = run.network.index("s")
    latest = max(p.delivered[index][0] - p.t for p in run.publications)
    assert sum(p.duplicates for p in run.publications) == 0
    assert until - 23.0 < latest < until - 21.0 + 8.0


@pytest.mark.slow
@pytest.mark.parametrize(("choice", "kept"), [("again", 1), ("once", 0)])
def test_a_resent_event_that_is_not_acknowledged_is_stored_again_unless_replay_is_set_to_once(
    choice: str, kept: int
) -> None:
    run = play(
        subscriber_away(50.0) | {"protocol": {"name": "mft", "params": {"brokers": "b*", "replay": choice}}},
        15.0,
    )
    st, (b1, s) = run.simulation.sim.st, map(run.network.index, ("b1", "s"))
    rep_back(st, FakeNet(), b1, st.routes.next[b1][s], Rep(0, 1, s))
    assert st.routes.owed[b1].count(s) == kept
    run.advance(100.0)
    assert len(run.publications[-1].delivered) == 1, "news of the subscriber bring it what was kept"


@pytest.mark.slow
def test_the_inspector_shows_the_events_that_a_broker_keeps_for_each_subscriber() -> None:
    run = play(subscriber_away(50.0), 30.5)
    b1, s = run.network.index("b1"), run.network.index("s")
    kept = run.simulation.sim.st.routes.owed[b1].count(s)
    assert kept >= 8
    assert views.node_columns(run.simulation)["kept"] == [kept, 0, 0, 0, 0]
    table = views.inspect(run.simulation, b1)["table"]
    assert table["columns"] == ["subscriber", "channels", "next hop", "t", "h", "events kept"]
    assert [row["cells"] for row in table["rows"]] == [["s", "c", "s", "1", "1", str(kept)]]
    assert views.inspect(run.simulation, s)["table"]["rows"] == []


@pytest.mark.slow
def test_the_per_node_view_data_shows_the_current_broker_of_each_client() -> None:
    run, seen = play(subscriber_away(50.0), 20.0), []
    for t in (20.0, 40.0, 70.0):
        run.advance(t)
        brokers = views.node_columns(run.simulation)["broker"]
        assert brokers[:3] == [0, 1, 2], "brokers are their own"
        seen.append(brokers[run.network.index("s")])
    assert seen == [0, NONE, 2]


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_results_count_reachable_subscribers_and_subscribers_known_to_brokers_separately(engine: str) -> None:
    """A known (`routed`) subscriber is a subscriber that some broker on the event's route had a record of."""
    places = {"b1": [0.0, 0.0], "b2": [50.0, 0.0], "s": [5.0, 0.0], "p": [50.0, 5.0]}
    path: Path = [[20, 50, 0], [21, 10, 0], [30, 10, 0], [31, 50, 0], [70, 50, 0], [71, 10, 0]]
    with_p: Path = [[20, 50, 5], [21, 10, 5], [30, 10, 5], [31, 50, 5], [70, 50, 5], [71, 10, 5]]
    events = [subscribe("s", t=10), *(publish("p", t) for t in (15, 29, 45))]
    run = play(walkers(places, {"b2": path, "p": with_p}, events=events), engine=engine)
    ways = [
        [p[name] for name in ("expected", "out_of_reach", "routed")] for p in run_report(run)["publications"]
    ]
    assert ways == [[[], ["s"], []], [["s"], [], ["s"]], [[], ["s"], ["s"]]]
    row = with_ratios(results(run))
    counts = {"expected": 1, "subscribed": 3, "routed": 2, "delivered": 1, "received": 2}
    assert {name: row[name] for name in counts} == counts
    assert row["delivery_of_routed"] == 1.0


@pytest.mark.parametrize("name", ["mft", "phoenix", "simple-routing"])
@pytest.mark.parametrize(
    "also",
    [
        [{"t": 0, "do": "subscribe", "node": "c0"}],
        [{"t": 0, "do": "subscribe", "node": "c2"}, {"t": 14.999, "do": "unsubscribe", "node": "c2"}],
        [{"t": 15.001, "do": "subscribe", "node": "c2"}],
    ],
    ids=["publisher", "former subscriber", "later subscriber"],
)
def test_delivery_ratio_ignores_the_publisher_and_former_or_later_subscribers(name, also) -> None:
    events = [{"t": 0, "do": "subscribe", "node": "c1"}, {"t": 15, "do": "publish", "node": "c0"}, *also]
    document = {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "clients": {"count": 3},
        "protocol": {"name": name},
        "events": [{**event, "channel": "a"} for event in sorted(events, key=lambda event: event["t"])],
        "duration_s": 17,
    }
    row = with_ratios(results(play(document)))
    assert (row["received"], row["routed"], row["delivery_of_routed"]) == (1, 1, 1.0)


@pytest.mark.slow
def test_flooding_reports_no_count_of_subscribers_known_to_brokers() -> None:
    run = play({**fig_1a(), "protocol": {"name": "flooding"}})
    assert "routed" not in run_report(run)["publications"][0]
    assert "routed" not in results(run)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["mft", "phoenix"])
def test_subscription_changes_made_out_of_range_take_effect_when_the_client_returns(protocol: str) -> None:
    run = play(subscriber_away(50.0, protocol), 30.0)
    run.command({"do": "unsubscribe", "node": "s", "channel": "c"})
    run.command({"do": "subscribe", "node": "s", "channel": "other"})
    run.advance(65.0)
    run.command({"do": "publish", "node": "p", "channel": "other"})
    run.command({"do": "publish", "node": "p", "channel": "c"})
    run.advance(70.0)
    assert [len(p.delivered) for p in run.publications[-2:]] == [1, 0]


def crowd(seed: int, mode: str) -> Document:
    """Return a scenario in which all nodes move randomly for a minute, and then stop in a connected network."""
    r, ids = Random(seed), [*(f"b{k}" for k in range(8)), *(f"s{k}" for k in range(5)), "p"]
    paths: dict[str, Path] = {}
    for k, node in enumerate(ids):
        walk = [[t, r.uniform(0, 30), r.uniform(0, 30)] for t in range(10, 60, 5)]
        last = [60.0, 8.0 * (k % 8), 0.0 if k < 8 else 5.0]
        paths[node] = [*walk, last]
    places = {node: [path[0][1], path[0][2]] for node, path in paths.items()}
    events = [subscribe(node, t=5) for node in ids if node[0] == "s"]
    events += [publish("p", t) for t in [*range(10, 60), 70, 71]]
    return walkers(places, paths, events=events, params={"mode": mode}, seed=seed)


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["paper", "access"])
@pytest.mark.parametrize("seed", [long_unless(seed == 0, seed) for seed in range(4)])
def test_all_stored_events_are_delivered_after_the_nodes_stop_moving(seed: int, mode: str) -> None:
    run = play(crowd(seed, mode), 60.0)
    assert any(s != NONE for row in run.simulation.sim.st.routes.owed for s in row)
    run.advance(100.0)
    assert all(s == NONE for row in run.simulation.sim.st.routes.owed for s in row)
    assert [len(p.delivered) for p in run.publications[-2:]] == [5, 5]
    assert sum(p.duplicates for p in run.publications) == 0


@pytest.mark.slow
def test_each_partition_elects_one_leader() -> None:
    places = {"b1": [0.0, 0.0], "b2": [10.0, 0.0], "b3": [20.0, 0.0], "b4": [30.0, 0.0]}
    run = play(walkers(places, {"b4": [[90, 30, 0]]}, duration_s=40), 10.0)
    leader = run.simulation.sim.st.overlay.leader
    assert leader == [0, 0, 0, 0]
    run.command({"do": "fail-link", "link": ["b2", "b3"]})
    run.advance(11.0)
    assert not legitimate(run)
    run.advance(20.0)
    assert leader == [0, 0, 2, 2]
    assert legitimate(run)
    run.command({"do": "corrupt", "node": "*", "layer": "overlay"})
    run.command({"do": "restore-link", "link": ["b2", "b3"]})
    run.advance(40.0)
    assert leader == [0, 0, 0, 0]


# --- the choice of brokers


@pytest.mark.parametrize(
    ("brokers", "chosen"), [("*", [1, 1, 1]), ("b*", [0, 1, 1]), (["a"], [1, 0, 0]), (3, [1, 1, 1])]
)
def test_the_brokers_parameter_selects_by_wildcard_prefix_list_or_count(
    brokers: Any, chosen: list[int]
) -> None:
    places = {"a": [0.0, 0.0], "b1": [5.0, 0.0], "b2": [10.0, 0.0]}
    run = play(walkers(places, {"a": [[1, 0, 0]]}, params={"brokers": brokers}), 1.0)
    assert run.simulation.sim.st.overlay.brokers == chosen
    run.command({"do": "add-node", "id": "b3", "x": 5, "y": 5})
    resumed = Run.resume(run.snapshot())
    assert resumed.simulation.sim.st.overlay.brokers == [*chosen, brokers in ("*", "b*")]


@pytest.mark.parametrize(
    ("brokers", "says"), [("x*", "no node has such an id"), ("b1", "id prefix"), (["c"], "brokers")]
)
def test_a_brokers_parameter_that_matches_no_node_is_rejected(brokers: Any, says: str) -> None:
    with pytest.raises(ScenarioError, match=says):
        play(walkers({"a": [0.0, 0.0], "b1": [5.0, 0.0]}, {"a": [[1, 0, 0]]}, params={"brokers": brokers}))

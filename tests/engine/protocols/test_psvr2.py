"""Tests PSVR 2's exchange of step counts, and how it reroutes or floods publications after faults."""

from typing import Any

import pytest

from engine.core.declare import NONE
from engine.layers.fallback_flood import Flood, on_flood
from engine.layers.motion import is_restless
from engine.layers.next_subscribers import Pub
from engine.protocols.psvr2 import PSVR2, REFRESH, Steps, on_pub, on_steps, pub_back, steps_back, tell
from engine.run import views
from engine.run.batch import play_one
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.cases import differences, seen
from tests.engine.support import FakeNet, converge, document_of, play, publish, stack, subscribe

GRID = {"kind": "grid", "rows": 3, "cols": 3}
FIG_5 = {"kind": "builtin", "name": "psvr-fig5"}


def scenario(topology: dict[str, Any], events: list[dict[str, Any]], **more: Any) -> dict[str, Any]:
    return document_of("psvr2", topology, events, 20.0, **more)


def middle_of_three() -> Any:
    """Return a state for node 1 of the line 0 – 1 – 2 with the root 0. Its positions are 1 and 3, and lead to 2 and 0."""
    st = stack([(0, 1), (1, 2)], 3, PSVR2)
    st.tree.parent[1], st.ring.below[1][1] = 0, 1
    st.ring.length[1], st.ring.size[1] = 4, 2
    st.ring.pos[1][:] = [1, 3]
    return st


def test_step_count_messages_give_each_neighbour_the_ring_distance_to_the_next_subscriber(
    net: FakeNet,
) -> None:
    st = middle_of_three()
    on_steps(st, net, 1, 1, Steps(1, (0,)))  # node 2 subscribes
    tell(st, net, 1)
    assert st.pubsub.ns[1][0] == [2, 2]
    # Node 2 hears nothing of itself. From the root the walk is at 1, one step before 2.
    assert sorted((j, m.size, m.steps[0]) for _, j, m in net.sent) == [(0, 1, 1), (1, 0, NONE)]
    net.sent.clear()
    st.pubsub.wants[1] = 1
    tell(st, net, 1)
    assert sorted((j, m.size, m.steps[0]) for _, j, m in net.sent) == [(0, 1, 0), (1, 1, 0)]
    assert st.pubsub.ns[1][0] == [2, 2], "nobody is its own next subscriber"


def test_an_unacknowledged_publication_goes_to_the_next_best_neighbour(net: FakeNet) -> None:
    st = stack([(0, 1), (0, 2), (0, 3)], 4, PSVR2)
    st.ring.length[0] = 20
    for j, positions in enumerate(([3, 9], [5], [12])):
        st.ring.near_size[0][j] = len(positions)
        st.ring.near[0][j] = positions
    pub_back(st, net, 0, 0, Pub(1, 9, 15, 0, 7, 2))
    assert net.sent == [(0, 1, Pub(1, 5, 15, 0, 7, 2))], "not its other position, and nobody past the goal"
    pub_back(st, net, 0, 1, Pub(1, 5, 15, 0, 7, 2))
    assert net.sent[1:] == [(0, 0, Pub(1, 3, 15, 0, 7, 2))]
    pub_back(st, net, 0, 0, Pub(1, 3, 15, 0, 7, 2))
    assert [m for _, m in net.sent[2:]] == [Flood(0, 7, 1)], "nobody is left"


def test_psvr2_sends_the_same_three_messages_as_figure_5_of_the_psvr_paper() -> None:
    events = [subscribe("a"), subscribe("b"), publish("d", 15)]
    run = play(scenario(FIG_5, events, params={"root": "r"}))
    sends = sorted((m.from_pos, m.goal, m.ep) for _, _, _, m in run.publications[0].sends)
    assert sends == [(2, 3, 4), (6, 7, 8), (8, 2, 6)]
    assert run.publications[0].delivered.keys() == run.publications[0].expected
    assert run.publications[0].duplicates == 0


def test_the_inspector_shows_the_ring_distances_to_subscribers_that_neighbours_reported() -> None:
    run = play(scenario(FIG_5, [subscribe("a"), subscribe("b")], params={"root": "r"}))
    table = views.inspect(run.simulation, run.network.index("d"), "c")["table"]
    # After d comes its child b, then its parent e, four steps before a.
    assert [row["cells"] for row in table["rows"]] == [["6", "7 (b)", "b", "0"], ["8", "3 (a)", "e", "4"]]


def healing_s(run: Run, command: dict[str, Any]) -> float:
    """Run a command, and return the seconds until all layers are legitimate again."""
    begin = run.now
    run.command(command)
    converge(run, 30.0)
    return max(float(since or 0.0) for since in run.since) - begin


@pytest.mark.slow
def test_a_subscription_is_known_everywhere_within_two_seconds() -> None:
    run = play(scenario({"kind": "grid", "rows": 5, "cols": 5}, [subscribe("3"), subscribe("20", "d")]))
    assert healing_s(run, {"do": "subscribe", "node": "24", "channel": "c"}) <= 2.0
    assert healing_s(run, {"do": "unsubscribe", "node": "3", "channel": "c"}) <= 2.0


def test_subscriber_distances_are_resent_only_if_unacknowledged_or_due_for_a_refresh(net: FakeNet) -> None:
    st = middle_of_three()
    st.hood.up[1][:], st.tree.child[1][1] = [1, 1], 1
    for _ in range(REFRESH - 1):
        tell(st, net, 1)
    steps_back(st, net, 1, 0, Steps(0, ()))
    tell(st, net, 1)
    assert [j for _, j, _ in net.sent] == [1, 0, 0]
    tell(st, net, 1)
    assert [j for _, j, _ in net.sent[3:]] == [1]


@pytest.mark.slow
def test_a_stable_network_sends_only_periodic_broadcasts_and_these_repair_corrupted_state() -> None:
    events = [subscribe(str(c % 9), f"c{c}") for c in range(32)]
    run = play(scenario(GRID, events, params={"channels": 32}))
    before, st = dict(run.counts), run.simulation.sim.st
    run.advance(30.0)
    assert {name for name in before if run.counts[name] > before[name]} == {"HELLO", "BEACON", "POS", "CHECK"}
    steps = st.pubsub.steps[0][st.tree.parent[0]]
    right = steps[31], st.ring.first[8]
    steps[31], st.ring.first[8] = NONE, 0
    run.advance(35.0)
    assert (steps[31], st.ring.first[8]) == right


@pytest.mark.slow
def test_fallback_flooding_bypasses_a_failed_node_and_delivers_exactly_once() -> None:
    events = [subscribe(v) for v in "0268"]
    events += [
        publish("0", 9),
        {"t": 10, "do": "fail-node", "node": "4"},
        publish("0", 10.1),
        publish("0", 19),
    ]
    run = play(scenario(GRID, events))
    assert [(set(p.delivered), p.duplicates) for p in run.publications] == [({2, 6, 8}, 0)] * 3
    assert [sum(isinstance(x[3], Flood) for x in p.sends) for p in run.publications] == [0, 8, 0]
    assert play(scenario(GRID, events, params={"memory": 0})).publications[1].missing()


def test_a_publication_addressed_to_a_ring_position_that_the_node_lacks_is_flooded(net: FakeNet) -> None:
    on_pub(middle_of_three(), net, 1, 0, Pub(0, 2, 0, 0, 7, 1))
    assert [m for _, m in net.sent] == [Flood(0, 7, 1)]


def test_a_node_floods_only_as_many_publications_as_its_duplicate_cache_holds(net: FakeNet) -> None:
    st = middle_of_three()
    for publication in [*range(40)] * 2:
        on_flood(st, net, 1, 0, Flood(0, publication, 1))
    assert [m.publication for _, m in net.sent] == [*range(st.par.memory)]


def test_a_node_counts_as_restless_only_while_its_links_change_frequently() -> None:
    commands = ["fail-node", "restore-node"] * 2
    events = [{"t": 40 + 6 * k, "do": do, "node": "0"} for k, do in enumerate(commands)]
    run = play(scenario({"kind": "line", "n": 3}, events))
    for t, restless in ((52, False), (65, True), (95, False)):
        run.advance(t)
        assert is_restless(run.simulation.sim.st, 1, t) == restless
    assert None not in run.since


@pytest.mark.slow
def test_psvr2_delivers_more_than_shen_with_less_control_overhead_on_mobile_nodes() -> None:
    document = scenario(
        {"kind": "geometric", "n": 16, "mean_degree": 6, "side_m": 100, "allow_disconnected": True},
        [],
        mobility={
            "kind": "waypoint",
            "speed_m_per_s": 2,
            "width_m": 100,
            "height_m": 100,
            "steady_start": False,
        },
        workload={"publishers": 4, "subscribers": 6, "end_s": 79},
        duration_s=80,
    )
    new, shen = (
        play_one(document, {"protocol.name": x}, "interpreted", judged=False) for x in ("psvr2", "shen")
    )
    assert new["delivered"] > 0.9 * new["expected"] > shen["delivered"]
    assert new["duplicates"] == 0
    assert new["all_transmissions"] - new["transmissions"] < shen["all_transmissions"] - shen["transmissions"]


@pytest.mark.long  # `./test slow` compares the engines for PSVR 2 on the ideal radio, and for PSVR on this radio
def test_both_engines_give_the_same_results_on_a_fading_radio() -> None:
    radio = {"kind": "log-distance", "mac": "simple", "fading_db": 3.0}
    topology = {"kind": "geometric", "n": 25, "side_m": 100, "range_m": 40}
    events = [subscribe(str(v), "cd"[v % 2]) for v in (3, 12, 22)]
    events += [publish(str(v), 8 + v / 4, "cd"[v % 2]) for v in range(25)]
    events += [
        {"t": 10, "do": "corrupt", "node": "*", "layer": "*"},
        {"t": 16, "do": "corrupt-messages", "share": 1},
    ]
    document = scenario(topology, events, radio=radio, link_selection="off")
    slow, fast = play(document), play(document, engine="compiled")
    assert not differences(seen(slow), seen(fast))
    assert run_report(slow)["messages"]["STEPS"] > 100

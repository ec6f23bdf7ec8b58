"""Tests runs with mobile nodes: their links, the effect of commands, snapshots, and the agreement of both engines."""

import json
from typing import Any

import numpy as np
import pytest

from engine.compiled.signals import hear as compiled_hear
from engine.core.errors import ScenarioError
from engine.core.medium.signals import Pairs, hear
from engine.core.trace import DEAD_LINK
from engine.radios.log_distance import LogDistance
from engine.radios.radio import Radio
from engine.radios.unit_disk import UnitDisk
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, long_unless, play, publish, subscribe

WALK = {"kind": "waypoint", "speed_m_per_s": 8, "width_m": 110, "height_m": 110}
GROUPS = {"kind": "geometric", "groups": {"b": 6, "s": 6, "p": 1}, "side_m": 110, "range_m": 45}
LINE = {
    "kind": "explicit",
    "nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 10, "y": 0}, {"id": "c", "x": 20, "y": 0}],
    "range_m": 12,
}
AWAY_AND_BACK = {"kind": "trace", "paths": {"c": [[10, 20, 0], [11, 90, 0], [20, 90, 0], [21, 20, 0]]}}


def document(mobility: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Return a flooding scenario with these mobility settings, publishers `p*` and subscribers `s*`."""
    workload = {"publishers": "p*", "subscribers": "s*", "rate_per_s": 1, "start_s": 2}
    return document_of("flooding", GROUPS, [], 30, seed=7, mobility=mobility, workload=workload) | more


def line(events: list[dict[str, Any]], **more: Any) -> dict[str, Any]:
    """Return a scenario with three nodes in a row, the last of which is out of range from 11 to 20 s."""
    return document(AWAY_AND_BACK, topology=LINE, events=[subscribe("c"), *events], workload=None) | more


def delivered(run: Run) -> list[bool]:
    """Whether c got each publication."""
    return [2 in p.delivered for p in run.publications]


@pytest.mark.slow
def test_mobile_nodes_that_stay_in_range_give_the_digest_of_a_static_network() -> None:
    near = {"kind": "geometric", "n": 12, "side_m": 50, "range_m": 200}
    work = {"publishers": 2, "subscribers": 4, "rate_per_s": 1, "start_s": 2}
    small = WALK | {"width_m": 50, "height_m": 50}
    runs = [
        play(document(mobility, topology=near, workload=work, protocol={"name": "psvr"}))
        for mobility in (small, {"kind": "static"})
    ]
    assert runs[0].digest == runs[1].digest
    assert runs[0].network.x != runs[1].network.x


def test_an_out_of_range_subscriber_is_not_an_expected_receiver_and_causes_no_dropped_messages() -> None:
    run = play(line([publish("a", t) for t in (5, 15, 25)]))
    assert delivered(run) == [True, False, True]
    assert sum(run.simulation.sim.dropped) == 0
    assert [p["expected"] for p in run_report(run)["publications"]] == [["c"], [], ["c"]]


def test_link_states_distinguish_out_of_range_from_failed() -> None:
    run = play(line([{"t": 15, "do": "fail-link", "link": ["b", "c"]}]), 16.0)
    works, away = 0b11, 0b10000
    pairs = dict(
        zip(run.network.links, (byte & (works | away) for byte in run.simulation.link_bytes()), strict=True)
    )
    assert pairs == {(0, 1): works, (0, 2): works | away, (1, 2): away}
    run.advance(25.0)
    assert run.simulation.link_bytes()[2] & (works | away) == 0


def test_a_unicast_to_a_node_out_of_reach_is_lost() -> None:
    run = play(line([], protocol={"name": "psvr"}), 10.0)
    assert run.simulation.sim.dropped[DEAD_LINK] == 0
    run.advance(12.0)
    assert run.simulation.sim.dropped[DEAD_LINK] > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio",
    [{"kind": "ideal"}, long_unless(False, {"kind": "unit-disk"}), {"kind": "log-distance", "tx_dbm": -6}],
)
def test_a_mobile_run_resumed_from_a_snapshot_has_the_same_digest(radio: dict[str, Any]) -> None:
    events = [
        {"t": 5, "do": "partition", "nodes": ["b1", "b2", "s1"]},
        {"t": 9.5, "do": "add-node", "id": "new", "x": 50, "y": 50},
    ]
    straight = play(document(WALK, radio=radio, events=events, protocol={"name": "psvr"}))
    for t in (7.03, 7.1, 12.0):
        run = play(document(WALK, radio=radio, events=events, protocol={"name": "psvr"}), t)
        resumed = Run.resume(json.loads(json.dumps(run.snapshot())))
        assert resumed.network.positions() == run.network.positions()
        assert resumed.simulation.link_bytes() == run.simulation.link_bytes()
        resumed.advance(30.0)
        assert resumed.digest == straight.digest


def test_stepping_event_by_event_gives_the_same_digest_and_positions() -> None:
    straight, stepped = play(line([publish("a", 15.05)]), 16.0), play(line([publish("a", 15.05)]), 14.0)
    while stepped.now < 15.5:
        assert stepped.step_event()
    stepped.advance(16.0)
    assert (stepped.digest, stepped.network.x) == (straight.digest, straight.network.x)


@pytest.mark.slow
@pytest.mark.parametrize("radio", [{"kind": "ideal"}, {"kind": "log-distance", "tx_dbm": -6}])
def test_both_engines_give_the_same_report_for_mobile_nodes(radio: dict[str, Any]) -> None:
    runs = [play(document(WALK, radio=radio), engine=engine) for engine in ("interpreted", "compiled")]
    reports = [run_report(run) for run in runs]
    assert reports[0] == reports[1]
    assert runs[0].samples == runs[1].samples


def test_the_maximum_tree_depth_follows_from_the_size_of_the_mobility_area() -> None:
    together = LINE | {"nodes": [{"id": node, "x": 0, "y": 0} for node in "abc"]}
    run = Run(load_scenario(document(WALK, topology=together, protocol={"name": "psvr"}, workload=None)))
    assert run.params["max_depth"] == 2 * 13 + 8  # 156 m across, 12 m a hop


# --- commands


def test_a_failed_link_stays_failed_when_its_nodes_meet_again() -> None:
    cut = {"t": 15, "do": "fail-link", "link": ["b", "c"]}
    publications = [publish("a", t) for t in (5, 25, 33)]
    run = play(line([cut, *publications, {"t": 27, "do": "restore-link", "link": ["b", "c"]}]), 34.0)
    assert delivered(run) == [True, False, True]


@pytest.mark.slow
def test_a_partition_persists_when_its_nodes_come_back_into_range() -> None:
    run = play(line([{"t": 15, "do": "partition", "nodes": ["c"]}, publish("a", 25)]))
    assert delivered(run) == [False]
    run.command({"do": "restore-all"})
    run.advance(36.0)
    run.command({"do": "publish", "node": "a", "channel": "c"})
    run.advance(37.0)
    assert delivered(run) == [False, True]


def test_a_loss_burst_also_affects_links_that_form_during_it() -> None:
    burst = {"t": 15, "do": "loss-burst", "loss": 1, "duration_s": 12, "nodes": ["c"]}
    assert delivered(play(line([burst, publish("a", 25), publish("a", 33)]), 34.0)) == [False, True]


@pytest.mark.slow
def test_the_halt_command_stops_all_mobile_nodes_and_go_resumes_their_paths() -> None:
    stops = [{"t": 7.05, "do": "halt"}, {"t": 19.05, "do": "go"}]
    walking = play(document(WALK), 18.0)
    standing = play(document(WALK, events=stops), 7.1)
    there = standing.network.positions()
    standing.advance(19.0)
    assert standing.network.positions() == there
    standing.advance(30.0)
    assert standing.network.positions() == walking.network.positions(), "12 s later than without the stop"


@pytest.mark.slow
def test_a_run_with_halted_nodes_is_identical_after_a_snapshot_and_in_both_engines() -> None:
    stops = [{"t": 7.05, "do": "halt"}, {"t": 19.05, "do": "go"}]
    straight = play(document(WALK, events=stops), engine="compiled")
    for t in (6.0, 12.0, 25.0):
        resumed = Run.resume(json.loads(json.dumps(play(document(WALK, events=stops), t).snapshot())))
        resumed.advance(30.0)
        assert (resumed.digest, resumed.network.x) == (straight.digest, straight.network.x)


def test_the_command_to_halt_mobile_nodes_is_refused_in_a_static_network() -> None:
    with pytest.raises(ScenarioError, match="a scenario with mobility"):
        play(document({"kind": "static"}, events=[{"t": 1, "do": "halt"}]))


@pytest.mark.slow
def test_an_added_node_is_static_and_accepts_move_node() -> None:
    bridge = {"t": 12, "do": "add-node", "id": "d", "x": 50, "y": 0}
    run = play(line([bridge, publish("a", 15)], topology=LINE | {"range_m": 41}))
    assert delivered(run) == [True]
    run = play(line([bridge, publish("a", 15)], topology=LINE | {"range_m": 41}), 13.0)
    run.command({"do": "move-node", "node": "d", "x": 50, "y": 900})
    run.advance(30.0)
    assert delivered(run) == [False]


def test_move_node_is_refused_for_a_mobile_node() -> None:
    with pytest.raises(ScenarioError, match="this node is mobile"):
        play(line([{"t": 5, "do": "move-node", "node": "c", "x": 1, "y": 1}]))
    run = play(line([]), 5.0)
    with pytest.raises(ScenarioError, match="this node is mobile"):
        run.command({"do": "move-node", "node": "c", "x": 1, "y": 1})
    run.command({"do": "move-node", "node": "a", "x": 1, "y": 1})


@pytest.mark.parametrize(
    ("topology", "says"),
    [
        ({"kind": "line", "n": 4}, "no positions in metres"),
    ],
)
def test_mobility_is_refused_for_a_network_without_positions_in_metres(
    topology: dict[str, Any], says: str
) -> None:
    with pytest.raises(ScenarioError, match=says):
        Run(load_scenario(document(WALK, topology=topology, workload=None)))


def test_add_node_is_refused_at_the_size_limit_of_mobile_networks() -> None:
    full = document(
        WALK, topology={"kind": "geometric", "n": 200, "range_m": 20, "side_m": 1000}, workload=None
    )
    run = Run(load_scenario(full))
    with pytest.raises(ScenarioError, match="at most 200 nodes"):
        run.command({"do": "add-node", "id": "new", "x": 1, "y": 1})


# --- radios


@pytest.mark.parametrize(
    "radio",
    [
        UnitDisk(kind="unit-disk"),
        LogDistance(kind="log-distance", tx_dbm=-6.0, shadowing_db=0.0, fading_db=3.0),
    ],
    ids=lambda radio: radio.kind,
)
def test_mobile_and_static_nodes_at_the_same_positions_have_the_same_links(radio: Radio) -> None:
    topology = {"kind": "geometric", "n": 60, "side_m": 200, "range_m": 45, "allow_disconnected": True}
    given = load_scenario(document({"kind": "static"}, topology=topology, workload=None))
    network = radio.linked(given.topology.build(7), 7)
    pairs = Pairs.of(network.n)
    mean_mw, linked = hear(radio.signals(7, 45.0), np.array(network.positions).T, pairs)
    ordered = [(v, w) for v in range(network.n) for w in range(network.n) if v != w]
    assert tuple(pair for pair, near in zip(ordered, linked, strict=True) if near and pair[0] < pair[1]) == (
        network.links
    )
    gain = radio.medium(7, network.adjacency, network.positions).gain
    loud = {(v, w): mw for v, row in enumerate(gain) for w, mw in row}
    found = {pair: mw for pair, mw in zip(ordered, mean_mw.tolist(), strict=True) if mw}
    assert found == pytest.approx(loud, rel=1e-4)


@pytest.mark.slow
@pytest.mark.parametrize("radio", [UnitDisk(kind="unit-disk"), LogDistance(kind="log-distance")])
def test_both_engines_compute_identical_signal_strengths_and_links(radio: Radio) -> None:
    pairs = Pairs.of(90)
    for seed in range(5):
        positions = np.random.default_rng(seed).uniform(-300, 900, (3, 90)) * [[1], [1], [seed % 2]]
        signals = radio.signals(seed, 120.0)
        expected, found = hear(signals, positions, pairs), compiled_hear(signals, positions, pairs)
        assert 0 < expected[1].sum() < len(expected[1])
        assert [column.tobytes() for column in found] == [column.tobytes() for column in expected]


def test_shadowing_of_mobile_nodes_has_the_set_deviation_and_is_symmetric() -> None:
    positions, pairs = np.random.default_rng(1).uniform(0, 400, (3, 80)) * [[1], [1], [0]], Pairs.of(80)
    powers = [
        hear(
            LogDistance(kind="log-distance", tx_dbm=40.0, shadowing_db=sigma).signals(7, 45.0),
            positions,
            pairs,
        )[0]
        for sigma in (0.0, 4.0)
    ]
    decibels = 10 * np.log10(powers[1] / powers[0])
    assert (decibels.mean(), decibels.std()) == pytest.approx((0.0, 4.0), abs=0.25)
    there_and_back = np.zeros((80, 80))
    there_and_back[~np.eye(80, dtype=bool)] = powers[1]
    assert (there_and_back == there_and_back.T).all()

"""Tests large mobile networks, in which neighbour slots are reassigned. A lowered threshold keeps the runs short."""

import json
from collections import Counter
from typing import Any

import numpy as np
import pytest

from engine.core.errors import ScenarioError
from engine.run.environment import movement, neighbour_slots
from engine.run.environment.neighbour_slots import NeighbourSlots
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine import cases
from tests.engine.support import long_unless, play

FIELD = {"width_m": 150, "height_m": 150}
SMALL = {
    "kind": "geometric",
    "groups": {"b": 12, "s": 12},
    "side_m": 150,
    "range_m": 28,
    "allow_disconnected": True,
}


@pytest.fixture
def few_are_many(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make networks of more than 10 mobile nodes reassign their neighbour slots, as large networks do."""
    monkeypatch.setattr(movement, "SLOTS_FOR_ALL", 10)


@pytest.fixture
def network(size: str, few_are_many: None, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The changes to `document` for the test's `size`. The small network gets small tables, so that it fills them too."""
    if size == "large":
        return {}
    monkeypatch.setattr(neighbour_slots, "FEWEST_SLOTS", 8)
    return {"topology": SMALL}


def has_full_table(run: Run) -> bool:
    """Return whether a node has no free slot, apart from the last slot, which always stays free."""
    return any(v not in row[:-1] for v, row in enumerate(run.simulation.sim.peers))


def document(**more: Any) -> dict[str, Any]:
    """Return a scenario of 60 mobile nodes with 32 neighbour slots each, which soon have met more nodes than that."""
    return {
        "version": 1,
        "seed": 5,
        "topology": {"kind": "geometric", "groups": {"b": 30, "s": 30}, "side_m": 150, "range_m": 28},
        "mobility": {"kind": "waypoint", "speed_m_per_s": 20, **FIELD},
        "protocol": {"name": "flooding"},
        "workload": {"publishers": 3, "subscribers": 6, "rate_per_s": 1, "start_s": 2},
        "events": [
            {"t": 6, "do": "partition", "nodes": "b*"},
            {"t": 9, "do": "restore-all"},
            {"t": 10, "do": "loss-burst", "loss": 0.5, "duration_s": 4, "nodes": 10},
            {"t": 12, "do": "corrupt-messages", "share": 1},
            {"t": 16, "do": "corrupt", "nodes": {"share": 0.5}, "layer": "*"},
        ],
        "duration_s": 20,
    } | more


def test_a_full_neighbour_table_evicts_the_farthest_neighbour_that_is_out_of_range() -> None:
    slots = NeighbourSlots([[v] * 3 for v in range(5)])
    x, y = np.array([0.0, 10, 20, 30, 40]), np.zeros(5)

    def meet(*pairs: tuple[int, int]) -> list[list[int]]:
        """Bring exactly these pairs of nodes into range, and return the neighbour slots of all nodes."""
        near = np.zeros((5, 5), bool)
        for v, w in pairs:
            near[v, w] = near[w, v] = True
        slots.meet(near[~np.eye(5, dtype=bool)], x, y)
        found: list[list[int]] = slots.peers.tolist()
        return found

    assert meet((0, 1), (0, 2)) == [[1, 2, 0], [0, 1, 1], [0, 2, 2], [3, 3, 3], [4, 4, 4]]
    assert meet((0, 3)) == [[1, 3, 0], [0, 1, 1], [2, 2, 2], [0, 3, 3], [4, 4, 4]]
    assert meet((0, 1), (0, 3), (0, 4))[0] == [1, 3, 0], "both are in reach: there is no room for a third"


@pytest.mark.slow
def test_small_neighbour_tables_give_the_same_deliveries_as_complete_tables_in_a_mobile_network(
    few_are_many: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    few = play(document(events=[]))
    monkeypatch.setattr(movement, "SLOTS_FOR_ALL", 200)
    all_of_them = play(document(events=[]))
    assert [len(few.simulation.sim.peers[0]), len(all_of_them.simulation.sim.peers[0])] == [32, 59]
    delivered = [[sorted(p.delivered) for p in run.publications] for run in (few, all_of_them)]
    assert delivered[0] == delivered[1]
    assert any(delivered[0])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("size", "protocol", "radio"),
    [
        ("small", "mft", {"kind": "ideal"}),
        ("small", "psvr", {"kind": "log-distance", "tx_dbm": -12}),
        long_unless(False, "large", "mft", {"kind": "ideal"}),
        long_unless(False, "large", "flooding", {"kind": "log-distance", "tx_dbm": -12}),
    ],
)
def test_both_engines_give_the_same_report_when_mobile_nodes_reuse_neighbour_table_slots(
    network: dict[str, Any], protocol: str, radio: dict[str, Any]
) -> None:
    given = document(**network, protocol={"name": protocol}, radio=radio)
    runs = [play(given, engine=engine) for engine in ("interpreted", "compiled")]
    assert run_report(runs[0]) == run_report(runs[1])
    assert has_full_table(runs[0])


@pytest.mark.slow
@pytest.mark.parametrize("number", [pytest.param(105, marks=pytest.mark.long), 124])
def test_both_engines_agree_on_random_scenarios_with_few_neighbour_slots(
    few_are_many: None, monkeypatch: pytest.MonkeyPatch, number: int
) -> None:
    monkeypatch.setattr(movement, "SLOTS_FOR_ALL", 3)
    monkeypatch.setattr(neighbour_slots, "FEWEST_SLOTS", 4)
    counts: Counter[str] = Counter()
    assert not cases.compare(number, counts)
    assert counts["played"] > counts["mobility static"]


@pytest.mark.slow
@pytest.mark.parametrize("size", ["small", long_unless(False, "large")])
def test_a_large_mobile_run_resumes_from_a_snapshot_with_the_same_digest(network: dict[str, Any]) -> None:
    given = document(**network, protocol={"name": "psvr"})
    straight = play(given)
    assert has_full_table(straight)
    for t in (6.5, 13.03):
        resumed = Run.resume(json.loads(json.dumps(play(given, t).snapshot())))
        resumed.advance(20.0)
        assert resumed.digest == straight.digest


def test_adding_a_node_to_a_large_mobile_network_is_refused(few_are_many: None) -> None:
    with pytest.raises(ScenarioError, match="too many nodes for another one"):
        play(document(events=[{"t": 1, "do": "add-node", "id": "new", "x": 1, "y": 1}]))


def test_more_than_1000_mobile_nodes_are_refused() -> None:
    topology = {"kind": "geometric", "n": 1001, "side_m": 500, "range_m": 20, "allow_disconnected": True}
    with pytest.raises(ScenarioError, match="at most 1,000 nodes"):
        Run(load_scenario(document(topology=topology, events=[])))

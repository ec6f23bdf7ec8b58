"""Tests lists of nodes that have patterns, and names that have commas."""

import pytest

from engine.core.errors import ScenarioError
from tests.engine.support import document_of, play

IDS = ["R1", "R2, West", "Eva", "a", "b", "a,b", "x*", "xy"]
NETWORK = {"kind": "explicit", "nodes": [{"id": x} for x in IDS], "links": [[IDS[0], x] for x in IDS[1:]]}


def started(events=(), routers=(), **fields):
    params = {"routers": routers or []}
    return play(document_of("managed-flooding", NETWORK, list(events), 2, params=params, **fields))


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        (["R*", "Eva"], IDS[:3]),
        (["R*", "R1"], IDS[:2]),
        ("R*, Eva", IDS[:3]),
        ("R2, West", ["R2, West"]),
        ("a,b", ["a", "b"]),
        (["x*"], ["x*"]),
        ("x*", ["x*", "xy"]),
    ],
)
def test_a_parameter_selects_these_nodes(given, expected):
    chosen = started(routers=given).network.chosen["routers"]
    assert [x for v, x in enumerate(IDS) if v in chosen] == expected


def test_a_pattern_in_a_list_selects_nodes_that_join_and_must_match_a_node():
    join = {"t": 1, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["a"]}
    assert len(IDS) in started([join], ["n*", "Eva"]).network.chosen["routers"]
    with pytest.raises(ScenarioError, match="no node has such an id"):
        started(routers=["n*", "Eva"])


def test_commands_and_workloads_accept_patterns_in_lists():
    run = started([{"t": 1, "do": "fail-node", "nodes": ["R*", "Eva", "R1"]}])
    assert [x for x, alive in zip(IDS, run.simulation.sim.alive, strict=True) if not alive] == IDS[:3]
    workload = {"publishers": ["R*", "Eva"], "subscribers": 1, "start_s": 0.5, "rate_per_s": 2}
    assert {p.node for p in started(workload=workload).publications} == {0, 1, 2}


def test_a_field_of_another_part_is_suggested():
    with pytest.raises(ScenarioError, match=r"did you mean 'radio\.payload_bytes'"):
        started(workload={"publishers": 1, "subscribers": 1, "payload_bytes": 300})

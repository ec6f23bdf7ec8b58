"""Tests commands that select their nodes by role, such as "router" or "centre"."""

from collections import Counter

import pytest

from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import as_document, load_scenario

LATTICE = {"kind": "zones", "Z": 2, "clients": 6}
ANY_ROUTER = {"role": "router", "count": 1}


def started(nodes, topology=LATTICE, protocol="flooding", seed=1):
    """Return a run at 0.1 s, when the selected nodes have just failed. All failed nodes are restored at 0.2 s."""
    events = [
        {"t": 0.1, "do": "fail-node", "nodes": nodes},
        {"t": 0.2, "do": "restore-node", "nodes": {"role": "failed"}},
    ]
    document = {"version": 1, "topology": topology, "protocol": {"name": protocol}, "seed": seed}
    run = Run(load_scenario(document | {"events": events, "duration_s": 1}))
    run.advance(0.1)
    return run


def off(run):
    """Return the ids of the nodes that are switched off."""
    return [node for node, alive in zip(run.network.ids, run.simulation.sim.alive, strict=True) if not alive]


@pytest.mark.slow
def test_the_router_role_can_select_every_router_but_never_a_client():
    drawn = Counter(node for seed in range(40) for node in off(started(ANY_ROUTER, seed=seed)))
    assert drawn.keys() == {"r0-0", "r0-1", "r1-0", "r1-1"}
    assert drawn.total() == 40


@pytest.mark.parametrize("seed", range(3))
def test_selecting_a_random_router_picks_the_same_node_under_every_protocol(seed):
    runs = [started(ANY_ROUTER, protocol=name, seed=seed) for name in ("flooding", "hash", "mft")]
    assert off(runs[0]) == off(runs[1]) == off(runs[2])
    for run in runs:
        run.advance(0.2)
        assert off(run) == []


@pytest.mark.parametrize("seed", range(10))
def test_fail_node_selects_a_working_router_and_restore_node_a_failed_router(seed):
    steps = ["fail-node"] * 3 + ["restore-node"] * 2
    events = [{"t": (k + 1) / 10, "do": do, "nodes": ANY_ROUTER} for k, do in enumerate(steps)]
    document = {"version": 1, "topology": LATTICE, "protocol": {"name": "flooding"}, "seed": seed}
    run = Run(load_scenario(document | {"events": events, "duration_s": 1}))
    for event, failed in zip(events, (1, 2, 3, 2, 1), strict=True):
        run.advance(event["t"])
        assert len(off(run)) == failed


def test_failing_the_node_with_the_centre_role_switches_off_the_middle_node_of_a_grid():
    run = started({"role": "centre"}, {"kind": "grid", "rows": 3, "cols": 3}, "shen")
    assert off(run) == ["4"] == [run.network.ids[run.root]]


def test_selecting_nodes_by_role_returns_fewer_than_requested_if_too_few_match():
    assert len(off(started({"role": "router", "count": 9}))) == 4
    run = started({"role": "failed"})
    assert off(run) == []
    run.command({"do": "corrupt", "nodes": {"role": "failed", "count": 1}, "layer": "*"})
    assert not run.simulation.corrupted


def test_a_selection_by_role_is_kept_in_a_saved_scenario_and_a_snapshot():
    run = started(ANY_ROUTER)
    assert as_document(run.scenario)["events"][0]["nodes"] == ANY_ROUTER
    resumed = Run.resume(run.snapshot())
    resumed.advance(1)
    run.advance(1)
    assert (resumed.digest, off(resumed)) == (run.digest, [])


@pytest.mark.parametrize(
    ("nodes", "says"),
    [
        ({"role": "root"}, "router, centre, failed"),
        ({"role": ["router"]}, "router, centre, failed"),
        ({"role": "router", "count": 0}, "from 1"),
        ({"role": "router", "share": 0.5}, "role, and perhaps count"),
        ({"count": 1}, "or a role"),
    ],
)
def test_an_invalid_selection_by_role_is_refused(nodes, says):
    with pytest.raises(ScenarioError, match=says) as refusal:
        started(nodes)
    assert refusal.value.path == "events[0].nodes"

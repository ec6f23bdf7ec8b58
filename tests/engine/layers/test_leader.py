"""Tests which node is the root of the tree, dedicated or smallest, and what happens when it fails and returns."""

from typing import Any

import pytest

from engine.run.run import Run
from tests.engine.support import play, scenario

SMALLEST = {"leader": "smallest"}
DEDICATED = {"root": "4"}
either = pytest.mark.parametrize(("params", "leader"), [(SMALLEST, "0"), (DEDICATED, "4")])


def leaders(run: Run) -> list[str]:
    """Return the ids of the nodes that the live nodes take as their roots."""
    sim = run.simulation.sim
    return sorted({run.network.ids[sim.st.tree.root[v]] for v in range(sim.n) if sim.alive[v]})


def settle(run: Run, most_s: float) -> float:
    """Simulate until every layer has been legitimate for a second, and return the healing time. Fail after `most_s`."""
    begin = run.now
    while not all(since is not None and run.now >= max(since, begin) + 1.0 for since in run.since):
        assert run.now < begin + most_s, f"{run.samples[-1]} after {most_s} s"
        run.advance(run.now + 0.5)
    return max(max(since or 0.0, begin) for since in run.since) - begin


@either
def test_another_node_becomes_the_root_until_the_failed_root_returns(
    params: dict[str, Any], leader: str
) -> None:
    run = play(scenario({"kind": "grid", "rows": 3, "cols": 4}, [], 15.0, params=params))
    assert leaders(run) == [leader]
    run.command({"do": "fail-node", "node": leader})
    settle(run, 40.0)
    next_in_line = "1" if leader == "0" else "0"
    assert leaders(run) == [next_in_line]
    run.command({"do": "restore-node", "node": leader})
    settle(run, 40.0)
    assert leaders(run) == [leader]


@either
def test_each_partition_builds_a_spanning_tree_with_its_own_root(params: dict[str, Any], leader: str) -> None:
    run = play(scenario({"kind": "line", "n": 8}, [], 15.0, params=params))
    run.command({"do": "fail-link", "link": ["2", "3"]})
    settle(run, 40.0)
    assert leaders(run) == sorted({leader, "0", "3"} - ({"3"} if leader == "4" else set()))
    run.command({"do": "restore-all"})
    settle(run, 40.0)
    assert leaders(run) == [leader]

"""Tests that the server's limit on nodes holds for every run of a sweep."""

import pytest

from backend.jobs.limits import load_within_limits
from backend.settings import Settings
from engine.core.errors import ScenarioError

RING, GRID = {"kind": "ring", "n": 10}, {"kind": "grid", "rows": 2, "cols": 2}


def axis(path, *values):
    return {"path": path, "values": list(values)}


@pytest.mark.parametrize(
    ("topology", "axes", "most"),
    [
        (RING, [axis("topology.n", 10, 5000, 20)], 5000),
        (RING, [axis("radio.loss", 0, 0.1), {"path": "topology.n", "from": 900, "to": 4, "step": -1}], 900),
        (GRID, [axis("topology.rows", 2, 30, 3), axis("topology.cols", 20, 2)], 600),
        (GRID, [{"zip": [axis("topology.rows", 50, 12, 1), axis("topology.cols", 1, 12, 60)]}], 144),
        (RING, [axis("topology", RING, GRID | {"rows": 70}, GRID)], 140),
        (RING, [axis("clients.count", 1, 200, 2)], 210),
        (RING, [axis("clients.at", {"share": 1}), axis("topology.n", 4, 60, 5)], 120),
    ],
)
def test_a_sweep_is_refused_if_any_of_its_runs_has_too_many_nodes(topology, axes, most):
    base = {"version": 1, "topology": topology, "protocol": {"name": "flooding"}, "duration_s": 5}
    document = {"version": 1, "base": base, "axes": axes}
    load_within_limits(document, Settings(max_nodes=most))
    with pytest.raises(ScenarioError, match="too many nodes") as refused:
        load_within_limits(document, Settings(max_nodes=most - 1))
    assert str(most) in str(refused.value)

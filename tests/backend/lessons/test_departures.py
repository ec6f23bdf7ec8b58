"""Tests finding the subscribers that left while a publication was in transit."""

import pytest

from backend.lessons.departures import switched_off
from engine.run.run import Run
from engine.scenario.scenario import load_scenario


@pytest.mark.parametrize("nodes", [["1"], "1*", {"role": "centre"}])
def test_a_failed_node_counts_as_switched_off_when_selected_by_id_pattern_or_role(nodes):
    events = [
        {"t": 5, "do": "publish", "node": "0", "channel": "news"},
        {"t": 5, "do": "fail-node", "nodes": nodes},
    ]
    row = {"kind": "grid", "rows": 1, "cols": 3}
    document = {"version": 1, "topology": row, "protocol": {"name": "flooding"}, "duration_s": 6}
    run = Run(load_scenario(document | {"events": events}))
    run.advance(6)
    assert switched_off(run, run.publications[0]) == {1}

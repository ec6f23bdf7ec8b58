"""Tests that the file of an earlier counterexample keeps the timers with which the checker has found it."""

import pytest

from engine.run.run import Run
from engine.scenario.earlier.files import scenario_in
from engine.scenario.scenario import load_scenario

FILE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 60}
EXPECT = {"expect": {"what": "correct", "by_s": 60}}


@pytest.mark.parametrize(
    ("given", "lease_s"),
    [
        ({"name": "Counterexample: missed"}, 10),
        ({"name": "Counterexample: no quiet"} | EXPECT, 10),
        ({"name": "Counterexample: missed", "protocol_defaults": "auto"}, 2),
        ({"name": "Counterexample: mine"}, 2),
        (EXPECT, 2),
    ],
)
def test_only_a_counterexample_of_the_checker_keeps_the_declared_lease(given, lease_s):
    assert Run(load_scenario(scenario_in(FILE | given).document)).params["lease_s"] == lease_s

"""Tests that the frozen rules choose what version 3.0.0 chose.

That release wrote `chosen_by_3_0.jsonl`. Each line has a scenario, and for its main run and each compared run the automatic
values and the digest at the time `t`.
"""

import json
from pathlib import Path

import pytest

from engine.registry import protocol
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.setup.setup import Setup
from engine.scenario.automatic.record import written_into
from engine.scenario.earlier.rules_3_0.parameters import parameters
from engine.scenario.earlier.rules_3_0.record import record_of
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import Variant, load_scenario

LINES = Path(__file__).with_name("chosen_by_3_0.jsonl").read_text("utf-8").splitlines()
CASES = [json.loads(line) for line in LINES]


def has_no_radio(case):
    return not any("radio" in run for run in (case["scenario"], *case["scenario"].get("compare", ())))


def with_weak_link(bottleneck):
    """Return a triangle with a weak link that it can do without."""
    links, quality = [list(link) for link in ("ab", "bc", "ac")], [[x, x] for x in (1, bottleneck, 0.25)]
    return {"kind": "explicit", "nodes": [{"id": v} for v in "abc"], "links": links, "quality": quality}


@pytest.mark.parametrize(
    "case", [pytest.param(x, marks=[] if has_no_radio(x) else pytest.mark.slow) for x in CASES]
)
def test_a_scenario_without_a_record_gets_the_values_and_the_run_of_version_3_0(case):
    document = case["scenario"]
    scenario = load_scenario(as_simulated_by("3.0.0", document, record_of(document, protocol)))
    for variant, then in zip((Variant(), *scenario.compare), case["runs"], strict=True):
        run = Run(scenario.of(variant), trace="none", judged=False)
        run.advance(then["t"])
        complete = run_report(run)["scenario"]
        assert written_into(complete, then["automatic"]) == complete
        assert run.digest == then["digest"]


@pytest.mark.parametrize(
    ("topology", "radio"),
    [
        *((with_weak_link(x), {"kind": "measured"}) for x in (1, 0.8, 0.55, 0.3)),
        ({"kind": "line", "n": 6}, {"kind": "ideal", "loss": 0.3}),
        ({"kind": "geometric", "n": 9, "mean_degree": 4}, {"kind": "log-distance", "mac": "simple"}),
        ({"kind": "geometric", "n": 20, "mean_degree": 5}, {"kind": "log-distance"}),
    ],
)
def test_with_declared_defaults_a_static_network_gets_the_link_selection_of_earlier_versions(topology, radio):
    """The stored runs of 2.3 to 2.7 have no record, and rely on this."""
    document = {"version": 1, "topology": topology, "radio": radio, "protocol": {"name": "psvr"}}
    setup = Setup(
        load_scenario(document | {"protocol_defaults": "declared"}), None, drawn=False, judged=False
    )
    assert setup.selected == parameters(setup.scenario, setup.protocol, setup.first_network) != {}

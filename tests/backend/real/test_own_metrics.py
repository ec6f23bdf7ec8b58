"""Tests that real nodes keep a protocol's own metrics, also across a restart of their process."""

import pytest

from backend.real import testbed
from engine.registry import register
from engine.run.measure.window import counters
from engine.scenario.scenario import load_scenario
from tests.backend.real.test_processes import until
from tests.engine.run.measure.measuring import CLASS, DECLARED

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120), pytest.mark.usefixtures("own_registry")]


@pytest.mark.parametrize(
    "source", [pytest.param(CLASS, marks=pytest.mark.long), DECLARED], ids=["class", "declared"]
)
def test_a_protocols_custom_metrics_survive_the_restart_of_a_testbed_node(tmp_path, source):
    (tmp_path / "measuring.py").write_text(source, "utf-8")
    protocol = {"name": register(tmp_path / "measuring.py")[0].name}
    scenario = {"version": 1, "topology": {"kind": "line", "n": 2}, "protocol": protocol, "duration_s": 120}

    def has_received(run):
        """Publish at node 0, and return whether node 1 has reported a copy. Only node 1 observes a place above 0."""
        run.command({"do": "publish", "node": "0", "channel": "a"})
        return counters(run.simulation)["sum.place"] > 0

    with testbed.real_run(load_scenario(scenario)) as run:
        until(run, lambda: has_received(run))
        run.command({"do": "fail-node", "node": "1"})
        before = counters(run.simulation)["sum.place"]
        run.command({"do": "restore-node", "node": "1"})
        run.command(
            {"do": "subscribe", "node": "1", "channel": "a"}
        )  # makes the new process report its state
        assert counters(run.simulation)["sum.place"] >= before
    report = testbed.real_report(run)
    assert report["means"]["place"] * report["counters"]["copies"] >= before * 0.999
    assert not {"rule failed", "malformed"} & testbed.mirror_of(run).counters.keys()

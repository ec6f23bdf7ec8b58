"""Tests how the process of a testbed's node ends when the testbed does not kill it."""

import pytest

from backend.real import testbed
from engine.core.errors import ScenarioError
from engine.scenario.scenario import load_scenario

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def test_a_node_process_ends_with_a_traceback_if_a_command_fails_and_quietly_if_its_connection_closes(capfd):
    topology = {"kind": "grid", "rows": 1, "cols": 2}
    scenario = load_scenario({"version": 1, "topology": topology, "protocol": {"name": "psvr2"}})
    with testbed.real_run(scenario) as run:
        abandoned, failing = testbed.mirror_of(run).processes.values()
        abandoned._connection.close()
        assert abandoned.popen.wait() == 0
        assert capfd.readouterr().err == ""

        failing.tell("set_rows", {10_000: 0})
        with pytest.raises(ScenarioError, match="its process has ended unexpectedly, with code 1"):
            failing.report()
        assert "IndexError" in capfd.readouterr().err

"""Tests that on real nodes, a layer above SUBSCRIPTIONS gets each subscription once, also after a restart."""

import pytest

from backend.real import testbed
from engine.registry import register
from engine.scenario.scenario import load_scenario
from tests.backend.real.test_processes import delivers, until
from tests.engine.plugins.test_declared import MEMBERS, PAIR

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120), pytest.mark.usefixtures("own_registry")]


def test_a_restarted_process_gets_its_subscriptions_once(tmp_path):
    """The protocol delivers only at a node that has been told of the subscription exactly once."""
    (tmp_path / "members.py").write_text(MEMBERS)
    register(tmp_path / "members.py")
    subscribe = {"t": 0, "do": "subscribe", "node": "1", "channel": "news"}
    with testbed.real_run(load_scenario({**PAIR, "events": [subscribe]})) as run:
        until(run, lambda: delivers(run))
        run.command({"do": "fail-node", "node": "1"})
        run.command({"do": "restore-node", "node": "1"})
        until(run, lambda: delivers(run))
    assert not {"rule failed", "malformed"} & testbed.mirror_of(run).counters.keys()

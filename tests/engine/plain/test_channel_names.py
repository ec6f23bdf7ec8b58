"""Tests `self.channel_name`."""

import pytest

import ringcast
from backend.real import testbed
from engine.core.errors import PluginError
from engine.plugins.found import VARIABLE
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.real.test_classes import until

pytestmark = pytest.mark.usefixtures("own_registry")

SOURCE = """
from ringcast import NodeId, Protocol, Publication, message

class Naming(Protocol):
    sink: NodeId = "b"

    def start(self):
        self.names = [self.channel_name(7)]

    def subscribe(self, channel):
        self.names.append(self.channel_name(channel))

    def publish(self, p):
        self.to(self.sink).data(p)

    @message
    def data(self, sender, p: Publication):
        self.names.append(self.channel_name(p.channel))
"""
SCENARIO = {
    "version": 1,
    "topology": {"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": [["a", "b"]]},
    "protocol": {"name": "naming"},
    "events": [
        {"t": 0, "do": "subscribe", "node": "b", "channel": "5"},
        {"t": 1, "do": "publish", "node": "a", "channel": "0"},
    ],
    "duration_s": 1.5,
}


def register(folder, source=SOURCE):
    (folder / "naming.py").write_text(source)
    ringcast.register(folder / "naming.py")


def test_a_channel_has_its_name_also_after_a_snapshot(tmp_path):
    register(tmp_path)
    run = Run(load_scenario(SCENARIO))
    run.advance(0.5)
    for continued in (Run.resume(run.snapshot()), run):
        continued.advance(1.5)
        assert continued.simulation.sim.st.own.node[1].names == ["7", "5", "0"]


def test_a_publication_is_not_a_channel(tmp_path):
    register(tmp_path, SOURCE.replace("p.channel", "p"))
    with pytest.raises(PluginError, match=r"naming\.py:18.*p1, which is not a channel"):
        Run(load_scenario(SCENARIO)).advance(1.5)


@pytest.mark.slow
def test_the_nodes_of_a_testbed_know_the_sink_and_the_names_of_channels(tmp_path, monkeypatch):
    monkeypatch.setenv(VARIABLE, "")  # so that the testbed's value is removed afterwards
    register(
        tmp_path, SOURCE.replace("self.to(self.sink).data(p)", "self.every(0.1, self.to(self.sink).data, p)")
    )
    with testbed.real_run(load_scenario({**SCENARIO, "duration_s": 120})) as run:
        nodes = testbed.mirror_of(run).st.own.node
        until(run, lambda: nodes[1] and len(nodes[1].names) > 2)
    assert nodes[1].names[:3] == ["7", "5", "0"]

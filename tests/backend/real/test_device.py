"""Tests what `position`, `snr_db`, `channel_busy` and `send_failed` give on real nodes."""

import asyncio

import pytest

import ringcast
from backend.real import testbed
from backend.real.link import FORGET_S
from engine.core.errors import ScenarioError
from engine.plugins.found import VARIABLE
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.backend.real.test_classes import mesh_of, object_of, until
from tests.engine.support import document_of

pytestmark = [pytest.mark.usefixtures("own_registry"), pytest.mark.timeout(120)]

SOURCE = """
from ringcast import Protocol, Publication, message

class Sensing(Protocol):
    def start(self):
        self.failed, self.heard = [], None
        self.every(0.1, self.all.beacon)

    @message
    def beacon(self, sender):
        self.peer = sender
        self.heard = self.snr_db(sender), self.channel_busy()
        self.heard += self.position

    def publish(self, p):
        self.to(self.peer).data(p, {"a": 1})

    @message
    def data(self, sender, p: Publication, more):
        pass

    def send_failed(self, node, name, arguments):
        self.failed.append((node, name, arguments[0].id, arguments[1]))
"""


@pytest.fixture
def file(tmp_path):
    (tmp_path / "sensing.py").write_text(SOURCE)
    return tmp_path / "sensing.py"


def test_a_real_node_learns_of_unicasts_to_a_silent_and_to_a_forgotten_neighbour(file):
    mesh = mesh_of(file)
    host, w = mesh[0].host, mesh[1].v
    host.publish(0, 1, b"arrives")
    mesh.run(1).kill(1)
    host.publish(0, 2, b"is not acknowledged")
    mesh.run(FORGET_S + 10)
    assert host.peers == []
    host.publish(0, 3, b"is not sent")
    mesh.run(1)
    assert object_of(mesh[0]).failed == [(w, "data", 2, {"a": 1}), (w, "data", 3, {"a": 1})]


def test_a_real_node_without_a_position_says_how_to_give_it(file, caplog):
    assert object_of(mesh_of(file)[0]).heard == (None, False)
    assert "sensing.py:13" in caplog.text
    assert "--position X,Y" in caplog.text


@pytest.mark.slow
def test_a_real_node_has_the_position_that_it_is_given(file):
    async def heard(name):
        async with (
            ringcast.Node(listen=0, protocol=name, position=(3, -4.5)) as a,
            ringcast.Node(listen=0, protocol=name, position=[0, 0], peers=a.address),
        ):
            while (found := a._host.st.own.node[a._host.v].heard) is None:
                await asyncio.sleep(0.02)
            return found

    assert asyncio.run(heard(ringcast.register(file)[0].name)) == (None, False, 3, -4.5)


@pytest.mark.parametrize("position", [5, "12", (1,), (1, 2, 3), (1, float("nan")), (None, 1)])
def test_a_position_must_be_two_finite_numbers(position):
    with pytest.raises(ScenarioError, match="not a position"):
        ringcast.Node(position=position)


def test_the_command_passes_its_position_to_the_node(capsys, caplog):
    caplog.set_level("WARNING", "ringcast.node")  # so that the command's level is undone afterwards
    assert main(["node", "--position=-1,inf"]) != 0
    assert "(-1.0, inf)" in capsys.readouterr().err


@pytest.mark.slow
def test_the_processes_of_a_testbed_have_the_scenarios_positions_and_learn_of_a_failed_link(
    file, monkeypatch
):
    monkeypatch.setenv(VARIABLE, "")  # so that the testbed's value is removed afterwards
    places = [{"id": "a", "x": 1, "y": 2}, {"id": "b", "x": 3, "y": 4}]
    topology = {"kind": "explicit", "nodes": places, "range_m": 5}
    with testbed.real_run(
        load_scenario(document_of(ringcast.register(file)[0].name, topology, [], 120))
    ) as run:
        nodes = testbed.mirror_of(run).st.own.node
        until(run, lambda: all(node and node.heard for node in nodes))
        run.command({"do": "fail-link", "link": ["a", "b"]})
        run.command({"do": "publish", "node": "a", "channel": "x"})
        until(run, lambda: nodes[0].failed)
    assert [node.heard for node in nodes] == [(None, False, 1, 2), (None, False, 3, 4)]
    assert nodes[0].failed == [(1, "data", 1, {"a": 1})]

"""Tests that the option `active_only` and a file's device reach the command line, Python, links and the server."""

import json

import networkx as nx
import pytest

import ringcast
from backend.catalogue import networks
from engine.core.errors import ScenarioError
from engine.scenario.share_link import decode
from ringcast.cli import main
from tests.engine.networks.formats.test_device_evidence import SECTIONS, node, printed


@pytest.fixture
def path(tmp_path):
    (tmp_path / "info.txt").write_text(printed(SECTIONS))
    return tmp_path / "info.txt"


def test_the_flag_takes_no_value_and_a_range_keeps_the_device(path, capsys):
    main(["topology", "--active-only", str(path), "--range", "5000", "--to", "json"])
    topology = json.loads(capsys.readouterr().out)
    assert (len(topology["nodes"]), topology["device"]["heard"]) == (5, {"!02": 6.25, "!03": None})


def test_python_names_and_takes_the_keyword(path):
    def run(**options):
        with pytest.warns(UserWarning) as notes:  # noqa: PT030
            result = ringcast.run(topology=path, protocol="flooding", duration_s=1, **options)
        return result, " ".join(str(note.message) for note in notes)

    (whole, notes), (active, _) = run(active_only=False), run(active_only=True)
    assert "active_only=True leaves them out" in notes
    assert [len(x.graph()) for x in (whole, active)] == [7, 5]
    shared = decode(active.link.partition("#")[2])
    assert shared.scenario.topology.device.heard == {"!02": 6.25, "!03": None}
    with pytest.raises(ScenarioError, match="True or False"):
        ringcast.run(topology=path, active_only="no")


def test_an_upload_names_the_choice_even_for_a_long_list():
    nodes = {f"!{k}": node(k, viaMqtt=k > 140) for k in range(1, 151)}
    data = printed(SECTIONS | {"Nodes in mesh": nodes}).encode()
    whole, active = (networks.read(data, "info.txt", 200, 10**6, active_only=x) for x in (False, True))
    (note,) = (note for note in whole.file_notes if note.kind == "inactive-nodes")
    assert note.text.endswith("the choice “Only active nodes” leaves them out")
    assert (whole.facts.nodes, active.facts.nodes, active.topology["device"]["hop_limit"]) == (150, 140, 5)


def test_false_is_absent_so_a_graph_takes_it():
    graph, same = nx.path_graph(3), {"protocol": "flooding", "duration_s": 1}
    digest = ringcast.run(topology=graph, **same).digest
    assert ringcast.run(topology=graph, active_only=False, **same).digest == digest
    assert ringcast.run(topology={"data": graph, "active_only": False}, **same).digest == digest
    with pytest.raises(ScenarioError, match="no file"):
        ringcast.run(topology=graph, active_only=True, **same)

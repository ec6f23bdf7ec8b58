"""Tests the errors for Meshtastic's traceroutes and tables of nodes, and the manual's program for a table of links."""

import pytest

from engine.core.errors import ScenarioError
from engine.documents.device_info import refuse_device_info
from engine.scenario.read_file import open_file

CONNECTED = "Connected to radio\n"
TRACEROUTE = """Sending traceroute request to !1a2b3c04 on channelIndex:0 (this could take a while)
Route traced towards destination:
!1a2b3c01 --> !1a2b3c02 (6.0dB) --> !1a2b3c04 (-3.5dB)
Route traced back to us:
!1a2b3c04 --> Unknown (?dB) --> 1a2b3c03 (-2.75dB) --> !1a2b3c01 (5.25dB)
"""
NODES = """╒═════╤════════╤═══════════╕
│   N │ User   │ ID        │
╞═════╪════════╪═══════════╡
│   1 │ Mill x │ !1a2b3c01 │
├─────┼────────┼───────────┤
│   2 │ Farm   │ !1a2b3c02 │
╘═════╧════════╧═══════════╛
"""


@pytest.mark.parametrize("start", [CONNECTED, ""])
@pytest.mark.parametrize(
    ("output", "flag", "remedy"),
    [
        (TRACEROUTE, "--traceroute", "source,target,snr"),
        ("".join(x for x in TRACEROUTE.splitlines(True) if "-->" in x), "--traceroute", "source,target,snr"),
        (NODES, "--nodes", "meshtastic --info"),
        (NODES.encode().decode("cp437"), "--nodes", "meshtastic --info"),
    ],
)
def test_an_output_without_a_node_list_is_named_and_not_quoted(start, output, flag, remedy):
    for data in ((start + output).encode(), (start + output).replace("\n", "\r\n").encode("utf-16")):
        with pytest.raises(ScenarioError) as refused:
            open_file(data, "mesh.txt")
        assert refused.value.problem == f"this is the output of meshtastic {flag}"
        assert remedy in refused.value.allowed
        assert "1a2b" not in str(refused.value)


def test_a_readable_file_that_quotes_a_hop_stays_readable():
    assert len(open_file(b"# a --> b (6.0dB)\nsource,target\na,b\n", "mesh.csv").network.topology.links) == 1


def test_a_traceroute_in_place_of_a_scenario_is_named():
    with pytest.raises(ScenarioError, match="--traceroute"):
        refuse_device_info(CONNECTED + TRACEROUTE, "scenario")


def test_a_damaged_node_list_beside_a_traceroute_keeps_its_error():
    with pytest.raises(ScenarioError, match="no complete list"):
        open_file(f"{CONNECTED}{TRACEROUTE}Nodes in mesh: {{".encode())

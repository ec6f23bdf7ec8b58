"""Tests the comparison with a K7 trace, on a trace that is small enough to work out its statistics directly."""

import pytest

from engine.core.errors import ScenarioError
from engine.networks.formats.format import Content
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from ringcast.research import measured_links

ROUNDS = [
    {"ab": 1, "ba": 1, "bc": 1, "cb": 1, "ac": 0.5, "da": 1, "ad": 1},
    {"ab": 1, "ba": 1, "bc": 0.4, "cb": 1, "ac": 0.5, "da": 1},
    {"ab": 1, "ba": 1, "bc": 1, "ac": 0.5, "da": 1},
]
"""Node d stops reporting after the first round, and node c misses its turn in the last round."""


def content(rounds=ROUNDS):
    """Return a K7 trace with these rounds of delivery ratios on channels 11 and 26."""
    lines = ['{"node_count": 4, "channels": [11, 26]}', "datetime,src,dst,channel,mean_rssi,pdr,tx_count"]
    for k, ratios in enumerate(rounds):
        for channel in (11, 26):
            lines += [
                f"2018-01-11T0{k}:00:00,{a},{b},{channel},{-70 - k},{x},100" for (a, b), x in ratios.items()
            ]
    return Content("\n".join(lines).encode(), "small.k7")


def test_the_link_statistics_of_a_small_trace_match_the_expected_values():
    ratios = measured_links.read_trace(content(), 26).ratios
    assert ratios[2].tolist() == [[0, 1, 0.5], [1, 0, 1], [0, 1, 0]]
    expected = [5 / 3, 100 * 4 / 15, 100 * 4 / 9, 100 * 1 / 3, 100 * 2 / 10, 100 * 1 / 7]
    assert list(measured_links.statistics([ratios]).values()) == pytest.approx(expected)


def test_a_measurement_round_becomes_a_network_with_the_loss_of_each_link_direction():
    ratios = measured_links.read_trace(content([ROUNDS[0]] * 3 + [ROUNDS[1]]), 26).ratios
    topology = measured_links.topologies(ratios)[3]
    document = {"version": 1, "topology": topology, "protocol": {"name": "flooding"}, "duration_s": 1}
    scenario = load_scenario(document | {"radio": {"kind": "measured"}})
    expected = {(0, 1): 0, (1, 0): 0, (1, 2): 0.6, (2, 1): 0, (0, 2): 0.5, (2, 0): 1}
    assert scenario.radio.link_losses(scenario.network()) == pytest.approx(expected, abs=1e-5)
    assert measured_links.topologies(ratios, lossless=True)[0]["links"] == [["0", "1"], ["1", "2"]]


@pytest.mark.parametrize(("rounds", "channel"), [(ROUNDS[:1], 26), (ROUNDS, 12)])
def test_a_radio_channel_with_fewer_than_two_measurement_rounds_is_refused(rounds, channel):
    with pytest.raises(ScenarioError, match="too few rounds"):
        measured_links.read_trace(content(rounds), channel)


@pytest.mark.slow
def test_the_link_table_reports_the_mean_degree_and_signal_spread_of_the_trace(tmp_path, capsys):
    (trace := tmp_path / "small.k7").write_bytes(content().data)
    assert main(["study", "measured-links", str(trace)]) == 0
    table, spread = capsys.readouterr().out.strip().split("\n\n")
    cells = [cell.strip() for cell in table.splitlines()[2].split("|")[1:-1]]
    assert cells[:4] == ["neighbours per node", "1.7", "1.7", "1.7–1.7"]
    assert spread.endswith("1.0 dB")

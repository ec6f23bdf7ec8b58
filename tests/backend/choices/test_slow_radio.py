"""Tests that networks, traffic and deadlines suit a radio with hops of seconds and kilometres."""

import json

import pytest

import ringcast
from backend.choices.proposal import propose
from backend.choices.unavailable import unavailable
from backend.settings import Settings
from engine.core.warning_kinds import texts
from engine.networks.network import depths
from engine.run.batch import results
from engine.run.run import Run
from engine.scenario.proposal import proposed_workload
from engine.scenario.scenario import canonical, load_scenario
from ringcast.cli import main
from tests.engine.support import play

GEOMETRIC = {"kind": "geometric", "n": 40, "mean_degree": 8}
NODE_LIST = """\
Node ID,Long Name,Hardware,Latitude,Longitude,Last Heard
!a1,Hill top,RAK4631,52.5200,13.4050,2026-01-02 10:00:00
!a2,"Roof, north",HELTEC_V3,52.5270,13.4100,2026-01-02 10:00:00
!a3,Café,TBEAM,52.5330,13.4180,2026-01-02 10:01:00
!a4,No fix,TBEAM,,,2026-01-02 10:02:00
!a5,School,TBEAM,52.5150,13.3950,2026-01-02 10:02:00
"""


def document(topology=GEOMETRIC, protocol="managed-flooding", **radio):
    return {
        "version": 1,
        "topology": topology,
        "radio": {"kind": "lora", "shadowing_db": 0, **radio},
        "protocol": {"name": protocol},
    }


@pytest.mark.parametrize("preset", ["short-fast", "medium-fast", "long-fast", "long-slow", "meshcore"])
@pytest.mark.parametrize("kind", ["line", "ring", "star", "grid"])
def test_a_regular_network_keeps_its_links_and_several_hops(kind, preset):
    scenario = load_scenario(document({"kind": kind, "n": 30}, preset=preset))
    network = scenario.network()
    assert set(scenario.topology.build().links) <= set(network.links)
    assert kind == "star" or max(depths(network.adjacency, [0])) >= 3


def test_a_geometric_network_has_about_its_mean_degree():
    assert 2 * len(load_scenario(document()).network().links) / 40 == pytest.approx(8, abs=2)


@pytest.mark.parametrize("side", [{}, {"side_m": 1000}, {"side_m": 9000}])
def test_the_side_survives_the_canonical_form(side):
    scenario = load_scenario(document(GEOMETRIC | side))
    side_m = scenario.with_area().topology.side_m
    assert side_m == side.get("side_m", pytest.approx(4500, rel=0.2))
    assert load_scenario(canonical(scenario)).with_area().topology.side_m == side_m


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"topology": GEOMETRIC | {"side_m": 500}}, "all nodes hear each other"),
        ({"topology": GEOMETRIC | {"side_m": 20_000}}, "partitions"),
    ],
)
def test_a_run_warns_of_what_does_not_suit_the_radio(change, words):
    (warning,) = texts(Run(load_scenario(document() | change)).warnings())
    assert words in warning


@pytest.mark.slow
def test_choosing_the_radio_offers_managed_flooding():
    workload = proposed_workload(40).model_dump(mode="json", exclude_unset=True)
    before = document(protocol="psvr2", preset="long-slow") | {"workload": workload}
    proposal = propose(before, "radio", Settings(), fit_power=True)
    assert proposal.reason.startswith("PSVR 2 cannot run here: even with long periods")
    assert proposal.way_out.label == "Start with managed flooding"
    assert proposal.way_out.outcome == "It starts with managed flooding."
    after = before | proposal.way_out.change
    assert after["radio"] == before["radio"]
    assert propose(after, "radio", Settings()).change == {}
    row = results(play(after, Run(load_scenario(after)).scenario.duration_s))
    assert row["warnings"] is None
    # Each of three publishers publishes every 2,000 s, for 15,000 s.
    assert 3 * 7 <= row["publications"] <= 3 * 8
    assert row["delivered"] > 0.7 * row["expected"]
    assert row["late_ratio"] < 0.1


@pytest.mark.slow
def test_a_grid_is_available_with_the_radios_that_space_it():
    radios = unavailable(document({"kind": "grid", "n": 9}), Settings()).radios
    assert "lora" not in radios
    assert "log-distance" not in radios


@pytest.mark.slow
@pytest.mark.parametrize("has_file", [False, True])
def test_the_command_line_needs_no_scenario_and_no_range(tmp_path, capsys, has_file):
    (nodes := tmp_path / "nodes.csv").write_text(NODE_LIST, "utf-8")
    arguments = ["run", "--protocol", "managed-flooding", "--radio", "lora"]
    assert main(arguments + ["--topology", str(nodes)] * has_file) == 0
    out, err = capsys.readouterr()
    report = json.loads(out)
    assert "range" not in err
    assert report["warnings"] == []
    assert report["delivery"]["delivered"] > 0.8 * report["delivery"]["expected"] > 20


def test_python_takes_the_links_of_a_node_list_from_the_radio(tmp_path):
    (nodes := tmp_path / "nodes.csv").write_text(NODE_LIST, "utf-8")
    events = [
        {"t": 0, "do": "subscribe", "node": "!a3", "channel": "c"},
        {"t": 1, "do": "publish", "node": "!a5", "channel": "c"},
    ]
    radio = {"kind": "lora", "shadowing_db": 0}
    with pytest.warns(UserWarning, match="left out"):
        run = ringcast.run(
            topology=nodes, radio=radio, protocol="managed-flooding", events=events, duration_s=2
        )
    # Neighbours on this path are about 0.9 km apart, and the three hops end after the run.
    assert run.report["delivery"]["delivered"] == run.report["delivery"]["after_end"] == 1


def test_the_network_that_replaces_a_network_without_positions_gets_managed_flooding():
    asked = document({"kind": "builtin", "name": "mesh-17"}, "psvr")
    assert (
        propose(asked, "radio", Settings.from_env({})).way_out.change["protocol"]["name"]
        == "managed-flooding"
    )


@pytest.mark.parametrize(("side_m", "is_noted"), [(200, True), (3000, False)])
def test_a_network_within_one_hop_gets_a_note(side_m, is_noted):
    notes = propose(document({**GEOMETRIC, "side_m": side_m}), "radio", Settings.from_env({})).notes
    assert any("every node hears every other" in note for note in notes) == is_noted


def test_a_network_that_is_too_wide_for_the_preset_is_named_and_sized_automatically():
    before = document(GEOMETRIC | {"side_m": 4500}, preset="short-fast")
    proposal = propose(before, "radio", Settings.from_env({}))
    assert proposal.warnings[0].startswith("This radio reaches only about 801 m. The network falls into")
    assert proposal.way_out.change == {"topology": GEOMETRIC}
    after = before | proposal.way_out.change
    assert len(load_scenario(after).network().components()) == 1
    assert propose(after, "radio", Settings.from_env({})).warnings == []

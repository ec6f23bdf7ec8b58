"""A command on a link that the network lists, but that the radio leaves out, has no effect and causes a warning."""

import pytest

from engine.commands.registry import COMMANDS
from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.run.interactive.hunt import hunt_of
from engine.run.measure.outlook import outlook
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, play, publish, subscribe

LINKS = [["a", "b"], ["b", "c"], ["c", "d"], ["a", "c"]]
NODES = [{"id": node, "x": 20 * k, "y": 0} for k, node in enumerate("abcd")]
STRONG = [[30, 30]] * 3
NETWORKS = {
    # An SNR of 8 dB means -92 dBm, which is 7 dB below this noise.
    "weak": ({"snr": [*STRONG, [8, 8]]}, {"noise_dbm": -85}),
    "no signal": ({"snr": [*STRONG, [None, None]]}, {}),
    # At 0 dBm, 20 m give -86 dBm, and 40 m give -93 dBm.
    "too far": ({"unit": "m"}, {"shadowing_db": 0, "sensitivity_dbm": -90}),
}


def commands(a, b):
    return {
        "fail-link": {"link": [a, b], "oneway": True},
        "restore-link": {"link": [a, b]},
        "remove-link": {"link": [a, b]},
        "set-loss": {"link": [a, b], "loss": 1},
        "loss-burst": {"link": [a, b], "loss": 1, "duration_s": 1},
        "plant": {"fault": "one-way-link", "where": [a, b]},
        "inject": {"from": a, "to": b, "message": "HELLO"},
    }


def document(*events, network="weak"):
    signals, radio = NETWORKS[network]
    topology = {"kind": "explicit", "nodes": NODES, "links": LINKS, **signals}
    events = [subscribe("d"), publish("a", 5), *events]
    return document_of("flooding", topology, events, 6, radio={"kind": "log-distance", **radio})


def without_effect(run):
    return [warning for warning in texts(run.warnings()) if "had no effect" in warning]


def test_the_cases_cover_every_command_that_needs_a_link():
    names = {c.name() for c in COMMANDS if {"link", "where", "from_"} & c.model_fields.keys()}
    accept_other_pairs = {"add-link", "deliver-message", "delay-message", "drop-message"}
    assert names - accept_other_pairs == {*commands("a", "c"), "guess"}


@pytest.mark.parametrize(
    ("do", "network"),
    [*((do, "weak") for do in commands("a", "c")), ("fail-link", "no signal"), ("fail-link", "too far")],
)
def test_the_run_equals_a_run_with_a_note_instead_of_the_command(do, network):
    command = {"do": do, **commands("c", "a")[do]}
    run = play(document({"t": 4} | command, network=network))
    plain = play(document({"t": 4, "do": "note", "text": "nothing"}, network=network))
    assert run.digest == plain.digest
    assert run_report(run)["stabilisation"] == run_report(plain)["stabilisation"]
    assert (outlook(run), hunt_of(run)) == (outlook(plain), None)
    assert without_effect(run) == [
        f"events[2]: {do} had no effect, because the radio leaves out the link a–c. "
        "Choose a link that the run has, or change the radio's settings"
    ]
    live = play(document(network=network), 4)
    live.command(command)
    assert live.scenario.events == run.scenario.events
    resumed = Run.resume(live.snapshot())
    resumed.advance(6)
    assert (resumed.digest, without_effect(resumed)) == (run.digest, without_effect(run))


def test_one_warning_counts_all_such_commands_and_a_guess_may_name_the_link():
    events = [{"t": 4, "do": do, **fields} for do, fields in commands("a", "c").items()]
    (warning,) = without_effect(play(document(*events, {"t": 5, "do": "guess", "where": ["a", "c"]})))
    assert warning.startswith(f"events[2]: fail-link and {len(events) - 1} later commands had no effect")


def test_a_command_acts_once_a_move_has_created_the_link():
    cut = {"do": "fail-link", "link": ["a", "c"]}
    move = {"t": 2, "do": "move-node", "node": "c", "x": 10, "y": 5}
    run = play(document({"t": 1} | cut, move, network="too far"))
    assert not run.simulation.cut
    run.command(cut)
    assert run.simulation.cut == {(0, 2), (2, 0)}
    assert without_effect(run)[0].startswith("events[2]: ")


@pytest.mark.parametrize("do", [*commands("a", "d"), "guess"])
def test_a_pair_that_the_network_does_not_list_is_refused(do):
    fields = commands("a", "d").get(do, {"where": ["a", "d"]})
    with pytest.raises(ScenarioError, match=r"no such link|not a neighbour"):
        Run(load_scenario(document({"t": 4, "do": do, **fields})))


def test_a_left_out_link_of_a_removed_node_is_refused():
    events = {"t": 1, "do": "remove-node", "node": "c"}, {"t": 2, "do": "fail-link", "link": ["a", "c"]}
    with pytest.raises(ScenarioError, match="has been removed"):
        Run(load_scenario(document(*events)))


def test_a_fault_storm_runs_although_the_radio_leaves_out_all_links():
    storm = {"t": 1, "do": "storm", "duration_s": 2, "link_flaps_per_s": 5}
    silent = document(storm, *({"t": 4, "do": "fail-link", "link": link} for link in LINKS[:2]))
    silent["radio"]["noise_dbm"] = -60
    run = play(silent)
    assert run.network.links == []
    (warning,) = without_effect(run)
    assert "and 1 later command had no effect, because the radio leaves out the links a–b, b–c. " in warning

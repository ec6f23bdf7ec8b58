"""Tests that proposals report automatic values without writing them, and offer remedies for written values."""

import pytest

from backend.choices.proposal import propose
from backend.choices.remedies import changed
from backend.choices.unavailable import unavailable
from backend.settings import Settings
from engine.registry import protocol
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.automatic.traffic import with_live_command
from engine.scenario.scenario import as_document, load_event, load_scenario
from tests.backend.choices.pickers import pickers

SETTINGS = Settings.from_env({})
LINE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "flooding"}, "workload": {}}
LORA, ASLEEP = {"kind": "lora"}, {"kind": "unit-disk", "mac": "low-power-listening"}
PSVR = {"protocol": {"name": "psvr"}}
SIGNALS = {"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": [["a", "b"]], "snr": [[0, 0]]}

MONTH = {name: x for name, x in SIGNALS.items() if name != "snr"} | {
    "trace": {"ratios": [[[100, 0, 0], [3e6, 1, 1]]]}
}


@pytest.mark.slow
@pytest.mark.parametrize("radio", ["ideal", "log-distance", "lora"])
@pytest.mark.parametrize("topology", [LINE["topology"], {"kind": "geometric", "n": 12, "mean_degree": 4}])
def test_a_proposal_changes_nothing_and_reports_the_automatic_values_of_the_run(topology, radio):
    document = LINE | {"topology": topology, "radio": {"kind": radio}}
    proposal = propose(document, "network", SETTINGS, fit_power=True)
    assert (proposal.problem, proposal.change) == (None, {})
    assert proposal.automatic == Run(load_scenario(document)).automatic


@pytest.mark.parametrize(
    ("written", "change"),
    [
        # A line of three starts after 40 hello periods, of 1 s or of 50 s.
        ({}, {"duration_s": 40 + 3600}),
        ({"radio": ASLEEP}, {"duration_s": 2000 + 3600}),
        ({"duration_s": 100}, {}),
        ({"workload": {"end_s": 100}}, {}),
        ({"workload": None}, {}),
    ],
)
def test_an_hour_of_traffic_counts_from_its_start_unless_an_end_is_written(written, change):
    assert propose(LINE | written, "other", SETTINGS, traffic_s=3600).change == change


@pytest.mark.parametrize(
    ("written", "is_refused", "phrase"),
    [
        ({"radio": LORA, "duration_s": 30}, False, "with automatic times for the traffic"),
        ({"radio": LORA, "workload": {"end_s": 30}}, False, "with automatic times for the traffic"),
        ({"topology": MONTH}, True, "with the first day of the trace"),
        ({"topology": {"kind": "star", "n": 30}, "radio": LORA, **PSVR}, True, "with managed flooding"),
        ({"compare": [{"radio": LORA}]}, True, "with a publication every 100 s"),
        ({"topology": SIGNALS, "radio": {"preset": "short-turbo"}}, True, "with signals measured in a band of 250 kHz"),
        ({"topology": SIGNALS, "radio": {"tx_dbm": 14}}, True, "with signals measured at 22 dBm"),
        ({"radio": ASLEEP, "protocol_defaults": "declared"}, False, "with automatic timers"),
        ({"radio": LORA, "protocol": {"name": "psvr", "params": {"lease_s": 7}}}, False, "with automatic timers"),
        ({"radio": LORA, "workload": {"start_s": 30}}, False, "with automatic times for the traffic"),
        (
            {"radio": ASLEEP, "workload": None, "events": [{"t": 20, "do": "publish", "node": "0", "channel": "a"}]},
            False,
            "with sample traffic instead of the actions",
        ),
    ],
)  # fmt: skip
def test_a_written_value_that_does_not_suit_the_radio_has_a_remedy(written, is_refused, phrase):
    document = LINE | written
    proposal = propose(document, "radio", SETTINGS)
    assert proposal.reason if is_refused else proposal.warnings
    assert proposal.way_out.label == f"Start {phrase}"
    after = propose(changed(document, proposal.way_out.change), "radio", SETTINGS)
    assert (after.problem, after.warnings) == (None, [])


def test_networks_are_marked_beside_a_radio_that_names_a_setting_but_no_kind():
    document = LINE | {"topology": SIGNALS, "radio": {"capture_db": 3}}
    assert "mesh-17" in unavailable(document, SETTINGS).networks


@pytest.mark.slow
def test_the_choices_in_the_panel_give_the_digest_of_a_file_with_the_same_input():
    topology = {"kind": "geometric", "n": 12, "mean_degree": 4}
    workload = {"publishers": 2, "subscribers": 4, "subscribe_s": 2, "publications": "periodic"}
    with pickers() as user:
        for radio in ({"kind": "log-distance"}, LORA, ASLEEP):
            _, started = user.choose(user.choose(LINE, "radio", radio)[1], "network", topology)
            file = LINE | {"topology": topology, "radio": radio, "workload": workload}
            runs = [Run(load_scenario(document)) for document in (started, file)]
            for run in runs:
                run.advance(runs[1].scenario.duration_s)
            assert runs[0].publications
            assert runs[0].digest == runs[1].digest


def test_a_duration_that_a_live_command_wrote_has_a_working_remedy_on_a_slow_radio():
    running, network = settled(load_scenario(LINE))
    command = load_event({"t": running.duration_s - 1, "do": "fail-node", "node": "1"})
    restart = as_document(with_live_command(running, command, network, protocol(running.protocol.name))) | {
        "radio": LORA
    }
    assert restart["duration_s"] == running.duration_s
    way_out = propose(restart, "radio", SETTINGS).way_out
    assert way_out.change["duration_s"] is None
    fixed = {name: x for name, x in (restart | way_out.change).items() if x is not None}
    assert propose(fixed, "radio", SETTINGS).problem is None

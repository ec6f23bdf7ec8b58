"""Tests that links, rows and reports repeat their runs under another version, whose rules choose other values."""

import json
from dataclasses import replace

import pytest

import ringcast
from backend.http.share_links import make_link, moment_link
from engine import ENGINE_VERSION
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.core.errors import ScenarioError
from engine.radios.ieee802154 import FIXED
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario import automatic_area, share_link
from engine.scenario.automatic import link_selection, parameters, rate, start_up
from engine.scenario.automatic.shared_times import compared_run
from engine.scenario.earlier import stored_runs
from engine.scenario.earlier.files import scenario_in
from engine.scenario.earlier.stored_runs import as_simulated_by, document_of_row
from engine.scenario.read_file import open_file
from engine.scenario.scenario import as_document, in_full, load_scenario
from ringcast.cli import main

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

LINE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "flooding"}}
RANDOM = {"kind": "geometric", "n": 6, "mean_degree": 3}
PAIR = {"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": [["a", "b"]]}
LOSSY = PAIR | {"quality": [[0.5, 0.5]]}
LORA = {"kind": "lora"}
CHOSEN = {
    "traffic": LINE | {"workload": {}},
    "losses": LINE | {"topology": LOSSY, "protocol": {"name": "single-tree"}, "workload": {}},
    "area": LINE | {"topology": RANDOM, "radio": {"kind": "log-distance"}, "workload": {}},
    "timers": LINE | {"radio": LORA, "workload": {}},
    "nothing": LINE | {"duration_s": 60},
}


@pytest.fixture
def upgrade(monkeypatch):
    """Provide a function that turns this version into a later version, with other rules."""

    def upgrade(*, rules=True):
        monkeypatch.setattr(stored_runs, "ENGINE_VERSION", "99.0.0")
        if rules:
            monkeypatch.setattr(start_up, "SETTLING_PERIODS", 5)
            monkeypatch.setattr(rate, "RATE_PER_S", 0.3)
            monkeypatch.setattr(automatic_area, "WIDEST", 0.65)
            monkeypatch.setattr(link_selection, "MOST_TIMEOUTS", 1e-9)
            monkeypatch.setattr(parameters, "timers", later_timers)
            automatic_area._search.cache_clear()

    def later_timers(spec, radio, *_):
        return {"hello_s": 45.0, "hello_timeout_s": 250.0} if radio.protocol_hints.values else {}

    yield upgrade
    automatic_area._search.cache_clear()


def played(scenario, end_s=None):
    run = Run(load_scenario(scenario) if isinstance(scenario, dict) else scenario, trace="none", judged=False)
    run.advance(end_s or (run.scenario.workload.start_s * 1.5 if run.scenario.workload else 20))
    return run


@pytest.mark.parametrize("name", CHOSEN)
def test_a_link_of_this_version_keeps_its_automatic_values_out_of_the_document(name):
    run = played(CHOSEN[name], 1)
    shared = share_link.decode(make_link(run).fragment)
    assert (as_document(shared.scenario), shared.automatic) == (CHOSEN[name], run.automatic)


@pytest.mark.parametrize("name", ["traffic", "losses", "area", "timers"])
def test_a_later_version_repeats_a_link_a_row_and_a_report_although_it_would_choose_other_values(
    name, upgrade
):
    run = played(CHOSEN[name])
    link, report = make_link(run).fragment, json.loads(json.dumps(run_report(run)))
    upgrade()
    assert played(CHOSEN[name], run.now).digest != run.digest
    stored = (
        share_link.decode(link).scenario,
        share_link.decode(moment_link(link, "Why?").fragment).scenario,
        document_of_row(ENGINE_VERSION, CHOSEN[name], json.dumps(report["automatic"])),
        scenario_in(report).document,
    )
    assert [played(scenario, run.now).digest for scenario in stored] == [run.digest] * len(stored)


def test_a_later_version_chooses_nothing_that_the_record_lacks():
    """The storing version is pretended to have chosen no radio, no parameter and no link selection."""
    document = LINE | {"topology": LOSSY, "protocol": {"name": "rb"}, "duration_s": 9, "warmup_s": 0}
    lossy = document | {"protocol": {"name": "psvr"}, "radio": {"kind": "measured"}}
    for stored in (document, lossy):
        assert Run(load_scenario(stored)).automatic
        assert Run(load_scenario(as_simulated_by("3.0.0a1", stored, {}))).automatic == {}


def test_a_written_value_wins_over_a_recorded_value():
    document = LINE | {"duration_s": 500}
    assert as_simulated_by("99.0.0", document, {"duration_s": 300})["duration_s"] == 500


def test_a_link_records_the_parameters_of_each_compared_run(upgrade):
    variants = [{"protocol": {"name": "single-tree"}}, {"radio": {"kind": "ideal"}}]
    scenario = load_scenario(LINE | {"radio": LORA, "compare": variants})
    link = make_link(played(scenario, 1)).fragment
    digests = [played(scenario.of(variant), 130).digest for variant in scenario.compare]
    upgrade()
    opened = share_link.decode(link).scenario
    assert [played(opened.of(variant), 130).digest for variant in opened.compare] == digests


@pytest.mark.parametrize(
    ("topology", "main", "compared"),
    [
        (RANDOM, {"kind": "ideal"}, {"kind": "log-distance"}),
        (RANDOM, {"kind": "log-distance"}, {"kind": "ideal"}),
        (RANDOM, {"kind": "log-distance"}, {"kind": "log-distance", "tx_dbm": -5}),
        (LINE["topology"], LORA, {"kind": "log-distance"}),
    ],
)
def test_a_run_on_another_radio_keeps_its_area_and_times_in_a_report_and_a_link(
    upgrade, topology, main, compared
):
    given = {"topology": topology, "radio": main, "workload": {"rate_per_s": 0.02}}
    run = played(LINE | given | {"compare": [{"radio": compared}]}, 1)
    link, report = make_link(run).fragment, json.loads(json.dumps(run_report(run)))

    def runs(scenario):
        both = [own := played(scenario, 1), played(compared_run(own.scenario, scenario.compare[0]), 1)]
        times = [(x.scenario.workload.start_s, x.scenario.warmup_s, x.scenario.duration_s) for x in both]
        return times, [(x.network.x, x.network.links, x.params, x.digest) for x in both]

    original = runs(run.scenario)
    assert runs(load_scenario(report["scenario"])) == original
    upgrade()
    assert runs(share_link.decode(link).scenario) == original
    assert runs(load_scenario(scenario_in(report).document)) == original


def test_the_compared_runs_of_version_3_0_keep_their_own_starts():
    variants = [{"radio": {"kind": "unit-disk"}}, {"protocol": {"name": "psvr", "params": {"lease_s": 60}}}]
    document = LINE | {"protocol": {"name": "psvr"}, "workload": {}, "compare": variants}
    recorded = {
        "radio.kind": "ideal",
        "workload.rate_per_s": 0.1,
        "workload.start_s": 40.0,
        "warmup_s": 40.0,
        "duration_s": 340.0,
        "compare.0.radio.mac": "simple",
        "compare.0.protocol.params.hello_s": 2.0,
        "compare.0.protocol.params.hello_timeout_s": 6.4,
        "compare.0.protocol.params.beacon_s": 2.0,
        "compare.0.protocol.params.number_s": 2.0,
        "compare.0.protocol.params.lease_s": 20.0,
        "compare.0.protocol.params.forget_s": 50.0,
        "compare.0.protocol.params.clean_s": 2.0,
        "compare.0.workload.start_s": 80.0,
        "compare.0.warmup_s": 80.0,
        "compare.0.duration_s": 380.0,
        "compare.1.protocol.params.forget_s": 150.0,
    }
    own = played(as_simulated_by("3.0.0", document, recorded), 120)
    runs = [own, *(played(compared_run(own.scenario, x), 120) for x in own.scenario.compare)]
    assert [(run.scenario.workload.start_s, run.digest) for run in runs] == [
        (40.0, "b78a5c30335f3aba"),
        (80.0, "8f8e978b2a819b05"),
        (40.0, "7350500ca6b84a9b"),
    ]


def test_the_default_range_of_a_testbed_is_recorded_where_it_makes_the_links():
    testbed = {"kind": "builtin", "name": "iotlab-grenoble", "n": 3}
    changes = {}, {"topology": testbed | {"range_m": 9}}, {"radio": {"kind": "log-distance"}}
    runs = [played(LINE | {"topology": testbed} | change, 1) for change in changes]
    chosen, *others = (run.automatic.get("topology.range_m") for run in runs)
    assert (chosen, others) == (runs[0].setup.first_network.range_m, [None, None])
    assert len(runs[0].setup.first_network.components()) == 1


@pytest.mark.parametrize(("version", "record"), [("2.7.0", None), ("3.0.0", {"topology.range_m": 2})])
def test_a_stored_part_of_a_testbed_keeps_the_range_of_the_whole(version, record):
    testbed = {"kind": "builtin", "name": "iotlab-lille", "n": 30}
    document = {"version": 1, "topology": testbed, "protocol": {"name": "flooding"}, "duration_s": 10}
    assert played(as_simulated_by(version, document, record), 10).digest == "cf14eaadccf38975"


@pytest.mark.parametrize(
    "automatic", [{"seed": "x"}, {"topology.kind.x.y": 1, "events.0": 1}, {"compare.7.x": 1, "x": 1}]
)
def test_a_link_with_a_nonsensical_record_is_refused(automatic):
    shared = replace(
        share_link.decode(make_link(played(LINE, 1)).fragment), engine="99.0", automatic=automatic
    )
    with pytest.raises(ScenarioError):
        share_link.decode(share_link.encode(shared))


# --- versions before 3.0

OLD = LINE | {"duration_s": 60}


@pytest.mark.parametrize(
    ("given", "added"),
    [
        ({}, {}),
        ({"topology": RANDOM}, {}),
        ({"workload": {}}, {"workload": {"start_s": 30, "subscribers": 1}}),
        ({"topology": LOSSY}, {"radio": {"kind": "ideal"}}),
        ({"topology": LOSSY, "radio": {"delay_s": 1}}, {"radio": {"kind": "ideal", "delay_s": 1}}),
        ({"radio": LORA}, {"topology": LINE["topology"] | {"link_m": 750}, "radio": LORA | {"acks": False}}),
        ({"radio": {"kind": "measured"}}, {}),
        (
            {
                "radio": {"kind": "ideal", "loss": 0.1},
                "mobility": {"kind": "trace", "paths": {"0": [[5, 1, 1]]}},
            },
            {"link_selection": "off"},
        ),
        (
            {
                "topology": RANDOM,
                "compare": [{"radio": {"kind": "log-distance", "backoffs": 9}}],
                "workload": {},
            },
            {
                "topology": RANDOM | {"side_m": 1000},
                "compare": [{"radio": {"kind": "log-distance", "backoffs": 9, "mac": "simple"}}],
                "workload": {"start_s": 30, "subscribers": 1, "rate_per_s": 0.1, "end_s": 60},
            },
        ),
    ],
)
def test_an_old_document_gets_only_the_few_defaults_that_keep_its_run(given, added):
    stored = OLD | given
    text = json.dumps(stored)
    opened = as_simulated_by("2.7.0", stored)
    assert opened == stored | added | {"protocol_defaults": "declared", "warmup_s": 0}
    assert as_simulated_by("2.7.0", opened) == opened
    assert json.dumps(stored) == text


def test_an_old_run_that_could_not_convert_its_signals_keeps_its_positions_although_it_has_a_device():
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 500, "y": 0}]
    topology = PAIR | {
        "nodes": nodes,
        "unit": "m",
        "snr": [[-5, -5]],
        "device": {"radio": {"preset": "meshcore"}},
    }
    stored = OLD | {"topology": topology, "radio": LORA | {"preset": "meshcore"}}
    assert load_scenario(as_simulated_by("2.7.0", stored)).own_mesh() is None


def test_an_old_run_on_lora_ignores_the_settings_of_its_device():
    device = {"radio": {"preset": "short-fast", "tx_dbm": 10}, "hop_limit": 1}
    topology = PAIR | {"snr": [[-5, -5]], "device": device}
    stored = OLD | {"topology": topology, "radio": LORA, "protocol": {"name": "managed-flooding"}}
    run = Run(load_scenario(as_simulated_by("2.7.0", stored)))
    radio = run.scenario.radio
    assert (radio.preset, radio.tx_dbm, radio.measured_power_dbm()) == ("long-fast", 22, 22)
    assert (run.params["hop_limit"], run.automatic) == (3, {})


@pytest.mark.parametrize(
    "junk", [None, 5, "x", [], [5], {}, {"kind": []}, {"name": [], "params": 5, "start_s": "x"}]
)
def test_the_door_leaves_an_invalid_document_to_its_loader(junk):
    valid = OLD | {"topology": LOSSY, "radio": LORA, "workload": {}, "compare": [{}]}
    for name in ("topology", "radio", "protocol", "workload", "compare", "duration_s", "mobility", "events"):
        for engine in ("1.0.0", "99.0.0"):
            with pytest.raises(ScenarioError):
                load_scenario(as_simulated_by(engine, valid | {name: junk, "seed": -1}, {"warmup_s": 0}))


# --- files


def test_a_report_is_accepted_in_place_of_a_scenario_and_ends_where_its_run_ended(tmp_path, capsys):
    report = run_report(played(CHOSEN["traffic"], 55.5))
    (file := tmp_path / "report.json").write_text(json.dumps(report), "utf-8")
    assert ringcast.run(file).digest == ringcast.run(report).digest == report["digest"]
    assert main(["run", str(file), "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["digest"] == report["digest"]
    assert len(open_file(file.read_bytes(), file.name).network.topology.nodes) == 3


def test_the_scenario_of_an_old_report_keeps_the_simple_mac_whose_settings_it_spells_out():
    scenario = load_scenario(OLD | {"radio": {"kind": "log-distance", "mac": "simple"}})
    copied = in_full(scenario)
    del copied["radio"]["mac"]
    assert load_scenario(scenario_in(copied).document).radio == scenario.radio
    short = OLD | {"radio": {"kind": "log-distance", "backoffs": 2}}
    assert load_scenario(scenario_in(short).document).radio.mac == "ieee802.15.4"


@pytest.mark.parametrize(
    "given",
    [{"name": "Counterexample: mine", "topology": LOSSY}, {"radio": {"kind": "log-distance", **FIXED}}],
)
def test_a_valid_scenario_file_is_never_taken_for_an_old_file(given):
    assert scenario_in(LINE | given).document == LINE | given


def test_a_counterexample_keeps_the_route_metric_with_which_it_was_found():
    case = Case(1, ("A", "B"), (("A", "B"),))
    new = Counterexample({"name": "rb"}, case, Failure(Kind.MISSED, "", 1, 2)).document()
    assert Run(load_scenario(scenario_in(new).document)).params["route_metric"] == "hops"

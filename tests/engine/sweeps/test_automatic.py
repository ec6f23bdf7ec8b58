"""Tests the automatic values of sweeps: each run equals its document alone, and compared points stay comparable."""

import json

import pytest

from backend.live.tracks.compared_scenario import AdaptedDocument
from engine.core.errors import ScenarioError
from engine.run.batch import play_one
from engine.run.run import Run
from engine.scenario.automatic.record import written_into
from engine.scenario.earlier.stored_runs import document_of_row
from engine.scenario.scenario import Scenario, as_document, load_scenario
from engine.sweeps import checks, load_sweep
from engine.sweeps.automatic import AutomaticValues, automatic_text
from engine.sweeps.forecast import foreseen_values
from engine.sweeps.incomparable import incomparable_points, incomparable_warnings
from engine.sweeps.rows import Rows

LINE = {"kind": "line", "n": 3}
BASE = {"version": 1, "topology": LINE, "protocol": {"name": "flooding"}, "workload": {}}
LOSSY = {
    "kind": "explicit",
    "nodes": [{"id": "a"}, {"id": "b"}],
    "links": [["a", "b"]],
    "quality": [[0.2, 0.2]],
}
RANDOM = {"kind": "geometric", "n": 12, "mean_degree": 4}
LORA, WPAN = {"kind": "lora"}, {"kind": "log-distance"}


def sweep_of(base, *axes, **fields):
    listed = [{"path": path, "values": values} for path, values in axes]
    return load_sweep({"version": 1, "base": BASE | base, "axes": listed, **fields})


def rows_of(sweep):
    played = (play_one(sweep.base, sweep.run(run), "interpreted") for run in range(sweep.runs))
    return [Rows(sweep).of(run, result) for run, result in enumerate(played)]


def alone(document):
    run = Run(load_scenario(document), trace="none", engine="interpreted")
    run.advance(run.scenario.duration_s)
    return run


def collected(sweep):
    rows, values = rows_of(sweep), AutomaticValues(sweep)
    values.add({name: [row[name] for row in rows] for name in rows[0]})
    return values


def test_the_canonical_base_has_the_written_values_even_if_they_are_defaults_and_no_others():
    written = {"radio": {"kind": "ideal"}, "workload": {"rate_per_s": 0.1}, "warmup_s": 0, "topology": LOSSY}
    assert sweep_of(written).base == BASE | written
    for omitted in ({"topology": LOSSY}, {"topology": LOSSY, "radio": {"loss": 0.1}}):
        assert sweep_of(omitted).base == BASE | omitted


@pytest.mark.parametrize(("path", "value"), [("loss", 0.1), ("retries", 2)])
def test_an_axis_over_an_omitted_radio_keeps_its_automatic_kind(path, value):
    sweep = sweep_of({"topology": LOSSY, "duration_s": 90}, (f"radio.{path}", [value]))
    (row,) = rows_of(sweep)
    assert json.loads(row["automatic"])["radio.kind"] == sweep.radio_kind(0) == "measured"
    assert row["digest"] == alone(sweep.base | {"radio": {"kind": "measured", path: value}}).digest


def test_a_radio_without_a_kind_follows_the_network_also_in_a_compared_run():
    document = BASE | {"topology": LOSSY, "radio": {"loss": 0.1}, "compare": [{"radio": {"retries": 2}}]}
    scenario = load_scenario(document)
    assert (scenario.radio.kind, scenario.of(scenario.compare[0]).radio.kind) == ("measured", "measured")
    assert as_document(scenario) == document
    on_line = load_scenario(BASE | {"radio": {"loss": 0.1}})
    assert on_line.radio.kind == "ideal"
    assert on_line.model_copy(update={"topology": scenario.topology}).with_radio().radio.kind == "measured"
    with pytest.raises(ScenarioError) as refusal:
        load_scenario(document | {"topology": LINE})
    assert refusal.value.path == "compare[0].radio.retries"


def test_a_radio_without_a_kind_was_ideal_in_the_rows_of_earlier_engines():
    document = BASE | {
        "topology": LOSSY,
        "radio": {"loss": 0.1},
        "compare": [{"radio": {}}],
        "duration_s": 60,
    }
    scenario = load_scenario(document_of_row("2.7.0", document))
    assert (scenario.radio.kind, scenario.compare[0].radio.kind) == ("ideal", "ideal")


@pytest.mark.parametrize(
    ("base", "axis"),
    [
        ({}, ("radio", [{"kind": "ideal"}, LORA])),
        ({"radio": LORA}, ("radio.preset", ["long-fast", "short-fast"])),
        ({"radio": LORA, "topology": RANDOM}, ("workload.publishers", [1, 12])),
        (
            {"radio": LORA, "topology": RANDOM, "workload": {"publishers": {"share": 1}}},
            ("topology.n", [8, 80]),
        ),
    ],
)
def test_points_with_different_automatic_rates_are_refused_unless_the_rate_is_written(base, axis):
    with pytest.raises(ScenarioError, match="different automatic rates") as refusal:
        sweep_of(base, axis)
    assert refusal.value.path == "base.workload.rate_per_s"
    assert sweep_of(written_into(base, {"workload.rate_per_s": 0.001}), axis).points == 2


def test_compared_radios_of_a_scenario_need_the_same_rate():
    document = BASE | {"compare": [{"radio": LORA}]}
    with pytest.raises(ScenarioError, match="different automatic rates") as refusal:
        Run(load_scenario(document))
    assert refusal.value.path == "workload.rate_per_s"
    assert Run(load_scenario(document | {"compare": [{"radio": WPAN}]})).scenario.workload.rate_per_s == 0.1


def test_a_duration_before_the_automatic_start_gives_rows_with_a_warning():
    short, long = rows_of(sweep_of({}, ("duration_s", [20, 90])))
    assert "warm-up.short-run" in short["warnings_by_kind"]
    assert long["warnings"] is None


def side_of(radio, seed=1):
    return (
        load_scenario(BASE | {"topology": RANDOM, "radio": radio, "seed": seed}).with_area().topology.side_m
    )


def sides(sweep):
    return [load_scenario(sweep.document(run)).with_area().topology.side_m for run in range(sweep.runs)]


def test_the_area_does_not_follow_the_settings_of_a_radio():
    weak, silent = WPAN | {"tx_dbm": -10}, {"topology": RANDOM, "workload": None}
    assert side_of(weak) < side_of(WPAN)
    powers = sweep_of(silent | {"radio": WPAN}, ("radio.tx_dbm", [-10, 5]), repetitions=2)
    assert sides(powers) == [side_of(WPAN, seed) for seed in (1, 2, 1, 2)]
    radios = sweep_of(silent, ("radio", [LORA, weak, WPAN]))
    assert sides(radios) == [side_of(LORA), side_of(weak), side_of(weak)]
    assert "side_m" not in radios.document(2, engine="2.7.0")["topology"]


def test_a_live_comparison_of_two_powers_keeps_the_area_too():
    main = load_scenario(
        BASE | {"topology": RANDOM, "radio": WPAN, "compare": [{"radio": WPAN | {"tx_dbm": -10}}]}
    )
    compared = AdaptedDocument(main, main.compare[0]).of(main)
    assert compared.with_area().topology.side_m == side_of(WPAN)


def test_a_row_records_the_shared_area_and_its_values_repeat_the_run():
    base = {"topology": RANDOM, "radio": WPAN, "workload": None, "duration_s": 3}
    sweep = sweep_of(base, ("radio.tx_dbm", [-10]))
    (row,) = rows_of(sweep)
    automatic = json.loads(row["automatic"])
    assert automatic["topology.side_m"] == side_of(WPAN)
    assert row["digest"] == alone(sweep.document(0)).digest
    assert row["digest"] == alone(written_into(sweep.as_written(0), automatic)).digest


def test_totals_do_not_compare_points_whose_automatic_starts_leave_them_different_times():
    sizes, metrics = ("topology.n", [2, 16]), ["delivered", "delivery_ratio"]
    cut = sweep_of({"duration_s": 60}, sizes, metrics=metrics)
    values = collected(cut)
    first, last = values.as_summary()["workload.start_s"]
    assert first < last
    assert values.as_summary() == foreseen_values(cut)
    assert f"workload.start_s {first} to {last}" in automatic_text(values.as_summary())
    (found,) = incomparable_points(cut, 2, values.varying_times)
    assert (found["metric"], found["instead"], found["points"]) == ("delivered", "delivery_ratio", [0, 1])
    assert "different lengths of time" in incomparable_warnings(cut, [found])[0]
    # An automatic duration follows the start, so the same span is measured at every point.
    whole = sweep_of({}, sizes, metrics=metrics)
    chosen = [{"workload.start_s": t, "warmup_s": t, "duration_s": t + 300} for t in (first, last)]
    times = {point: {1: x} for point, x in enumerate(chosen)}
    assert incomparable_points(whole, 2, times) == []


def test_checking_a_sweep_builds_few_networks(monkeypatch):
    built, build = [], Scenario.network
    monkeypatch.setattr(
        Scenario, "network", lambda self, **kw: built.append(self.topology.n) or build(self, **kw)
    )
    base = {
        "topology": RANDOM,
        "radio": WPAN,
        "workload": {"publishers": {"share": 0.001}},
        "duration_s": 500,
    }
    sweep = sweep_of(
        base, ("topology.n", [12, *range(3_000, 3_050)]), ("protocol.name", ["flooding", "psvr"])
    )
    assert list(checks.of_documents(sweep)) == []
    assert built == [12]

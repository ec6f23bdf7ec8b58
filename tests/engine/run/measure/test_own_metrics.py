"""Tests the metrics that protocols define, in both styles. The expected values are counted from the trace."""

import re
from statistics import fmean

import pytest
from pydantic import TypeAdapter

import ringcast
from backend.real.program import obstacle
from engine.core.errors import PluginError
from engine.core.own_metrics import totals_between, unknown_metrics
from engine.core.trace import RECV
from engine.registry import describe, register
from engine.run.environment.inputs import knows_places
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.report_types import Report
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from spark_batch.executor.play import Player
from tests.engine.run.measure.measuring import CLASS, DECLARED, without_metrics

pytestmark = pytest.mark.usefixtures("own_registry")
STYLES = pytest.mark.parametrize("source", [CLASS, DECLARED], ids=["class", "declared"])
EVENTS = [
    {"t": 0, "do": "subscribe", "node": "3", "channel": "a"},
    *({"t": t, "do": "publish", "node": "0", "channel": "a"} for t in (1, 2, 5, 7, 9)),
    {"t": 3, "do": "fail-node", "node": "2"},
    {"t": 6, "do": "restore-node", "node": "2"},
    {"t": 8, "do": "corrupt", "node": "*", "layer": "*"},
]


@pytest.fixture
def document(tmp_path):
    """Return a function that registers a plug-in's source, and returns a scenario with a restart and a memory fault."""

    def registered(source, **fields):
        (tmp_path / "measuring.py").write_text(source, "utf-8")
        protocol = {"name": register(tmp_path / "measuring.py")[0].name}
        network = {"kind": "line", "n": 4}
        return {
            "version": 1,
            "topology": network,
            "protocol": protocol,
            "events": EVENTS,
            "duration_s": 10,
        } | fields

    return registered


def finished(given, engine="interpreted"):
    run = Run(load_scenario(given), trace="all", engine=engine)
    run.advance(run.scenario.duration_s)
    return run


def from_trace(run):
    """Return the metrics of the protocols in `measuring`, computed from the receptions after the warm-up."""
    receivers = [r[3] for r in run.drain() if r[0] == RECV and r[1] >= run.scenario.warmup_s]
    return {"count.copies": len(receivers), "mean.place": fmean(v / 4 for v in receivers), "mean.never": None}


def from_report(report):
    parts = {"count": report["counters"], "mean": report["means"]}
    return {f"{kind}.{name}": x for kind, values in parts.items() for name, x in values.items()}


@STYLES
@pytest.mark.parametrize("warmup_s", [0, 4])
def test_custom_metrics_in_reports_comparisons_and_sweeps_match_the_trace_despite_faults(
    document, source, warmup_s
):
    given = document(source, warmup_s=warmup_s)
    run = finished(given)
    expected, report = from_trace(run), run_report(run)
    schema = TypeAdapter(Report)
    assert from_report(report) == from_report(schema.dump_python(schema.validate_python(report))) == expected
    assert {name: x["value"] for name, x in live_metrics(run)["own_metrics"].items()} == expected
    row = Player(load_sweep({"version": 1, "base": given, "method": "interpreted"})).row(0)
    assert {name: row[name] for name in expected} == expected


@STYLES
def test_custom_metrics_of_a_protocol_do_not_change_the_runs_digest(document, source):
    measured = finished(document(source)).digest
    plain = finished(document(without_metrics(source)))
    assert (plain.digest, plain.protocol.own_metrics) == (measured, ())


@STYLES
def test_custom_metrics_keep_their_totals_when_a_snapshot_is_resumed(document, source):
    given = document(source, warmup_s=2)
    run = Run(load_scenario(given))
    run.advance(6)
    resumed = Run.resume(run.snapshot())
    resumed.advance(10)
    assert from_report(run_report(resumed)) == from_trace(finished(given))


@pytest.mark.parametrize("number", ["np.float64", "np.int64", "np.float32"])
def test_a_snapshot_keeps_numpy_numbers_recorded_in_a_custom_metric(document, number):
    source = "import numpy as np\n" + CLASS.replace("self.id / 4", f"{number}(self.id)")
    given = document(source, warmup_s=2)
    run = Run(load_scenario(given))
    run.advance(6)
    resumed = Run.resume(run.snapshot())
    resumed.advance(10)
    assert run_report(resumed)["means"]["place"] == 4 * from_trace(finished(given))["mean.place"]


@pytest.mark.parametrize("name", ["degree", "x", "home"])
def test_the_engine_does_not_overwrite_a_custom_counter_named_like_one_of_its_input_fields(document, name):
    run = finished(document(DECLARED.replace("copies", name)))
    assert run_report(run)["counters"] == {name: from_trace(run)["count.copies"]}
    assert (obstacle(run.protocol), knows_places(run.protocol)) == (None, False)


@STYLES
def test_the_web_ui_gets_the_titles_and_units_of_custom_metrics(document, source):
    run = finished(document(source))
    assert describe(run.protocol)["metrics"]["mean.place"] == {
        "title": "place of a receiver",
        "unit": "lines",
    }
    assert live_metrics(run)["own_metrics"]["mean.place"]["unit"] == "lines"


@pytest.mark.slow
def test_custom_metrics_are_equal_on_both_engines_and_after_an_engine_switch(document):
    given = document(DECLARED, warmup_s=4)
    interpreted, compiled = finished(given), finished(given, "compiled")
    assert from_report(run_report(compiled)) == from_trace(interpreted)
    assert run_report(compiled) == run_report(interpreted)
    switched = Run(load_scenario(given), engine="compiled")
    switched.advance(6)
    switched.leave_compiled()
    switched.advance(10)
    assert from_report(run_report(switched)) == from_report(run_report(interpreted))


@pytest.mark.slow
@STYLES
def test_the_checker_passes_a_protocol_with_custom_metrics(document, source):
    assert ringcast.check(document(source)["protocol"]["name"], cases=5).passed


@pytest.mark.parametrize(
    ("old", "new", "remedy"),
    [
        ("Column[int], Count(", 'Table[int], "slot", Count(', "Annotated[Column[int], Count("),
        ('Table[float], Mean("place', 'Column[float], Mean("place', "Annotated[Table[float], Mean("),
        ("Mean()]", "Mean()] = 5", "default"),
        ('unit="lines"', '"lines"', 'Mean("its title", unit="its unit")'),
    ],
)
def test_an_invalid_custom_metric_declaration_is_rejected_with_advice_on_how_to_fix_it(
    document, old, new, remedy
):
    with pytest.raises(PluginError, match=re.escape(remedy)):
        document(DECLARED.replace(old, new))


@pytest.mark.parametrize(
    ("new", "remedy"),
    [
        ('self.observe("place", None)', "finite number"),
        ("self.observe(str(sender), 1)", '{"retries": Mean()}'),
    ],
)
def test_recording_an_invalid_value_in_a_custom_metric_is_rejected_with_advice(document, new, remedy):
    with pytest.raises(PluginError, match=re.escape(remedy)):
        finished(document(CLASS.replace('self.observe("place", self.id / 4)', new)))


@pytest.mark.slow
@STYLES
def test_a_time_series_has_custom_metrics_and_any_delay_percentile_for_each_interval(document, source):
    given = document(source)
    run = ringcast.run(given)
    series = run.over_time(4, ["count.copies", "mean.place", "delay_s.p12.5"])
    received = [(r[1], r[3]) for r in finished(given).drain() if r[0] == RECV]
    assert len(series) == 3
    for k, (_, row) in enumerate(series.iterrows()):
        places = [v / 4 for t, v in received if t // 4 == k]
        assert (row["count.copies"], row["mean.place"]) == (len(places), fmean(places))
        delays = run.deliveries.query(f"published_s // 4 == {k}")["delay_s"]
        assert row["delay_s.p12.5"] == pytest.approx(delays.quantile(0.125))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "early"),
    [(CLASS, "1e17"), (DECLARED, "1e17"), (DECLARED, "1e308 * 10")],
    ids=["class", "declared", "infinity"],
)
def test_a_custom_metric_whose_warmup_total_cannot_be_subtracted_is_none_with_a_warning(
    document, source, early
):
    source = source.replace("self.id / 4", f"{early} if self.now < 4 else 1.0")
    given = document(source.replace("v / 4", f"{early} if net.now() < 4 else 1.0"), warmup_s=4)
    with pytest.warns(UserWarning, match="mean.place are missing"):
        run = ringcast.run(given, engine="interpreted")
    assert run.report["means"]["place"] is None
    assert sum("mean.place are missing" in text for text in run.report["warnings"]) == 1
    with pytest.warns(UserWarning, match="mean.place are missing"):
        assert run.over_time(4, ["mean.place"])["mean.place"].loc[4:].isna().all()


@pytest.mark.parametrize(
    ("before", "amount", "is_known"),
    [(1e17, 2, False), (1e17, 1e17, True), (10**12, 0, True), (0.5, 0, True)],
)
def test_a_custom_counters_increase_is_unknown_only_if_floating_point_rounding_could_hide_it(
    before, amount, is_known
):
    added = totals_between({"count.x": before + amount}, {"count.x": before})
    assert (added["count.x"] == amount, unknown_metrics(added)) == (is_known, [] if is_known else ["count.x"])

"""Tests that a run whose faults last until its end has no healing time, in any of its results."""

import pytest

from engine.run.batch import results
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.recovery_reading import reading_of
from engine.run.report import run_report
from engine.sweeps import load_sweep
from engine.sweeps.earlier.definition_warnings import format_warning
from engine.sweeps.earlier.formats import format_numbered
from engine.sweeps.lasting_faults import cut_off_points, is_cut_off
from ringcast.cli.summary import _healing
from tests.engine.support import document_of, play

RING, END_S = {"kind": "ring", "n": 4}, 30
STORM = {"t": 10, "do": "storm", "link_flaps_per_s": 0.5}
BURST = {"t": 10, "do": "loss-burst", "loss": 0.2}
LASTING = [
    STORM,
    STORM | {"duration_s": 20},
    STORM | {"duration_s": 50},
    STORM | {"link_flaps_per_s": 0.001},
    BURST | {"duration_s": 20},
    BURST | {"duration_s": 50},
]
AT_THE_END = [{"t": END_S, "do": "fail-node", "node": "1"}, {"t": END_S, "do": "set-loss", "loss": 0.5}]
OTHERS = [
    STORM | {"duration_s": 5},
    STORM | {"link_flaps_per_s": 0},
    STORM | {"t": 40},
    BURST | {"duration_s": 5},
    {"t": END_S, "do": "note", "text": "no fault"},
]
METRICS = ["healed_s", "missed_while_healing", "stabilised_s", "stabilised_rounds"]


def document(event):
    return document_of("flooding", RING, [event], END_S)


def values(run):
    return [x for name, x in results(run, METRICS).items() if name.partition(".")[0] in METRICS]


@pytest.mark.parametrize("event", LASTING + AT_THE_END)
def test_faults_at_the_last_instant_leave_no_time_and_no_warning(event):
    run = play(document(event))
    report = run_report(run)
    healing = report["stabilisation"]["healing"]
    assert values(run) == [None] * 4
    assert (healing["faults_last"], healing["missed"], report["stabilisation"]["final"]) == (
        True,
        None,
        False,
    )
    assert healing["layers"]["all"] == {"seconds": None, "rounds": None}
    assert report["warnings"] == []
    assert [line[:12] for line in _healing(report, run.protocol)] == ["not measured"]


@pytest.mark.parametrize("event", OTHERS)
def test_other_runs_have_their_times(event):
    run = play(document(event))
    assert None not in values(run)
    assert "faults_last" not in run_report(run)["stabilisation"]["healing"]


@pytest.mark.parametrize("event", LASTING)
def test_a_session_shows_no_time_at_the_end_but_heals_if_it_goes_on(event):
    run = play(document(event), 20)
    assert (reading_of(run)["is_cut_off"], values(run)) == (False, [None] * 4)
    run.advance(END_S)
    reading = reading_of(run)
    assert (reading["is_cut_off"], reading["took_s"], live_metrics(run)["healings"]) == (True, None, [])
    run.advance(80)
    assert None not in values(run)
    assert "is_cut_off" not in reading_of(run)


@pytest.mark.parametrize("ratio", [0, 0.5])
def test_a_change_of_a_trace_at_the_last_instant_counts_like_one_just_before(ratio):
    def traced(t):
        ratios = [[[0, 1, 1]], [[0, 1, 1]], [[0, 1, 1], [t, ratio, ratio]]]
        topology = {"kind": "explicit", "nodes": [{"id": x} for x in "abc"], "trace": {"ratios": ratios}}
        return document_of("psvr", topology | {"links": [["a", "b"], ["b", "c"], ["a", "c"]]}, [], END_S)

    run, earlier = play(traced(END_S)), play(traced(END_S - 0.001))
    assert "faults_last" not in run_report(run)["stabilisation"]["healing"]
    assert not is_cut_off(load_sweep({"version": 1, "base": traced(END_S)}), 0)
    assert values(run) == values(earlier)


def test_a_sweep_knows_these_points_and_warns_about_their_earlier_results():
    def sweep(events):
        axes = [{"path": "events.0", "values": events}, {"path": "topology.n", "values": [4, 5]}]
        return load_sweep({"version": 1, "base": document(STORM), "axes": axes})

    cut_off = LASTING + AT_THE_END
    assert cut_off_points(sweep(cut_off + OTHERS)) == list(range(0, 2 * len(cut_off), 2))
    assert "no healing time" in format_warning(format_numbered(9), ["healed_s"], sweep(cut_off))
    assert format_warning(format_numbered(9), ["healed_s"], sweep(OTHERS)) is None

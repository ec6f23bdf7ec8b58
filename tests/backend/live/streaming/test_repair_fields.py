"""Tests the fields of the socket from which the web UI draws a repair: its steps, their timers, and the lossy links."""

from dataclasses import replace

import pytest

from backend.live.streaming import trace_reader
from backend.live.streaming.run_status import recovery
from engine.plugins.parts import digest_of
from engine.registry import BUILT_IN
from engine.run.measure import link_losses as losses_module
from engine.run.measure.layer_timers import layer_steps, timer_names
from engine.run.measure.link_losses import link_losses
from tests.engine.support import document_of, play, scenario, walkers

LINE = {"kind": "line", "n": 4}


def without_phrases(layer):
    return replace(layer, step="", params=tuple(p._replace(phrase="") for p in layer.params))


def test_a_hidden_fault_has_no_steps_until_it_is_found_also_in_the_past():
    events = [
        {"t": 15, "do": "plant", "fault": "silent-node", "where": ["1"]},
        {"t": 20, "do": "guess", "where": ["1"]},
    ]
    before, hidden, found = (play(scenario(LINE, events, 30), t) for t in (14, 18, 21))
    assert "steps" not in recovery(hidden).model_dump()
    assert recovery(before, hidden).steps["from_s"] == 0
    assert recovery(hidden, found).steps["failed"] == {"what": "node", "in_tree": True}


def test_runs_without_judges_and_mobile_runs_without_a_fault_have_no_steps():
    mobile = walkers({"b0": [0, 0], "1": [5, 0]}, {"1": [[0, 5, 0], [50, 9, 0]]})
    assert recovery(play(mobile, 3)).steps is None
    arrived = recovery(play(mobile, 55))
    assert (arrived.reading["phase"], arrived.steps) == ("legitimate", None)
    unjudged = play(document_of("aodv", LINE, [], 1))
    assert (recovery(unjudged).steps, layer_steps(unjudged)) == (None, [])


def test_psvr_shows_its_timers_with_the_values_of_the_run():
    run = play(document_of("psvr", LINE, [], 1, params={"lease_s": 5}), 0)
    shown = {s["phrase"]: [(t["phrase"], t["value"]) for t in s["timers"]] for s in layer_steps(run)}
    assert shown == {
        "Update the neighbours": [("hellos every", 1), ("timeout", 3.2)],
        "Repair the tree": [("beacons every", 1)],
        "Renumber the ring": [("positions every", 1)],
        "Update the routes": [("leases every", 5), ("entries expire after", 12.5)],
    }


@pytest.mark.parametrize("name", BUILT_IN)
def test_every_judged_layer_has_a_step_and_at_most_three_timers_with_a_phrase_and_help(name):
    declared = {p.name: p for p in BUILT_IN[name].all_params()}
    for layer in BUILT_IN[name].judged:
        timers = [declared[timer] for timer in timer_names(layer)]
        assert layer.step
        assert len(timers) <= 3
        assert all(timer.phrase and timer.help and timer.unit == "s" for timer in timers)
        assert (not timers) == ((name, layer.name) in (("sf", "filters"), ("simple-routing", "routes")))


def test_without_phrases_a_layer_shows_titles_and_its_first_two_periods():
    chord = BUILT_IN["rb"].judged[0]
    assert timer_names(chord) == ["stabilise_s", "search_s", "silent_s"]
    assert timer_names(without_phrases(chord)) == ["stabilise_s", "search_s"]
    run = play(document_of("flooding", LINE, [], 1), 0)
    run.protocol = replace(run.protocol, layers=tuple(map(without_phrases, run.protocol.layers)))
    ((_, phrase, timers),) = (step.values() for step in layer_steps(run))
    assert [phrase, *(t["phrase"] for t in timers)] == ["Neighbourhood", "Hello period", "Hello timeout"]


def test_phrases_do_not_change_the_hash_of_a_plug_in_without_a_file():
    spec = BUILT_IN["psvr"]
    assert digest_of(replace(spec, layers=tuple(map(without_phrases, spec.layers))), "") == digest_of(
        spec, ""
    )


def test_the_losses_follow_commands_and_bursts(monkeypatch):
    events = [
        {"t": 1, "do": "set-loss", "loss": 0.4, "link": ["3", "2"], "oneway": True},
        {"t": 2, "do": "loss-burst", "loss": 0.5, "duration_s": 2, "nodes": ["0"]},
        {"t": 3, "do": "loss-burst", "loss": 0.9, "duration_s": 2},
    ]
    run = play(document_of("flooding", LINE, events, 9, radio={"kind": "ideal", "loss": 0.1}), 2.5)
    burst = {"a": 0, "b": 1, "loss": 0.5, "back": 0.5, "until_s": 4}
    lasting = {"a": 2, "b": 3, "loss": 0.1, "back": 0.4, "until_s": None}
    assert link_losses(run) == {"everywhere": 0.1, "until_s": None, "links": [burst, lasting], "left_out": 0}
    monkeypatch.setattr(losses_module, "MOST_LINKS", 1)
    assert (link_losses(run)["links"], link_losses(run)["left_out"]) == ([burst], 1)
    run.advance(3.5)
    assert link_losses(run) == {"everywhere": 0.9, "until_s": 5, "links": [], "left_out": 0}
    run.advance(6)
    assert link_losses(run)["links"] == [lasting]


def test_a_session_that_discards_its_samples_has_the_steps_of_a_plain_run(monkeypatch):
    monkeypatch.setattr(trace_reader, "KEPT_SAMPLES", 20)
    document = scenario(LINE, [{"t": 15, "do": "fail-node", "node": "3"}], 30)
    run = play(document, 0)
    reader = trace_reader.TraceReader(run)
    for t in range(5, 31, 5):
        run.advance(t)
        reader.read()
    assert len(run.samples) == 1
    assert recovery(run).steps == recovery(play(document)).steps

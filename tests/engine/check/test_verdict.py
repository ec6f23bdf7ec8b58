"""Tests that replaying a counterexample gives a failing verdict for faulty code, and a passing verdict for correct code."""

import json
from itertools import count
from pathlib import Path

import pytest

from backend.demos.counterexamples import stored
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import EXPECTED, Failure, Kind
from engine.check.play import GivenUp
from engine.check.search import Checker
from engine.check.verdict import verdict
from engine.core.promises import Assumption, Promise
from engine.registry import BUILT_IN
from engine.scenario.earlier.counterexamples import expectation_of
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import decode

DELIVER = "net.deliver(v, m.channel, m.publication)"
EVENTS = (
    {"t": 0, "do": "subscribe", "node": "C", "channel": "a"},
    {"t": 130, "do": "publish", "node": "A", "channel": "a"},
)
CASE = Case(1, ("A", "B", "C"), (("A", "B"), ("B", "C")), events=EVENTS, guarded=True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "kind", "node", "words"),
    [
        (DELIVER, "pass", Kind.MISSED, "C", "C has not delivered it"),
        (DELIVER, f"{DELIVER}; {DELIVER}", Kind.TWICE, "C", "a second time at 130.02 s"),
        (DELIVER, "net.deliver(v, 0, 9999)", Kind.MISSED, "C", "C has not delivered it"),
        (DELIVER, f"{DELIVER}; net.deliver(v, 0, 9999)", Kind.UNWANTED, "C", "that nobody made"),
        ("st.flood.wants[v] >> m.channel & 1", "v > 0", Kind.UNWANTED, "B", "B delivers it at 130.01 s"),
        (DELIVER, "1 // 0", Kind.RAISES, "C", "ZeroDivisionError"),
        (DELIVER, f"{DELIVER}; max(st.flood.wants)", Kind.NOT_LOCAL, "C", "st.flood.wants"),
    ],
)
def test_a_counterexample_fails_with_the_buggy_code_and_passes_with_the_original(
    old, new, kind, node, words, mutate, monkeypatch
):
    mutate("flooding", old, new)
    failure, _ = Checker("flooding").examine(CASE)
    assert failure.kind is kind
    scenario = decode(Counterexample({"name": "flooding"}, CASE, failure).link()).scenario
    as_released = scenario.model_copy(update={"expect": None})
    renamed = scenario.model_copy(update={"name": ""})
    for found in map(verdict, (renamed, as_released)):
        assert (found.fails, found.node) == (True, node)
        assert words in found.happened
        assert 130 <= found.t <= failure.end_s
    monkeypatch.undo()
    assert [verdict(one).fails for one in (renamed, as_released)] == [False, False]


def expecting(what, by_s, protocol, events=()):
    """Return a scenario on the line A–B–C with the expectation `what` at time `by_s`."""
    document = Case(1, CASE.routers, CASE.links, events=events).document(protocol, by_s)
    return load_scenario(document | {"expect": {"what": what, "by_s": by_s}})


def test_a_failed_convergence_expectation_names_the_incorrect_layer_and_node():
    early, late = (verdict(expecting("correct", t, {"name": "psvr"})) for t in (1, 40))
    assert (early.fails, early.node in CASE.routers, late.fails) == (True, True, False)
    assert "Neighbourhood is still wrong at node" in early.happened


def test_an_early_loss_fails_the_delivery_expectation_but_not_the_judged_delivery_expectation():
    events = (EVENTS[0], {**EVENTS[1], "t": 0.5})
    found = [
        verdict(expecting(what, 3, {"name": "psvr"}, events)) for what in ("delivery", "judged-delivery")
    ]
    assert [one.fails for one in found] == [True, False]


@pytest.mark.parametrize(("limit", "is_outside"), [(Assumption.FIFO, True), (Promise.LINK_FAILS, False)])
def test_counterexample_replay_says_when_the_run_violates_the_protocols_fifo_assumption(limit, is_outside):
    found = verdict(load_scenario(stored(BUILT_IN["sf"], limit).document()))
    assert (found.fails, "assumes FIFO links" in found.happened) == (True, is_outside)


@pytest.mark.slow
def test_counterexample_replay_reports_a_message_storm_as_a_failure(mutate):
    mutate("flooding", "if is_known(", "if net.broadcast(v, m) or is_known(")
    triangle = Case(1, CASE.routers, (*CASE.links, ("A", "C")), events=EVENTS)
    failure, _ = Checker("flooding").examine(triangle)
    found = verdict(load_scenario(Counterexample({"name": "flooding"}, triangle, failure).document()))
    assert (failure.kind, found.fails, found.node in CASE.routers) == (Kind.STORM, True, True)
    assert found.should == "The messages should die down."


@pytest.mark.parametrize("kind", Kind)
def test_a_counterexample_scenario_states_the_expected_behaviour_for_every_kind_of_failure(kind):
    document = Counterexample({"name": "flooding"}, CASE, Failure(kind, "", 1.0, 2.0)).document()
    assert load_scenario(document).expect.what == EXPECTED[kind]


def test_expected_behaviour_of_a_counterexample_from_release_2_1_0_is_inferred_from_its_name():
    report = json.loads(
        (Path(__file__).parents[2] / "released/2.1.0/check-report-failed.json").read_text("utf-8")
    )
    scenario = decode(report["failure"]["link"]).scenario
    assert expectation_of(scenario).what == "delivery"
    assert verdict(scenario.model_copy(update={"name": "Counterexample: of my own"})) is None


def test_a_timeout_can_interrupt_a_counterexample_replay_between_simultaneous_events():
    scenario = expecting("no-error", 0.5, {"name": "flooding"}, ({**EVENTS[1], "t": 0},) * 50)
    calls = count()

    def check_time():
        if next(calls) == 20:
            raise GivenUp

    with pytest.raises(GivenUp):
        verdict(scenario, check_time)


def test_replaying_a_message_budget_counterexample_also_checks_the_timeout_in_its_second_run():
    events = ({"t": 3, "do": "publish", "node": "A", "channel": "a"},)
    document = Case(1, ("A", "B"), (("A", "B"),), events=events).document({"name": "flooding"}, 4)

    def checks(what):
        """Return how often the verdict on this expectation checks the time limit."""
        calls = count()
        verdict(load_scenario(document | {"expect": {"what": what, "by_s": 4, "at_most": 0}}), calls.__next__)
        return next(calls)

    # The budget takes a second run, in which at least the rules for the publication and its copy are checked.
    assert checks("budget") > checks("no-error") + 2


def test_a_long_warmup_does_not_change_whether_a_scenario_meets_its_expectation():
    scenario = expecting("no-error", 2, {"name": "flooding"})
    warming_up = scenario.model_copy(update={"warmup_s": 5.0, "duration_s": 10.0})
    assert verdict(warming_up) == verdict(scenario)

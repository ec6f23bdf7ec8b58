"""Tests what lesson 16 says about sleeping radios, also with other seeds and layouts."""

from statistics import median
from types import SimpleNamespace

import pytest

from backend import lessons
from backend.lessons.earlier import LESSON_FORMATS
from backend.lessons.measures import Moment, measure
from backend.lessons.play import merged
from engine.run.batch import play_one
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.lessons.test_general_statements import event
from tests.engine.run.air.test_air import recorded

NAME = "the-first-battery"
DAYS, MEAN, MOST = "least_battery_days", "mean_radio_on_share", "most_radio_on_share"
IDLE_SHARE = 8 * 0.00084


def results(run, **changes):
    """Return the metrics of one of the lesson's runs with these changes, by default for 400 s after a long warm-up."""
    document = lessons.played(NAME).lesson.scenarios[run]
    times = {"warmup_s": 1200, "workload": {"start_s": 1200, "end_s": 1600}, "duration_s": 1600}
    document = merged(document, times)
    document = merged(document, changes) | {"topology": changes.get("topology", document["topology"])}
    row = play_one(document, {}, "interpreted", judged=False)
    assert row["error"] is None
    return row


def false_statements(**changes):
    """Return the statements of the lesson that do not hold with these changes."""
    flood, tree, rare_flood, rare_tree = rows = [results(run, **changes) for run in (1, 3, 4, 5)]
    statements = {
        "no run is overloaded": not any(row["warnings"] for row in rows),
        "all runs deliver": all(row["delivered"] >= 0.9 * row["expected"] for row in rows),
        "flooding drains evenly": flood[MOST] < 1.15 * flood[MEAN],
        "the tree halves the mean": tree[MEAN] < flood[MEAN] / 2,
        "it saves less at the busiest node": 1 < tree[DAYS] / flood[DAYS] < 0.8 * flood[MEAN] / tree[MEAN],
        "wake-ups dominate rare floods": rare_flood[MEAN] < 2 * IDLE_SHARE,
        "a quiet tree is empty first": rare_tree[DAYS] < rare_flood[DAYS],
    }
    return [text for text, holds in statements.items() if not holds]


@pytest.mark.slow
def test_lesson_16_describes_its_own_runs():
    player = lessons.played(NAME)
    _, flood, _, tree, rare_flood, rare_tree, _ = player.seen
    assert all(step["wrong"] == step["missed"] == 0 for step in player.seen)
    assert tree["mean_radio_on"] < flood["mean_radio_on"] / 2
    assert 1 < tree["battery_days"] / flood["battery_days"] < 1.5
    assert tree["first_empty"].ids == ("H",)
    assert rare_tree["battery_days"] < rare_flood["battery_days"]
    # A CC2420 draws 18.8 mA to receive, and nearly as much to send.
    assert tree["battery_days"] == pytest.approx(2500 / 18.8 / 24 / (tree["most_radio_on"] / 100), rel=0.08)
    for step, expected_s in ((player.steps[0], 1 / 8), (player.steps[2], 1 / 80)):
        _, (air,) = recorded(player.lesson.scenarios[step.run] | {"duration_s": step.end})
        assert median(x["end"] - x["start"] for x in air["frames"]) == pytest.approx(expected_s, rel=0.15)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [2, *(pytest.param(k, marks=pytest.mark.long) for k in range(3, 22))])
def test_lesson_16_holds_with_other_seeds(seed):
    assert false_statements(seed=seed) == []


@pytest.mark.long
@pytest.mark.parametrize(("n", "degree", "subscribers"), [(12, 4, 4), (36, 6, 8)])
def test_lesson_16_holds_in_random_layouts(n, degree, subscribers):
    topology = {"kind": "geometric", "n": n, "mean_degree": degree}
    workload = {"publishers": 1, "subscribers": subscribers}
    for seed in range(20):
        assert false_statements(seed=seed, topology=topology, workload=workload) == [], seed


@pytest.mark.slow
def test_lesson_16_switching_nodes_off_solves_its_challenge_but_hardly_helps_the_first_battery():
    player = lessons.played(NAME)
    for off, wait_s in (("ABDFL", 0), ("ABDFL", 7.3), ("ABDF", 21), ("BDFL", 3), ("ABDL", 12)):
        run = Run(player.challenged.run.scenario, saved=player.saved)
        for node in off:
            run.command({"do": "fail-node", "node": node})
        run.advance(run.now + wait_s)
        run.command({"do": "publish", "node": "P", "channel": "news"})
        assert player.judge(run.scenario, run.now + 15).state == "solved", off
    every, few = results(0), results(0, events=[event(1, "fail-node", node) for node in "ABDFL"])
    assert few["energy_j"] < 0.7 * every["energy_j"]
    assert 1 < few[DAYS] / every[DAYS] < 1.1


def test_the_battery_measures_have_no_value_without_a_battery_and_during_the_warm_up():
    document = lessons.files(None)[NAME].intro.scenario | {"radio": {"kind": "unit-disk"}, "warmup_s": 2}
    run = Run(load_scenario(document))
    for t, percent in ((1, None), (3, 100)):
        run.advance(t)
        names = ("mean_radio_on", "most_radio_on", "battery_days", "first_empty")
        assert [measure(name, Moment(run, 0, 0, {})) for name in names] == [percent, percent, None, None]


def test_a_parameter_with_the_name_of_a_battery_measure_keeps_its_meaning():
    run = SimpleNamespace(params={"battery_days": 30})
    for rules in (LESSON_FORMATS[number] for number in "125"):  # the formats that are older than the measure
        assert measure("battery_days", Moment(run, 0, 0, {}, rules)) == 30

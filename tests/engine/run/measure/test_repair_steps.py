"""Tests the steps of a repair against the report's healing time, and against a plain reading of the samples."""

from collections import Counter
from itertools import pairwise
from random import Random

import pytest

from engine.registry import BUILT_IN
from engine.run.measure import repair_steps
from engine.run.measure.repair_steps import steps_of
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.simulation import step_log
from tests.engine.support import document_of, long_unless, play, scenario, subscribe

LINE, RING = {"kind": "line", "n": 3}, {"kind": "ring", "n": 4}
JUDGED = [name for name, spec in BUILT_IN.items() if spec.is_wholly_judged]
FAULTS_EACH = 14


def fail(t, *where):
    return (
        {"t": t, "do": "fail-link", "link": list(where)}
        if where[1:]
        else {"t": t, "do": "fail-node", "node": where[0]}
    )


def lossy(until, **options):
    """Return a run in which losses cause relapses."""
    return play(
        document_of(
            "flooding",
            RING,
            [fail(21, "2")],
            until,
            radio={"kind": "ideal", "loss": 0.3},
            link_selection="off",
        ),
        **options,
    )


def by_samples(run, from_s, until_s):
    """Add up how long each layer was the lowest wrong layer, with one term for each sample. None stands for no errors."""
    totals = Counter()
    for (t, wrong), (next_s, _) in pairwise([*run.samples, (run.now, ())]):
        layer = min((k for k, count in enumerate(wrong) if count), default=None)
        totals[layer] += max(0.0, min(next_s, until_s) - max(t, from_s))
    return [totals[k] for k in (*range(len(run.layers)), None)]


def flat(totals):
    return [*totals["layers_s"], totals["correct_s"]]


def check_periods(run, steps):
    """Assert that the periods have no gaps, add up to the totals, and agree with the samples."""
    periods, sums = steps["periods"], Counter()
    edges = [steps["from_s"], *(period["to_s"] for period in periods)]
    assert [period["from_s"] for period in periods] == pytest.approx(edges[:-1])
    for period in periods:
        sums[period["layer"]] += period["to_s"] - period["from_s"]
        assert (period["layer"] is None) == (period["kind"] == "correct")
    expected = pytest.approx(by_samples(run, steps["from_s"], edges[-1]), abs=1e-4)
    assert flat(steps["totals"]) == expected
    assert [sums[k] for k in (*range(len(run.layers)), None)] == expected


def random_fault(random, run):
    node = random.choice(run.network.ids)
    link = [run.network.ids[v] for v in random.choice(run.network.links)]
    return random.choice(
        [
            {"do": "fail-link", "link": link},
            {"do": "fail-node", "node": node},
            {"do": "corrupt", "node": node, "layer": "*"},
            {"do": "loss-burst", "loss": 0.7, "duration_s": 6},
            {"do": "set-loss", "loss": 0.5, "link": link},
        ]
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(x in ("psvr", "token-ring"), x) for x in JUDGED])
def test_the_steps_and_the_periods_without_errors_add_up_to_the_reported_healing_time(name):
    random, declared = Random(name), {p.name for p in BUILT_IN[name].all_params()}
    params = {"lease_s": 2, "forget_s": 5} if "forget_s" in declared else {}
    events = [subscribe("1"), subscribe("4")] if BUILT_IN[name].requests else []
    healed = []
    for loss in 0.0, 0.1:
        topology, radio = {"kind": "grid", "rows": 2, "cols": 3}, {"kind": "ideal", "loss": loss}
        start = play(document_of(name, topology, events, 20, params=params, radio=radio))
        for _ in range(FAULTS_EACH // 2):
            run = Run(start.scenario, saved=start.kept())
            for _ in range(random.choice([1, 1, 2])):
                run.advance(run.now + random.uniform(0, 3))
                run.command(random_fault(random, run))
            run.advance(run.now + 24)
            steps = steps_of(run)
            entry = run_report(run)["stabilisation"]["faults"][-1]
            healed_s = entry["layers"]["all"]["seconds"]
            check_periods(run, steps)
            assert (healed_s is None) == (steps["correct_since_s"] is None)
            if healed_s is not None:
                assert sum(flat(steps["healing"])) == pytest.approx(healed_s, abs=1e-4)
                expected = by_samples(run, entry["t"], entry["t"] + healed_s)
                assert flat(steps["healing"]) == pytest.approx(expected, abs=1e-4)
                healed.append(healed_s)
    assert sum(seconds > 0 for seconds in healed) >= (FAULTS_EACH // 3 if BUILT_IN[name].stabilises else 1)


def test_the_start_up_has_no_period_before_its_first_sample_and_begins_with_errors():
    run = play(scenario(LINE, [], 20), 0.05)
    assert (steps_of(run)["periods"], steps_of(run)["current"]) == ([], None)
    run.advance(1)
    assert steps_of(run)["periods"] == [{"from_s": 0, "to_s": 1, "layer": 0, "kind": "repair"}]


def test_a_step_is_listed_from_the_moment_of_the_fault():
    steps = steps_of(play(scenario(RING, [fail(15, "0", "1")], 15)))
    assert steps["periods"] == [{"from_s": 15, "to_s": 15, "layer": 0, "kind": "repair"}]
    assert (steps["current"], steps["returned"], steps["was_wrong"]) == (0, False, False)


def test_a_layer_that_was_wrong_before_the_fault_is_marked_until_it_is_correct():
    run = play(scenario(RING, [fail(15, "0", "1"), fail(16, "2", "3")], 40))
    steps = steps_of(run)
    assert (steps["from_s"], steps["was_wrong"], steps["periods"][0]["kind"]) == (16, True, "earlier")
    before = [wrong for t, wrong in run.samples if t < 16][-1]
    assert all(before[period["layer"]] for period in steps["periods"] if period["kind"] == "earlier")


def test_a_network_whose_time_is_not_final_yet_was_not_wrong_at_the_next_fault():
    run = play(
        scenario(RING, [fail(15, "0", "1"), {"t": 30, "do": "restore-link", "link": ["0", "1"]}], 90), 30
    )
    while steps_of(run)["correct_since_s"] is None:
        run.advance(run.now + 0.5)
    assert not steps_of(run)["final"]
    run.command({"do": "fail-link", "link": ["2", "3"]})
    assert run.recoveries.last_fault.overlaps_s == 30
    assert not steps_of(run)["was_wrong"]
    run.advance(90)
    assert steps_of(run)["final"]


def test_a_later_subscription_leaves_the_healing_time_alone():
    run = play(scenario(RING, [fail(15, "0", "1"), subscribe("2", t=40)], 50), 39)
    before = steps_of(run)
    run.advance(50)
    after = steps_of(run)
    assert [period["kind"] for period in after["periods"][-2:]] == ["correct", "subscription"]
    assert (after["healing"], after["relapses"]) == (before["healing"], 0)


def test_the_relapses_are_those_of_the_report():
    run = lossy(100)
    steps, reported = steps_of(run), run.recoveries.relapses.after(21)
    relapses = [period["from_s"] for period in steps["periods"] if period["kind"] == "relapse"]
    assert relapses == pytest.approx([relapse.t for relapse in reported])
    assert steps["relapses"] == len(relapses) > 1
    assert sum(flat(steps["healing"])) < sum(flat(steps["totals"]))


def test_a_step_has_returned_during_a_relapse():
    run = lossy(100)
    steps = steps_of(lossy(run.recoveries.relapses.after(21)[0].t + 0.05))
    assert (steps["current"], steps["returned"], steps["periods"][-1]["kind"]) == (0, True, "relapse")


def test_only_the_latest_periods_are_listed_but_all_are_counted(monkeypatch):
    whole = steps_of(lossy(100))
    monkeypatch.setattr(step_log, "KEPT", 4)
    monkeypatch.setattr(repair_steps, "MOST_PERIODS", 3)
    assert steps_of(lossy(100)) == whole | {
        "periods": whole["periods"][-3:],
        "left_out": len(whole["periods"]) - 3,
    }


@pytest.mark.parametrize("t", [10, 17, 35])
def test_a_run_that_resumes_without_its_old_samples_has_the_same_steps(t):
    document = scenario(LINE, [fail(15, "0", "1")], 40)
    run = play(document, t)
    del run.samples[:-1]  # as a session does
    resumed = Run.resume(run.snapshot())
    resumed.advance(40)
    assert steps_of(resumed) == steps_of(play(document))
    assert steps_of(resumed)["failed"] is not None


def test_the_failed_link_or_node_is_judged_by_the_tree_before_the_fault():
    start = play(scenario(RING, [], 15, params={"root": "0"}))
    ids, parents = start.network.ids, start.simulation.parents(range(4))

    def failed(*commands):
        run = Run(start.scenario, saved=start.kept())
        for command in commands:
            run.command(command)
        run.advance(25)
        return steps_of(run)["failed"]

    for a, b in start.network.links:
        in_tree = parents[a] == b or parents[b] == a
        assert failed(fail(15, ids[a], ids[b])) == {"what": "link", "in_tree": in_tree}
    assert [failed(fail(15, node))["in_tree"] for node in "02"] == [True, False]
    assert failed(fail(15, "0"), subscribe("1"))["what"] == "node"
    assert failed(fail(15, "0"), fail(15, "2")) is None
    assert failed({"do": "corrupt", "node": "1", "layer": "*"}) is None
    assert steps_of(lossy(22))["failed"] is None  # flooding has no tree

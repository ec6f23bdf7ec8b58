"""Tests the reading of the latest recovery on real runs, against their samples and their reports."""

import pytest

from engine.run.measure.recovery_reading import reading_of
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.support import document_of, legitimate, play, scenario, subscribe, walkers

LINE, RING = {"kind": "line", "n": 3}, {"kind": "ring", "n": 4}
FAIL = {"t": 21, "do": "fail-node", "node": "2"}
HALT, GO = {"t": 10, "do": "halt"}, {"t": 15, "do": "go"}
MEASURED = {"quality_in": 0.95, "quality_out": 0.2}


def lossy(events, loss=0.3):
    return document_of(
        "flooding", RING, events, 100, radio={"kind": "ideal", "loss": loss}, link_selection="off"
    )


def mobile(events):
    """Return a scenario in which node 1 moves for 30 s, and loses its only link on the way."""
    places, path = {"0": [0, 0], "1": [10, 0], "2": [0, 5]}, [[0, 10, 0], [26, 10, 1], [30, 40, 0]]
    document = walkers(places, {"1": path}, events=events, duration_s=45)
    document["mobility"]["step_s"] = 1
    return document | {"protocol": {"name": "flooding"}}


def at(run, t, *fields):
    """Simulate until time t, and return these fields of the reading."""
    run.advance(t)
    return tuple(reading_of(run)[field] for field in fields)


def until(run, phase):
    """Simulate until the reading has this phase, and return the reading."""
    while reading_of(run)["phase"] != phase:
        assert run.now < run.scenario.duration_s
        run.advance(run.now + 0.25)
    return reading_of(run)


def last_error_began_s(run):
    """Return the time of the first sample of the latest period with errors."""
    pairs = zip(run.samples, run.samples[1:], strict=False)
    return max(t for (_, before), (t, wrong) in pairs if any(wrong) and not any(before))


def test_the_start_up_counts_from_time_0_until_nothing_is_wrong():
    run = play(scenario(LINE, [], 20), 1)
    assert at(run, 1, "phase", "kind", "cause", "wrong_since_s", "took_s") == (
        "growing",
        "start",
        None,
        0,
        None,
    )
    assert at(run, 20, "phase", "wrong_since_s", "counted_from_s", "final") == ("legitimate", None, 0, True)
    assert at(run, 20, "correct_since_s", "took_s") == (max(run.since),) * 2


def test_a_fault_is_the_cause_and_its_time_becomes_final_later():
    run = play(scenario(LINE, [subscribe("0"), FAIL]), 22)
    fields = "phase", "kind", "cause", "wrong_since_s", "correct_since_s", "final_layers"
    assert at(run, 22, *fields) == ("healing", "fault", 1, 21, None, 0)
    healed = until(run, "legitimate")
    assert (healed["correct_since_s"], healed["final"]) == (max(run.since), False)
    assert at(run, run.now + 5, "took_s", "final", "final_layers") == (
        healed["took_s"],
        True,
        len(run.layers),
    )


def test_the_first_of_several_faults_is_the_cause_and_the_time_counts_from_the_last():
    run = play(scenario(LINE, [subscribe("0", t=20.999), FAIL, FAIL | {"t": 22, "do": "restore-node"}]), 22)
    fields = "cause", "more", "unsettled_s", "caused_s", "wrong_since_s", "counted_from_s"
    assert at(run, 22.5, *fields) == (1, 1, 20.999, 21, 21, 22)
    assert until(run, "legitimate")["took_s"] == max(run.since) - 22


def test_a_later_subscription_has_a_reading_of_its_own():
    run = play(scenario(LINE, [subscribe("0", t=20)], 30))
    assert at(run, 30, "kind", "cause", "counted_from_s", "final") == ("subscription", 0, 20, True)


@pytest.mark.parametrize("events", [[], [subscribe("0", t=20)], [subscribe("0", t=29)]])
def test_the_measurement_of_links_is_a_part_of_the_start_up(events):
    run = play(scenario(LINE, events, params=MEASURED), 0)
    seen = {at(run, t / 2, "phase", "kind", "cause") for t in range(70)}
    assert seen == {("growing", "start", None), ("legitimate", "start", None)}


@pytest.mark.parametrize(("events", "cause"), [([], None), ([FAIL], 0)])
def test_a_relapse_leaves_the_cause_and_the_final_time_alone(events, cause):
    run = play(lossy(events), 30)
    healed, relapsed = until(run, "legitimate"), until(run, "relapse")
    assert (healed["cause"], healed["final"]) == (cause, True)
    assert relapsed == healed | {"phase": "relapse", "wrong_since_s": last_error_began_s(run)}
    assert reading_of(Run(run.scenario, saved=run.kept())) == relapsed
    assert until(run, "legitimate") == healed


POSTPONE = {"t": 10, "do": "set-timer", "node": "1", "timer": "renew_when_due", "in_s": 60}
LONG_LEASES = document_of(
    "psvr", {"kind": "line", "n": 2}, [subscribe("1"), POSTPONE], 100, params={"lease_s": 10}
)


def test_errors_that_show_late_are_dated_from_their_appearance_and_count_from_the_fault():
    run = play(LONG_LEASES, 20)
    assert at(run, 20, "phase", "took_s", "final") == ("legitimate", 0, False)
    late = until(run, "healing")
    assert (late["cause"], late["counted_from_s"]) == (1, 10)
    assert late["wrong_since_s"] == last_error_began_s(run) > 30
    assert until(run, "legitimate")["took_s"] > 60


@pytest.mark.parametrize("command", [{"do": "delay-message", "by_s": 15}, {"do": "drop-message"}])
def test_a_command_on_a_message_is_the_cause_of_the_errors_that_follow(command):
    on_message = {"t": 10, "from": "0", "to": "1", "message": "SUB", **command}
    run = play(scenario(LINE, [subscribe("0", t=10), on_message], 45))
    assert at(run, 45, "kind", "cause", "counted_from_s") == ("fault", 1, 10)
    assert reading_of(run)["correct_since_s"] == max(run.since) > 11


BURST = scenario(LINE, [{"t": 20, "do": "loss-burst", "loss": 0.9, "duration_s": 15}], 60)


def test_a_loss_burst_is_the_cause_of_errors_during_it_and_the_time_counts_from_its_end():
    run = play(BURST, 0)
    assert at(run, 34, "phase", "cause", "counted_from_s", "final") == ("healing", 0, 20, False)
    assert at(run, 60, "phase", "cause", "counted_from_s", "final") == ("legitimate", 0, 35, True)


def test_nothing_is_shown_while_nodes_move_without_a_fault_until_they_halt_or_arrive():
    run = play(mobile([HALT, GO]), 0)
    assert at(run, 9, "phase", "took_s", "final") == ("unjudged", None, False)
    assert at(run, 14, "phase", "cause", "counted_from_s") == ("legitimate", 0, 10)
    # The halt has postponed the arrival by 5 s.
    assert at(run, 34, "phase", "took_s") == ("unjudged", None)
    assert at(run, 45, "phase", "cause", "counted_from_s") == ("legitimate", 1, 15)


def test_a_fault_among_mobile_nodes_has_a_time_and_their_movement_causes_a_relapse():
    run = play(mobile([FAIL | {"t": 12}]), 13)
    healed = until(run, "legitimate")
    assert (healed["counted_from_s"], run.now < 26) == (12, True)
    assert until(run, "relapse")["took_s"] == healed["took_s"] > 0


def test_a_run_without_judges_has_no_times():
    run = play(scenario(LINE, [FAIL], 30), judged=False)
    assert at(run, 30, "phase", "cause", "took_s", "final") == ("unjudged", None, None, False)


OVERLAPPING = scenario(RING, [subscribe("0"), FAIL, FAIL | {"t": 23, "node": "3"}], 45)
RUNS = {
    "loss": lossy([FAIL]),
    "layers under loss": OVERLAPPING | {"radio": {"kind": "ideal", "loss": 0.25}, "duration_s": 120},
    "burst": BURST,
    "overlapping faults": OVERLAPPING,
    "long leases": LONG_LEASES,
    "mobility": mobile([FAIL | {"t": 12}]),
}


@pytest.mark.parametrize("name", RUNS)
def test_the_time_after_a_fault_is_always_the_time_of_the_report(name):
    run, times = play(RUNS[name], 0), set()
    for t in range(22, RUNS[name]["duration_s"]):
        phase, took_s, counted_from_s = at(run, t, "phase", "took_s", "counted_from_s")
        fault = run_report(run)["stabilisation"]["faults"][-1]
        seconds = [layer["seconds"] for layer in fault["layers"].values()]
        assert counted_from_s == fault["t"]
        assert took_s == (None if None in seconds else pytest.approx(max(seconds)))
        assert (phase == "legitimate") == legitimate(run)
        times.add(took_s)
    assert any(times)

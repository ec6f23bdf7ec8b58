"""Tests the two checks that compare runs: with and without snapshots, and with and without early publications."""

from dataclasses import replace
from pathlib import Path

import pytest

import ringcast
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import Kind
from engine.check.goals import failing_run
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.check.verdict import verdict
from engine.core.promises import Promise, Promises
from engine.scenario.scenario import load_scenario
from tests.engine.check.classes import FLOOD, changed, loaded

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_registry")]

DVMRP = Path(__file__).parents[3] / "examples" / "dvmrp.py"
OLD_DVMRP = Path(__file__).with_name("dvmrp_without_late_grafts.txt")
START, SEND, PROMISES = "self.seen = set()", "self.all.flood(p)", "promises = Promises(settle_s=2.0)"
QUIET = (Promise.QUIET,)


def request(t, do, node):
    return {"t": t, "do": do, "node": node, "channel": "x"}


def pair(*times):
    """Return a case in which A publishes for its neighbour B at these times."""
    events = (request(0, "subscribe", "B"), *(request(t, "publish", "A") for t in times))
    return Case(1, ("A", "B"), (("A", "B"),), events=events)


# --- snapshots

IN_SLOTS = changed(FLOOD, PROMISES, f'{PROMISES}\n    __slots__ = ("seen",)')
FORGETFUL = """
class Box:
    n = 0
    def __getstate__(self):
        return {}
"""
TICK = "    def tick(self):\n        self.box.n or self.after(0, self.tick)\nclass Box"
WITH_BOX = changed(FLOOD, START, f"{START}; self.box = Box()") + FORGETFUL
UNSAVED = {
    "a slot": (IN_SLOTS, "it stops with an error (mine.py:"),
    "a delay": (
        changed(WITH_BOX, SEND, "self.box.n += 1; self.after(0.01 * self.box.n, self.all.flood, p)"),
        "sends FLOOD(p2) at ",
    ),
    "a metric": (
        changed(WITH_BOX, SEND, f'{SEND}; self.box.n += 1; self.count("most", self.box.n)'),
        "its metric most has another value",
    ),
    "endless timers": (
        changed(WITH_BOX, "Box()", "Box(); self.box.n = 1; self.every(1, self.tick)", "\nclass Box", TICK),
        "time stands still",
    ),
}


@pytest.mark.parametrize("name", UNSAVED)
def test_state_that_a_snapshot_loses_fails_the_check_with_a_counterexample(name):
    source, clause = UNSAVED[name]
    report = finished(check(loaded(source), Task(QUIET, cases=2)))
    assert (report.outcome, report.failure.kind, report.version) == ("failed", Kind.DIVERGES, 1)
    assert clause in report.sentence
    assert "Keep all state" in report.failure.advice
    scenario = load_scenario(report.failure.scenario)
    assert len(scenario.events) <= 2
    assert clause in verdict(scenario).happened
    loaded(FLOOD)
    assert not verdict(scenario).fails


@pytest.mark.parametrize("name", ["flooding", "psvr"])
def test_a_declared_protocol_is_resumed_and_agrees(name):
    assert Checker(name).examine(pair(1, 2), Kind.DIVERGES)[0] is None


# --- publications during convergence


def muted(seconds, condition="self.now < 3"):
    """Return flooding in which a publication under this condition silences its publisher for so many seconds."""
    return changed(
        FLOOD,
        PROMISES,
        "stabilises = True",
        START,
        f"{START}; self.until = 0",
        "self.flood(None, p)",
        f"if {condition}: self.until = self.now + {seconds}\n        if self.now >= self.until: self.flood(None, p)",
    )


@pytest.mark.parametrize(
    ("source", "is_spoilt"),
    [
        (muted(30), True),
        (muted(10), False),  # within the period of grace
        (muted(0.1, "self.now < 50"), False),  # slow to converge, whatever is published
        # The time to converge is random, and earlier publications change it only through the random numbers.
        (
            changed(
                muted(0, "False"),
                "self.until = 0",
                "self.until = 99; self.after(4, lambda: setattr(self, 'until', self.random.uniform(0, 60)))",
                "if False:",
                "if self.random.random() < 0:",
            ),
            False,
        ),
    ],
    ids=["long", "short", "slow", "random"],
)
def test_only_a_lasting_loss_that_early_publications_cause_is_a_failure(source, is_spoilt):
    checker, case = Checker(loaded(source)), pair(*range(1, 70, 2))
    for seed in range(8):
        failure, _ = checker.examine(replace(case, seed=seed), Kind.SPOILT)
        assert (failure and (failure.kind, failure.t)) == ((Kind.SPOILT, 29) if is_spoilt else None)


def test_a_spoilt_publication_is_shrunk_to_its_cause():
    checker, case = Checker(loaded(muted(30))), pair(1, 2, 9, 25, 27)
    found = Counterexample(checker.protocol, case, checker.examine(case, Kind.SPOILT)[0])
    found = checker.shrink(found)
    assert [event["do"] for event in found.case.events] == ["subscribe", "publish", "publish"]
    assert "although every publication arrives once if publishing begins at 1" in found.sentence()
    assert "early publication" in failing_run(found).advice


def test_publications_after_a_fault_must_not_spoil_later_publications():
    source = changed(muted(30, "0 < self.born > self.now - 3"), START, f"{START}; self.born = self.now")
    checker = Checker(loaded(source), [Promise.REBOOT])
    assert checker.search([1]) is None
    assert checker.search([9, 25]).failure.kind is Kind.SPOILT


@pytest.mark.parametrize("source", [IN_SLOTS, muted(30)], ids=["snapshots", "early publications"])
def test_an_exercise_compares_no_runs(source):
    name = loaded(source)
    assert Checker(name, QUIET).search([1]) is not None
    assert Checker(name, QUIET, times=Promises()).search([1]) is None


@pytest.mark.long
def test_the_check_catches_dvmrp_without_late_grafts_and_the_example_passes_its_counterexample():
    found = Checker(ringcast.register(OLD_DVMRP)[0].name).search([1])
    assert found.failure.kind is Kind.SPOILT
    scenario = load_scenario(found.document())
    assert verdict(scenario).fails
    ringcast.register(DVMRP)
    assert not verdict(scenario).fails
    assert Checker("dvmrp").search([1, 9]) is None


@pytest.mark.parametrize(("file", "expected"), [(OLD_DVMRP, range(4)), (DVMRP, [100])], ids=["old", "new"])
def test_dvmrp_delivers_although_publications_begin_before_its_routes_exist(file, expected):
    workload = {
        "publishers": ["0"],
        "subscribers": ["2"],
        "rate_per_s": 5,
        "start_s": 0,
        "publications": "periodic",
    }
    name = ringcast.register(file)[0].name
    for seed in range(1, 5):
        run = ringcast.run(
            protocol=name,
            topology={"kind": "line", "n": 3},
            workload=workload,
            warmup_s=15,
            duration_s=35,
            seed=seed,
        )
        assert run.report["delivery"]["expected"] == 100
        assert run.report["delivery"]["delivered"] in expected

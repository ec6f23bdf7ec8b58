"""Tests what the report says about a search. A runner with prepared results replaces the search itself."""

from dataclasses import replace

import pytest

from backend.demos.counterexamples import stored
from engine.check import exhaustive
from engine.check.report import CheckProgress, check, finished
from engine.check.task import Task
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.registry import BUILT_IN
from ringcast.cli.check import _print
from ringcast.cli.checking_process import _advice

TASK = Task((Promise.QUIET,), cases=0, exhaustive=True, nodes=3)
NO_FAULTS = "The search of faults at every moment was left out, because none of the promises under test is about a fault."
FINE = exhaustive.Result(cases=2, states=5)


def report_with(first, second=FINE):
    """Return the report of a check whose first two jobs have these results, and whose other jobs pass."""

    def runner(worker, jobs):
        yield from (None, first, second, *[FINE] * (len(jobs) - 2))

    return finished(check("sf", TASK, runner))


def test_check_report_lists_a_search_that_hit_its_limit_as_cut_short_and_not_as_passed():
    report = report_with(replace(FINE, cut_short=True))
    (short,) = (search for search in report.searches if search.state != "complete")
    cut, passes, *left_out = report.sentence.split(". ")
    assert ["was left out" in sentence for sentence in left_out] == [True, True]
    assert (report.outcome, short.state) == ("passed", "cut short")
    assert short.note.endswith("This happened on networks of 2 nodes.")
    assert (short.title.lower() in passes, short.title.lower() in cut, "cut short" in cut) == (
        False,
        True,
        True,
    )
    assert "cut short" not in report_with(FINE).sentence


def test_check_reports_an_error_if_a_suspected_failure_cannot_be_reproduced():
    report = report_with(replace(FINE, unconfirmed="The replay differs."))
    assert (report.outcome, report.sentence) == ("error", "The replay differs.")


def test_an_unreproducible_failure_does_not_hide_a_later_counterexample_in_the_report():
    found = stored(BUILT_IN["sf"], Promise.LINK_FAILS)
    report = report_with(replace(FINE, unconfirmed="The replay differs."), replace(FINE, found=found))
    assert (report.outcome, report.failure.scenario) == ("failed", found.document())


@pytest.mark.parametrize("needs_reordering", [False, True])
def test_report_of_a_failed_search_suggests_assuming_fifo_only_if_the_failure_needs_reordering(
    needs_reordering,
):
    found = stored(BUILT_IN["sf"], Promise.LINK_FAILS)
    report = report_with(replace(FINE, found=found, needs_reordering=needs_reordering))
    assert (report.outcome, report.failure.scenario) == ("failed", found.document())
    assert ("Assumption.FIFO" in report.failure.advice) == needs_reordering
    states = {search.family: search.state for search in report.searches}
    assert (states.pop(report.failure.search), set(states.values())) == ("failed", {"not finished"})


@pytest.mark.parametrize("progress", [None, CheckProgress(stage="search", done=0, total=9)])
def test_timeout_advice_mentions_an_infinite_loop_only_for_a_plugin(progress):
    assert _advice(TASK, progress, is_built_in=True).endswith("a longer --timeout or fewer --nodes.")
    assert "infinite loop" in _advice(TASK, progress)


def test_check_report_says_nothing_to_test_for_a_search_without_cases(capsys, tmp_path):
    def runner(worker, jobs):
        yield from (exhaustive.Result() if job.family == "late" else FINE for job in jobs)

    report = finished(check("flooding", TASK, runner))
    assert report.sentence.endswith(f". The search of late messages had nothing to test. {NO_FAULTS}")
    assert report.sentence.count("late messages") == 1
    _print(report, tmp_path)
    assert "late          nothing to test" in capsys.readouterr().out


@pytest.mark.parametrize("name", BUILT_IN)
@pytest.mark.parametrize("promises", [(), (Promise.QUIET,)])
def test_check_report_lists_each_exhaustive_search_as_either_run_or_skipped(name, promises):
    if not (promises or BUILT_IN[name].promised.made):
        with pytest.raises(ScenarioError, match="nothing to check exhaustively"):
            finished(check(name, replace(TASK, promises=())))
        return
    report = finished(check(name, replace(TASK, promises=promises), lambda _, jobs: (FINE for _ in jobs)))
    run = {search.title.lower() for search in report.searches}
    for title in ("faults at every moment", "late messages", "timer phases"):
        assert (f"The search of {title} was left out, because " in report.sentence) == (title not in run)


@pytest.mark.parametrize(("exercise", "owner"), [(None, "protocol"), ("write-flooding", "exercise")])
def test_search_description_says_whether_the_protocol_or_the_exercise_assumes_fifo_links(exercise, owner):
    job = exhaustive.jobs("sf", replace(TASK, exercise=exercise))[0]
    assert f"because the {owner} assumes FIFO links" in job.scope.covered


def test_timeout_message_says_how_many_search_jobs_and_states_were_completed():
    progress = CheckProgress(stage="search", done=3, total=40, states=1200)
    assert "cut short after 3 of 40 parts and 1,200 states" in _advice(TASK, progress)

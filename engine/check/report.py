"""Runs a whole check and builds its report, which the command line, the web UI and grading scripts use."""

from collections import Counter
from collections.abc import Callable, Generator, Sequence
from contextlib import closing
from dataclasses import asdict
from hashlib import sha256
from typing import Literal

from pydantic import BaseModel, Field

from engine import ENGINE_VERSION
from engine.check import budget, exhaustive, goals
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.goals import FailingRun, Goal, failing_run
from engine.check.grading import Grading
from engine.check.jobs import CaseJob, Job, Result, Runner, Worker, in_this_process
from engine.check.memory import declared_entries
from engine.check.model import Model
from engine.check.search import Checker
from engine.check.task import Task
from engine.core.declare import ProtocolSpec
from engine.core.promises import TITLES, Promise

Outcome = Literal["passed", "failed", "over budget", "error", "timeout"]
Stage = Literal["cases", "search", "budget", "memory", "shrinking"]
LONGEST_TO_SHRINK = 1_000
"""A case with more events overflows a large memory on three nodes. Shrinking it would take minutes, and gain little."""
MOST_TO_SHRINK_STORM = 60_000
"""An exercise stops shrinking a message storm after so many messages, because each attempt may simulate another storm.
A count, unlike a time limit, gives the same counterexample on every machine."""
PARTLY_SHRUNK = " Simplifying this message storm was stopped early, so a smaller case may also fail."
_NO_PROMISE = (
    " It promises no delivery, so they tested only that it has no errors, duplicates or unwanted deliveries."
)
_DECLARE_FIFO = (
    "In this run, a message overtakes another message on the same link. If the protocol is meant for links "
    "that keep the order, import Assumption and Promises from ringcast.declare, and {}"
    'Promises(assumptions={{Assumption.FIFO: "the reason"}}). '
    "Make sure first that the delay alone is not the cause, because that declaration also ends the search of late messages."
)
COSTLY_ROUTES = (
    " Make sure that publications follow only the routes, and that a route ends soon after its last renewal. "
    "Frequent renewals also cost messages."
)
EXCUSED = (
    "A publication was missed or delivered twice after a corruption had written its number into the memory of the "
    "nodes. This is excused only because the protocol declares no promises. To have it tested, import Promises "
    "from ringcast.declare, and add promises=Promises(settle_s=…) to the ProtocolSpec."
)


class CheckProgress(BaseModel):
    """What a check does next."""

    stage: Stage
    done: int = Field(description="the number of random cases, or of parts of the search, that have passed")
    total: int
    states: int = Field(default=0, description="the states that these parts of the search have visited")


class PromiseResult(BaseModel):
    """One promise. It is ok only if all its cases were run."""

    promise: str
    title: str = Field(description="ends the sentence `It delivers when`")
    state: Literal["ok", "failed", "not promised", "not tested"]
    cases: int = Field(description="the number of cases that passed")
    deliveries: int = Field(description="the deliveries that these cases required")
    reason: str = Field(description="why it is not promised, or which failure was excused if it is ok")
    reconstructed: bool = Field(
        default=False, description="whether the weakness is due to Ringcast's reconstruction"
    )


class SearchResult(BaseModel):
    """One systematic search. Only the state `complete` means that everything within the bounds was tried."""

    family: str
    title: str
    state: Literal["complete", "cut short", "failed", "unconfirmed", "not finished"]
    nodes: int = Field(description="the size of the largest networks")
    bounds: str = Field(description="the bounds in a few words")
    cases: int
    states: int
    covered: str = Field(description="what the search varies")
    fixed: str = Field(description="what the search holds fixed")
    note: str = Field(description="explains any state other than `complete`, or a search without cases")


class MessageCount(BaseModel):
    """The messages of an exercise's scenario."""

    sent: int
    budget: int


class CheckReport(BaseModel):
    """The result of a check."""

    version: Literal[1] = 1
    ringcast: str = ENGINE_VERSION
    outcome: Outcome = Field(description="error: the file cannot be checked; timeout: the check did not end")
    sentence: str
    protocol: str | None
    title: str | None
    sha256: str | None = Field(description="the hash of the plug-in's text in UTF-8, with Unix line endings")
    exercise: str | None
    seed: int
    cases: int = Field(description="the number of cases that were requested")
    promises: list[PromiseResult]
    failure: FailingRun | None = None
    messages: MessageCount | None = None
    short_cases: int = Field(default=0, description="the number of additional short cases that passed")
    exhaustive: bool = Field(
        False, description="whether the full search was requested instead of the short search"
    )
    searches: list[SearchResult] = []
    assumptions: dict[str, str] = Field(
        {}, description="what the protocol assumes of the network, with the reasons"
    )
    goals: list[Goal] = Field(
        [], description="all goals of an exercise; otherwise the promises that have passed or failed"
    )
    built_in_messages: int = Field(
        default=0, description="the part of `messages.sent` that belongs to built-in layers"
    )


Steps = Generator[CheckProgress, None, CheckReport]


class _Tally:
    """Sums the results of the jobs up to `last`, the first job that ends the check.

    error: why the check has no verdict.
    doubt: the first failure that a search could not confirm. The check continues, since a later job may confirm a failure.
    """

    def __init__(self, jobs: Sequence[Job]) -> None:
        self.cases = [job for job in jobs if isinstance(job, CaseJob)]
        self.searches = [job for job in jobs if not isinstance(job, CaseJob)]
        self.passed: Counter[Promise] = Counter()
        self.deliveries: Counter[Promise] = Counter()
        self.searched: list[exhaustive.Result] = []
        self.short_cases = self.states = 0
        self.found: Counterexample | None = None
        self.last: Job | None = None
        self.error = self.doubt = ""
        self.excused = False

    def progress(self, stage: Stage) -> CheckProgress:
        """Return how many of the search jobs have been done if `stage` is "search", and otherwise of the random cases."""
        if stage == "search":
            return CheckProgress(
                stage=stage, done=len(self.searched), total=len(self.searches), states=self.states
            )
        return CheckProgress(stage=stage, done=self.passed.total(), total=len(self.cases))

    def add(self, job: Job, result: Result) -> None:
        """Add a job's result to the totals, and record the job as `last` if it has found a counterexample or an error."""
        if isinstance(result, exhaustive.Result):
            self.searched.append(result)
            self.states += result.states
            self.doubt = self.doubt or result.unconfirmed
        else:
            self.passed[job.promise] += result.found is None
            self.deliveries[job.promise] += result.deliveries
            self.short_cases += result.short_cases
            self.excused |= result.excused
            self.error = result.stray
        self.found = result.found
        if self.found or self.error:
            self.last = job


def check(name: str, task: Task, runner: Runner = in_this_process) -> Steps:
    """Check a registered protocol. Yields between short steps, and returns the report. Raises ScenarioError.

    The first failure in the order of the jobs ends the check, so the report does not depend on the runner.
    """
    worker = Worker(name, task)
    checker, spec = worker.checker, worker.checker.spec
    text = spec.origin.text if spec.origin else ""
    if objection := task.objection(spec):
        return _refused(checker, task, objection, text)
    # Run the random cases and the searches. If they pass, an exercise adds the cases at its limits.
    tally = yield from _run(worker, runner)
    found, error, grading = tally.found, tally.error, None
    if tally.last is None and task.example is not None:
        checker.stray, grading = "", Grading(checker, task, task.example)
        found = yield from grading.at_limits(tally.progress("budget"), tally.progress("memory"))
        error = checker.stray
    # Start from a passing report, and enter the error, the counterexample or the results of the goals.
    report = unchecked(task, "passed", "", text, spec)
    report.short_cases = tally.short_cases
    coverage = exhaustive.summarise(tally.searches, tally.searched)
    report.searches = [SearchResult(**asdict(entry)) for entry in coverage]
    if found is None and error:
        report.outcome, report.sentence = "error", error
        return report
    if found is not None:
        yield from _note_failure(report, checker, tally, found)
    else:
        report.promises = _promises(checker, tally, None)
        # An exercise's first goal is delivery. `doubt` describes a failure that a search could not confirm.
        if report.goals and not tally.doubt:
            report.goals[0].passes()
        if grading is not None:
            yield from _grade(report, grading, tally.progress("budget"))
    if report.outcome == "passed" and tally.doubt:
        report.outcome, report.sentence = "error", tally.doubt
    elif report.outcome == "passed":
        report.sentence = _passes(report, exhaustive.left_out(name, task))
        report.sentence += _NO_PROMISE * checker.may_miss
        # Name the parameter values on which the protocol's promises depend.
        used = checker.protocol.get("params", {})
        if needed := [f"{key} = {used[key]}" for key in spec.promised_with if key in used]:
            report.sentence += f" It was checked with {' and '.join(needed)}."
    report.goals = report.goals or _promises_as_goals(report)
    return report


def _refused(checker: Checker, task: Task, objection: str, text: str) -> CheckReport:
    """Return the report for an answer that an exercise rejects without simulating it.

    If the answer's tables are too large, the report marks the memory goal as failed.
    """
    report, max_entries = unchecked(task, "error", objection, text, checker.spec), task.limits.memory
    if max_entries is not None and task.example is not None and declared_entries(checker.spec) > max_entries:
        failure = Failure(Kind.MEMORY, objection, 0.0, 1.0, limit=max_entries)
        goal = next(goal for goal in report.goals if goal.name == goals.MEMORY)
        run = failing_run(Counterexample(checker.protocol, task.example, failure))
        goal.fails(task.limits.objection(checker.spec), run)
    return report


def _note_failure(
    report: CheckReport, checker: Checker, tally: _Tally, found: Counterexample
) -> Generator[CheckProgress]:
    """Shrink a counterexample, and write it into the report together with the promise that it breaks.

    The other goals stay unchecked, because code that does not deliver meets them easily.
    """
    note = ""
    if isinstance(tally.last, exhaustive.Job):  # its counterexample is already minimal
        broken, report.failure = tally.last.promise, failing_run(found)
        report.failure.search = tally.last.family
        if tally.searched[-1].needs_reordering:
            report.failure.advice = _DECLARE_FIFO.format(checker.spec.nodes.wording.declare_promises)
    else:
        progress = tally.progress("shrinking")
        yield progress
        # `tally.last` is the job that failed. It is None for a case at an exercise's limits, which may be too long.
        if tally.last is not None or len(found.case.events) <= LONGEST_TO_SHRINK:
            # Only exercises have goals at this point. They limit the work that is spent on shrinking a message storm.
            is_limited, sent_before = report.goals and found.failure.kind is Kind.STORM, checker.sent
            for smaller in checker.shrinking(found):
                found = smaller
                if is_limited and checker.sent - sent_before > MOST_TO_SHRINK_STORM:
                    note = PARTLY_SHRUNK
                    break
                yield progress
        tested_promise = tally.last.promise if tally.last else Promise.QUIET
        broken, report.failure = _broken(found, tested_promise), failing_run(found)
    report.promises = _promises(checker, tally, broken)
    report.outcome, report.sentence = "failed", checker.explained(found).sentence() + note
    if report.goals:
        sentence = goals.wrong_delivery(found, broken, checker.spec.promised.deliver_s)
        report.goals[0].fails(sentence, report.failure)


def _grade(report: CheckReport, grading: Grading, progress: CheckProgress) -> Generator[CheckProgress]:
    """Write the results of the budget, memory and lease goals into the report of an exercise's answer that delivers.

    The lease tests are run here, and yield `progress` between their steps. In the report's outcome, a failure takes
    precedence over an exceeded budget.
    """
    task, goal = grading.task, {goal.name: goal for goal in report.goals}
    if (cost := grading.cost) is not None and (allowed := task.budget) is not None:
        report.messages, sentence = (
            MessageCount(sent=cost.sent, budget=allowed),
            goals.messages_sent(cost, allowed),
        )
        report.built_in_messages = cost.built_in
        if cost.sent <= allowed:
            goal[goals.BUDGET].passes(sentence)
        else:
            costly = budget.overspent(grading.example, grading.checker.protocol, cost, allowed)
            goal[goals.BUDGET].fails(sentence, failing_run(costly))
            report.outcome = "over budget"
            report.sentence = (
                f"Every promise holds, but the exercise's scenario takes {cost.sent:,} messages, "
                f"and the budget is {allowed:,}."
            ) + COSTLY_ROUTES * task.leases
    if (overfull := grading.overfull) is not None:
        report.outcome, report.sentence, report.failure = "failed", overfull.sentence(), failing_run(overfull)
        goal[goals.MEMORY].fails(goals.memory_exceeded(overfull), report.failure)
    elif task.limits.memory is not None:
        goal[goals.MEMORY].passes()
    # Leases have two tests. The second, which blocks renewals, runs only if everything else has passed.
    if task.leases and (stale_route := (yield from grading.stale_route(progress))):
        report.outcome, report.sentence, report.failure = (
            "failed",
            stale_route.failure.text,
            failing_run(stale_route),
        )
        goal[goals.LEASES].fails(report.sentence.removeprefix("A stale route does not end. "), report.failure)
    elif task.leases and report.outcome == "passed":
        if lease_error := (yield from grading.lasting_routes(progress)):
            report.outcome, report.sentence = "failed", lease_error
            goal[goals.LEASES].fails(lease_error.removeprefix("The routes are not leases. "))
        else:
            goal[goals.LEASES].passes()


def _promises_as_goals(report: CheckReport) -> list[Goal]:
    """Return a goal for each promise that has passed or failed, with the failed promise first."""
    promise_goals = []
    for result in report.promises:
        goal = Goal(name=result.promise, title=f"It delivers when {result.title}.")
        if result.state == "ok":
            goal.passes()
            promise_goals.append(goal)
        elif result.state == "failed" and report.failure is not None:
            goal.fails(f"{report.sentence} {report.failure.advice}".rstrip(), report.failure)
            promise_goals.insert(0, goal)
    return promise_goals


def _run(worker: Worker, runner: Runner) -> Generator[CheckProgress, None, _Tally]:
    """Run the jobs until one of them ends the check, yielding progress, and return the sum of their results."""
    jobs = worker.plan()
    tally = _Tally(jobs)
    with closing(runner(worker, jobs)) as results:
        for job in jobs:
            progress, result = tally.progress("cases" if isinstance(job, CaseJob) else "search"), None
            # The runner yields None while the result of the job is not ready.
            while result is None:
                yield progress
                result = next(results)
            tally.add(job, result)
            if tally.last is not None:
                break
    return tally


def _passes(report: CheckReport, left_out: Sequence[str]) -> str:
    """Return the summary of a check that found no failure. It claims no more than the searches have covered."""
    sentences = [f"{report.title} passes {report.cases:,} of {report.cases:,} cases."] if report.cases else []
    if not report.exhaustive:
        return sentences[0]
    cut_short_sentences = [
        f"The search of {search.title.lower()} found no failure, but it was cut short after {search.states:,} states."
        for search in report.searches
        if search.state != "complete"
    ]
    if complete := [search for search in report.searches if search.state == "complete" and search.cases]:
        bounds = "; ".join(f"{search.title.lower()} ({search.bounds})" for search in complete)
        what = "the rest of the search" if cut_short_sentences else "the exhaustive search"
        sentences.append(f"{report.title} passes {what} within these bounds: {bounds}.")
    sentences += [
        f"The search of {search.title.lower()} had nothing to test."
        for search in report.searches
        if search.state == "complete" and not search.cases
    ]
    return " ".join([*cut_short_sentences, *sentences, *left_out])


def unchecked(
    task: Task, outcome: Outcome, sentence: str, text: str = "", spec: ProtocolSpec | None = None
) -> CheckReport:
    """Return a report in which no promise has been tested. `text` is the source code of the plug-in."""
    return CheckReport(
        outcome=outcome,
        sentence=sentence,
        protocol=spec.name if spec else None,
        title=spec.title if spec else None,
        sha256=sha256(text.encode(errors="replace")).hexdigest() if text else None,
        exercise=task.exercise,
        seed=task.seed,
        cases=task.cases,
        promises=_untested(),
        exhaustive=task.exhaustive,
        assumptions={str(a): why for a, why in spec.promised.assumptions.items()} if spec else {},
        goals=goals.goals_of(task),
    )


def finished[S, R](steps: Generator[S, None, R], on_progress: Callable[[S], None] = lambda step: None) -> R:
    """Run a check or one of its jobs to the end, pass each step to `on_progress`, and return the result."""
    with closing(steps):  # ends the worker processes if `on_progress` is interrupted
        while True:
            try:
                on_progress(next(steps))
            except StopIteration as end:
                result: R = end.value
                return result


def _broken(found: Counterexample, suspect: Promise) -> Promise:
    """Return the promise that a shrunk counterexample breaks.

    This is `suspect`, the promise that the original case tested, if the shrunk case still has that kind of fault.
    Otherwise it is the last promise, in the order of `Promise`, whose fault remains.
    """
    model = Model(found.case)
    needs = model.needs().union(*model.changes.values())
    has_unsubscription = any(event["do"] == "unsubscribe" for event in found.case.events)
    if suspect in needs - {Promise.QUIET} or (suspect is Promise.CHURN and has_unsubscription):
        return suspect
    return next((p for p in reversed(Promise) if p in needs), Promise.QUIET)


def _promises(checker: Checker, tally: _Tally, broken: Promise | None) -> list[PromiseResult]:
    """Return the result of each promise: ok, failed, not promised or not tested, with its numbers of cases."""
    planned = Counter(job.promise for job in tally.cases)
    weaknesses, results = checker.spec.promised.weaknesses, _untested()
    for promise, result in zip(Promise, results, strict=True):
        result.cases, result.deliveries = tally.passed[promise], tally.deliveries[promise]
        if promise is broken:
            result.state = "failed"
        elif promise in checker.promises and not checker.may_miss:
            result.state = "ok" if 0 < planned[promise] == result.cases else "not tested"
            if promise is Promise.CORRUPTION and result.state == "ok" and tally.excused:
                result.reason = EXCUSED
        elif promise in weaknesses:
            result.state, result.reason = "not promised", weaknesses[promise]
            result.reconstructed = promise in checker.spec.promised.reconstructed
    return results


def _untested() -> list[PromiseResult]:
    """Return a result in the state "not tested" for every promise."""
    return [
        PromiseResult(promise=p, title=TITLES[p], state="not tested", cases=0, deliveries=0, reason="")
        for p in Promise
    ]

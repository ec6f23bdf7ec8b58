"""A whole check and its result as a document: for the command line, for the page and for grading."""

from collections.abc import Callable, Generator
from hashlib import sha256
from typing import Any, Literal

from pydantic import BaseModel, Field

from engine import ENGINE_VERSION
from engine.check import budget
from engine.check.counterexample import Counterexample
from engine.check.model import Model
from engine.check.networks import size_of
from engine.check.search import Checker
from engine.check.task import Task
from engine.core.declare import ProtocolSpec
from engine.core.promises import TITLES, Promise
from engine.scenario.share_link import decode

Outcome = Literal["passed", "failed", "over budget", "error", "timeout"]


class CheckProgress(BaseModel):
    """What a check does next."""

    stage: Literal["cases", "budget", "shrinking"]
    done: int = Field(description="the number of cases that have passed")
    total: int


class PromiseResult(BaseModel):
    """One promise. It is ok only if all its cases were run."""

    promise: str
    title: str = Field(description="ends the sentence `It delivers when`")
    state: Literal["ok", "failed", "not promised", "not tested"]
    cases: int = Field(description="the number of cases that passed")
    deliveries: int = Field(description="the deliveries that these cases required")
    reason: str = Field(description="why it is not promised")


class FailingRun(BaseModel):
    """The smallest run that was found to fail."""

    kind: str
    scenario: dict[str, Any]
    from_s: float = Field(description="shortly before it goes wrong")
    until_s: float = Field(description="it has gone wrong by then, or cannot be simulated further")
    link: str = Field(description="the fragment of a share link")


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


Steps = Generator[CheckProgress, None, CheckReport]


def check(name: str, task: Task) -> Steps:
    """Check a registered protocol. Yields before each case, and returns the report. Raises ScenarioError."""
    checker = Checker(name, task.promises, task.params, task.times, trees=task.trees)
    spec = checker.spec
    text = spec.origin.text if spec.origin else ""
    if objection := task.objection(spec):
        return unchecked(task, "error", objection, text, spec)
    found, count, suspect = None, None, Promise.QUIET
    for number in sorted(range(task.cases), key=size_of):
        yield CheckProgress(stage="cases", done=checker.passed.total(), total=task.cases)
        if found := checker.search([number], task.seed):
            suspect = checker.promises[number % len(checker.promises)]
            break
        if checker.stray:
            break
    if found is None and not checker.stray and task.example is not None:
        yield CheckProgress(stage="budget", done=task.cases, total=task.cases)
        if failure := checker.examine(task.example)[0]:
            found = Counterexample(checker.protocol, task.example, failure)
        elif task.budget is not None:
            sent = budget.messages(task.example, checker.protocol, spec.promised.deliver_s)
            count = MessageCount(sent=sent, budget=task.budget)
    if found is None and checker.stray:
        return unchecked(task, "error", checker.stray, text, spec)
    report = unchecked(task, "passed", "", text, spec)
    report.messages = count
    if found is not None:
        progress = CheckProgress(stage="shrinking", done=checker.passed.total(), total=task.cases)
        yield progress
        for smaller in checker.shrinking(found):
            found = smaller
            yield progress
        report.outcome, report.sentence, report.failure = "failed", found.sentence(), _failing_run(found)
    elif count is not None and count.sent > count.budget:
        report.outcome = "over budget"
        report.sentence = (
            f"Every promise holds, but the exercise's scenario takes {count.sent:,} messages, "
            f"and the budget is {count.budget:,}."
        )
    else:
        report.sentence = f"{spec.title} passes {task.cases:,} of {task.cases:,} cases."
    report.promises = _promises(checker, task, _broken(found, suspect) if found else None)
    return report


def unchecked(
    task: Task, outcome: Outcome, sentence: str, text: str = "", spec: ProtocolSpec | None = None
) -> CheckReport:
    """A report in which no promise is tested. `text` is the plug-in's."""
    return CheckReport(
        outcome=outcome,
        sentence=sentence,
        protocol=spec.name if spec else None,
        title=spec.title if spec else None,
        sha256=sha256(text.encode(errors="replace")).hexdigest() if text else None,
        exercise=task.exercise,
        seed=task.seed,
        cases=task.cases,
        promises=[
            PromiseResult(promise=p, title=TITLES[p], state="not tested", cases=0, deliveries=0, reason="")
            for p in Promise
        ],
    )


def finished(steps: Steps, on_progress: Callable[[CheckProgress], None] = lambda step: None) -> CheckReport:
    """Take all steps of a check, and return its report."""
    while True:
        try:
            on_progress(next(steps))
        except StopIteration as end:
            report: CheckReport = end.value
            return report


def _failing_run(found: Counterexample) -> FailingRun:
    link = found.link()
    shared = decode(link)
    until_s = shared.end_s or 0.0
    return FailingRun(
        kind=found.failure.kind,
        scenario=found.document(),
        from_s=max(0.0, until_s - (shared.lead_s or 0.0)),
        until_s=until_s,
        link=link,
    )


def _broken(found: Counterexample, suspect: Promise) -> Promise:
    """The promise that a shrunk case breaks. Shrinking may have removed the fault that the case was about."""
    model = Model(found.case)
    needs = model.needs().union(*model.changes.values())
    ends = any(event["do"] == "unsubscribe" for event in found.case.events)
    if suspect in needs - {Promise.QUIET} or (suspect is Promise.CHURN and ends):
        return suspect
    return next((p for p in reversed(Promise) if p in needs), Promise.QUIET)


def _promises(checker: Checker, task: Task, broken: Promise | None) -> list[PromiseResult]:
    asked, weaknesses = checker.promises, checker.spec.promised.weaknesses
    results = unchecked(task, "passed", "").promises
    for promise, result in zip(Promise, results, strict=True):
        result.cases, result.deliveries = checker.passed[promise], checker.deliveries[promise]
        if promise is broken:
            result.state = "failed"
        elif promise in asked:
            planned = len(range(asked.index(promise), task.cases, len(asked)))
            result.state = "ok" if 0 < planned == result.cases else "not tested"
        elif promise in weaknesses:
            result.state, result.reason = "not promised", weaknesses[promise]
    return results

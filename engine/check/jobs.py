"""Splits a check into independent jobs. Each job gives the same result in every process and in every order."""

from collections.abc import Callable, Generator, Sequence
from dataclasses import dataclass
from typing import TypeAlias

from engine.check import exhaustive
from engine.check.counterexample import Counterexample
from engine.check.networks import size_of
from engine.check.search import Checker
from engine.check.task import Task
from engine.core.promises import Promise


@dataclass(frozen=True)
class CaseJob:
    """The job of simulating one random case and the targeted cases that accompany it. `promise` is what the case tests."""

    number: int
    promise: Promise


@dataclass(frozen=True)
class CaseResult:
    """The counterexample of a `CaseJob`, if any, and its counts. The `Checker` attributes of these names explain them."""

    found: Counterexample | None
    deliveries: int
    short_cases: int
    stray: str
    excused: bool = False


Job: TypeAlias = CaseJob | exhaustive.Job
Result: TypeAlias = CaseResult | exhaustive.Result


class Worker:
    """Runs the jobs of one check of a registered protocol. Raises ScenarioError."""

    def __init__(self, name: str, task: Task) -> None:
        self.name, self.task = name, task
        self.checker = Checker(name, task.promises, task.params, task.times, trees=task.trees)

    def plan(self) -> list[Job]:
        """Return all jobs of the check, in the order that decides which failure is reported. Raises ScenarioError."""
        task, promises = self.task, self.checker.promises
        cases = [CaseJob(k, promises[k % len(promises)]) for k in sorted(range(task.cases), key=size_of)]
        searches = exhaustive.jobs(self.name, task, nodes=task.nodes, short=not task.exhaustive)
        # A full search comes first, because its counterexamples are the shortest.
        return [*searches, *cases] if task.exhaustive else [*cases, *searches]

    def run(self, job: Job) -> Generator[None, None, Result]:
        """Run a job, yielding between short steps, and return its result. Raises ScenarioError."""
        if not isinstance(job, CaseJob):
            return (yield from exhaustive.run(job))
        checker = self.checker
        # Reset the checker's counters, so that the result covers only this job.
        checker.stray, checker.short_cases, checker.excused = "", 0, False
        checker.deliveries.clear()
        found = checker.search([job.number], self.task.seed)
        return CaseResult(
            found, checker.deliveries.total(), checker.short_cases, checker.stray, checker.excused
        )


Results: TypeAlias = Generator[Result | None]
"""The results in the order of the jobs. None is a pause in which the next result is not ready yet."""
Runner: TypeAlias = Callable[[Worker, Sequence[Job]], Results]


def in_this_process(worker: Worker, jobs: Sequence[Job]) -> Results:
    """Run the jobs one after another, yielding None between the steps of a job and then its result.

    This runner needs neither threads nor processes, so it works in a browser.
    """
    for job in jobs:
        yield (yield from worker.run(job))

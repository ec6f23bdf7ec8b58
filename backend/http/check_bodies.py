"""Defines the request and response bodies of the routes that check edited code."""

from typing import Any

from pydantic import BaseModel, Field

from backend.http.bodies import Asked, NewSession
from backend.lessons.exercise_task import ExerciseTask
from backend.workbench.answers import Mistake
from engine.check.report import CheckProgress, CheckReport
from engine.check.task import Task
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.wording import one_of


class CheckAsked(Asked):
    """What the loaded code is checked for, as with `ringcast check`."""

    promises: list[str] = Field([], description="default: the promises that the protocol makes")
    params: dict[str, Any] = Field({}, description="parameters of the protocol that replace its defaults")
    cases: int | None = Field(None, ge=1, le=10_000, description="default: 100, or none with `exhaustive`")
    seed: int = Field(Task.seed, ge=0, lt=1 << 32)
    exercise: ExerciseTask | None = Field(None, description="an exercise, which replaces the fields above")
    exhaustive: bool = Field(False, description="whether to search all schedules and all small networks")
    nodes: int | None = Field(None, description="the largest networks of the exhaustive search")

    def task(self) -> Task:
        """Return the checker's task. Raises ScenarioError for an unknown promise, or `nodes` without `exhaustive`."""
        if self.exercise is not None:
            return self.exercise.task().with_options(exhaustive=self.exhaustive, nodes=self.nodes)
        if unknown := [name for name in self.promises if name not in list(Promise)]:
            raise ScenarioError("promises", unknown[0], one_of(unknown[0], list(Promise)), "no such promise")
        task = Task(tuple(map(Promise, self.promises)), params=self.params)
        return task.with_options(self.cases, self.seed, exhaustive=self.exhaustive, nodes=self.nodes)


class CheckState(BaseModel):
    """The progress of a check. The check has finished when it has a report."""

    progress: CheckProgress
    report: CheckReport | None
    open: NewSession | None = Field(description="the smallest failing run, paused just before it goes wrong")
    mistake: Mistake | None = Field(description="what a rule raises in that run")

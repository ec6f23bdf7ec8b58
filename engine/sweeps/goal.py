"""Defines the goal of a sweep: one metric to optimise, bounds on other metrics, and the axes to choose among."""

from collections.abc import Mapping
from contextlib import suppress
from math import ceil
from typing import Annotated, Any

from pydantic import Field, model_validator

from engine.core.errors import ScenarioError
from engine.documents.field_types import Number, Part, Text, if_set, invalid
from engine.documents.json_reader import plain_tree
from engine.documents.validation import load_part

LONGEST_NAME = 100
GOAL_SEEDS = 30
"""The default number of seeds of a sweep with a goal, unless a bound needs more. With fewer, a verdict is provisional.

No interval can tell of bad runs that are not in the sample. If one run in eight is bad, 26 % of all samples of ten runs
have no bad run, but only 2 % of the samples of 30 runs.
"""
ONE_SIDED_Z = 1.6448536269514722
"""The 95 % quantile of the normal distribution, for the limits of a share."""
MetricName = Annotated[str, Text(LONGEST_NAME, 1)]
Limit = Annotated[float, Number(-1e15, 1e15)]


class GoalBound(Part):
    """A limit on a metric. It applies to the mean, or with `share` to that share of the runs."""

    metric: MetricName
    at_most: Limit | None = if_set("the highest value that is acceptable")
    at_least: Limit | None = if_set("the lowest value that is acceptable")
    share: Annotated[float, Number(0, 1, open_low=True)] | None = if_set(
        "the share of the runs that must keep the limit; 0.9 needs 25 seeds"
    )

    @model_validator(mode="after")
    def _check(self) -> GoalBound:
        if (self.at_most is None) == (self.at_least is None):
            raise invalid("no limit or two limits", "either `at_most` or `at_least`")
        return self

    @property
    def limit(self) -> float:
        return self.at_most if self.at_most is not None else self.at_least or 0.0

    @property
    def seeds(self) -> int | None:
        """The fewest seeds that can show the share. None without a share, and for a share of 1, which no seeds can show."""
        # If all of n runs keep a limit, Wilson's lower limit of their share is n / (n + z²).
        return ceil(ONE_SIDED_Z**2 * self.share / (1 - self.share)) if self.share and self.share < 1 else None

    def admits(self, value: float) -> bool:
        """Return whether a value keeps the limit."""
        return value <= self.limit if self.at_most is not None else value >= self.limit


class SweepGoal(Part):
    """What makes a choice the best. Each combination of the axes that `choose` does not name gets a verdict."""

    minimise: MetricName | None = if_set("the metric whose mean should be lowest")
    maximise: MetricName | None = if_set("the metric whose mean should be highest")
    bounds: tuple[GoalBound, ...] = Field(default=(), max_length=10, description="what a winner must meet")
    choose: tuple[Annotated[str, Text(200, 1, printable=True)], ...] = Field(
        min_length=1, max_length=20, description="the axes whose values are the choices, by their first paths"
    )

    @model_validator(mode="after")
    def _check(self) -> SweepGoal:
        if (self.minimise is None) == (self.maximise is None):
            raise invalid("no metric or two metrics", "either `minimise` or `maximise`")
        return self

    @property
    def metric(self) -> str:
        """The metric to optimise."""
        return self.minimise or self.maximise or ""

    @property
    def metrics(self) -> dict[str, str]:
        """All metrics of the goal, by their paths in a sweep document."""
        bounded = {f"goal.bounds[{k}].metric": bound.metric for k, bound in enumerate(self.bounds)}
        return {"goal.minimise" if self.minimise else "goal.maximise": self.metric, **bounded}

    @property
    def plain(self) -> dict[str, Any]:
        """The goal as JSON data."""
        return self.model_dump(mode="json")


def with_goal(canonical: dict[str, Any], goal: SweepGoal | None) -> dict[str, Any]:
    """Return a canonical sweep document with the goal. Its seeds are then written, because a goal changes their default."""
    if goal is None:
        return canonical
    return canonical | {"repetitions": canonical.get("repetitions", 1), "goal": goal.plain}


def with_goal_seeds(document: dict[str, Any]) -> dict[str, Any]:
    """Return a sweep document that a user has written, with the default seeds of a goal if it has a goal."""
    if document.get("goal") is None:
        return document
    needed: list[int] = []
    with suppress(ScenarioError):  # loading the document reports the error
        needed = [x.seeds for x in load_part(SweepGoal, document["goal"], "goal").bounds if x.seeds]
    return {"repetitions": max([GOAL_SEEDS, *needed])} | document


def load_goal(data: bytes | str | Mapping[str, Any]) -> SweepGoal:
    """Load a goal that is given apart from a sweep document. Raises: ScenarioError"""
    goal: SweepGoal = load_part(SweepGoal, plain_tree(data, "goal"), "goal")
    return goal

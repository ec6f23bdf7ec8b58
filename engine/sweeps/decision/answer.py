"""Defines the answer to a goal. It has all verdicts and their words, so that whatever shows it computes nothing."""

from typing import Literal, TypeAlias

from pydantic import BaseModel, Field

from engine.sweeps.goal import SweepGoal

Verdict: TypeAlias = Literal["winner", "tie", "nobody", "open"]
BoundState: TypeAlias = Literal["met", "missed", "unclear"]


class DecisionAxis(BaseModel):
    """An axis whose values are not choices, and so span the cells."""

    path: str = Field(description="the first path of the axis")
    title: str
    unit: str
    names: list[str] = Field(description="the name of each value, without the title and the unit")


class DecisionChoice(BaseModel):
    """One combination of the values of the axes to choose among."""

    label: str = Field(description="distinct among the choices")
    name: str = Field(description="the protocol's title if protocols are compared, and otherwise the label")
    protocol: str | None = Field(description="the protocol's name; null: it depends on the cell")


class DecisionEstimate(BaseModel):
    """A mean or a share of the runs, with its confidence interval. Null: there are too few values."""

    value: float | None
    low: float | None
    high: float | None


class DecisionBound(DecisionEstimate):
    """How a choice stands to a bound. For a bound with `share`, the numbers are shares of the runs."""

    state: BoundState


class DecisionResult(BaseModel):
    """The results of one choice in one cell."""

    choice: int = Field(description="an index into `choices`")
    point: int
    run: int = Field(description="a typical run to open; the runs of one cell have the same seed")
    mean: DecisionEstimate = Field(description="of the metric to optimise")
    bounds: list[DecisionBound] = Field(description="in the order of the goal's bounds")
    state: BoundState = Field(description="of all bounds together; missed also if there is an obstacle")
    obstacle: str | None = Field(description="a sentence that says why it cannot win, apart from the bounds")
    is_starred: bool = Field(description="it cannot win, and reaches clearly less than another choice")
    is_variant: bool = Field(description="an earlier result of the cell has the same `name`")


class DecisionEdge(BaseModel):
    """The best choice has the lowest or highest value of an ordered axis, so a value beyond it may be better."""

    path: str
    end: Literal["lowest", "highest"]
    note: str


class DecisionCell(BaseModel):
    """The verdict for one combination of the values of `axes`."""

    at: list[int] = Field(description="the index of its value on each of `axes`")
    label: str = Field(description="names these values; empty if there are no such axes")
    verdict: Verdict
    contenders: list[int] = Field(
        description="indices into `choices`, one for each `name`: the winner, those that tie, or those that may "
        "still win, the best mean first; empty for nobody"
    )
    margin: float | None = Field(
        description="the winner's mean ÷ the runner-up's mean − 1; null: no winner, no rival, or a mean of 0"
    )
    runner_up: int | None = Field(description="the winner's best rival; null: no winner, or it is alone")
    reason: str = Field(description="one sentence, without a full stop")
    notes: list[str] = Field(description="sentences that qualify the verdict, apart from `edges`")
    edges: list[DecisionEdge]
    tolerance: str = Field(description='how close the choices of a tie are, as in "within 5 %"')
    needs_seeds: bool = Field(description="the cell is open, and more seeds may decide it")
    results: list[DecisionResult] = Field(description="of all choices: the contenders, then the best first")


class Decision(BaseModel):
    """The answer to a goal, from the runs that have finished."""

    goal: SweepGoal
    headline: str = Field(description="one sentence about all cells, without a full stop")
    notes: list[str] = Field(
        description="sentences about all cells, such as the radio and the faults covered"
    )
    provisional: str | None = Field(
        description="a sentence if the sweep has fewer seeds than a goal needs; it is also the first of `notes`"
    )
    warnings: list[str] = Field(description="those of `notes` that say why the set-up may mislead")
    is_final: bool = Field(description="all runs have finished; a cell that lacks runs is open")
    axes: list[DecisionAxis]
    choices: list[DecisionChoice]
    cells: list[DecisionCell] = Field(description="the last of `axes` changes fastest")

    @property
    def standalone_headline(self) -> str:
        """The headline for readers who may not see the notes."""
        return self.headline + " (provisional)" * (self.provisional is not None)

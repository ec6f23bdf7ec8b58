"""Defines the jobs of an exhaustive search and their results, as plain data that can be pickled."""

from dataclasses import dataclass
from typing import Any, Literal, NamedTuple

from engine.check.counterexample import Counterexample
from engine.check.task import Task
from engine.core.promises import Promise


@dataclass(frozen=True)
class Scope:
    """The description of one search for the report. `Coverage` explains the fields."""

    title: str
    bounds: str
    covered: str
    fixed: str


@dataclass(frozen=True)
class Job:
    """A part of a search that is independent of all other parts.

    family: the name of the search that the job belongs to.
    nodes: the size of its largest network.
    promise: the promise that a counterexample of this job breaks.
    plan: what the family needs to know to run the job.
    scope: what all jobs of the family cover together.
    """

    protocol: str
    task: Task
    family: str
    nodes: int
    promise: Promise
    plan: Any
    scope: Scope


class Part(NamedTuple):
    """The fields of a `Job` that differ between the jobs of one search."""

    nodes: int
    promise: Promise
    plan: Any


@dataclass
class Result:
    """What a job covered, and what it found.

    cases: the situations in which the outcome was compared with the promise.
    states: the distinct states that were visited.
    cut_short: whether the job reached its limit of states before it had visited all of them.
    found: a failure that the ordinary engine and the ordinary model have confirmed.
    needs_reordering: whether a message overtakes another on the same link in that counterexample.
    unconfirmed: a sentence about a failure that the search saw but that its replay did not show.
    """

    cases: int = 0
    states: int = 0
    cut_short: bool = False
    found: Counterexample | None = None
    needs_reordering: bool = False
    unconfirmed: str = ""


@dataclass(frozen=True)
class Coverage:
    """The sum of the results of one family. Only the state `complete` means that all within the bounds was tried.

    bounds: a few words for a table, such as "2 to 6 nodes".
    covered: sentences about what was varied.
    fixed: sentences about what was held fixed.
    note: a sentence that explains any state other than `complete`, or a search without cases.
    """

    family: str
    title: str
    state: Literal["complete", "cut short", "failed", "unconfirmed", "not finished"]
    nodes: int
    bounds: str
    cases: int
    states: int
    covered: str
    fixed: str
    note: str = ""

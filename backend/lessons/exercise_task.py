"""Defines an exercise as the web UI receives it, and its task for the checker. Nothing here runs the exercise's code."""

from dataclasses import replace
from typing import Any

from pydantic import BaseModel, Field

from backend.lessons.limits import LONGEST_EXAMPLE_S
from engine.check.case import Case, Event, InvalidCase
from engine.check.counterexample import CLAUSES
from engine.check.model import Model
from engine.check.stated_limits import Limits
from engine.check.targeted import MOST
from engine.check.task import Task
from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.core.promises import CHECKED_NODES, Assumption, Promise, Promises
from engine.radios.ideal import IdealRadio
from engine.run.setup.settled import settled
from engine.scenario.scenario import Scenario, load_scenario
from engine.scenario.workload import expand

MOST_CASES = 1_000
LONGEST_S = 600.0
LONGEST_HOP_S = 2.0
_RADIO = IdealRadio()
_IN_ORDER = {Assumption.FIFO: "The links of an exercise deliver messages in order."}
_FIELDS = {"t", "do", "node", "link", "channel", "layer", "share", "oneway", "id", "x", "y", "links"}


class ExerciseTask(BaseModel):
    """What the checker asks of a student's protocol. The student's file can change none of it."""

    name: str
    promises: list[Promise] = Field(min_length=1)
    settle_s: float = Field(ge=0, le=LONGEST_S)
    deliver_s: float = Field(default=1.0, gt=0, le=LONGEST_S)
    cases: int = Field(default=24, ge=1, le=MOST_CASES)
    trees: bool = Field(default=False, description="whether the networks of the cases have no cycle")
    params: dict[str, Any] = Field(default_factory=dict)
    budget: int = Field(ge=1, description="the most messages that the scenario may take")
    leases: bool = Field(default=False, description="whether routes must end when they are not renewed")
    line: int | None = Field(
        default=None, ge=2, le=CHECKED_NODES, description="the nodes of the longest line and the largest star"
    )
    hop_s: float | None = Field(
        default=None, gt=0, le=LONGEST_HOP_S, description="the delay of the slowest links"
    )
    memory: int | None = Field(default=None, ge=1, le=MOST, description="the most entries of a node's tables")
    long_routes: bool = Field(default=False, description="whether the cases include networks of 17 nodes")
    scenario: dict[str, Any] = Field(description="it shows the problem; its protocol is one to compare with")

    def task(self) -> Task:
        """Convert this model into the checker's `Task`. Raises ScenarioError if the scenario would test nothing."""
        example = _as_case(load_scenario(self.scenario))
        self._check(example)
        if example.delay_s is not None:
            # `deliver_s` suits the fast links of the random cases. A route around a virtual ring has up to 2n hops.
            slower_s = 2 * len(example.nodes) * max(0.0, example.delay_s - _RADIO.delay_s)
            example = replace(example, deliver_s=self.deliver_s + round(slower_s, 1))
        return Task(
            promises=tuple(self.promises),
            cases=self.cases,
            params=self.params,
            times=Promises(settle_s=self.settle_s, deliver_s=self.deliver_s, assumptions=_IN_ORDER),
            trees=self.trees,
            example=example,
            budget=self.budget,
            exercise=self.name,
            leases=self.leases,
            limits=Limits(self.line, self.hop_s, self.memory, self.long_routes),
        )

    def ignored(self) -> str:
        """A sentence about the settings of the scenario's radio that the check leaves out; empty if there are none."""
        radio = load_scenario(self.scenario).radio
        loses, reorders = radio.loss > 0, radio.constant_delay_s is None
        if not (loses or reorders):
            return ""
        does = " and ".join(["loses"] * loses + ["reorders"] * reorders)
        return (
            f"The scenario's radio {does} messages, but the check simulates the scenario with every message "
            "arriving, and in order. A correct answer may therefore show errors when you run the scenario."
        )

    def _check(self, example: Case) -> None:
        """Raise ScenarioError unless the promises cover every delivery of the scenario. Otherwise a protocol that sends
        nothing could stay within the message budget.
        """
        try:
            model = Model(example)
        except InvalidCase as error:
            raise _unusable(str(error), "a connected network, and commands that the checker knows") from None
        if not any(publication.subscriptions for publication in model.publications):
            raise _unusable("no publication has a subscriber", "a subscription, and later a publication")
        for publication in model.publications:
            if missing_promises := sorted(publication.needs - {Promise.QUIET, *self.promises}):
                raise _unusable(
                    f"it needs the promise {missing_promises[0]}", "this promise in the line `Promises:`"
                )
            # The promises apply only if the network has had time to settle, and does not change during the delivery.
            change_s = max(t for t in model.changes if t <= publication.t + self.deliver_s)
            if publication.t < change_s + self.settle_s:
                problem = f"{publication.node} publishes at {publication.t:g} s, too close to the change at {change_s:g} s"
                raise _unusable(problem, f"{self.settle_s:g} s to settle before each publication")


class ExerciseTitle(BaseModel):
    """An exercise to choose."""

    name: str
    title: str
    summary: str
    rules: str = Field(description="changes with the task, so that results under other rules do not count")


class Exercise(ExerciseTitle):
    """An exercise without its solution."""

    text: list[str] = Field(description="paragraphs; **bold** and `code` as in Markdown")
    hints: list[list[str]] = Field(description="the paragraphs of each hint")
    start: str = Field(description="the code that the student begins with")
    from_s: float = Field(description="shortly before the scenario's first publication")
    task: ExerciseTask


def _as_case(scenario: Scenario) -> Case:
    """Convert the scenario of an exercise into a case for the checker. Raises ScenarioError if it is unsuitable."""
    radio = scenario.radio
    if scenario.clients or not isinstance(radio, IdealRadio) or scenario.mobility.kind != "static":
        raise _unusable("it has clients, a realistic radio or mobile nodes", "a scenario without these")
    scenario, network = settled(scenario)
    if network.n > CHECKED_NODES:
        raise _unusable(f"it has {network.n:,} nodes", f"at most {CHECKED_NODES}")
    commands: list[Command] = [*scenario.events]
    if scenario.workload is not None:
        commands += expand(scenario.workload, network, scenario.seed, scenario.duration_s)
    events: list[Event] = []
    for command in sorted(commands, key=lambda command: command.t):
        event = command.model_dump(mode="json", by_alias=True, exclude_defaults=True, exclude={"data"})
        # The checker knows only the commands in `CLAUSES`, with the fields in `_FIELDS`, and applied to all layers.
        if event["do"] not in CLAUSES or event.keys() - _FIELDS or event.get("layer", "*") != "*":
            allowed = f'{", ".join(CLAUSES)}; each with one node or link, a channel, and the layer "*"'
            raise _unusable(f"the checker cannot follow {event['do']} at {command.t:g} s", allowed)
        if command.t > LONGEST_EXAMPLE_S:
            raise _unusable(
                f"it has a command at {command.t:g} s", f"commands up to {LONGEST_EXAMPLE_S:,g} s"
            )
        events.append({"t": command.t, **event})
    ids = tuple(network.ids)
    links = tuple((ids[a], ids[b]) for a in range(network.n) for b in network.neighbours(a) if a < b)
    delay_s = None if radio.delay_s == _RADIO.delay_s else radio.delay_s
    return Case(scenario.seed, ids, links, events=tuple(events), guarded=True, delay_s=delay_s)


def _unusable(problem: str, allowed: str) -> ScenarioError:
    """Return the error for a scenario that the checker cannot use in an exercise."""
    return ScenarioError("scenario", "", allowed, problem)

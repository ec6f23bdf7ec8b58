"""The branches of a session: the ways that its run has gone.

Theory of operation. A run follows from its document, so a document and a time say exactly where it is: a `Branch`. The
session plays one of them, the current branch. Undo, redo, "continue from here" and switching all do the same: they leave
the current branch for another one. What is left is kept, unless it is a moment of another branch's past, from where it can
be had again. So nothing that was played is ever lost, until somebody deletes it.

Commands are given in the order of time, and branches share the events of their common beginning. So two documents have the
same events up to `n` if they share the one before.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import count

from backend.live.history import Curves
from backend.live.messages import Line
from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.scenario.scenario import Scenario

MAX_BRANCHES = 40
MAX_UNDO = 100
"""How often undo can leave a branch for the one before, and how many branches redo can lead to."""


def common_events(a: Sequence[Command], b: Sequence[Command]) -> int:
    """How many events two documents of a session begin with."""
    low, high = 0, min(len(a), len(b))
    while low < high:
        middle = (low + high + 1) // 2
        low, high = (middle, high) if a[middle - 1] is b[middle - 1] else (low, middle - 1)
    return low


@dataclass(eq=False)
class Branch:
    """A document, and how far it was played.

    `own`: how many events it had when it began; undo takes back those after them, and then returns to the branch `before`.
    `reached`, `expected`: how many subscribers the latest finished publication had reached, and how many it should.
    """

    scenario: Scenario
    t: float
    own: int
    before: Branch | None = None
    curves: Curves = field(default_factory=Curves)
    log: list[Line] = field(default_factory=list)
    name: str = ""
    id: int = 0
    reached: int = 0
    expected: int = 0

    def common(self, other: Branch) -> int:
        """How many events both documents begin with."""
        return common_events(self.scenario.events, other.scenario.events)

    def passes(self, other: Branch) -> bool:
        """Whether the end of the other branch is a moment of this one."""
        events, given = self.scenario.events, len(other.scenario.events)
        if self.common(other) < given:
            return False
        return other.t <= (self.t if given == len(events) else events[given].t)

    def leaves_at(self, other: Branch) -> float:
        """When this branch goes another way than the other one, or ends."""
        given = self.common(other)
        following = [branch.scenario.events[given:] for branch in (self, other)]
        return min([self.t, other.t, *(events[0].t for events in following if events)])

    def without_latest(self) -> Branch:
        """The branch before its latest command; or the one that it was left for. Raises ScenarioError."""
        events = self.scenario.events
        if len(events) <= self.own:
            if self.before is None:
                allowed = "a command given in this session and not undone yet"
                raise ScenarioError("undo", None, allowed, "there is nothing to undo")
            return self.before
        t = events[-1].t
        scenario = self.scenario.model_copy(update={"events": events[:-1]})
        return replace(
            self, scenario=scenario, t=t, curves=self.curves.until(t), log=self.log[:], name="", id=0
        )


class Branches:
    """The current branch, the others, and those that redo leads to, the next one last."""

    def __init__(self, current: Branch) -> None:
        self.ids = count(1)
        self.others: list[Branch] = []
        self.undone: list[Branch] = []
        self.current = current
        current.id = next(self.ids)

    def undoable(self, scenario: Scenario) -> int:
        """How often undo is possible at least, if this is the current document by now."""
        return len(scenario.events) - self.current.own + (self.current.before is not None)

    # --- going on with another branch; the current one must say how far it was played

    def undo(self, to: Branch) -> None:
        """Go on with the branch that `without_latest` gave."""
        self.undone = [*self.undone[1 - MAX_UNDO :], self.current]
        self._leave_for(to)

    def redoable(self) -> Branch:
        """The branch that redo leads to. Raises ScenarioError."""
        if not self.undone:
            allowed = "after an undo, as long as no command was given"
            raise ScenarioError("redo", None, allowed, "there is nothing to redo")
        return self.undone[-1]

    def redo(self) -> None:
        """Go on with the branch that was undone last."""
        self._leave_for(self.undone.pop())

    def fork(self, scenario: Scenario, t: float) -> None:
        """Go on from a moment of the past, with the document as it was then."""
        here = self.current
        self.switch(Branch(scenario, t, len(scenario.events), here, here.curves.until(t), here.log[:]))
        for _ in range(MAX_UNDO):
            if here.before is None:
                return
            here = here.before
        here.before = None

    def switch(self, to: Branch) -> None:
        """Go on with another branch."""
        self.undone.clear()
        self._leave_for(to)

    def _leave_for(self, to: Branch) -> None:
        here, self.current = self.current, to
        to.id = to.id or next(self.ids)
        others = [branch for branch in self.others if branch is not to]
        if here.name or not any(branch.passes(here) for branch in (to, *others)):
            others = [branch for branch in others if branch.name or not here.passes(branch)]
            others.append(here)
        self.others = others
        if len(others) > MAX_BRANCHES:
            self._forget(next((branch for branch in others if not branch.name), others[0]))

    # --- by their ids

    def find(self, id: int) -> Branch:
        """The branch of this id. Raises ScenarioError."""
        branches = self.current, *self.others
        found = next((branch for branch in branches if branch.id == id), None)
        if found is None:
            allowed = ", ".join(str(branch.id) for branch in branches)
            raise ScenarioError("branch", id, allowed, "there is no such branch")
        return found

    def delete(self, branch: Branch) -> None:
        """Forget a branch for good. Raises ScenarioError for the current one."""
        if branch is self.current:
            raise ScenarioError("branch", branch.id, "another branch", "the run is currently on this branch")
        self.undone = [other for other in self.undone if other is not branch]
        self._forget(branch)

    def _forget(self, branch: Branch) -> None:
        self.others.remove(branch)
        for other in (self.current, *self.others, *self.undone):
            if other.before is branch:
                other.before, other.own = branch.before, branch.own

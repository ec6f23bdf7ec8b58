"""Keeps the branches of a session: the alternative histories of its run that undo, redo and forking create.

Theory of operation. A run is determined by its scenario, so a scenario and a time identify its state exactly: that is a
`Branch`. The session simulates the current branch. Undo, redo, "continue from here" and switching all do the same: they
leave the current branch for another branch. The branch that was left is kept, unless it ends at a moment of another
branch's past, from which it can be recreated. So nothing that was simulated is lost until somebody deletes it.
A change that would exceed the limits below is refused, so that the owner chooses what to delete.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import compress, count
from operator import is_not

from backend.live.timeline.history import Curves
from backend.live.wire.log_lines import Line
from engine.commands.command import Command
from engine.core.errors import ScenarioError
from engine.scenario.scenario import Settled

MAX_BRANCHES = 40
"""The most branches besides the current branch."""
MAX_UNSHARED = 50_000
"""The most commands, summed over all branches, that the current branch does not share. Each save writes them all."""
MAX_UNDO = 100
"""How often undo can leave a branch for the one before, and how many branches redo can lead to."""


def common_events(a: Sequence[Command], b: Sequence[Command]) -> int:
    """Return the length of the common prefix of two event lists."""
    # Branches share most event objects, which need no comparison. Unlike `==`, JSON tells 1 from 1.0 and from true.
    for k in compress(count(), map(is_not, a, b)):
        if a[k].model_dump_json() != b[k].model_dump_json():
            return k
    return min(len(a), len(b))


@dataclass(eq=False)
class Branch:
    """A scenario, and the time `t` up to which it was simulated.

    `own`: the number of events when the branch began. Undo removes later events, then returns to the branch `before`.
    `reached`, `expected`: how many subscribers the latest finished publication reached, and how many it should have.
    """

    scenario: Settled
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
        """Return the number of leading events that the scenarios of both branches share."""
        return common_events(self.scenario.events, other.scenario.events)

    def passes(self, other: Branch) -> bool:
        """Return whether the other branch is a prefix of this branch, so that replaying this branch can recreate it.

        That holds if this branch has all the other's commands, and continues to the other's end time without a new one.
        """
        events, other_count = self.scenario.events, len(other.scenario.events)
        if self.common(other) < other_count:
            return False
        return other.t <= (self.t if other_count == len(events) else events[other_count].t)

    def leaves_at(self, other: Branch) -> float:
        """Return the time of the first command that the two branches do not share, or the end of either if earlier."""
        shared_count = self.common(other)
        unshared_events = [branch.scenario.events[shared_count:] for branch in (self, other)]
        return min([self.t, other.t, *(events[0].t for events in unshared_events if events)])

    def without_latest(self) -> Branch:
        """Return the branch that undo leads to: this branch without its latest command, or else the branch it forked from.

        Raises ScenarioError if there is nothing to undo.
        """
        events = self.scenario.events
        # `own` is the number of events with which this branch began, so no command was given on the branch itself.
        if len(events) <= self.own:
            if self.before is None:
                allowed = "a command given in this session and not undone yet"
                raise ScenarioError("undo", None, allowed, "there is nothing to undo")
            return self.before
        t = events[-1].t
        scenario = self.scenario.model_copy(update={"events": events[:-1]})
        # The copy ends at the time of the removed command. It gets an id when it becomes the current branch.
        return replace(
            self, scenario=scenario, t=t, curves=self.curves.until(t), log=self.log[:], name="", id=0
        )


def with_ancestors(branches: Iterable[Branch]) -> Iterator[Branch]:
    """Yield each of these branches, followed by the branches that undo leads to from it, without repetitions."""
    seen: set[Branch] = set()
    for start in branches:
        branch: Branch | None = start
        while branch is not None and branch not in seen:
            seen.add(branch)
            yield branch
            branch = branch.before


class Branches:
    """A session's `current` branch, its `others`, and the stack `undone` of the branches that redo leads to."""

    def __init__(self, current: Branch) -> None:
        self.ids = count(1)
        self.others: list[Branch] = []
        self.undone: list[Branch] = []
        self.current = current
        current.id = next(self.ids)

    def undoable(self, scenario: Settled) -> int:
        """Return a lower bound on the number of possible undos, given the current branch's up-to-date scenario.

        Each command given on this branch counts once, and so does the return to the branch that it forked from.
        """
        return len(scenario.events) - self.current.own + (self.current.before is not None)

    # --- changing to another branch; the caller must first update the time `t` of the current branch

    def undo(self, to: Branch) -> None:
        """Change to the branch that `Branch.without_latest` returned, and remember the current branch for redo."""
        undone = [*self.undone[1 - MAX_UNDO :], self.current]
        self._leave_for(to)
        self.undone = undone

    def redoable(self) -> Branch:
        """Return the branch that redo leads to. Raises ScenarioError if there is nothing to redo."""
        if not self.undone:
            allowed = "after an undo, as long as no command was given"
            raise ScenarioError("redo", None, allowed, "there is nothing to redo")
        return self.undone[-1]

    def redo(self) -> None:
        """Change to the branch that was undone last."""
        self._leave_for(self.redoable())
        self.undone.pop()

    def fork(self, scenario: Settled, t: float, *, by_command: bool = False) -> None:
        """Start a new branch at the past time t, with the scenario as it was then. Limit the undo chain to MAX_UNDO.

        `by_command`: the branch's first command has caused the fork, so one undo takes back both.
        """
        ancestor, own = self.current, len(scenario.events) + by_command
        self.switch(Branch(scenario, t, own, ancestor, ancestor.curves.until(t), ancestor.log[:]))
        # Follow the links to earlier branches for MAX_UNDO steps, and cut the chain there.
        for _ in range(MAX_UNDO):
            if ancestor.before is None:
                return
            ancestor = ancestor.before
        ancestor.before = None

    def switch(self, to: Branch) -> None:
        """Change to another branch, and clear the redo stack."""
        self._leave_for(to)
        self.undone.clear()

    def _leave_for(self, to: Branch) -> None:
        """Make `to` the current branch. Raises ScenarioError like `others_beside`, and then changes nothing."""
        self.others, self.current = self.others_beside(to), to
        # The id 0 means that the branch has not been given an id yet.
        to.id = to.id or next(self.ids)

    def others_beside(self, to: Branch) -> list[Branch]:
        """Return the other branches after a change to `to`. Raises ScenarioError if the session cannot keep them all.

        The current branch joins them, unless it is unnamed and another branch contains it.
        """
        previous = self.current
        others = [branch for branch in self.others if branch is not to]
        # `a.passes(b)` means that b is a prefix of a, so that b can be recreated from a and need not be kept.
        if previous is not to and (previous.name or not any(b.passes(previous) for b in (to, *others))):
            others = [branch for branch in others if branch.name or not previous.passes(branch)]
            others.append(previous)
        remedy = "delete a branch in the timeline, and try again"
        if len(others) > MAX_BRANCHES:
            allowed = f"at most {MAX_BRANCHES} other branches; {remedy}"
            raise ScenarioError("branches", len(others), allowed, "no room for another branch")
        # The redo stack does not count: a fork or a switch clears it, and it has few commands of its own.
        kept = with_ancestors([to, *others])
        if (unshared := sum(len(b.scenario.events) - b.common(to) for b in kept)) > MAX_UNSHARED:
            allowed = f"at most {MAX_UNSHARED:,} commands on other branches; {remedy}"
            raise ScenarioError("branches", unshared, allowed, "no room for the commands of all branches")
        return others

    # --- by their ids

    def find(self, id: int) -> Branch:
        """Return the branch with this id. Raises ScenarioError if there is none."""
        branches = self.current, *self.others
        found = next((branch for branch in branches if branch.id == id), None)
        if found is None:
            allowed = ", ".join(str(branch.id) for branch in branches)
            raise ScenarioError("branch", id, allowed, "there is no such branch")
        return found

    def delete(self, branch: Branch) -> None:
        """Delete a branch permanently. Raises ScenarioError for the current branch."""
        if branch is self.current:
            raise ScenarioError("branch", branch.id, "another branch", "the run is currently on this branch")
        self.undone = [other for other in self.undone if other is not branch]
        self.others.remove(branch)
        # The branches that forked from it now return to its predecessor.
        for other in list(with_ancestors([self.current, *self.others, *self.undone])):
            if other.before is branch:
                other.before, other.own = branch.before, min(other.own, branch.own)

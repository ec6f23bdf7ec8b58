"""Converts a session's branches to plain data and back, so that undone work survives a restart of the server."""

from dataclasses import dataclass, field
from itertools import count
from typing import Any

from backend.live.timeline.branches import Branch, Branches, with_ancestors
from engine.documents.written import written
from engine.scenario.scenario import Settled, load_event


@dataclass
class StoredBranch:
    """A branch as plain data. Its events are the first `common` events of the current branch, followed by `events`.

    A command may write the duration, the delay of traces or the sizes of tables, so that the run keeps these automatic
    values. `duration_s`, `trace_delay_s` and `params` have what the commands of this branch have written.
    """

    id: int
    name: str
    common: int
    events: list[dict[str, Any]]
    t: float
    own: int
    before: int | None
    expected: int
    reached: int
    duration_s: float | None = None
    params: dict[str, Any] = field(default_factory=dict)
    trace_delay_s: float | None = None


@dataclass
class StoredBranches:
    """The stored branches. `all` begins with the current branch; `others` and `undone` list ids, as in `Branches`."""

    all: list[StoredBranch] = field(default_factory=list)
    others: list[int] = field(default_factory=list)
    undone: list[int] = field(default_factory=list)


def store(branches: Branches) -> StoredBranches:
    """Convert the branches to plain data. Each stores only the events that it does not share with the current branch."""
    current = branches.current
    reachable = with_ancestors([current, *reversed(branches.undone), *reversed(branches.others)])
    return StoredBranches(
        all=[_stored(branch, current) for branch in reachable],
        others=[branch.id for branch in branches.others],
        undone=[branch.id for branch in branches.undone],
    )


def _stored(branch: Branch, current: Branch) -> StoredBranch:
    shared_count = branch.common(current)
    events = branch.scenario.events[shared_count:]
    params, common_params = branch.scenario.protocol.params, current.scenario.protocol.params
    return StoredBranch(
        id=branch.id,
        name=branch.name,
        common=shared_count,
        events=[event.model_dump(mode="json", by_alias=True, exclude_none=True) for event in events],
        t=branch.t,
        own=branch.own,
        before=None if branch.before is None else branch.before.id,
        expected=branch.expected,
        reached=branch.reached,
        duration_s=written(branch.scenario, "duration_s"),
        trace_delay_s=written(branch.scenario, "trace_delay_s"),
        params={name: x for name, x in params.items() if x != common_params.get(name)},
    )


def restore(branches: Branches, stored: StoredBranches) -> None:
    """Rebuild the stored branches, their undo links and the redo stack in `branches`, which has only the current branch.

    The first stored entry describes the current branch. Each other entry has only the events in which it differs.
    """
    if not stored.all:
        return
    current = branches.current
    by_id: dict[int, Branch] = {}
    for entry in stored.all:
        scenario = current.scenario
        # `by_id` is empty only for the first entry, which updates the current branch instead of creating a branch.
        if by_id:
            events = (*scenario.events[: entry.common], *map(load_event, entry.events))
            scenario = _with_written_values(scenario, entry).model_copy(update={"events": events})
        branch = Branch(scenario, entry.t, entry.own) if by_id else current
        branch.id, branch.name, branch.own = entry.id, entry.name, entry.own
        branch.expected, branch.reached = entry.expected, entry.reached
        # The history curves of other branches are not stored, so they get the part that they share with the current one.
        branch.curves = (
            branch.curves if branch is current else current.curves.until(branch.leaves_at(current))
        )
        by_id[entry.id] = branch
    for entry in stored.all:
        # Link each branch to the branch that undo returns to, unless an earlier version has left that branch out.
        by_id[entry.id].before = None if entry.before is None else by_id.get(entry.before)
    # Earlier versions could list the current branch among the others.
    branches.others = [by_id[id] for id in stored.others if id != current.id]
    branches.undone = [by_id[id] for id in stored.undone]
    branches.ids = count(max(by_id) + 1)


def _with_written_values(scenario: Settled, entry: StoredBranch) -> Settled:
    """Return the current branch's scenario with the values that the commands of another branch have written."""
    times = {"duration_s": entry.duration_s, "trace_delay_s": entry.trace_delay_s}
    scenario = scenario.model_copy(update={name: x for name, x in times.items() if x is not None})
    if entry.params:
        choice = scenario.protocol.model_copy(update={"params": scenario.protocol.params | entry.params})
        scenario = scenario.model_copy(update={"protocol": choice})
    return scenario

"""Converts a session's branches to plain data and back, so that undone work survives a restart of the server."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import count
from typing import Any

from backend.live.branches import Branch, Branches
from engine.scenario.scenario import load_event

MAX_EVENTS = 5_000
"""The most events that are stored for all branches together. Further branches are dropped, so that saving stays fast."""


@dataclass
class StoredBranch:
    """A branch as plain data. Its events are the first `common` events of the current branch, followed by `events`."""

    id: int
    name: str
    common: int
    events: list[dict[str, Any]]
    t: float
    own: int
    before: int | None
    expected: int
    reached: int


@dataclass
class StoredBranches:
    """The stored branches. `all` begins with the current branch; `others` and `undone` list ids, as in `Branches`."""

    all: list[StoredBranch] = field(default_factory=list)
    others: list[int] = field(default_factory=list)
    undone: list[int] = field(default_factory=list)


def store(branches: Branches) -> StoredBranches:
    """Convert the branches to plain data, with at most MAX_EVENTS events in total."""
    current, left = branches.current, MAX_EVENTS
    found: dict[int, StoredBranch] = {}
    for branch in _reachable(branches):
        common = branch.common(current)
        events = branch.scenario.events[common:]
        left -= len(events)
        if left >= 0:
            found[branch.id] = StoredBranch(
                id=branch.id,
                name=branch.name,
                common=common,
                events=[event.model_dump(mode="json", by_alias=True, exclude_none=True) for event in events],
                t=branch.t,
                own=branch.own,
                before=None if branch.before is None else branch.before.id,
                expected=branch.expected,
                reached=branch.reached,
            )
    return StoredBranches(
        all=list(found.values()),
        others=[branch.id for branch in branches.others if branch.id in found],
        undone=[branch.id for branch in branches.undone if branch.id in found],
    )


def restore(branches: Branches, stored: StoredBranches) -> None:
    """Rebuild the stored branches, their undo links and the redo stack in `branches`, which has only the current branch.

    The first stored entry describes the current branch. Each other entry has only the events in which it differs.
    """
    if not stored.all:
        return
    current, known = branches.current, dict[str, Any]()
    by_id: dict[int, Branch] = {}
    for s in stored.all:
        # Equal events are one object: see `Branch.common`.
        tail = [known.setdefault(json.dumps(event), load_event(event)) for event in s.events]
        scenario = current.scenario
        if by_id:
            events = (*scenario.events[: s.common], *tail)
            scenario = scenario.model_copy(update={"events": type(scenario.events)(events)})
        branch = Branch(scenario, s.t, s.own) if by_id else current
        branch.id, branch.name, branch.own = s.id, s.name, s.own
        branch.expected, branch.reached = s.expected, s.reached
        branch.curves = (
            branch.curves if branch is current else current.curves.until(branch.leaves_at(current))
        )
        by_id[s.id] = branch
    for s in stored.all:
        by_id[s.id].before = None if s.before is None else by_id.get(s.before)
    branches.others = [by_id[id] for id in stored.others]
    branches.undone = [by_id[id] for id in stored.undone]
    branches.ids = count(max(by_id) + 1)


def _reachable(branches: Branches) -> Iterator[Branch]:
    """Yield the current branch, then each branch that undo, redo or a switch can lead to."""
    seen: set[int] = set()
    for start in (branches.current, *reversed(branches.undone), *reversed(branches.others)):
        branch: Branch | None = start
        while branch is not None and branch.id not in seen:
            seen.add(branch.id)
            yield branch
            branch = branch.before

"""Builds the `branches` message, which compares each branch of a session with the current branch."""

from dataclasses import replace

from backend.live.timeline.branches import Branch, Branches
from backend.live.wire import timeline
from backend.live.wire.timeline import Difference
from engine.run.run import Run

SHOWN_COMMANDS = 3
"""The number of commands that are listed from those that only one of two branches has."""


def branches_message(branches: Branches, run: Run) -> timeline.Branches:
    """Return the `branches` message, which compares each branch with the current branch that `run` simulates."""
    current = branches.current
    # During a replay, the run has not yet reached the branch's time, so the later of the two times counts.
    current = replace(current, scenario=run.scenario, t=max(current.t, run.now))

    def difference(branch: Branch, common: int) -> Difference:
        """Summarise the branch's commands after its first `common` events."""
        unshared = branch.scenario.events[common:]
        shown = [
            event.model_dump(mode="json", by_alias=True, exclude_none=True)
            for event in unshared[:SHOWN_COMMANDS]
        ]
        return Difference(events=shown, more=len(unshared) - len(shown))

    return timeline.Branches(
        id=current.id,
        name=current.name,
        others=[
            timeline.Branch(
                id=branch.id,
                name=branch.name,
                leaves=branch.leaves_at(current),
                t=branch.t,
                only_there=difference(branch, common),
                only_here=difference(current, common),
                expected=branch.expected,
                reached=branch.reached,
            )
            for branch, common in ((other, other.common(current)) for other in branches.others)
        ],
    )

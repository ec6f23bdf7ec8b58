"""What a share link says about a live run."""

from dataclasses import replace

from engine.run import sharing
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.share_link import Shared


def shared_run(run: Run, first_command: int | None = None) -> Shared:
    """The run's scenario for a link. The events from `first_command` on were given during the run."""
    is_changed = first_command is not None and len(run.scenario.events) > first_command
    return sharing.shared(run.scenario.without_expectation() if is_changed else run.scenario)


def link_to_current_moment(run: Run, first_command: int) -> str:
    """The fragment of a link to the moment shown, without simulating anything.

    A replay processes all events of its last moment. If this run may have some left, the link has no digest.
    """
    is_finished = run.now > 0 and run.before_step is None
    digest = run.digest if is_finished else None
    return share_link.encode(replace(shared_run(run, first_command), digest=digest, end_s=run.now))

"""Builds the contents of a share link from a live run."""

from collections.abc import Sequence
from dataclasses import replace
from math import ceil

from engine.documents.written import written
from engine.run import sharing
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.automatic.record import Automatic
from engine.scenario.scenario import Settled
from engine.scenario.share_link import Shared


def shared_run(
    run: Run,
    first_command: int | None = None,
    present_s: float = 0.0,
    compared: Sequence[Automatic | None] | None = None,
) -> Shared:
    """Return the run's scenario as the contents of a link. The events from `first_command` on were given during the run.

    `present_s`: the time that the session has reached, if `run` shows a moment of its past. `compared`: the
    automatic values of the compared runs, if a session has them.
    """
    # The scenario's expected outcome need not hold once the owner has added commands.
    is_changed = first_command is not None and len(run.scenario.events) > first_command
    scenario = run.scenario.without_expectation() if is_changed else run.scenario
    return sharing.shared(_including_later_events(scenario, run.now, present_s), run.automatic, compared)


def _including_later_events(scenario: Settled, now: float, present_s: float) -> Settled:
    """Return the scenario with `duration_s` extended to the last event that the session has reached, if necessary.

    A session continues beyond `duration_s`. A link that opens earlier must not warn that those events come too late.
    """
    last_s = max((event.t for event in scenario.events if event.t <= present_s), default=0.0)
    # An automatic duration follows the last event by itself.
    if last_s <= max(scenario.duration_s, now) or written(scenario, "duration_s") is None:
        return scenario
    workload = scenario.workload
    if workload is not None and workload.end_s is None:  # the traffic must end when it did
        workload = workload.model_copy(update={"end_s": max(scenario.duration_s, workload.start_s)})
    return scenario.model_copy(update={"duration_s": float(ceil(last_s)), "workload": workload})


def link_to_current_moment(
    run: Run, first_command: int, present_s: float = 0.0, compared: Sequence[Automatic | None] | None = None
) -> str:
    """Return the URL fragment of a link to the moment shown, without simulating anything.

    A replay processes all events of its last moment. If this run has some left, the link has no digest.
    """
    digest = None if run.is_mid_instant else run.digest
    shared = shared_run(run, first_command, present_s, compared)
    return share_link.encode(replace(shared, digest=digest, end_s=run.now))

"""Carries out the owner's changes to a session's scenario: commands, changes of branch, and the choice of compared runs.

These changes apply to the main track, and the other tracks follow it. Each function raises ScenarioError if its change is
not possible, and then changes nothing. A change is on disk before it is confirmed.
"""

import asyncio
from collections.abc import Callable, Sequence
from typing import Any

from backend.live.playback.state_machine import Trigger
from backend.live.running.session import Session
from backend.live.timeline.branches import Branch
from backend.live.timeline.snapshots import scenario_so_far
from backend.live.wire.connection import Close
from engine.core.errors import ScenarioError
from engine.run.interactive.in_flight import aimed
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped
from engine.scenario.scenario import Scenario, Variant, load_event


async def command(session: Session, event: dict[str, Any], seq: int | None = None) -> int:
    """Apply a command such as `fail-node` now, show and save the result, and return its index in the scenario's events.

    If an earlier time is shown, the command starts a new branch of the session's history at that time.
    `seq`: for a command that delays, drops or delivers a message in flight, the sequence number of that message.
    """

    def give(run: Run) -> int:
        """Apply the command to this run, and return its index in the scenario's events."""
        parsed = load_event({**event, "t": run.now}) if seq is None else aimed(run, event, seq)
        return run.take(parsed, session.main.size.check)

    main = session.main
    session.playback.check(Trigger.COMMAND)
    if main.looks_back:
        run = await _fork_of_run(session)
        earlier_scenario = run.scenario
        index = give(run)  # before the fork, because the command may be refused
        await _go_on(session, run, lambda: main.branches.fork(earlier_scenario, run.now, by_command=True))
        return index
    session.play_slice()  # up to this moment
    await asyncio.sleep(0)  # let other tasks run, because each stage is slow on a large network
    before = main.run.scenario
    try:
        index = give(main.run)
    except ScenarioError:
        if has_stopped(main.run):  # a rule has raised an error in the rest of this instant
            session.emit(at_once=True)
        raise
    # A command ends the possibility of redo. If that discards anything, the whole session must be saved again.
    session.main.changed |= bool(main.branches.undone)
    main.branches.undone.clear()
    # A command may also change the duration, the warm-up or the sizes of tables. Then the whole session is saved.
    appended = index if _differ_only_in_events(before, main.run.scenario) else None
    # The order of saving and sending depends on whether the session is running with very many viewers.
    if has_many_viewers := session.plays_for_crowd:
        # Saving after the frame would put the confirmation behind the frames of all viewers.
        await session.record.save(command=appended)
        main.broadcast.emit(session.clock(), at_once=True)  # the other tracks emit when they take the command
    else:
        await asyncio.sleep(0)
        session.emit(at_once=True)
    if main.branches.others:
        main.broadcast.send_branches()
    if not has_many_viewers:
        await session.record.save(command=appended)
    return index


def _differ_only_in_events(a: Scenario, b: Scenario) -> bool:
    """Return whether a scenario and its copy have the same other fields, both written and automatic."""
    if (a.model_fields_set ^ b.model_fields_set) - {"events"}:
        return False
    return all(getattr(a, name) is getattr(b, name) for name in Scenario.model_fields if name != "events")


async def compare(session: Session, variants: Sequence[Variant]) -> None:
    """Replace the compared runs by these variants, and disconnect the viewers of the tracks that end."""
    ended = await session.comparison.choose(variants)
    await session.record.save()
    session.comparison.announce()
    for track in ended:
        track.broadcast.dismiss("the comparison has ended", Close.UNKNOWN_SESSION)


async def fork(session: Session) -> int:
    """Continue from the moment shown without the later commands. Return the number of events that remain."""
    session.playback.check(Trigger.SWITCH)
    if not session.main.looks_back:
        raise ScenarioError("fork", session.run.now, "a moment of the past", "the present is shown")
    run = await _fork_of_run(session)
    return await _go_on(session, run, lambda: session.main.branches.fork(run.scenario, run.now))


async def _fork_of_run(session: Session) -> Run:
    """Return a copy of the shown run with the scenario as it was then, advanced to the end of the shown moment.

    After a single step, some commands of this moment may still lie ahead. The copy leaves them out.
    """
    run = session.run
    earlier_scenario, snapshot = scenario_so_far(run, session.main.shared.first_command), run.kept()
    forked = await session.load.build(lambda: Run(earlier_scenario, trace="none", saved=snapshot))
    forked.advance(forked.now)
    return forked


async def undo(session: Session, done: Callable[[int], None]) -> None:
    """Go back to the moment before the latest command, or to where the run was before a fork."""
    branch = session.main.current_branch().without_latest()
    await _go_to(session, branch, lambda: session.main.branches.undo(branch), done)


async def redo(session: Session, done: Callable[[int], None]) -> None:
    """Return to the branch and time at which the latest undo was requested."""
    await _go_to(session, session.main.branches.redoable(), session.main.branches.redo, done)


async def switch(session: Session, id: int, done: Callable[[int], None]) -> None:
    """Change to the branch with this id."""
    branch = session.main.branches.find(id)
    await _go_to(session, branch, lambda: session.main.branches.switch(branch), done)


async def _go_to(
    session: Session, branch: Branch, change: Callable[[], None], done: Callable[[int], None]
) -> None:
    """Change to another branch, and replay it to the time at which it ended.

    `change` updates `Branches`. After the replay, `done` gets the number of events that the old and new scenarios share.
    """
    session.playback.check(Trigger.SWITCH)
    session.main.current_branch()  # `branch` may be the current branch, which must have its latest commands
    session.main.branches.others_beside(branch)  # a refusal must come before anything changes
    run = await session.load.build(lambda: session.snapshots.run_towards(branch.scenario, branch.t))
    # If a moment of the past is shown, return to the present before leaving the branch.
    session.look_up()
    session.playback.fire(Trigger.SWITCH, goal=branch.t)
    common = await _go_on(session, run, change)
    session.replay(on_arrival=lambda: done(common))


async def _go_on(session: Session, run: Run, change: Callable[[], None]) -> int:
    """Switch the session to another branch of its history, update the viewers, and save the session.

    `change` makes that branch current in `Branches`, and `run` is the run that continues it.

    Return the number of leading events that the old and new scenarios share.
    """
    main = session.main
    previous_branch = main.current_branch()
    # A snapshot of the branch that is left makes a return to that branch fast.
    main.snapshots.add(main.present)
    change()
    shared_count = previous_branch.common(main.branches.current)
    # The choice of compared runs belongs to the session, so it carries over to the other branch.
    run.scenario = session.comparison.note_in(run.scenario)
    main.replace(run, shared_count)
    # During a replay, viewers get only the status. They get the complete state when the replay ends.
    if session.playback.replaying:
        session.send_state()
    else:
        session.playback.look_up(run.now)
        main.resync()
    await session.record.save()
    return shared_count


def rename(session: Session, id: int, name: str) -> None:
    """Set the name of the branch with this id, and tell the viewers."""
    session.main.branches.find(id).name = name.strip()
    session.main.changed = True
    session.main.broadcast.send_branches()


def delete(session: Session, id: int) -> None:
    """Delete the branch with this id permanently, and tell the viewers."""
    session.main.branches.delete(session.main.branches.find(id))
    session.main.changed = True
    session.main.broadcast.send_branches()

"""Implements the debugger's search: finds a matching step in a copy of a track, and moves the session to that step."""

import asyncio
from collections.abc import Mapping
from math import inf, nextafter

from backend.errors import DetailedError
from backend.live.playback.clock import cpu_time
from backend.live.playback.state_machine import State, Trigger
from backend.live.questions.why import ANSWERING, Past, shown_files
from backend.live.running import time_controls
from backend.live.running.session import Session
from backend.live.tracks.track import EVENTS_AT_ONCE, Track
from backend.live.wire.controls import Breakpoints, Find
from engine.core.errors import ScenarioError
from engine.run.code.search import Outcome, Position, Search, Target
from engine.run.simulation.plugin_mistakes import has_stopped

AHEAD_S = 300.0
"""The virtual time that a forward search covers at most."""
CPU_S = 3.0
"""The CPU time after which a search gives up."""


async def find(session: Session, asked: Find) -> None:
    """Pause, and go to the next or previous step that executes the requested source lines or sends the requested message.

    The search replays a copy of the run in a worker thread. It also stops where protocol code raises an error.
    If there is no such step, raise ScenarioError and do not move.
    """
    track = track_of(session, asked)
    files = shown_files(track)
    target = target_of(track, files.texts, asked)
    # The search is allowed whenever a step is. A session that has ended can still be searched backwards.
    if session.playback.state is not State.ENDED or not asked.back:
        session.playback.check(Trigger.STEP)
    time_controls.play(session, playing=False)
    origin, past = _origin(session, track, asked), Past(track.present.scenario, track.snapshots)
    until = min(origin.t + track.run.scaled_time(AHEAD_S), session.playback.end_s)
    events_per_s = track.run.events_per_s

    def search() -> Outcome:
        """Search forwards or backwards from the starting position, for at most CPU_S seconds of CPU time."""
        deadline = cpu_time() + CPU_S
        searcher = Search(past.start, files, target, lambda: cpu_time() > deadline)
        if asked.back:
            return searcher.backwards(origin, events_per_s, partly=True)
        return searcher.forwards(origin, until)

    # ANSWERING marks the search as a replay, so that `print` calls in edited protocol code are not shown again.
    token = ANSWERING.set(True)
    try:
        outcome = await session.load.build(search)
    finally:
        ANSWERING.reset(token)
    # `fails` means that protocol code raises an error at the time `reached`, before any match.
    if outcome.fails and track is session.main:
        await _go_to_error(session, outcome.reached)
    elif outcome.fails:
        # The compared run follows, and reports its error.
        await go_to_step(session, outcome.reached, None, back=False)
    elif outcome.hit is None:
        raise _not_found(origin.t, outcome)
    else:
        await go_to_step(
            session, outcome.hit.t, outcome.hit.events if track is session.main else None, asked.back
        )


def track_of(session: Session, asked: Find | Breakpoints) -> Track:
    """Return the track that a `find` or `breakpoints` request names. Raises ScenarioError if there is none."""
    if asked.run >= len(session.tracks):
        allowed = f"0 to {len(session.tracks) - 1}"
        raise ScenarioError(f"{asked.type}.run", asked.run, allowed, "there is no such run")
    return session.tracks[asked.run]


def target_of(track: Track, texts: Mapping[str, str], asked: Find | Breakpoints) -> Target:
    """Return the lines, messages and node that a request searches for. Raises ScenarioError if they are invalid."""
    run = track.present
    for file in asked.lines:
        if file not in texts:
            raise ScenarioError(
                f"{asked.type}.lines", file, ", ".join(texts), "the protocol has no such file"
            )
    message_names = [message.name for message in run.protocol.messages]
    target = Target(dict(asked.lines), asked.sends if isinstance(asked, Find) else None, asked.node)
    if unknown := [name for name in target.messages if name not in message_names]:
        raise ScenarioError("find.sends", unknown[0], ", ".join(message_names), "there is no such message")
    if asked.node is not None and asked.node not in run.network:
        raise ScenarioError(
            f"{asked.type}.node", asked.node, "a node of this network", "there is no such node"
        )
    if not asked.lines and not target.messages:
        raise ScenarioError("find.lines", {}, "at least one file, or `sends`", "there is nothing to look for")
    return target


def _origin(session: Session, track: Track, asked: Find) -> Position:
    """Return the position (time, engine events done) at which a debugger search begins.

    It is the position in the request, or else the moment shown, adjusted so that the step shown is not found again.
    An event count of -1 means before all events of that time.
    """
    run = track.run
    if asked.from_s is not None:
        events = track.present.events if asked.back else -1
        # A backward search starts one event earlier (`back` counts as 1), to skip the step at which it begins.
        if asked.from_events is not None:
            events = min(asked.from_events - asked.back, track.present.events)
        return Position(min(asked.from_s, track.present.now), events)
    # A compared run shows whole instants, so a backward search from its error starts before that instant.
    if not asked.back or (has_stopped(run) and track is session.main):
        return Position(run.now, run.events)
    # A single step is shown, so the backward search starts before that step.
    if run.before_step is not None:
        return Position(run.now, run.before_step.events)
    # A whole instant is shown, so the backward search starts just before its time.
    return Position(nextafter(run.now, -inf) if run.now else 0.0, run.events if run.now else -1)


def _not_found(t: float, found: Outcome) -> ScenarioError:
    """Return the error for a search from time t that found no matching event."""
    first, last = sorted((t, found.reached))
    problem = f"no event matches between {first:.1f} s and {last:.1f} s"
    if found.cut_short:
        problem += ", where the search reached its time limit"
    searched = {"from_s": first, "to_s": last, "cut_short": found.cut_short}
    allowed = "another line or node, or a search from another moment"
    return DetailedError("find", t, allowed, problem, searched=searched)


async def _go_to_error(session: Session, t: float) -> None:
    """Advance the present run to time t, at which a rule raises an error, and show that error."""
    # If a moment of the past is shown, return to the present first.
    session.look_up()
    session.playback.fire(Trigger.PAUSE)
    try:
        while not session.main.advance(t):
            await asyncio.sleep(0)
    except ScenarioError as error:
        # `block` is not legal in the paused state, so enter the stepping state first.
        session.playback.fire(Trigger.STEP, goal=t)
        session.block(error)


async def go_to_step(session: Session, t: float, events: int | None, back: bool) -> None:
    """Show the step at time t after which `events` engine events are done. If `events` is None, show the end of t.

    A step in the past is reached by a replay, and a later step by advancing the run. `back`: a backward search found it.
    """
    main, present = session.main, session.main.present
    # A present that was not reached by a step shows its whole instant, so even its last step needs a replay.
    is_current_step = events == present.events and present.before_step is not None
    is_past = t < present.now or (
        events is not None and (back or (events <= present.events and not is_current_step))
    )
    if is_past and events is None:
        await time_controls.seek(session, t)
    elif is_past and events is not None:
        # Replay from a snapshot up to the exact event, and then send the complete state to the viewers.
        session.playback.look_back(t, present.now)
        await main.seek_event(t, events)
        session.playback.reached(t)
        session.arrive()
    else:
        # The step lies ahead. Return to the present, simulate in slices to just before t, and then event by event.
        session.look_up()
        session.playback.fire(Trigger.PAUSE)
        goal = t if events is None else nextafter(t, -inf)
        while main.run.now < goal and not main.advance(goal):
            main.take_snapshot()
            await asyncio.sleep(0)
        while events is not None and main.run.events < events and main.run.step_event():
            if main.run.events % EVENTS_AT_ONCE == 0:
                await asyncio.sleep(0)
        session.playback.reached(main.run.now)
        main.changed = True
        session.emit(at_once=True)

"""Carries out the owner's time controls: run, pause, step and seek.

Each function raises ScenarioError if its action is not possible, and then changes nothing.
"""

from backend.live.playback.run_until import Breakpoint
from backend.live.playback.state_machine import Trigger
from backend.live.running.session import Session
from backend.live.wire.controls import Until

SEEK_S = 1.0
"""A replay to a moment of the past sends intermediate frames only if it takes longer than this."""


def play(session: Session, playing: bool = True, until: Until | None = None) -> None:
    """Resume the run, or pause it if `playing` is False. With `until`, it pauses again when that condition occurs."""
    playback, before = session.playback, session.playback.state
    breakpoint = None if until is None else Breakpoint(session.run, until)
    playback.fire(Trigger.PLAY if playing else Trigger.PAUSE)
    playback.breakpoint = breakpoint
    if breakpoint is not None or playback.state is not before:
        session.emit(at_once=True)


async def step(session: Session, what: str, back: bool) -> None:
    """Advance by one engine event, round or second, and then pause. With `back`, go back by the same amount."""
    main, run = session.main, session.run
    seconds = {"event": 0.0, "round": run.round_s, "second": 1.0}[what]
    if back and what != "event":
        await seek(session, max(0.0, run.now - seconds))
    elif back:
        # Going back by one event means replaying up to the event count before the latest step.
        t, before_step = run.now, run.before_step
        target_events = run.simulation.sim.events_before
        target_events = target_events if before_step is None else min(target_events, before_step.events)
        # A negative count means that the run is at its start, with no step to undo.
        if target_events >= 0:
            session.playback.look_back(t, main.present.now)
            await main.seek_event(t, target_events)
            # A step may comprise several events. If the replay has overshot, go to the start of that step instead.
            if main.run.events > target_events and (before_step := main.run.before_step):
                await main.seek_event(t, before_step.events)
            session.playback.reached(t)
            session.arrive()
    else:
        # A single event is simulated here. For a round or a second, the session's main loop advances to the goal.
        session.playback.fire(Trigger.STEP, goal=run.now + seconds)
        if what == "event":
            run.step_event()
            session.playback.reached(run.now)
        session.main.changed = True
        # A step in the past that reaches the latest state returns to the present.
        if main.looks_back and run.now >= main.present.now:
            session.look_up()
        else:
            session.emit(at_once=True)


async def seek(session: Session, t: float | None) -> None:
    """Show the run at time t of its past. If t is None or not in the past, show the present."""
    if t is None or t >= session.main.present.now:
        session.look_up()
        session.send_state()  # an answer, also if the present was shown already
    else:
        session.playback.look_back(t, session.main.present.now)
        await session.main.seek(t)
        session.replay(SEEK_S)

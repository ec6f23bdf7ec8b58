"""Pauses a running session when a rule reaches a breakpoint on a line of code.

Theory of operation. Watching the rules of the run itself would notice a breakpoint only after the slice that contains it.
So a copy of the run with traced rules stays a little ahead, and the session advances only as far as that copy has found no
breakpoint. When the session has come up to a hit, it goes to that step as `find` does. The copy is dropped whenever the run
may take another course: after a pause, a jump or a command. The run itself is never traced, so its digest cannot change.

A new copy first catches up from the nearest snapshot, which may take seconds. All sessions share the worker threads, so the
copy gives its thread back after each slice, also while it catches up.
"""

from collections.abc import Iterator
from contextlib import suppress
from math import inf, nextafter

from backend.live.debugger.search import go_to_step, target_of, track_of
from backend.live.playback.clock import MAX_LAG_S, cpu_time
from backend.live.playback.state_machine import State, Trigger
from backend.live.questions.why import ANSWERING, shown_files
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.snapshots import Snapshots
from backend.live.tracks.track import EVENTS_AT_ONCE
from backend.live.wire.controls import Breakpoints
from engine.core.errors import ScenarioError
from engine.run.code.search import Position, Search
from engine.scenario.scenario import Scenario

SLICE_S = 0.05
"""The CPU time for which the copy runs before the session answers its viewers again."""


class _Lookahead:
    """A traced copy of the run that searches ahead for breakpoints.

    No step up to the time `clear_until` reaches a breakpoint. `hit` is the first step that does.
    """

    def __init__(self, steps: Iterator[tuple[Position, bool] | None]) -> None:
        self._steps = steps
        self.clear_until = -inf
        self.hit: Position | None = None

    def advance(self, until: float) -> None:
        """Search until a breakpoint is hit, `until` is passed or the slice is used up. Call this in a worker thread."""
        deadline = cpu_time() + SLICE_S
        for result in self._steps:
            # None means that the copy of the run is still catching up, and only gives a chance to check the deadline.
            if result is not None:
                step, is_hit = result
                # All times strictly before this step are free of breakpoints.
                self.clear_until = nextafter(step.t, -inf)
                if is_hit:
                    self.hit = step
                if is_hit or step.t > until:
                    return
            if cpu_time() > deadline:
                return
        # The steps have run out without a hit.
        self.clear_until = inf


class LineBreakpoints:
    """The breakpoints of one viewer, which end when that viewer leaves. Raises ScenarioError for an unknown target."""

    def __init__(self, session: Session, viewer: Viewer, asked: Breakpoints) -> None:
        self._session, self._viewer = session, viewer
        self._track = track_of(session, asked)
        self._files = shown_files(self._track)
        self._target = target_of(self._track, self._files.texts, asked)
        self._ahead: _Lookahead | None = None
        self._scenario, self._jumps = self._track.present.scenario, self._track.broadcast.jumps
        self._checked = self._position()

    def _position(self) -> Position:
        """Return the shown run's virtual time and the number of engine events that it has processed."""
        return Position(self._track.run.now, self._track.run.events)

    def _applies(self) -> bool:
        """Whether the breakpoints are active: the session is running, and their track and viewer are still there."""
        session = self._session
        return (
            session.playback.state is State.PLAYING
            and self._track in session.tracks
            and any(self._viewer in track.broadcast.viewers for track in session.tracks)
        )

    def forget_course(self) -> None:
        """Discard the lookahead after the owner has moved the run, so that the search restarts at the moment shown."""
        self._ahead = None

    @property
    def limit(self) -> float:
        """The virtual time up to which the session may advance without passing a breakpoint."""
        if not self._applies():
            return inf
        # Without a search ahead for the current scenario, the session must not advance at all.
        is_current = self._scenario is self._track.present.scenario
        return self._ahead.clear_until if self._ahead and is_current else -inf

    async def check(self) -> None:
        """Pause the session at a source line breakpoint if it has reached one.

        A traced copy of the run first searches ahead in a worker thread, far enough to cover the session's next slice.
        """
        if not self._applies():
            self._ahead = None
            return
        session, lookahead = self._session, self._lookahead()
        pace, now = session.playback.pace, session.run.now
        # This is the most virtual time that the session's next slice can cover.
        slice_s = MAX_LAG_S * (pace.hurrying or pace.speed)
        if lookahead.hit is None and lookahead.clear_until < now + slice_s:
            # ANSWERING marks the search as a replay, so that `print` calls in edited protocol code are not shown again.
            token = ANSWERING.set(True)
            try:
                await session.load.build(lambda: lookahead.advance(now + 2 * slice_s))
            finally:
                ANSWERING.reset(token)
        # Continue if no breakpoint lies ahead, or if the session has not yet come up to it.
        if lookahead.hit is None or now < lookahead.clear_until:
            return
        self._ahead = None
        session.stop_hurrying()
        session.playback.fire(Trigger.PAUSE)
        session.playback.at_breakpoint = True
        # Only the main run can stop at a single event. For a compared run, the end of the instant is shown.
        events = lookahead.hit.events if self._track is session.main else None
        try:
            await go_to_step(session, lookahead.hit.t, events, back=False)
        except ScenarioError as error:  # the main track stops before a compared run's breakpoint
            session.playback.at_breakpoint = False
            session.playback.fire(Trigger.PLAY)
            session.block(error)

    def _lookahead(self) -> _Lookahead:
        """Return the copy of the run that searches ahead for breakpoints.

        A new copy is made if there is none, or if the run has jumped in time or received a command since the last call.
        """
        track = self._track
        scenario, jumps = track.present.scenario, track.broadcast.jumps
        is_continuous = self._ahead is not None and jumps == self._jumps
        if self._ahead is None or not is_continuous or scenario is not self._scenario:
            # A command runs its rules at once, so they lie between the previous check and the moment shown.
            search_start = self._checked if is_continuous else self._position()
            steps = self._steps_after(search_start, self._session.playback.end_s, scenario, track.snapshots)
            self._ahead = _Lookahead(steps)
        self._scenario, self._jumps, self._checked = scenario, jumps, self._position()
        return self._ahead

    def _steps_after(
        self, here: Position, until: float, scenario: Scenario, snapshots: Snapshots
    ) -> Iterator[tuple[Position, bool] | None]:
        """Replay the scenario, and yield each step after `here` up to time `until`, with whether it hits a breakpoint.

        Yield None at intervals while the replay is still catching up with `here`, so that the caller can interrupt it.
        """
        just_before = nextafter(here.t, -inf)
        with suppress(ScenarioError):  # the run reports the error when it gets there
            run = snapshots.run_towards(scenario, just_before, judged=False)
            is_fast_forwarding = run.engine == "compiled" and run.now < just_before
            while run.now < just_before and not run.advance(just_before, EVENTS_AT_ONCE):
                yield None
            # Keep a snapshot, so that the next search need not repeat this long replay.
            if is_fast_forwarding:
                snapshots.add(run)
            # The search uses the run that was just prepared, and has no time limit of its own.
            search = Search(lambda _: run, self._files, self._target, lambda: False)
            # The event count -1 starts the search before all events of that time.
            for step, is_hit in search.ahead(Position(here.t, -1), until):
                yield (step, is_hit) if step > here else None

"""Runs one live session, which simulates its tracks at the chosen speed on a common clock.

Theory of operation. A session is one asyncio task, and only that task touches the runs. Messages of viewers wait in an
inbox and are handled between two slices of a few milliseconds, so that many sessions share a process and a click is
answered at once. `backend.live.playback.state_machine` says what is legal now and how far to simulate the main track, and
`backend.live.tracks.compared_tracks` keeps the other tracks at the same moment. After each change, and some twenty times
a second while time passes, each track puts what differs from its last frame into its viewers' queues, which never blocks.
"""

import asyncio
import logging
import secrets
import time
from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import asdict
from math import inf
from typing import Any, Protocol

from backend.catalogue.run_problems import stop_of
from backend.errors import Refusal
from backend.live.autosave.saving import Record
from backend.live.classroom.audience import Audience
from backend.live.playback.clock import MAX_LAG_S, Load
from backend.live.playback.fast_start_up import Hurry, hurrying_speed
from backend.live.playback.state_machine import Playback, State, Trigger
from backend.live.running.actor import Action, Actor, T
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.session_start import Start
from backend.live.timeline.snapshot_cache import Prepared
from backend.live.tracks.compared_tracks import Comparison
from backend.live.tracks.track import Shared, Track
from backend.live.wire.connection import Close, ErrorMessage
from backend.live.wire.controls import Find, Seek
from backend.live.wire.previews import Preview
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.registry import plugin_mistake
from engine.run.run import Run

log = logging.getLogger("ringcast")

REPLAY_FRAME_S = 0.25
FOLLOW_S = 0.25
"""The interval at which a session checks whether another session has finished the replay that both need."""
MOST_WAITING = 200
"""The largest number of requests that may wait for the end of a replay, and of one viewer's requests in the inbox."""
FRAME_SHARE = 4.0
"""Frames may take a quarter of the time; on a big network they come less often."""
CROWD = 100
"""With more sockets, a message to all of them delays the presenter noticeably."""


class BreakpointGuard(Protocol):
    """Keeps a running session from passing a line breakpoint. `backend.live.debugger.line_breakpoints` implements it."""

    @property
    def limit(self) -> float:
        """The virtual time up to which the session may advance without passing a breakpoint."""
        ...

    async def check(self) -> None:
        """Search ahead for breakpoints, and pause the session if it has reached one."""
        ...

    def forget_course(self) -> None:
        """Discard the search ahead, because the owner has moved the run."""
        ...


class _PreviewQueue(Protocol):
    """Answers `preview` requests. `backend.live.previews.preview_queue` implements it."""

    def request(self, track: Track, viewer: Viewer, message: Preview) -> None:
        """Replace the viewer's request."""
        ...


class Session(Actor):
    """A live session. Create and `start` it inside a running event loop.

    `run` and `snapshots` belong to the main track.
    """

    real_commands: tuple[str, ...] | None = None
    """If the nodes are real processes: the commands that they can carry out."""

    def __init__(
        self,
        id: str,
        token: str,
        run: Run,
        settings: Settings,
        start: Start,
        load: Load | None = None,
        clock: Callable[[], float] = time.monotonic,
        prepared: Prepared | None = None,
        replay_key: str | None = None,
    ) -> None:
        """Set up the playback state, the main track, the compared tracks, the audience and the saving of a session.

        `token` is the owner's secret. `load` limits the work of all sessions of the process, and `prepared` caches their
        snapshots. `replay_key` is the key in that cache of the moment at which this session begins.
        """
        super().__init__(f"session {id}")
        self.id, self.token, self.settings, self.clock = id, token, settings, clock
        self.load, self.prepared = load or Load(), prepared or Prepared(settings.data / "prepared", 0)
        self.playback = Playback(
            clock(),
            run.now,
            end_s=settings.max_virtual_s,
            pause_s=settings.pause_s,
            speed=start.speed,
            goal=start.goal,
            play=start.play,
        )
        self._hurry = Hurry() if start.hurry else None
        self.playback.pace.hurrying = hurrying_speed(run) if start.hurry else None
        first = len(run.scenario.events) if start.first_command is None else start.first_command
        shared = Shared(self.playback, clock, settings, self.load, self.prepared, first)
        self.main = Track(id, run, shared, start)
        self.snapshots, self._slices = self.main.snapshots, self.main.slices
        self.comparison = Comparison(self.main, start.tracks)
        self.audience = Audience(self.main.broadcast, start.led)
        self.record = Record(token, start, self.main, self.audience, lambda: self.post(self.send_state))
        self.set_back: float | None = None  # the time at which the run was recovered after a crash
        self.latest_seek: Seek | None = None
        self.latest_find: Find | None = None
        self.breakpoints: BreakpointGuard | None = None
        self.previews: _PreviewQueue | None = None  # from the first request on
        self._next_frame = 0.0
        self._replay_key = replay_key  # the cache key of the first replay; None once that is over
        self._arrived: Callable[[], None] | None = None  # called once a replay has arrived
        self._waiting: deque[Action] = deque()  # requests that arrived during a replay

    @property
    def tracks(self) -> list[Track]:
        """The main track, which receives the commands, followed by the compared tracks."""
        return [self.main, *(follower.track for follower in self.comparison.followers)]

    def track(self, id: str) -> Track:
        """Return the track with this id: the session's id, or `ID.1` and so on for compared runs. Raises Refusal."""
        for track in self.tracks:
            if track.id == id:
                return track
        raise Refusal(404, "session", id, "a run that is compared now", "there is no such run")

    @property
    def run(self) -> Run:
        """The run that the main track shows: its latest state, or a replay of an earlier time."""
        return self.main.run

    @property
    def note(self) -> str | None:
        """The note for viewers: the stored note, followed by the current reasons why compared runs are missing."""
        return " ".join(filter(None, (self.record.note, *self.comparison.problems))) or None

    @property
    def viewers(self) -> list[Viewer]:
        """The viewers of the most watched track. A person has a socket for each track, so this counts people once."""
        return max((track.broadcast.viewers for track in self.tracks), key=len)

    @property
    def plays_for_crowd(self) -> bool:
        """Whether the session is running with over CROWD WebSockets, so updates wait for the next regular frame."""
        return self.playback.state is State.PLAYING and self.playback.sockets.total() > CROWD

    def check(self, message: Any) -> None:
        """Raise ScenarioError if this kind of session never accepts the message. A simulation accepts all messages."""

    # --- the task

    async def work(self) -> None:
        """Run the main loop: handle the inbox, simulate a slice of each track, and send frames when they are due."""
        try:
            await self._begin()
            while True:
                await self.handle_inbox()
                # The main run advances only when the compared runs have caught up, so it then needs another iteration.
                busy = self.comparison.is_behind()
                if not busy:
                    await self.main.end_fast_forward(self.playback.goal if self.playback.replaying else None)
                    if self.breakpoints is not None:
                        await self.breakpoints.check()
                    busy = self.play_slice()
                busy = await self.comparison.follow() or busy
                self._slices.busy(busy)
                if self._waiting and not self.playback.replaying:  # before anything that was asked for later
                    waiting, self._waiting = self._waiting, deque()
                    self.post_first(waiting)
                playing = self.playback.state is State.PLAYING
                if (busy or playing) and self.clock() >= self._next_frame:
                    self.emit()
                    await asyncio.sleep(0)  # a snapshot may take as long again
                for track in self.tracks:
                    track.take_snapshot()
                # With more work due, only yield to other tasks. Otherwise sleep until a request or the next frame.
                if busy:
                    await asyncio.sleep(0)
                else:
                    await self.rest(min(self._next_frame - self.clock(), MAX_LAG_S / 2) if playing else None)
        # After either kind of failure, clearing `sound` keeps the stored copy from being overwritten.
        except MemoryError:
            self.record.sound = False
            self._dismiss("this run needs more memory than a session may have", Close.MISTAKE)
            raise
        except Exception as error:  # an internal error ends this session, but not the server
            self.record.sound = False
            error_id = secrets.token_hex(4)
            log.error("error %s in %s", error_id, self.name, exc_info=error)
            text = str(plugin_mistake(error) or f"internal server error; its number in the log is {error_id}")
            self._dismiss(text, Close.MISTAKE)
        finally:
            self._slices.busy(False)

    async def _begin(self) -> None:
        """Open the compared tracks, and shorten the first replay with a cached snapshot or the compiled engine."""
        await self.comparison.open()
        self.main.changed = True
        # Repeat until the snapshot is in the cache, or this session gets the lease that lets it do the replay itself.
        while (key := self._replay_key) is not None:
            if await self.main.resume(key):
                self._replay_key = None
            elif self.prepared.may_replay(key, self.id):
                break
            else:  # another session is doing the same replay, so wait for its snapshot
                await self.handle_inbox()
                await self.rest(FOLLOW_S)
        if self.playback.goal is not None:
            await self.main.fast_forward(self.playback.goal)

    async def stop(self, message: str, code: int) -> None:
        """Disconnect all viewers with this message and close code, and cancel the task. The runs stay as they are."""
        self._dismiss(message, code)
        self.task.cancel()
        await asyncio.wait([self.task])

    def _dismiss(self, message: str, code: int) -> None:
        """Disconnect the viewers of all tracks with this message and close code."""
        for track in self.tracks:
            track.broadcast.dismiss(message, code)

    # --- requests about the moment that a replay leads to

    def must_wait(self, *, seeks: bool = False) -> bool:
        """Whether a request about the moment shown has to wait, for a replay or for earlier requests.

        `seeks`: the request is a seek, which may replace a replay to another moment of the past.
        """
        return bool(self._waiting) or (self.playback.replaying and not (seeks and self.main.looks_back))

    def wait(self, action: Action) -> bool:
        """Queue an action for the end of the replay. Return False if too many actions are waiting already."""
        if len(self._waiting) < MOST_WAITING:
            self._waiting.append(action)
            return True
        return False

    async def ask(self, id: str, action: Callable[[Track], T], *, together: bool = False) -> T:
        """Call `action` on the track with this id once it shows the session's moment, and return the result.

        `together`: wait for all tracks, even if `id` names the main track. Raises Refusal or Stopped.
        """

        def attempt(act: Action) -> Awaitable[None] | None:
            """Execute `act` now, or postpone it until the replay is over and the tracks have caught up."""
            if self.must_wait():
                self.wait(lambda: attempt(act))
            elif together or id != self.id:
                self.comparison.when_there(act)
            else:
                return act()
            return None

        # `call` hands over the wrapped action as `act`, which is queued so that `attempt` decides when it runs.
        return await self.call(lambda: action(self.track(id)), lambda act: self.post(lambda: attempt(act)))

    def replay(self, quiet_s: float = REPLAY_FRAME_S, on_arrival: Callable[[], None] | None = None) -> None:
        """Note that a replay has begun: send no frame for `quiet_s` seconds, and call `on_arrival` when it has finished."""
        self._arrived = on_arrival
        self._next_frame = self.clock() + quiet_s

    # --- time

    def play_slice(self) -> bool:
        """Simulate the main run for a few milliseconds towards its target time. Return True if more is due at once.

        The target comes from the playback state, and is limited by the fast start-up and by line breakpoints. Afterwards
        this handles whatever the run has reached: an error, an `until` condition, the end of a replay, or the present.
        """
        playback, run = self.playback, self.run
        limit = self._hurry_limit()
        target = playback.target(self.clock(), run.now)
        if target is None:
            return False
        if self.breakpoints is not None:
            if self.breakpoints.limit < run.now:  # even the rest of this instant may reach a breakpoint
                return True
            limit = min(limit, self.breakpoints.limit)
        target = min(target, limit)
        if self._replay_key is not None:
            # Renew the lease on this replay, so that other sessions keep waiting for its snapshot.
            self.prepared.may_replay(self._replay_key, self.id)
        # This breakpoint is the condition of an `until` request, and not a line breakpoint.
        state_before, was_replaying, breakpoint = playback.state, playback.replaying, playback.breakpoint
        try:
            reached_target = self.main.advance(
                target, inf if breakpoint is None else breakpoint.next_look(run.now)
            )
        except ScenarioError as error:
            self.block(error)
            return False
        if breakpoint is not None and breakpoint.happened(run):
            playback.fire(Trigger.PAUSE)
            playback.breakpoint = breakpoint  # so that viewers learn which breakpoint was reached
            self.emit(at_once=True)
            return False
        if not reached_target:
            return True
        self._reach_target(state_before, was_replaying)
        # If a limit has shortened this slice, more simulation is due at once.
        return target == limit

    def _reach_target(self, state_before: State, was_replaying: bool) -> None:
        """Update the playback and the viewers after a slice that has reached its target, given the playback before it."""
        playback, run = self.playback, self.run
        playback.reached(run.now)
        if was_replaying:
            # The replay is over, so add its samples to the history before the viewers get the complete state.
            self.main.broadcast.take_in()
            if self._replay_key is not None:
                self.main.keep(self._replay_key)  # for others that open the same link
            self.arrive()
        elif self.main.looks_back and run.now >= self.main.present.now:
            # The run of the past has caught up with the latest state, which is shown again.
            self.look_up()
        elif playback.state is not state_before:
            self.emit(at_once=True)
        self.main.changed |= playback.state is not state_before

    def _hurry_limit(self) -> float:
        """Return the virtual time up to which the start-up may be fast-forwarded now, or infinity if no limit applies.

        This also sets the fast-forward speed, or returns to the normal speed when the start-up is over.
        """
        if self._hurry is None or self.playback.state is not State.PLAYING:
            return inf
        compared = [follower.track.run for follower in self.comparison.followers]
        limit = self._hurry.limit(self.run, compared)
        if limit is None:
            self.stop_hurrying()
            return inf
        self._hurry_at(hurrying_speed(self.run, compared))
        return limit

    def stop_hurrying(self) -> None:
        """Stop fast-forwarding through the protocol's start-up for good, and return to the requested speed."""
        self._hurry = None
        self._hurry_at(None)

    def _hurry_at(self, speed: float | None) -> None:
        """Set the fast-forward speed of the start-up (None means the requested speed), and tell the viewers of a change."""
        pace = self.playback.pace
        if speed != pace.hurrying:
            pace.hurrying = speed
            pace.restart()
            self.send_state()

    def block(self, error: ScenarioError) -> None:
        """Pause and report the error, because a rule has raised it or a command of the scenario cannot take effect."""
        was_replaying = self.playback.replaying
        self.playback.fire(Trigger.BLOCK)
        self.playback.stop = stop_of(error)
        self.main.changed = True
        # The error ends the replay early, so viewers need the complete state of the moment reached.
        if was_replaying:
            self.main.broadcast.emit(self.clock())
            self.arrive()
        else:
            self.emit(at_once=True)
        self.main.broadcast.send(ErrorMessage(ref=None, **error.as_dict()))

    def arrive(self) -> None:
        """Finish a replay: send the complete state to the viewers, and call the replay's `on_arrival`."""
        arrived, self._arrived, self._replay_key = self._arrived, None, None
        self.main.resync()
        if arrived is not None:
            arrived()

    def look_up(self) -> None:
        """Return from the past to the present, which resumes running or stays paused as it was before."""
        if self.main.looks_back:
            self.main.look_up()
            self.playback.look_up(self.run.now)
            self.arrive()

    # --- viewers

    def post_for(self, viewer: Viewer, action: Action) -> None:
        """Queue work that a viewer causes. Watchers take turns, so that they can hold up neither the owner nor the run."""
        if viewer.role == "owner":
            self.post(action)
        else:
            self.post_in_turn(viewer, action)

    def emit(self, at_once: bool = False) -> None:
        """Send a frame of each track, and schedule the next frame. `at_once` also sends the throttled messages."""
        now, tracks = self.clock(), self.tracks
        if self.playback.state is State.PLAYING:
            self.playback.pace.mark(now, self.run.now)
        for track in tracks:
            track.broadcast.emit(now, at_once)
        emit_s = self.clock() - now
        interval_s = (
            REPLAY_FRAME_S if any(track.broadcast.replaying for track in tracks) else self.settings.frame_s
        )
        # Keep an even interval between frames. After a late frame, still wait for 60 % of the interval, and after a
        # slow frame wait long enough that frames take at most 1 / FRAME_SHARE of the time.
        self._next_frame = max(
            self._next_frame + interval_s, now + max(0.6 * interval_s, FRAME_SHARE * emit_s)
        )

    def send_state(self) -> None:
        """Send each track's `run` message to its viewers."""
        for track in self.tracks:
            track.broadcast.send(track.broadcast.run_state(), "run")

    def join(self, viewer: Viewer, track: Track) -> None:
        """Send a new viewer the initial state of its track, and update the viewer count that the others see.

        `Playback.enter` has already counted the viewer. Call this in the session's task.
        """
        if viewer.gone:
            return
        viewers_before, record = len(self.viewers), self.record
        if track is self.main:
            moment = None if record.moment is None else asdict(record.moment)
            welcome_fields = {"note": self.note, "moment": moment, "set_back": self.set_back}
            welcome_fields |= self.audience.polls.welcome_fields()
            track.join(viewer, self.comparison.infos(), real_commands=self.real_commands, **welcome_fields)
            self.audience.join(viewer)
        elif track in self.tracks:
            track.join(viewer, [])
        else:
            # The compared track was removed after the viewer had connected to it.
            viewer.dismiss("the comparison has ended", Close.UNKNOWN_SESSION)
        # A running session with very many viewers leaves the update to its next regular `run` message.
        if (track is self.main or len(self.viewers) != viewers_before) and not self.plays_for_crowd:
            self.send_state()

    def leave(self, viewer: Viewer, track: Track) -> None:
        """Remove a viewer who has disconnected. Call this in the session's task."""
        viewers_before = self.playback.viewers
        self.playback.leave(self.clock(), track.id)
        self.playback.hold(viewer, False)
        track.broadcast.leave(viewer)
        if track is self.main:
            self.audience.polls.recount()
        # A running session with very many viewers leaves the update to its next regular `run` message.
        if (track is self.main or self.playback.viewers != viewers_before) and not self.plays_for_crowd:
            self.send_state()

    def notice(self) -> None:
        """Reset the idle timer because a request needs the run, so that a replay continues even without viewers."""
        self.playback.left_at = self.clock()

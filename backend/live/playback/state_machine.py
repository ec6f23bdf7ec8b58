"""Defines a session's playback state machine, which has no sockets, tasks or clock of its own.

Theory of operation. `TRANSITIONS` lists which triggers are legal in each state, and the state that follows. Triggers come
from the messages of viewers, from the run's progress, and from time passing without a viewer. `fire` refuses whatever the
table does not list, and then changes nothing. The session, which has the run and the wall clock, repeats three steps:
it asks `target` how far to simulate now, simulates a slice, and calls `reached` when the run is there. Wall times are
seconds of any monotonic clock.

A replay simulates up to `goal` as fast as it can: for an opened link, another branch of the session, a moment of the past,
or a session that comes back from disk without a usable snapshot. Commands are illegal meanwhile, because "now" is not a
moment that the user sees; the session lets them wait for its end. What follows a replay is part of the state: REPLAYING
pauses there, and CATCHING_UP continues to run.

Looking at the past is independent of these states: `present` then records the status of the run when it was left. The same
table holds for the past run that is shown instead, which can also be run and stepped, up to the time of the present.
"""

from collections import Counter
from enum import Enum
from typing import NamedTuple

from backend.catalogue.run_problems import Stop, stop_for
from backend.live.playback.clock import Pace
from backend.live.playback.run_until import Breakpoint
from engine.core.errors import ScenarioError


class State(Enum):
    """What a session is doing."""

    READY = "ready"
    """The run starts as soon as somebody watches."""
    PAUSED = "paused"
    PLAYING = "playing"
    """Virtual time follows the wall clock."""
    STEPPING = "stepping"
    """The run advances to the end of one step, then pauses."""
    REPLAYING = "replaying"
    CATCHING_UP = "catching up"
    ENDED = "ended"
    """The session has used up its virtual time."""


class Trigger(Enum):
    """What makes a session change its state. The first six follow from messages of viewers."""

    PLAY = "play"
    PAUSE = "pause"
    STEP = "step"
    COMMAND = "command"
    SWITCH = "switch"
    SEEK = "seek"
    WATCH = "a viewer is here"
    DESERT = "nobody has watched for a while"
    ARRIVE = "the goal is reached"
    BLOCK = "the next command of the document cannot take effect"
    END = "no virtual time is left"


TRANSITIONS: dict[State, dict[Trigger, State]] = {
    State.READY: {
        Trigger.WATCH: State.PLAYING,
        Trigger.END: State.ENDED,
    },
    State.PAUSED: {
        Trigger.PLAY: State.PLAYING,
        Trigger.PAUSE: State.PAUSED,
        Trigger.STEP: State.STEPPING,
        Trigger.COMMAND: State.PAUSED,
        Trigger.SWITCH: State.REPLAYING,
        Trigger.SEEK: State.REPLAYING,
        Trigger.END: State.ENDED,
    },
    State.PLAYING: {
        Trigger.PLAY: State.PLAYING,
        Trigger.PAUSE: State.PAUSED,
        Trigger.STEP: State.STEPPING,
        Trigger.COMMAND: State.PLAYING,
        Trigger.SWITCH: State.CATCHING_UP,
        Trigger.SEEK: State.REPLAYING,
        Trigger.DESERT: State.PAUSED,
        Trigger.BLOCK: State.PAUSED,
        Trigger.END: State.ENDED,
    },
    State.STEPPING: {
        Trigger.PLAY: State.PLAYING,
        Trigger.PAUSE: State.PAUSED,
        Trigger.STEP: State.STEPPING,
        Trigger.COMMAND: State.STEPPING,
        Trigger.SWITCH: State.REPLAYING,
        Trigger.SEEK: State.REPLAYING,
        Trigger.ARRIVE: State.PAUSED,
        Trigger.BLOCK: State.PAUSED,
    },
    State.REPLAYING: {
        Trigger.PLAY: State.CATCHING_UP,
        Trigger.PAUSE: State.REPLAYING,
        Trigger.SEEK: State.REPLAYING,
        Trigger.ARRIVE: State.PAUSED,
        Trigger.BLOCK: State.PAUSED,
    },
    State.CATCHING_UP: {
        Trigger.PLAY: State.CATCHING_UP,
        Trigger.PAUSE: State.REPLAYING,
        Trigger.SEEK: State.REPLAYING,
        Trigger.ARRIVE: State.READY,
        Trigger.BLOCK: State.PAUSED,
    },
    State.ENDED: {
        Trigger.PAUSE: State.ENDED,
        Trigger.COMMAND: State.ENDED,
        Trigger.SWITCH: State.REPLAYING,
        Trigger.SEEK: State.REPLAYING,
    },
}

REPLAYS = (State.REPLAYING, State.CATCHING_UP)
WITH_GOAL = (State.STEPPING, *REPLAYS)


class Present(NamedTuple):
    """The time, running state and speed of the present run when the session began to show its past."""

    t: float
    playing: bool
    speed: float


class Playback:
    """The state of one session, its pace and its number of viewers, for a run that begins at t.

    `goal`: a virtual time to replay to first. `play`: run on from there as soon as somebody watches. `end_s`: how much
    virtual time the session may use. `pause_s`: the wall time without a viewer after which the simulation stops.
    """

    def __init__(
        self,
        wall: float,
        t: float,
        *,
        end_s: float,
        pause_s: float,
        speed: float,
        goal: float | None,
        play: bool,
    ) -> None:
        self.end_s, self.pause_s = end_s, pause_s
        self.pace = Pace(speed)
        self.goal: float | None = None
        self.present: Present | None = None  # None while the present is shown
        self.breakpoint: Breakpoint | None = None  # cleared by the next transition
        self.at_breakpoint = False  # paused at a line of code, until the owner moves the run
        self.stop: Stop | None = None  # why the run is blocked; cleared by the next attempt to continue
        self.sockets: Counter[str] = Counter()  # by track
        self.left_at = wall  # when the last viewer went, or somebody asked for the run
        self._holders: set[object] = set()
        self._rest(t, play)
        if goal is not None:
            self.state, self.goal = State.CATCHING_UP if play else State.REPLAYING, goal

    @property
    def problem(self) -> str:
        """Why the run is blocked, or "" if it is not."""
        return self.stop.reason if self.stop else ""

    @problem.setter
    def problem(self, reason: str) -> None:
        self.stop = stop_for(reason) if reason else None

    @property
    def replaying(self) -> bool:
        return self.state in REPLAYS

    @property
    def latest(self) -> float:
        """The latest virtual time that can be shown."""
        return self.end_s if self.present is None else self.present.t

    @property
    def playing(self) -> bool:
        """Whether virtual time passes, or will after the replay."""
        return self.state in (State.PLAYING, State.CATCHING_UP)

    @property
    def is_held(self) -> bool:
        """Whether the run waits for a holder. A held run achieves no speed, so it stays behind until it is released."""
        is_free = self.state is State.PLAYING and self.breakpoint is None
        return bool(self._holders) and is_free and self.pace.is_behind

    def hold(self, holder: object, holds: bool) -> None:
        """Make the run wait for `holder` whenever it has fallen behind, or end that. A run towards a goal never waits."""
        was_held = self.is_held
        self._holders = self._holders | {holder} if holds else self._holders - {holder}
        if was_held and not self.is_held:
            self.pace.restart()

    # --- transitions

    def check(self, trigger: Trigger) -> None:
        """Raise ScenarioError if the trigger is illegal now."""
        # A seek may replace a replay into the past, but not a replay that is still rebuilding the latest state.
        interrupts_rebuild = trigger is Trigger.SEEK and self.replaying and self.present is None
        if trigger not in TRANSITIONS[self.state] or interrupts_rebuild:
            problem, allowed = f"not possible while the run is {self.state.value}", "another attempt later"
            if self.replaying:
                problem, allowed = "the run is being replayed", "another attempt when the replay has finished"
            elif self.state is State.ENDED:
                problem, allowed = (
                    "the session has used up its virtual time",
                    "undo, a look at the past, or a new session",
                )
            raise ScenarioError(trigger.value, self.state.value, allowed, problem)

    def fire(self, trigger: Trigger, goal: float | None = None) -> None:
        """Make the state transition for this trigger. Raises ScenarioError if the trigger is illegal in the current state.

        `goal` is the virtual time to simulate to, for the triggers STEP, SWITCH and SEEK.
        """
        self.check(trigger)
        self.state = TRANSITIONS[self.state][trigger]
        if goal is not None:
            self.goal = min(goal, self.latest)
        elif self.state not in WITH_GOAL:
            self.goal = None
        # Each transition cancels an `until` condition, and each except a pause clears the error that blocked the run.
        self.breakpoint = None
        if trigger is not Trigger.PAUSE:
            self.stop = None
        self.pace.restart()
        # READY only waits for a viewer, so the run starts at once if there is one.
        if self.state is State.READY and self.viewers:
            self.fire(Trigger.WATCH)

    def set_speed(self, speed: float) -> None:
        """Set the speed in virtual seconds per second."""
        self.pace.speed = speed
        self.pace.restart()

    # --- the past

    def look_back(self, t: float, now: float) -> None:
        """Begin a replay to the past time t, and remember the present, which is at `now`. Raises ScenarioError."""
        playing = self.playing
        self.check(Trigger.SEEK)
        if self.present is None:
            self.present = Present(now, playing, self.pace.speed)
        self.fire(Trigger.SEEK, goal=t)

    def look_up(self, t: float) -> None:
        """Return from the past to a present at time t, and restore the present's speed and running state."""
        if self.present is not None:
            play, self.pace.speed = self.present.playing, self.present.speed
            self.present = None
            self._rest(t, play)

    def _rest(self, t: float, play: bool) -> None:
        """Clear the goal, and enter the state for a run at time t: ended, running if `play` is set, or else paused."""
        self.goal = self.breakpoint = None
        self.pace.restart()
        self.state = State.ENDED if t >= self.end_s else State.READY if play else State.PAUSED
        if self.state is State.READY and self.viewers:
            self.fire(Trigger.WATCH)

    # --- viewers

    @property
    def viewers(self) -> int:
        """The number of people who watch, which is the largest number of sockets on any track."""
        return max(self.sockets.values(), default=0)

    def enter(self, track: str = "") -> None:
        """Count a new viewer of a track, and start the run if it was waiting for a viewer."""
        self.sockets[track] += 1
        if self.state is State.READY:
            self.fire(Trigger.WATCH)

    def leave(self, wall: float, track: str = "") -> None:
        """Stop counting a viewer of a track, and record the wall time at which it left."""
        self.sockets -= Counter([track])
        self.left_at = wall

    def alone_s(self, wall: float) -> float:
        """Return the number of seconds for which the session has had no viewer."""
        return 0.0 if self.viewers else wall - self.left_at

    # --- time

    def target(self, wall: float, t: float) -> float | None:
        """Return the virtual time that a run at time t should reach now, or None to wait for a message or a viewer."""
        # A session that has had no viewer for too long stops simulating.
        if self.alone_s(wall) > self.pause_s:
            if self.state is State.PLAYING:
                self.fire(Trigger.DESERT)
            return None
        if self.state is State.PLAYING:
            return None if self.is_held else min(self.pace.target(wall, t), self.latest)
        return self.goal

    def reached(self, t: float) -> None:
        """Report that the run has finished time t. This ends a step or replay at its goal, and a session at its limit."""
        if self.goal is not None and t >= self.goal:
            self.fire(Trigger.ARRIVE)
        if self.present is None and t >= self.end_s and Trigger.END in TRANSITIONS[self.state]:
            self.fire(Trigger.END)

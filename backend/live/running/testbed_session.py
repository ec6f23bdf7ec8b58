"""Shows a testbed of real processes as a session. Its time is the wall clock, and it cannot be replayed."""

import secrets
from math import inf
from typing import Any

from backend.live.playback.clock import Pace
from backend.live.running.session import Session
from backend.live.timeline.session_start import Start
from backend.live.wire.classroom import Ask, ClosePoll, Look, Point, ReopenPoll
from backend.live.wire.controls import Command, Play
from backend.live.wire.unions import WATCHERS_MAY
from backend.real import testbed
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TIME_S
from engine.run.run import Run
from engine.scenario.scenario import load_event

IN_REAL_TIME = (
    *WATCHERS_MAY,
    Play,
    Command,
    Point,
    Look,
    Ask,
    ReopenPoll,
    ClosePoll,
)


class RealPace(Pace):
    """The clock of the processes, which never waits for the session."""

    def __init__(self, run: Run) -> None:
        super().__init__()
        self._clock = testbed.mirror_of(run).clock

    def target(self, wall: float, t: float) -> float:
        """Return the current time of the testbed's clock, but no earlier than the run's time t. `wall` is not needed."""
        return max(t, round(self._clock(), 4))


class RealSession(Session):
    """A session that shows a testbed's `real_run`. The nodes start when the first viewer arrives."""

    real_commands = testbed.COMMANDS

    def __init__(self, run: Run, settings: Settings) -> None:
        own = settings.model_copy(update={"snapshots_mb": 0, "pause_s": inf, "max_virtual_s": MAX_TIME_S})
        super().__init__(secrets.token_hex(8), secrets.token_urlsafe(24), run, own, Start(play=True))
        self.playback.pace = RealPace(run)
        self.record.sound = False  # never save it: it would be loaded as a simulation

    def check(self, message: Any) -> None:
        """Raise ScenarioError for a viewer's request that a testbed of real processes cannot carry out, such as a pause."""
        if not isinstance(message, IN_REAL_TIME):
            problem = "a testbed runs in real time, so it cannot be paused or replayed"
            raise ScenarioError(message.type, "a testbed", "a simulated run", problem)
        if isinstance(message, Command):
            testbed.check_command(load_event({**message.event, "t": 0.0}), "event")

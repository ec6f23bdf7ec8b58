"""Checks whether a session's protocol fails in a counterexample, once for each session, however many viewers ask."""

import sys
from collections import Counter
from dataclasses import dataclass
from weakref import WeakKeyDictionary

from backend.live.playback.clock import cpu_time
from backend.live.tracks.track import Track
from engine.check.play import GivenUp
from engine.check.verdict import MOST_NODES, verdict
from engine.core.errors import ScenarioError
from engine.run.code.types import Verdict, VerdictAnswer
from engine.scenario.scenario import Scenario

MOST_COMMANDS = 2_000
"""The time limit is not checked between the commands of one second, so their number is limited."""
MOST_IN_ALL = 5_000
"""It takes more than 4,096 publications to fill the largest memory that an exercise allows."""
CPU_S = 25.0 if sys.platform == "emscripten" else 8.0
"""Python in a browser is slower and serves only one user. The web UI ends it after 30 s without an answer."""


@dataclass
class VerdictQuestion:
    """A request for the checker's verdict, which caches its result.

    `scenario` is the scenario without the owner's commands, or None if it is too large to be a counterexample.
    """

    scenario: Scenario | None
    answer: VerdictAnswer | None = None

    def find(self) -> VerdictAnswer:
        """Return the checker's verdict on whether the protocol meets the scenario's expectation, cached after one call.

        The verdict is None if the scenario is too large, invalid or takes too long.
        The owner's and a watcher's thread may call this at once. A thread that gives up keeps any cached verdict.
        """
        deadline = cpu_time() + CPU_S

        def check_time() -> None:
            if cpu_time() > deadline:
                raise GivenUp

        if self.answer is None:
            try:
                result = None if self.scenario is None else verdict(self.scenario, check_time)
            except GivenUp, ScenarioError:
                result = None
            if result is not None:
                self.answer = {
                    "verdict": Verdict(
                        fails=result.fails,
                        t=result.t,
                        node=result.node,
                        should=result.should,
                        happened=result.happened,
                    )
                }
            elif self.answer is None:
                self.answer = {"verdict": None}
        return self.answer


_asked: WeakKeyDictionary[Track, VerdictQuestion] = WeakKeyDictionary()


def verdict_question(track: Track) -> VerdictQuestion:
    """Return the cached request to check whether the protocol meets the expectation (`expect`) in the track's scenario.

    Commands given during the session are left out, and a large scenario is not checked. Call this in the session's task.
    """
    if track not in _asked:
        run = track.present
        scenario = run.scenario.model_copy(
            update={"events": run.scenario.events[: track.shared.first_command]}
        )
        events = scenario.events
        # The limits apply to the nodes, to all commands, and to the commands within any one second of virtual time.
        is_small = (
            len(run.network.ids) <= MOST_NODES
            and len(events) <= MOST_IN_ALL
            and max(Counter(int(event.t) for event in events).values(), default=0) <= MOST_COMMANDS
        )
        _asked[track] = VerdictQuestion(scenario if is_small else None)
    return _asked[track]

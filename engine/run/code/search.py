"""Finds the next or the previous step of a run in which a rule reaches a breakpoint.

As in `step.py`, the run itself is never watched: a copy is replayed with traced rules. A simulation cannot run backwards,
so a backward search replays ever longer windows of the past until a window contains a hit.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from math import inf, nextafter
from typing import Any, NamedTuple

from engine.core.errors import ScenarioError
from engine.run.code.files import Files
from engine.run.code.lines import recorded, unfused, whole_statements
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped

WINDOW_EVENTS = 500
"""The approximate size of the first window of a backward search."""
SLICE_EVENTS = 5_000


@dataclass(frozen=True)
class Target:
    """A breakpoint. `lines` are line numbers by file (empty: any line), `sends` are message names, `node` is a node id."""

    lines: dict[str, Sequence[int]]
    sends: str | Sequence[str] | None = None
    node: str | None = None

    @property
    def messages(self) -> Sequence[str]:
        """The names of the message types at whose sending the breakpoint stops, always as a sequence."""
        return (self.sends,) if isinstance(self.sends, str) else self.sends or ()


class Position(NamedTuple):
    """A point in a run: the time t, and the number of engine events that have been simulated."""

    t: float
    events: int


class Outcome(NamedTuple):
    """The result of a search. `hit` is the end of the step that was found; without a hit, the search got to `reached`."""

    hit: Position | None
    reached: float
    cut_short: bool = False
    fails: bool = False
    """A rule raises an error at the time `reached`, before any hit."""


class _OutOfTime(Exception):
    pass


class _RuleFailed(Exception):
    def __init__(self, t: float) -> None:
        self.t = t


@dataclass
class Search:
    """A search for a breakpoint in replays of a run.

    `start` returns a copy of the run at or before a time. The search ends early once `is_over` returns True.
    """

    start: Callable[[float], Run]
    files: Files
    target: Target
    is_over: Callable[[], bool]

    def forwards(self, here: Position, until: float) -> Outcome:
        """Find the first step after `here`, up to the time `until`, that reaches the breakpoint. Raises ScenarioError."""
        reached = here.t
        try:
            for step, hit_event in self._steps(here.t, until):
                reached = step.t
                # `hit_event` is infinite for a step that does not reach the breakpoint.
                if hit_event < inf and step > here:
                    return Outcome(step, reached)
        except _OutOfTime:
            return Outcome(None, reached, cut_short=True)
        except _RuleFailed as failed:
            return Outcome(None, failed.t, fails=True)
        return Outcome(None, until)

    def ahead(self, here: Position, until: float) -> Iterator[tuple[Position, bool]]:
        """Yield each step after `here`, and whether it reaches the breakpoint, up to the time `until` or an error."""
        with suppress(_OutOfTime, _RuleFailed, ScenarioError):
            for step, hit in self._steps(here.t, until):
                if step > here:
                    yield step, hit < inf

    def backwards(self, here: Position, events_per_s: float, *, partly: bool = False) -> Outcome:
        """Find the last step that reaches the breakpoint and ends at or before `here`. Raises ScenarioError.

        Windows of the past are replayed, each earlier than the last and twice as long, until one has a hit or begins at 0.
        `events_per_s` estimates the rate of events, from which the length of the first window follows.
        `partly`: a step also counts if only its hit lies before `here`. A live command can begin within a step, because
        a replay makes one step of all commands of an instant.
        """
        observed_events_per_s = here.events / max(1.0, here.t)  # `events_per_s` knows only declared timers
        end, window_s = here.t, WINDOW_EVENTS / max(1.0, events_per_s, observed_events_per_s)
        while True:
            begin = max(0.0, end - window_s)
            hits = []
            try:
                with suppress(_RuleFailed):  # the steps before the error remain
                    for step, hit_event in self._steps(begin, end):
                        if (hit_event < inf and step <= here) or (partly and hit_event < here.events):
                            hits.append(step)
            except _OutOfTime:
                return Outcome(None, end, cut_short=True)
            if hits or begin == 0.0:
                return Outcome(hits[-1] if hits else None, begin)
            end, window_s = begin, 2 * window_s

    def _steps(self, begin: float, end: float) -> Iterator[tuple[Position, float]]:
        """Replay the run from time `begin` to `end` inclusive, and yield (position after the step, hit) for each step.

        `hit` is the engine's event count when a rule of that step first reached the breakpoint, or infinity if none did.
        """
        # Advance untraced to just before `begin`, in slices, so that the time limit is checked in between.
        before = nextafter(begin, -inf)
        run = self.start(before)
        while run.now < before and not run.advance(before, SLICE_EVENTS):
            self._check_time()
        # Only the interpreted engine can be traced.
        run.leave_compiled(judged=False)
        watch = _Watch(run, self.files, self.target)
        with unfused(watch.sim):
            while _next_time(run) <= end:
                self._check_time()
                watch.first_hit = inf
                try:
                    run.step_event()
                except ScenarioError:
                    # An error in a plug-in's rule stops the run, and thus ends the search at this time.
                    if has_stopped(run):
                        raise _RuleFailed(run.now) from None
                    raise
                if run.now <= end:
                    yield Position(run.now, run.events), watch.first_hit

    def _check_time(self) -> None:
        """Abort the search with _OutOfTime if the caller's `is_over` says that its time limit has passed."""
        if self.is_over():
            raise _OutOfTime


def _next_time(run: Run) -> float:
    """Return the time of the run's next event or command, or infinity if there is none."""
    times = run.simulation.sim.next_time(), run.schedule.due, run.simulation.next_release
    return min((t for t in times if t is not None), default=inf)


class _Watch:
    """Wraps the rules of a run, and notes when a rule reaches the target.

    `first_hit`: the engine's count of events when that rule began; infinity: no rule has reached the target.
    """

    def __init__(self, run: Run, files: Files, target: Target) -> None:
        """Wrap all timer rules and message handlers of the run, so that they test for the breakpoint `target`."""
        self.first_hit = inf
        self.sim = sim = run.simulation.interpreted().sim
        self._run, self._files, self._node = run, files, target.node
        self._lines = {
            file: set(whole_statements(files.texts[file], lines)) for file, lines in target.lines.items()
        }
        self._kinds = [
            k for k, message in enumerate(run.protocol.messages) if message.name in target.messages
        ]
        sim.timers[:] = map(self._watched, sim.timers)
        sim.handlers[:] = map(self._watched, sim.handlers)
        # The wrappers have no fused form, which would handle all receivers of a broadcast in one call.
        sim.fused.update(dict.fromkeys(sim.handlers))

    def _sent(self) -> int:
        """Return the number of messages of the breakpoint's kinds that have been sent so far."""
        return sum(self.sim.counts[kind] for kind in self._kinds)

    def _watched(self, rule: Callable[..., None]) -> Callable[..., None]:
        """Wrap a rule so that it sets `first_hit` when it reaches the breakpoint."""

        def call(st: Any, net: Any, v: int, *received: Any) -> None:
            if self._node is not None and self._run.network.ids[v] != self._node:
                rule(st, net, v, *received)
                return
            sent_before, events_before = self._sent(), self.sim.events
            with recorded(self._files.of_frame) as executed_lines:
                rule(st, net, v, *received)
            # The rule hits if it sent a watched message or ran a watched line. A file without lines matches any line.
            if self._sent() > sent_before or any(
                file in executed_lines and (not lines or not lines.isdisjoint(executed_lines[file]))
                for file, lines in self._lines.items()
            ):
                self.first_hit = min(self.first_hit, events_before)

        return call

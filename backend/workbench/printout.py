"""Logs what the runs of edited code have printed, up to the moment that is shown.

To show a moment of the past, a session simulates a new run from a snapshot, which prints some lines again. So each run has
a log of its own, and the lines of each moment are taken from only one log.
"""

import sys
import weakref
from collections import deque
from itertools import groupby
from math import inf
from operator import itemgetter
from traceback import walk_stack

from engine.run.run import Run

Line = tuple[int, str]
"""The line of a call of `print`, and its text."""
Moment = tuple[float, int]
"""A time, and the number of commands that were executed before. Commands divide the events of one time."""
MOST_SHOWN = 200
MOST_LOGGED = 2_000  # for each run, so that stepping back still finds lines
MOST_ENDED = 8  # logs of runs that no longer exist


class _Log:
    """The lines that one run has printed, each with its moment. The log does not keep the run alive."""

    def __init__(self, run: Run) -> None:
        self.run, self.scenario = weakref.ref(run), run.scenario
        # This list grows with the run, whereas the scenario gets a live command only afterwards.
        self.commands = run.schedule.played
        self.lines: deque[tuple[Moment, Line]] = deque(maxlen=MOST_LOGGED)


class Printout:
    """The lines of all runs, and the lines that were printed outside a run, such as while the file was loaded."""

    def __init__(self) -> None:
        self._outside: deque[Line] = deque(maxlen=MOST_SHOWN)
        self._logs: list[_Log] = []

    def add(self, line: Line) -> None:
        """Append a printed line to the log of the run on the call stack, and create that log if necessary.

        A line from outside any run is logged only if no run has printed anything yet.
        """
        run = _calling_run()
        if run is None:
            if not self._logs:  # later lines would repeat with each replay
                self._outside.append(line)
            return
        log = next((log for log in self._logs if log.run() is run), None)
        if log is None:
            # `log.run` is a weak reference. The logs of runs that no longer exist are limited by dropping the shortest.
            ended = [log for log in self._logs if log.run() is None]
            if len(ended) >= MOST_ENDED:
                self._logs.remove(min(ended, key=lambda log: len(log.lines)))
            self._logs.append(log := _Log(run))
        log.lines.append((_moment_of(run), line))

    def outside_runs(self) -> Printout:
        """A copy without the lines of runs."""
        copy = Printout()
        copy._outside.extend(self._outside)
        return copy

    def until(self, shown: Run | None) -> list[Line]:
        """Return the latest printed lines up to the current time of the run `shown`, the oldest first.

        If `shown` is None, the lines are those of the newest run.
        """
        if shown is None:
            return [*self._outside, *(line for log in self._logs[-1:] for _, line in log.lines)][-MOST_SHOWN:]
        moments = self._moments(shown)
        return [*self._outside, *(line for t in sorted(moments) for line in moments[t])][-MOST_SHOWN:]

    def _moments(self, shown: Run) -> dict[Moment, list[Line]]:
        """Return the lines that were printed in the history of the run `shown`, by moment: (time, commands executed).

        The log of any run counts up to the moment at which that run diverges from `shown`. If several logs have a moment,
        the log with the most lines for it is used.
        """
        moments: dict[Moment, list[Line]] = {}
        for log in self._logs:
            if (run := log.run()) is not None:
                log.scenario = run.scenario  # a live command writes the sizes of tables into its parameters
            same_until_s, same_commands = _same_until(log, shown)
            # A single step stops within a moment, and another run may have gone further.
            includes_present = log.run() is shown or shown.before_step is None
            for moment, group in groupby(log.lines, itemgetter(0)):
                if (
                    moment[0] <= same_until_s
                    and moment[1] <= same_commands
                    and (includes_present or moment != _moment_of(shown))
                ):
                    moments[moment] = max(moments.get(moment, []), [line for _, line in group], key=len)
        return moments


def _moment_of(run: Run) -> Moment:
    """Return the run's current time and the number of commands that it has executed."""
    return run.now, len(run.schedule.played)


def _calling_run() -> Run | None:
    """Return the nearest `Run` on the call stack, or None outside a run."""
    for frame, _ in walk_stack(sys._getframe(1)):
        # A run that is still being constructed does not count.
        is_method = frame.f_code.co_varnames[:1] == ("self",) and frame.f_code.co_name != "__init__"
        if is_method and isinstance(run := frame.f_locals.get("self"), Run) and hasattr(run, "simulation"):
            return run
    return None


def _same_until(log: _Log, shown: Run) -> Moment:
    """Return the (time, number of commands) up to which the logged run and the run `shown` are identical.

    They diverge at the first command that differs. With another protocol, radio, seed or topology, the time is -inf.
    """
    for part in ("protocol", "radio", "seed", "topology"):
        if getattr(log.scenario, part) != getattr(shown.scenario, part):
            return -inf, 0
    logged = iter(log.commands.items())
    for same_commands, (index, command) in enumerate(shown.schedule.played.items()):
        if next(logged, None) != (index, command):
            return command.t, same_commands
    return _moment_of(shown)

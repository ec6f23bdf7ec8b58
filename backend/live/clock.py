"""Virtual time against the wall clock: how far to play now, the measured speed, and how much fits in a slice."""

import asyncio
import time
from collections import deque
from collections.abc import Callable
from typing import TypeVar

from engine.core.deprecation import keep_constants

MAX_LAG_S = 0.25
"""Wall time that a run may be behind. What is lost beyond that is not made up for."""


SHORTEST_SHARE = 0.2
"""Part of a slice that is left to a run, however many others are busy."""

cpu_time: Callable[[], float] = getattr(time, "thread_time", time.process_time)
"""The CPU time of this thread in seconds. A browser has only one thread, and no clock for it."""


class Pace:
    """The clock of one run. Wall times in seconds of any monotonic clock."""

    def __init__(self, speed: float = 1.0) -> None:
        self.speed = speed
        self.hurrying: float | None = None  # a speed that applies instead, during the start-up
        self._start: tuple[float, float] | None = None
        self._marks: deque[tuple[float, float]] = deque()

    def restart(self) -> None:
        """Measure from the next call of `target`: after a pause, a change of speed, or a jump in time."""
        self._start = None
        self._marks.clear()

    def target(self, wall: float, t: float) -> float:
        """The virtual time due now, for a run that is at t: at most `MAX_LAG_S` ahead."""
        if self._start is None:
            self._start = wall, t
        speed = self.hurrying or self.speed
        due = self._start[1] + (wall - self._start[0]) * speed
        if due - t > MAX_LAG_S * speed:
            due = t + MAX_LAG_S * speed
            self._start = wall, due
        return max(t, round(due, 4))

    def mark(self, wall: float, t: float) -> None:
        """Note where the run is, for `achieved`."""
        self._marks.append((wall, t))
        while len(self._marks) > 2 and self._marks[1][0] < wall - 1.0:
            self._marks.popleft()

    def achieved(self) -> float:
        """Virtual seconds a second over the last second or so; at first, the speed asked for."""
        if len(self._marks) < 2:
            return self.speed
        (w0, t0), (w1, t1) = self._marks[0], self._marks[-1]
        return (t1 - t0) / (w1 - w0) if w1 - w0 > 0.2 else self.speed


T = TypeVar("T")


class Load:
    """How many runs of a process have more to do than one slice, and the worker threads that build runs, two at a time."""

    def __init__(self) -> None:
        self.busy = 0
        self._building = asyncio.Semaphore(2)

    async def build(self, make: Callable[[], T]) -> T:
        """What `make` returns, which may take seconds on a big network."""
        async with self._building:
            return await asyncio.to_thread(make)


class Slices:
    """How many engine events fit in a slice of `slice_s` seconds, estimated from the slices before.

    The more runs are busy, the shorter their slices, so that each gets its turn as often as before.
    """

    def __init__(self, slice_s: float, load: Load | None = None) -> None:
        self.slice_s, self.load = slice_s, load or Load()
        self._busy = False
        self.restart()

    def restart(self) -> None:
        """Forget the estimate: another engine plays."""
        self._rate = 50_000.0

    @property
    def budget(self) -> int:
        share = min(1.0, max(SHORTEST_SHARE, 3.0 / max(1, self.load.busy)))
        return max(1, int(self._rate * self.slice_s * share))

    def busy(self, busy: bool) -> None:
        """Whether this run has more to do at once."""
        self.load.busy += busy - self._busy
        self._busy = busy

    def learn(self, events: int, took: float) -> None:
        """A slice of `events` took so many seconds. The estimate falls at once, then at most doubles each time."""
        if events == 0 or took <= 0.0:
            return
        rate = events / took
        if rate < self._rate:
            self._rate = 2.0 / (1.0 / rate + 1.0 / self._rate)
        else:
            self._rate = min(0.8 * self._rate + 0.2 * rate, 2.0 * self._rate)


keep_constants(__name__, "Settings.slice_s", SLICE_S=0.008)

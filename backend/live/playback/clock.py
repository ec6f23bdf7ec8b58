"""Paces virtual time against the wall clock, measures the achieved speed, and sizes the slices of simulation."""

import asyncio
import time
from collections import deque
from collections.abc import Callable
from typing import TypeVar

MAX_LAG_S = 0.25
"""The wall time by which a run may fall behind. The run does not catch up on any longer delay."""
BEHIND_SHARE = 0.8
"""A run that achieves less than this share of its speed has fallen behind."""

SHORTEST_SHARE = 0.2
"""The fraction of a full slice that a run always gets, however many other runs are busy."""

cpu_time: Callable[[], float] = getattr(time, "thread_time", time.process_time)
"""The CPU time of this thread in seconds. A browser has only one thread, and no thread clock."""


class Pace:
    """Maps wall time to the virtual time of one run. Wall times are seconds of any monotonic clock."""

    def __init__(self, speed: float = 1.0) -> None:
        self.speed = speed
        self.hurrying: float | None = None  # a speed that applies instead, during the start-up
        self._start: tuple[float, float] | None = None
        self._marks: deque[tuple[float, float]] = deque()

    def restart(self) -> None:
        """Start measuring anew at the next call of `target`, after a pause, a change of speed or a jump in time."""
        self._start = None
        self._marks.clear()

    def target(self, wall: float, t: float) -> float:
        """Return the virtual time that a run at time t should reach now, at most `MAX_LAG_S` of wall time ahead."""
        # `_start` is the pair (wall time, virtual time) from which the target is extrapolated.
        if self._start is None:
            self._start = wall, t
        speed = self.hurrying or self.speed
        target_t = self._start[1] + (wall - self._start[0]) * speed
        if target_t - t > MAX_LAG_S * speed:
            # The run has fallen too far behind, so give up the excess and extrapolate from here.
            target_t = t + MAX_LAG_S * speed
            self._start = wall, target_t
        return max(t, round(target_t, 4))

    def mark(self, wall: float, t: float) -> None:
        """Record that the run was at virtual time t at this wall time, for `achieved`."""
        self._marks.append((wall, t))
        # Keep only the marks of the last second, and the mark before them.
        while len(self._marks) > 2 and self._marks[1][0] < wall - 1.0:
            self._marks.popleft()

    def achieved(self) -> float:
        """Return the measured speed over about the last second, or the requested speed if there are too few marks."""
        if len(self._marks) < 2:
            return self.speed
        (first_wall, first_t), (last_wall, last_t) = self._marks[0], self._marks[-1]
        return (last_t - first_t) / (last_wall - first_wall) if last_wall - first_wall > 0.2 else self.speed

    @property
    def is_behind(self) -> bool:
        """Whether the run has lately been clearly slower than requested."""
        return self.achieved() < BEHIND_SHARE * self.speed


T = TypeVar("T")


class Load:
    """Counts the busy runs of a process, and limits the work in worker threads to two jobs at a time."""

    def __init__(self) -> None:
        self.busy = 0
        self._building = asyncio.Semaphore(2)

    async def build(self, make: Callable[[], T]) -> T:
        """Call `make` in a worker thread and return its result. Building a large run may take seconds."""
        async with self._building:
            return await asyncio.to_thread(make)


class Slices:
    """Estimates from earlier slices how many engine events can be simulated in a slice of `slice_s` seconds.

    The more runs are busy, the shorter their slices, so that each run gets its turn as often as before.
    """

    def __init__(self, slice_s: float, load: Load | None = None) -> None:
        self.slice_s, self.load = slice_s, load or Load()
        self._busy = False
        self.restart()

    def restart(self) -> None:
        """Reset the estimated event rate, as is needed when the run changes to another engine."""
        self._rate = 50_000.0

    @property
    def budget(self) -> int:
        """How many engine events to simulate before yielding to other tasks; fewer if over three runs are busy."""
        share = min(1.0, max(SHORTEST_SHARE, 3.0 / max(1, self.load.busy)))
        return max(1, int(self._rate * self.slice_s * share))

    def busy(self, busy: bool) -> None:
        """Record in the shared `Load` whether this run needs another slice immediately."""
        self.load.busy += busy - self._busy
        self._busy = busy

    def learn(self, events: int, took: float) -> None:
        """Update the estimated events per second from a slice of simulation with `events` events that took `took` seconds.

        The estimate falls quickly (harmonic mean) and rises slowly, so that slices rarely take too long.
        """
        if events == 0 or took <= 0.0:
            return
        rate = events / took
        if rate < self._rate:
            self._rate = 2.0 / (1.0 / rate + 1.0 / self._rate)
        else:
            # This is an exponential moving average, limited to twice the previous estimate.
            self._rate = min(0.8 * self._rate + 0.2 * rate, 2.0 * self._rate)

"""Draws random times: the arrivals of a Poisson process, and exponentially distributed durations."""

from collections.abc import Iterator

from engine.core.portable_math import log
from engine.core.rng import Stream


def poisson(stream: Stream, rate: float, start: float, end: float) -> Iterator[float]:
    """Yield the times of a Poisson process with `rate` events per second from `start` to `end`, rounded to microseconds."""
    t = start
    while rate > 0.0:
        # The gaps are exponentially distributed. The logarithm is at most 0, so the subtraction advances the time.
        t -= log(1.0 - stream.uniform()) / rate
        if t > end:
            return
        yield min(end, max(start, round(t, 6)))


def exponential(stream: Stream, mean: float) -> float:
    """A number drawn from the exponential distribution of this mean."""
    return -log(1.0 - stream.uniform()) * mean

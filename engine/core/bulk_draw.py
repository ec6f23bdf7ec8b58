"""Draws random values for many state entries at once with numpy. They equal those of `Kind.draw`, in the same order."""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from engine.core.declare import Env, Kind, Seconds, Slot
from engine.core.rng import GOLD, UNIT, Stream, mix


def draw(kind: Kind, stream: Stream, env: Env, width: NDArray[np.int64]) -> Any:
    """Draw an array of random values for a state variable of this `kind`, as repeated calls of `kind.draw` would.

    `width` has an entry for each value to draw: the number of neighbour slots of the node that gets the value.
    """
    if type(kind).draw not in (Kind.draw, Slot.draw, Seconds.draw):  # a kind of the protocol's own
        return np.array([kind.draw(stream, env, int(w)) for w in width])
    words = stream_words(stream, len(width))
    if isinstance(kind, Seconds):
        # The upper 53 bits of each word give a uniform fraction in [0, 1).
        return kind.latest * ((words >> np.uint64(11)).astype(np.float64) * UNIT)
    if isinstance(kind, Slot):
        # A slot pointer ranges from NONE (-1) to the node's last slot.
        return below(words, width + 1) - 1
    return kind.lo + below(words, np.int64(kind.top(env) - kind.lo + 1))


def stream_words(stream: Stream, count: int) -> Any:
    """Draw the next `count` 64-bit random numbers of a stream, as an array."""
    steps = np.arange(stream.drawn + 1, stream.drawn + count + 1, dtype=np.uint64)
    stream.drawn += count
    keys: Any = steps * np.uint64(GOLD) + np.uint64(stream.key)
    return mix(keys)


def below(words: Any, n: Any) -> Any:
    """Map random 64-bit words to 0 … n-1 as `Stream.below` does: return the upper half of the 128-bit product word · n."""
    # numpy has no 128-bit integers, so this is a long multiplication with the 32-bit halves of both factors.
    n, half, low = np.asarray(n).astype(np.uint64), np.uint64(32), np.uint64(0xFFFFFFFF)
    carry = ((words & low) * (n & low)) >> half
    middle = (words >> half) * (n & low) + carry
    cross = (words & low) * (n >> half) + (middle & low)
    return ((words >> half) * (n >> half) + (middle >> half) + (cross >> half)).astype(np.int64)

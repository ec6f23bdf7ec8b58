"""Generates counter-based random numbers in named substreams of one seed, with equal results on every machine.

Draw k of a stream is `mix(key + (k + 1)·GOLD)`: splitmix64 as a function of a counter. So the state of a stream is one
integer, streams are independent, and both engines draw the same numbers.

Source: Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators (OOPSLA 2014).
"""

import sys
from collections.abc import Iterable
from importlib.util import find_spec
from typing import Any

NUMPY = sys.platform != "emscripten" and find_spec("numpy") is not None
"""Whether many numbers are computed at once. In a browser, loading numpy takes longer than computing them one by one."""

MASK = (1 << 64) - 1
GOLD = 0x9E3779B97F4A7C15
UNIT = 1.0 / (1 << 53)
PURPOSES = ("timer", "protocol", "loss")
P_TIMER, P_PROTOCOL, P_LOSS = range(len(PURPOSES))
"""The simulator has a stream per node for each: jitter of timers, random choices of the protocol, the radio."""
FIRST_BATCH, LARGEST_BATCH, NODES_PER_BATCH = 32, 256, 64
"""How many numbers `Streams` computes for a node at once, at first and at most, and for how many nodes together."""


def mix(z: int) -> int:
    """Scramble a 64-bit integer as splitmix64 does. In this bijection, each input bit affects every output bit."""
    z = ((z ^ (z >> 30)) * 0xBF58476D1CE4E5B9) & MASK
    z = ((z ^ (z >> 27)) * 0x94D049BB133111EB) & MASK
    return z ^ (z >> 31)


def stream_base(seed: int, purpose: str) -> int:
    """Hash a purpose such as "timer" (with FNV-1a) and the seed into 64 bits, the base of each node's stream key."""
    h = 0xCBF29CE484222325
    for byte in purpose.encode():
        h = ((h ^ byte) * 0x100000001B3) & MASK
    return mix((seed ^ h) & MASK)


def stream_key(seed: int, purpose: str, node: int = 0) -> int:
    """The key of the stream of (purpose, node) under this seed; 64 bits."""
    return mix((stream_base(seed, purpose) + node * GOLD) & MASK)


def uniform_of(key: int, number: int) -> float:
    """Return the random number with index `number` (1, 2, …) of the stream with this key, in [0, 1) with 53 bits."""
    z = (key + number * GOLD) & MASK  # `mix`, inlined for speed
    z = ((z ^ (z >> 30)) * 0xBF58476D1CE4E5B9) & MASK
    z = ((z ^ (z >> 27)) * 0x94D049BB133111EB) & MASK
    return ((z ^ (z >> 31)) >> 11) * UNIT


def uniforms_of(key: int, first: int, count: int) -> list[float]:
    """`uniform_of` for draws first … first + count - 1, six times as fast with numpy."""
    if not NUMPY:
        return [uniform_of(key, number) for number in range(first, first + count)]
    import numpy as np

    drawn: list[float] = _uniforms(key, np.arange(first, first + count, dtype=np.uint64))
    return drawn


def _uniforms(keys: Any, numbers: Any) -> Any:
    """Compute `uniform_of` for numpy arrays of keys and indices, and return the results as lists."""
    words: Any = mix(numbers * GOLD + keys)  # an array wraps at 64 bits as the mask does
    return ((words >> 11) * UNIT).tolist()


class Streams:
    """The random streams of all nodes for one purpose, with one substream per node.

    Numbers are computed in batches: for the node that has none left, and for nodes next to it that have few.
    """

    __slots__ = ("_computed", "_keys", "_purpose", "_seed", "rows")

    def __init__(self, seed: int, purpose: str, n: int) -> None:
        self._seed, self._purpose = seed, purpose
        base = stream_base(seed, purpose)  # the keys are those of `stream_key`, which would hash n times
        self._keys = [mix((base + v * GOLD) & MASK) for v in range(n)]
        self._computed = [0] * n  # how many numbers of each node have been computed
        self.rows: list[list[float]] = [[] for _ in range(n)]
        """The next numbers of each node in reverse order. Hot loops pop them without calling `next`."""

    @property
    def drawn(self) -> list[int]:
        """How many numbers each node has drawn."""
        return [computed - len(row) for computed, row in zip(self._computed, self.rows, strict=True)]

    def next(self, v: int) -> float:
        """The next number of node v, uniform in [0, 1), 53 bits."""
        row = self.rows[v]
        return row.pop() if row else self.more(v)

    def more(self, v: int) -> float:
        """Compute a new batch of random numbers for node v, whose batch is used up, and return the first of them.

        With numpy, the same call also refills the other nodes of v's block of NODES_PER_BATCH that have few numbers left.
        """
        rows, computed = self.rows, self._computed
        if not NUMPY:
            rows[v] = uniforms_of(self._keys[v], computed[v] + 1, FIRST_BATCH)[::-1]
            computed[v] += FIRST_BATCH
            return rows[v].pop()
        import numpy as np

        # `begin` is the first node of v's block. The batch size `count` grows with the numbers that v has used.
        begin = v - v % NODES_PER_BATCH
        count = min(max(FIRST_BATCH, computed[v]), LARGEST_BATCH)
        few = [w for w in range(begin, min(begin + NODES_PER_BATCH, len(rows))) if len(rows[w]) < count // 2]
        # Build a matrix of draw indices with a row per node. Rows are in reverse order, because numbers are popped.
        keys = np.array([self._keys[w] for w in few], np.uint64)[:, None]
        last_first = np.arange(1, count + 1, dtype=np.uint64)[::-1]
        numbers = np.array([computed[w] for w in few], np.uint64)[:, None] + last_first
        for w, row in zip(few, _uniforms(keys, numbers), strict=True):
            # The node's unused numbers go to the end, so they are popped first.
            row += rows[w]
            rows[w] = row
            computed[w] += count
        return rows[v].pop()

    def grow(self) -> None:
        """Append a stream for a new node."""
        self._keys.append(stream_key(self._seed, self._purpose, len(self._keys)))
        self._computed.append(0)
        self.rows.append([])

    def restore(self, drawn: Iterable[int]) -> None:
        """Set each node's stream to continue after the given count of drawn numbers."""
        self._computed[:] = drawn
        self.rows[:] = [[] for _ in self._computed]


class Stream:
    """One stream of random numbers. `drawn` counts the numbers that have been taken from it."""

    __slots__ = ("drawn", "key")

    def __init__(self, seed: int, purpose: str, node: int = 0, drawn: int = 0) -> None:
        self.key = stream_key(seed, purpose, node)
        self.drawn = drawn

    def word(self) -> int:
        """64 random bits."""
        self.drawn += 1
        return mix((self.key + self.drawn * GOLD) & MASK)

    def uniform(self) -> float:
        """Uniform in [0, 1), 53 bits."""
        self.drawn += 1
        return uniform_of(self.key, self.drawn)

    def uniforms(self, count: int) -> list[float]:
        """The next `count` numbers."""
        first, self.drawn = self.drawn + 1, self.drawn + count
        return uniforms_of(self.key, first, count)

    def below(self, n: int) -> int:
        """Draw a uniform integer from 0 to n-1 (n ≥ 1; the bias is below n/2^64)."""
        return (self.word() * n) >> 64

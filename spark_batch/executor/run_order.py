"""Orders the runs of a table so that equally long stretches of the order need about the same work.

Spark gives each task one stretch. The cost of a run is unknown, and may depend on any axis, so each stretch should have
the values of every axis equally often. Dealing the runs like cards does not achieve that: with four tasks and a last axis
of four values, each task would get a single value. So the order follows the diagonals of the grid instead, on which all
axes advance at each step.
"""

from collections.abc import Callable, Iterable, Sequence
from itertools import count
from math import gcd, lcm

from engine.sweeps import Sweep

GOLDEN_RATIO = (1 + 5**0.5) / 2


def run_order(sweep: Sweep) -> Callable[[int], int]:
    """Return a function that gives the run at each position of the order. The seeds count as the last axis."""
    axes = [(size, _stride(size)) for size in (*(axis.size for axis in sweep.axes), sweep.repetitions)]

    def run_at(position: int) -> int:
        run, earlier = 0, 1
        for size, stride in axes:
            # The combinations of the earlier axes and the values of this axis advance together. When a pair would
            # repeat, this axis skips a step, which begins the next diagonal.
            step = position % (earlier * size)
            step += step // lcm(earlier, size)
            run, earlier = run * size + step * stride % size, earlier * size
        return run

    return run_at


def in_run_order(sweep: Sweep, runs: Sequence[int]) -> list[int]:
    """Order a selection of runs as `run_order` would order a sweep with only the values and seeds that occur in it."""
    indices = ((*sweep.digits(run // sweep.repetitions), run % sweep.repetitions) for run in runs)
    positions, earlier = [0] * len(runs), 1
    for column in zip(*indices, strict=True):
        steps = _steps(column)
        size, diagonals = len(steps), gcd(earlier, len(steps))
        length, inverse = lcm(earlier, size), pow(earlier // diagonals, -1, size // diagonals)
        for k, index in enumerate(column):
            ahead, diagonal = divmod(steps[index] - positions[k], diagonals)
            # The Chinese remainder theorem gives the rounds of the earlier axes that reach this step on the diagonal.
            positions[k] += diagonal * length + ahead * inverse % (size // diagonals) * earlier
        earlier *= size
    return [run for _, run in sorted(zip(positions, runs, strict=True))]


def _steps(indices: Iterable[int]) -> dict[int, int]:
    """Return the step at which each of these indices is visited on an axis that has no other values."""
    distinct = sorted(set(indices))
    stride = _stride(len(distinct))
    return {distinct[step * stride % len(distinct)]: step for step in range(len(distinct))}


def _stride(size: int) -> int:
    """Return a stride that visits all values of an axis, and that spreads even a few steps over its whole range."""
    return next(stride for stride in count(round(size / GOLDEN_RATIO)) if gcd(stride, size) == 1)

"""Finds the baseline runs of a sweep, which are simulated early because no other result can be read without them."""

from collections.abc import Iterator
from math import prod

from engine.sweeps.axes import Axis
from engine.sweeps.grid import Sweep
from engine.sweeps.plan import Plan


def _has_baseline(axis: Axis) -> bool:
    """Return whether an axis replaces an event, and its first value is a `note`, which changes nothing."""
    column = axis.columns[0]
    return column.path.startswith("events.") and isinstance(x := column.at(0), dict) and x.get("do") == "note"


def _combinations(sizes: list[int]) -> Iterator[list[int]]:
    """Yield all combinations of indices in order. `itertools.product` would first list the indices of each axis."""
    strides = [prod(sizes[k + 1 :]) for k in range(len(sizes))]
    for number in range(prod(sizes)):
        yield [number // stride % size for stride, size in zip(strides, sizes, strict=True)]


def baseline_first(sweep: Sweep, plan: Plan) -> Iterator[int]:
    """Yield all chunk numbers once: the chunks with baseline runs, and then the other chunks in the plan's order."""
    early = set[int]()
    if any(map(_has_baseline, sweep.axes)):
        for digits in _combinations([1 if _has_baseline(axis) else axis.size for axis in sweep.axes]):
            first = sweep.point_of(digits) * sweep.repetitions
            for number in range(plan.chunk_of(first), plan.chunk_of(first + sweep.repetitions - 1) + 1):
                if number not in early:
                    early.add(number)
                    yield number
    yield from (number for number in plan.order() if number not in early)

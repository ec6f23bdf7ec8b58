"""Looks up the signal powers between mobile nodes in tables, because computing each power would take most of a run's time.

Both engines get the same powers to the bit: `hear` computes them for the interpreted engine, and `engine.compiled.signals`
for the compiled engine.
"""

from typing import Any, NamedTuple

import numpy as np

from engine.core.rng import GOLD, mix

STEP_BITS = 6  # a squared distance and its double are 64 steps apart, by the leading bits of the fraction
STEP = 52 - STEP_BITS  # the other bits of the fraction
UNIT_OF_STEP = 1.0 / (1 << STEP)
FIRST = 1023 << STEP_BITS  # the step of 1 m²
SHADOWING_BITS = 12
CELL_BITS = 24


class Signals(NamedTuple):
    """Tables for the mean power between two nodes: the power at their distance times the shadowing of their grid cells."""

    power_mw: Any  # by step of the squared distance from 1 m² on; interpolated linearly in between
    farthest_m2: float  # the largest squared distance over which anything is heard
    shadowing: Any  # equally likely factors: SHADOWING_BITS random bits of a pair of cells choose one
    cell_m: float  # the width of a cell
    base: Any  # the random key from which these bits are derived
    weakest_mw: float  # a weaker signal counts as 0
    least_mw: float  # the least power that makes a link


def steps_up_to(farthest_m2: float) -> Any:
    """Return the squared distances at which the table `power_mw` has an entry, up to two steps beyond `farthest_m2`.

    They are the floats from 1.0 on whose lowest STEP bits are zero, so the leading bits of a float give its table index.
    """
    last = int(np.float64(max(farthest_m2, 1.0)).view(np.int64)) >> STEP
    return (np.arange(FIRST, last + 3, dtype=np.int64) << STEP).view(np.float64)  # browsers have 32 bits


def node_keys(signals: Signals, x: Any, y: Any) -> tuple[Any, Any]:
    """Return each node's grid cell, and the random key for its shadowing towards nodes in cells with higher numbers."""
    # The column and the row of the grid are each cut to CELL_BITS bits, and packed into one cell number.
    column, row = (
        np.floor(axis / signals.cell_m).astype(np.int64) & ((1 << CELL_BITS) - 1) for axis in (x, y)
    )
    cell = (column << CELL_BITS | row).astype(np.uint64)
    return cell, mix(signals.base + cell * np.uint64(GOLD))


class Pairs(NamedTuple):
    """All unordered pairs (a, b) of n nodes. `number` has the pair's index for each ordered pair of different nodes."""

    a: Any
    b: Any
    number: Any

    @classmethod
    def of(cls, n: int) -> Pairs:
        """Return the pairs of n nodes."""
        a, b = np.triu_indices(n, 1)
        number = np.zeros((n, n), np.int64)
        number[a, b] = number[b, a] = np.arange(len(a))
        # Dropping the diagonal flattens the matrix, row by row, into the ordered pairs of different nodes.
        return cls(a, b, number[~np.eye(n, dtype=bool)])


def hear(signals: Signals, positions: Any, pairs: Pairs) -> tuple[Any, Any]:
    """Return the mean power in mW for each ordered pair of different nodes, and whether it is enough for a link.

    positions: a row each for x, y and z.
    """
    a, b, number = pairs
    dx, dy, dz = positions[:, a] - positions[:, b]
    squared = dx * dx + dy * dy + dz * dz
    # The leading bits of the squared distance are the table index, and the other bits interpolate.
    bits = np.maximum(np.minimum(squared, signals.farthest_m2), 1.0).view(np.int64)
    step = (bits >> STEP) - FIRST
    share = (bits & ((1 << STEP) - 1)) * UNIT_OF_STEP
    # A hash of the two grid cells, in sorted order, selects the shadowing factor.
    cell, key = node_keys(signals, positions[0], positions[1])
    first = cell[a] <= cell[b]
    word = mix(np.where(first, key[a], key[b]) + (np.where(first, cell[b], cell[a]) + 1) * np.uint64(GOLD))
    # Interpolate the power between two table entries, and apply the shadowing. Distant or weak signals count as 0.
    low = signals.power_mw[step]
    mw = (low + (signals.power_mw[step + 1] - low) * share) * signals.shadowing[word >> (64 - SHADOWING_BITS)]
    mw = np.where((squared <= signals.farthest_m2) & (mw >= signals.weakest_mw), mw, 0.0)
    # Each unordered pair was computed once. `number` expands the results to both directions.
    return mw[number], (mw >= signals.least_mw)[number]

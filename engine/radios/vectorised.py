"""Provides the functions of `engine.radios.scalar`, and `survival`, for NumPy arrays, with bit-identical results.

Each element goes through the same additions, multiplications and divisions in the same order as a single number does, and
IEEE 754 fixes the result of each operation. A loop that runs until convergence continues only for the elements that have
not converged. Arrays are needed because a network of a few hundred nodes has tens of thousands of pairs.
"""

from typing import Any, TypeAlias

import numpy as np

from engine.core.errors import ScenarioError
from engine.core.medium.gains import Gains
from engine.core.medium.medium import DECAY, DECAY_STEPS
from engine.core.portable_math import LN2_HIGH, LN2_LOW, LN10

Array: TypeAlias = Any
"""A one-dimensional NumPy array of floats."""

SQRT_PI, SQRT_2, SQRT_2_PI = (np.sqrt(x) for x in (np.pi, 2.0, 2.0 * np.pi))
LOWEST = 0.7071067811865476
DECAY_TABLE = np.array(DECAY)
TERMS_PER_CHECK = 4
BLOCK_NODES, BLOCK_PAIRS = 64, 1 << 19
"""`pairs_within` takes this many nodes at once, or fewer if it might otherwise compare more pairs than this."""


at_least = np.maximum


def log(x: Array) -> Array:
    """Return the natural logarithm of each element, which must be positive and finite."""
    # Write x as m · 2^k with m between √½ and √2, so that ln x = k · ln 2 + ln m.
    m, k = np.frexp(x)
    low = m < LOWEST
    m, k = np.where(low, m * 2.0, m), np.where(low, k - 1, k)
    # With s = f / (2 + f), ln(1 + f) = 2s + s · r, where r = 2s²/3 + 2s⁴/5 + … is summed by Horner's rule.
    f = m - 1.0
    s = f / (2.0 + f)
    z = s * s
    r = np.zeros_like(z)
    for i in range(12, 0, -1):
        r = z * (2.0 / (2.0 * i + 1.0) + r)
    half = 0.5 * f * f
    # Since 2s = f - half + s · half, this is k · ln 2 + 2s + s · r. The order of the terms and the two parts of ln 2
    # keep the rounding error small.
    return k * LN2_HIGH - ((half - (s * (half + r) + k * LN2_LOW)) - f)


def exp(x: Array) -> Array:
    """Return the exponential of each element, which must be between -700 and 700."""
    # Write x as k · ln 2 + r with a whole k and a small r, so that exp(x) = 2^k · exp(r). The constant ln 2 is split
    # into two parts for precision, and `tail` is the rounding error of r.
    k = np.trunc(x / LN2_HIGH + np.where(x >= 0.0, 0.5, -0.5))
    high, low = x - k * LN2_HIGH, k * LN2_LOW
    r = high - low
    tail = (high - r) - low
    # Sum the Taylor series of exp(r) by Horner's rule.
    y = np.zeros_like(r)
    for i in range(14, 1, -1):
        y = r / i * (1.0 + y)
    y = 1.0 + (r + (r * y + tail))
    return np.ldexp(y, k.astype(np.int64))


def erfc(x: Array) -> Array:
    """Return the complementary error function of each element, which must not be negative."""
    gaussian, result, is_small = exp(-x * x), np.empty_like(x), x < 2.5
    # Use a power series below 2.5, and otherwise 60 levels of a continued fraction, from the innermost level outwards.
    result[is_small] = 1.0 - 2.0 / SQRT_PI * gaussian[is_small] * _series(x[is_small])
    if len(large := x[~is_small]):
        fraction = np.zeros_like(large)
        for k in range(60, 0, -1):
            fraction = k / 2.0 / (large + fraction)
        result[~is_small] = gaussian[~is_small] / (SQRT_PI * (large + fraction))
    return result


def _series(x: Array) -> Array:
    """Sum the power series that `erfc` uses below 2.5, for each element until its terms are negligible."""
    term, total, twice_x_squared, k = x.copy(), x.copy(), 2.0 * x * x, 1
    # A negligible term is less than half of the sum's last bit, and later terms are smaller, so they change no sum.
    while (term > 1e-17 * total).any():
        for _ in range(TERMS_PER_CHECK):
            k += 2
            term *= twice_x_squared / k
            total += term
    return total


def normal(p: Array) -> Array:
    """Return the quantile of the standard normal distribution for each probability, 0 < p < 1."""
    # The distribution is symmetric, so solve for the upper half and negate the result where p < 0.5.
    is_lower_half = p < 0.5
    upper_p = np.where(is_lower_half, 1.0 - p, p)
    x, unconverged = np.zeros_like(p), np.ones(len(p), bool)
    # Newton's method: each step is the missing probability divided by the density at the estimate.
    while unconverged.any():
        estimate = x[unconverged]
        shortfall = 0.5 * erfc(estimate / SQRT_2) - (1.0 - upper_p[unconverged])
        step = shortfall * SQRT_2_PI * exp(0.5 * estimate * estimate)
        x[unconverged] = estimate + step
        unconverged[unconverged] = step > 1e-12
    return np.where(is_lower_half, -x, x)


def survival(hazard: Array) -> Array:
    """Return exp(-hazard) for each hazard below MAX_HAZARD, using the table DECAY like `medium.survival`."""
    # The table gives exp(-k / DECAY_STEPS), and a Taylor polynomial gives exp(-r) for the remainder r.
    k = (hazard * DECAY_STEPS).astype(np.int64)
    r = hazard - k / DECAY_STEPS
    return DECAY_TABLE[k] * (1.0 - r * (1.0 - r * (0.5 - r * (1.0 / 6.0 - r / 24.0))))


def milliwatts(dbm: Array) -> Array:
    """Convert each power from dBm to milliwatts."""
    return exp(dbm / 10.0 * LN10)


def by_sender(n: int, sender: Array, receiver: Array, mw: Array) -> Gains:
    """Return for each of n senders the list of (receiver, power), sorted by receiver."""
    order = np.argsort(sender.astype(np.int64) * n + receiver)
    return Gains(np.searchsorted(sender[order], np.arange(n + 1)), receiver[order], mw[order])


def pairs_within(
    x: Array, y: Array, z: Array, reach: float, nodes: Array, most: float
) -> tuple[Array, Array]:
    """Return two index arrays with each pair of points, at least one in `nodes`, that are at most `reach` apart.

    Raises: ScenarioError when there are more than `most`.
    """
    by_x = np.argsort(x)
    x_sorted, y_sorted, z_sorted = x[by_x], y[by_x], z[by_x]
    # A node is paired only with points of a higher rank. That omits (v, v), and lists a pair of two `nodes` only once.
    rank = np.full(len(x), len(nodes))
    rank[nodes] = np.arange(len(nodes))
    nodes, size = nodes[np.argsort(x[nodes])], max(1, min(BLOCK_NODES, BLOCK_PAIRS // max(1, len(x))))
    # The lists start with an empty array, so that they can always be concatenated.
    firsts, partners, count = [nodes[:0]], [nodes[:0]], 0
    for begin in range(0, len(nodes), size):
        # Only the strip around a block of nodes is searched, a metre wider for rounding. Each node has a row of distances.
        block = nodes[begin : begin + size]
        strip = slice(*np.searchsorted(x_sorted, (x[block[0]] - reach - 1.0, x[block[-1]] + reach + 1.0)))
        v = block[:, None]
        dx, dy, dz = x_sorted[strip] - x[v], y_sorted[strip] - y[v], z_sorted[strip] - z[v]
        rows, columns = np.nonzero(dx * dx + dy * dy + dz * dz <= reach * reach)
        a, b = block[rows], by_x[strip][columns]
        is_first = rank[a] < rank[b]
        firsts.append(a[is_first])
        partners.append(b[is_first])
        if (count := count + len(partners[-1])) > most:
            allowed = f"at most {most:,.0f} pairs: fewer nodes, a larger area, or less power"
            problem = "not enough memory for all pairs of nodes that may hear each other"
            raise ScenarioError("radio", f"{len(x):,} nodes", allowed, problem)
    return np.concatenate(firsts), np.concatenate(partners)

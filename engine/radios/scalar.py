"""Provides the mathematical functions of radios for single numbers, using only + − × / and √ to be portable.

`engine.core.portable_math` gives the reason.
"""

import math

from engine.core.portable_math import LN10, exp, log

__all__ = ["at_least", "erfc", "exp", "log", "milliwatts", "normal"]

SQRT_2, SQRT_2_PI = math.sqrt(2.0), math.sqrt(2.0 * math.pi)

at_least = max


def milliwatts(dbm: float) -> float:
    """Convert a power from dBm to milliwatts."""
    return exp(dbm / 10.0 * LN10)


def erfc(x: float) -> float:
    """The complementary error function for x ≥ 0: a series below 2.5, a continued fraction above; good to 10⁻⁹."""
    square = exp(-x * x)
    if x < 2.5:
        term, total, twice, k = x, x, 2.0 * x * x, 1
        while term > 1e-17 * total:
            k += 2
            term *= twice / k
            total += term
        return 1.0 - 2.0 / math.sqrt(math.pi) * square * total
    fraction = 0.0
    for k in range(60, 0, -1):
        fraction = k / 2.0 / (x + fraction)
    return square / (math.sqrt(math.pi) * (x + fraction))


def normal(p: float) -> float:
    """Return the p-quantile of the standard normal distribution, for 0 < p < 1, by Newton's method.

    For p above a half the distribution function is concave, so the iteration converges from below.
    """
    if p < 0.5:
        return -normal(1.0 - p)
    x, step = 0.0, 1.0
    while step > 1e-12:
        missing = 0.5 * erfc(x / SQRT_2) - (1.0 - p)
        step = missing * SQRT_2_PI * exp(0.5 * x * x)
        x += step
    return x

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
    gaussian = exp(-x * x)
    if x < 2.5:
        # erf(x) = 2/√π · exp(-x²) · (x + 2x³/3 + 4x⁵/15 + …), summed until the terms are negligible.
        term, total, twice_x_squared, k = x, x, 2.0 * x * x, 1
        while term > 1e-17 * total:
            k += 2
            term *= twice_x_squared / k
            total += term
        return 1.0 - 2.0 / math.sqrt(math.pi) * gaussian * total
    # Evaluate 60 levels of the continued fraction, from the innermost level outwards.
    fraction = 0.0
    for k in range(60, 0, -1):
        fraction = k / 2.0 / (x + fraction)
    return gaussian / (math.sqrt(math.pi) * (x + fraction))


def normal(p: float) -> float:
    """Return the p-quantile of the standard normal distribution, for 0 < p < 1, by Newton's method.

    For p above a half the distribution function is concave, so the iteration converges from below.
    """
    if p < 0.5:
        return -normal(1.0 - p)
    x, step = 0.0, 1.0
    while step > 1e-12:
        # Newton's step is p minus the distribution function at x, divided by the density at x.
        shortfall = 0.5 * erfc(x / SQRT_2) - (1.0 - p)
        step = shortfall * SQRT_2_PI * exp(0.5 * x * x)
        x += step
    return x

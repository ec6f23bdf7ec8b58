"""Computes confidence intervals of a mean from Student's t distribution, for sweeps and plots."""

import math
from functools import lru_cache

NORMAL = 1.959963984540054
TABLE = (
    12.7062047, 4.3026527, 3.1824463, 2.7764451, 2.5705818, 2.4469119, 2.3646243, 2.3060041, 2.2621572, 2.2281389,
    2.2009852, 2.1788128, 2.1603687, 2.1447867, 2.1314495, 2.1199053, 2.1098156, 2.1009220, 2.0930241, 2.0859634,
    2.0796138, 2.0738731, 2.0686576, 2.0638986, 2.0595386, 2.0555294, 2.0518305, 2.0484071, 2.0452296, 2.0422725,
)  # fmt: skip
"""The 97.5 % quantiles for 1 to 30 degrees of freedom."""


def t95(df: int) -> float:
    """The 97.5 % quantile of Student's t for `df` degrees of freedom."""
    if df < 1:
        return math.nan
    if df <= len(TABLE):
        return TABLE[df - 1]
    # The Cornish-Fisher expansion around z, the quantile of the normal distribution, is exact to six digits from here on.
    z = NORMAL
    g1 = (z**3 + z) / 4
    g2 = (5 * z**5 + 16 * z**3 + 3 * z) / 96
    g3 = (3 * z**7 + 19 * z**5 + 17 * z**3 - 15 * z) / 384
    return z + g1 / df + g2 / df**2 + g3 / df**3


def half_width(n: int, sd: float) -> float:
    """Return half the width of the 95 % confidence interval for the mean of `n` values, or NaN if `n` is below 2."""
    return t95(n - 1) * sd / math.sqrt(n) if n > 1 else math.nan


@lru_cache(maxsize=256)
def critical_t(alpha: float, df: int) -> float:
    """Return the t that |T| exceeds with probability `alpha`. It takes a time proportional to `df`, which is at least 1.

    Source: Abramowitz and Stegun, 26.7.3 and 26.7.4, which give P(|T| ≤ t) for t = √df tan θ.
    """
    low, high, is_odd = 0.0, math.pi / 2, df % 2
    for _ in range(50):
        theta = (low + high) / 2
        cos, total = math.cos(theta), 0.0
        term = cos if is_odd else 1.0
        for power in range(is_odd, df - 1, 2):
            total, term = total + term, term * cos * cos * (power + 1) / (power + 2)
        within = math.sin(theta) * total
        if is_odd:
            within = (theta + within) * 2 / math.pi
        low, high = (theta, high) if within < 1 - alpha else (low, theta)
    return math.sqrt(df) * math.tan(low)

"""Relates the runs of a sweep to a reference, for the chart option *Relative to*, which shows (B - A)/Ā.

B is the value of a run. A is the value of its partner: the run with the same seed at the point that has the reference
value on one axis, and the same values on all other axes. Ā is the mean of the partners of a point's runs.

All differences of a point have the same divisor, so swapping two rivals changes the sign of the mean, and keeps whether
its confidence interval includes 0. A mean of the ratios B/A would favour the reference, and lose the runs with A = 0.
"""

from math import prod
from typing import Any

import numpy as np
from numpy.typing import NDArray

from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.statistics import distribution, interval

ROUNDING = 1e-9
"""Values that differ by at most this share are equal."""


def relative_to(
    values: NDArray[np.float64], axis: int, at: int, better: str, most_dots: int
) -> tuple[list[dict[str, Any]], dict[int, float]]:
    """Return the statistics of the first MAX_POINTS points, and the relative values of about `most_dots` runs, by run.

    `values` has a dimension for each axis and a last one for the seeds, and NaN for a run without a value. The reference
    is the value with the index `at` on the axis with the index `axis`. `better` is that of the metric's declaration.
    """
    stride, size, seeds = prod(values.shape[axis + 1 : -1]), values.shape[axis], values.shape[-1]
    by_point, points, shares_by_point = values.reshape(-1, seeds), [], []
    for point, b in enumerate(by_point[:MAX_POINTS]):
        reference = point + (at - point // stride % size) * stride
        paired = np.flatnonzero(np.isfinite(b) & np.isfinite(by_point[reference]))
        differences, shares = _differences(by_point[reference][paired], b[paired])
        runs = point * seeds + paired[: len(shares)]
        spread = distribution(runs.tolist(), shares.tolist())
        spread["worst_run"] = (
            int(runs[np.argmax(-shares if better == "more" else shares)]) if len(runs) else None
        )
        # Differences that cancel leave a rounding error, which would get a sign and many decimals.
        if spread["mean"] and abs(spread["mean"]) <= ROUNDING:
            spread["mean"] = 0.0
        difference = interval(differences.tolist())
        points.append({"point": point, "reference": reference, "spread": spread, "difference": difference})
        shares_by_point.append((runs, shares))
    runs, shares = map(np.concatenate, zip(*shares_by_point, strict=True))
    notable = [x["spread"][name] for x in points if x["spread"]["n"] for name in ("median_run", "worst_run")]
    is_drawn = np.isin(runs, notable)
    is_drawn[:: max(1, -(-len(runs) // most_dots))] = True
    return points, dict(zip(runs[is_drawn].tolist(), shares[is_drawn].tolist(), strict=True))


def _differences(
    a: NDArray[np.float64], b: NDArray[np.float64]
) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return B - A and (B - A)/Ā. Equal runs are at 0 whatever Ā is, and other runs have no share of a zero."""
    differences = b - a
    differences[abs(differences) <= ROUNDING * np.maximum(1, np.maximum(abs(a), abs(b)))] = 0
    if not differences.any():
        return differences, differences
    # A protocol's own metric can be negative, and a positive share must still mean a higher value.
    size = abs(a.mean())
    return differences, differences / size if size > ROUNDING else differences[:0]

"""Tests relative values against the standard library, on more runs than a chart draws."""

from statistics import fmean

import numpy as np
import pytest

from engine.sweeps.relative import relative_to


@pytest.mark.parametrize(("better", "worst"), [("less", max), ("more", min)])
def test_all_pairs_count_and_the_dots_are_a_sample_with_the_worst_run(better, worst):
    seeds = 3_000
    values = np.random.default_rng(1).uniform(1, 2, (2, 3, 2, seeds))
    values[1, 2, 0, 5] = values[1, 1, 0, 6] = np.nan
    points, dots = relative_to(values, 1, 1, better, 100)
    pairs = {k: (values[1, 1, 0, k], values[1, 2, 0, k]) for k in range(seeds) if k not in (5, 6)}
    shares = {10 * seeds + k: b - a for k, (a, b) in pairs.items()}
    found, size = points[10], fmean(a for a, _ in pairs.values())
    assert (found["reference"], found["spread"]["n"]) == (8, seeds - 2)
    assert found["difference"]["mean"] == pytest.approx(fmean(shares.values()))
    assert found["spread"]["mean"] == pytest.approx(fmean(shares.values()) / size)
    run = found["spread"]["worst_run"]
    assert run == worst(shares, key=shares.get)
    assert dots[run] == pytest.approx(shares[run] / size)
    assert 90 < len(dots) <= 100 + 2 * len(points)

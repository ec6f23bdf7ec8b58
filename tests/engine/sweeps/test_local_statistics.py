"""Compares the statistics that need no Spark with NumPy, and with a printed table of Student's t."""

import math
import random
from itertools import combinations

import numpy as np
import pytest

from engine.sweeps.statistics import Pairs, distribution, interval
from tests.engine.sweeps.test_sweeps import sweep

T = {2: 12.7062, 3: 4.3027, 4: 3.1824, 5: 2.7764, 6: 2.5706, 31: 2.0423, 61: 2.0003}


def expected_interval(values):
    n, mean = len(values), np.mean(values)
    if n == 1:
        return {"n": 1, "mean": mean, "sd": None, "ci95_low": None, "ci95_high": None}
    sd = np.std(values, ddof=1)
    half = T[n] * sd / math.sqrt(n)
    return {"n": n, "mean": mean, "sd": sd, "ci95_low": mean - half, "ci95_high": mean + half}


@pytest.mark.parametrize("n", [1, *T])
def test_the_distribution_of_a_column_equals_that_of_numpy(n):
    values = np.random.default_rng(n).random(n)
    found = distribution(range(10, n + 11), [None, *values])
    assert found.pop("q") == (pytest.approx(np.percentile(values, range(101)), rel=1e-5) if n >= 5 else None)
    distances = abs(values - np.median(values))
    assert distances[found.pop("median_run") - 11] == pytest.approx(distances.min())
    assert found == pytest.approx(
        expected_interval(values) | {"min": min(values), "max": max(values)}, abs=1e-4
    )


def test_missing_and_infinite_values_raise_no_error():
    assert set(distribution([0], [None]).values()) == {0, None}
    assert math.isnan(interval([math.inf, -math.inf])["mean"])
    assert interval([1e200, -1e200])["sd"] == math.inf


@pytest.mark.parametrize("compare", ["topology.n", "radio.loss", "duration_s"])
def test_runs_form_a_pair_if_they_differ_only_on_the_compared_axis(compare):
    axes = {"topology.n": [12, 13], "radio.loss": [0, 0.1, 0.2], "duration_s": [40, 50]}
    grid = sweep(*({"path": p, "values": v} for p, v in axes.items()), repetitions=6, compare=compare)
    draw = random.Random(1).random
    # Point 4 and some runs are missing, and other runs have no value.
    values = {r: draw() if draw() < 0.8 else None for r in range(grid.runs) if r // 6 != 4 and draw() < 0.8}
    pairs, expected = Pairs(grid, ["x"]), {}
    for point in sorted({run // 6 for run in values}):
        runs = [run for run in values if run // 6 == point]
        pairs.add(point, {"run": runs, "x": [values[run] for run in runs]})
    for a, b in combinations([run for run, x in values.items() if x is not None], 2):
        if [path for path, x in grid.run(a).items() if x != grid.run(b)[path]] == [compare]:
            expected.setdefault((a // 6, b // 6), []).append(values[b] - values[a])
    assert list(pairs.differences()) == [
        pytest.approx({"point_a": a, "point_b": b, "metric": "x", **expected_interval(x)}, abs=1e-4)
        for (a, b), x in sorted(expected.items())
    ]

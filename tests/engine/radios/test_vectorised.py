"""Tests that the radio functions for arrays give bit-identical results to the functions for single numbers."""

from collections.abc import Callable
from itertools import combinations
from math import dist
from typing import Any

import numpy as np
import pytest

from engine.core.rng import Stream
from engine.radios import scalar, vectorised
from engine.radios.log_distance import LogDistance

DRAWN = np.array(Stream(1, "wide").uniforms(3000))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("many", "one", "values"),
    [
        (
            vectorised.log,
            scalar.log,
            [DRAWN * 1e9, DRAWN * 1e-9, DRAWN + 0.5, [1.0, 2.0, 0.5, 1.4142135623730951]],
        ),
        (
            vectorised.exp,
            scalar.exp,
            [DRAWN * 1400 - 700, DRAWN - 0.5, DRAWN * 1e-9, [0.0, -0.0, 1.0]],
        ),
        (vectorised.erfc, scalar.erfc, [DRAWN * 6, [0.0, 2.5, 2.4999999999999996]]),
        (vectorised.normal, scalar.normal, [DRAWN[:800], DRAWN[:200] * 1e-9, 1 - DRAWN[:200] * 1e-9, [0.5]]),
        (vectorised.milliwatts, scalar.milliwatts, [DRAWN * 200 - 150]),
    ],
    ids=lambda x: getattr(x, "__name__", ""),
)
def test_vectorised_maths_functions_are_bit_identical_to_the_scalar_functions(
    many: Callable[[Any], Any], one: Callable[[float], float], values: list[Any]
) -> None:
    x = np.concatenate(values)
    assert many(x).tolist() == [one(v) for v in x.tolist()]


@pytest.mark.parametrize("given", [{}, {"shadowing_db": 0.0}, {"fading_db": 3.0, "noise_dbm": -90.0}])
def test_vectorised_power_and_link_quality_equal_the_scalar_results(given: dict[str, float]) -> None:
    radio = LogDistance(kind="log-distance", **given)  # type: ignore[arg-type]
    draw = Stream(2, "wide")
    positions = [
        (300 * draw.uniform() - 50, 300 * draw.uniform() - 50, 9 * draw.uniform()) for _ in range(30)
    ]
    positions[1] = positions[0]
    pairs = [(v, w) for v in range(30) for w in range(v + 1, 30)]
    powers = radio.mean_powers(7, positions, pairs)
    assert powers == [radio.mean_power(7, positions[v], positions[w]) for v, w in pairs]
    qualities = radio.qualities(powers)
    assert qualities == [radio.quality(mw) for mw in powers]
    assert 0.0 in qualities
    assert any(0.0 < quality < 1.0 for quality in qualities)
    assert radio.mean_powers(7, positions, []) == radio.qualities([]) == []


@pytest.mark.parametrize("nodes", [range(150), range(3, 150, 7), range(0)], ids=["all", "some", "none"])
def test_the_search_by_blocks_finds_each_close_pair_exactly_once(nodes: range) -> None:
    x, y, z = DRAWN[:450].reshape(3, 150) * [[400], [100], [10]]
    a, b = vectorised.pairs_within(x, y, z, 30.0, np.array(nodes, np.int64), 1e6)
    points = list(zip(x, y, z, strict=True))
    close = [(v, w) for v, w in combinations(range(150), 2) if dist(points[v], points[w]) <= 30.0]
    found = sorted((min(pair), max(pair)) for pair in zip(a.tolist(), b.tolist(), strict=True))
    assert found == [(v, w) for v, w in close if v in nodes or w in nodes]


@pytest.mark.parametrize("shadowing_db", [0.0, 4.0, 12.0])
def test_leaving_out_pairs_by_an_upper_bound_loses_no_audible_pair(shadowing_db: float) -> None:
    radio, draw = LogDistance(kind="log-distance", shadowing_db=shadowing_db), Stream(3, "wide")
    positions = [(1500 * draw.uniform(), 1500 * draw.uniform(), 0.0) for _ in range(150)]
    reach_m = radio.reach_m(radio.tx_dbm + 4 * shadowing_db - radio.weakest_dbm)
    pairs = [(v, w) for v, w in combinations(range(150), 2) if dist(positions[v], positions[w]) <= reach_m]
    powers = zip(pairs, radio.mean_powers(7, positions, pairs), strict=True)
    audible = {pair: mw for pair, mw in powers if mw >= scalar.milliwatts(radio.weakest_dbm)}
    assert len(audible) > 100
    heard = {(v, w): mw for v, row in enumerate(radio.gain(7, positions)) for w, mw in row if v < w}
    assert heard == audible

"""Tests the confidence interval against printed tables and the density of Student's t distribution."""

import math

import pytest

from engine.sweeps.student_t import critical_t, half_width, t95


@pytest.mark.parametrize(
    ("n", "t"), [(2, 12.706), (4, 3.182), (20, 2.093), (34, 2.035), (61, 2.0), (121, 1.98)]
)
def test_the_confidence_interval_matches_printed_t_tables(n: int, t: float) -> None:
    assert half_width(n, sd=3.0) * math.sqrt(n) / 3.0 == pytest.approx(t, abs=5e-4)


def test_the_t_density_between_the_computed_quantiles_integrates_to_95_percent() -> None:
    for df in (*range(1, 41), 100, 1_000, 100_000):
        scale = math.exp(math.lgamma((df + 1) / 2) - math.lgamma(df / 2)) / math.sqrt(df * math.pi)
        step = t95(df) / 2_000
        density = (scale * (1 + ((k + 0.5) * step) ** 2 / df) ** (-(df + 1) / 2) for k in range(2_000))
        assert 2 * step * math.fsum(density) == pytest.approx(0.95, abs=5e-7), df


def test_a_single_value_has_no_confidence_interval() -> None:
    assert math.isnan(half_width(1, 0.0))


@pytest.mark.parametrize(
    ("alpha", "df", "t"),
    [(0.05, 1, 12.706), (0.001, 2, 31.599), (0.01, 3, 5.841), (0.01, 4, 4.604), (0.001, 9, 4.781), (0.05, 120, 1.98)],
)  # fmt: skip
def test_other_levels_match_printed_t_tables(alpha: float, df: int, t: float) -> None:
    assert critical_t(alpha, df) == pytest.approx(t, abs=5e-4)

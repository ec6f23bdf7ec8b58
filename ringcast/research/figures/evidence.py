"""Compares measurements by their confidence intervals, and turns the outcomes into a verdict on a claim.

A confidence interval that contains the threshold decides nothing. A comparison therefore has three outcomes: True, False
and None for "undecided". Combine outcomes with `all_of` and `any_of`, because `all` and `any` take None for False.

The figures store only the mean and the standard deviation of a data point, and two points often share their networks.
The interval of a ratio or an average therefore covers all values that the intervals of its parts allow, which is
cautious whatever their correlation is. For the same reason, two means differ only if their intervals do not overlap.
"""

from collections.abc import Iterable, Sequence
from itertools import combinations, pairwise, product
from math import inf, nan
from statistics import fmean
from typing import Literal, NamedTuple, TypeAlias

from ringcast.research.figures.result import UNDETERMINED, Cell, Verdict, agreement_over

UNDECIDED = "A confidence interval contains the threshold, so these runs do not decide"


class Estimate(NamedTuple):
    """A measured value with the ends of its confidence interval. The ends are NaN if there was only a single run."""

    mean: float
    low: float
    high: float


Value: TypeAlias = Cell | Estimate | float
"""A data point, a value that is derived from data points, or an exact threshold."""
Outcome: TypeAlias = bool | None


def _estimate(value: Value) -> Estimate:
    if isinstance(value, Cell):
        return Estimate(value.mean, value.mean - value.half, value.mean + value.half)
    return value if isinstance(value, Estimate) else Estimate(value, value, value)


def ratio(a: Value, b: Value) -> Estimate:
    """Return a / b. Its interval is unbounded if the interval of `b` contains zero."""
    a, b = _estimate(a), _estimate(b)
    if b.low <= 0 <= b.high:
        return Estimate(a.mean / b.mean if b.mean else nan, -inf, inf)
    corners = [x / y for x, y in product((a.low, a.high), (b.low, b.high))]
    return Estimate(a.mean / b.mean, min(corners), max(corners))


def average(values: Iterable[Value]) -> Estimate:
    """Return the mean of several values."""
    return Estimate(*map(fmean, zip(*map(_estimate, values), strict=True)))


def magnitude(value: Value) -> Estimate:
    """Return the absolute value."""
    mean, low, high = _estimate(value)
    return Estimate(abs(mean), max(low, -high, 0.0), max(-low, high))


def less(a: Value, b: Value) -> Outcome:
    """Return whether a < b, or None if the confidence intervals allow both answers."""
    a, b = _estimate(a), _estimate(b)
    if a.high < b.low:
        return True
    return False if a.low >= b.high else None


def negated(outcome: Outcome) -> Outcome:
    """Return the opposite outcome. An undecided outcome stays undecided."""
    return None if outcome is None else not outcome


def at_most(a: Value, b: Value) -> Outcome:
    """Return whether a ≤ b, or None if the confidence intervals allow both answers."""
    return negated(less(b, a))


def within(value: Value, low: float, high: float) -> Outcome:
    """Return whether a value lies between two thresholds, or None if its confidence interval contains either."""
    return all_of([at_most(low, value), at_most(value, high)])


def all_of(outcomes: Iterable[Outcome]) -> Outcome:
    """Return False if any outcome is False, or else None if any outcome is undecided, or else True."""
    distinct = set(outcomes)
    if False in distinct:
        return False
    return None if None in distinct else True


def any_of(outcomes: Iterable[Outcome]) -> Outcome:
    """Return True if any outcome is True, or else None if any outcome is undecided, or else False."""
    return negated(all_of(map(negated, outcomes)))


def all_less(a: Iterable[Value], b: Iterable[Value]) -> Outcome:
    """Return whether each value of the line `a` is below the corresponding value of the line `b`."""
    return all_of(less(x, y) for x, y in zip(a, b, strict=True))


def falls(line: Sequence[Value]) -> Outcome:
    """Return whether a line falls over its whole range.

    It does if each mean is below the previous mean, and the last point is significantly below the first. It does not if
    any point is significantly above an earlier point. The single steps need not be significant, because otherwise a
    finer grid would make every trend undecided.
    """
    points = [_estimate(value) for value in line]
    if any(less(earlier, later) for earlier, later in combinations(points, 2)):
        return False
    is_steady = all(later.mean < earlier.mean for earlier, later in pairwise(points))
    return all_of([less(points[-1], points[0]), True if is_steady else None])


def rises(line: Sequence[Value]) -> Outcome:
    """Return whether a line rises over its whole range, by the rule of `falls`."""
    return falls(line[::-1])


def judge(
    claim: str,
    source: str,
    measured: str,
    settings: Iterable[Outcome],
    why: str = "",
    *,
    whose: Literal["paper", "own"] = "paper",
    cause: str = "",
) -> Verdict:
    """Return the verdict on a claim, given its outcome for each value of a setting that the paper leaves open.

    `cause` explains why a setting fails. If a setting is undecided, the verdict is "undetermined" and says so.
    """
    outcomes = list(settings)
    if None not in outcomes:
        return Verdict(claim, source, measured, agreement_over(map(bool, outcomes)), why, whose, cause)
    what = f"{outcomes.count(None)} of the {len(outcomes)} settings" if len(outcomes) > 1 else "the claim"
    causes = [f"{UNDECIDED} {what}.", cause if False in outcomes else ""]
    return Verdict(claim, source, measured, UNDETERMINED, why, whose, " ".join(causes).strip())


def by_construction(claim: str, source: str, measured: str, reason: str) -> Verdict:
    """Return the entry for a claim that no simulation could refute. It gets no verdict, and is listed as not tested."""
    why = f"The claim is true by construction, so it gets no verdict. {reason}"
    return Verdict(claim, source, measured, "not-tested", why)

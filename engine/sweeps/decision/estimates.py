"""Estimates means and shares with their confidence intervals, and tells whether they keep a bound."""

from collections.abc import Collection
from math import isfinite, sqrt

from engine.sweeps.decision.answer import BoundState, DecisionBound, DecisionEstimate
from engine.sweeps.decision.evidence import Sample
from engine.sweeps.goal import ONE_SIDED_Z, GoalBound
from engine.sweeps.metrics import declaration
from engine.sweeps.statistics import interval


def mean_of(values: Collection[float]) -> DecisionEstimate:
    """Return the mean with Student's 95 % interval."""
    found = interval(list(values))
    value, low, high = (
        x if x is not None and isfinite(x) else None
        for x in map(found.get, ("mean", "ci95_low", "ci95_high"))
    )
    return DecisionEstimate(value=value, low=low, high=high)


def share_of(kept: int, runs: int) -> DecisionEstimate:
    """Return the share with Wilson's one-sided 95 % limits."""
    if not runs:
        return DecisionEstimate(value=None, low=None, high=None)
    square = ONE_SIDED_Z**2
    centre = (kept + square / 2) / (runs + square)
    half = ONE_SIDED_Z * sqrt(kept * (runs - kept) / runs + square / 4) / (runs + square)
    return DecisionEstimate(value=kept / runs, low=max(0, centre - half), high=min(1, centre + half))


def lacks_runs(sample: Sample, metric: str) -> bool:
    """Return whether a mean would hide the worst runs, which failed or did not heal, or whether no run has a value.

    Any other missing value, such as the delay in a run without a publication, is left out as in the summary.
    """
    missing = sample.runs - len(sample.values[metric])
    return missing > 0 and (
        bool(sample.failed) or declaration(metric).null_is_worst or missing == sample.runs
    )


def judged(bound: GoalBound, sample: Sample) -> DecisionBound:
    """Return whether the whole interval is inside the bound, outside it, or neither."""
    values = sample.values[bound.metric].values()
    found = mean_of(values) if bound.share is None else share_of(sum(map(bound.admits, values)), sample.runs)
    state: BoundState = "unclear"
    if bound.share is None and lacks_runs(sample, bound.metric):
        state = "missed"
    elif found.low is not None and found.high is not None:
        inside = [
            bound.admits(x) if bound.share is None else x >= bound.share for x in (found.low, found.high)
        ]
        state = "met" if all(inside) else "unclear" if any(inside) else "missed"
    return DecisionBound(value=found.value, low=found.low, high=found.high, state=state)

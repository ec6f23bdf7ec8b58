"""Limits the paired differences of a sweep, whose number grows with the square of the compared axis's length.

The limit applies when a sweep is planned or begun. A folder that already holds a larger sweep is opened and continued.
"""

from math import ceil, comb

from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.grid import Sweep

MAX_DIFFERENCES = 200_000
"""This many paired differences take about 30 MB in summary.json."""


def check_pairs(sweep: Sweep) -> None:
    """Raise ScenarioError if the sweep's summary would have more than MAX_DIFFERENCES paired differences."""
    if sweep.compared is None:
        return
    _, size = sweep.compared
    # A slice is one combination of the other axes. Whole slices count, so the order of the axes does not matter.
    slices = ceil(min(sweep.points, MAX_POINTS) / size)
    pairs, metrics = slices * comb(size, 2), max(1, len(sweep.metrics))
    if pairs * metrics > MAX_DIFFERENCES:
        problem = f"too many paired differences: {pairs:,} pairs of points for {plural(metrics, 'metric')}"
        allowed = (
            f"at most {MAX_DIFFERENCES:,} differences: fewer values or metrics, or no comparison in pairs"
        )
        raise ScenarioError("compare", sweep.compare, allowed, problem)

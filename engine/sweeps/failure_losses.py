"""Turns the runs of a sweep in which each node fails in turn into the loss that each failure causes.

A run's possible deliveries are `expected + cut_off`. They leave out the failed node's own publications and deliveries.
Of these, `cut_off` had no route, and `expected - delivered` were lost although a route was left. The counts of the
baseline with the same seed are subtracted.

The part that is cut off follows from the network, so it is always painted. If frames can be lost, the other part is
noisy, and the largest of many noisy values looks like a result. That part is then painted only if it is large, and if
its paired interval excludes zero after Bonferroni's correction for the number of nodes.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from math import sqrt
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from engine.core.errors import ScenarioError
from engine.radios.registry import load_radio
from engine.scenario.earlier.stored_runs import document_of_row
from engine.sweeps.grid import Sweep
from engine.sweeps.relative import ROUNDING
from engine.sweeps.statistics import interval
from engine.sweeps.student_t import critical_t

COUNTS = ("expected", "delivered", "cut_off")
NOTABLE = 0.05
"""The least further loss that is painted if frames can be lost."""
LOSSY_SEEDS = 10
"""The seeds that the test of further loss needs. With few seeds, equal differences often give an interval of width 0."""
ALPHA = 0.05
"""The accepted probability that noise paints any node of a map."""


class _Runs(NamedTuple):
    """The runs of one point, by seed. The numbers of deliveries are NaN unless the run has succeeded."""

    point: int
    is_finished: NDArray[np.bool_]
    possible: NDArray[np.float64]
    cut_off: NDArray[np.float64]
    lost: NDArray[np.float64]


def failure_maps(
    sweep: Sweep,
    axis: int,
    is_finished: NDArray[np.bool_],
    counts: Mapping[str, NDArray[np.float64]],
    engine: str,
) -> Iterator[dict[str, Any]]:
    """Yield a map for each combination of the other axes. The first value of the axis `axis` is the baseline.

    `is_finished` and the COUNTS are indexed by run. `engine` is the version that has simulated the runs.
    """

    def runs_at(point: int) -> _Runs:
        own = slice(point * sweep.repetitions, (point + 1) * sweep.repetitions)
        expected, delivered, cut_off = (counts[name][own] for name in COUNTS)
        return _Runs(point, is_finished[own], expected + cut_off, cut_off, expected - delivered)

    grid = np.arange(sweep.points).reshape([x.size for x in sweep.axes])
    for first, *failures in np.moveaxis(grid, axis, -1).reshape(-1, grid.shape[axis]).tolist():
        before, is_lossy = runs_at(first), can_lose_frames(sweep, first, engine)
        known = before.possible > 0
        undelivered = (before.cut_off + before.lost)[known] / before.possible[known]
        yield {
            "point": first,
            "is_lossy": is_lossy,
            "baseline": interval(undelivered.tolist())["mean"],
            "nodes": [_loss(before, runs_at(x), is_lossy, ALPHA / len(failures)) for x in failures],
        }


def can_lose_frames(sweep: Sweep, point: int, engine: str) -> bool:
    """Return whether the radio, its setting `loss`, an event or the network's trace can lose frames at a point."""
    with suppress(ScenarioError):  # the runs of such a point have failed
        document = document_of_row(engine, sweep.as_written(point * sweep.repetitions), None)
        radio = load_radio({"kind": sweep.radio_kind(point)} | document.get("radio", {}))
        histories = (document["topology"].get("trace") or {}).get("ratios", ())
        return (
            not radio.facts()[0].is_lossless
            or radio.loss > 0
            or any(event.get("loss") for event in document.get("events", ()))
            or any(0 < ratio < 1 for history in histories for _, *both in history for ratio in both)
        )
    return True


def _loss(before: _Runs, after: _Runs, is_lossy: bool, alpha: float) -> dict[str, Any]:
    """Return the growth of each count, as a share of the deliveries that are still possible.

    A difference of shares would blame a well-placed publisher or subscriber, because the remaining pairs lose a larger
    share even without a failure. The baseline's counts include the failed node's own pairs, so the result is a lower
    bound if the baseline loses any.
    """
    paired = np.flatnonzero((before.possible > 0) & (after.possible > 0))
    cut_offs = (after.cut_off - before.cut_off)[paired] / after.possible[paired]
    losses = (after.lost - before.lost)[paired] / after.possible[paired]
    n, further, margin = len(paired), interval(losses.tolist()), None
    is_pending = not (before.is_finished & after.is_finished).all()
    gaps = {
        "failed": any(np.isnan(x.lost + x.cut_off)[x.is_finished].any() for x in (before, after)),
        "pending": is_pending,
        "nothing expected": n < len(after.possible),
        "too few seeds": is_lossy and n < LOSSY_SEEDS,
    }
    gap = next((name for name, holds in gaps.items() if holds), None)
    if is_lossy and n >= LOSSY_SEEDS:
        margin = critical_t(alpha, n - 1) * further["sd"] / sqrt(n)
    # Testing again after every seed would give noise several chances.
    is_clear = not is_pending and margin is not None and further["mean"] > max(margin, NOTABLE - ROUNDING)
    lost = _positive(further["mean"]) if is_clear or not is_lossy else 0.0
    cut_off = _positive(interval(cut_offs.tolist())["mean"])
    shown = paired[[np.argmax(cut_offs + losses)]] if n else np.flatnonzero(after.is_finished)
    return {
        "state": "painted" if cut_off + lost else "unmeasured" if gap else "harmless",
        "gap": gap,
        "cut_off": cut_off,
        "lost": lost,
        "total": cut_off + lost,
        "seeds": n,
        "measured": further["mean"],
        "margin": margin,
        "run": after.point * len(after.possible) + int(shown[0]) if len(shown) else None,
    }


def _positive(share: float | None) -> float:
    """Return 0 for a gain, and for a rounding error."""
    return share if share and share > ROUNDING else 0.0

"""Divides the time since the latest fault into the steps of the repair, which the web UI draws as a chart.

A *step* is the time in which its layer was the lowest wrong layer. Each sample holds until the next sample, so the steps
and the periods without errors add up to the healing time.

What a period is called can change later, because errors can reopen an episode. The run's `StepLog` therefore has only the
times and the layers, and the periods are classified in each call.
"""

from bisect import bisect_right
from collections.abc import Sequence
from itertools import pairwise
from math import inf
from operator import itemgetter
from typing import Annotated, Any, Literal, TypeAlias, TypedDict

from pydantic import Field, with_config

from engine.run.simulation.failed_part import FailedPart
from engine.run.simulation.step_log import KEPT
from engine.run.state import RunState

MOST_PERIODS = KEPT - 1
"""How many of the latest periods are listed. The totals include the earlier periods."""

PeriodKind: TypeAlias = Literal["repair", "earlier", "relapse", "subscription", "correct"]


@with_config(extra="forbid")
class StepPeriod(TypedDict):
    """A period in which the lowest wrong layer stayed the same."""

    from_s: float
    to_s: float
    layer: Annotated[int | None, Field(description="an index into the judged layers; null: no errors")]
    kind: Annotated[
        PeriodKind,
        Field(
            description="repair: a part of the healing time; earlier: the same, but the layer has been wrong since "
            "before the fault; relapse, subscription: errors after the healing time; correct: no errors"
        ),
    ]


@with_config(extra="forbid")
class StepTotals(TypedDict):
    """Where the time went."""

    layers_s: Annotated[
        list[float], Field(description="for each judged layer, how long it was the lowest wrong layer")
    ]
    correct_s: Annotated[float, Field(description="how long there were no errors")]


@with_config(extra="forbid")
class RepairSteps(TypedDict):
    """The steps of the repair from the latest fault, or else from the start, until the moment shown."""

    from_s: Annotated[float, Field(description="the time of the latest fault, or 0")]
    periods: Annotated[
        list[StepPeriod],
        Field(description="the latest periods, without gaps; the time after the last error is not a period"),
    ]
    left_out: Annotated[int, Field(description="how many earlier periods are not listed")]
    totals: Annotated[StepTotals, Field(description="of all periods, also of those that are left out")]
    healing: Annotated[
        StepTotals, Field(description="the same until `correct_since_s`, so they add up to the healing time")
    ]
    correct_since_s: Annotated[
        float | None,
        Field(description="when all judged layers had recovered from that fault; null: not yet"),
    ]
    final: Annotated[bool, Field(description="whether `correct_since_s` is final")]
    current: Annotated[int | None, Field(description="the lowest wrong layer now; null: no errors")]
    returned: Annotated[
        bool, Field(description="whether the current step, or a later step, has already had a period")
    ]
    relapses: Annotated[int, Field(description="how many relapses have begun since `correct_since_s`")]
    was_wrong: Annotated[bool, Field(description="whether earlier errors remained at the fault")]
    sample_s: Annotated[float, Field(description="the interval of the samples, which limits the resolution")]
    failed: Annotated[
        FailedPart | None,
        Field(description="null unless the fault is the failure of one link or node, and there is a tree"),
    ]


def steps_of(run: RunState) -> RepairSteps:
    """Return the steps of the repair since the latest fault, for a run with judges."""
    fault, log, no_errors = run.recoveries.last_fault, run.step_log, len(run.layers)
    end = fault.end
    changed_s, current, _ = log.changes[-1] if log.changes else (fault.t, no_errors, False)
    # The time after the last error counts only until the healing time has ended.
    is_open = bool(log.changes) and (current != no_errors or end is None)
    until_s = run.now if is_open else changed_s
    changes = log.changes if is_open else log.changes[:-1]
    periods = _periods(run, changes[-MOST_PERIODS:], until_s)
    return RepairSteps(
        from_s=fault.t,
        periods=periods,
        left_out=log.left_out + len(changes) - len(periods),
        totals=_totals(log.sums_at(until_s)),
        healing=_totals(log.healing or log.sums_at(until_s)),
        correct_since_s=end,
        final=run.is_final(fault),
        current=None if current == no_errors else current,
        returned=any(log.sums[current:-1]),
        relapses=0 if end is None else sum(r.t >= end for r in run.recoveries.relapses.after(fault.t)),
        was_wrong=log.was_wrong and fault.overlaps_s is not None,
        sample_s=run.sample_s,
        failed=log.failed if fault.faults == 1 else None,
    )


def _totals(sums: Sequence[float]) -> StepTotals:
    *layers_s, correct_s = (round(seconds, 6) for seconds in sums)
    return StepTotals(layers_s=layers_s, correct_s=correct_s)


def _periods(run: RunState, changes: Sequence[Sequence[Any]], until_s: float) -> list[StepPeriod]:
    """Return a period for each of these changes of the log. The last period ends at `until_s`."""
    fault = run.recoveries.last_fault
    relapses = [(r.t, inf if r.end is None else r.end) for r in run.recoveries.relapses.after(fault.t)]
    end, periods = fault.end, []
    for (from_s, layer, is_left_over), (to_s, *_) in pairwise([*changes, (until_s,)]):
        kind: PeriodKind
        if layer == len(run.layers):
            kind, layer = "correct", None
        elif end is None or from_s < end:
            kind = "earlier" if is_left_over and fault.overlaps_s is not None else "repair"
        else:  # after the healing time, errors are a relapse unless a change of subscriptions explains them
            kind = "relapse" if _overlaps(relapses, from_s, to_s) else "subscription"
        periods.append(StepPeriod(from_s=round(from_s, 6), to_s=round(to_s, 6), layer=layer, kind=kind))
    return periods


def _overlaps(spans: Sequence[tuple[float, float]], from_s: float, to_s: float) -> bool:
    """Return whether any of these ordered spans overlaps a period, which may have no length yet."""
    i = bisect_right(spans, from_s, key=itemgetter(1))
    return i < len(spans) and (spans[i][0] < to_s or spans[i][0] == from_s)

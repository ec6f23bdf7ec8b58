"""Divides the time since the latest fault into the steps of the repair, which the web UI draws as a chart.

A *step* is the time in which its layer was the lowest wrong layer. Each sample holds until the next sample, so the steps
and the periods without errors add up to the healing time.

A session asks several times a second, so each sample is read only once, and only the changes are kept. They follow from
`run.samples` alone, so a replayed or resumed run has the same steps. What a period is called can change later, because
errors can reopen an episode, so the listed periods are classified again in each call.
"""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Sequence
from itertools import pairwise
from math import inf
from operator import itemgetter
from typing import Annotated, Literal, TypeAlias
from weakref import WeakKeyDictionary

from pydantic import Field, with_config
from typing_extensions import TypedDict

from engine.run._simulation.failed_part import FailedPart
from engine.run.state import RunState

MOST_PERIODS = 100
"""How many of the latest periods are listed. The totals include the earlier periods."""

Sample: TypeAlias = tuple[float, tuple[int, ...]]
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
    current: Annotated[int | None, Field(description="the lowest wrong layer now; null: no errors")]
    returned: Annotated[
        bool, Field(description="whether the current step, or a later step, has already had a period")
    ]
    relapses: Annotated[int, Field(description="how many relapses have begun since `correct_since_s`")]
    was_wrong: Annotated[bool, Field(description="whether the fault hit a network that had not recovered")]
    sample_s: Annotated[float, Field(description="the interval of the samples, which limits the resolution")]
    failed: Annotated[
        FailedPart | None,
        Field(description="null unless the fault is the failure of one link or node, and there is a tree"),
    ]


class _Changes:
    """The changes of the lowest wrong layer since `from_s`. The index after the top layer stands for no errors."""

    def __init__(self, samples: Sequence[Sample], from_s: float, layers: int) -> None:
        self.samples, self.from_s, self.none = samples, from_s, layers
        self._read = bisect_left(samples, from_s, key=itemgetter(0))
        before = samples[self._read - 1][1] if self._read else (0,) * layers
        self.times, self.lowest = [from_s], [lowest_wrong(before)]
        self._sums = [[0.0] * (layers + 1)]  # the totals at each of the `times`
        # For each layer, when it was first correct since the last sample before the fault.
        self.first_correct_s = [inf if count else from_s for count in before]

    def update(self) -> None:
        """Read the new samples."""
        if self.samples and not self._read:  # the first sample also stands for the time before it
            self.lowest[0] = lowest_wrong(self.samples[0][1])
        previous = None
        for t, wrong in self.samples[self._read :]:
            if wrong != previous:
                self._note(t, previous := wrong)
        self._read = len(self.samples)

    def _note(self, t: float, wrong: Sequence[int]) -> None:
        for k, count in enumerate(wrong):
            if not count:
                self.first_correct_s[k] = min(self.first_correct_s[k], t)
        lowest = lowest_wrong(wrong)
        # Of several samples at one moment, the last sample counts.
        if t == self.times[-1]:
            if len(self.times) == 1:
                self.lowest[0] = lowest
                return
            del self.times[-1], self.lowest[-1], self._sums[-1]
        if lowest != self.lowest[-1]:
            self._sums.append(self.sums_at(t))
            self.times.append(t)
            self.lowest.append(lowest)

    def index_at(self, t: float) -> int:
        """Return the index of the latest change until time t."""
        return bisect_right(self.times, t) - 1

    def sums_at(self, t: float) -> list[float]:
        """Return how long each layer, and last no layer, was the lowest wrong layer until time t."""
        i = self.index_at(t)
        sums = list(self._sums[i])
        sums[self.lowest[i]] += t - self.times[i]
        return sums

    def totals(self, until_s: float) -> StepTotals:
        *layers_s, correct_s = (round(seconds, 6) for seconds in self.sums_at(until_s))
        return StepTotals(layers_s=layers_s, correct_s=correct_s)


_known: WeakKeyDictionary[RunState, _Changes] = WeakKeyDictionary()


def lowest_wrong(wrong: Sequence[int]) -> int:
    """Return the index of a sample's lowest wrong layer, or the number of layers if no layer is wrong."""
    return next((k for k, count in enumerate(wrong) if count), len(wrong))


def steps_of(run: RunState) -> RepairSteps:
    """Return the steps of the repair since the latest fault, for a run with judges."""
    fault, changes = run.recoveries.last_fault, _changes_of(run)
    end, current = fault.end, changes.lowest[-1]
    is_wrong = current != changes.none
    is_open = is_wrong or (end is None and bool(run.samples))
    until_s = run.now if is_open else max(end or 0.0, changes.times[-1])
    periods, left_out = _periods(run, changes, until_s)
    earlier_s = changes.sums_at(changes.times[-1])
    return RepairSteps(
        from_s=fault.t,
        periods=periods,
        left_out=left_out,
        totals=changes.totals(until_s),
        healing=changes.totals(until_s if end is None else end),
        correct_since_s=end,
        current=current if is_wrong else None,
        returned=any(earlier_s[current:-1]),
        relapses=0 if end is None else sum(r.t >= end for r in run.recoveries.relapses.after(fault.t)),
        was_wrong=fault.overlaps_s is not None,
        sample_s=run.sample_s,
        failed=run._failed_part if fault.faults == 1 else None,
    )


def _changes_of(run: RunState) -> _Changes:
    """Return the changes since the latest fault, including those of the latest samples."""
    changes, from_s = _known.get(run), run.recoveries.last_fault.t
    if changes is None or changes.from_s != from_s or changes.samples is not run.samples:
        changes = _known[run] = _Changes(run.samples, from_s, len(run.layers))
    changes.update()
    return changes


def _periods(run: RunState, changes: _Changes, until_s: float) -> tuple[list[StepPeriod], int]:
    """Return the latest periods until `until_s`, and the number of earlier periods."""
    end = run.recoveries.last_fault.end
    starts = changes.times[-MOST_PERIODS - 1 :]
    left_out = len(changes.times) - len(starts)
    # The upper layers can recover during a relapse of a lower layer, so the healing time can end within a period.
    if end is not None and changes.times[changes.index_at(end)] < end < until_s:
        if end > starts[0]:
            insort(starts, end)
        else:
            left_out += 1
    # A step that has begun at this very moment is listed, although it has no length yet.
    if starts[-1] == until_s and changes.lowest[-1] == changes.none:
        starts.pop()
    spans = list(pairwise([*starts, until_s]))
    relapses = [(r.t, inf if r.end is None else r.end) for r in run.recoveries.relapses.after(changes.from_s)]
    periods = []
    for from_s, to_s in spans[-MOST_PERIODS:]:
        layer = changes.lowest[changes.index_at(from_s)]
        kind = _kind(run, changes, layer, (from_s, to_s), relapses)
        periods.append(
            StepPeriod(
                from_s=round(from_s, 6),
                to_s=round(to_s, 6),
                layer=None if layer == changes.none else layer,
                kind=kind,
            )
        )
    return periods, left_out + len(spans) - len(periods)


def _kind(
    run: RunState,
    changes: _Changes,
    layer: int,
    span: tuple[float, float],
    relapses: Sequence[tuple[float, float]],
) -> PeriodKind:
    """Classify a period. `relapses` has the beginning and the end of each relapse since the fault, in order."""
    fault, (from_s, to_s) = run.recoveries.last_fault, span
    if layer == changes.none:
        return "correct"
    if fault.end is None or from_s < fault.end:
        is_left_over = fault.overlaps_s is not None and from_s < changes.first_correct_s[layer]
        return "earlier" if is_left_over else "repair"
    # After the healing time, errors are a relapse unless a change of subscriptions explains them.
    i = bisect_right(relapses, from_s, key=itemgetter(1))
    is_relapse = i < len(relapses) and (relapses[i][0] < to_s or relapses[i][0] == from_s)
    return "relapse" if is_relapse else "subscription"

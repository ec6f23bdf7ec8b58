"""Finds measured time before, between or after the publications, which distorts battery lives and duty cycles.

A pause that the traffic's own rhythm explains is no idle time. A workload therefore counts from its `start_s` to its
`end_s` for as long as it publishes at all. Other publications count if they are more than a few.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from itertools import pairwise
from math import inf
from operator import attrgetter
from statistics import median
from typing import NamedTuple

from engine.core.warning_kinds import NO_FORM, Advice, RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.documents.written import written
from engine.radios.radio import Radio
from engine.run.measure.live_metric_types import TrafficGap
from engine.run.records.deliveries import Publication
from engine.run.state import RunState

MOST_IDLE_SHARE = 0.1
SHORT_GAP_S = 60.0
"""A gap up to this length is judged against the planned duration, so that a session does not warn as it begins."""
FEW = 10
"""Up to this many publications outside a workload are single experiments, as in a lesson, and not traffic."""
CHANCE_PERIODS = 15
"""A Poisson publisher stays silent for this many mean periods in less than one of a million runs."""
PAUSE_FACTOR, NEAREST = 3, 100
"""Listed publications may pause for three times the longest interval between the nearest 100 publications."""
LONG_MEDIANS, RECURRING = 30, 3
"""Between listed publications, a pause of 30 median intervals is idle, unless such pauses separate at least 3 bursts."""


class _Edge(NamedTuple):
    """The time at which the traffic begins or ends, and how long it may pause there without being idle."""

    t: float
    pause_s: float = 0.0
    is_planned: bool = False
    """Whether `t` is the workload's `start_s` or `end_s`."""

    def idle_s(self, silent_s: float) -> float:
        """Return how much of a silence at this edge is idle time."""
        return silent_s if silent_s > self.pause_s else 0.0


def has_budget(radio: Radio) -> bool:
    """Return whether a radio sleeps, or has a battery or a duty cycle, so that its shares of time decide a result."""
    return (
        radio.sleeps or bool(getattr(radio, "battery_mah", None)) or getattr(radio, "duty_cycle", 1.0) < 1.0
    )


def _pause_s(publications: Sequence[Publication]) -> float:
    """Return the longest silence that fits the rhythm of these publications."""
    return PAUSE_FACTOR * max(b.t - a.t for a, b in pairwise(publications))


def _edges(run: RunState) -> tuple[_Edge, _Edge] | None:
    """Return the beginning and the end of the traffic, or None for a run with at most a few single publications."""
    workload, published, time_of = run.scenario.workload, run.publications, attrgetter("t")
    begin = end = None
    earlier = later = len(published)
    if workload is not None and workload.publishers:
        end_s = run.scenario.duration_s if workload.end_s is None else workload.end_s
        begin, end = _Edge(workload.start_s, is_planned=True), _Edge(end_s, is_planned=True)
        earlier = bisect_left(published, workload.start_s, key=time_of)
        until = max(earlier, bisect_right(published, end_s, key=time_of))
        later = len(published) - until
        # Failed publishers make a workload silent for longer than chance explains.
        if earlier < until:
            first_s, last_s = published[earlier].t, published[until - 1].t
            chance_s = CHANCE_PERIODS / workload.rate_per_s
            begin = _Edge(first_s) if first_s - begin.t > chance_s else begin
            end = _Edge(last_s) if min(end_s, run.now) - last_s > chance_s else end
    if earlier > FEW:
        begin = _Edge(published[0].t, _pause_s(published[: min(earlier, NEAREST)]))
    if later > FEW:
        end = _Edge(published[-1].t, _pause_s(published[-min(later, NEAREST) :]))
    return None if begin is None or end is None else (begin, end)


def _usual_s(intervals: Sequence[float]) -> float:
    """Return the longest pause that fits these intervals between listed publications."""
    if len(intervals) < FEW:
        return inf
    limit_s = LONG_MEDIANS * median(intervals)
    long = [k for k, interval in enumerate(intervals) if interval > limit_s]
    bursts = sum(b - a > 1 for a, b in pairwise([-1, *long, len(intervals)]))
    is_rhythm = bursts >= RECURRING or len(long) >= FEW
    return _usual_s([intervals[k] for k in long]) if is_rhythm else limit_s


def _pauses(run: RunState, begin_s: float, end_s: float) -> list[tuple[float, float]]:
    """Return the measured length and the start of each idle pause between the beginning and the end of the traffic."""
    workload, warmup_s = run.scenario.workload, run.scenario.warmup_s
    times = [publication.t for publication in run.publications]
    start_s = stop_s = chance_s = inf
    if workload is not None and workload.publishers:
        start_s, chance_s = workload.start_s, CHANCE_PERIODS / workload.rate_per_s
        stop_s = inf if workload.end_s is None else workload.end_s
        times = sorted([*times, start_s, stop_s])
    times = times[bisect_left(times, begin_s) : bisect_right(times, min(end_s, run.now))]
    usual_s = _usual_s([b - a for a, b in pairwise(times) if a < b and not start_s <= a < stop_s])
    return [
        (b - max(a, warmup_s), a)
        for a, b in pairwise(times)
        if b - a > (chance_s if start_s <= a < stop_s else usual_s) and b > warmup_s
    ]


def _larger_gap(run: RunState) -> tuple[TrafficGap, bool] | None:
    """Return the result of `traffic_gap`, and whether a field of the workload sets its time."""
    scenario = run.scenario
    if not has_budget(scenario.radio) or (edges := _edges(run)) is None:
        return None
    begin, end = edges
    before_s = begin.idle_s(min(begin.t, run.now) - scenario.warmup_s)
    after_s = end.idle_s(run.now - max(end.t, begin.t, scenario.warmup_s))
    pauses = _pauses(run, begin.t, end.t)
    idle_s = before_s + after_s + sum(length_s for length_s, _ in pauses)
    until_s = run.now if idle_s > SHORT_GAP_S else max(run.now, scenario.duration_s)
    if not idle_s or idle_s <= MOST_IDLE_SHARE * (until_s - scenario.warmup_s):
        return None
    pause_s, paused_at = max(pauses, default=(0.0, 0.0))
    if pause_s > max(before_s, after_s):
        return {"edge": "pause", "t": paused_at}, False
    if after_s > before_s:
        return {"edge": "end", "t": end.t}, end.is_planned
    return {"edge": "start", "t": begin.t}, begin.is_planned


def traffic_gap(run: RunState) -> TrafficGap | None:
    """Return the largest gap if the radio `has_budget`, and a notable part of the time measured so far has no traffic."""
    found = _larger_gap(run)
    return found[0] if found else None


def of_traffic_gap(run: RunState) -> list[RunWarning]:
    """Return the warning about a gap."""
    if (found := _larger_gap(run)) is None:
        return []
    gap, is_planned = found
    warmup, start, end = map(titled, ("warmup_s", "workload.start_s", "workload.end_s"))
    of_start = f"Set {warmup} to that time"
    if written(run.scenario, "warmup_s") is not None:
        of_start = f"Leave out {warmup} and {start}, or give them the same value"
    elif run.scenario.workload and written(run.scenario.workload, "start_s") is not None:
        of_start = f"Leave out {start}, or give {warmup} the same value"
    what, remedy = {
        ("start", True): ("workload starts only", of_start),
        ("end", True): ("workload ends", f"Leave out {end}, or measure only until then"),
        ("start", False): ("traffic starts only", f"Set {warmup} to that time, or publish earlier"),
        ("end", False): ("traffic ends", "Measure only until then, or keep publishing"),
        ("pause", False): ("traffic pauses", "Measure only until then, or keep publishing"),
    }[gap["edge"], is_planned]
    effect = (
        "overstates battery lives"
        if run.scenario.radio.sleeps
        else "distorts battery lives and the shares of air time"
    )
    return WarningKind.TRAFFIC_GAP.of(
        f"The {what} at {gap['t']:,.10g} s, and is missing from over {100 * MOST_IDLE_SHARE:g} % of the measured "
        f"time. That idle time {effect}, and can change which protocol wins. {remedy}",
        advice=Advice("traffic", f"{gap['edge']}_s") if is_planned else NO_FORM,
    )

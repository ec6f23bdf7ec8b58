"""Replays a session's scenario until its end, to find the moment that a metric is about."""

from collections.abc import Callable, Iterable

from backend.live.playback.clock import cpu_time
from backend.live.tracks.track import Track
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.run.interactive.moments import moment_of
from engine.run.measure.books import books_of
from engine.run.measure.columns import alternatives
from engine.run.measure.live_metric_types import MetricMoment
from engine.run.measure.metrics import Results
from engine.run.measure.percentiles import check_percentile
from engine.sweeps.metrics import measured, metrics_of

MOST_CPU_S = 5.0
SLICE = 5_000
"""The engine events between two checks of the CPU time."""
CONTINUED_EVENTS = 200_000
"""The most events that are simulated after the end, for the publications that are still on their way."""


def moment_search(
    track: Track, metric: str, others: Iterable[ProtocolSpec] = ()
) -> Callable[[], MetricMoment]:
    """Return a function for a worker thread that finds the moment. Both raise ScenarioError.

    A sweep may measure a metric that only some of its protocols have, so the metrics of the `others` are valid too.
    A removed metric of a stored sweep has the moment of its successor.
    """
    [metric], _ = measured([metric])
    if metric.startswith("delay_s."):
        check_percentile("metric", metric)
    elif metric not in (known := metrics_of([track.present.protocol, *others])):
        raise ScenarioError("metric", metric, alternatives(metric, known), "no such metric")
    scenario, snapshots = track.present.scenario, track.snapshots

    def search() -> MetricMoment:
        deadline = cpu_time() + MOST_CPU_S
        # The replay begins at time 0, because a later snapshot lacks the earlier samples.
        run = snapshots.compiled(scenario, 0.0, scenario.duration_s) or snapshots.run_towards(scenario, 0.0)
        # A run without engine events still takes samples, so a slice is also limited in virtual time.
        while not run.advance(min(scenario.duration_s, run.now + 10), SLICE) or run.now < scenario.duration_s:
            if cpu_time() > deadline:
                allowed = f"a run that can be replayed in {MOST_CPU_S:g} s"
                raise ScenarioError(
                    "duration_s", scenario.duration_s, allowed, "the run is too long to search"
                )
        return moment_of(Results(run, books=books_of(run, CONTINUED_EVENTS)), metric)

    return search

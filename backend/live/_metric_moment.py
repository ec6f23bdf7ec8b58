"""Replays a session's scenario until its end, to find the moment that a metric is about."""

from collections.abc import Callable

from backend.live.clock import cpu_time
from backend.live.track import Track
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.run._interactive.moments import moment_of
from engine.run._measure.books import books_of
from engine.run._measure.columns import declaration
from engine.run._measure.figure_types import MetricMoment
from engine.run._measure.metrics import METRICS, Results

MOST_CPU_S = 5.0
SLICE = 5_000
"""The engine events between two checks of the CPU time."""
CONTINUED_EVENTS = 200_000
"""The most events that are simulated after the end, for the publications that are still on their way."""


def moment_search(track: Track, metric: str, check: Callable[[], None]) -> Callable[[], MetricMoment]:
    """Return a function for a worker thread that finds the moment.

    Both raise ScenarioError. `check` is called before and during the replay, and may raise to abandon it.
    """
    try:
        declaration(metric)
    except KeyError:
        raise ScenarioError(
            "metric", metric, one_of(metric, [m.name for m in METRICS]), "no such metric"
        ) from None
    scenario, snapshots = track.present.scenario, track.snapshots

    def search() -> MetricMoment:
        check()
        deadline = cpu_time() + MOST_CPU_S
        run = snapshots.run_towards(scenario, 0.0)  # a later snapshot lacks the earlier samples
        # A run without engine events still takes samples, so a slice is also limited in virtual time.
        while not run.advance(min(scenario.duration_s, run.now + 10), SLICE) or run.now < scenario.duration_s:
            check()
            if cpu_time() > deadline:
                allowed = f"a run that can be replayed in {MOST_CPU_S:g} s"
                raise ScenarioError(
                    "duration_s", scenario.duration_s, allowed, "the run is too long to search"
                )
        return moment_of(Results(run, books=books_of(run, CONTINUED_EVENTS)), metric)

    return search

"""Reads a run's counters and state at the end of each interval of time, while the run is simulated."""

from collections.abc import Collection, Iterable
from math import ceil
from sys import float_info
from typing import Any

from engine.core.errors import ScenarioError
from engine.core.own_metrics import unknown_metrics
from engine.run.measure.books import Books, books_of
from engine.run.measure.metrics import METRICS, Metric, Results
from engine.run.measure.window import Reading, Window, just_before
from engine.run.run import Run
from ringcast._labels import builtin

MOST_INTERVALS = 10_000


def interval_starts(end_s: float, interval_s: float) -> list[float]:
    """Return the start of each interval. The times are rounded, so that the fourth interval of 0.1 s starts at 0.3 s.

    Raises: ScenarioError
    """
    shortest_s, seconds = max(end_s / MOST_INTERVALS, 1e-6), builtin(interval_s)
    if type(seconds) not in (int, float) or not shortest_s <= seconds <= float_info.max:
        allowed = f"a number of at least {shortest_s:g} seconds, for at most {MOST_INTERVALS:,} intervals"
        raise ScenarioError("interval_s", interval_s, allowed, "not a usable interval")
    count = max(1, ceil(round(end_s / seconds, 9)))
    return [round(k * float(seconds), 9) for k in range(count)]


def need_recording(metrics: Iterable[Metric]) -> set[Metric]:
    """Return those of the metrics whose value in an interval does not follow from a finished run.

    Every run keeps its publications and its counts of wrong variables, and a ratio follows from its parts.
    """
    return {m for m in metrics if m.covers in ("time", "state") and m.name != "wrong" and m.ratio is None}


class Recording:
    """The columns of some metrics for each interval of a run, by default of all metrics that are quick to compute.

    `books` is the run's final delivery accounting, if that is known. The metrics read only whether it is `untraced`.
    """

    def __init__(
        self, starts: list[float], metrics: Collection[Metric] | None = None, books: Books | None = None
    ) -> None:
        quick = (metric for metric in METRICS if not metric.on_request)
        self.starts, self._metrics = starts, need_recording(quick if metrics is None else metrics)
        self.rows: list[dict[str, Any]] = []
        self.unknown = set[str]()
        """The protocol's own metrics that have an unknown value in some interval."""
        self._books = books
        self._run: Run | None = None
        self._reading: Reading | None = None

    def has(self, starts: list[float], metrics: Collection[Metric], books: Books) -> bool:
        """Return whether the rows have these intervals and metrics, and agree with the run's final accounting."""
        is_alike = self._books is not None and bool(self._books.untraced) == bool(books.untraced)
        return is_alike and starts == self.starts and self._metrics.issuperset(metrics)

    def advance(self, run: Run, end_s: float, budget: int | None = None) -> bool:
        """Simulate like `Run.advance` up to the end of the run, and add a row for each completed interval.

        The recording starts again if it gets another run, which must be at time 0.
        """
        if run is not self._run:
            self._run, self._reading, self.rows, self.unknown = run, None, [], set()
            self._books = self._books or books_of(run, most_events=0)
        last_event = None if budget is None else run.events + budget
        while (done := len(self.rows)) < len(self.starts):
            # The last interval includes the last instant of the run.
            until = just_before(self.starts[done + 1]) if done + 1 < len(self.starts) else end_s
            left = None if last_event is None else last_event - run.events
            if (left is not None and left <= 0) or not run.advance(until, left):
                return False
            window = Window(run, self.starts[done], self._reading)
            self._reading = window.last
            self.unknown.update(unknown_metrics(window.counters))
            results = Results(run, published=[], window=window, books=self._books)
            self.rows.append(dict(column for metric in self._metrics for column in metric.columns(results)))
        return True

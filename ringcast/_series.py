"""Computes the metrics of a finished run for each interval of time.

A run records its publications and its wrong variables for the timeline, so these metrics need no simulation. It does not
record its counters or its state over time, because every run would pay for that. For those metrics, the run is simulated
again and read at the end of each interval.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from math import ceil, inf
from operator import itemgetter
from typing import Any

from backend.headless.unwatched import needs_layout
from engine.core.errors import ScenarioError
from engine.core.own_metrics import own_columns, unknown_metrics, unknown_warning
from engine.registry import PROTOCOLS
from engine.run.measure.books import Books
from engine.run.measure.columns import alternatives, declaration, measure, parts_of
from engine.run.measure.metrics import Results
from engine.run.measure.percentiles import check_percentile
from engine.run.measure.window import Window, counters, just_before
from engine.run.records.deliveries import made_between
from engine.run.run import Run
from engine.sweeps.metrics import measured, metrics_of
from ringcast._labels import builtin
from ringcast._messages import warn

MOST_INTERVALS = 10_000


def over_time(run: Run, books: Books, interval_s: float, names: Sequence[str] | None) -> dict[str, list[Any]]:
    """Return a run's time series: the columns `start_s`, `end_s` and the metrics in `names`, with a row per interval.

    `books` holds the run's publications and deliveries. Metrics that need more than these cause a second simulation.

    Raises: ScenarioError
    """
    starts, names = _starts(run.now, interval_s), _chosen(run, names)
    ends = [*starts[1:], inf]  # the last interval includes the last instant of the run
    # The counts of wrong variables come from the run's samples, and need no second simulation.
    computed = [name for name in names if declaration(name).name != "wrong"]
    is_recorded = all(metric.covers == "publications" for metric in parts_of(computed))
    intervals = ((run, None) for _ in starts) if is_recorded else _replayed(run, starts, ends, names)
    rows = []
    for start_s, end_s, (source, window) in zip(starts, ends, intervals, strict=True):
        published = made_between(books.publications, start_s, end_s)
        results = Results(source, published=published, window=window, books=books)
        rows.append(measure(results, computed) | _wrong_before(run, end_s))
    columns = {name: [row.get(name) for row in rows] for name in names}
    return {"start_s": starts, "end_s": [*starts[1:], run.now], **columns}


def _starts(end_s: float, interval_s: float) -> list[float]:
    """Return the start of each interval. The times are rounded, so that the fourth interval of 0.1 s starts at 0.3 s."""
    shortest_s, seconds = max(end_s / MOST_INTERVALS, 1e-6), builtin(interval_s)
    if not isinstance(seconds, int | float) or not shortest_s <= seconds < inf:
        allowed = f"a number of at least {shortest_s:g} seconds, for at most {MOST_INTERVALS:,} intervals"
        raise ScenarioError("interval_s", interval_s, allowed, "not a usable interval")
    count = max(1, ceil(round(end_s / seconds, 9)))
    return [round(k * float(seconds), 9) for k in range(count)]


def _chosen(run: Run, names: Sequence[str] | None) -> list[str]:
    """Return the requested metrics, by default all that are quick to compute. Raises: ScenarioError"""
    # Metrics that cover only a whole run have no value for an interval.
    offered = [name for name in metrics_of([run.protocol]) if declaration(name).covers != "run"]
    if names is None:
        return [name for name in offered if not declaration(name).on_request]
    names, notes = measured([names] if isinstance(names, str) else list(names))
    for k, name in enumerate(names):
        if str(name).startswith("delay_s."):
            check_percentile(f"metrics[{k}]", name)
        elif name not in offered:
            problem = "not a metric that this protocol has for an interval of time"
            raise ScenarioError(f"metrics[{k}]", name, alternatives(name, offered), problem)
    for note in notes:
        warn(note)
    return names


def _wrong_before(run: Run, end_s: float) -> dict[str, int]:
    """Return how many variables of each protocol layer were incorrect at the last sample before `end_s`.

    The keys are `wrong.LAYER`. The result is empty if there is no such sample.
    """
    k = bisect_left(run.samples, end_s, key=itemgetter(0))
    counts = zip(run.layers, run.samples[k - 1][1], strict=True) if k else ()
    return {f"wrong.{layer}": count for layer, count in counts}


def _replayed(
    run: Run, starts: Sequence[float], ends: Sequence[float], names: Sequence[str]
) -> Iterator[tuple[Run, Window]]:
    """Simulate the run again, and yield it with the window of each interval from `starts[k]` to just before `ends[k]`.

    At the end, warn about the requested metrics `names` whose value is unknown.
    Raises: ScenarioError if the second simulation differs from the first.
    """
    replay, previous_reading, unknown_names = _restarted(run), None, set[str]()
    for start_s, end_s in zip(starts, ends, strict=True):
        replay.advance(min(just_before(end_s), run.now))
        # The window covers what has happened since the counters were read at the end of the previous interval.
        window = Window(replay, start_s, previous_reading)
        previous_reading = window.last
        unknown_names.update(unknown_metrics(window.counters))
        yield replay, window
    _check_same(run, replay, names)
    for name in sorted(unknown_names.intersection(names)):
        warn(unknown_warning(name))


def _check_same(run: Run, again: Run, names: Sequence[str]) -> None:
    """Raise ScenarioError unless the second simulation `again` has reproduced `run`.

    The event hashes (digests) are compared, and also the protocol's custom metrics in `names`, which no digest covers.
    """
    first, second = (
        {"digest": x.digest, **own_columns(run.protocol, counters(x.simulation))} for x in (run, again)
    )
    for name in ("digest", *names):
        if first.get(name) != second.get(name):
            allowed = "a protocol that depends only on the scenario; if a global variable has changed, repeat the run"
            problem = f"a second simulation gave another {name}: {second[name]} instead of {first[name]}"
            raise ScenarioError("protocol", run.protocol.name, allowed, problem)


def _restarted(run: Run) -> Run:
    """Return the run at time 0, with its own protocol even if that name now belongs to another protocol."""
    name = run.protocol.name
    # `Run` looks its protocol up by name, so the registry's entry is swapped while the run is created.
    registered, PROTOCOLS[name] = PROTOCOLS.get(name), run.protocol
    try:
        return Run(
            run.scenario, trace="none", engine=run.engine, drawn=needs_layout(run.scenario), judged=False
        )
    finally:
        if registered is None:
            del PROTOCOLS[name]
        else:
            PROTOCOLS[name] = registered

"""Computes the metrics of a finished run for each interval of time.

A run keeps its publications and its wrong variables for the timeline, so these metrics need no simulation. It records its
counters and its state over time only on request, because every run would pay for that. Without a suitable `Recording`,
the run is simulated again.
"""

from bisect import bisect_left
from collections.abc import Sequence
from math import inf
from operator import itemgetter
from typing import Any

from engine.core.errors import ScenarioError
from engine.core.own_metrics import unknown_warning
from engine.run.measure.books import Books
from engine.run.measure.columns import alternatives, declaration, parts_of, with_ratios
from engine.run.measure.metrics import Results
from engine.run.measure.percentiles import check_percentile, delay_percentiles
from engine.run.measure.replay import check_same
from engine.run.records.deliveries import made_between
from engine.run.run import Run
from engine.sweeps.families import FAMILIES
from engine.sweeps.metrics import measured, metrics_of, spelt_out
from ringcast._messages import warn
from ringcast._recording import Recording, interval_starts, need_recording
from ringcast.headless.replay import restarted


def over_time(
    run: Run, books: Books, recording: Recording | None, interval_s: float, names: Sequence[str] | None
) -> dict[str, list[Any]]:
    """Return a run's time series: the columns `start_s`, `end_s` and the metrics in `names`, with a row per interval.

    `books` holds the run's publications and deliveries, and `recording` what was recorded during the run. Metrics that
    need more than these cause a second simulation.

    Raises: ScenarioError
    """
    starts, names = interval_starts(run.now, interval_s), _chosen(run, names)
    ends = [*starts[1:], inf]  # the last interval includes the last instant of the run
    metrics = parts_of(names)
    recorded: list[dict[str, Any]] = [{} for _ in starts]
    if to_record := need_recording(metrics):
        if recording is None or not recording.has(starts, to_record, books):
            recording, replay = Recording(starts, to_record, books), restarted(run)
            recording.advance(replay, run.now)
            check_same(run, replay, names)
        for name in sorted(recording.unknown.intersection(names)):
            warn(unknown_warning(name))
        recorded = recording.rows
    of_publications = [metric for metric in metrics if metric.covers == "publications"]
    rows = []
    for start_s, end_s, row in zip(starts, ends, recorded, strict=True):
        results = Results(run, published=made_between(books.publications, start_s, end_s), books=books)
        delivered = dict(column for metric in of_publications for column in metric.columns(results))
        percentiles = delay_percentiles(results.delays_s, names)
        rows.append(with_ratios(row | delivered) | percentiles | _wrong_before(run, end_s))
    columns = {name: [row.get(name) for row in rows] for name in names}
    return {"start_s": starts, "end_s": [*starts[1:], run.now], **columns}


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
        elif name not in offered and name not in list(FAMILIES):
            problem = "not a metric that this protocol has for an interval of time"
            raise ScenarioError(f"metrics[{k}]", name, alternatives(name, offered), problem)
    for note in notes:
        warn(note)
    return list(spelt_out(names))


def _wrong_before(run: Run, end_s: float) -> dict[str, int]:
    """Return how many variables of each protocol layer were incorrect at the last sample before `end_s`.

    The keys are `wrong.LAYER`. The result is empty if there is no such sample.
    """
    k = bisect_left(run.samples, end_s, key=itemgetter(0))
    counts = zip(run.layers, run.samples[k - 1][1], strict=True) if k else ()
    return {f"wrong.{layer}": count for layer, count in counts}

"""Computes the metrics by which runs on the same network are compared side by side, at any simulated time."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from math import fsum
from statistics import fmean
from typing import Any, TypedDict

from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core._own_metrics import own_columns
from engine.documents.field_types import Part
from engine.run._figure_types import Figures, HealingFigures, OwnMetricFigure
from engine.run._percentiles import percentile
from engine.run._untraced import why_untraced
from engine.run._window import made_between
from engine.run.deliveries import Publication, _delays_s
from engine.run.delivery_states import DeliveryState, awaited, is_at_rest, states
from engine.run.metrics import Results
from engine.run.outlook import outlook
from engine.run.run import Run

LATEST = 10
"""How many of the latest recoveries are reported."""


class _Receivers(TypedDict):
    expected: int
    delivered: int


def figures(run: Run) -> Figures:
    """Return the comparison metrics of a run so far. Messages count at every hop, so multi-hop protocols are comparable."""
    return compared_figures([run])[0]


def compared_figures(runs: Sequence[Run]) -> list[Figures]:
    """Return the comparison metrics of each run.

    The counts of deliveries cover all publications after the warm-up. Costs, delays and duplicates cover only the
    publications that are final in all runs that are at the same simulated time. Recoveries ignore the warm-up.
    """
    pending = defaultdict[float, set[tuple[float, int]]](set)
    for run in runs:
        pending[run.now].update((p.t, p.node) for p in run.publications if not is_at_rest(run, p))
    return [_figures(run, pending[run.now]) for run in runs]


def _figures(run: Run, pending: set[tuple[float, int]]) -> Figures:
    """Return the comparison metrics of one run.

    `pending` identifies the publications that are not final by (time, publisher), because their numbers may differ
    between runs.
    """
    results = Results(run)
    logged, sent, window = results.deliveries.all, results.transmissions, results.window
    published = made_between(logged, window.begin_s)
    final = [p for p in published if (p.t, p.node) not in pending]
    unfinished = [p for p in published if (p.t, p.node) in pending]
    last_delivery_delays_s = [max(t for t, _ in arrivals) - p.t for p in final if (arrivals := p.arrivals())]
    delays_s = sorted(_delays_s(final))
    is_traced = not why_untraced(run.protocol, logged)
    subscribed_s, control_messages = subscription_seconds(run), sent["subscription"] + sent["structure"]
    # A metric is None if it has no data, or if Ringcast cannot tell the purposes of the protocol's messages apart.
    metrics: Figures = {
        "t": run.now,
        "warmup_s": window.begin_s,
        "protocol": _plain(run.scenario.protocol),
        "radio": _plain(run.scenario.radio),
        "publications": len(published),
        "pending": len(unfinished),
        "kept": sum(_is_kept(run, p) for p in unfinished),
        **_receivers(published),
        "awaited": sum(len(awaited(run, p)) for p in unfinished),
        "messages_per_publication": fmean(p.messages for p in final) if final and is_traced else None,
        # This rate is per subscription and minute.
        "messages_per_subscription": 60 * sent["subscription"] / subscribed_s
        if subscribed_s and results.knows_purposes
        else None,
        "last_delivery_s": fmean(last_delivery_delays_s) if last_delivery_delays_s else None,
        "delay_p95_s": percentile(delays_s, 95) if delays_s else None,
        "duplicates": sum(p.duplicates for p in final),
        "upkeep_per_s": control_messages / window.seconds if window.seconds and is_traced else None,
        "subscription_upkeep_per_s": sent["subscription"] / window.seconds
        if window.seconds and is_traced and results.knows_purposes
        else None,
        "bytes": sum(results.radio_use.bytes),
        "most_bytes": max(results.radio_use.bytes),
        "air_time_s": fsum(results.radio_use.air_time_s),
        "energy_j": fsum(results.radio_use.energy_j),
        "own_metrics": _own_metrics(results),
        "healings": list(_healings(run, logged, [p for p in logged if (p.t, p.node) in pending])),
    }
    if not window.begin_s:
        del metrics["warmup_s"]
    if not run.protocol.own_metrics:
        del metrics["own_metrics"]
    return metrics


def _own_metrics(results: Results) -> dict[str, OwnMetricFigure]:
    """Return the title, unit and value of each metric that the protocol defines, by column name."""
    spec = results.run.protocol
    values = own_columns(spec, results.window.counters)
    return {
        x.column(name): {"title": x.label, "unit": x.unit, "value": values[x.column(name)]}
        for name, x in spec.own_metrics
    }


def _is_kept(run: Run, publication: Publication) -> bool:
    """Return whether a node stores the publication for an expected subscriber that has not received it."""
    found = states(run, publication)
    return any(found[v] is DeliveryState.KEPT for v in publication.missing())


def subscription_seconds(run: Run) -> float:
    """Return the sum of the durations of all subscriptions since the warm-up, in seconds.

    Nodes renew the subscriptions of many others in one message. So each subscription gets an equal share of all
    messages about subscriptions, for as long as it lasts.
    """
    start_times: dict[Any, float] = {}
    total, warmup_s = 0.0, run.scenario.warmup_s
    for index in run.applied:
        _, event = run.event(index)
        t = max(event.t, warmup_s)
        if isinstance(event, Subscribe):
            start_times.setdefault((event.node, event.subject), t)
        elif isinstance(event, Unsubscribe):
            total += t - start_times.pop((event.node, event.subject), t)
    # Add the subscriptions that are still active.
    return total + sum(max(0.0, run.now - t) for t in start_times.values())


def _plain(part: Part) -> dict[str, Any]:
    """Return a section of the scenario document as JSON data."""
    return part.model_dump(mode="json", by_alias=True, exclude_none=True)


def _receivers(publications: list[Publication]) -> _Receivers:
    """Count the expected and the completed deliveries of these publications."""
    return {
        "expected": sum(len(p.expected) for p in publications),
        "delivered": sum(len(p.expected & p.delivered.keys()) for p in publications),
    }


def _healings(run: Run, published: list[Publication], waiting: list[Publication]) -> Iterator[HealingFigures]:
    """Yield the duration and the deliveries of each of the latest recoveries, from power-on or from a fault.

    A recovery lasts until all layers are legitimate, or until the next fault. `published` has all publications, and
    `waiting` the publications whose results are not final.
    """
    recoveries = [r for r in run.recoveries.all if r.kind != "subscription"][-LATEST:]
    for recovery, next_fault_s in zip(recoveries, [*(r.t for r in recoveries[1:]), run.now], strict=True):
        t, is_judged = recovery.t, bool(run.layers) and recovery.is_judged(run.protocol)
        healed_at = recovery.end if is_judged else None
        until = next_fault_s if healed_at is None else healed_at
        cause = recovery.command if recovery.kind == "fault" else None
        yield {
            "t": t,
            "cause": None if cause is None else _plain(run.event(cause)[1]),
            "more": 0 if cause is None else recovery.faults - 1,
            "healed": healed_at is not None if is_judged else None,
            # Without a recovery so far, this says whether the protocol promises to recover.
            "promised": None if healed_at is not None else outlook(run, t).state != "unpromised",
            "seconds": until - t,
            # A fault may take a round to show, so a shorter time of correct layers does not count yet.
            "final": next_fault_s < run.now or (healed_at is not None and run.now - healed_at >= run.round_s),
            "pending": sum(t <= p.t < until for p in waiting),
            **_receivers([p for p in published if t <= p.t < until]),
        }

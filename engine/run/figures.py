"""Computes the metrics by which runs on the same network are compared side by side, at any simulated time."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from math import fsum
from statistics import fmean
from typing import Any

from engine.commands.command import Command
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core._own_metrics import own_columns
from engine.documents.field_types import Part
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


def figures(run: Run) -> dict[str, Any]:
    """Return the comparison metrics of a run so far. Messages count at every hop, so multi-hop protocols are comparable."""
    return compared_figures([run])[0]


def compared_figures(runs: Sequence[Run]) -> list[dict[str, Any]]:
    """Return the comparison metrics of each run.

    The counts of deliveries cover all publications after the warm-up. Costs, delays and duplicates cover only the
    publications that are final in all runs that are at the same simulated time. Recoveries ignore the warm-up.
    """
    pending = defaultdict[float, set[tuple[float, int]]](set)
    for run in runs:
        pending[run.now].update((p.t, p.node) for p in run.publications if not is_at_rest(run, p))
    return [_figures(run, pending[run.now]) for run in runs]


def _figures(run: Run, pending: set[tuple[float, int]]) -> dict[str, Any]:
    """Return the comparison metrics of one run.

    `pending` identifies the publications that are not final by (time, publisher), because their numbers may differ
    between runs.
    """
    results = Results(run)
    logged, sent, window = results.deliveries.all, results.transmissions, results.window
    published = made_between(logged, window.begin_s)
    final = [p for p in published if (p.t, p.node) not in pending]
    waiting = [p for p in published if (p.t, p.node) in pending]
    took = [max(t for t, _ in found) - p.t for p in final if (found := p.arrivals())]
    delays_s = sorted(_delays_s(final))
    is_traced = not why_untraced(run.protocol, logged)
    subscribed_s, upkeep = subscription_seconds(run), sent["subscription"] + sent["structure"]
    return {
        "t": run.now,
        **({"warmup_s": window.begin_s} if window.begin_s else {}),
        "protocol": _plain(run.scenario.protocol),
        "radio": _plain(run.scenario.radio),
        "publications": len(published),
        "pending": len(waiting),
        "kept": sum(_is_kept(run, p) for p in waiting),
        **_receivers(published),
        "awaited": sum(len(awaited(run, p)) for p in waiting),
        "messages_per_publication": fmean(p.messages for p in final) if final and is_traced else None,
        "messages_per_subscription": 60 * sent["subscription"] / subscribed_s
        if subscribed_s and results.knows_purposes
        else None,
        "last_delivery_s": fmean(took) if took else None,
        "delay_p95_s": percentile(delays_s, 95) if delays_s else None,
        "duplicates": sum(p.duplicates for p in final),
        "upkeep_per_s": upkeep / window.seconds if window.seconds and is_traced else None,
        "subscription_upkeep_per_s": sent["subscription"] / window.seconds
        if window.seconds and is_traced and results.knows_purposes
        else None,
        "bytes": sum(results.radio_use.bytes),
        "most_bytes": max(results.radio_use.bytes),
        "air_time_s": fsum(results.radio_use.air_time_s),
        "energy_j": fsum(results.radio_use.energy_j),
        **({"own_metrics": _own_metrics(results)} if run.protocol.own_metrics else {}),
        "healings": list(_healings(run, logged, [p for p in logged if (p.t, p.node) in pending])),
    }


def _own_metrics(results: Results) -> dict[str, dict[str, Any]]:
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
    since: dict[Any, float] = {}
    total, warmup_s = 0.0, run.scenario.warmup_s
    for index in run.applied:
        _, event = run.event(index)
        t = max(event.t, warmup_s)
        if isinstance(event, Subscribe):
            since.setdefault((event.node, event.subject), t)
        elif isinstance(event, Unsubscribe):
            total += t - since.pop((event.node, event.subject), t)
    return total + sum(max(0.0, run.now - t) for t in since.values())


def _plain(part: Part) -> dict[str, Any]:
    """Return a section of the scenario document as JSON data."""
    return part.model_dump(mode="json", by_alias=True, exclude_none=True)


def _receivers(publications: list[Publication]) -> dict[str, int]:
    """Count the expected and the completed deliveries of these publications."""
    return {
        "expected": sum(len(p.expected) for p in publications),
        "delivered": sum(len(p.expected & p.delivered.keys()) for p in publications),
    }


def _healings(run: Run, published: list[Publication], waiting: list[Publication]) -> Iterator[dict[str, Any]]:
    """Yield the duration and the deliveries of each of the latest recoveries, from power-on or from a fault.

    A recovery lasts until all layers are legitimate, or until the next fault.
    """
    causes: dict[float, list[Command]] = {0.0: []}
    for event in run.disturbances():
        if event.t > 0 and not event.service:  # a new subscription is nothing to heal
            causes.setdefault(event.t, []).append(event)
    recoveries = list(run.recoveries.all) if run.layers else []
    for t, following in list(pairwise([*causes, run.now]))[-LATEST:]:
        own = [r for r in recoveries if t == r.t or t < r.t < following]
        is_judged = bool(run.layers) and all(r.is_judged(run.protocol) for r in own)
        end = next((r.end for r in own if is_judged and r.end is not None), None)
        until = following if end is None else end
        faults = list(map(_plain, causes[t]))
        yield {
            "t": t,
            "cause": faults[0] if faults else None,
            "more": len(faults[1:]),
            "healed": end is not None if is_judged else None,
            "promised": None if end is not None else outlook(run, t).state != "unpromised",
            "seconds": until - t,
            # A fault may take a round to show, so a shorter time of correct layers does not count yet.
            "final": following < run.now or (end is not None and run.now - end >= run.round_s),
            "pending": sum(t <= p.t < until for p in waiting),
            **_receivers([p for p in published if t <= p.t < until]),
        }

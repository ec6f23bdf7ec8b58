"""Selects the metrics by which runs on the same network are compared side by side, at any simulated time."""

from collections.abc import Iterator, Sequence
from math import inf
from typing import Any

from engine.core.own_metrics import own_columns
from engine.documents.field_types import Part
from engine.run.measure.books import books_of
from engine.run.measure.columns import declaration, incomparable, measure, metric_standings, with_ratios
from engine.run.measure.comparability import Rival
from engine.run.measure.delivery_states import DeliveryState, awaited, is_at_rest, states
from engine.run.measure.live_load import is_overloaded
from engine.run.measure.live_metric_types import Figures, HealingFigures, OwnMetricFigure
from engine.run.measure.live_reach import LiveStanding, have_other_starts, live_standings
from engine.run.measure.metrics import Results
from engine.run.measure.misses import tally_now
from engine.run.measure.outlook import outlook
from engine.run.measure.traffic_gap import traffic_gap
from engine.run.measure.window import after_warmup
from engine.run.records.charges import charges
from engine.run.records.deliveries import Publication, tally
from engine.run.state import RunState

LATEST = 10
"""How many of the latest recoveries are reported."""
_OF_FINAL = ("transmissions_per_publication", "last_delivery_s", "delay_s.p95", "duplicates")
"""The metrics that cover only final publications."""
_SHOWN = (
    "delivery_ratio", *_OF_FINAL, "upkeep_per_s", "subscription_upkeep_per_s", "bytes", "most_bytes", "air_time_s",
    "total_energy_j", "energy_j",
)  # fmt: skip
"""The metrics that a comparison shows, in the order of its table."""
_OF_HEALINGS = ("healed_s", "missed_while_healing")
"""The metrics that a comparison shows for each recovery."""
_UNPAIRED = "the runs have different publications"


def live_metrics(run: RunState) -> Figures:
    """Return the comparison metrics of a run so far. Messages count at every hop, so multi-hop protocols are comparable."""
    return compared_metrics([run])[0]


def compared_metrics(runs: Sequence[RunState]) -> list[Figures]:
    """Return the comparison metrics of each run.

    The counts of deliveries cover all publications after the warm-up. Costs, delays and duplicates cover only the
    publications that are final in all runs that are at the same simulated time. These runs are also each other's rivals
    in the standings and in `incomparable`. Recoveries ignore the warm-up.
    """
    found: dict[RunState, Figures] = {}
    shown = _shown(runs)
    ranked = [*shown, *_OF_HEALINGS, "delivery_of_published"]
    for now in {run.now for run in runs}:
        rivals = [run for run in runs if run.now == now]
        pending = {(p.t, p.node) for run in rivals for p in run.publications if not is_at_rest(run, p)}
        unranked = incomparable(ranked, list(map(_rival, rivals)))
        is_paired = not have_other_starts(rivals)
        if not is_paired:
            unranked["missed_while_healing"] = {"reason": _UNPAIRED, "instead": None}
        for run, standing in zip(rivals, live_standings(rivals), strict=True):
            found[run] = _figures(run, shown, pending, standing)
            declared = {x: declaration(x) for x in (*ranked, *(found[run].get("own_metrics") or ()))}
            if by_metric := metric_standings(declared, standing.usual, standing.of_recovery):
                found[run]["metric_standings"] = by_metric
            if not is_paired and (workload := run.scenario.workload):
                found[run]["own_start_s"] = workload.start_s
            if unranked:
                found[run]["incomparable"] = unranked
    return [found[run] for run in runs]


def _rival(run: RunState) -> Rival:
    network = run.simulation.network
    powers_dbm, workload = network.powers_dbm(), run.scenario.workload
    return Rival(
        run.scenario.radio,
        run.scenario.protocol,
        has_clients=network.home is not None,
        has_far_messages=run.protocol.has_far_messages,
        powers_dbm=dict(zip(network.ids, powers_dbm, strict=True)) if powers_dbm else None,
        automatic_s=(run.scenario.warmup_s, workload and workload.start_s),
    )


def _shown(runs: Sequence[RunState]) -> Sequence[str]:
    """Return the metrics that compare these runs. If radios sleep, their time awake follows the delivery ratio."""
    radios = [run.scenario.radio for run in runs]
    if not any(radio.sleeps for radio in radios):
        return _SHOWN
    battery = ["least_battery_days"] if all(getattr(radio, "battery_mah", None) for radio in radios) else []
    return [_SHOWN[0], *battery, "most_radio_on_share", "mean_radio_on_share", *_SHOWN[1:]]


def _figures(
    run: RunState,
    shown: Sequence[str],
    pending: set[tuple[float, int]],
    standing: LiveStanding,
) -> Figures:
    """Return the comparison metrics of one run.

    `pending` identifies the publications that are not final by (time, publisher), because their numbers may differ
    between runs.
    """
    books, window = books_of(run, most_events=0), after_warmup(run)
    unfinished = [p for p in books.measured if (p.t, p.node) in pending]
    final = [p for p in books.measured if (p.t, p.node) not in pending]
    results, totals = Results(run, published=final, window=window, books=books), tally(books.measured)
    values = measure(results, [*shown, "transmissions_per_subscription"])
    # Unlike the costs and delays, the delivery ratio also covers the pending publications.
    values["delivery_ratio"] = with_ratios(totals)["delivery_ratio"]
    metrics: Figures = {
        "t": run.now,
        "warmup_s": window.begin_s,
        "protocol": _plain(run.scenario.protocol),
        "radio": _plain(run.scenario.radio),
        "publications": len(books.measured),
        "pending": len(unfinished),
        "kept": sum(_is_kept(run, p) for p in unfinished),
        "expected": totals["expected"],
        "delivered": totals["delivered"],
        "awaited": sum(len(awaited(run, p)) for p in unfinished),
        "standing": standing.usual,
        "settled": standing.settled,
        "metrics": {name: values[name] for name in shown},
        # These fields repeat metrics, some under an older name.
        "messages_per_subscription": values["transmissions_per_subscription"],
        "last_delivery_s": values["last_delivery_s"],
        "delay_p95_s": values["delay_s.p95"],
        "duplicates": values["duplicates"],
        "upkeep_per_s": values["upkeep_per_s"],
        "subscription_upkeep_per_s": values["subscription_upkeep_per_s"],
        "bytes": values["bytes"],
        "most_bytes": values["most_bytes"],
        "air_time_s": values["air_time_s"],
        "energy_j": values["energy_j"],
        "own_metrics": _own_metrics(results),
        "healings": [] if run.ends_in_faults else list(_healings(run, pending)),
    }
    if not final and (own := [p for p in unfinished if is_at_rest(run, p)]):
        metrics["preliminary"] = measure(Results(run, published=own, window=window, books=books), _OF_FINAL)
    if run.scenario.radio.sleeps and is_overloaded(run, window.radio_budget):
        metrics["is_overloaded"] = True
    if gap := traffic_gap(run):
        metrics["traffic_gap"] = gap
    if "most_radio_on_share" in shown:
        budget = window.radio_budget
        v = budget.first_empty if "least_battery_days" in shown else budget.most_awake
        if v is not None and not run.simulation.sim.alive[v]:
            metrics["off_node"] = run.network.names[v]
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


def _is_kept(run: RunState, publication: Publication) -> bool:
    """Return whether a node stores the publication for an expected subscriber that has not received it."""
    found = states(run, publication)
    return any(found[v] is DeliveryState.KEPT for v in publication.missing())


def _plain(part: Part) -> dict[str, Any]:
    """Return a section of the scenario document as JSON data."""
    return part.model_dump(mode="json", by_alias=True, exclude_none=True)


def _healings(run: RunState, pending: set[tuple[float, int]]) -> Iterator[HealingFigures]:
    """Yield the duration and the deliveries of each of the latest recoveries, from power-on or from a fault.

    A recovery lasts until all layers are legitimate, or until the next fault.
    """
    episodes = run.recoveries.of_faults
    recoveries = episodes[-LATEST:]
    found = charges(run.recoveries.all, run.protocol, run.publications, recoveries[0].t)
    charged = {x.episode.t: x.deliveries for x in found}
    overlapped = {recovery.overlaps_s for recovery in recoveries}
    for k, recovery in enumerate(recoveries, len(episodes) - len(recoveries)):
        next_fault_s = episodes[k + 1].t if k + 1 < len(episodes) else inf
        t, is_judged = recovery.t, recovery.is_judged(run.protocol)
        healed_s = recovery.healed_s(run.protocol)
        pairs = charged[t]
        total = tally_now(run, pairs)
        cause = recovery.command if recovery.kind == "fault" else None
        yield {
            "t": t,
            "cause": None if cause is None else _plain(run.event(cause)[1]),
            "named": None if cause is None else run.named_command(cause),
            "more": 0 if cause is None else recovery.faults - 1,
            "healed": healed_s is not None if is_judged else None,
            # Without a recovery so far, this says whether the protocol promises to recover.
            "promised": None if healed_s is not None else outlook(run, t).state != "unpromised",
            "seconds": min(next_fault_s, run.now) - t if healed_s is None else healed_s,
            "final": next_fault_s < run.now or (is_judged and run.is_final(recovery)),
            "interrupted": is_judged and t in overlapped,
            "pending": sum((p.t, p.node) in pending for p, _ in pairs),
            "expected": total["expected"],
            "delivered": total["arrived"],
            "missed": total["missed"],
        }

"""Builds the run report: messages sent, deliveries, the legitimacy of each layer, and the recovery from each fault."""

from bisect import bisect_left
from collections.abc import Callable
from typing import Any

from engine import ENGINE_VERSION
from engine.core._own_metrics import own_values
from engine.core.declare import NONE, Count, Mean, ProtocolSpec
from engine.run._books import Books, books_of
from engine.run._percentiles import delay_summary
from engine.run._window import Window, after_warmup, made_between
from engine.run.deliveries import Publication, _delays_s, tally
from engine.run.delivery_states import DeliveryState, pending
from engine.run.energy import RadioUse, radio_use
from engine.run.recoveries import Recoveries, rounds
from engine.run.simulation import Simulation, Trees
from engine.run.state import RunState
from engine.run.views import positions, wrong_bits
from engine.scenario.scenario import as_document


def run_report(run: RunState, *, most_events: int | None = None) -> dict[str, Any]:
    """Return the report of a run as JSON data: the messages sent, the deliveries, and the legitimacy of each layer.

    `most_events`: a limit on the events that are simulated to find the outcome of travelling publications.
    """
    simulation, books = run.simulation, books_of(run, most_events)
    window = after_warmup(run)
    # If Ringcast cannot trace the publications, the number of messages of each publication is reported as None.
    unknown_fields = {"messages": None} if books.untraced else {}
    published, trees = run.publications, simulation.trees()
    simulation.list_sends(published)
    latest_wrong = run.samples[-1][1] if run.samples else (0,) * len(run.layers)
    return {
        "engine": ENGINE_VERSION,
        "scenario": as_document(run.scenario),
        **({"link_selection": {"params": run.selected, "note": run.selection_note}} if run.selected else {}),
        "end_s": round(run.now, 9),
        **({"warmup": _warmup(run, books, window)} if window.begin_s else {}),
        "digest": run.digest,
        "events": run.events,
        "messages": window.counts,
        **({"travel": window.travel} if run.protocol.by_content else {}),
        **_own_metrics(run.protocol, window),
        "dropped": window.dropped,
        "overflows": run.overflows(),
        "radio_use": radios(simulation, split=not books.untraced, use=window.radio_use),
        "delivery": books.counts(),
        "delay_s": delay_summary(_delays_s(books.measured)),
        "ignored_requests": window.ignored_requests,
        "publications": [publication(simulation, p) | _pending(run, p) | unknown_fields for p in published],
        "legitimacy": {
            name: {"wrong": wrong, "since_s": None if since is None else round(since, 9)}
            for name, wrong, since in zip(run.layers, latest_wrong, run.since, strict=True)
        },
        "stabilisation": {
            "round_s": run.round_s,
            "faults": faults(simulation, published, run.recoveries, run.round_s, books.counts),
        },
        "written_out": [
            {"of": x.of, "event": x.event.model_dump(mode="json", by_alias=True, exclude_none=True)}
            for x in run.schedule.written
        ],
        "parts": parts(simulation, trees, judged=bool(run.layers)),
        "warnings": run.warnings() + books.warnings(),
        "ring": ring(simulation, trees),
    }


def _own_metrics(spec: ProtocolSpec, window: Window) -> dict[str, Any]:
    """Return the report's `counters` and `means`, each only if the protocol defines such metrics."""
    parts = {"counters": Count, "means": Mean}
    return {
        part: values for part, kind in parts.items() if (values := own_values(spec, window.counters, kind))
    }


def _warmup(run: RunState, books: Books, window: Window) -> dict[str, Any]:
    """Return the report's account of what the warm-up has left out of the counts."""
    sums = books.sums(made_between(books.publications, 0.0, window.begin_s))
    return {
        "until_s": window.begin_s,
        "messages": sum(run.counts.values()) - sum(window.counts.values()),
        "bytes": sum(radio_use(run.simulation).bytes) - sum(window.radio_use.bytes),
        **{name: sums[name] for name in ("publications", "expected", "delivered", "duplicates")},
    }


def radios(simulation: Simulation, *, split: bool = True, use: RadioUse | None = None) -> dict[str, Any]:
    """Return the report's bytes, air time and energy: in total, for the busiest node, and per node in compact columns.

    `split`: whether it is known which bytes were sent for publications. `use`: the values, by default of the whole run.
    """
    use, ids = use or radio_use(simulation), simulation.network.ids
    busiest = use.busiest()

    def shown(name: str, x: float) -> float | None:
        """Return the value rounded, or None for publication and overhead bytes if the two cannot be told apart."""
        return round(x, 9) if split or name not in ("publication_bytes", "upkeep_bytes") else None

    return {
        "total": {name: shown(name, x) for name, x in use.total().items()},
        "busiest": {"node": ids[busiest], **{name: shown(name, x) for name, x in use.of(busiest).items()}},
        "nodes": {
            "node": list(ids),
            **{name: [shown(name, x) for x in column] for name, column in use._asdict().items()},
        },
    }


def publication(simulation: Simulation, p: Publication) -> dict[str, Any]:
    """Return the report's entry for one publication."""
    ids = simulation.network.ids
    shown = {m.type: m.shown for m in simulation.spec.messages}
    return {
        "id": p.id,
        "t": round(p.t, 9),
        "node": ids[p.node],
        "channel": simulation.topics.names[p.channel],
        "data": p.data or None,
        "expected": [ids[v] for v in sorted(p.expected)],
        "out_of_reach": [ids[v] for v in sorted(p.out_of_reach)],
        **({"routed": [ids[v] for v in sorted(p.routed)]} if simulation.spec.counts_routed else {}),
        "delivered": {ids[v]: {"t": round(t, 9), "hops": hops} for v, (t, hops) in p.delivered.items()},
        "duplicates": p.duplicates,
        "messages": p.messages,
        "sends": [
            {
                "t": round(t, 9),
                "from": ids[sender],
                "to": None if receiver == NONE else ids[receiver],
                "fields": {f: getattr(m, f) for f in shown[type(m)]},
            }
            for t, sender, receiver, m in p.sends
        ],
    }


def _pending(run: RunState, p: Publication) -> dict[str, list[str]]:
    """Return the ids of the subscribers for which the publication is still in transit, and for which it is stored."""
    found, ids = pending(run, p), run.network.ids
    return {
        "on_its_way": [ids[v] for v, state in found.items() if state is DeliveryState.ON_ITS_WAY],
        "kept": [ids[v] for v, state in found.items() if state is DeliveryState.KEPT],
    }


def delivery(run: RunState, published: list[Publication]) -> dict[str, Any]:
    """Count the deliveries of these publications by their final state, as the delivery ratio needs them."""
    return books_of(run).counts(published)


def _totals(published: list[Publication]) -> dict[str, int]:
    """Count these publications and their expected and completed deliveries so far."""
    sums = tally(published)
    return {name: sums[name] for name in ("publications", "expected", "delivered")}


def faults(
    simulation: Simulation,
    published: list[Publication],
    recoveries: Recoveries,
    round_s: float,
    count: Callable[[list[Publication]], dict[str, int]] = _totals,
) -> list[dict[str, Any]]:
    """Return the report's entry for each fault: each layer's recovery time, and the messages and deliveries meanwhile.

    `round_s` is the length of a round. `count` returns the delivery counts of the publications made during a recovery.
    """
    names = simulation.legitimacy.layers if recoveries.layers else []
    times = [p.t for p in published]
    all_recoveries = list(recoveries.all)
    entries = []
    for k, recovery in enumerate(all_recoveries):
        following = all_recoveries[k + 1] if k + 1 < len(all_recoveries) else None
        # The period ends when all layers are legitimate, or else at the next fault, or else at the end of the run.
        counts_at_end = recovery.after or (simulation.sim.counts if following is None else following.before)
        sent = zip(simulation.spec.messages, recovery.before, counts_at_end, strict=True)
        ends = [t for t in (recovery.end, None if following is None else following.t) if t is not None]
        first = bisect_left(times, recovery.t)
        published_during = published[first : bisect_left(times, ends[0]) if ends else len(times)]
        seconds_by_layer = {
            **dict(zip(names, recovery.seconds(), strict=True)),
            "all": recovery.healed_s(simulation.spec),
        }
        entries.append(
            {
                "t": round(recovery.t, 9),
                "caused_by": recovery.caused_by,
                "layers": {
                    name: {"seconds": None if s is None else round(s, 9), "rounds": rounds(s, round_s)}
                    for name, s in seconds_by_layer.items()
                },
                "messages": {m.name: after - before for m, before, after in sent if m.shape != "local"},
                **count(published_during),
            }
        )
    return entries


def parts(simulation: Simulation, trees: Trees, *, judged: bool = True) -> list[dict[str, Any]]:
    """Return the report's partitions, largest first, each with its size, true root, and incorrect nodes per layer."""
    # Bit k of `bits[v]` is set if node v has a wrong variable in layer k.
    bits, layers = wrong_bits(simulation), simulation.legitimacy.layers if judged else []
    by_root: dict[int, list[int]] = {}
    for v, root in enumerate(trees.root):
        if root != NONE and not simulation.is_client(root):
            by_root.setdefault(root, []).append(v)
    return [
        {
            "nodes": len(nodes),
            "root": simulation.network.ids[root],
            "wrong_nodes": {name: sum(bits[v] >> k & 1 for v in nodes) for k, name in enumerate(layers)},
        }
        for root, nodes in sorted(by_root.items(), key=lambda entry: trees.part[entry[0]])
    ]


def ring(simulation: Simulation, trees: Trees) -> dict[str, Any]:
    """Return the ring positions that the nodes hold, and the ring length that the root of the largest partition holds."""
    ids = simulation.network.ids
    # The largest partition has the number 0.
    main_root = trees.root[trees.part.index(0)] if 0 in trees.part else NONE
    length = simulation.overlay("ring", "length")
    return {
        "length": length[main_root] if length is not None and main_root != NONE else 0,
        "positions": {ids[v]: row for v, row in enumerate(positions(simulation)) if row},
    }

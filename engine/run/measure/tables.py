"""Lists the deliveries and the nodes of a finished run as columns, whose aggregates are the run's metrics.

`ringcast.sweep_deliveries` and `ringcast.sweep_nodes` return the `TABLES`. The report, `Run.deliveries` and
`Run.radio_use` select from the same columns, and round them.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any, NamedTuple

from engine.run.measure.books import Books, books_of
from engine.run.measure.causes.misses import causes_of
from engine.run.measure.window import after_warmup
from engine.run.records.deliveries import Publication
from engine.run.simulation.energy import RadioUse
from engine.run.state import RunState

Columns = dict[str, list[Any]]
BATCH_ROWS = 50_000
"""A part of a table ends with the publication that reaches this number of rows, which limits a worker's memory."""
DELIVERY_TYPES = {
    **dict.fromkeys(("publication", "channel", "publisher"), "string"),
    "published_s": "double",
    **dict.fromkeys(("subscriber", "state"), "string"),
    "delay_s": "double",
    "hops": "int64",
}
NODE_TYPES = {
    **dict.fromkeys(("node", "node_name"), "string"),
    "alive": "bool",
    **dict.fromkeys(("x_m", "y_m", "on_share"), "double"),
    **dict.fromkeys(("sent", "bytes", "publication_bytes", "upkeep_bytes"), "int64"),
    **dict.fromkeys(("air_time_s", "energy_j", "listening_j"), "double"),
    **dict.fromkeys(("air_time_share", "channel_utilisation", "radio_on_share", "battery_days"), "double"),
}


class Table(NamedTuple):
    """The types of a table's columns, and the function that yields at least these columns for a run, in parts."""

    types: dict[str, str]
    parts: Callable[[RunState], Iterator[Columns]]


def pair_columns(
    run: RunState, books: Books, pairs: Iterable[tuple[Publication, Sequence[int]]], labels: Sequence[Any]
) -> Columns:
    """Return a row for each of these publications of `books` and each of the nodes beside it. `labels` names the nodes."""
    columns: Columns = {name: [] for name in (*DELIVERY_TYPES, "delivered_s", "expected")}
    for p, nodes in pairs:
        firsts = [p.delivered.get(v, (None, None)) for v in nodes]
        columns["publication"] += [p.id] * len(nodes)
        columns["channel"] += [run.channels[p.channel]] * len(nodes)
        columns["publisher"] += [labels[p.node]] * len(nodes)
        columns["published_s"] += [p.t] * len(nodes)
        columns["subscriber"] += [labels[v] for v in nodes]
        columns["state"] += [_state(books, p, v) for v in nodes]
        columns["delivered_s"] += [t for t, _ in firsts]
        columns["delay_s"] += [None if t is None else t - p.t for t, _ in firsts]
        columns["hops"] += [hops for _, hops in firsts]
        columns["expected"] += [v in p.expected for v in nodes]
    return columns


def _state(books: Books, p: Publication, v: int) -> str:
    """Return the name of the metric that counts this pair of a publication and a subscriber."""
    if v in p.out_of_reach:
        return "out_of_reach"
    return "delivered" if v in p.delivered else books.state(p, v).name.lower()


def radio_columns(use: RadioUse, *, split: bool) -> Columns:
    """Return each node's bytes, times and energy. Without `split`, the bytes by purpose are unknown, and None."""
    unknown = () if split else ("publication_bytes", "upkeep_bytes")
    return {name: [None] * len(x) if name in unknown else list(x) for name, x in use._asdict().items()}


def _deliveries(run: RunState, *, causes: bool = False) -> Iterator[Columns]:
    """Yield a row for each publication after the warm-up, and each other node that subscribed to it at the time."""
    books, misses = books_of(run), causes_of(run) if causes else None
    for pairs in _in_parts(books.measured):
        columns = pair_columns(run, books, pairs, run.network.ids)
        if books.untraced:  # as in the metrics, because the few known routes would bias every aggregate
            columns["hops"] = [None] * len(columns["hops"])
        if misses is not None:
            columns["cause"] = [misses.get((p.number, v)) for p, nodes in pairs for v in nodes]
        yield columns


def _in_parts(publications: Iterable[Publication]) -> Iterator[list[tuple[Publication, list[int]]]]:
    """Yield the publications with their subscribers, in parts of about BATCH_ROWS pairs. No part is without a pair."""
    part, rows = [], 0
    for p in publications:
        subscribers = sorted(p.expected | p.out_of_reach)
        part.append((p, subscribers))
        rows += len(subscribers)
        if rows >= BATCH_ROWS:
            yield part
            part, rows = [], 0
    if rows:
        yield part


def _nodes(run: RunState) -> Iterator[Columns]:
    """Yield a row for each node, with its position at the end of the run and its radio's work after the warm-up."""
    network, window = run.network, after_warmup(run)
    n, unit_m, budget = len(network.ids), network.scale_m, window.radio_budget
    counted = {name: budget.counted(values) for name, values in budget.columns().items()}
    yield {
        "node": list(network.ids),
        "node_name": list(network.names),
        "alive": [bool(x) for x in run.simulation.sim.alive],
        "x_m": [x * unit_m if unit_m else None for x in network.x],
        "y_m": [y * unit_m if unit_m else None for y in network.y],
        "on_share": window.presence,
        "sent": window.sent_by,
        **radio_columns(window.radio_use, split=not books_of(run).untraced),
        # A node that was on only briefly has no value here, because the metrics leave it out.
        **{name: [values.get(v) for v in range(n)] for name, values in counted.items()},
    }


TABLES = {
    "deliveries": Table(DELIVERY_TYPES, _deliveries),
    "nodes": Table(NODE_TYPES, _nodes),
    "deliveries with causes": Table(DELIVERY_TYPES | {"cause": "string"}, partial(_deliveries, causes=True)),
}

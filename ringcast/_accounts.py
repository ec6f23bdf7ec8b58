"""Lists the misses, costs, publications and messages of a finished run, for the tables of `ringcast.Run`."""

from collections.abc import Hashable, Sequence
from typing import Any

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.trace import AIRBORNE, DROP, REASONS, RECV, SEND, Record, plain_fields
from engine.run.measure.books import Books
from engine.run.measure.causes.misses import causes_of
from engine.run.measure.costs import layer_of
from engine.run.measure.optimum import optima_of
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from ringcast.headless.replay import whole_trace

type Rows = list[tuple[Any, ...]]

# The columns of each table, with their types in pandas.
_OF_PUBLICATION = {
    **dict.fromkeys(("publication", "channel", "publisher"), "object"),
    "published_s": "float64",
}
MISS_COLUMNS = {**_OF_PUBLICATION, "subscriber": "object", "cause": "object"}
COST_COLUMNS = {"layer": "object", "message": "object", "transmissions": "int64", "bytes": "int64"}
PUBLICATION_COLUMNS = {
    **_OF_PUBLICATION,
    **dict.fromkeys(("expected", "delivered", "transmissions", "optimum"), "int64"),
    **dict.fromkeys(("exact", "broadcast"), "bool"),
}
MESSAGE_COLUMNS = {
    "time_s": "float64",
    "event": "object",
    "seq": "int64",
    **dict.fromkeys(("layer", "message", "sender", "receiver", "publication", "reason", "fields"), "object"),
}


def _described(run: Run, p: Publication, labels: Sequence[Hashable]) -> tuple[Any, ...]:
    return p.id, run.channels[p.channel], labels[p.node], round(p.t, 9)


def misses(run: Run, books: Books, labels: Sequence[Hashable]) -> Rows:
    """Return a row of MISS_COLUMNS for each miss. Raises: ScenarioError"""
    return [
        (*_described(run, books.publications[number - 1], labels), labels[v], cause)
        for (number, v), cause in causes_of(run).items()
    ]


def publications(run: Run, books: Books, labels: Sequence[Hashable]) -> Rows:
    """Return a row of PUBLICATION_COLUMNS for each publication after the warm-up."""
    run.simulation.list_sends(run.publications)
    rows = []
    for p, optimum in zip(books.measured, optima_of(run, books.measured), strict=True):
        assert optimum is not None
        counts = (
            len(p.expected),
            len(p.expected) - len(p.missing()),
            None if books.untraced else p.transmissions,
        )
        route = optimum.size, optimum.is_exact, run.publications[p.number - 1].is_broadcast
        rows.append((*_described(run, p, labels), *counts, *route))
    return rows


def messages(run: Run, books: Books, labels: Sequence[Hashable]) -> Rows:
    """Return a row of MESSAGE_COLUMNS for each record of the trace that is about a message. Raises: ScenarioError"""
    spec, ids, rows = run.protocol, run.network.ids, []
    known = {p.number: p.id for p in books.publications}
    layers = [
        [layer_of(spec, m, x, is_traced=not books.untraced) for x in (False, True)] for m in spec.messages
    ]
    sent: dict[int, tuple[str, str | None]] = {}  # by sequence number: the layer and the first publication

    def add(
        record: Record, event: str, v: int, w: int, reason: str | None = None, fields: Any = None
    ) -> None:
        kind = record[6 if record[0] in (SEND, AIRBORNE) else 5]
        # A message without a route is dropped before it is sent, so its content is unknown.
        layer, publication = sent.get(record[2]) or (
            layers[kind][spec.messages[kind].shape == "publication"],
            None,
        )
        nodes = (None if x == NONE else labels[x] for x in (v, w))
        name = spec.messages[kind].name
        rows.append((round(record[1], 9), event, record[2], layer, name, *nodes, publication, reason, fields))

    for record in whole_trace(run):
        if record[0] == SEND:
            _, _, seq, _, v, to, kind, m = record
            numbers = publications_in(m) if spec.messages[kind].shape == "publication" else ()
            first = next((number for number in numbers if number > 0), 0)
            sent[seq] = layers[kind][first > 0], known.get(first)
            add(record, "send", v, to, fields=plain_fields(m, ids))
        elif record[0] == AIRBORNE:
            add(record, "on-air", record[4], record[5])
        elif record[0] == RECV:
            add(record, "receive", record[4], record[3])
        elif record[0] == DROP:
            add(record, "drop", record[4], record[3], REASONS[record[6]])
    return rows

"""Converts the explanation of a publication to JSON data, which the server sends or a program writes to a file."""

from collections.abc import Sequence
from typing import Any

from engine.core.declare import NONE
from engine.run import views
from engine.run.code.files import code_place
from engine.run.measure.delivery_states import DeliveryState
from engine.run.simulation.simulation import Simulation
from engine.run.why.answer import Answer
from engine.run.why.origin import Origin, in_words
from engine.run.why.story import Hop
from engine.run.why.table_watch import Look
from engine.run.why.types import MessageHop, Why, WhyEntry, WhyHop, WhyNetwork, WhyRow
from engine.run.why.types import Origin as OriginData

MOST_HOPS = 3_000
"""If a publication has more hops, as in a flood, only the hops on the routes to its subscribers are listed."""


def as_json_data(answer: Answer) -> Why:
    """Return the explanation as JSON data, with node ids, and with times in seconds after the publication.

    There is one row for each subscriber: missed deliveries first, then pending deliveries, then the rest, slowest first.
    """
    publication, ids, hops = answer.publication, answer.simulation.network.ids, answer.story.hops
    rows: list[WhyRow] = [
        {
            "node": ids[v],
            "state": answer.case.waiting.get(v, DeliveryState.MISSED).value,
            "t": None,
            "way": answer.way_of_missed(v),
            "stopped_at": answer.case.stopped_at.get(v),
            "kind": reason.kind,
            "title": reason.title,
            "text": reason.text,
            "about": [ids[w] for w in reason.nodes],
            "entry": None if reason.entry is None else _entry(answer, *reason.entry),
        }
        for v, reason in answer.reasons.items()
    ]
    slowest_first = sorted(publication.delivered, key=lambda v: (-publication.delivered[v][0], v))
    rows += [_arrived(answer, v) for v in slowest_first]
    # With too many hops, keep only those on the rows' routes ("way"), and renumber the routes to match.
    listed_hops = list(range(len(hops)))
    if len(hops) > MOST_HOPS:
        listed_hops = sorted({hop for row in rows for hop in row["way"]})
    output_index = {hop: k for k, hop in enumerate(listed_hops)}
    for row in rows:
        row["way"] = [output_index[hop] for hop in row["way"]]
    return {
        "id": publication.id,
        "channel": answer.simulation.topics.names[publication.channel],
        "t": publication.t,
        "node": ids[publication.node],
        "until": answer.until,
        "expected": len(publication.expected),
        "out_of_reach": len(publication.out_of_reach),
        "ring": max((look.length for look in answer.case.looks.values()), default=0) or None,
        "failed_nodes": [ids[v] for v in answer.failed_nodes],
        "failed_links": [[ids[a], ids[b]] for a, b in answer.failed_links],
        "network": _network(answer),
        "rows": rows,
        "hops": [_hop(answer, k, output_index) for k in listed_hops],
        "air": answer.air,
        "intervals": answer.intervals,
        "cause": answer.cause.plain if answer.cause else None,
    }


def _arrived(answer: Answer, v: int) -> WhyRow:
    """Return the row of a node that has received the publication, with the route whose hops the report counts."""
    story, (t, hops) = answer.story, answer.publication.delivered[v]
    way = story.way(story.arrivals.get(v, NONE))
    row: WhyRow = {
        "node": answer.simulation.network.ids[v],
        "state": DeliveryState.ARRIVED.value,
        "t": t - answer.publication.t,
        "way": way,
    }
    if len(way) != hops or (way and story.hops[way[0]].node != answer.publication.node):
        row["way"], row["kind"] = [], "route-unknown"
        row["title"] = f"The route to {answer.case.names[v]} is unknown."
        row["text"] = (
            "Ringcast cannot follow the publication through the protocol's messages."
            if v in story.delivered
            else "The replay stopped before this delivery, because it would take too long."
        )
    elif v in story.tied_arrivals or any(story.hops[k].seq in story.tied_frames for k in way):
        row["kind"], row["title"] = "route-tied", "Another route of the same length is possible."
        row["text"] = "A node had several copies with equal hop counts, and may have used any of them."
    return row


def _network(answer: Answer) -> WhyNetwork:
    """Return the network at the publication as JSON data. Nodes that joined later are added, as the route may use them."""
    then, later = answer.case.network, answer.simulation.network
    assert then is not None
    n = len(then.x)
    return {
        "ids": list(later.ids),
        "x": [*then.x, *later.x[n:]],
        "y": [*then.y, *later.y[n:]],
        "links": [end for link in sorted(then.links) for end in link],
        "absent": [*sorted(then.removed), *range(n, len(later.ids))],
    }


def hop_as_json_data(hop: Hop, simulation: Simulation, since: float, parent: int | None) -> MessageHop:
    """Return a hop as JSON data, with times in seconds after `since`. `parent` is the index of the hop that caused it."""
    ids, kinds = simulation.network.ids, simulation.sim.kinds
    return {
        "message": simulation.spec.messages[kinds[type(hop.message)]].name,
        "sender": ids[hop.node],
        "receiver": None if hop.to == NONE else ids[hop.to],
        "start": hop.sent - since,
        "end": None if hop.end is None else hop.end - since,
        "outcome": hop.outcome,
        "parent": parent,
    }


def _hop(answer: Answer, k: int, place: dict[int, int]) -> WhyHop:
    """Return hop k as JSON data, with its table entry and source line. `place` maps hops to their indices in the output."""
    hop, entry = answer.story.hops[k], answer.decided_by(k)
    positions: list[Any] = [getattr(hop.message, name, None) for name in ("from_pos", "goal")]
    return {
        **hop_as_json_data(hop, answer.simulation, answer.publication.t, place.get(hop.parent)),
        "positions": None if None in positions else positions,
        "entry": None if entry is None else _entry(answer, *entry),
        "rule": code_place(answer.sent_at.get(hop.seq)),
    }


def _entry(answer: Answer, look: Look, key: int) -> WhyEntry:
    """Return one entry of a routing table's snapshot as JSON data."""
    return {
        "node": answer.simulation.network.ids[look.node],
        "t": look.t,
        "key": key,
        "columns": [name for name, _ in answer.columns],
        "cells": [
            views.cell(answer.simulation, kind, x, {})
            for (_, kind), x in zip(answer.columns, look.entries[key].cells, strict=True)
        ],
        "wrong": key in look.wrong,
    }


def origin_as_json_data(origin: Origin, ids: Sequence[str], names: Sequence[str]) -> OriginData:
    """Return the origin of a value as JSON data, with the latest message first and with the run's absolute times."""
    return {
        "t": origin.t,
        "text": in_words(origin, names),
        "messages": [
            {
                "name": m.name,
                "sender": ids[m.sender],
                "receiver": ids[m.receiver],
                "sent": m.sent,
                "received": m.received,
            }
            for m in origin.messages
        ],
    }

"""The answer as plain data: what the server sends, and what can be written to a file."""

from collections.abc import Sequence
from typing import Any

from engine.core.declare import NONE
from engine.run import views
from engine.run.delivery_states import DeliveryState
from engine.run.simulation import Simulation
from engine.run.why.answer import Answer
from engine.run.why.origin import Origin, in_words
from engine.run.why.story import Hop
from engine.run.why.table_watch import Look

MOST_HOPS = 3_000
"""Of a publication that floods, only hops on the way to a subscriber are listed if it has more."""


def as_plain(answer: Answer) -> dict[str, Any]:
    """Nodes by id, times in seconds after publishing. Rows: missed, then pending, then the slowest first."""
    p, ids, hops = answer.publication, answer.simulation.network.ids, answer.story.hops
    rows: list[dict[str, Any]] = [
        {
            "node": ids[v],
            "state": answer.case.waiting.get(v, DeliveryState.MISSED).value,
            "t": None,
            "way": answer.way_of_missed(v),
            "kind": reason.kind,
            "title": reason.title,
            "text": reason.text,
            "about": [ids[w] for w in reason.nodes],
            "entry": None if reason.entry is None else _entry(answer, *reason.entry),
        }
        for v, reason in answer.reasons.items()
    ]
    reached = {v: (t - p.t, answer.story.arrivals.get(v, NONE)) for v, (t, _) in p.delivered.items()}
    rows += [
        {"node": ids[v], "state": DeliveryState.ARRIVED.value, "t": t, "way": answer.story.way(hop)}
        for v, (t, hop) in sorted(reached.items(), key=lambda pair: (-pair[1][0], pair[0]))
    ]
    listed = list(range(len(hops)))
    if len(hops) > MOST_HOPS:
        listed = sorted({hop for row in rows for hop in row["way"]})
    place = {hop: k for k, hop in enumerate(listed)}
    for row in rows:
        row["way"] = [place[hop] for hop in row["way"]]
    return {
        "id": p.id,
        "channel": answer.simulation.topics.names[p.channel],
        "t": p.t,
        "node": ids[p.node],
        "until": answer.until,
        "expected": len(p.expected),
        "out_of_reach": len(p.out_of_reach),
        "ring": max((look.length for look in answer.case.looks.values()), default=0) or None,
        "failed_nodes": [ids[v] for v in answer.failed_nodes],
        "failed_links": [[ids[a], ids[b]] for a, b in answer.failed_links],
        "network": _network(answer),
        "rows": rows,
        "hops": [_hop(answer, k, place) for k in listed],
    }


def _network(answer: Answer) -> dict[str, Any]:
    """A node that joined while the publication travelled may be on its route, so it gets its later position."""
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


def hop_as_plain(hop: Hop, simulation: Simulation, since: float, parent: int | None) -> dict[str, Any]:
    """A message to one receiver, in seconds after `since`; `parent`: the place of the hop that caused it."""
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


def _hop(answer: Answer, k: int, place: dict[int, int]) -> dict[str, Any]:
    hop, entry = answer.story.hops[k], answer.decided_by(k)
    rule = answer.sent_at.get(hop.seq)
    positions = [getattr(hop.message, name, None) for name in ("from_pos", "goal")]
    return {
        **hop_as_plain(hop, answer.simulation, answer.publication.t, place.get(hop.parent)),
        "positions": None if None in positions else positions,
        "entry": None if entry is None else _entry(answer, *entry),
        "rule": None if rule is None else rule._asdict(),
    }


def _entry(answer: Answer, look: Look, key: int) -> dict[str, Any]:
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


def origin_as_plain(origin: Origin, ids: Sequence[str], names: Sequence[str]) -> dict[str, Any]:
    """Since when a node shows what it shows, and why; messages the latest first, times as in the run."""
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

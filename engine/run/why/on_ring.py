"""Explains a missed delivery on the virtual ring from the nodes' tables of next subscribers."""

from __future__ import annotations

from collections.abc import Sequence

from engine.core.declare import NONE
from engine.layers.virtual_ring import in_open
from engine.run.why.case import Case, Reason, decided_by, lost, positions_of_receiver
from engine.run.why.table_watch import Look


def old_number(case: Case, v: int) -> Reason | None:
    """Explain the miss if a message went towards a ring position that v had announced but no longer had."""
    for k, hop in enumerate(case.story.hops):
        found = decided_by(case, hop)
        if found is None or case.next_column is None:
            continue
        look, key = found
        entry = look.entries[key]
        p, now = entry.cells[case.next_column], look.others.get(v, [])
        if key in look.wrong and p != NONE and now and p not in now and case.told_by(look, key) == v:
            name = case.names[v]
            text = f"The message went to its old number, {p}."
            holder = case.story.hops[k].to
            if hop.end is not None and not hop.lost and p in positions_of_receiver(case, hop):
                text = f"The message went to its old number, {p}, which was {case.names[holder]} by then."
            return Reason("old-number", f"{name} had a new number.", text, (hop.node,), k, found)
    return None


def next_subscriber(case: Case, v: int) -> Reason | None:
    """Explain the miss from the table of the node that was responsible for v's part of the ring."""
    looks = [look for look in case.looks.values() if look.length and look.others.get(v)]
    if case.next_column is None or not looks:
        return None
    name, found = case.names[v], responsible(looks, v, case.branches)
    if found is None:
        q = looks[-1].others[v][0]
        text = f"Numbers were changing, and no node looked for subscribers at position {q}."
        return Reason("between", f"{name} was passed over.", text)
    look, key, q = found
    entry, node = look.entries[key], case.names[look.node]
    sent = [k for k, hop in enumerate(case.story.hops) if decided_by(case, hop) == (look, key)]
    if sent:
        hop = case.story.hops[sent[-1]]
        if hop.lost:
            return lost(case, v, sent[-1], (look, key))
        to = case.names[hop.to]
        text = (
            f"{node} sent it to {to}, which did not look for a subscriber at position {q}, where {name} was."
        )
        goal = getattr(hop.message, "goal", None)
        if hop.end is not None and goal is not None and goal not in positions_of_receiver(case, hop):
            text = f"{node} sent it to position {goal}, which {to} did not have any more."
        return Reason(
            "ended",
            f"The message for {name} ended on its way.",
            text,
            (look.node, hop.to),
            sent[-1],
            (look, key),
        )
    following = entry.cells[case.next_column]
    table = f"Its table had no subscriber after position {entry.place}"
    if following != NONE:
        table = f"Its table had position {following} as the next subscriber after position {entry.place}"
    if following == q or (following != NONE and in_open(following, entry.place, q, look.length)):
        text = f"{table}, but it sent nothing there."
        return Reason("not-sent-on", f"{node} did not send it on.", text, (look.node,), entry=(look, key))
    text = f"{table}, but {name} was at position {q}."
    return Reason("unknown", f"{node} did not know of {name}.", text, (look.node,), entry=(look, key))


def responsible(looks: Sequence[Look], v: int, branches: bool) -> tuple[Look, int, int] | None:
    """Return the table snapshot and entry that should have led to v, with v's ring position, or None.

    If several entries qualify, choose the entry that is closest before that position.
    """
    fewest, found = 0, None
    for look in looks:
        for key, end in duties(look, branches).items():
            for q in look.others[v]:
                p = look.entries[key].place
                steps = (q - p) % look.length
                if in_open(q, p, end, look.length) and (found is None or steps <= fewest):
                    fewest, found = steps, (look, key, q)
    return found


def duties(look: Look, branches: bool) -> dict[int, int]:
    """Return which ring segments a node had to forward the publication to, as {table entry's key: end of the segment}.

    `look` is the node's table when it handled the message. If the protocol `branches`, the node serves the segment after
    each of its ring positions between the message's `goal` and its end point `ep`. Otherwise a single copy goes around the
    ring from `start` to `start`. Both begin at the publisher's first position.
    """
    m, places = look.message, {key: entry.place for key, entry in look.entries.items()}
    keys = list(places)
    if not keys:
        return {}
    goal = getattr(m, "goal", places[keys[0]])
    if not branches:
        return {key: getattr(m, "start", goal) for key in keys if places[key] == goal}
    end, found = getattr(m, "ep", goal), {}
    for key, after in zip(keys, keys[1:] + keys[:1], strict=True):
        p, following = places[key], places[after]
        if goal == end or p == goal or in_open(p, goal, end, look.length):
            found[key] = following if p == end or in_open(following, p, end, look.length) else end
    return found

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
        decision = decided_by(case, hop)
        if decision is None or case.next_column is None:
            continue
        snapshot, key = decision
        entry = snapshot.entries[key]
        stored_position, current_positions = entry.cells[case.next_column], snapshot.others.get(v, [])
        # The hop followed a wrong entry that v itself had caused, and that names a position which v no longer has.
        if (
            key in snapshot.wrong
            and stored_position != NONE
            and current_positions
            and stored_position not in current_positions
            and case.told_by(snapshot, key) == v
        ):
            name = case.names[v]
            text = f"The message went to its old number, {stored_position}."
            receiver = case.story.hops[k].to
            if hop.end is not None and not hop.lost and stored_position in positions_of_receiver(case, hop):
                text = f"The message went to its old number, {stored_position}, which was {case.names[receiver]} by then."
            return Reason("old-number", f"{name} had a new number.", text, (hop.node,), k, decision)
    return None


def next_subscriber(case: Case, v: int) -> Reason | None:
    """Explain why subscriber v missed the publication, from the table of the node that served v's part of the ring.

    Either no node served that part, or the node's message was lost or ended early, or the node sent nothing. Return None
    if the protocol has no table of next subscribers, or if v had no position on the ring.
    """
    snapshots = [snapshot for snapshot in case.looks.values() if snapshot.length and snapshot.others.get(v)]
    if case.next_column is None or not snapshots:
        return None
    name, responsible_entry = case.names[v], responsible(snapshots, v, case.branches)
    if responsible_entry is None:
        v_position = snapshots[-1].others[v][0]
        text = f"Numbers were changing, and no node looked for subscribers at position {v_position}."
        return Reason("between", f"{name} was passed over.", text)
    snapshot, key, v_position = responsible_entry
    entry, node = snapshot.entries[key], case.names[snapshot.node]
    sent_hops = [k for k, hop in enumerate(case.story.hops) if decided_by(case, hop) == (snapshot, key)]
    # The node did send a message for this table entry, so that message was lost or ended too early.
    if sent_hops:
        hop = case.story.hops[sent_hops[-1]]
        if hop.lost:
            return lost(case, v, sent_hops[-1], (snapshot, key))
        to = case.names[hop.to]
        text = f"{node} sent it to {to}, which did not look for a subscriber at position {v_position}, where {name} was."
        goal = getattr(hop.message, "goal", None)
        if hop.end is not None and goal is not None and goal not in positions_of_receiver(case, hop):
            text = f"{node} sent it to position {goal}, which {to} did not have any more."
        return Reason(
            "ended",
            f"The message for {name} ended on its way.",
            text,
            (snapshot.node, hop.to),
            sent_hops[-1],
            (snapshot, key),
        )
    next_position = entry.cells[case.next_column]
    table_text = f"Its table had no subscriber after position {entry.place}"
    if next_position != NONE:
        table_text = (
            f"Its table had position {next_position} as the next subscriber after position {entry.place}"
        )
    # The node sent nothing. Its entry was usable if it named v's position, or a position on the way there.
    if next_position == v_position or (
        next_position != NONE and in_open(next_position, entry.place, v_position, snapshot.length)
    ):
        text = f"{table_text}, but it sent nothing there."
        return Reason(
            "not-sent-on", f"{node} did not send it on.", text, (snapshot.node,), entry=(snapshot, key)
        )
    text = f"{table_text}, but {name} was at position {v_position}."
    return Reason("unknown", f"{node} did not know of {name}.", text, (snapshot.node,), entry=(snapshot, key))


def responsible(looks: Sequence[Look], v: int, branches: bool) -> tuple[Look, int, int] | None:
    """Return the table snapshot and entry that should have led to v, with v's ring position, or None.

    If several entries qualify, choose the entry that is closest before that position.
    """
    fewest_steps, closest = 0, None
    for look in looks:
        for key, segment_end in duties(look, branches).items():
            for subscriber_position in look.others[v]:
                entry_position = look.entries[key].place
                steps = (subscriber_position - entry_position) % look.length
                if in_open(subscriber_position, entry_position, segment_end, look.length) and (
                    closest is None or steps <= fewest_steps
                ):
                    fewest_steps, closest = steps, (look, key, subscriber_position)
    return closest


def duties(look: Look, branches: bool) -> dict[int, int]:
    """Return which ring segments a node had to forward the publication to, as {table entry's key: end of the segment}.

    `look` is the node's table when it handled the message. If the protocol `branches`, the node serves the segment after
    each of its ring positions between the message's `goal` and its end point `ep`. Otherwise a single copy goes around the
    ring from `start` to `start`. Both begin at the publisher's first position.
    """
    m, positions = look.message, {key: entry.place for key, entry in look.entries.items()}
    keys = list(positions)
    if not keys:
        return {}
    goal = getattr(m, "goal", positions[keys[0]])
    if not branches:
        return {key: getattr(m, "start", goal) for key in keys if positions[key] == goal}
    # A message whose `goal` equals its end point covers the whole ring. Each segment ends at the node's following
    # position, or at the end point if that comes first.
    end, segment_ends = getattr(m, "ep", goal), {}
    for key, next_key in zip(keys, keys[1:] + keys[:1], strict=True):
        position, next_position = positions[key], positions[next_key]
        if goal == end or position == goal or in_open(position, goal, end, look.length):
            segment_ends[key] = (
                next_position
                if position == end or in_open(next_position, position, end, look.length)
                else end
            )
    return segment_ends

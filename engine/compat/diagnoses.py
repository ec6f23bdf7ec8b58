"""Keeps the names of the special diagnoses that *Why?* had up to version 2.3.0.

Each diagnosis now returns the general observation. `engine.run.why.answer.why` with a `subscriber` finds the cause.
"""

from collections.abc import Sequence

from engine.core._chance import BY_CHANCE as BY_CHANCE
from engine.layers.virtual_ring import in_open
from engine.run.why.reasons import reason
from engine.run.why.table_watch import Look

LOOK_BACK_S = 8.0
NOTHING_CAME = ("not-reached", "not-sent")

old_number = next_subscriber = no_position = no_record = unroutable = reason
addressed_to_it = apart = circle = flooded = lost_to_it = no_route = reason
not_passed_on = publisher_circle = suppressed = reason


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

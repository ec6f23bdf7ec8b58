"""Defines trace records and the digest. Records are the engine's only output, and the source of all views and metrics.

Records are plain tuples, the code first (times in virtual seconds, nodes as indices):

    (SEND, t, seq, cause, v, to, kind, message)    to: node, or -1 for a broadcast; cause: seq of the event being handled
    (RECV, t, seq, w, v, kind)                     w received frame seq of v
    (DROP, t, seq, w, v, kind, reason)
    (DELIVER, t, cause, v, channel, publication)   to the application of node v
    (COMMAND, t, index)                            event `index` of the document took effect
    (AIRBORNE, t, seq, until, v, to, kind, message)   the frame is on the air now; only under a real radio or an unfair
                                                   scheduler, and not part of the digest
    (ROUTE, t, cause, v, publication)              a node knows how to reach subscriber v; not part of the digest
    (RESCHEDULE, t, seq, until, v, to, kind, message, was)   a command ends the flight of this receiver's copy at `until`
                                                   instead of `was`; not part of the digest

If only the delivery log reads receptions, one record (RECV_ALL, t, seq, nodes) replaces the RECV records of a frame.

The digest is a hash over all records in order, whether they are kept or not. Each record adds a few whole numbers, the
words. Every `CHUNK` of them is hashed together with the previous value, so the state of the digest is plain data.
"""

from array import array
from collections.abc import Sequence
from hashlib import blake2b
from typing import Any, TypeAlias

from engine.core.contents import Packed
from engine.core.value_text import json_of

Record: TypeAlias = tuple[Any, ...]

SEND, RECV, DROP, DELIVER, COMMAND, AIRBORNE, ROUTE, RESCHEDULE, RECV_ALL = range(9)
LOSS, DEAD_LINK, DEAD_NODE, FILTERED, FADING, COLLISION, BUSY, BY_COMMAND, TOO_LONG = range(9)
REASONS = ("loss", "dead-link", "dead-node", "filtered", "fading", "collision", "busy", "command", "too-long")
BY_CHANCE = ("loss", "fading", "collision", "busy")
"""The reasons for which a frame is lost at random, as opposed to a failure or a command."""
CHANCE_CODES = tuple(map(REASONS.index, BY_CHANCE))

UNTRACED = 1 << 30
"""Hop counts start here at a node that has a publication although no message with its number has reached the node."""

CHUNK = 8192


class Digest:
    """A running hash over whole numbers; `words` are those not hashed yet."""

    __slots__ = ("value", "words")

    def __init__(self, value: str = "", words: list[int] | None = None) -> None:
        self.value = value
        self.words: list[int] = [] if words is None else words

    def settle(self) -> None:
        """Hash all full chunks."""
        words = self.words
        full = len(words) - len(words) % CHUNK
        for start in range(0, full, CHUNK):
            self.value = chained(self.value, array("q", words[start : start + CHUNK]))
        del words[:full]

    def hex(self) -> str:
        """The digest of everything so far, 16 hexadecimal digits."""
        self.settle()
        return chained(self.value, array("q", self.words))


def chained(value: str, words: Any) -> str:
    """Hash the previous digest `value` with an array of 64-bit `words` (little-endian). Return 16 hexadecimal digits."""
    digest = blake2b(value.encode(), digest_size=8)
    digest.update(words)
    return digest.hexdigest()


def as_json(record: Record, ids: list[str], names: list[str]) -> dict[str, Any]:
    """A record as an object of a JSONL trace: nodes by id, message kinds by name."""
    code = record[0]
    t = round(record[1], 9)
    if code == SEND:
        _, _, seq, cause, v, to, kind, m = record
        sent = {"from": ids[v], "to": ids[to] if to >= 0 else None, "message": names[kind]}
        return {"t": t, "do": "send", "seq": seq, "cause": cause, **sent, "fields": plain_fields(m, ids)}
    if code == RECV:
        _, _, seq, w, v, kind = record
        return {"t": t, "do": "receive", "seq": seq, "node": ids[w], "from": ids[v], "message": names[kind]}
    if code == DROP:
        _, _, seq, w, v, kind, reason = record
        lost = {"node": ids[w], "from": ids[v], "message": names[kind], "reason": REASONS[reason]}
        return {"t": t, "do": "drop", "seq": seq, **lost}
    if code == DELIVER:
        _, _, cause, v, channel, publication = record
        return {
            "t": t,
            "do": "deliver",
            "cause": cause,
            "node": ids[v],
            "channel": channel,
            "publication": publication,
        }
    if code == ROUTE:
        _, _, cause, v, publication = record
        return {"t": t, "do": "route", "cause": cause, "node": ids[v], "publication": publication}
    if code in (AIRBORNE, RESCHEDULE):
        _, _, seq, until, v, to, kind = record[:7]
        sent = {"from": ids[v], "to": ids[to] if to >= 0 else None, "message": names[kind]}
        do = "on-air" if code == AIRBORNE else "reschedule"
        return {"t": t, "do": do, "seq": seq, "until": round(until, 9), **sent}
    return {"t": t, "do": "command", "index": record[2]}


def plain_fields(m: Any, ids: Sequence[str] = ()) -> dict[str, Any]:
    """Return a message's fields by name as JSON values. In a `Packed` message, nodes appear as their `ids`."""
    if isinstance(m, Packed):
        found: dict[str, Any] = json_of(m.arguments(lambda w: ids[w] if 0 <= w < len(ids) else str(w)))
        return found
    return {
        name: list(x) if isinstance(x, (list, tuple)) else x for name, x in zip(m._fields, m, strict=True)
    }

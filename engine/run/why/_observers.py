"""Observes in a replay what the trace does not record: the reasons that nodes give, and the senders of colliding frames."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple

from engine.core._medium.transmissions import BEGIN, END, FIRST, NEXT, search_all
from engine.core.frames_in_flight import FramesInFlight
from engine.core.simulator import Simulator
from engine.core.trace import COLLISION
from engine.documents.field_types import as_printable

REASON_LETTERS = 120


class Withheld(NamedTuple):
    """A node's call of `Protocol.withhold`, at time t in the event `event`."""

    node: int
    t: float
    event: int
    reason: str

    def clause(self, names: Sequence[str], sender: str) -> str:
        """Return the reason as a clause that can follow "because". `sender` sent the copy that the node was handling."""
        text = as_printable(" ".join(self.reason.split())).rstrip(".")
        is_clause, words = "{node}" in text, {"{node}": names[self.node], "{sender}": sender}
        text = re.sub(r"\{node\}|\{sender\}", lambda field: words[field[0]], text)
        text = text if len(text) <= REASON_LETTERS else f"{text[: REASON_LETTERS - 1]}…"
        return text if is_clause else f"{names[self.node]} did not pass it on" + (text and f": “{text}”")


def watch_withheld(sim: Simulator, number: int) -> dict[int, Withheld]:
    """Return each node's first reason for not passing this publication on. The result fills as the run advances."""
    withheld: dict[int, Withheld] = {}

    def note(v: int, publication: int, reason: str) -> None:
        if publication == number:
            withheld.setdefault(v, Withheld(v, sim.now, sim.cause, reason))

    sim.on_withheld = note
    return withheld


def watch_collisions(sim: Simulator) -> dict[tuple[int, int], int]:
    """Return the other sender of each collision, by sequence number and receiver. The result fills as the run advances."""
    others: dict[tuple[int, int], int] = {}
    record_drop = sim.record_drop

    def note(t: float, seq: int, v: int, kind: int, w: int, reason: int) -> None:
        if reason == COLLISION and sim.traced[kind] and sim.radio is not None:
            others.update(((seq, w), other) for other in _interferers(sim.radio, v, w)[:1])
        record_drop(t, seq, v, kind, w, reason)

    vars(sim)["record_drop"] = note
    return others


def _interferers(radio: FramesInFlight, v: int, w: int) -> list[int]:
    """Return the nodes that sent during v's latest transmission: w itself first, and then the strongest at w."""
    tables = vars(radio)
    nodes, times, counters = tables["tx_node"], tables["tx_time"], tables["tx_counters"]
    latest_first = (k % len(nodes) for k in reversed(range(counters[FIRST], counters[NEXT])))
    own = next((times[i] for i in latest_first if nodes[i] == v and times[i][BEGIN] < radio.sim.now), None)
    if own is None:
        return []
    count = search_all(radio, w, v, own[BEGIN], 0)
    heard = zip(tables["nearby"][:count], tables["nearby_mw"], strict=False)
    ranked = sorted((nodes[i] != w, -mw, nodes[i]) for i, mw in heard if times[i][BEGIN] < own[END])
    return [node for _, _, node in ranked]

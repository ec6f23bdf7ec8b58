"""Declares what observers add to the trace while somebody watches. Notes are no part of the digest or of a trace file.

A note is the record (NOTE, t, note), and (NOTE, t, note, publication) for `Withheld`.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from engine.core.declare import NONE
from engine.documents.field_types import as_printable

NOTE = -1
REASON_LETTERS = 120


class Transmission(NamedTuple):
    """A frame on the air. An ACK has the sequence number of the message that it answers, and the `kind` NONE."""

    seq: int
    kind: int
    sender: int
    to: int
    start: float
    end: float
    retry: int = 0
    fragment: int = 0
    woken: tuple[tuple[int, float, float], ...] = ()
    """See `AirFrame`."""


class Rival(NamedTuple):
    """A transmission that overlapped a lost frame; see `AirRival`."""

    frame: Transmission
    dbm: float | None
    is_hidden: bool


class Miss(NamedTuple):
    """A node has missed a transmission.

    If `is_drop` is set, its drop record follows at once. `is_retried` marks a loss that counts even after an earlier
    loss of the same message: that of another attempt, or of a frame whose sender has failed.
    """

    frame: Transmission
    node: int
    reason: int
    is_drop: bool = False
    is_retried: bool = False
    dbm: float | None = None
    rivals: Sequence[Rival] = ()
    locked_on: tuple[int, float] | None = None
    """The sender and the start of the frame that an IEEE 802.15.4 receiver last followed."""
    judged: tuple[float, float] | None = None
    """The start and the end of the copy that a sleeping radio tried to receive."""


class Busy(NamedTuple):
    """A node has found the channel busy with `frame`. `seq` is the message that waits, or NONE if the protocol asked."""

    node: int
    seq: int
    frame: Transmission


class Withheld(NamedTuple):
    """A node's call of `Protocol.withhold`, at time t in the event `event`."""

    node: int
    t: float
    event: int
    reason: str

    def clause(self, names: Sequence[str], sender: int) -> str:
        """Return the reason as a clause that can follow "because". `sender` sent the deciding copy, or is NONE."""
        text = as_printable(" ".join(self.reason.split())).rstrip(".")
        is_clause = "{node}" in text
        words = {"{node}": names[self.node], "{sender}": "another node" if sender == NONE else names[sender]}
        text = re.sub(r"\{node\}|\{sender\}", lambda field: words[field[0]], text)
        text = text if len(text) <= REASON_LETTERS else f"{text[: REASON_LETTERS - 1]}…"
        return text if is_clause else f"{names[self.node]} did not pass it on" + (text and f": “{text}”")

"""Finds the frames behind the hop counts of `DeliveryLog`, so that *Why?* draws the route that the report counts.

The log decides which received copy a node forwards or delivers, but stores only hop counts. `Routes` is the same log for
one publication, in which each stored count also remembers its frame. It has no rule of its own for waiting copies.

A protocol's class reveals only the hop count of the copy that it uses, so another route of that length may be the real
one.
"""

from collections import defaultdict
from collections.abc import Collection

from engine.core.contents import Packed
from engine.core.declare import NONE
from engine.core.trace import RECV, SEND, Record
from engine.run.records.deliveries import DeliveryLog, Publication


class _FrameHops(int):
    """The hop count of the frame with the sequence number `seq`."""

    seq: int


class Routes(DeliveryLog):
    """A log of publication `number` in messages of `kinds`. `log` is the log of the run whose trace it will read.

    After `follow`, `is_tied` says whether several received copies fitted the hops that a copy has counted itself.
    """

    def __init__(self, kinds: Collection[int], number: int, log: DeliveryLog | None) -> None:
        super().__init__(set(kinds), only_for=log.only_for if log else None)
        self._entry = Publication(number, 0.0, NONE, NONE, None, set(), set())
        self.all = [self._entry] * number
        self._delivered_hops: dict[tuple[int, int], int] = {}
        if logged := log and log.get(number):
            self._entry.hops[logged.node] = 0
            self._delivered_hops = {(v, number): hops for v, (_, hops) in logged.delivered.items() if hops}
        self._received = defaultdict[tuple[int, int], list[int]](list)  # by node and hop count
        self._continued, self.is_tied, self._counts_itself = NONE, False, False

    def follow(self, record: Record) -> int:
        """Read a trace record. Return the frame whose copy a send or a first delivery continues, or NONE."""
        self._continued, self.is_tied = NONE, False
        if record[0] == SEND:
            self._counts_itself = isinstance(record[7], Packed)
        elif record[0] == RECV:
            hops = self.frames[record[2]][1]
            self._received[record[3], hops].append(hops)
        self.feed(record, self._delivered_hops if self._counts_itself else None)
        return self._continued

    def get(self, number: int) -> Publication | None:
        """Return the publication if it has this number, so that the other publications of a batch are ignored."""
        return self._entry if number == self._entry.number else None

    def note_frame(self, seq: int, number: int, hops: int, subscriber: int) -> None:
        marked = _FrameHops(hops)
        marked.seq = seq
        super().note_frame(seq, number, marked, subscriber)

    def hops_to(self, entry: Publication, v: int, cause: int, subscriber: int, counted: int | None) -> int:
        """Return the same count as the log, and note the frame that brought v a copy with that count."""
        copy = super().hops_to(entry, v, cause, subscriber, None)
        if counted is not None:
            fitting = self._received[v, counted]
            self.is_tied = len(fitting) > 1
            if copy != counted:
                copy = fitting[0] if fitting else counted
        self._continued = copy.seq if isinstance(copy, _FrameHops) else NONE
        return copy

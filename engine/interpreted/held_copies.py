"""Stores the copies of messages that commands have delayed, with indexes so that no operation scans all of them."""

from bisect import bisect_left, insort
from collections.abc import Iterable
from heapq import heappop, heappush

from engine.core.declare import ProtocolSpec
from engine.core.message_copy import ACROSS_LAYERS, WITHIN_LAYER, MessageCopy

_Entry = tuple[int, float]  # the sequence number of a copy, and when it is due


class HeldCopies:
    """The delayed copies of messages. `copies` lists them in order of arrival.

    Other code may replace the message of a copy, but must not add or remove copies.
    """

    def __init__(self, spec: ProtocolSpec) -> None:
        self.copies: list[MessageCopy] = []
        self._spec = spec
        self._by_name: dict[tuple[int, int, str], list[_Entry]] = {}  # by hop and message, the oldest first
        # By hop and order group (None: any group), a heap of the copies that no message of that group has overtaken.
        # An entry stays after its copy has left, until a later message arrives.
        self._not_overtaken: dict[tuple[int, int, int | None], list[_Entry]] = {}

    def replace(self, copies: Iterable[MessageCopy]) -> None:
        """Hold these copies and no others."""
        self.copies.clear()
        self._by_name.clear()
        self._not_overtaken.clear()
        for copy in copies:
            self.add(copy)

    def add(self, copy: MessageCopy) -> None:
        """Hold a copy until it is due."""
        entry = copy.seq, copy.due
        insort(self.copies, copy)
        insort(self._entries_like(copy), entry)
        # Index the copy twice for `note_arrival`: for overtaking by any message (None), and by a message of its own layer.
        for group in (None, self._spec.order_groups[copy.kind]):
            heappush(self._not_overtaken.setdefault((copy.sender, copy.receiver, group), []), entry)

    def remove(self, copy: MessageCopy) -> bool:
        """Stop holding a copy; False if it was not held."""
        for k in self._places(copy.sender, copy.receiver, (copy.seq, copy.due)):
            if self.copies[k] == copy:
                entries = self._entries_like(copy)
                del self.copies[k], entries[bisect_left(entries, (copy.seq, copy.due))]
                return True
        return False

    def oldest(self, v: int, w: int, name: str, ranks: slice) -> list[MessageCopy]:
        """Return the slice `ranks` of the delayed copies of message `name` from v to w, ordered from the oldest."""
        entries = self._by_name.get((v, w, name), [])[ranks]
        return [self.copies[self._places(v, w, entry)[0]] for entry in entries]

    def note_arrival(self, seq: int, v: int, w: int, kind: int) -> None:
        """Record that frame `seq` from node v has reached node w: mark older delayed copies on that hop as overtaken.

        The mark is WITHIN_LAYER if a copy is in the same order group as the frame's message `kind`, else ACROSS_LAYERS.
        """
        for group, mark in ((None, ACROSS_LAYERS), (self._spec.order_groups[kind], WITHIN_LAYER)):
            waiting = self._not_overtaken.get((v, w, group))
            # `waiting` is a heap of (sequence number, due time), so this pops all copies that were sent before the frame.
            while waiting and waiting[0][0] < seq:
                for k in self._places(v, w, heappop(waiting)):
                    self.copies[k] = self.copies[k]._replace(overtaken=max(mark, self.copies[k].overtaken))

    def _entries_like(self, copy: MessageCopy) -> list[_Entry]:
        """Return the index entries of all copies with the same sender, receiver and message name as this copy."""
        return self._by_name.setdefault((copy.sender, copy.receiver, self._spec.messages[copy.kind].name), [])

    def _places(self, v: int, w: int, entry: _Entry) -> range:
        """Return the indices in `copies` that match an entry for the hop from v to w; empty if the copy is gone."""
        seq, due = entry
        # `copies` is sorted by (due, seq, sender, receiver), so the matching copies are adjacent.
        return range(
            bisect_left(self.copies, (due, seq, v, w)), bisect_left(self.copies, (due, seq, v, w + 1))
        )

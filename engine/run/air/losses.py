"""Decides which of the trace's drop records are lost frames, for the map, the log, the air view and previews.

The engine drops a broadcast for every node that has a slot at the sender. That is no loss at a node which is no
neighbour any more, or which cannot hear the sender, because the broadcast was not meant for that node. A unicast is
lost in these cases too.
"""

from collections.abc import Sequence

from engine.core.declare import NONE
from engine.core.trace import DEAD_LINK, DEAD_NODE, DROP, SEND, Record
from engine.run.run import Run

_KEPT_BROADCASTS = 20_000
"""At least this many of the latest broadcasts are remembered, because a frame may be dropped in a later batch."""


class LossFilter:
    """Removes the drops that are no losses from a run's trace. Pass it the records in their order."""

    def __init__(self, run: Run) -> None:
        self._run = run
        self._broadcasts: set[int] = set()  # by sequence number
        self._older_broadcasts: set[int] = set()

    def __call__(self, records: Sequence[Record]) -> list[Record]:
        """Return the next records without the drops that are no losses."""
        if len(self._broadcasts) > _KEPT_BROADCASTS:
            self._broadcasts, self._older_broadcasts = set(), self._broadcasts
        self._broadcasts.update(record[2] for record in records if record[0] == SEND and record[5] == NONE)
        return [record for record in records if record[0] != DROP or self._is_loss(record)]

    def _is_loss(self, drop: Record) -> bool:
        _, _, seq, receiver, sender, _, reason = drop
        if reason not in (DEAD_LINK, DEAD_NODE):
            return True
        network, is_broadcast = self._run.network, seq in self._broadcasts or seq in self._older_broadcasts
        return not (
            is_broadcast and (network.is_gone(sender, receiver) or network.is_too_weak(sender, receiver))
        )

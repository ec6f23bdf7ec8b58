"""Follows the copies of publications that were sent because of an old entry, and finds those that served nobody."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from itertools import islice
from typing import Any

from engine.core.declare import NONE
from engine.core.trace import DELIVER, SEND, Record
from engine.run.measure.delivery_states import is_at_rest
from engine.run.routes.types import Waste
from engine.run.rule_watch import MOST_CONSEQUENCES
from engine.run.run import Run

KEPT_FIRST, KEPT_LATEST = 48, 16
"""The chart shows the first publications since the unsubscription, and the story and the map show one of the latest."""
_SEARCHED = 200
"""The described publications are sought among this number at either end, which may be for other channels."""


@dataclass(slots=True)
class _Copy:
    """A copy whose sender used the old entry at `position`. `parent` is the previous such copy on its route."""

    sender: int
    receiver: int
    position: int
    message: Any
    parent: _Copy | None
    has_served: bool = False


class WasteLog:
    """The copies that have used an old entry since the time `t`, for the publications of one channel."""

    def __init__(self, t: float, channel: int) -> None:
        self._t, self._channel = t, channel
        self._copies: defaultdict[int, list[_Copy]] = defaultdict(list)  # by publication, until it is at rest
        self._finished: dict[int, Waste] = {}
        self._wasted = 0
        # By the sequence number of a pending event: the last copy on its route that used an old entry.
        self._behind: dict[int, _Copy] = {}

    def behind(self, cause: int) -> _Copy | None:
        """Return the last copy that used an old entry on the route of the event `cause`."""
        return self._behind.get(cause)

    def attempt(self, v: int, m: Any) -> _Copy | None:
        """Return the copy that has come back to its sender v as the message m, if it used an old entry."""
        copies = self._copies.get(getattr(m, "publication", NONE), ())
        return next((one for one in reversed(copies) if one.sender == v and one.message == m), None)

    def note(
        self,
        parent: _Copy | None,
        consequences: range,
        records: list[Record],
        old_position: Callable[[Any], int],
    ) -> None:
        """Read the trace records of one rule. `old_position` returns the old entry that a sent message used, or NONE."""
        if parent is not None:
            self._behind.update(dict.fromkeys(consequences, parent))
        for record in records:
            if record[0] == DELIVER:
                served = parent
                while served is not None and not served.has_served:
                    served.has_served, served = True, served.parent
            elif record[0] == SEND and record[5] != NONE and (position := old_position(record[7])) != NONE:
                _, _, seq, _, v, to, _, m = record
                self._behind[seq] = _Copy(v, to, position, m, parent)
                self._copies[m.publication].append(self._behind[seq])
        while len(self._behind) > MOST_CONSEQUENCES:
            del self._behind[next(iter(self._behind))]

    def described(self, run: Run) -> tuple[list[Waste], int]:
        """Return the first and latest publications that are at rest, and the wasted messages of all that are at rest."""
        log = run.simulation.delivery_log()
        for number in list(self._copies):
            if (p := log.get(number)) is not None and is_at_rest(run, p):
                waste = _waste(
                    number, p.messages, [one for one in self._copies.pop(number) if not one.has_served]
                )
                self._finished[number] = waste
                self._wasted += len(waste["route"])
        start = bisect_left(log.all, self._t, key=lambda p: p.t)
        near = log.all[max(0, start - KEPT_LATEST) : start + _SEARCHED] + log.all[-_SEARCHED:]
        searched = {p.number: p for p in near}
        self._finished = {number: one for number, one in self._finished.items() if number in searched}
        later = [
            p
            for p in searched.values()
            if (p.t >= self._t or p.number in self._finished) and p.channel == self._channel
        ]
        first = islice((p for p in later if is_at_rest(run, p)), KEPT_FIRST)
        latest = islice((p for p in reversed(later) if is_at_rest(run, p)), KEPT_LATEST)
        kept = sorted({p.number: p.messages for p in (*first, *latest)}.items())
        return [self._finished.get(number) or _waste(number, sent, []) for number, sent in kept], self._wasted


def _waste(number: int, sent: int, wasted: list[_Copy]) -> Waste:
    return {
        "number": number,
        "sent": sent,
        "route": [[one.sender, one.receiver] for one in wasted],
        "begins": {"node": wasted[0].sender, "position": wasted[0].position} if wasted else None,
    }

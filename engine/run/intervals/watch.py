"""Watches the rules that handle a publication on the ring, and describes the copies that they send."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from engine.core.declare import NONE
from engine.core.trace import DELIVER, DROP, SEND, Record
from engine.run.intervals.beliefs import add_beliefs, owners_of_ring
from engine.run.intervals.description import Description
from engine.run.intervals.types import Intervals, RingCopy
from engine.run.rule_watch import RuleWatch
from engine.run.run import Run


@dataclass
class _Followed:
    description: Description
    channel: int
    in_flight: dict[int, int] = field(default_factory=dict)  # by sequence number: the index of the copy
    messages: list[Any] = field(default_factory=list)  # by the index of the copy


def _has_broadcast(records: list[Record]) -> bool:
    return any(record[0] == SEND and record[5] == NONE for record in records)


class IntervalWatch(RuleWatch[None]):
    """Describes the latest `most` publications from now on, or only the publication with the number `only`.

    The run must be interpreted, and must trace its publications. Pass its records to `read`. Nothing is watched unless
    the protocol has a message that declares its `interval`.
    """

    def __init__(self, run: Run, most: int = 1, only: int | None = None) -> None:
        super().__init__(run)
        self._most, self.only, spec = most, only, run.protocol
        self._followed: dict[int, _Followed] = {}
        self._fields = {m.type: m.interval for m in spec.messages if m.has_interval}
        publish = next((m.type for m in spec.requests if m.name == "publish"), None)
        if self._fields and publish is not None:
            self._note_after(self.sim.kinds[publish], self._published)
            for kind in map(self.sim.kinds.__getitem__, self._fields):
                self._note_after(kind, self._received)
                if spec.returned[kind] != NONE:
                    self._note_after(spec.returned[kind], self._returned)

    @property
    def described(self) -> dict[int, Intervals]:
        """The descriptions, by the number of the publication."""
        return {number: one.description.intervals for number, one in self._followed.items()}

    def read(self, records: Iterable[Record]) -> None:
        """Note the losses among the next records of the trace."""
        waiting = [one for one in self._followed.values() if one.in_flight]
        for record in records if waiting else ():
            for one in waiting if record[0] == DROP else ():
                if (index := one.in_flight.pop(record[2], None)) is not None:
                    one.description.lose(index, record[1])

    def _note_after(self, kind: int, note: Callable[[int, Any, list[Record]], None]) -> None:
        """Make the rule for a kind of message call `note` with the node, the message and the records that it has made."""

        def observe(_kind: int, v: int, _sender: int, m: Any, call: Callable[[], range]) -> None:
            first = len(self.sim.trace)
            call()
            note(v, m, self.sim.trace[first:])

        self.wrap(kind, observe, always=True)

    def _published(self, v: int, m: Any, records: list[Record]) -> None:
        simulation = self.simulation
        p = simulation.deliveries.get(m.publication)
        if p is None or p.number in self._followed or self.only not in (None, p.number):
            return
        if not (owners := owners_of_ring(simulation, v)):
            return

        def is_waiting(w: int) -> bool:
            return w in p.expected and self.sim.alive[w] and w in simulation.topics.matching(p.channel)

        intervals: Intervals = {
            "number": p.number,
            "t": p.t,
            "node": v,
            "owners": owners,
            "copies": [],
            "ends": [],
            "gaps": [],
            "left_out": 0,
        }
        one = self._followed[p.number] = _Followed(Description(intervals, is_waiting), p.channel)
        self._followed = dict(list(self._followed.items())[-self._most :])
        self._divide(one, v, NONE, records)

    def _received(self, v: int, m: Any, records: list[Record]) -> None:
        # A corrupted copy no longer carries its publication, so that publication has lost the copy.
        for number, sent in self._followed.items():
            if number != m.publication and self.sim.cause in sent.in_flight:
                sent.description.lose(sent.in_flight.pop(self.sim.cause), self.sim.now)
        if (one := self._followed.get(m.publication)) is None:
            return
        if (index := one.in_flight.pop(self.sim.cause, None)) is not None:
            is_delivered = any(record[0] == DELIVER and record[5] == m.publication for record in records)
            one.description.arrive(index, self.sim.now, is_delivered=is_delivered)
        if index is not None and m == one.messages[index]:
            self._divide(one, v, index, records)
        else:  # a fault has forged, repeated or changed the copy, or it was left out itself
            one.description.intervals["left_out"] += len(self._sends(one, records))

    def _returned(self, v: int, m: Any, records: list[Record]) -> None:
        """Describe the further attempts of a copy that was not acknowledged, or the flood that replaces it."""
        if (one := self._followed.get(m.publication)) is None:
            return
        description, copies = one.description, one.description.intervals["copies"]
        earlier = [k for k, sent in enumerate(one.messages) if sent == m and copies[k]["sender"] == v]
        for record in self._sends(one, records):
            if earlier:
                # If only the acknowledgement was lost, the next attempt is a second copy for the same interval.
                replaces = NONE if earlier[-1] in description.arrived else earlier[-1]
                self._add(one, record, copies[earlier[-1]]["parent"], replaces)
            else:
                description.intervals["left_out"] += 1
        if earlier and earlier[-1] not in description.arrived and _has_broadcast(records):
            description.add_flood(earlier[-1], self.sim.now)

    def _sends(self, one: _Followed, records: list[Record]) -> list[Record]:
        """Return the records of the unicasts that are copies of this publication."""
        return [
            record
            for record in records
            if record[0] == SEND
            and record[5] != NONE
            and type(record[7]) in self._fields
            and record[7].publication == one.description.intervals["number"]
        ]

    def _divide(self, one: _Followed, v: int, parent: int, records: list[Record]) -> None:
        """Describe how node v has divided the rest of the interval of `parent`."""
        added = [self._add(one, record, parent, NONE) for record in self._sends(one, records)]
        if NONE not in added:  # otherwise the interval of a copy that is left out would count as a gap
            one.description.add_gaps(v, parent, self.sim.now, is_flooded=_has_broadcast(records))

    def _add(self, one: _Followed, send: Record, parent: int, replaces: int) -> int:
        """Describe the copy in a send record, and return its index, or NONE if it is left out."""
        _, t, seq, _, v, to, _, m = send
        start, goal, end = (int(getattr(m, name)) for name in self._fields[type(m)])
        copy: RingCopy = {
            "t": t,
            "sender": v,
            "receiver": to,
            "start": start,
            "goal": goal,
            "end": end,
            "parent": parent,
            "replaces": replaces,
            "length": 0,
            "next": NONE,
            "jumps": [],
            "more_jumps": 0,
            "is_farthest": False,
            "fault": "",
            "passed": [],
        }
        if (index := one.description.add(copy)) != NONE:
            copies, failed = one.description.intervals["copies"], set[int]()
            while replaces != NONE:
                failed.add(copies[replaces]["receiver"])
                replaces = copies[replaces]["replaces"]
            add_beliefs(self.simulation, copy, one.channel, failed)
            one.in_flight[seq] = index
            one.messages.append(m)
        return index

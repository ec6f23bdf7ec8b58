"""Builds the description of one publication's copies, and judges each copy by the copy that has caused it.

A copy that reaches its goal leaves the *rest* of its interval, from the goal to the end point, to its receiver. If every
node's copies stay within that rest and apart from each other, nobody gets two copies (PSVR, Lemma 1). This rule is local.
Comparing all copies in flight would not do, because a wrong copy often enters an interval that was served earlier.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import Literal, NamedTuple

from engine.core.declare import NONE
from engine.run.intervals.types import CopyEnd, Intervals, RingCopy

MOST_COPIES = 1_000


class Arc(NamedTuple):
    """An interval of a ring with `length` positions. It begins at `start`, and is `size` steps long."""

    start: int
    size: int
    length: int

    @classmethod
    def between(cls, start: int, end: int, length: int) -> Arc:
        """Return the interval from `start` to `end`, which is the whole ring if they are equal."""
        return cls(start, (end - start) % length or length, length)

    def steps_to(self, position: int) -> int:
        """Return the number of steps from the start to a position."""
        return (position - self.start) % self.length

    def holds(self, position: int) -> bool:
        """Whether the position lies between the two ends."""
        return 0 < self.steps_to(position) < self.size

    def contains(self, other: Arc) -> bool:
        """Whether the other interval lies within this interval."""
        return self.size == self.length or self.steps_to(other.start) + other.size <= self.size

    def overlaps(self, other: Arc) -> bool:
        """Whether the intervals share a step of the ring."""
        return self.steps_to(other.start) < self.size or other.steps_to(self.start) < other.size

    def positions(self) -> Iterator[int]:
        """Yield the positions between the two ends."""
        return ((self.start + k) % self.length for k in range(1, self.size))

    def without(self, others: Sequence[Arc]) -> Iterator[Arc]:
        """Yield the parts that none of the other intervals covers, if they hold a position."""
        # An interval that wraps around this interval's start also covers its beginning, so each is listed twice.
        covered = sorted(
            (self.steps_to(other.start) - turn, other.size) for other in others for turn in (0, self.length)
        )
        reached = 0
        for begin, size in [*covered, (self.size, 0)]:
            if (free := min(begin, self.size) - reached) > 1:
                yield Arc((self.start + reached) % self.length, free, self.length)
            reached = max(reached, begin + size)


class Description:
    """The `intervals` of one publication. `is_waiting` says whether a node subscribes to it, and should get it."""

    def __init__(self, intervals: Intervals, is_waiting: Callable[[int], bool]) -> None:
        self.intervals, self._is_waiting = intervals, is_waiting
        self._copies, self._length = intervals["copies"], len(intervals["owners"])
        self._reached = {intervals["node"]}
        self._first_delivery: dict[int, int] = {}  # by node: the index of the copy
        self._children: dict[int, list[int]] = {}  # by parent: the copies that no later copy has replaced
        self.arrived: set[int] = set()

    def _arc(self, index: int, first: Literal["start", "goal"] = "start") -> Arc:
        """Return a copy's interval, or with `goal` the rest of that interval."""
        return Arc.between(self._copies[index][first], self._copies[index]["end"], self._length)

    def _missed_in(self, arc: Arc, but: int = NONE) -> list[int]:
        """Return the positions in an interval of the subscribers that no copy has reached, except node `but`."""
        owners = ((p, self.intervals["owners"][p]) for p in arc.positions())
        return [p for p, w in owners if w != but and w not in self._reached and self._is_waiting(w)]

    def add(self, copy: RingCopy) -> int:
        """Judge and append a copy, and return its index. Return NONE if it is left out."""
        is_on_ring = all(0 <= p < self._length for p in (copy["start"], copy["goal"], copy["end"]))
        if not is_on_ring or len(self._copies) >= MOST_COPIES:
            self.intervals["left_out"] += 1
            return NONE
        index, parent = len(self._copies), copy["parent"]
        self._copies.append(copy)
        own = self._arc(index)
        siblings = [k for k in self._children.get(parent, ()) if k != copy["replaces"]]
        self._children[parent] = [*siblings, index]
        if parent != NONE and not self._arc(parent, "goal").contains(own):
            copy["fault"] = "left"
        elif not own.holds(copy["goal"]):
            copy["fault"] = "goal-outside"
        elif any(own.overlaps(self._arc(k)) for k in siblings):
            copy["fault"] = "overlap"
        jump = own._replace(size=min(own.size, own.steps_to(copy["goal"])))
        copy["passed"] = self._missed_in(jump, but=copy["receiver"])
        return index

    def arrive(self, index: int, t: float, *, is_delivered: bool) -> None:
        """Note that a copy has reached its receiver."""
        node = self._copies[index]["receiver"]
        self.arrived.add(index)
        self._reached.add(node)
        end: CopyEnd = {"index": index, "t": t, "fate": "received", "cause": NONE}
        if is_delivered:
            first = self._first_delivery.setdefault(node, index)
            end["fate"] = "delivered" if first == index else "duplicate"
            end["cause"] = NONE if first == index else self._cause(index, first)
        self.intervals["ends"].append(end)

    def lose(self, index: int, t: float) -> None:
        """Note that a copy is lost."""
        self.intervals["ends"].append({"index": index, "t": t, "fate": "lost", "cause": NONE})

    def _route(self, index: int) -> list[int]:
        """Return the copies from the publisher up to this copy."""
        route = []
        while index != NONE:
            route.append(index)
            index = self._copies[index]["parent"]
        return route[::-1]

    def _cause(self, second: int, first: int) -> int:
        """Return the earliest faulty copy on the routes of two copies, if possible from after the routes have parted."""
        later, earlier = self._route(second), self._route(first)
        shared = set(later) & set(earlier)
        suspects = sorted([*later, *earlier], key=shared.__contains__)
        return next((k for k in suspects if self._copies[k]["fault"]), NONE)

    def add_gaps(self, node: int, parent: int, t: float, *, is_flooded: bool) -> None:
        """Append what the node's copies leave uncovered of the rest of `parent`, or of the ring at the publisher."""
        children = [self._arc(k) for k in self._children.get(parent, ())]
        if parent != NONE:
            rest = self._arc(parent, "goal")
        else:
            owners = self.intervals["owners"]
            first = children[0].start if children else owners.index(node) if node in owners else 0
            rest = Arc(first, self._length, self._length)
        for gap in rest.without(children):
            if any(self.intervals["owners"][p] == NONE for p in gap.positions()):
                continue  # a subscriber may be among the nodes that claim this position
            self.intervals["gaps"].append(
                {
                    "t": t,
                    "node": node,
                    "parent": parent,
                    "start": gap.start,
                    "end": (gap.start + gap.size) % self._length,
                    "replaces": NONE,
                    "missed": self._missed_in(gap),
                    "is_flooded": is_flooded,
                }
            )

    def add_flood(self, lost: int, t: float) -> None:
        """Note that the sender of a lost copy has flooded the publication instead."""
        copy = self._copies[lost]
        self.intervals["gaps"].append(
            {
                "t": t,
                "node": copy["sender"],
                "parent": copy["parent"],
                "start": copy["start"],
                "end": copy["end"],
                "replaces": lost,
                "missed": self._missed_in(self._arc(lost)),
                "is_flooded": True,
            }
        )

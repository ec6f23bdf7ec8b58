"""Orders future events by (time, sequence number), in a small heap for near events and in time buckets for the others.

Theory of operation. A timer that restarts is due about a period later, behind the timers of all other nodes. In a single
heap it would sink through all of them. Here it is appended to a list, the bucket of its time. A bucket moves into the heap
when its time has come, so the heap holds about NEAR events, however large the network is.

A bucket's number is the time multiplied by `inverse`, rounded down. `near` holds the events of buckets up to number `at`,
`far` the others. `near` is empty only if the queue is empty.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from heapq import heapify, heappop, heappush
from itertools import chain
from typing import Any, TypeAlias

Event: TypeAlias = tuple[float, int, int, int, int, Any]
"""time, sequence, node, slot (or LOCAL, TIMER, FRAME_DUE), kind, message"""

NEAR = 64
LATEST = 1 << 62  # the last bucket


class EventQueue:
    """A priority queue of future events. `rate`, the expected number of events per second, sets the bucket width."""

    __slots__ = ("at", "far", "inverse", "near")

    def __init__(self, rate: float) -> None:
        self.near: list[Event] = []
        self.far: defaultdict[int, list[Event]] = defaultdict(list)
        self.inverse = max(rate / NEAR, 1e-3)
        self.at = 0

    def __len__(self) -> int:
        return len(self.near) + sum(map(len, self.far.values()))

    def __iter__(self) -> Iterator[Event]:
        """All events, unordered."""
        return chain(self.near, *self.far.values())

    def push(self, event: Event) -> None:
        """Add an event: to the heap `near` if its time bucket is already due, and otherwise to that bucket in `far`."""
        # `event[0]` is the event's time, and `inverse` is the number of buckets per second.
        position = event[0] * self.inverse
        bucket = int(position) if position < LATEST else LATEST
        if bucket <= self.at:
            heappush(self.near, event)
        elif self.near:
            self.far[bucket].append(event)
        else:
            # The queue is empty, so this event's bucket becomes the current bucket.
            self.at = bucket
            self.near.append(event)

    def pop(self) -> Event:
        """Remove and return the first event. Raises IndexError if there is none."""
        event = heappop(self.near)
        if not self.near:
            self.refill()
        return event

    def refill(self) -> None:
        """Move the earliest time bucket of `far` into the heap `near`. Call this only when the heap is empty."""
        if self.far:
            # `at` is the number of the current bucket. Trying the following bucket first avoids a search for the minimum.
            self.at += 1
            if self.at not in self.far:
                self.at = min(self.far)
            self.near += self.far.pop(self.at)
            heapify(self.near)

    def replace(self, events: Iterable[Event]) -> None:
        """Replace all events."""
        self.near.clear()
        self.far.clear()
        self.at = 0
        for event in sorted(events, key=lambda event: event[:2]):
            self.push(event)

"""Tests that the event queue returns events in the same order as a single heap."""

from heapq import heappop, heappush
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from engine.interpreted.event_queue import NEAR, Event, EventQueue

times = st.floats(0.0, 1e6) | st.floats(0.0, 2.0) | st.sampled_from([0.0, 1.0, 1e300, float("inf")])


def event(t: float, seq: int) -> Event:
    return (t, seq, 0, 0, 0, None)


@pytest.mark.slow
@given(
    st.sampled_from([0.0, 1.0, 1e3, 1e7]),
    st.lists(times | st.none()),
)
def test_the_event_queue_pops_events_in_the_same_order_as_a_heap(rate: float, steps: list[Any]) -> None:
    event_queue, heap = EventQueue(rate), list[Event]()
    for seq, t in enumerate(steps):
        if t is not None:
            event_queue.push(event(t, seq))
            heappush(heap, event(t, seq))
        elif heap:
            assert event_queue.pop() == heappop(heap)
        assert bool(event_queue.near) == bool(heap)
        assert event_queue.near[:1] == heap[:1]
        assert sorted(event_queue) == sorted(heap)
        assert len(event_queue) == len(heap)


@pytest.mark.slow
@given(st.lists(times, max_size=20), st.lists(times, max_size=20))
def test_replacing_the_contents_of_the_event_queue_discards_all_earlier_events(
    before: list[float], after: list[float]
) -> None:
    event_queue = EventQueue(10.0)
    for events in (before, after):
        event_queue.replace(event(t, seq) for seq, t in enumerate(events))
    assert [event_queue.pop() for _ in after] == sorted(event(t, seq) for seq, t in enumerate(after))
    assert not event_queue


def test_the_event_queue_keeps_its_heap_of_imminent_events_small_when_many_events_are_pending() -> None:
    event_queue = EventQueue(10_000.0)
    for k in range(10_000):
        event_queue.push(event(k / 10_000, k))
    assert len(event_queue.near) <= 2 * NEAR
    assert len(event_queue) == 10_000

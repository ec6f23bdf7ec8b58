"""Tests that batched random streams give each node the same numbers as a separate stream."""

import pytest

from engine.core.rng import (
    FIRST_BATCH,
    LARGEST_BATCH,
    NODES_PER_BATCH,
    P_TIMER,
    PURPOSES,
    Stream,
    Streams,
    mix,
)


def test_batched_streams_give_each_node_the_numbers_of_its_own_random_stream() -> None:
    streams = Streams(7, PURPOSES[P_TIMER], 2)
    streams.grow()
    own = [Stream(7, PURPOSES[P_TIMER], v) for v in range(3)]
    for k in range(3 * FIRST_BATCH):
        for v in (0, 2) if k % 3 else (0, 1, 2):
            assert streams.next(v) == own[v].uniform()
    assert (
        streams.drawn == [stream.drawn for stream in own] == [3 * FIRST_BATCH, FIRST_BATCH, 3 * FIRST_BATCH]
    )


def test_a_node_that_draws_many_random_numbers_does_not_affect_other_nodes() -> None:
    n = 2 * NODES_PER_BATCH + 3
    streams, order = Streams(2, "timer", n), Stream(9, "order")
    own = [Stream(2, "timer", v) for v in range(n)]
    for _ in range(20_000):
        v = min(order.below(n), order.below(n), order.below(n))
        assert streams.next(v) == own[v].uniform()
    assert streams.drawn == [stream.drawn for stream in own]


@pytest.mark.parametrize(
    "drawn",
    [
        0,
        FIRST_BATCH - 1,
        FIRST_BATCH,
        FIRST_BATCH + 1,
        LARGEST_BATCH - 1,
        LARGEST_BATCH,
        2 * LARGEST_BATCH + 3,
    ],
)
def test_restored_random_streams_continue_at_the_saved_count(drawn: int) -> None:
    streams = Streams(1, "loss", 1)
    for _ in range(FIRST_BATCH + 9):  # of another block than the one that is restored
        streams.next(0)
    streams.restore([drawn])
    own = Stream(1, "loss", 0, drawn)
    assert [streams.next(0) for _ in range(2 * LARGEST_BATCH)] == [
        own.uniform() for _ in range(2 * LARGEST_BATCH)
    ]


def test_a_uniform_number_is_made_from_the_top_53_bits_of_a_random_word() -> None:
    one, other = Stream(3, "protocol", 5), Stream(3, "protocol", 5)
    assert one.uniform() == (other.word() >> 11) / 2**53
    assert mix(0) == 0

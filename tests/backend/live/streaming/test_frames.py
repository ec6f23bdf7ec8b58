"""Tests that a decoder written from docs/wire.md reads back what the binary frames encode."""

import random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from backend.live.wire import binary_frames
from tests.backend.decode import Mirror, decode

I32 = st.integers(-(2**31), 2**31 - 1)


def whole(kind: int, sections: list[bytes], n: int, m: int, number: int = 7) -> bytes:
    """Return a frame with these sections and fixed header values."""
    return binary_frames.frame(kind, number, 1.5, n, m, 3, sections, 2)


def test_the_frame_header_has_the_documented_layout() -> None:
    data = binary_frames.frame(binary_frames.FULL, 9, 2.25, 5, 4, 3, [], 17)
    assert data.hex() == "5243010109000000000000000000024005000000040000000300000000001100"


@pytest.mark.slow
@given(st.lists(I32, min_size=1, max_size=60), st.data())
def test_a_column_delta_turns_the_old_column_into_the_new_column(old: list[int], data: st.DataObject) -> None:
    new = [data.draw(I32) if data.draw(st.booleans()) else value for value in old]
    n = len(old)
    mirror = Mirror()
    mirror.apply(decode(whole(1, [binary_frames.column_full(0, old), binary_frames.links_full(b"")], n, 0)))
    changes = binary_frames.column_changes(0, old, new)
    assert (changes is None) == (old == new)
    mirror.apply(decode(whole(2, [changes] if changes else [], n, 0, 8)))
    assert mirror.columns[0] == new


@given(st.binary(min_size=1, max_size=60), st.randoms(use_true_random=False))
def test_a_link_delta_turns_the_old_link_states_into_the_new_states(
    old: bytes, chance: random.Random
) -> None:
    new = bytes(chance.randrange(16) if chance.random() < 0.3 else byte for byte in old)
    mirror = Mirror()
    mirror.apply(decode(whole(1, [binary_frames.links_full(old)], 0, len(old))))
    changes = binary_frames.links_changes(old, new)
    mirror.apply(decode(whole(2, [changes] if changes else [], 0, len(old), 8)))
    assert bytes(mirror.links) == new


@given(
    st.lists(st.lists(st.integers(0, 99), max_size=4), min_size=1, max_size=20),
    st.randoms(use_true_random=False),
)
def test_a_ring_position_delta_turns_the_old_positions_into_the_new_positions(
    old: list[list[int]], chance: random.Random
) -> None:
    new = [
        [chance.randrange(99) for _ in range(chance.randrange(4))] if chance.random() < 0.3 else row
        for row in old
    ]
    mirror = Mirror()
    mirror.apply(
        decode(whole(1, [binary_frames.links_full(b""), binary_frames.positions_full(old)], len(old), 0))
    )
    changes = binary_frames.positions_changes(old, new)
    mirror.apply(decode(whole(2, [changes] if changes else [], len(old), 0, 8)))
    assert mirror.positions == new


def test_all_four_kinds_of_event_record_survive_encoding_and_decoding_of_a_binary_frame() -> None:
    sends = [(1.25, 0.5, 1, 2, 3, -1, 4, 0), (1.5, 0.25, 2, 1, -1, 9, -1, 255)]
    drops = [(2.5, 1, 2, 3, 0)]
    deliveries = [(3.5, 4, 1), (3.75, 5, -1), (4.0, 6, 2)]
    samples = [(0.5, (1, 2, 3)), (1.0, (4, 5, 6))]
    sections = binary_frames.events(3, sends, drops, samples, deliveries)
    found = decode(whole(2, sections, 9, 9))
    assert found.sends == sends
    assert found.drops == drops
    assert found.samples == samples
    assert found.deliveries == deliveries
    assert (found.number, found.epoch, found.left_out) == (7, 3, 2)


def test_a_variable_that_changes_at_all_nodes_is_sent_in_full_instead_of_as_a_delta() -> None:
    old, new = [0] * 100, [1] * 100
    changes = binary_frames.column_changes(4, old, new)
    assert changes == binary_frames.column_full(4, new)


def test_column_values_beyond_32_signed_bits_wrap_around() -> None:
    """Bit 31 of `wants` is a channel like the others."""
    found = decode(
        whole(1, [binary_frames.column_full(0, [1 << 31, -5]), binary_frames.links_full(b"")], 2, 0)
    )
    assert [value & 0xFFFFFFFF for value in found.columns[0][1]] == [1 << 31, 0xFFFFFFFB]

"""Tests how a checkpoint of the compiled engine stores its arrays."""

import numpy as np
import pytest

from engine.compiled.checkpoint import _from_blocks, _nonzero_blocks


@pytest.mark.parametrize("shape", [(0,), (0, 5), (3,), (8192,), (8193,), (700, 13)])
@pytest.mark.parametrize("dtype", [np.int8, np.int64, np.float64, np.bool_])
def test_an_array_is_restored_byte_for_byte(shape, dtype):
    # The floats include -0.0, which equals zero but has other bytes.
    array = (-np.random.default_rng(1).integers(0, 3, shape).astype(float)).astype(dtype)
    restored = _from_blocks(_nonzero_blocks(array), array.shape, array.dtype)
    assert (restored.shape, restored.dtype, restored.tobytes()) == (shape, array.dtype, array.tobytes())


def test_the_unused_rows_of_a_table_for_all_pairs_of_nodes_are_not_stored():
    table = np.zeros((3_000, 3_000), np.int16)
    table[1_500], table[-1, -1] = 7, 1
    blocks = _nonzero_blocks(table)
    assert sum(map(len, blocks.values())) < table.nbytes / 50
    assert np.array_equal(_from_blocks(blocks, table.shape, table.dtype), table)

"""Tests that workers convert rows as Arrow itself would, without its import of pandas."""

import subprocess
import sys

import numpy as np
import pyarrow as pa
import pytest

from spark_batch.executor.chunks import TYPES, _column

VALUES = {
    "int64": [0, None, -(2**63), 2**63 - 1, np.int32(7)],
    "double": [0.1, None, -0.0, float("inf"), 5e-324, 3, np.float32(0.5)],
    "bool": [True, None, False, np.True_],
    "string": ["", None, "Zürich 𝄞", "a\0b"],
}


@pytest.mark.parametrize("kind", TYPES)
@pytest.mark.parametrize("repeats", [0, 1, 9])
def test_a_column_equals_arrows_own_conversion(kind, repeats):
    column = _column(values := VALUES[kind] * repeats, TYPES[kind])
    column.validate(full=True)
    assert column.equals(pa.array(values, TYPES[kind]))


@pytest.mark.slow
def test_a_worker_simulates_a_chunk_without_importing_pandas():
    script = """
import sys
from spark_batch.executor.tasks import rows_task
assert rows_task('{"version": 1, "base": {"version": 1, "topology": {"kind": "line", "n": 2}, '
    '"protocol": {"name": "flooding"}, "duration_s": 1}}', None)([(0, 0, 1)])(0).startswith(b"PAR1")
sys.exit("pandas" in sys.modules)
"""
    subprocess.run([sys.executable, "-c", script], check=True)

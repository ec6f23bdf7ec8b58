"""Tests that a run from Python collects garbage rarely, and leaves the caller's thresholds as they were."""

import gc

import pytest

from ringcast._played import Played


@pytest.mark.parametrize(("chosen", "during"), [(700, 100_000), (0, 0), (500_000, 500_000)])
def test_the_threshold_is_raised_only_during_a_run_even_if_it_fails(chosen, during):
    def read():
        raise LookupError(gc.get_threshold()[0])

    before = gc.get_threshold()
    gc.set_threshold(chosen)
    try:
        with pytest.raises(LookupError, match=f"^{during}$"):
            Played(read, "auto")
        assert gc.get_threshold() == (chosen, *before[1:])
    finally:
        gc.set_threshold(*before)

"""Tests that Ringcast replaces only PySpark's handler of Ctrl-C. test_own_session.py interrupts a real sweep."""

import signal
from concurrent.futures import ThreadPoolExecutor

import pytest

from spark_batch.spark.interrupts import other_jobs_spared


def handler_in_block():
    with other_jobs_spared():
        return signal.getsignal(signal.SIGINT)


@pytest.mark.parametrize(("module", "is_replaced"), [("pyspark.core.context", True), ("__main__", False)])
def test_only_pysparks_handler_is_replaced_and_only_in_the_main_thread(module, is_replaced):
    def handler(number, frame):
        raise KeyboardInterrupt

    handler.__module__ = module
    before = signal.signal(signal.SIGINT, handler)
    try:
        assert handler_in_block() is (signal.default_int_handler if is_replaced else handler)
        with ThreadPoolExecutor(1) as pool:
            assert pool.submit(handler_in_block).result() is handler
    finally:
        after = signal.signal(signal.SIGINT, before)
    assert after is handler

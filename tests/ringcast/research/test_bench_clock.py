"""Tests the clock with which the benchmarks of live sessions skip idle time."""

import asyncio
import time

from ringcast.research.bench.steps import without_waiting

DAY_S = 86_400


def test_time_is_skipped_only_while_no_worker_thread_is_busy():
    async def work(clock):
        timer = asyncio.create_task(asyncio.sleep(DAY_S))
        await asyncio.to_thread(time.sleep, 0.05)
        assert not timer.done()
        await timer
        return clock()

    assert without_waiting(work) >= DAY_S

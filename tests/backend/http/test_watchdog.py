"""Tests how long the watchdog waits for a silent session process, on a simulated clock."""

import asyncio
import threading
from types import SimpleNamespace

import psutil
import pytest

from backend.http.session_processes import process as module
from backend.http.session_processes.process import Ended, SessionProcess
from backend.settings import Settings


@pytest.mark.parametrize(
    ("is_copy", "cpu_share", "ended_after_s"),
    [
        (False, 0.0, 21),
        (False, 1.0, 21),
        (True, 1.0, 21),
        (True, 0.5, 42),
        (True, 0.01, 210),
        (True, 0.0, 210),
    ],
)
def test_a_copy_that_waits_for_the_processor_gets_more_time(is_copy, cpu_share, ended_after_s, monkeypatch):
    now, thread = [0.0], threading.current_thread()

    async def sleep(seconds):
        if threading.current_thread() is thread:
            now[0] += seconds
        else:  # the watchdog of a server that other tests share
            await asyncio.sleep(seconds)

    def end(fault):
        raise Ended(fault)

    measured = SimpleNamespace(
        cpu_times=lambda: SimpleNamespace(user=now[0] * cpu_share, system=0.0),
        memory_info=lambda: SimpleNamespace(rss=0),
    )
    monkeypatch.setattr(module, "asyncio", SimpleNamespace(sleep=sleep))
    faked = SimpleNamespace(Process=lambda pid: psutil.Process(pid) if pid else measured, Error=psutil.Error)
    monkeypatch.setattr(module, "psutil", faked)
    monkeypatch.setattr(module, "lower_priority", lambda _: None)
    process = SessionProcess(Settings(step_s=20), lambda: now[0])
    process.pid, process._silent_s, process._started, process.end = None, 0.0, True, end
    process._pipe = SimpleNamespace(send=lambda _: None)
    if is_copy:
        process.lower_priority()
    with pytest.raises(Ended, match="more than 20 s"):
        asyncio.run(process._watch())
    assert now[0] == pytest.approx(ended_after_s, abs=1)

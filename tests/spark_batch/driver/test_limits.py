"""Tests that a cancel ends a sweep's workers, and that a run which needs too much memory fails alone."""

import os
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from unittest.mock import patch

import psutil
import pytest

from engine.compiled.permission import PERMISSION, NotCompiled
from engine.sweeps import Plan, load_sweep
from spark_batch.driver.job import Job
from spark_batch.executor import shipping
from spark_batch.executor.limited import LimitedPlayer
from spark_batch.executor.memory import LimitedProcess
from spark_batch.executor.play import Player
from spark_batch.spark.errors import Cancelled
from tests.backend.support import wait_for
from tests.environment import succeed
from tests.spark_batch.support import folder, rows
from tools.console import ROOT


def ring(nodes, duration_s, **more):
    base = {
        "version": 1,
        "topology": {"kind": "ring", "n": nodes},
        "protocol": {"name": "source-trees"},
        "duration_s": duration_s,
    }
    return load_sweep({"version": 1, "base": base, "method": "interpreted", "metrics": ["received"], **more})


def simulating_workers():
    """Return Spark's Python workers that are watching their lifeline, which they do in a thread of that name."""
    found = []
    for process in psutil.Process().children(recursive=True):
        try:
            for thread in process.threads():
                with open(f"/proc/{process.pid}/task/{thread.id}/comm") as name:
                    found += [process] * (name.read().strip() == "lifeline")
        except psutil.Error, OSError:
            continue
    return found


@pytest.mark.slow
@pytest.mark.parametrize("is_planned", [False, True], ids=["trial runs", "chunks"])
def test_a_cancel_ends_the_process_that_simulates_a_long_run(session, tmp_path, is_planned):
    out, errors = folder(tmp_path, ring(50, 864_000, timeout_s=3_600)), []
    if is_planned:
        out.write_plan(Plan.of(1, 1, 1, 1))
    job = Job(session, out, "endless")

    def play():
        try:
            job.play()
        except Exception as error:
            errors.append(type(error))

    (thread := threading.Thread(target=play)).start()
    try:
        wait_for(simulating_workers, "a worker to simulate", 120)
        (worker,) = simulating_workers()
    finally:
        job.cancel()
        thread.join()
    worker.wait(120)
    assert (errors, out.begun, list(out.chunks())) == ([Cancelled], is_planned, [])


@pytest.mark.slow
def test_the_process_that_compiles_for_other_machines_is_limited_and_ends_at_a_cancel(monkeypatch, tmp_path):
    monkeypatch.setattr(shipping, "COMPILE", "import threading; threading.Event().wait(60)")
    monkeypatch.setattr("spark_batch.driver.job.check_workers", lambda *_, **__: None)
    cluster = SimpleNamespace(local=False, is_waiting=False, cancel=lambda tag: None)
    job = Job(cluster, folder(tmp_path, ring(5, 2)), "packing", memory_mb=300)

    def compilers():
        return [
            x
            for x in psutil.Process().children()
            if x.status() != "zombie" and shipping.COMPILE in x.cmdline()
        ]

    with ThreadPoolExecutor() as pool:
        playing = pool.submit(job.play)
        wait_for(compilers, "the compiler to start", 120)
        (compiler,) = compilers()
        limit = compiler.cmdline()[-1]
        job.cancel()
    assert (type(playing.exception()), limit, compiler.is_running()) == (Cancelled, "300", False)


WATCHER = """
import os, sys, threading
from spark_batch.executor.lifeline import holding
with holding(sys.argv[1] + " on another machine"):
    print("unwatched", flush=True)
with holding(sys.argv[1]):
    os.remove(sys.argv[1])
    threading.Event().wait()
"""


def test_a_worker_ends_without_waiting_for_spark_when_its_lifeline_vanishes(tmp_path):
    (lifeline := tmp_path / "lifeline").touch()
    ended = subprocess.run(
        [sys.executable, "-c", WATCHER, lifeline], capture_output=True, check=False, timeout=120
    )
    assert (ended.returncode, ended.stdout, ended.stderr) == (1, b"unwatched\n", b"")


@pytest.mark.slow
def test_a_run_that_needs_too_much_memory_fails_alone(session, tmp_path):
    """The last run is a trial run too. Without a limit, a ring of 4,000 nodes takes 600 MB."""
    of = ring(10, 2, axes=[{"path": "topology.n", "values": [10, 4000, 20, 3900]}])
    Job(session, out := folder(tmp_path, of), "limited", memory_mb=40).play()
    small, large, other, last = rows(out)
    assert [small, other] == [Player(of).row(0), Player(of).row(2)]
    assert small["error"] is other["error"] is None
    assert large["error"] == last["error"]
    assert large["error"].startswith("the run needs too much memory: this server allows 40 MB")


def allocate(mb):
    return len(b"x" * (mb * 10**6))


def compile_and_allocate(mb):
    if PERMISSION.get() == "refused":
        raise NotCompiled
    return allocate(mb)


def allocate_and_wait(mb):
    kept = b"x" * (mb * 10**6)
    threading.Event().wait()
    return kept


def in_new_process(check):
    """Run a function of this module in a new interpreter.

    The limit is on growth. A fork of the test's own process could reuse the memory that earlier tests have freed.
    """
    code = f"from tests.spark_batch.driver.test_limits import {check.__name__} as check; check()"
    succeed(sys.executable, "-c", code, cwd=ROOT)


def check_room_for_the_compiler():
    child = LimitedProcess(20)
    assert (child.call(allocate, 5), child.call(compile_and_allocate, 100)) == (5 * 10**6, 100 * 10**6)
    with pytest.raises(MemoryError):
        child.call(allocate, 100)
    assert not child.is_alive


@pytest.mark.slow
def test_a_limited_process_has_more_room_only_while_it_compiles():
    in_new_process(check_room_for_the_compiler)


def check_measuring_on_macos():
    with (
        patch("spark_batch.executor.memory.sys", SimpleNamespace(platform="darwin")),
        pytest.raises(MemoryError),
    ):
        LimitedProcess(20).call(allocate_and_wait, 100)


@pytest.mark.slow
def test_on_a_system_without_memory_limits_the_parent_measures():
    in_new_process(check_measuring_on_macos)


@pytest.mark.slow
def test_a_run_is_simulated_again_if_its_process_dies():
    player = LimitedPlayer(of := ring(5, 2), 200)
    os.kill(player.call(process_id), signal.SIGKILL)
    assert player.row(0) == Player(of).row(0)


def process_id(player):
    return os.getpid()

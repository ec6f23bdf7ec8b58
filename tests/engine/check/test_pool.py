"""Tests that a check in several processes gives the same report as one process, and leaves no process behind."""

import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import psutil
import pytest

from engine import registry
from engine.check.jobs import Worker
from engine.check.report import check, finished
from engine.check.task import Task
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.protocols import psvr
from ringcast.headless import check_pool, check_worker
from ringcast.headless.check_pool import Pool
from tests.engine.plugins.support import DELIVER, SOURCE
from tests.engine.support import long_unless
from tests.served import RINGCAST


@pytest.fixture
def here(monkeypatch):
    """Yield the jobs that this process runs itself. Its first job lasts until a worker is ready or all have ended."""
    jobs, run, workers, start = [], Worker.run, [], check_pool._Team.start

    def start_and_wait(team, count):
        start(team, count)
        workers.extend(filter(is_worker, psutil.Process().children()))
        wait_for(team._ready.done)

    monkeypatch.setattr(check_pool, "START_AFTER_S", 0)
    monkeypatch.setattr(check_pool._Team, "start", start_and_wait)
    monkeypatch.setattr(Worker, "run", lambda worker, job: jobs.append(job) or run(worker, job))
    yield jobs
    assert workers
    assert not any(worker.is_running() for worker in workers)


def is_worker(process):
    try:
        return "loky.backend.popen_loky" in " ".join(process.cmdline())
    except psutil.NoSuchProcess:  # a short-lived child, which may be a zombie by now
        return False


def wait_for(condition):
    """Poll `condition` until it returns a true value, and return that value. Fails after 120 s."""
    end = time.monotonic() + 120
    while not (value := condition()):
        assert time.monotonic() < end
        time.sleep(0.02)
    return value


@pytest.mark.slow
def test_a_parallel_check_reports_the_same_first_failure_as_a_sequential_check(here):
    task = Task(cases=24, params={"rule": "as-printed"})
    parallel = finished(check("psvr", task, Pool(2)))
    assert (parallel.failure.kind, len(here)) == ("twice", 1)
    assert parallel == finished(check("psvr", task))


@pytest.mark.slow
@pytest.mark.parametrize("processes", [2, long_unless(False, 3)])
def test_workers_check_a_plugin_whose_file_was_deleted_after_loading(here, tmp_path, monkeypatch, processes):
    file = tmp_path / "mine.py"
    file.write_text(SOURCE.replace(DELIVER, f"print('delivers'); {DELIVER}"), "utf-8")
    (spec,) = registry.register(file)
    file.unlink()
    monkeypatch.setattr(check_pool, "AHEAD", 2)  # so that the jobs are handed out in several steps
    task = Task((Promise.QUIET,), cases=6)
    parallel = finished(check(spec.name, task, Pool(processes)))
    assert (parallel.outcome, len(here)) == ("passed", 1)
    assert parallel == finished(check(spec.name, task))


@pytest.mark.slow
@pytest.mark.parametrize(
    "failure", ["os.kill(os.getpid(), 9)", "exec('raise KeyboardInterrupt')"], ids=["dies", "raises"]
)
def test_a_parallel_check_reruns_the_job_of_a_worker_process_that_fails(here, tmp_path, capfd, failure):
    dies = f"os.getpid() == {os.getpid()} or {failure}; {DELIVER}"
    (tmp_path / "mine.py").write_text(SOURCE.replace(DELIVER, dies) + "import os\n", "utf-8")
    (spec,) = registry.register(tmp_path / "mine.py")
    task = Task((Promise.QUIET,), cases=4)
    parallel = finished(check(spec.name, task, Pool(2)))
    assert (parallel.outcome, len(here) > 1, capfd.readouterr().err) == ("passed", True, "")
    assert parallel == finished(check(spec.name, task))


@pytest.mark.slow
def test_checker_uses_no_worker_processes_if_protocol_code_was_monkeypatched(here, monkeypatch):
    monkeypatch.setattr(psvr, "on_pub", lambda *arguments: None)
    jobs = Worker("flooding", Task(cases=3)).plan()[:3]
    results = [result for result in Pool(2)(Worker("flooding", Task(cases=3)), jobs) if result]
    assert (here, len(results)) == (jobs, 3)


IN_A_SCRIPT = """
import threading, tqdm
tqdm.tqdm.set_lock(threading.RLock())  # its usual lock starts a process that is not the pool's
import ringcast
from ringcast.headless import check_pool

print("the script starts")
start, result, from_workers = check_pool._Team.start, check_pool._Team.result, []
check_pool.START_AFTER_S = 0
check_pool._Team.start = lambda team, count: start(team, count) or team._ready.result()
check_pool._Team.result = lambda team, k: from_workers.append(team._futures.get(k)) or result(team, k)
results = [ringcast.check(PROTOCOL, cases=6, promises="quiet", processes=n) for n in (2, 1)]
print(results[0].ok, results[0] == results[1], any(x and x.result() for x in from_workers))
"""


@pytest.mark.slow
def test_worker_processes_can_check_a_protocol_defined_in_a_script_without_a_main_guard(tmp_path):
    (tmp_path / "script.py").write_text(SOURCE + IN_A_SCRIPT, "utf-8")
    (folder := tmp_path / "working folder").mkdir()
    (folder / "signal.py").write_text("raise SystemExit('the file of the user was imported')")
    done = subprocess.run(
        [sys.executable, tmp_path / "script.py"], cwd=folder, capture_output=True, text=True, check=False
    )
    assert (done.stdout, done.stderr) == ("the script starts\nTrue True True\n", "")


HANG = """
import os, pathlib, sys

def hang():
    pathlib.Path(f"stuck-{os.getpid()}").touch()
    sum(range(10**15))
"""
TIME_IS_UP_WHEN_STUCK = """
import glob, sys, types
from ringcast.cli import checking_process, main

checking_process.time = types.SimpleNamespace(monotonic=lambda: 2000 * (len(glob.glob("stuck-*")) == 2))
sys.exit(main())
"""


def started(*words, program=(RINGCAST,), **options):
    """Start `ringcast check` with two workers. Once both exist, return the process and all its descendants."""
    # With `python -m`, an interrupt inside `exec`, as in a new dataclass, ends Python by the signal even if it is caught.
    command = [*program, "check", "--processes", "2", *map(str, words)]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **options)

    def family():
        """Return the descendants of the command if both workers exist, or else None."""
        children = psutil.Process(process.pid).children(recursive=True)
        return children if sum(map(is_worker, children)) == 2 else None

    return process, wait_for(family)


def have_ended(processes):
    """Wait until all these processes have ended, and return True."""

    def has_ended(process):
        try:
            return process.status() == psutil.STATUS_ZOMBIE
        except psutil.NoSuchProcess:
            return True

    return wait_for(lambda: all(map(has_ended, processes)))


def semaphores(*pids):
    """Return the semaphores that loky has made in these processes, as far as the system shows them as files."""
    return [file for pid in pids for file in Path("/dev/shm").glob(f"sem.loky-{pid}-*")]


def stuck_in_workers(folder):
    """Write a plug-in whose workers leave a file stuck-PID and then hang. Return the options that check it."""
    stuck = f"'ringcast.cli' in sys.modules or hang(); {DELIVER}"
    (folder / "mine.py").write_text(SOURCE.replace(DELIVER, stuck) + HANG, "utf-8")
    return ["--plugin", folder / "mine.py", "--cases", 10_000]


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="needs process groups")
@pytest.mark.parametrize(("name", "code", "said"), [("SIGINT", 130, "stopped\n"), ("SIGHUP", -1, "")])
def test_worker_processes_end_when_the_terminal_interrupts_the_command_or_closes(name, code, said):
    if signal.getsignal(getattr(signal, name)) is signal.SIG_IGN:
        pytest.skip("the tests ignore this signal")
    process, family = started("psvr", "--cases", 5000, start_new_session=True)
    os.killpg(process.pid, getattr(signal, name))
    assert (process.communicate()[1], process.returncode) == (said, code)
    assert have_ended(family)
    assert semaphores(process.pid) == []


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="needs SIGIO")
def test_a_killed_command_leaves_neither_stuck_workers_nor_semaphores(tmp_path):
    process, family = started(*stuck_in_workers(tmp_path), cwd=tmp_path)
    wait_for(lambda: len(list(tmp_path.glob("stuck-*"))) == 2)
    assert semaphores(process.pid)
    process.kill()
    assert process.communicate(timeout=check_worker.STUCK_S - 10) == ("", "")
    assert have_ended(family)
    assert semaphores(process.pid) == []


@pytest.mark.slow
def test_a_timeout_ends_workers_that_are_stuck(tmp_path):
    words = [*stuck_in_workers(tmp_path), "--timeout", 1000, "--report", "-"]
    process, family = started(*words, program=(sys.executable, "-c", TIME_IS_UP_WHEN_STUCK), cwd=tmp_path)
    report, said = process.communicate(timeout=check_worker.STUCK_S - 10)
    assert (process.returncode, json.loads(report)["outcome"]) == (1, "timeout")
    assert said == json.loads(report)["sentence"] + "\n"
    assert have_ended(family)
    assert semaphores(*(child.pid for child in family)) == []


@pytest.mark.parametrize("value", ["0", "two", "-1", "257"])
def test_an_invalid_process_count_in_the_environment_variable_is_refused(monkeypatch, value):
    monkeypatch.setenv(check_pool.VARIABLE, value)
    with pytest.raises(ScenarioError, match="RINGCAST_CHECK_PROCESSES"):
        Pool()
    assert Pool(3).processes == 3

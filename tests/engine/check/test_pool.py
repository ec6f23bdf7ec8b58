"""Tests that a check in several processes gives the same report as one process, and leaves no process behind."""

import json
import os
import signal
import subprocess
import sys
import time

import psutil
import pytest

from engine import registry
from engine.check.jobs import Worker
from engine.check.report import check, finished
from engine.check.task import Task
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.protocols import psvr
from ringcast.headless import check_pool
from ringcast.headless.check_pool import Pool
from tests.engine.plugins.support import DELIVER, SOURCE
from tests.served import RINGCAST


@pytest.fixture
def here(monkeypatch):
    """Yield the jobs that this process runs itself. Its first job lasts until a worker is ready or all have ended."""
    jobs, run, teams, start = [], Worker.run, [], check_pool._Team.start

    def start_and_wait(team, count, worker):
        teams.append(team)
        left = len(team._waiting)
        start(team, count, worker)
        wait_for(lambda: len(team._waiting) < left or not any(t.is_alive() for t in team._threads))

    monkeypatch.setattr(check_pool, "START_AFTER_S", 0)
    monkeypatch.setattr(check_pool._Team, "start", start_and_wait)
    monkeypatch.setattr(Worker, "run", lambda worker, job: jobs.append(job) or run(worker, job))
    yield jobs
    assert teams
    assert all(process.returncode is not None for team in teams for process in team._processes)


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
def test_workers_check_a_plugin_whose_file_was_deleted_after_loading(here, tmp_path):
    file = tmp_path / "mine.py"
    file.write_text(SOURCE.replace(DELIVER, f"print('delivers'); {DELIVER}"), "utf-8")
    (spec,) = registry.register(file)
    file.unlink()
    task = Task((Promise.QUIET,), cases=6)
    parallel = finished(check(spec.name, task, Pool(3)))
    assert (parallel.outcome, len(here)) == ("passed", 1)
    assert parallel == finished(check(spec.name, task))


@pytest.mark.slow
def test_a_parallel_check_reruns_the_job_of_a_worker_process_that_dies(here, tmp_path):
    dies = f"os.getpid() == {os.getpid()} or os._exit(0); {DELIVER}"
    (tmp_path / "mine.py").write_text(SOURCE.replace(DELIVER, dies) + "import os\n", "utf-8")
    (spec,) = registry.register(tmp_path / "mine.py")
    task = Task((Promise.QUIET,), cases=4)
    parallel = finished(check(spec.name, task, Pool(2)))
    assert (parallel.outcome, len(here) > 1) == ("passed", True)
    assert parallel == finished(check(spec.name, task))


@pytest.mark.slow
def test_checker_uses_no_worker_processes_if_protocol_code_was_monkeypatched(here, monkeypatch):
    monkeypatch.setattr(psvr, "on_pub", lambda *arguments: None)
    jobs = Worker("flooding", Task(cases=3)).plan()[:3]
    results = [result for result in Pool(2)(Worker("flooding", Task(cases=3)), jobs) if result]
    assert (here, len(results)) == (jobs, 3)


IN_A_SCRIPT = """
import ringcast
from ringcast.headless import check_pool

print("the script starts")
exchange, from_workers = check_pool._Team._exchange, []
check_pool._Team._exchange = lambda team, k, result: from_workers.append(result) or exchange(team, k, result)
results = [ringcast.check(PROTOCOL, cases=100, promises="quiet", processes=n) for n in (2, 1)]
print(results[0].ok, results[0] == results[1], any(from_workers))
"""


@pytest.mark.slow
def test_worker_processes_can_check_a_protocol_defined_in_a_script_without_a_main_guard(tmp_path):
    (tmp_path / "script.py").write_text(SOURCE + IN_A_SCRIPT, "utf-8")
    done = subprocess.run(
        [sys.executable, tmp_path / "script.py"], capture_output=True, text=True, check=False
    )
    assert (done.stdout, done.stderr) == ("the script starts\nTrue True True\n", "")


def started(*words, **options):
    """Start `ringcast check` with two workers. Once both exist, return the process and all its descendants."""
    # With `python -m`, an interrupt inside `exec`, as in a new dataclass, ends Python by the signal even if it is caught.
    command = [RINGCAST, "check", "--processes", "2", *map(str, words)]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **options)

    def is_worker(child):
        try:
            return check_pool.PROGRAM in child.cmdline()
        except psutil.NoSuchProcess:  # a short-lived child, which may be a zombie by now
            return False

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


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="needs process groups")
@pytest.mark.parametrize(("name", "code", "said"), [("SIGINT", 130, "stopped\n"), ("SIGKILL", -9, "")])
def test_worker_processes_end_when_the_command_is_interrupted_or_killed(name, code, said):
    process, family = started("psvr", "--cases", 5000, start_new_session=True)
    os.killpg(process.pid, getattr(signal, name))
    assert (process.communicate()[1], process.returncode) == (said, code)
    assert have_ended(family)


@pytest.mark.slow
def test_a_timeout_ends_workers_that_are_stuck(tmp_path):
    stuck = f"sum(range(10**15 * ('ringcast.cli' not in sys.modules))); {DELIVER}"
    (tmp_path / "mine.py").write_text(SOURCE.replace(DELIVER, stuck) + "import sys\n", "utf-8")
    words = ["--plugin", tmp_path / "mine.py", "--cases", 10_000, "--timeout", 25, "--report", "-"]
    process, family = started(*words)
    report = json.loads(process.communicate(timeout=check_pool.STUCK_S - 10)[0])
    assert (process.returncode, report["outcome"]) == (1, "timeout")
    assert have_ended(family)


@pytest.mark.parametrize("value", ["0", "two", "-1", "257"])
def test_an_invalid_process_count_in_the_environment_variable_is_refused(monkeypatch, value):
    monkeypatch.setenv(check_pool.VARIABLE, value)
    with pytest.raises(ScenarioError, match="RINGCAST_CHECK_PROCESSES"):
        Pool()
    assert Pool(3).processes == 3

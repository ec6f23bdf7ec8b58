"""A test that hangs fails after its timeout, its processes end, and the remaining tests still run."""

import os
import signal
import subprocess
import sys
from contextlib import suppress

import psutil
import pytest

from tools.console import ROOT

HANGING = """
import signal, subprocess, sys, time
import pytest

def start(name, *shell, **options):
    process = subprocess.Popen(["sh", "-c", *shell], stdout=subprocess.PIPE, **options)
    with open(name, "wb") as file:
        file.write(process.stdout.readline())
    return process

def expire():
    signal.setitimer(signal.ITIMER_REAL, 0.01, signal.getitimer(signal.ITIMER_REAL)[1])

@pytest.fixture(scope="module")
def shared():
    with start("shared", "echo $$; exec sleep 900") as process:
        yield process
        process.kill()

@pytest.fixture
def stuck():
    yield
    assert signal.getitimer(signal.ITIMER_REAL)[0], "no timer runs"
    expire()
    time.sleep(900)

def test_starts_a_shared_process(shared):
    pass

def test_waits_for_processes():
    # The orphan prints its own pid, because its environment cannot be read before its `exec` has finished.
    orphan = "import os, time; print(os.getpid(), flush=True); time.sleep(900)"
    with (
        start("child", "echo $$; exec sleep 900", env={}) as child,
        start("grandchild", "sleep 900 & echo $!; wait", env={}),
        start("orphan", '"$0" -c "$1" &', sys.executable, orphan, start_new_session=True),
    ):
        expire()
        child.stdout.read()

def test_fails_and_hangs_in_its_teardown(stuck):
    assert False

def test_misses_the_first_alarm():
    handler = signal.signal(signal.SIGALRM, lambda *_: signal.signal(signal.SIGALRM, handler))
    expire()
    time.sleep(900)

def test_cleans_up_without_further_alarms():
    with pytest.raises(pytest.fail.Exception, match="Timeout"):
        expire()
        time.sleep(900)
    assert signal.getitimer(signal.ITIMER_REAL) == (0, 0)

def test_the_shared_process_lives(shared):
    assert shared.poll() is None

def test_a_child_can_be_interrupted():
    code = "import signal; assert signal.getsignal(signal.SIGINT) is signal.default_int_handler"
    subprocess.run([sys.executable, "-c", code], check=True)
"""


@pytest.fixture(scope="module")
def outcome(tmp_path_factory):
    """The folder and the output of a run that is started like a script's background job, with SIGINT ignored.

    The tests run in a worker of xdist, as in `./test`.
    """
    folder = tmp_path_factory.mktemp("hanging")
    (folder / "test_hanging.py").write_text(HANGING)
    pytest_command = [sys.executable, "-m", "pytest", "-p", "tests.timeouts", "--timeout=300", "-rA", "-vv"]
    pytest_command += ["-n", "1"]
    command = ["sh", "-c", f'trap "" {signal.SIGINT.value}; exec "$@"', "sh", *pytest_command]
    env = os.environ | {"PYTHONPATH": str(ROOT)}
    done = subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)
    return folder, done.stdout + done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    "line",
    [
        "FAILED test_hanging.py::test_waits_for_processes - Failed: Timeout",
        "ERROR test_hanging.py::test_fails_and_hangs_in_its_teardown - Failed: Timeout",
        "FAILED test_hanging.py::test_misses_the_first_alarm - Failed: Timeout",
        "PASSED test_hanging.py::test_cleans_up_without_further_alarms",
        "PASSED test_hanging.py::test_the_shared_process_lives",
        "PASSED test_hanging.py::test_a_child_can_be_interrupted",
    ],
)
def test_hanging_tests_time_out_and_the_other_tests_pass(outcome, line):
    assert line in outcome[1], outcome[1]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["child", "grandchild", "orphan"])
def test_the_processes_of_a_timed_out_test_are_ended(outcome, name):
    with suppress(psutil.NoSuchProcess):
        assert psutil.Process(int((outcome[0] / name).read_text())).status() == psutil.STATUS_ZOMBIE


def test_the_project_test_run_itself_has_a_timeout():
    assert signal.getitimer(signal.ITIMER_REAL)[0] > 0

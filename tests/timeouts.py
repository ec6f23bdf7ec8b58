"""This pytest plug-in extends pytest-timeout, so that no test can wait for ever.

pytest-timeout raises an exception in the test. That is not enough: `with Popen(…)` then waits for its process, the
timer is off while a failed test is torn down, and compiled code does not notice signals.

A single alarm can also go unnoticed. The main thread keeps waiting if the signal arrives just before a blocking call,
or if another thread receives it, as faulthandler's thread can while it starts. The alarm therefore repeats until its
handler runs.
"""

import faulthandler
import os
import signal
import uuid
from contextlib import suppress

import psutil
import pytest

# Processes inherit this variable, so it also identifies a process whose parent has ended.
OWNER = "STARTED_BY_TEST"
REPEAT_ALARM_S = 0.5
STDERR, SETTINGS = pytest.StashKey[int](), pytest.StashKey[object]()


def pytest_configure(config):
    """Save the real standard error for traceback dumps, and make child processes react to signals."""
    config.stash[STDERR] = os.dup(2)  # pytest redirects the descriptor during a test
    config.add_cleanup(lambda: os.close(config.stash[STDERR]))
    # A script starts its background jobs with SIGINT ignored. Child processes inherit that, unless a handler is set.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])


@pytest.hookimpl(wrapper=True)
def pytest_timeout_set_timer(item, settings):
    """Make a timeout kill the test's processes first, and exit pytest if the test still hangs a minute later."""
    result = yield
    fail = signal.getsignal(signal.SIGALRM)
    if SETTINGS not in item.stash:
        os.environ[OWNER] = uuid.uuid4().hex
    item.stash[SETTINGS] = settings
    owner, earlier = os.environ[OWNER], set(psutil.pids())

    def kill_and_fail(signum, frame):
        __tracebackhide__ = True
        signal.setitimer(signal.ITIMER_REAL, 0)
        for process in _started_since(earlier, owner):
            with suppress(psutil.Error):
                process.kill()
        fail(signum, frame)

    if callable(fail):  # otherwise --timeout-method=thread was chosen
        signal.signal(signal.SIGALRM, kill_and_fail)
        signal.setitimer(signal.ITIMER_REAL, settings.timeout, REPEAT_ALARM_S)
    faulthandler.dump_traceback_later(settings.timeout + 60, exit=True, file=item.config.stash[STDERR])
    return result


@pytest.hookimpl(wrapper=True)
def pytest_timeout_cancel_timer(item):
    faulthandler.cancel_dump_traceback_later()
    return (yield)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item):
    """Restart the timeout for the teardown, if a failure has stopped the timer."""
    if SETTINGS in item.stash and not signal.getitimer(signal.ITIMER_REAL)[0]:
        item.ihook.pytest_timeout_set_timer(item=item, settings=item.stash[SETTINGS])


def _started_since(earlier, owner):
    """Return the processes that the running test started. Shared servers of earlier tests are not included."""
    found = set()
    for child in psutil.Process().children():
        if child.pid not in earlier:
            with suppress(psutil.Error):
                found |= {child, *child.children(recursive=True)}
    for process in psutil.process_iter():
        with suppress(psutil.Error):
            if process.pid != os.getpid() and process.environ().get(OWNER) == owner:
                found.add(process)
    return found

"""Configures Hypothesis and garbage collection, and resets the protocol registry after each test."""

import gc
import os
import signal

import pytest
from hypothesis import HealthCheck, settings

from engine.registry import PROTOCOLS, protocols

pytest.register_assert_rewrite("tests.engine.run.measure.witnesses")

# A busy machine is slow, not broken. The examples are the same in every run; `./test long` draws random examples.
settings.register_profile(
    "random", settings.get_profile("default"), deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
settings.register_profile("seeded", settings.get_profile("random"), derandomize=True, database=None)
settings.load_profile("seeded")

os.environ.setdefault("RINGCAST_CHECK_PROCESSES", "1")  # xdist's workers already use the cores

gc.set_threshold(100_000, 20, 20)  # as in the `ringcast` command: frequent collections only cost time


@pytest.fixture(autouse=True)
def own_registry():
    """Forget the plug-ins that a test registers."""
    before = protocols()
    yield
    PROTOCOLS.clear()
    PROTOCOLS.update(before)


@pytest.fixture(autouse=True)
def own_process_settings():
    """Undo a test's changes to environment variables and signal handlers, which commands make for their whole process."""
    variables = dict(os.environ)
    names = ("SIGINT", "SIGTERM", "SIGHUP", "SIGPIPE")
    handlers = {number: signal.getsignal(number) for number in signal.Signals if number.name in names}
    yield
    for name in os.environ.keys() - variables.keys():
        del os.environ[name]
    os.environ.update(variables.items() - os.environ.items())
    for number, handler in handlers.items():
        signal.signal(number, handler)

"""Configures Hypothesis and garbage collection, and resets the protocol registry after each test."""

import gc
import os
import signal

import pytest
from hypothesis import HealthCheck, given, settings, strategies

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


@pytest.fixture(scope="session", autouse=True)
def frozen_compiler_objects():
    """Hide the collected tests, and all that the compiler leaves behind, from the garbage collector.

    These objects stay alive. After thirty compilations, each full collection would take ten seconds, also at the exit.
    """
    from numba.core.event import Listener, install_listener

    class Freezer(Listener):
        def on_start(self, event):
            pass

        def on_end(self, event):
            gc.freeze()

    # At its first use, Hypothesis looks for the owner of its generator, and warns if that is frozen.
    given(strategies.none())(lambda _: None)()
    gc.freeze()
    with install_listener("numba:compile", Freezer()):
        yield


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

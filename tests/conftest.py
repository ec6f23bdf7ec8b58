"""Configures Hypothesis, garbage collection and CI's selection, and resets the protocol registry after each test."""

import gc
import os
import signal

import pytest
from hypothesis import HealthCheck, settings

from engine.registry import PROTOCOLS, protocols
from tools.selection import COVERS, left_out

pytest.register_assert_rewrite("tests.engine.run.measure.witnesses")

# A busy machine is slow, not broken. The examples are the same in every run; `./test long` draws random examples.
settings.register_profile(
    "random", settings.get_profile("default"), deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
settings.register_profile("seeded", settings.get_profile("random"), derandomize=True, database=None)
settings.load_profile("seeded")

os.environ.setdefault("RINGCAST_CHECK_PROCESSES", "1")  # the suites already run side by side

gc.set_threshold(100_000, 20, 20)  # as in the `ringcast` command: frequent collections only cost time


@pytest.hookimpl(tryfirst=True)  # before the tests are selected by their marks
def pytest_collection_modifyitems(items):
    """Mark the slow tests that CI leaves out."""
    names = left_out()
    for item in items:
        if item.nodeid in names:
            item.add_marker(pytest.mark.left_out)


def pytest_report_collectionfinish(config, items):
    """Add the marks `covers` to a listing of the tests, from which `tools.ci_budget` reads them."""
    if not config.option.collectonly:
        return []
    return [f"{item.nodeid}{COVERS}{x.args[0]}" for item in items for x in item.iter_markers("covers")]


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

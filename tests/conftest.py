"""Configures Hypothesis and garbage collection for all tests, and resets the protocol registry after each test."""

import gc
import os

import pytest
from hypothesis import HealthCheck, settings

from engine.registry import PROTOCOLS, protocols

# A busy machine is slow, not broken. The examples are the same in every run; `./test long` draws random examples.
settings.register_profile(
    "random", settings.get_profile("default"), deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
settings.register_profile("seeded", settings.get_profile("random"), derandomize=True, database=None)
settings.load_profile("seeded")

os.environ.setdefault("RINGCAST_CHECK_PROCESSES", "1")  # the suites already run side by side

gc.set_threshold(100_000, 20, 20)  # as in the `ringcast` command: frequent collections only cost time


@pytest.fixture(autouse=True)
def own_registry():
    """Forget the plug-ins that a test registers."""
    before = protocols()
    yield
    PROTOCOLS.clear()
    PROTOCOLS.update(before)

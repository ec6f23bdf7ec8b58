"""Settings for all tests."""

import gc

import pytest
from hypothesis import HealthCheck, settings

from engine.registry import PROTOCOLS, protocols

# A busy machine is slow, not broken.
settings.register_profile(
    "untimed", settings.default, deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
settings.load_profile("untimed")

gc.set_threshold(100_000, 20, 20)  # as in `backend.cli.main`: frequent collections only cost time


@pytest.fixture
def own_registry():
    """Forget the plug-ins that a test registers."""
    before = protocols()
    yield
    PROTOCOLS.clear()
    PROTOCOLS.update(before)

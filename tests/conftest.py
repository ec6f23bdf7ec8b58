"""Settings for all tests."""

import gc

from hypothesis import HealthCheck, settings

# A busy machine is slow, not broken.
settings.register_profile(
    "untimed", settings.default, deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
settings.load_profile("untimed")

gc.set_threshold(100_000, 20, 20)  # as in `backend.cli.main`: frequent collections only cost time

"""Settings for all tests."""

import gc

gc.set_threshold(100_000, 20, 20)  # as in `backend.cli.main`: frequent collections only cost time

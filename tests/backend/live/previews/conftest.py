"""Makes the cost of a preview independent of the machine."""

from itertools import count

import pytest

from backend.live.previews import preview_queue


@pytest.fixture(autouse=True)
def steady_cpu_time(monkeypatch):
    """Charge 0.1 ms for each piece of work. On a slow machine, one real pause can use up a watcher's share."""
    ticks = count()
    monkeypatch.setattr(preview_queue, "cpu_time", lambda: next(ticks) * 1e-4)

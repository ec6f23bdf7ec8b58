"""Says who may preview a run of a given size. The `run` message announces this, and each request is checked against it."""

from backend.live.wire.status import Previewers
from engine.run.interactive.preview import copy_size
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped

SMALL, MEDIUM, LARGEST = 100, 250, 500
"""The largest `copy_size` for a watcher's preview while the run is playing, for the owner's, and for any preview."""


def previewers(run: Run, *, playing: bool) -> Previewers:
    """Return who may preview the run now."""
    if run.simulation.is_real or has_stopped(run) or (size := copy_size(run)) > LARGEST:
        return "nobody"
    if not playing or size <= SMALL:
        return "all"
    return "owner" if size <= MEDIUM else "nobody"

"""Finds an optimal route for a publication of a session, in a worker thread."""

from collections.abc import Callable
from copy import copy

from backend.live.questions.why import numbered
from backend.live.tracks.track import Track
from engine.run.interactive.hunt import hunt_of
from engine.run.measure.live_metric_types import OptimalRoute
from engine.run.measure.optimum import optimum_of


def route_search(track: Track, number: int) -> Callable[[], OptimalRoute]:
    """Return a function for a worker thread that finds the route. Call this in the session's task. Raises ScenarioError."""
    run = track.present
    publication, ids = copy(numbered(run, number)), tuple(run.network.ids)
    # The route would avoid a hidden fault, and so reveal it.
    is_hunting = (hunt := hunt_of(run)) is not None and hunt.state == "open"

    def search() -> OptimalRoute:
        if is_hunting or (optimum := optimum_of(publication)) is None:
            return {"links": None, "is_exact": False}
        return {"links": [[ids[a], ids[b]] for a, b in optimum.links], "is_exact": optimum.is_exact}

    return search

"""Defines the versions that a sweep folder records. Only the engine version that began a folder may add to it."""

from typing import NamedTuple

from engine import ENGINE_VERSION

FORMAT = 10
"""The format of new folders. When it changes, give the previous format a record in `engine.sweeps.earlier.formats`."""
VERSIONS = "versions.json"


class Versions(NamedTuple):
    """The format of a folder, and the engine version of its results."""

    format: int
    engine: str


def is_other_engine(engine: str) -> bool:
    """Return whether results of this engine version may differ from those of the running version."""
    return engine != ENGINE_VERSION


def other_engine(engine: str) -> str:
    """Return the message that a sweep cannot be resumed because the engine version `engine` simulated its runs."""
    return f"its runs were simulated by engine {engine}, and engine {ENGINE_VERSION} may give other results"

"""Finds the format of a folder and the engine version of its results, which early formats record only in part."""

from collections.abc import Callable
from typing import Any

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.sweeps.earlier.formats import UNRECORDED_ENGINE
from engine.sweeps.versions import FORMAT, VERSIONS, Versions


def detect_versions(read_json: Callable[[str], Any], has_marks: Callable[[], bool]) -> Versions | None:
    """Return the versions of a folder, or None if its versions.json is damaged or lost and nothing can replace it.

    `read_json` returns the content of one of the folder's files, or None. `has_marks` tells whether the folder has a
    versions.json, even a damaged one, or chunks with an origin.

    Raises: ScenarioError if the format is newer than FORMAT.
    """
    match read_json(VERSIONS):
        case {"format": int(number)} if number > FORMAT:
            allowed = f"up to {FORMAT}; this folder needs a newer Ringcast"
            raise ScenarioError(VERSIONS, number, allowed, "a newer folder format")
        case {"format": int(number), "engine": str(engine)}:
            return _versions(number, engine)
    # Without a usable versions.json, fall back on the summary.
    match read_json("summary.json"):  # it names the engine since format 2, and the format since format 3
        case {"format": int(number), "engine": str(engine)}:
            return _versions(number, engine)
        case {"engine": str(engine)}:
            return _versions(2, engine)
    # Only 2.0.1 and older wrote no versions.json, and their chunks have no origin.
    return None if has_marks() else Versions(1, UNRECORDED_ENGINE)


def _versions(number: int, engine: str) -> Versions:
    """Return the folder format `number` and the engine version as Versions.

    An outdated format that names the running engine version was written before its release. It is marked as a
    pre-release, so that its results are not mixed with new results.
    """
    is_early = number < FORMAT and engine == ENGINE_VERSION
    return Versions(number, f"{engine} (pre-release)" if is_early else engine)

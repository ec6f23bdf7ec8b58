"""Compares engine versions."""

import re


def is_before(engine: str, release: str) -> bool:
    """Return whether the engine version `engine` is older than `release`, by their first two numbers."""
    stored, since = (re.match(r"([0-9]{1,9})\.([0-9]{1,9})", version) for version in (engine, release))
    if stored is None or since is None:
        return False
    return (int(stored[1]), int(stored[2])) < (int(since[1]), int(since[2]))

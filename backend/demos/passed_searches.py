"""Stores the bounds of the exhaustive check that each built-in protocol has passed.

The checks take minutes, so `python -m docs_site.promises` stores their results. `./test long` repeats them.
"""

import json
from functools import cache
from pathlib import Path

from pydantic import BaseModel, Field

FILE = Path(__file__).with_suffix(".json")


class PassedSearch(BaseModel):
    """One search of an exhaustive check that found no failure."""

    family: str
    title: str
    complete: bool = Field(description="false: the search was cut short at its limit of states")
    bounds: str
    cases: int
    states: int


class PassedCheck(BaseModel):
    """An exhaustive check. `nodes` is the value of that option, if it was given."""

    nodes: int | None
    searches: list[PassedSearch]


@cache
def _all() -> dict[str, PassedCheck]:
    """Read the stored results of the exhaustive checks, by protocol name."""
    return {name: PassedCheck(**data) for name, data in json.loads(FILE.read_text("utf-8")).items()}


def stored(name: str) -> PassedCheck | None:
    """Return the stored result of the exhaustive check that this protocol has passed, or None."""
    return _all().get(name)


def store(name: str, check: PassedCheck | None) -> None:
    """Write this protocol's result of the exhaustive check to the JSON file. None removes the stored result."""
    _all.cache_clear()
    checks = sorted((_all() | {name: check}).items())
    lines = [f' "{key}": {json.dumps(one.model_dump())}' for key, one in checks if one]
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
    _all.cache_clear()

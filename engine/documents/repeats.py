"""Finds an entry that a list in a document repeats."""

from collections.abc import Iterable


def first_repeated(entries: Iterable[str]) -> str | None:
    """Return the first entry that equals an earlier entry, or None if all entries differ. It takes linear time."""
    seen = set[str]()
    for entry in entries:
        if entry in seen:
            return entry
        seen.add(entry)
    return None

"""Finds column names in a comment above lines of numbers. They take precedence over the order that a format expects."""

from collections.abc import Sequence

from engine.networks.formats.coordinates import is_in_metres
from engine.networks.formats.format import SAMPLE, Content
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.tables.header import with_units
from engine.networks.formats.times import is_in_seconds, time_column
from engine.networks.formats.titles import columns_of


def titles_against(content: Content, order: Sequence[str]) -> list[str]:
    """Return the column names from a comment above the data if they contradict the expected columns; else [].

    `order` lists the roles that a format expects, such as time, x and y, in seconds and metres.
    """
    comments: list[list[str]] = []
    for line in content.text.split("\n", SAMPLE)[:SAMPLE]:
        fields, _, comment = line.partition("#")
        # At the first line of data, look for an earlier comment with one name per field that contradicts `order`.
        if width := len(fields.split()):
            return next((titles for titles in comments if len(titles) == width and _deny(titles, order)), [])
        # Split the comment into possible column names, without a label such as "format:" before them.
        comments.append(
            with_units(comment[:200].rpartition(":")[2].lstrip("#").replace(",", BLANK).split(), BLANK)
        )
    return []


def _deny(titles: list[str], order: Sequence[str]) -> bool:
    """Return whether the column names state another order of the columns, or units other than seconds and metres."""
    columns = columns_of(titles)
    if (time := time_column(titles)) is not None:
        columns["time"] = time
    if "latitude" in columns and "longitude" in columns:
        return True
    # A comment that does not name x, y and either a time or an id is not taken as a header.
    if "x" not in columns or "y" not in columns or (time is None and "id" not in columns):
        return False
    return (
        any(columns.get(name, k) != k for k, name in enumerate(order))
        or not all(is_in_metres(titles[columns[axis]]) for axis in "xy")
        or (time is not None and not is_in_seconds(titles[time]))
    )

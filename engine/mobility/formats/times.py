"""The column of times in a table: numbers in the unit of its title, times of day, or dates as ISO 8601 writes them."""

import re
from datetime import UTC, datetime

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TIME_S
from engine.networks.formats.tables.cells import number_in
from engine.networks.formats.tables.table import Table
from engine.networks.formats.tables.titles import word_and_unit

SECONDS = {
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), 1.0),
    **dict.fromkeys(("ms", "msec", "millis", "milliseconds"), 1e-3),
    **dict.fromkeys(("us", "µs", "microseconds"), 1e-6),
    **dict.fromkeys(("ns", "nanoseconds"), 1e-9),
    **dict.fromkeys(("min", "minutes"), 60.0),
    **dict.fromkeys(("h", "hours"), 3600.0),
}
_CLOCK = re.compile(r"(\d{1,3}):([0-5]\d):([0-5]\d(?:[.,]\d{1,9})?)", re.ASCII)


def seconds_in(table: Table, column: int, notes: list[str]) -> list[float]:
    """The time of each row, in seconds of the run. Dates and times of day count from the earliest. Raises ScenarioError."""
    cells = [row.cells[column] for row in table.rows]
    are_numbers = number_in(cells[0]) is not None
    scale = _scale(table, column) if are_numbers else 1.0
    parse = number_in if are_numbers else _clock if _CLOCK.fullmatch(cells[0]) else _date
    times = []
    for row, cell in zip(table.rows, cells, strict=True):
        if (t := parse(cell)) is None:
            allowed = "in all rows seconds such as 12.5, or 14:05:30, or 2024-03-01 14:05:30"
            raise ScenarioError(table.where(row), cell[:60], allowed, "not a time")
        times.append(t)
    first = min(times)
    if are_numbers and first * scale <= MAX_TIME_S:
        return [t * scale for t in times]
    notes.append(f"second 0 is the earliest time, {cells[times.index(first)]}")
    return [round((t - first) * scale, 6) for t in times]


def _scale(table: Table, column: int) -> float:
    """The seconds in the unit that the title names, as in `time (ms)` or `time_ms`."""
    title = table.title(column)
    unit = word_and_unit(title)[1]
    if unit and unit not in SECONDS:
        raise ScenarioError(table.name, title, "s, ms, us, ns, min or h", "unknown unit of time")
    return SECONDS.get(unit or re.split(r"[\W_]", title.lower())[-1], 1.0)


def _clock(cell: str) -> float | None:
    found = _CLOCK.fullmatch(cell)
    return int(found[1]) * 3600 + int(found[2]) * 60 + float(found[3].replace(",", ".")) if found else None


def _date(cell: str) -> float | None:
    try:
        moment = datetime.fromisoformat(cell)
    except ValueError:
        return None
    return (moment.replace(tzinfo=moment.tzinfo or UTC) - datetime(1970, 1, 1, tzinfo=UTC)).total_seconds()

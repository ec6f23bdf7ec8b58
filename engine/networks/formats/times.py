"""Reads a table's column of times: numbers in the unit that its name states, times of day, or dates."""

import re
from collections.abc import Callable, Hashable, Sequence
from itertools import pairwise

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TIME_S
from engine.networks.formats.cells import number_in
from engine.networks.formats.clock_changes import check_repeated_hour, clock_notes
from engine.networks.formats.dates import DAY_S, cause_of_refusal, clock_in, date_in, duration_in
from engine.networks.formats.moments import Moments
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.scales import stated_units
from engine.networks.formats.titles import columns_of, word_and_unit
from engine.networks.formats.unit_names import SECONDS, unit_in

_TIME = re.compile(
    rf"(?:time|timestamp|zeit|uhrzeit|zeitstempel|t(?=_))(?:_?(?:in_)?(?:{'|'.join(SECONDS)}))?"
)
_DATES = ("date", "day", "datum", "tag", "fecha", "utcdate", "gpsdate", "localdate")
_IN_UTC = re.compile("utc|gmt", re.IGNORECASE)
_SINCE_1970 = {"milliseconds": 1e-3, "microseconds": 1e-6, "nanoseconds": 1e-9}
_SERIAL_DAYS = 32_874, 54_789  # the years 1990 to 2049
_TICKS_PER_S = 1_000_000  # of a clock that writes decimal seconds
_COMPACT_DATE = re.compile(r"(19|20)\d\d(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])")


def time_column(titles: Sequence[str]) -> int | None:
    """Return the index of the column of times, which may also have a name such as `Zeit` or `time_min`, or None."""
    # Each name is reduced to its words before any bracket, joined by underscores.
    words = ["_".join(re.findall(r"[^\W_]+", re.split(r"[(\[]", title[:100].lower())[0])) for title in titles]
    return columns_of(titles).get(
        "time", next((k for k, word in enumerate(words) if _TIME.fullmatch(word)), None)
    )


def date_column(titles: Sequence[str]) -> int | None:
    """Return the index of a separate column of dates, or None."""
    return next((k for k, title in enumerate(titles) if word_and_unit(title)[0] in _DATES), None)


def is_in_seconds(title: str) -> bool:
    """Return whether the name of a column of times states seconds or no unit."""
    return SECONDS.get(unit_in(title) or "s") == 1


def title_with_unit(table: Table, column: int, notes: list[str]) -> str:
    """The name of a column of times, with the unit that the caption or a column `unit` states if the name has none."""
    title = table.title(column)
    stated = stated_units(table, column, SECONDS, r"time\w*+|zeit\w*+|t|ts")
    if unit_in(title) or len(stated) != 1:
        return title
    notes.append(f"the times in {title} were read in {min(stated)}, as the table says")
    return f"{title} ({min(stated)})"


def moments_in(
    table: Table,
    columns: dict[str, int],
    series: Sequence[Hashable],
    notes: list[str],
    *,
    is_one_log: bool = False,
) -> Moments:
    """Return the time of each row in seconds of the run. Dates and times of day count from the earliest.

    `columns` has the roles `time`, perhaps `date`, and those of the values; `series` has the node or link of each row.
    It is shorter than the table if the last rows are the ends of periods, which have no order. `is_one_log` says that all
    series are expected in one order. Raises ScenarioError.

    >>> moments_in(table("time,id,x,y", "14:05:30,a,0,0", "14:06:00,a,5,0"), {"time": 0}, [0, 0], []).seconds
    [0.0, 30.0]
    """
    written = cells = [row.cells[columns["time"]] for row in table.rows]
    if "date" in columns:  # beside a date, `9:59` is no duration
        cells = [re.sub(r"^\d\d?:\d\d$", r"\g<0>:00", cell) for cell in cells]
    parse = _parser_for(cells, table.title(columns["time"]))
    moments = Moments(table.name, [row.line for row in table.rows], written, _parsed(table, cells, parse))
    if parse is number_in:
        scale = _scale_of_numbers(table, columns, moments, notes)
        # Numbers are kept as times of the run, unless even the earliest is beyond any run, as Unix times are.
        if min(moments.seconds) * scale <= MAX_TIME_S:
            return moments._replace(seconds=[t * scale for t in moments.seconds])
        return _since_earliest(moments, scale, notes)
    if parse is clock_in and "date" in columns:
        moments = _with_dates(table, columns["date"], moments)
    if not _IN_UTC.search(table.title(columns["time"])):
        check_repeated_hour(
            moments, series, [tuple(row.cells[k] for k in columns.values()) for row in table.rows]
        )
        notes += clock_notes(moments, series)
    if parse is clock_in and "date" not in columns:
        orders = [0] * len(series) if is_one_log else series
        _check_midnight(moments, [*orders, *range(len(series), len(cells))], notes)
    return _since_earliest(moments, 1.0, notes)


def _with_dates(table: Table, column: int, moments: Moments) -> Moments:
    """Return times of day together with the dates in a column. Raises ScenarioError."""
    dates = [row.cells[column] for row in table.rows]
    if len(set(dates)) == 1:  # a single date may have any spelling
        days = [_day_in(dates[0]) or 0.0] * len(dates)
    else:
        days = _days(table, column)
    first_day = min(days)
    for k, (day, cell) in enumerate(zip(days, moments.cells, strict=True)):
        if day > first_day and "day" in cell:  # a spreadsheet may hide these days
            allowed = "times of day below 24:00:00; or no column of dates"
            raise moments.error(k, allowed, "ambiguous: both the time and the date count on past midnight")
    return moments._replace(
        cells=[f"{date} {cell}" for date, cell in zip(dates, moments.cells, strict=True)],
        seconds=[day + t for day, t in zip(days, moments.seconds, strict=True)],
    )


def _parser_for(cells: list[str], name: str) -> Callable[[str], float | None]:
    """Return the parser for a column of times, by its first cell. `20240301` is a date unless the name has a unit."""
    if all(map(_COMPACT_DATE.fullmatch, cells)) and not unit_in(name):
        return date_in
    if number_in(cells[0]) is not None:
        return number_in
    return date_in if clock_in(cells[0]) is None else clock_in


def _parsed(table: Table, cells: list[str], parse: Callable[[str], float | None]) -> list[float]:
    """Return the time in each cell. Raises ScenarioError for the first cell that the parser cannot read."""
    times = []
    for row, cell in zip(table.rows, cells, strict=True):
        if (t := parse(cell)) is None:
            allowed = "in all rows seconds such as 12.5, or 14:05:30, or 2024-03-01 14:05:30"
            raise ScenarioError(table.where(row), cell[:60], allowed, f"not a time{cause_of_refusal(cell)}")
        times.append(t)
    return times


def _scale_of_numbers(table: Table, columns: dict[str, int], moments: Moments, notes: list[str]) -> float:
    """Return the seconds in one unit of numeric times. Raises ScenarioError if the numbers are ambiguous."""
    if "date" in columns:
        _check_days(table, columns["date"], moments.seconds)
    title = title_with_unit(table, columns["time"], notes)
    if unit := unit_in(title):
        return _seconds_per(table, title, unit)
    scale = _scale_since_1970(moments, notes)
    _check_serial_days(table, columns["time"], moments.seconds, _TICKS_PER_S)
    return scale


def _since_earliest(moments: Moments, scale: float, notes: list[str]) -> Moments:
    """Return the seconds since the earliest time, and note which time that is."""
    first = min(moments.seconds)
    notes.append(f"second 0 is the earliest time, {moments.cells[moments.seconds.index(first)]}")
    return moments._replace(seconds=[round((t - first) * scale, 6) for t in moments.seconds])


def durations_in(table: Table, column: int, start: int, notes: list[str]) -> list[float]:
    """The seconds in a column of durations. Without a unit, they have that of the column `start`. Raises ScenarioError."""
    title = title_with_unit(table, column, notes)
    unit = unit_in(title) or unit_in(title_with_unit(table, start, []))
    is_unclear = (number_in(table.rows[0].cells[start]) or 0) >= 1e10  # counted in fractions of a second
    # With such a start and no unit, the durations' unit is unknown, and `_seconds_per` raises the error.
    scale = _seconds_per(table, title, unit) if unit or is_unclear else 1.0
    durations = []
    for row in table.rows:
        number = number_in(cell := row.cells[column])
        seconds = duration_in(cell) if number is None else number * scale
        if seconds is None or not 0 <= seconds < float("inf"):
            raise ScenarioError(
                table.where(row), cell[:60], "0 or more seconds, or hh:mm:ss", "not a duration"
            )
        durations.append(seconds)
    if not unit and table.sheet:
        _check_serial_days(table, column, durations, 1)
    return durations


def _day_in(cell: str) -> float | None:
    """Return the midnight of a plain date in seconds since 1970, or None."""
    day = date_in(cell)
    return None if day is None or day % DAY_S else day


def _days(table: Table, column: int) -> list[float]:
    """Return the midnight of each row's date in seconds since 1970. Raises ScenarioError if a cell is not a plain date."""
    days = []
    for row in table.rows:
        cell = row.cells[column]
        if (day := _day_in(cell)) is None:
            allowed = "year, month and day, such as 2024-03-01"
            raise ScenarioError(table.where(row), cell[:60], allowed, f"not a date{cause_of_refusal(cell)}")
        days.append(day)
    return days


def _check_serial_days(table: Table, column: int, times: Sequence[float], ticks_per_s: int) -> None:
    """Raise ScenarioError if the numeric `times` of a column may be days, in which spreadsheets count dates and durations.

    Small numbers are seconds if they are multiples of 1 / `ticks_per_s`. Multiples of 1/60, as the frames of a video
    have them, are seconds too, unless they are all multiples of 1/24, which may be hours.
    """

    def are_whole(factor: int) -> bool:
        """Return whether every time is a multiple of 1 / factor."""
        return all(abs(t * factor - round(t * factor)) < 1e-9 * factor for t in times)

    cells = table.column(column)
    # A spreadsheet's dates are day numbers of the years 1990 to 2049, with the time of day as a fine fraction.
    has_fine_steps = any(re.search(r"[.,]\d{4}", cell) for cell in cells) or max(times) - min(times) < 1
    are_dates = has_fine_steps and all(_SERIAL_DAYS[0] <= t < _SERIAL_DAYS[1] for t in times)
    # Its durations are small numbers of days that amount to whole seconds.
    are_durations = table.sheet and all(abs(t) < 400 for t in times) and are_whole(DAY_S)
    are_durations = are_durations and not are_whole(ticks_per_s) and (are_whole(24) or not are_whole(60))
    if are_durations or (are_dates and 0 < max(times) - min(times) < 400):
        title = table.title(column)
        allowed = f'the column name "{title} (d)" for days, or "{title} (s)" for seconds'
        problem = "ambiguous: seconds, or the day numbers of a spreadsheet"
        raise ScenarioError(table.where(table.rows[0]), cells[0][:60], allowed, problem)


def _check_days(table: Table, column: int, times: Sequence[float]) -> None:
    """Raise ScenarioError if a row has a later date in `column` but a smaller numeric time than another row."""
    dates = [row.cells[column] for row in table.rows]
    days = [date_in(cell) or number_in(cell) or 0.0 for cell in dates]
    # The rows are visited in the order of their times, in which the dates must never go back.
    for earlier, later in pairwise(sorted(range(len(times)), key=lambda k: (times[k], days[k]))):
        if days[later] < days[earlier]:
            allowed = "times that count on from day to day, or times of day such as 14:05:30"
            raise ScenarioError(
                table.where(table.rows[earlier]),
                dates[earlier][:60],
                allowed,
                "a later day with an earlier time",
            )


def _check_midnight(moments: Moments, series: Sequence[Hashable], notes: list[str]) -> None:
    """Raise ScenarioError if the time of day of a series goes back by over 12 hours, as that may mean the next day.

    `series` has each row's node or link. A smaller step back only adds a note.
    """
    previous_time: dict[Hashable, float] = {}
    goes_back = False
    for k, (t, node) in enumerate(zip(moments.seconds, series, strict=True)):
        if previous_time.get(node, moments.seconds[0]) - t > DAY_S / 2:
            allowed = "times with their dates, such as 2024-03-01 00:00:10; or, for one day, rows in the order of time"
            raise moments.error(k, allowed, "ambiguous: the same day, or after midnight")
        goes_back |= t < previous_time.get(node, t)
        previous_time[node] = t
    if goes_back:
        notes.append("the rows are not in time order; all times were read as times of the same day")


def _seconds_per(table: Table, title: str, unit: str) -> float:
    """The seconds in the unit of a column. Raises ScenarioError."""
    if unit not in SECONDS:
        allowed = f"a column name such as {title.partition('(')[0].strip()} (s), with s, ms, us, ns, min or h"
        raise ScenarioError(table.name, title, allowed, "unknown unit of time")
    return SECONDS[unit]


def _scale_since_1970(moments: Moments, notes: list[str]) -> float:
    """Return the seconds in the unit of a column that names none. The size of the earliest time tells how it counts."""
    first = min(moments.seconds)
    # Unix times in seconds stay below this value until the year 2286.
    if first < 1e10:
        return 1.0
    for name, scale in _SINCE_1970.items():
        if 5e8 <= first * scale < 5e9:  # the years 1985 to 2128
            notes.append(f"the times were read as {name} since 1970")
            return scale
    allowed = (
        "a column name such as time (ms), with s, ms, us, ns, min or h; or dates such as 2024-03-01 14:05:30"
    )
    raise moments.error(moments.seconds.index(first), allowed, "unknown unit of time")

"""Reads dates and times of day whose spelling has only one meaning.

dateutil accepts far more, and then guesses the order of day and month, or consults today's date and the machine's time
zone. So it gets only the spellings in the patterns below. ISO 8601 goes to `datetime`, which is much faster.
"""

import re
from datetime import UTC, datetime

DAY_S = 86_400

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_DOTTED = re.compile(r"(\d\d?)\.(\d\d?)\.(\d{4})(.*)", re.ASCII)
_HALF_OF_DAY = r"(?:[ \u00a0\u202f]?(?i:[ap]m|[ap]\.m\.))"
_ZONE = r"(?: ?(?:UTC|GMT|Z|[+-]\d\d(?::?[0-5]\d)?))"  # dateutil would invert the offset in `GMT+2`
_SECONDS = r"(?::\d\d(?:[.,]\d{1,9})?)"
_DATE = re.compile(
    rf"\d{{4}}([-/.])\d\d?\1\d\d?(?:(?:T|,? {{1,2}})\d\d?:\d\d{_SECONDS}?{_HALF_OF_DAY}?{_ZONE}?)?", re.ASCII
)
# `9:59` alone may also be minutes and seconds.
_TIME_OF_DAY = re.compile(rf"\d\d?:\d\d(?:{_SECONDS}|{_SECONDS}?{_HALF_OF_DAY}){_ZONE}?", re.ASCII)
_DURATION = re.compile(r"(?:(\d{1,5}) days?,? )?(\d{1,3}):([0-5]\d):([0-5]\d(?:[.,]\d{1,9})?)", re.ASCII)
_WITH_ZONE = re.compile(r"(?:Z|UTC|GMT)$|[T :]\d\d[^+-]*+[+-][\d:.]++$")
_CAUSES = {
    r"\d\d?([-/])\d\d?\1\d\d|\d\d?\.\d\d?\.\d\d\b": "the order of day and month differs between countries",
    r"(?i)(\d\d?\W+)?(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)": "write the month as a number",
    r"\d\d?:\d\d$": "it may be hours and minutes, or minutes and seconds",
    r".*:\d\d.* (?:(?!UTC|GMT)[A-Z]{3,5}|(?:UTC|GMT)[+-][\d:]+)$": "write the time zone as an offset, such as +01:00",
}


def date_in(cell: str) -> float | None:
    """Return a date that begins with the year, or one such as `01.03.2024`, as seconds since 1970, or None.

    A time of day may follow. It is in UTC unless it has an offset.
    """
    if dotted := _DOTTED.fullmatch(cell):
        cell = f"{dotted[3]}-{dotted[2]:0>2}-{dotted[1]:0>2}{dotted[4]}"
    try:
        return _since_epoch(datetime.fromisoformat(cell))
    except ValueError:
        return _parsed(cell) if _DATE.fullmatch(cell) else None


def duration_in(cell: str) -> float | None:
    """Return the seconds in a duration such as `14:05:30` or `2 days 03:00:00`, or None."""
    match = _DURATION.fullmatch(cell)
    if not match:
        return None
    days, hours, minutes, seconds = match.groups("0")
    return int(days) * DAY_S + int(hours) * 3600 + int(minutes) * 60 + float(seconds.replace(",", "."))


def clock_in(cell: str) -> float | None:
    """Return the seconds since midnight in a time such as `14:05:30` or `2:05 PM`, or None. It may exceed a day."""
    seconds = duration_in(cell)
    return _parsed(cell) if seconds is None and _TIME_OF_DAY.fullmatch(cell) else seconds


def has_zone(cell: str) -> bool:
    """Return whether a valid date or time of day names its time zone."""
    return _WITH_ZONE.search(cell[-60:]) is not None


def cause_of_refusal(cell: str) -> str:
    """Return why a cell that resembles a time is not read, as the end of a message, or ""."""
    return next((f": {cause}" for pattern, cause in _CAUSES.items() if re.match(pattern, cell[:60])), "")


def _parsed(cell: str) -> float | None:
    """Return the seconds since 1970, or None if there is no such day or time. A time without a date is on day 0."""
    from dateutil.parser import parse  # few files need it

    try:
        text = " ".join(re.sub(r"(?<=\d),(?=\d)", ".", cell).upper().replace(".M.", "M").split())
        return _since_epoch(parse(text, default=_EPOCH, tzinfos=lambda _, offset: offset or 0))
    except ValueError:
        return None


def _since_epoch(moment: datetime) -> float:
    return (moment.replace(tzinfo=moment.tzinfo or UTC) - _EPOCH).total_seconds()

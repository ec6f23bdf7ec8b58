"""Refuses times that cannot be compared, because the clock changed for summer time or only some of them have a zone.

Rows may be in any order, so a step back in time proves nothing. It is ambiguous only if it stands out from the other
steps, and lies within an hour that clocks repeat somewhere. The file does not say where it was recorded, and the
standalone HTML file has no database of time zones, so the tables below list these hours for all regions together.
"""

from calendar import FRIDAY, SATURDAY, SUNDAY, THURSDAY
from collections import defaultdict
from collections.abc import Hashable, Iterator, Sequence
from datetime import timedelta
from itertools import groupby, pairwise

from engine.networks.formats.dates import DAY_S, EPOCH, has_zone
from engine.networks.formats.moments import Moments

HOUR_S = 3_600

_Hours = tuple[tuple[int, int, int, tuple[int, ...]], ...]
"""Each entry has a month, the earliest day in it, a day of the week, and the hours of that day."""
_REPEATED: _Hours = (
    (10, 25, SUNDAY, (0, 1, 2, 3)),  # Europe, Israel, and North America until 2006
    (11, 1, SUNDAY, (0, 1)),  # North America
    (4, 1, SUNDAY, (2,)),  # Australia and New Zealand
    (4, 1, SATURDAY, (23,)),  # Chile
    (10, 25, THURSDAY, (23,)),  # Egypt
    (10, 24, SATURDAY, (23,)),  # Greenland and Lebanon
)
_SKIPPED: _Hours = (
    (3, 25, SUNDAY, (0, 1, 2, 3)),  # Europe and Lebanon
    (3, 8, SUNDAY, (0, 2)),  # North America
    (4, 1, SUNDAY, (2,)),  # North America until 2006
    (10, 1, SUNDAY, (2,)),  # Australia
    (9, 24, SUNDAY, (2,)),  # New Zealand
    (9, 2, SUNDAY, (0,)),  # Chile
    (4, 24, FRIDAY, (0,)),  # Egypt
    (3, 23, FRIDAY, (2,)),  # Israel
    (3, 24, SATURDAY, (23,)),  # Greenland
)
_OFFSETS = "every time with its date and offset, such as 2024-10-27 02:05:30+01:00"
_IN_HEADER = 'a column name such as "time (UTC)"'
_LATEST_S = 2.5e11  # before the year 10000, where `datetime` ends


def check_clock(moments: Moments, series: Sequence[Hashable], has_header: bool = False) -> None:
    """Raise ScenarioError unless the times can be taken as those of one clock that never changed.

    The times are seconds since 1970, or since midnight if they have no dates. `series` has the node or link of each.
    `has_header` says that the user can name the zone in the header.
    """
    zones = list(map(has_zone, moments.cells))
    allowed = _OFFSETS + f"; or {_IN_HEADER}, if the clock did not change" * has_header
    if all(zones):
        return
    if any(zones):
        allowed = _OFFSETS + f"; or {_IN_HEADER}, if the times without a zone are in UTC" * has_header
        problem = f"ambiguous: this time has no zone, unlike {moments.described(zones.index(True))}"
        raise moments.error(zones.index(False), allowed, problem)
    for before, after in _steps_back(moments.seconds, series):
        problem = f"ambiguous: summer time may have ended since {moments.described(before)}"
        raise moments.error(after, allowed, problem)
    for before, after in _steps_forward(moments.seconds):
        problem = f"ambiguous: summer time may have begun since {moments.described(before)}"
        raise moments.error(after, allowed, problem)


def _steps_back(times: Sequence[float], series: Sequence[Hashable]) -> Iterator[tuple[int, int]]:
    """Yield the rows before and after a repeated hour begins again, within one series or in the whole file."""
    rows_by_series = defaultdict(list)
    for k, key in enumerate(series):
        rows_by_series[key].append(k)
    for rows in rows_by_series.values():
        yield from _repetitions(times, rows, is_one_series=True)
    # If the rows are grouped by their series, each group begins again.
    is_grouped = sum(1 for _ in groupby(series)) == len(rows_by_series) < len(series)
    if not is_grouped:
        yield from _repetitions(times, range(len(series)), is_one_series=False)


def _repetitions(times: Sequence[float], rows: Sequence[int], is_one_series: bool) -> list[tuple[int, int]]:
    """Return the large steps back among these rows, if each can be the end of another summer."""
    steps = [(times[a] - times[b], a, b) for a, b in pairwise(rows)]
    if sum(size > 0 for size, _, _ in steps) > max(1, sum(size < 0 for size, _, _ in steps)):
        steps = [(-size, b, a) for size, a, b in steps]  # the latest row comes first
    largest = max((size for size, _, _ in steps), default=-1)
    # A log with one row an hour does not step back, but has the same time twice.
    is_hourly = is_one_series and any(size == -HOUR_S for size, _, _ in steps)
    if largest < 0 or (largest == 0 and not is_hourly):
        return []
    large = [(a, b) for size, a, b in steps if size >= largest / 2]
    are_on_other_days = len({times[a] // DAY_S for a, _ in large}) == len(large)
    return large if are_on_other_days and all(_is_repeated(times[a], times[b]) for a, b in large) else []


def _is_repeated(before: float, after: float) -> bool:
    """Return whether both times lie in an hour that clocks repeat."""
    if before // HOUR_S != after // HOUR_S:
        return False
    if 0 <= before < DAY_S:  # without a date, only the hour and a long step are evidence
        return 1 <= before // HOUR_S <= 3 and before - after >= HOUR_S / 2
    return _is_among(_REPEATED, before)


def _steps_forward(times: Sequence[float]) -> Iterator[tuple[int, int]]:
    """Yield the rows around a skipped hour, if that hour is most of a gap that is longer than the gaps beside it."""
    distinct = sorted(set(times))
    gaps = [0, *(b - a for a, b in pairwise(distinct)), 0]
    for k, (before, after) in enumerate(pairwise(distinct), 1):
        if HOUR_S < gaps[k] <= 2 * HOUR_S and max(gaps[k - 1], gaps[k + 1]) <= gaps[k] - HOUR_S / 2:
            hour = (before // HOUR_S + 1) * HOUR_S
            if hour + HOUR_S <= after and _is_among(_SKIPPED, hour):
                yield times.index(before), times.index(after)


def _is_among(hours: _Hours, seconds: float) -> bool:
    moment = EPOCH + timedelta(seconds=min(seconds, _LATEST_S) // HOUR_S * HOUR_S)
    return any(
        (moment.month, moment.weekday()) == (month, weekday)
        and 0 <= moment.day - first_day < 7
        and moment.hour in of_day
        for month, first_day, weekday, of_day in hours
    )

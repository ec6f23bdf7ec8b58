"""Notes times that may not be comparable, because the clock changed for summer time or only some of them have a zone.

Rows may be in any order and logs have gaps, so a jump proves nothing, and the times are read as they are. A jump gets a
note if it stands out from the other steps, and happens at night. Only an hour whose rows contradict each other is refused.
"""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator, Sequence
from itertools import groupby, pairwise

from engine.networks.formats.dates import DAY_S, has_zone
from engine.networks.formats.moments import Moments

HOUR_S = 3_600
_NIGHT = (23, 0, 1, 2, 3)
"""The hours that clocks repeat or skip."""


def clock_notes(moments: Moments, series: Sequence[Hashable]) -> list[str]:
    """Return a note unless the times seem to be those of one clock that never changed.

    The times are seconds since 1970, or since midnight if they have no dates. `series` has the node or link of each.
    """
    zones = list(map(has_zone, moments.cells))
    if all(zones):
        return []
    if any(zones):
        return [f"times without a zone were taken as UTC, such as {moments.described(zones.index(False))}"]
    jumps = {"ended": _steps_back(moments.seconds, series), "began": _steps_forward(moments.seconds)}
    return [
        f"times were taken as UTC; if summer time {change} between {moments.described(rows[0])} and "
        f"{moments.described(rows[1])}, add their offsets, such as +01:00"
        for change, steps in jumps.items()
        if (rows := next(steps, None))
    ]


def check_repeated_hour(moments: Moments, series: Sequence[Hashable], values: Sequence[Hashable]) -> None:
    """Raise ScenarioError if an hour occurs twice with other values. `values` has what each row says."""
    for first, second in _doubled_hour(moments.seconds, series):
        if values[first] != values[second] and not has_zone(moments.cells[second]):
            allowed = "times with their offsets, such as +01:00; or a column name such as time (UTC)"
            problem = "this hour occurs twice, as when summer time ends"
            raise moments.error(
                second, allowed, f"{problem}: the row contradicts line {moments.lines[first]}"
            )


def _doubled_hour(times: Sequence[float], series: Sequence[Hashable]) -> list[tuple[int, int]]:
    """Return the pairs of rows with the same series and time, if they fill one hour at night and no other hour.

    Sorting a log hides its step back, but not these pairs. Single pairs may be jumps, or come from a coarse clock.
    """
    first_rows: dict[tuple[Hashable, float], int] = {}
    pairs_by_hour = defaultdict(list)
    for k, key in enumerate(zip(series, times, strict=False)):
        if (first := first_rows.setdefault(key, k)) != k:
            pairs_by_hour[key[1] // HOUR_S].append((first, k))
    counts = Counter(t // HOUR_S for _, t in first_rows)
    doubled = [hour for hour, pairs in pairs_by_hour.items() if 2 * len(pairs) > counts[hour]]
    if len(doubled) != 1 or len(counts) == 1 or not _is_at_night(doubled[0] * HOUR_S):
        return []
    pairs = pairs_by_hour[doubled[0]]
    return pairs if len({times[k] for k, _ in pairs}) > 1 else []


def _steps_back(times: Sequence[float], series: Sequence[Hashable]) -> Iterator[tuple[int, int]]:
    """Yield the rows before and after a repeated hour begins again, within one series or in the whole file."""
    rows_by_series = defaultdict(list)
    for k, key in enumerate(series):
        rows_by_series[key].append(k)
    # In a shuffled file, some series happen to run forwards and others backwards. Three rows show no direction.
    directions = {_is_reversed(times, rows) for rows in rows_by_series.values() if len(rows) > 3}
    for rows in rows_by_series.values() if len(directions) < 2 else ():
        yield from _repetitions(times, rows, is_one_series=True)
    # If the rows are grouped by their series, each group begins again.
    is_grouped = sum(1 for _ in groupby(series)) == len(rows_by_series) < len(series)
    if not is_grouped:
        yield from _repetitions(times, range(len(series)), is_one_series=False)
    yield from _doubled_hour(times, series)


def _repetitions(times: Sequence[float], rows: Sequence[int], is_one_series: bool) -> list[tuple[int, int]]:
    """Return the large steps back among these rows, if each can be the end of another summer."""
    steps = [(times[a] - times[b], a, b) for a, b in pairwise(rows)]
    if _is_reversed(times, rows):
        steps = [(-size, b, a) for size, a, b in steps]
    largest = max((size for size, _, _ in steps), default=-1)
    # A log with one row an hour does not step back, but has the same time twice.
    is_hourly = is_one_series and any(size == -HOUR_S for size, _, _ in steps)
    if largest < 0 or (largest == 0 and not is_hourly):
        return []
    large = [(a, b) for size, a, b in steps if size >= largest / 2]
    are_on_other_days = len({times[a] // DAY_S for a, _ in large}) == len(large)
    return large if are_on_other_days and all(_is_repeated(times[a], times[b]) for a, b in large) else []


def _is_reversed(times: Sequence[float], rows: Sequence[int]) -> bool:
    """Return whether most steps among these rows go back, because the latest row comes first."""
    steps = [times[b] - times[a] for a, b in pairwise(rows)]
    return sum(step < 0 for step in steps) > max(1, sum(step > 0 for step in steps))


def _is_repeated(before: float, after: float) -> bool:
    """Return whether both times lie in an hour that clocks may repeat."""
    return before // HOUR_S == after // HOUR_S and _is_at_night(before)


def _steps_forward(times: Sequence[float]) -> Iterator[tuple[int, int]]:
    """Yield the rows around a skipped hour, if that hour is most of a gap that is longer than the gaps beside it."""
    distinct = sorted(set(times))
    gaps = [0, *(b - a for a, b in pairwise(distinct)), 0]
    for k, (before, after) in enumerate(pairwise(distinct), 1):
        if HOUR_S < gaps[k] <= 2 * HOUR_S and max(gaps[k - 1], gaps[k + 1]) <= gaps[k] - HOUR_S / 2:
            hour = (before // HOUR_S + 1) * HOUR_S
            if hour + HOUR_S <= after and _is_at_night(hour):
                yield times.index(before), times.index(after)


def _is_at_night(seconds: float) -> bool:
    """Return whether a time has a date, and lies in one of the hours in which clocks change."""
    return seconds >= DAY_S and seconds % DAY_S // HOUR_S in _NIGHT

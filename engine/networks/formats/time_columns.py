"""Finds the columns of a table of links that may say when a link exists."""

from collections.abc import Iterator
from itertools import pairwise

from engine.networks.formats.parsed_table import Table, are_intervals, series_in
from engine.networks.formats.ratio_columns import Columns
from engine.networks.formats.switch_columns import Pairs, repeated_links, repeated_rows
from engine.networks.formats.titles import is_time

_Series = dict[int, list[float]]
"""The numbers or dates of some columns, by the index of the column."""


def time_columns(table: Table, pairs: Pairs, meanings: dict[int, str], used: Columns) -> Iterator[Columns]:
    """Yield {role: column index} for each column, or pair of columns, that may say when the links of a table exist.

    `pairs` has the two nodes of each row, `meanings` what each unused column's name suggests, and `used` the columns
    that already have a role. If `used` has a time, only an end or a duration is sought; if it has a start, nothing is.
    """
    if "start" in used:
        return
    numeric_columns = {
        k: series_in(table, k) for k, meaning in meanings.items() if meaning in ("", "time", "duration")
    }
    numeric_columns = {k: values for k, values in numeric_columns.items() if values}
    if "time" in used:
        yield from _ends_of_contacts(series_in(table, used["time"]), numeric_columns, meanings)
    else:
        yield from _intervals(table, pairs, numeric_columns, meanings)
        yield from _moments(table, pairs, numeric_columns, meanings)


def _ends_of_contacts(starts: list[float], series: _Series, meanings: dict[int, str]) -> Iterator[Columns]:
    """Yield {role: column index} for each column that may be the `end` or the `duration` of contacts.

    `starts` are the start times, `series` the values of the numeric columns, and `meanings` what their names suggest. A
    column of 0 and 1 with an unknown name is a flag, and is skipped.

    >>> list(_ends_of_contacts([0.0, 10.0], {3: [5.0, 30.0]}, {3: ""}))
    [{'end': 3}, {'duration': 3}]
    """
    for k, values in series.items():
        if not meanings[k] and set(values) <= {0, 1}:
            continue
        if are_intervals(starts, values):
            yield {"end": k}
        yield {"duration": k}


def _intervals(table: Table, pairs: Pairs, series: _Series, meanings: dict[int, str]) -> Iterator[Columns]:
    """Yield {"start": index, "end" or "duration": index} for neighbouring numeric columns that may be periods of links.

    Either their names or their values must suggest this. `series` has the values of the numeric columns, `meanings`
    what their names suggest, and `pairs` the two nodes of each row.
    """
    repeats = repeated_links(pairs) if len(series) > 1 else []
    for (first_column, starts), (second_column, values) in pairwise(series.items()):
        are_ends = are_intervals(starts, values) and meanings[second_column] != "duration"
        role = "end" if are_ends else "duration"
        if _are_named_as_period(meanings[first_column], meanings[second_column], are_ends) or _form_a_log(
            table, starts, values, are_ends, repeats
        ):
            yield {"start": first_column, role: second_column}


def _are_named_as_period(first: str, second: str, are_ends: bool) -> bool:
    """Return whether the meanings of two column names are a time with a duration, or with a later time."""
    return bool(first and second) and (are_ends or second == "duration")


def _form_a_log(
    table: Table, starts: list[float], values: list[float], are_ends: bool, repeats: list[tuple[int, int]]
) -> bool:
    """Return whether two numeric columns look like periods in which links exist: those of one link never overlap.

    `values` are end times if `are_ends`, and otherwise durations. `repeats` pairs each row with the next row about the
    same link. If no link recurs, the table needs a header and values that look like starts and ends.

    >>> _form_a_log(table("a b 0 5", "a b 10 15"), [0.0, 10.0], [5.0, 15.0], True, [(0, 1)])
    True
    """
    if len(set(starts)) <= 1:
        return False
    if not repeats:
        return are_ends and bool(table.titles) and _look_like_periods(starts, values)
    ends = values if are_ends else [a + b for a, b in zip(starts, values, strict=True)]
    # Each later period of a link must start after the earlier period started, and not before it ended.
    return all(starts[a] < starts[b] >= ends[a] for a, b in repeats)


def _look_like_periods(starts: list[float], ends: list[float]) -> bool:
    """Return whether the starts ascend, or the two columns overlap in range, unlike two unrelated quantities.

    >>> _look_like_periods([0, 10, 20], [5, 15, 25])
    True
    """
    ranges_overlap = len(starts) > 4 and max(starts) > min(ends)
    return len(set(ends)) > 1 and (_ascend(starts) or ranges_overlap)


def _moments(table: Table, pairs: Pairs, series: _Series, meanings: dict[int, str]) -> Iterator[Columns]:
    """Yield {"time": column index} for each unused column that may say when a link was observed.

    It must be named as a time or, if some link has several rows, hold dates or ascending numbers. `pairs` has the two
    nodes of each row, `series` the values of the numeric columns, and `meanings` what the column names suggest.

    >>> pairs = [("a", "b"), ("b", "c"), ("a", "b")]
    >>> list(_moments(table("a b 10", "b c 20", "a b 30"), pairs, {2: [10, 20, 30]}, {2: ""}))
    [{'time': 2}]
    """
    repeats = repeated_rows(pairs)
    for k, meaning in meanings.items():
        values = [] if meaning == "duration" else series.get(k, [])
        may_be_time = table.has_times(k) or _ascend(values) or _ascend_for_each_link(values, repeats)
        if is_time(table.title(k)) or (repeats and may_be_time):
            yield {"time": k}


def _ascend(times: list[float]) -> bool:
    """Return whether there are at least three values, which never decrease and are not all equal."""
    return len(times) > 2 and sorted(times) == times != times[::-1]


def _ascend_for_each_link(times: list[float], repeats: list[tuple[int, int]]) -> bool:
    """Return whether the value rises each time that a link recurs. `repeats` must have at least four such row pairs."""
    return bool(times) and len(repeats) > 3 and all(times[a] < times[b] for a, b in repeats)

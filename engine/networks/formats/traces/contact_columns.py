"""Decides whether a table is a contact trace, and finds the columns of its times and nodes."""

from itertools import chain, pairwise

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import FLAGS, STATES, is_name, number_in
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table, cells_of, series_in
from engine.networks.formats.ratio_columns import Columns, with_measures
from engine.networks.formats.tables.evidence import first_end
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.times import date_column, time_column
from engine.networks.formats.titles import (
    are_paired,
    is_time,
    meaning_of,
    pairs_of,
    sender_first,
    word_and_unit,
)
from engine.networks.formats.unit_names import unit_in

SIGHTING = {"time": 0, "source": 1, "target": 2}
INTERVAL = {"source": 0, "target": 1, "start": 2, "end": 3}
_LASTING = {"source": 0, "target": 1, "start": 2, "duration": 3}
_BOUNDS = {
    role: {
        spelling
        for word in words
        for spelling in (word, f"{word}time", f"time{word}", f"t{word}", f"{word}s")
    }
    for role, words in (
        ("start", ("start", "begin", "onset", "up")),
        ("end", ("end", "stop", "terminus", "down")),
        ("duration", ("duration", "dur")),
    )
}


def _named(content: Content, table: Table, roles: Columns) -> Columns | None:
    """Return the columns with these roles according to the user or the header, or None if a role is missing.

    >>> _named(content(), table("i,j,onset,terminus", "1,2,0,20"), INTERVAL)
    {'start': 2, 'end': 3, 'source': 0, 'target': 1}
    """
    columns = table.columns if content.columns else _named_times(table.titles)
    # Beside a duration, a column named `time` is the start.
    if "duration" in roles and "time" in columns:
        columns = {"start": columns["time"]} | columns
    columns = {role: k for role, k in columns.items() if role in roles}
    if not content.columns:
        columns |= _named_ends(table.titles, columns)
    return columns if len(columns) == len(roles) else None


def _named_times(names: list[str]) -> Columns:
    """Return the columns that are named as a start, an end, a duration or a time."""
    words = [word_and_unit(name)[0] for name in names]
    # Each name is tried with and without a trailing unit, so that `start_ms` matches `start`.
    spellings = [{word, word.removesuffix(unit_in(name))} for word, name in zip(words, names, strict=True)]
    columns = {role: k for role in _BOUNDS for k, spelled in enumerate(spellings) if spelled & _BOUNDS[role]}
    time = next((k for k, name in enumerate(names) if is_time(name)), time_column(names))
    if time is not None:
        columns["time"] = time
    return columns


def _named_ends(names: list[str], times: Columns) -> Columns:
    """Return the source and the target among the other columns: by known names, or by names such as `i, j`."""
    others = ["" if k in times.values() else name for k, name in enumerate(names)]
    directed = (sender_first(others, ends) for ends in pairwise(range(len(others))))
    paired = ((a, b) for a, b in directed if are_paired((others[a], others[b])))
    ends = next(chain(pairs_of(others), paired), ())
    return dict(zip(("source", "target"), ends, strict=False))


def _of_intervals(content: Content, table: Table) -> Columns | None:
    """Return the named columns of two nodes with a start and an end, or with a start and a duration."""
    return _named(content, table, INTERVAL) or _named(content, table, _LASTING)


def _are_ends(table: Table, columns: Columns) -> bool:
    """Whether the two columns of a table without a header name different nodes in every row."""
    a, b = table.column(columns["source"]), table.column(columns["target"])
    is_full = len(a) == len(b) == len(table.rows) > 1 and all(map(str.__ne__, a, b))
    return is_full and all(is_name(cell) and not ("." in cell and number_in(cell)) for cell in {*a, *b})


def _overlap(table: Table, j: int, k: int) -> float:
    """The share of the values of two columns that both have."""
    a, b = set(table.column(j)), set(table.column(k))
    return len(a & b) / len(a | b)


def fitting_formats(content: Content) -> dict[str, Columns]:
    """Return the contact-trace formats that the table fits, each with its column index by role.

    `contacts` has rows of a time and two nodes, and `contact-intervals` has two nodes with a start and an end.
    """
    table = table_of(content)
    if columns := _of_intervals(content, table):
        fits = content.columns or all(any(table.column(k)) for k in columns.values())
        return {"contact-intervals": columns} if fits else {}
    if columns := _named(content, table, SIGHTING):
        # A column `time` after the ends of links that appear once each may be their latency or their age.
        pairs = list(zip(table.column(columns["source"]), table.column(columns["target"]), strict=False))
        is_log = columns["time"] < columns["source"] or len(set(pairs)) < len(pairs)
        fits = content.columns or (is_log and any(table.column(columns["time"])))
        return {"contacts": columns} if fits else {}
    # Only a table without any column names is judged by its values.
    if content.columns or table.titles:
        return {}
    formats = {"contacts": SIGHTING} if _are_sightings(table) else {}
    return formats | {"contact-intervals": INTERVAL} if _are_intervals(table) else formats


def _are_sightings(table: Table) -> bool:
    """Return whether a table without a header is `time a b`: ascending numbers, then two columns that share ids."""
    times = series_in(table, 0) if _are_ends(table, SIGHTING) and table.is_numeric(0) else []
    # A first column that is only a row index, beside links that never repeat, is not a time.
    is_index = table.divider == "," and times[:1] == [0] and first_end(table)  # as pandas writes it
    is_index = is_index and len({*zip(table.column(1), table.column(2), strict=True)}) == len(times)
    time_advances = len(set(times)) > 1 and sorted(times) == times and not is_index
    by_chance = 0.15 if table.is_counted(0) else 0  # the coordinates of numbered nodes share a few values
    # The second and third columns must share clearly more values than the first and second do.
    return time_advances and _overlap(table, 1, 2) > max(by_chance, 2 * _overlap(table, 0, 1))


def _are_intervals(table: Table) -> bool:
    """Return whether a table without a header is `a b start end`: two columns that share ids, then periods."""
    lengths = [end - start for start, end in zip(series_in(table, 2), series_in(table, 3), strict=False)]
    if not lengths or min(lengths) < 0 or max(lengths) == 0 or not _are_ends(table, INTERVAL):
        return False
    return _overlap(table, 0, 1) > 2 * max(_overlap(table, 1, 2), _overlap(table, 1, 3))


def with_states(table: Table, used: Columns) -> Columns:
    """Return `used` (column index by role) plus the columns of delivery ratios, and any column of `up` and `down`."""
    for k, title in enumerate(table.titles[:20] if "time" in used else ()):
        if meaning_of(title) == "state" and k >= table.settled and k not in used.values():
            # The column must have words for both states, such as `up` and `down`, and nothing else, not even yes or no.
            levels = {None if cell in FLAGS else STATES.get(cell) for cell in cells_of(table, k)}
            used = {"state": k} | used if levels == {0, 1} else used
    return with_measures(table, used)


def columns_to_read(content: Content, table: Table, roles: Columns) -> Columns:
    """Return the named columns, or `roles` for a table without names, with any states and dates. Raises ScenarioError."""
    named_columns = _of_intervals(content, table) if roles is INTERVAL else _named(content, table, roles)
    if named_columns is None and (content.columns or table.has("source", "target")):
        given = ", ".join(content.columns or table.titles)[:60]
        allowed = f"{', '.join(roles)}, named by a header or by --columns"
        raise ScenarioError(table.name, given, allowed, "not a table of contacts")
    return _with_date(content, table, with_states(table, named_columns or roles))


def _with_date(content: Content, table: Table, columns: Columns) -> Columns:
    """Return the columns with that of the dates. Beside `--columns`, it counts only if there are times of day."""
    date = date_column(table.titles)
    if date is None or date in columns.values():
        return columns
    has_times_of_day = any(":" in cell[:4] for k in columns.values() for cell in table.column(k)[:1])
    return columns | {"date": date} if has_times_of_day or not content.columns else columns

"""The rival readings of a table of links, contacts or positions, which follow from the columns that a reading leaves out.

A column may be left out without a question only if it could not change the network. It could change the network if it
may say that a row is no link, how well or when a link works, or which
nodes are neighbours. A reading that uses the column is then a rival.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from engine.networks.formats.cells import FAILURE, FLAGS, MISSING, STATES, listed_in
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import (
    Table,
    are_intervals,
    cells_of,
    has_neighbours,
    level_in,
    roles_at,
    series_in,
)
from engine.networks.formats.ratios import (
    COUNTS,
    MEASURES,
    has_shares,
    measures_in,
    roles_of_share,
    with_measures,
    without_odd_ratios,
)
from engine.networks.formats.scales import shares_in
from engine.networks.formats.tables.evidence import first_end
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.titles import (
    is_count_of,
    is_delivery_ratio,
    is_loss,
    is_neighbour,
    is_time,
    meaning_of,
    word_and_unit,
)

MOST_COLUMNS = 20
FEW_COLUMNS = 4
"""Among more columns than these, a zero below an unknown name is an attribute like any other."""

Columns = dict[str, int]
Pairs = Sequence[tuple[str, ...]]


def with_rivals_of_links(content: Content, readings: list[Reading]) -> list[Reading]:
    """The readings, with the rivals of the likeliest edge lists and of the positions after each of these readings."""
    lists = sorted((r for r in readings if r.format == "edgelist"), key=lambda r: -r.fit)
    likeliest = lists[:1] + [r for r in lists[1:2] if r.fit and lists[0].fit == Fit.BY_HEADER]
    found: list[Reading] = []
    for reading in readings:
        table = table_of(content.chosen((), reading.header))
        if reading.format == "edgelist" and table.rows and not table.is_ours:
            table = without_odd_ratios(table)
            roles = reading.columns or ("-",) * first_end(table) + ("source", "target")
            used = {end: roles.index(end) for end in ("source", "target")}
            measures, is_likely = with_measures(table, used), reading in likeliest
            if (exact := _roles(used, measures)) != roles:  # a role would count missing ratios as 0
                is_default = not lists[1:] and used.items() <= table.columns.items()
                reading = reading._replace(columns=() if is_default else exact)
            if not is_likely:
                found.append(reading)
                continue
            first, *others = with_rivals(table, reading, used, measures)
            rivals = [
                *_next_hops(table, reading, used),
                *_grouped(table, reading, used, measures),
                *other_ratios(table, reading, used, measures),
                *others,
            ]
            found += [first, *rivals[: None if reading.fit else 1]]
        elif reading.format == "csv" and reading.fit == Fit.BY_HEADER:
            found += [reading, *_with_neighbours(table_of(content))]
        else:
            found.append(reading)
    return found


def other_ratios(table: Table, reading: Reading, used: Columns, measures: Columns) -> list[Reading]:
    """The readings that take the delivery ratios from other columns."""
    doubt = table.error(None, "other --columns", "ambiguous: which columns are delivery ratios")
    rival = reading._replace(fit=min(reading.fit, Fit.DOUBTFUL), doubt=doubt)
    return [rival._replace(columns=_roles(used | way, measures)) for way in measures_in(table, used)[1:]]


def _grouped(table: Table, reading: Reading, used: Columns, measures: Columns) -> list[Reading]:
    """The reading in which an empty end repeats the cell above, as in pivot tables and the levels of a pandas index."""
    (end, k), (other, j) = sorted(used.items(), key=lambda item: item[1])
    cells = [cell for cell, far in zip(cells_of(table, k), cells_of(table, j), strict=True) if far]
    is_repeated = not k and any(a == b != "" for a, b in pairwise(cells))
    if all(cells) or not cells[0] or is_repeated or (is_neighbour(table.title(k)) and cells.count("") == 1):
        return []
    doubt = table.error(None, "", f"ambiguous: an empty cell in {table.title(k)} may repeat the cell above")
    columns = tuple("group" if role == end else role for role in _roles({end: k, other: j}, measures))
    return [reading._replace(fit=min(reading.fit, Fit.DOUBTFUL), columns=columns, doubt=doubt)]


def _next_hops(table: Table, reading: Reading, used: Columns) -> Iterator[Reading]:
    """The reading of a routing table, whose links lead to the next hop instead of the destination."""
    for k, title in enumerate(table.titles[:MOST_COLUMNS]):
        is_named = k not in used.values() and word_and_unit(title)[0].startswith("nexthop")
        if is_named and not set(table.column(used["target"])).isdisjoint(table.column(k)):
            doubt = table.error(None, "", "ambiguous: the rows may be routes instead of links")
            columns = roles_at(source=used["source"], target=k)
            yield reading._replace(fit=min(reading.fit, Fit.DOUBTFUL), columns=columns, doubt=doubt)


def _roles(columns: Columns, measures: Columns) -> tuple[str, ...]:
    """The value of `--columns` for these columns. It names the measures that a `-` would switch off."""
    kept = {role: k for role, k in measures.items() if role == "state" or MEASURES.isdisjoint(columns)}
    kept = {role: k for role, k in kept.items() if role in ("state", "back", *MEASURES)}
    return roles_at(**kept | columns if any(k < max(columns.values()) for k in kept.values()) else columns)


def _with_neighbours(table: Table) -> Iterator[Reading]:
    """Positions with the links that another column lists. Plain numbers may be ids by chance, so they need a name."""
    place = ("x", "y", "z") if table.has("x", "y") else ("latitude", "longitude")
    used = {"id": 0} | {role: k for role, k in table.columns.items() if role in ("id", "name", *place)}
    ids = cells_of(table, used["id"])
    nodes = set(ids)
    for k in sorted({*range(min(MOST_COLUMNS, len(table.titles)))} - {*used.values()}):
        lists = [[cell] if cell in nodes else listed_in(cell) for cell in cells_of(table, k)]
        ends = [
            end for node, row in zip(ids, lists, strict=True) for end in row if end not in (node, *MISSING)
        ]
        is_evident = (
            nodes.issuperset(ends) and not table.is_numeric(k) and not "".join(table.column(k)).isdigit()
        )
        if ends and len({*used.values()}) == len(used) and (is_evident or has_neighbours(table, k)):
            doubt = table.error(None, "", f"ambiguous: {table.title(k)} may list the links")
            yield Reading("csv", Fit.DOUBTFUL, roles_at(**used, target=k), doubt=doubt)


def with_rivals(table: Table, reading: Reading, used: Columns, measures: Columns) -> list[Reading]:
    """The reading, which uses these columns, and the readings that also use a column which may change the network."""
    width = min(MOST_COLUMNS, max([len(table.titles), *(len(row.cells) for row in table.rows)]))
    meanings = {k: meaning_of(table.titles[k]) if table.titles[k:] else "" for k in range(width)}
    # A ratio in a single column may be missing, so it has a rival.
    taken = used if measures.keys().isdisjoint(("back", *COUNTS)) else measures
    others = {k: meaning for k, meaning in meanings.items() if k not in taken.values()}
    if not others:
        return [reading]
    pairs = list(zip(cells_of(table, used["source"]), cells_of(table, used["target"]), strict=True))
    fit, first = min(reading.fit, Fit.DOUBTFUL), None if table.titles else table.rows[0]

    def rival(columns: Columns, problem: str) -> Reading:
        name = "contact-intervals" if "start" in columns else "contacts" if "time" in columns else "edgelist"
        return Reading(name, fit, _roles(columns, measures), reading.header, table.error(first, "", problem))

    timed = [used | times for times in _times(table, pairs, others, used)][:2]
    if "time" in used:
        timed = [{"start" if role == "time" else role: k for role, k in found.items()} for found in timed]
    found = [rival(columns, "ambiguous: a column may say when links exist") for columns in timed]
    if timed and reading.format == "edgelist":  # it is doubtful even if the times cannot be read
        allowed = "--columns with time, source and target, if the links change over time"
        doubt = reading.doubt or table.error(first, allowed, "ambiguous: links with a time")
        reading = reading._replace(fit=fit, doubt=doubt)
    for columns in [used] if len(used) > 2 else [*timed[:1], used]:
        unused = {k: meaning for k, meaning in others.items() if k not in columns.values()}
        for role, k in _switches(table, pairs if len(columns) > 2 else [], unused):
            found.append(
                rival(columns | {role: k}, f"ambiguous: {table.title(k)} may say which rows are links")
            )
        for k in (k for k in unused if len(columns) > 2 and has_shares(table, k)):
            problem = f"ambiguous: {table.title(k)} may be a delivery ratio"
            found[:0] = [rival(columns | {role: k}, problem) for role in roles_of_share(table.title(k))]
    return [reading, *found[:4]]


def _repeats(pairs: Pairs) -> list[tuple[int, int]]:
    """Each row of a pair that has occurred before, with the previous row of that pair."""
    latest: dict[tuple[str, ...], int] = {}
    found = []
    for row, pair in enumerate(pairs):
        found += [(latest[pair], row)] if pair in latest else []
        latest[pair] = row
    return found


def _switches(table: Table, pairs: Pairs, others: dict[int, str]) -> Iterator[tuple[str, int]]:
    """The columns that would remove some of the links, with their roles. `pairs` is empty for static links."""
    values = {k: set(cells_of(table, k)) for k in others}
    flags = [k for k in others if values[k] <= FLAGS.keys()]  # several such columns describe a link
    repeats = _repeats([tuple(sorted(pair)) for pair in pairs]) if 2 in map(len, values.values()) else []
    for k, meaning in others.items():
        if len(values[k]) < 2 or meaning == "property" or table.is_counted(k):
            continue
        levels = set(map(level_in, values[k].difference(MISSING)))
        cells, is_binary = cells_of(table, k), len(values[k]) == 2
        is_word = not values[k].isdisjoint(STATES)
        if meaning in ("attribute", "time", "duration") and None not in levels and not is_word:
            continue
        is_alone = len(others) <= FEW_COLUMNS and (k not in flags or len(flags) == 1)
        has_zero = 0 in levels and is_alone and bool(table.titles or is_word or (pairs and is_binary))
        if None not in levels and meaning == "quality":
            is_share = has_shares(table, k) or is_delivery_ratio(table.title(k)) or is_loss(table.title(k))
            roles = [*roles_of_share(table.title(k))] if is_share else ["state"]
            if not pairs and levels == {0, 1} and is_count_of("received", table.title(k)):
                roles.insert(0, "pdr")  # each row may be a packet
        elif (
            (None not in levels and has_zero)
            or (meaning in ("", "state") and any(map(FAILURE.fullmatch, values[k])))
            or ("inf" in values[k] and table.title(k).lower() in ("etx", "cost", "metric"))
            or (meaning == "state" and (is_binary or is_word))
            or (is_binary and repeats and all(cells[i] != cells[j] for i, j in repeats))
        ):
            is_plain = not values[k].isdisjoint(STATES.keys() - FLAGS.keys())  # `down` has no second meaning
            roles = ["state", "loss"] if is_binary and not is_plain and levels <= {0, 1, None} else ["state"]
            roles += roles_of_share(table.title(k)) if has_shares(table, k) else ()
        else:
            continue
        if any(min(s := shares_in(table, role, k)) == 0 < max(s) for role in roles):
            yield from ((role, k) for role in roles)


def _times(table: Table, pairs: Pairs, others: dict[int, str], used: Columns) -> Iterator[Columns]:
    """The columns that may hold the times of static links, or the ends or durations of contacts."""
    if "start" in used:
        return
    series = {k: series_in(table, k) for k, meaning in others.items() if meaning in ("", "time", "duration")}
    series = {k: values for k, values in series.items() if values}
    if "time" in used:
        starts = series_in(table, used["time"])
        for k in (k for k, values in series.items() if others[k] or not set(values) <= {0, 1}):
            yield from [{"end": k}] if are_intervals(starts, series[k]) else []
            yield {"duration": k}
        return
    again = _repeats([tuple(sorted(pair)) for pair in pairs]) if len(series) > 1 else []
    for (j, starts), (k, values) in pairwise(series.items()):
        is_named, are_ends = (
            bool(others[j] and others[k]),
            are_intervals(starts, values) and others[k] != "duration",
        )
        ends = values if are_ends else [a + b for a, b in zip(starts, values, strict=True)]
        is_series = all(starts[a] < starts[b] >= ends[a] for a, b in again) and len(set(starts)) > 1
        are_mingled = len(starts) > 4 and max(starts) > min(values)  # unlike two unrelated quantities
        is_log = (
            are_ends and bool(table.titles) and len(set(values)) > 1 and (_goes_on(starts) or are_mingled)
        )
        if (is_named and (are_ends or others[k] == "duration")) or (is_series and (again or is_log)):
            yield {"start": j, "end" if are_ends else "duration": k}
    again = _repeats(pairs)
    for k in others:
        values = [] if others[k] == "duration" else series.get(k, [])
        grows = bool(values) and len(again) > 3 and all(values[a] < values[b] for a, b in again)
        if is_time(table.title(k)) or (again and (table.has_times(k) or _goes_on(values) or grows)):
            yield {"time": k}


def _goes_on(times: list[float]) -> bool:
    return len(times) > 2 and sorted(times) == times != times[::-1]

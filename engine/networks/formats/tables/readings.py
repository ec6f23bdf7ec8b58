"""Every reading of a table that fits: by its header if that names the columns, and otherwise by its values.

Nothing is chosen here. `engine.networks.formats.choice` compares the readings, and asks the user if they differ.
"""

import re
from dataclasses import replace
from itertools import chain, combinations, pairwise

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import SEPARATOR, are_alike, is_bracketed, listed_in
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import (
    DATA,
    Table,
    are_intervals,
    has_neighbours,
    notes_on_ends,
    roles_at,
    series_in,
)
from engine.networks.formats.ratio_notes import doubt_of_losses
from engine.networks.formats.ratios import may_be_directed
from engine.networks.formats.tables import evidence
from engine.networks.formats.tables.adjacency import are_lists, blocks_in, lists_in
from engine.networks.formats.tables.evidence import LINK_EXTENSIONS, LIST_EXTENSIONS, NAMES, Ends, first_end
from engine.networks.formats.tables.header import may_be_header
from engine.networks.formats.tables.matrix import MATRICES, mark_in, matrix_in
from engine.networks.formats.tables.positions import position_readings, untitled_columns
from engine.networks.formats.tables.rows import BLANK
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.tables.tossim import is_tossim
from engine.networks.formats.titles import are_paired, pairs_of, sender_first

MOST_COLUMNS = 8  # in which the ends of links are looked for

_NETWORKX = re.compile(r"#.*\n# GMT ")
_NO_TABLES = re.compile(r"\.(py|js|ts|c|h|cc|cpp|java|go|rs|sh|sql|log|md|rst|ini|cfg|conf|toml|ya?ml)")


def readings_of(content: Content) -> list[Reading]:
    """The readings as a static network. Raises ScenarioError where the text cannot be divided into one table."""
    table = table_of(content)
    if content.columns and not table.has("source", "target"):
        return [Reading("csv")] if table.is_placed and not table.has("time", "id") else []
    if content.columns or table.is_ours:
        return [Reading("edgelist", Fit.POSSIBLE if {"time", "start"} & {*table.columns} else Fit.BY_VALUES)]
    if table.divider == "->" and table.column(3):
        doubt = table.error(table.rows[0], "", "ambiguous: the words around the arrows may be parts of names")
        return [Reading("edgelist", Fit.DOUBTFUL, roles_at(source=k, target=k + 1), 0, doubt) for k in (2, 0)]
    matrix = matrix_in(table) if content.extension not in LINK_EXTENSIONS else None
    as_matrix = [Reading("matrix", matrix.fit)] if matrix and (matrix.fit or matrix.names) else []
    if matrix and as_matrix and (mark := mark_in(matrix.entries)):
        doubt = table.error(table.rows[0], "", f"ambiguous: {mark:g} may mean that there is no link")
        as_matrix = [Reading(name, matrix.fit, doubt=doubt) for name in MATRICES[::-1]]
    if matrix and as_matrix and (losses := doubt_of_losses(table, matrix.entries)):
        as_matrix = [Reading(r.format, min(r.fit, Fit.DOUBTFUL), doubt=losses) for r in as_matrix]
    if table.has("source", "target") or table.is_placed:  # the nodes of a matrix may be called x and y
        return as_matrix if matrix and matrix.fit and not table.titles[0] else _by_header(table) + as_matrix
    if not table.rows or _NO_TABLES.fullmatch(content.extension):
        return []
    has_pairs = any(table.column(1)) or any(row.cells[1:] for row in lists_in(table))
    if (declared := _declared(content, table)) or not has_pairs:
        return declared
    if matrix and matrix.is_certain:
        return as_matrix
    return as_matrix + (_by_unknown_header(table) if table.titles else _by_values(content, table))


def _links(ends: Ends, fit: Fit, doubt: ScenarioError | None = None) -> Reading:
    """The edge list between two columns. A doubt lowers its fit."""
    if fit > Fit.DOUBTFUL and (doubt := doubt or evidence.odd_end(ends.table, ends)):
        fit = Fit.DOUBTFUL
    # The order of the ends also numbers the nodes, so it changes only where a direction can matter.
    directed = sender_first(ends.table.titles, ends.at)
    a, b = directed if directed != ends.at and may_be_directed(ends.table) else ends.at
    columns = roles_at(source=a, target=b) if ends.table.titles or ends.at != (0, 1) else ()
    return Reading("edgelist", fit, columns, doubt=doubt)


def _all_ends(table: Table) -> list[Ends]:
    """The pairs of columns that could hold the ends of links, the likeliest first."""
    start, filled = first_end(table), filter(table.column, range(MOST_COLUMNS))
    found = (Ends(table, a, b) for a, b in combinations(filled, 2) if a in (b - 1, start))
    linked = (e for e in found if e.pairs)
    usable = [e for e in linked if e.are_paired or not (e.are_values or table.has_times(e.at[0]))]
    return sorted(usable, key=lambda e: (not e.are_paired, not e.is_graph, not e.is_tight, e.at[1] - e.at[0]))


def _rivals(ends: Ends, are_times: bool = False) -> list[Reading]:
    """The links between other columns whose values form a graph. If the ends `are_times`, any other ids are rivals."""
    others = [e for e in _all_ends(ends.table) if e.at != ends.at and e.are_ids and not e.may_be_measures]
    beside = [e for e in others if are_times and {*e.at}.isdisjoint(ends.at)]
    graphs = [e for e in others if e.is_tight and (e.overlap or e.are_paired)]
    return [_links(e, Fit.DOUBTFUL) for e in beside or graphs]


def _offers(ends: Ends, doubt: ScenarioError, fit: Fit = Fit.POSSIBLE) -> list[Reading]:
    """The links from which the user may choose if nothing speaks for these two columns."""
    return [_links(other, fit, doubt) for other in _all_ends(ends.table)[:3] or [ends]]


def _by_header(table: Table) -> list[Reading]:
    """The positions, and each pair of columns that the header names as ends. `tx, rx` and `start, end` need evidence."""
    pairs = [Ends(table, *at) for at in pairs_of(table.titles)[:MOST_COLUMNS]]
    cells = [list(chain(*ends.pairs)) for ends in pairs]  # the same links may be given by ids and by names
    named = [ends for k, ends in enumerate(pairs) if not any(are_alike(cells[k], c) for c in cells[:k])]
    ids = set(table.column(table.columns["id"])) if table.has("id") else set()
    plain = [ends for ends in named if not ends.may_be_measures]
    plain = [ends for ends in plain if not ends.are_values] or ([] if ids and table.is_placed else plain[:1])
    known, fit = plain[0].nodes if plain else ids, Fit.BY_HEADER if table.rows else Fit.BY_VALUES
    found = [_links(ends, fit) for ends in plain]
    for ends in (ends for ends in named if ends.may_be_measures and ends.pairs and not ends.are_values):
        is_graph = (ends.is_dense if ids else ends.is_tight) and not (plain or ends.has_loops)
        found += [_links(ends, fit)] if is_graph or not ends.are_numbers or ends.nodes <= known else []
    for ends in plain[:1]:  # even `from` and `to` may be times, while the ends have names that we do not know
        is_since = table.title(ends.at[0]).lower() in ("from", "von") and not ends.is_dense
        are_times = is_since and (ends.are_values or ends.at[0] > 1)
        are_times = are_times and are_intervals(*(series_in(table, k) for k in ends.at))
        is_loose = is_since and ends.are_numbers and not ends.is_tight
        found += _rivals(ends, are_times) if ends.are_values or is_loose or are_times else []
        if table.rows[1:] and len(table.titles) == 2 and table.is_key(0) and _has_lists(ends):
            found.append(Reading("adjlist", Fit.DOUBTFUL))
    if table.is_placed and (not plain or (len(ids) == len(table.rows) and not known <= ids)):
        found.append(_positions(table, Fit.BY_VALUES if 0 < len(ids) < len(table.rows) else fit))
    return found or _by_unknown_header(table)


def _has_lists(ends: Ends) -> bool:
    """Whether the second column has cells such as `['b', 'c']`, `{b,c}` or `b;c`, and the first column has none."""
    lists = [cell for cell in ends.nodes if is_bracketed(cell) or SEPARATOR.search(cell)]
    has_nodes = any(cell[0] in "[{" or not ends.nodes.isdisjoint(listed_in(cell)) for cell in lists)
    return has_nodes and set(ends.table.column(0)).isdisjoint(lists)


def _positions(table: Table, fit: Fit) -> Reading:
    """Rows that have no id, but a time or dates in their order, may be the track of a node."""
    has_ids = table.has("id") or (table.is_key(0) and not (0 in table.columns.values() or table.has_times(0)))
    if has_ids or not any(map(table.is_clock, range(len(table.titles)))):
        return Reading("csv", fit)
    doubt = table.error(None, "--columns with time and id", "ambiguous: positions with a time")
    return Reading("csv", Fit.POSSIBLE, doubt=doubt)


def _by_unknown_header(table: Table) -> list[Reading]:
    """The first two columns are links if they form a graph, and if nothing suggests that each row is a node."""
    start, width = first_end(table), min(MOST_COLUMNS, len(table.titles))
    found = [Reading("adjlist", Fit.POSSIBLE)] * are_lists(table)
    if table.titles[0].lower() == "id" and table.is_key(0) and not found:  # the ids of the links
        start = int((later := Ends(table, 1, 2)).are_paired and later.is_graph and later.is_tight)
    ends = Ends(table, start, start + 1)
    if of_nodes := table.columns.get("id") == start == 0 and not table.has("target"):
        lists = [k for k in range(width) if has_neighbours(table, k)]
        is_plain = not notes_on_ends(table, ends.pairs)
        has_lists = width == 2 and table.title(1).lower().endswith(("s", "list")) and _has_lists(ends)
        if lists == [*range(1, width)] and (found or has_lists or (is_plain and lists[1:])):
            return [Reading("adjlist")]
        recur = ends.overlap or not table.is_key(0) or set() < ends.right <= set(table.column(0))
        fits = lists == [1] and is_plain and not ends.are_values and recur
        fits &= not any(title.endswith(table.title(1)) for title in table.titles[2:width])  # `backup_parent`
    else:
        texts = [k for k in range(width) if not (k in ends.at or table.is_numeric(k) or table.has_times(k))]
        has_keys = ends.are_numbers and any(map(table.is_key, texts + [start] * (width > start + 3)))
        is_simple = len(set(ends.pairs)) == len(ends.pairs) and (ends.is_tight or len(ends.pairs) >= 20)
        is_matrix = start and width > 3 and set(table.column(0)) <= set(table.titles)
        fits = ends.is_graph and (ends.are_paired or (is_simple and not has_keys))
        fits &= not is_matrix and 0 not in texts
    if fits and not ends.may_be_measures and not table.has_times(start):
        found += [_links(ends, Fit.BY_VALUES), *([] if ends.are_paired or of_nodes else _rivals(ends))]
    else:
        is_list = of_nodes and not ends.overlap and not any(map(table.is_numeric, range(1, width)))
        problem = "a table of nodes without links or positions" if is_list else "unknown column names"
        problem = f"ambiguous: {table.title(1)} may name neighbours" if of_nodes and 1 in lists else problem
        allowed = f"{NAMES} or id, latitude, longitude; or other --columns"
        found += _offers(ends, table.error(None, allowed, problem))
    numeric = list(filter(table.is_numeric, range(width)))
    for x, y in [*pairwise(numeric[1:] if numeric[:3] == [0, 1, 2] else numeric)][:2]:
        found += position_readings(table, roles_at(id=0, x=x, y=y) if x else roles_at(x=x, y=y))
    return found


def _declared(content: Content, table: Table) -> list[Reading]:
    """The format that keywords, NetworkX's comment or the extension declare."""
    if all(is_tossim(row.cells) for row in table.rows):
        return [Reading("tossim")]
    is_networkx, blocks = _NETWORKX.match(content.text) is not None, blocks_in(table)
    has_data = any(row.cells[-1] == DATA for row in table.rows)
    if blocks and (has_data or (is_networkx and len(blocks) == len(table.rows))):
        return [Reading("multiline-adjlist")]
    rows = lists_in(table) if is_networkx or content.extension in LIST_EXTENSIONS else []
    nodes, problem = {row.cells[0] for row in rows}, "ambiguous: neighbours or parts of names"
    for row in rows:  # NetworkX gives each node a line of its own. If a node has none, names were cut apart.
        if DATA in row.cells or (is_networkx and not nodes.issuperset(row.cells)):
            return [Reading("adjlist", Fit.DOUBTFUL, doubt=table.error(row, "another delimiter", problem))]
    return [Reading("adjlist")] if rows else []


def _by_values(content: Content, table: Table) -> list[Reading]:
    """A table without an evident header. Its first row may still be a header, or count the nodes and links."""
    found, counts = _of_rows(content, table), evidence.begins_with_counts(table)
    size, first = counts or 1, table.rows[0]
    may_be = content.extension not in LINK_EXTENSIONS or are_paired(first.cells)
    may_be = may_be and any(reading.format for reading in found) and may_be_header(table)
    if content.header is not None or not (counts or may_be):
        return found
    doubt = table.error(first, "", f"ambiguous: {'counts' if counts else 'a header'} or a link")
    choices = {table.rows[size - 1].line: _of_rows(content, replace(table, rows=table.rows[size:])), 0: found}
    return [reading.doubted(line, doubt) for line, readings in choices.items() for reading in readings]


def _of_rows(content: Content, table: Table) -> list[Reading]:
    """Rows of data as neighbours, as positions, and as links between the first two columns or between later columns."""
    start, widths = first_end(table), {len(row.cells) for row in table.rows}
    ends, odd = Ends(table, start, start + 1), evidence.odd_row(table, start)
    as_links = _links(ends, Fit.BY_VALUES, evidence.two_tables(table, ends))
    if content.extension in LINK_EXTENSIONS and not odd:
        return [as_links]
    found = [Reading("adjlist")] * (content.extension not in LINK_EXTENSIONS and are_lists(table))
    if found and len(widths) > 2:
        return found
    columns = untitled_columns(table) or ()
    are_places, are_links = evidence.places_or_links(table, ends, columns)
    found += position_readings(table, columns) if are_places else []
    doubt = table.error(table.rows[0], f"{NAMES}; or --columns", "these numbers may mean several things")
    if odd and not found and ends.are_numbers and ends.is_graph:  # such as contacts with their times
        return _offers(ends, doubt, Fit.DOUBTFUL)
    if odd:
        others = [e for e in _all_ends(table)[:3] if e.pairs[1:] and (e.overlap or e.is_tight)]
        found += [_links(other, Fit.POSSIBLE, odd) for other in others]
        is_ragged = len(widths) > 1 and BLANK not in content.text
        return [Reading("adjlist" if is_ragged else "", Fit.POSSIBLE, doubt=odd), *found]
    if min(widths) > 2 and not start and evidence.are_ends_later(ends, later := Ends(table, 1, 2)):
        found.append(_links(later, Fit.DOUBTFUL))
    if not are_links:
        return found or [Reading(name, Fit.POSSIBLE, doubt=doubt) for name in ("edgelist", "csv")]
    if evidence.are_words(table, ends):
        doubt = table.error(table.rows[0], NAMES, "no network format recognised: words, perhaps not links")
        return found + _offers(ends, doubt)
    return [as_links, *found]

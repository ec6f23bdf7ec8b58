"""Every reading of a table that fits: by its header if that names the columns, and otherwise by its values.

Nothing is chosen here. `engine.networks.formats.choice` compares the readings, and asks the user if they differ.
"""

import re
from dataclasses import replace
from itertools import combinations, islice, pairwise

from engine.core.errors import ScenarioError
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.format import Content
from engine.networks.formats.stated import has_neighbours
from engine.networks.formats.tables import evidence
from engine.networks.formats.tables.adjacency import are_lists, blocks_in, lists_in
from engine.networks.formats.tables.evidence import LINK_EXTENSIONS, LIST_EXTENSIONS, NAMES, Ends, first_end
from engine.networks.formats.tables.header import may_be_header
from engine.networks.formats.tables.links import doubts
from engine.networks.formats.tables.matrix import matrix_in
from engine.networks.formats.tables.positions import position_readings, untitled_columns
from engine.networks.formats.tables.rows import BLANK, DATA
from engine.networks.formats.tables.table import Table, roles_at, table_of
from engine.networks.formats.tables.tossim import is_tossim
from engine.networks.formats.titles import are_paired, may_be_measures, pairs_of

MOST_COLUMNS = 8  # in which the ends of links are looked for

_SINCE = ("from", "von")
_NETWORKX = re.compile(r"#.*\n# GMT ")
_NO_TABLES = re.compile(r"\.(py|js|ts|c|h|cc|cpp|java|go|rs|sh|sql|log|md|rst|ini|cfg|conf|toml|ya?ml)")


def readings_of(content: Content) -> list[Reading]:
    """The readings as a static network. Raises ScenarioError where the text cannot be divided into one table."""
    table = table_of(content)
    if content.columns and not table.has("source", "target"):
        return [Reading("csv")] if table.is_placed and not table.has("time", "id") else []
    if content.columns or table.is_ours:
        return [Reading("edgelist", Fit.POSSIBLE if {"time", "start"} & {*table.columns} else Fit.BY_VALUES)]
    if table.divider == "->" and any(row.cells[3:] for row in table.rows):
        doubt = table.error(table.rows[0], "", "ambiguous: the words around the arrows may be parts of names")
        return [Reading("edgelist", Fit.DOUBTFUL, roles_at(source=k, target=k + 1), 0, doubt) for k in (2, 0)]
    matrix = matrix_in(table) if content.extension not in LINK_EXTENSIONS else None
    as_matrix = [Reading("matrix", matrix.fit)] if matrix and (matrix.fit or matrix.names) else []
    if table.has("source", "target") or table.is_placed:  # the nodes of a matrix may be called x and y
        return as_matrix if matrix and matrix.fit and not table.titles[0] else _by_header(table) + as_matrix
    if not table.rows or _NO_TABLES.fullmatch(content.extension):
        return []
    if (declared := _declared(content, table)) or not any(any(row.cells[1:]) for row in lists_in(table)):
        return declared
    if matrix and matrix.is_certain:
        return as_matrix
    return as_matrix + (_by_unknown_header(table) if table.titles else _by_values(content, table))


def _links(table: Table, ends: Ends, fit: Fit, doubt: ScenarioError | None = None) -> Reading:
    """The edge list between two columns. A doubt lowers its fit."""
    if fit > Fit.DOUBTFUL and (doubt := doubt or evidence.odd_end(table, ends)):
        fit = Fit.DOUBTFUL
    columns = roles_at(source=ends.at[0], target=ends.at[1]) if table.titles or ends.at != (0, 1) else ()
    return Reading("edgelist", fit, columns, doubt=doubt)


def _other_ends(table: Table, *taken: int) -> list[Ends]:
    """The pairs of columns, except these columns, that could hold the ends of links; the likeliest first."""
    width = min(MOST_COLUMNS, max((len(row.cells) for row in table.rows), default=0))
    pairs = sorted(combinations(sorted({*range(width)} - {*taken}), 2), key=lambda at: at[1] - at[0])
    found = (Ends(table, a, b) for a, b in pairs if b == a + 1 or a == first_end(table))
    usable = [
        e for e in found if e.pairs and (e.are_paired or not (e.are_values or table.has_times(e.at[0])))
    ]
    return sorted(usable, key=lambda e: (not e.are_paired, not e.is_graph, not e.is_tight, e.has_loops))


def _by_header(table: Table) -> list[Reading]:
    """The positions, and each pair of columns that the header names as ends. `tx, rx` and `start, end` need evidence."""
    pairs = [Ends(table, *at) for at in pairs_of(table.titles)[:MOST_COLUMNS]]
    named = [ends for k, ends in enumerate(pairs) if not any(map(ends.renames, pairs[:k]))]
    ids = set(table.column(table.columns["id"])) if table.has("id") else set()
    plain = [ends for ends in named if not may_be_measures(table.titles, ends.at)]
    plain = [ends for ends in plain if not ends.are_values] or ([] if ids and table.is_placed else plain[:1])
    known, fit = plain[0].nodes if plain else ids, Fit.BY_HEADER if table.rows else Fit.BY_VALUES
    found = [_links(table, ends, fit) for ends in plain]
    for ends in (ends for ends in named if ends not in plain and ends.pairs and not ends.are_values):
        may_count = bool(ids) and ends.are_numbers and not ends.is_dense
        if not ends.are_numbers or ends.nodes <= known or (ends.is_tight and not (plain or ends.has_loops)):
            found.append(_links(table, ends, Fit.DOUBTFUL if may_count else fit))
    # Even `from` and `to` may be times, while the ends have names that we do not know.
    loose = [e for e in plain if e.are_numbers and not e.is_tight and table.title(e.at[0]).lower() in _SINCE]
    if found and all(ends.are_values or ends in loose for ends in plain):
        others = _other_ends(table, *table.columns.values())
        found += _rivals(table, [e for e in others if e.is_graph or (e.are_paired and not e.are_values)])
    if table.is_placed and (not plain or (len(ids) == len(table.rows) and not known <= ids)):
        found.append(_positions(table, Fit.BY_VALUES if 0 < len(ids) < len(table.rows) else fit))
    return found or _by_unknown_header(table)


def _rivals(table: Table, others: list[Ends]) -> list[Reading]:
    """The links between other columns, where the values form a graph although no name says so."""
    others = [ends for ends in others if not may_be_measures(table.titles, ends.at)]
    return [_links(table, ends, Fit.DOUBTFUL) for ends in others if ends.is_tight and not ends.has_loops]


def _positions(table: Table, fit: Fit) -> Reading:
    """Rows that have a time but no id may be the track of a node."""
    times = [k for k in range(len(table.titles)) if table.has_times(k) or table.title(k).startswith("time_")]
    if not times or table.has("id") or (table.is_key(0) and 0 not in (*times, *table.columns.values())):
        return Reading("csv", fit)
    doubt = table.error(None, "--columns with time and id", "ambiguous: positions with a time")
    return Reading("csv", Fit.POSSIBLE, doubt=doubt)


def _by_unknown_header(table: Table) -> list[Reading]:
    """The first two columns are links if they form a graph, and if nothing suggests that each row is a node."""
    start, width = first_end(table), min(MOST_COLUMNS, len(table.titles))
    if table.titles[0].lower() == "id" and table.is_key(0) and not are_lists(table):  # the ids of the links
        start = int((later := Ends(table, 1, 2)).are_paired and later.is_graph and later.is_tight)
    ends, numeric = Ends(table, start, start + 1), list(filter(table.is_numeric, range(width)))
    if of_nodes := table.columns.get("id") == start == 0 and not table.has("target"):
        lists, is_plain = [k for k in range(width) if has_neighbours(table, k)], not doubts(table, ends.pairs)
        if lists == [*range(1, width)] and (are_lists(table) or (is_plain and lists[1:])):
            return [Reading("adjlist")]
        fits = lists == [1] and is_plain and not ends.are_values and (ends.overlap or not table.is_key(0))
        fits &= not any(title.endswith(table.title(1)) for title in table.titles[2:width])  # `backup_parent`
    else:
        texts = [k for k in range(width) if k not in (*ends.at, *numeric) and not table.has_times(k)]
        has_keys = ends.are_numbers and any(map(table.is_key, texts + [start] * (width > start + 3)))
        is_simple = len(set(ends.pairs)) == len(ends.pairs) and (ends.is_tight or len(ends.pairs) >= 20)
        is_matrix = 0 in texts or (start and width > 3 and set(table.column(0)) <= set(table.titles))
        fits = ends.is_graph and not is_matrix and (ends.are_paired or (is_simple and not has_keys))
    others, found = _other_ends(table), [Reading("adjlist", Fit.POSSIBLE)] * are_lists(table)
    if fits and not may_be_measures(table.titles, ends.at) and not table.has_times(start):
        others = [] if ends.are_paired or of_nodes else [e for e in others if e.is_graph and e.at != ends.at]
        found += [_links(table, ends, Fit.BY_VALUES), *_rivals(table, others)]
    else:
        problem = (
            "a table of nodes without links or positions"
            if of_nodes and not any(e.overlap for e in others)
            else "unknown column names"
        )
        doubt = table.error(None, f"{NAMES} or id, latitude, longitude; or other --columns", problem)
        found += [_links(table, other, Fit.POSSIBLE, doubt) for other in others[:3] or [ends]]
    for x, y in islice(pairwise(numeric[1:] if numeric[:3] == [0, 1, 2] else numeric), 2):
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
    found, first, has_counts = _of_rows(content, table), table.rows[0], evidence.begins_with_counts(table)
    may_be = content.extension not in LINK_EXTENSIONS or are_paired(first.cells)
    may_be = may_be and any(reading.format for reading in found) and may_be_header(table.rows, table.divider)
    if content.header is not None or not (has_counts or may_be):
        return found
    doubt = table.error(first, "", f"ambiguous: {'counts' if has_counts else 'a header'} or a link")
    choices = {first.line: _of_rows(content, replace(table, rows=table.rows[1:])), 0: found}
    return [reading.doubted(line, doubt) for line, readings in choices.items() for reading in readings]


def _of_rows(content: Content, table: Table) -> list[Reading]:
    """Rows of data as neighbours, as positions, and as links between the first two columns or between later columns."""
    is_edge_list, start = content.extension in LINK_EXTENSIONS, first_end(table)
    found = [Reading("adjlist")] if not is_edge_list and are_lists(table) else []
    widths = {len(row.cells) for row in table.rows}
    if found and len(widths) > 2:
        return found
    ends, columns = Ends(table, start, start + 1), untitled_columns(table) or ()
    are_places, are_links = (False, True) if is_edge_list else evidence.places_or_links(table, ends, columns)
    found += position_readings(table, columns) if are_places else []
    if odd := evidence.odd_row(table, start):
        is_wide = not found and ends.are_numbers and ends.is_graph  # such as contacts with their times
        fit, others = Fit.DOUBTFUL if is_wide else Fit.POSSIBLE, _other_ends(table)
        odd = table.error(table.rows[0], NAMES, "these numbers may mean several things") if is_wide else odd
        found += [_links(table, e, fit, odd) for e in others[:3] if e.pairs[1:] and (e.overlap or e.is_tight)]
        is_ragged = len(widths) > 1 and BLANK not in content.text
        return [Reading("adjlist" if is_ragged else "", Fit.POSSIBLE, doubt=odd), *found]
    if min(widths) > 2 and not start and not is_edge_list and evidence.are_ends_later(table, ends):
        found.append(_links(table, Ends(table, 1, 2), Fit.DOUBTFUL))
    if not are_links:
        doubt = table.error(table.rows[0], f"{NAMES}; or --columns", "these numbers may mean several things")
        return found or [Reading(name, Fit.POSSIBLE, doubt=doubt) for name in ("edgelist", "csv")]
    if not is_edge_list and evidence.are_words(table, ends):
        doubt = table.error(table.rows[0], NAMES, "no network format recognised: words, perhaps not links")
        return [*found, *(_links(table, e, Fit.POSSIBLE, doubt) for e in _other_ends(table)[:3] or [ends])]
    return [_links(table, ends, Fit.BY_VALUES, evidence.two_tables(table, ends)), *found]

"""What the values of a table say where no header does: whether two columns hold nodes, and the reasons for doubt."""

import re
from collections import Counter

from engine.core.deprecation import keep_names
from engine.core.errors import ScenarioError
from engine.networks.formats.cells import FAILED, FLAGS, MOMENT, NO_VALUE, is_name, number_in, quantity_in
from engine.networks.formats.parsed_table import DATA, Table
from engine.networks.formats.tables.rows import BLANK
from engine.networks.formats.titles import are_paired, may_be_measures

LINK_EXTENSIONS = (".edgelist", ".edges", ".el", ".ncol")
LIST_EXTENSIONS = (".adjlist",)
NAMES = "column names such as source, target or id, x, y"

_WORD = re.compile(r"\D{2,}")
_KEYWORD = re.compile(
    r"import|package|use|using|return|end|def|class|echo|cd|set|let|var|const|export|include|require|print"
    r"|INFO|DEBUG|WARN|WARNING|ERROR|TRACE|FATAL|GET|POST|FROM|RUN|127\.0\.0\.1"
)
_REMARK = re.compile(
    r"(?i)^(links|edges|rows|notes?|source|date|version|author)\b|ed (by|on)\b|: |©|( \S+){3}"
)
keep_names(__name__, "engine.compat.tables", "Evidence", "fits", "weigh", instead="readings_of")


class Ends:
    """Two columns, taken as the ends of links. Ids recur, differ within a row, and leave few gaps if they are numbers."""

    def __init__(self, table: Table, a: int, b: int) -> None:
        rows = [(row.cells[a], row.cells[b]) for row in table.rows if len(row.cells) > max(a, b)]
        cells = {cell for row in rows for cell in row}
        values = {cell: number_in(cell) for cell in cells if cell and cell.lower() not in NO_VALUE}
        ids = {cell: f"{n:.0f}" if n is not None and n.is_integer() else cell for cell, n in values.items()}
        self.table, self.at = table, (a, b)
        self.pairs = [(ids[u], ids[v]) for u, v in rows if u in ids and v in ids]
        self.left, self.right = ({pair[k] for pair in self.pairs} for k in (0, 1))
        self.nodes = nodes = self.left | self.right
        self.are_numbers = None not in values.values()
        self.are_values = (  # measurements, times, or yes and no
            any(values[cell] is not None and not node.isdigit() for cell, node in ids.items())
            or any(map(MOMENT.fullmatch, nodes))
            or (len(rows) > 2 and {node.lower() for node in nodes} <= {"0", "1", *FLAGS})
        )
        self.are_paired = b == a + 1 and are_paired(table.titles[a : a + 2])
        self.may_be_measures = may_be_measures(table.titles, self.at)
        self.has_loops = any(u == v for u, v in self.pairs)
        self.overlap = 3 * len(self.left & self.right) >= max(1, min(len(self.left), len(self.right)))
        self.is_dense = all(n is not None and n <= len(nodes) + 1 for n in values.values())
        self.is_tight = self.is_dense or len(nodes) <= len(set(self.pairs)) + 1  # enough links to connect all
        self.are_ids = not (self.has_loops or self.are_values)
        self.is_graph = self.overlap and self.are_ids


def first_end(table: Table) -> int:
    """The column where the two ids begin if no header says so: 1 after an index, as pandas writes it, else 0."""
    if not 0 < len(table.rows) == len(table.column(2)):
        return 0
    if table.titles:
        return int(not table.titles[0] and any(table.titles[1:2]))
    are_names = (quantity_in(cell) is None and cell not in ("", DATA) for cell in table.column(2))
    return int(all(are_names) and table.is_counted(0))


def places_or_links(table: Table, ends: Ends, columns: tuple[str, ...]) -> tuple[bool, bool]:
    """Whether the rows may be positions, which would have these `columns`, and whether they may be links."""
    firsts, seconds = table.column(0), table.column(1)
    size, has_ids, are_whole = len(seconds), "id" in columns, all(map(str.isdigit, firsts + seconds))
    if not ends.are_numbers:  # names beside numbers are positions, or a star around a sink
        are_names, is_star = not any(map(number_in, ends.left)), len(ends.right) == 1 < size
        are_links = (is_star or not (columns and are_names)) and not (ends.are_values and table.is_numeric(1))
        return bool(columns) and (are_names or not ends.is_graph), are_links
    if ends.nodes <= {"0", "1"} and size > 2:  # a matrix that is not square
        return False, not table.column(2)
    if not are_whole:  # 2.0 may be the node 2, and -1 the parent of a root
        are_links = ends.is_dense or (ends.is_tight and ends.overlap)
        are_links &= not ends.has_loops and "".join(ends.nodes - {"-1"}).isdigit()
        is_mixed = any(map(str.isdigit, firsts)) and not has_ids and not ends.are_values
        is_weighted = len(columns) == 3 and not has_ids and all(map(str.isdigit, firsts))
        return bool(columns) and not is_weighted and not (is_mixed and are_links), are_links
    starts = set(dict(reversed(ends.pairs)).values())
    if len(table.column(3)) == size > len(ends.left) and len(starts) == 1:
        return False, starts != {"0"} and len(ends.left) == 1  # otherwise all nodes at one time, then later
    if not has_ids:
        is_grid = ends.has_loops and all(node.endswith(("0", "5")) for node in ends.nodes)
        is_sparse = bool(columns) and size > 1 and not ends.is_dense
        return is_sparse and (is_grid or len(ends.nodes) > 1.7 * size), True
    are_metres = len(ends.right) > 1 and 2 * sum(b in ends.left for _, b in ends.pairs) < size
    signs = are_metres + table.is_counted(0) + (not ends.is_dense)
    return size > 1 and (ends.has_loops or signs > 1), signs < 3


def are_ends_later(ends: Ends, later: Ends) -> bool:
    """Whether the first column may be a time, a row number or a keyword, and the next two columns the ends."""
    table = ends.table
    if not (later.are_ids and later.are_numbers) or len(later.right) < 2:
        return False
    if ends.is_graph:  # a tree that lists the parent of each node counts its rows, too
        is_index = "0" in ends.left and (table.column(3) or all(int(a) < int(b) for a, b in later.pairs))
        is_ahead = (int(b) > int(a) + 1 for a, b in ends.pairs)
        return later.overlap and table.is_counted(0) and bool(is_index or any(is_ahead))
    if ends.are_values or not ends.are_numbers:
        return later.overlap
    may_recur = len(ends.left) > 1 and (later.is_tight or not table.is_key(0))
    return may_recur and (later.overlap or not (ends.is_dense or ends.overlap))


def odd_row(table: Table, start: int) -> ScenarioError | None:
    """The first row that is not two ids, followed at most by two numbers or by what NetworkX writes in braces."""
    pairs = [row.cells[start : start + 2] for row in table.rows]
    counts = Counter(cell for pair in pairs for cell in pair)
    linked = {cell for pair in pairs if max(map(counts.__getitem__, pair)) > 1 for cell in pair}
    # An unusual id such as `gw(1)` or `a|1` counts if it, or the other end of its link, recurs.
    names = {c for c in counts if is_name(c) or (c in linked and re.fullmatch(r"\w[^\s=]*[^\s:;=]", c))}
    names.update(FAILED)  # the reader names these errors
    for row, ends in zip(table.rows, pairs, strict=True):
        more = [cell for cell in row.cells[start + 2 :] if cell]
        are_ids = names.issuperset(filter(None, ends)) and (all(ends[1:]) or not more) and bool(ends[0])
        is_caption = not any(ends[1:]) and BLANK in ends[0] and table.divider != BLANK
        if not are_ids or is_caption or (more != [DATA] and (more[2:] or None in map(number_in, more))):
            allowed = f"two ids, then perhaps a weight; or a first line with {NAMES}; or --format"
            return table.error(row, allowed, "no network format recognised: not a line of an edge list")
    return None


def are_words(table: Table, ends: Ends) -> bool:
    """Whether rows of two words may be something else than links: a program, a log, phrases or settings."""
    size, (left, right) = len(ends.pairs), (all(map(_WORD.fullmatch, s)) for s in (ends.left, ends.right))
    is_loose = (left or right) and len(ends.nodes) == 2 * size and len(table.rows) > 1
    are_settings = left and len(ends.left) == size and len(ends.right) > 1 and "".join(ends.right).isdigit()
    has_keyword = right and len(ends.right) == 1 and (not left or len(ends.left) == 1)  # as in `1 to 2`
    is_code = 2 * sum(_KEYWORD.fullmatch(a) is not None for a, _ in ends.pairs) >= max(size, 2)
    is_sparse = ends.right == {"1"} and all(node.startswith("(") for node in ends.left)  # as MATLAB prints it
    if is_code or is_sparse or any(map(MOMENT.fullmatch, ends.nodes)):
        return True
    if thirds := set(table.column(ends.at[1] + 1)):
        is_end = len(ends.left) == 1 or not thirds.isdisjoint(ends.left)
        return has_keyword and is_end and len(thirds) > 1 and "".join(thirds).isdigit()
    return table.divider != "->" and (is_loose or are_settings)


def odd_end(table: Table, ends: Ends) -> ScenarioError | None:
    """The last row, if it shares no node with the other rows and reads like a remark."""
    above = {node for pair in ends.pairs[:-1] for node in pair}
    last = ends.pairs[-1] if ends.pairs[2:] else ()
    has_remark = (any(_REMARK.search(c) or MOMENT.fullmatch(c) for c in cells) for cells in (last, above))
    if above.isdisjoint(last) and next(has_remark) and not next(has_remark):
        return table.error(table.rows[-1], "the table without this line", "ambiguous: a remark or a link")
    return None


def begins_with_counts(table: Table) -> int:
    """How many rows at the top may count the nodes and links, as in METIS, Matrix Market and Inet files: 0, 1 or 2."""
    size = 2 if [len(row.cells) for row in table.rows[:3]] == [1, 1, 2] else 1
    first = [cell for row in table.rows[:size] for cell in row.cells]
    rows = [row.cells for row in table.rows[size:]]
    if len(rows) < 2 or len(first) > 3 or not all(re.fullmatch(r"[0-9]{1,9}", cell) for cell in first):
        return 0
    n, m, nodes = int(first[0]), int(first[-1]), {cell for row in rows for cell in row[:2]}
    widths = list(map(len, rows))
    if len(first) == 1:
        return int(n in (len(nodes), len(rows)) and min(widths) > 1)
    is_size = n == len(nodes) or n >= max(len(nodes), *(number_in(node) or 0 for node in nodes))
    is_metis = n == len(rows) and 2 * int(first[1]) == sum(widths) and len(set(widths)) > 1
    is_inet = n + m == len(rows) and len(first) < min(widths)
    return size * (is_metis or is_inet or (is_size and m == len(rows) and first[0] == first[-2]))


def two_tables(table: Table, ends: Ends) -> ScenarioError | None:
    """The row where a list of nodes ends and the links between these nodes begin, or the other way round."""
    rows = [] if ends.is_dense else [row for row in table.rows[begins_with_counts(table) :] if row.cells[1:]]
    for order in (rows, rows[::-1]):
        nodes: dict[str, list[str]] = {}
        while len(nodes) < len(order) and (cells := order[len(nodes)].cells)[0] not in nodes:
            nodes[cells[0]] = cells
        links = order[len(nodes) :]
        unplaced = (row for row in nodes.values() if not row[2:] or number_in(row[1]) is None)
        are_nodes = all(row[0].isdigit() != row[1].isdigit() for row in unplaced)
        are_nodes &= len(nodes) > 2 and 4 * sum(row[1] in nodes for row in nodes.values()) < len(nodes)
        if are_nodes and links and all(row.cells[0] in nodes and row.cells[1] in nodes for row in links):
            return table.error(links[0], "one table per file", "ambiguous: nodes and links in one table")
    return None

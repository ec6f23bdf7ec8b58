"""Which formats a table fits.

Titles settle it. Without titles the same rows may be links, positions, a matrix, neighbours or no network at all, so each
reading needs evidence: ids that recur, a square of numbers, neighbours that have lines of their own. Where two
readings have some, both fit, and the caller compares them. Where none has, `doubt` says what is missing.
"""

import re
from collections import Counter
from typing import NamedTuple
from weakref import WeakKeyDictionary

from engine.networks.formats.cells import NO_VALUE, is_name, number_in
from engine.networks.formats.format import Content, UnclearFormat
from engine.networks.formats.tables.adjacency import blocks_in, lists_in
from engine.networks.formats.tables.ends import odd_end
from engine.networks.formats.tables.links import begins_with_counts, first_end
from engine.networks.formats.tables.matrix import matrix_in
from engine.networks.formats.tables.numbers import places_or_links
from engine.networks.formats.tables.rows import BLANK, DATA, Row
from engine.networks.formats.tables.table import Table, table_of
from engine.networks.formats.tables.tossim import is_tossim

LINK_EXTENSIONS = (".edgelist", ".edges", ".el", ".ncol")
LIST_EXTENSIONS = (".adjlist",)

_TITLES = "column names such as source, target or id, x, y"
_WORD = re.compile(r"\D{2,}")
_NETWORKX = re.compile(r"#.*\n# GMT ")
_NO_TABLES = re.compile(r"\.(py|js|ts|c|h|cc|cpp|java|go|rs|sh|sql|log|md|rst|ini|cfg|conf|toml|ya?ml)")
_KEYWORDS = re.compile(
    r"import|package|use|using|return|end|def|class|echo|cd|set|let|var|const|export|include|require|print"
    r"|INFO|DEBUG|WARN|WARNING|ERROR|TRACE|FATAL|GET|POST|FROM|RUN|\d{4}-\d\d-\d\d.*"
)


class Evidence(NamedTuple):
    """The names of the formats that fit; else perhaps why none does."""

    fits: tuple[str, ...] = ()
    doubt: UnclearFormat | None = None


_fits: WeakKeyDictionary[Content, tuple[str, ...]] = WeakKeyDictionary()


def fits(content: Content) -> tuple[str, ...]:
    """The names of the formats that fit, weighed once for all of them. Raises ScenarioError."""
    if content not in _fits:
        _fits[content] = weigh(content).fits
    return _fits[content]


def weigh(content: Content) -> Evidence:
    """What speaks for each format of tables. Raises ScenarioError where the text cannot be divided into rows."""
    if content.is_xml or (content.text.lstrip().startswith("{") and not content.columns):
        return Evidence()
    table = table_of(content)
    if table.has("source", "target") if content.columns else table.is_ours:
        return Evidence(("edgelist",))
    if table.has("source", "target"):
        return _or_matrix(table, _links(table, table.columns["source"], table.columns["target"]))
    if table.has("x", "y") or table.has("latitude", "longitude"):
        places = Evidence(() if _moves(table) else ("csv",))
        return places if content.columns else _or_matrix(table, places)
    if content.columns or not table.rows or _NO_TABLES.fullmatch(content.extension):
        return Evidence()
    if not any(any(row.cells[1:]) or ": " in row.cells[0] for row in table.rows):  # a list of words
        return Evidence(("adjlist",) if _NETWORKX.match(content.text) else ())
    if all(is_tossim(row.cells) for row in table.rows):
        return Evidence(("tossim",))
    is_networkx = _NETWORKX.match(content.text) is not None
    has_data = any(row.cells[-1] == DATA for row in table.rows)
    blocks = blocks_in(table)
    if blocks and (has_data or (is_networkx and len(blocks) == len(table.rows))):
        return Evidence(("multiline-adjlist",))
    if is_networkx or content.extension in LIST_EXTENSIONS:
        return _lists(table, is_networkx)
    return _by_shape(table, is_edge_list=content.extension in LINK_EXTENSIONS)


def _links(table: Table, source: int, target: int) -> Evidence:
    doubt = odd_end(table, (source, target))
    return Evidence(() if doubt else ("edgelist",), doubt)


def _or_matrix(table: Table, by_titles: Evidence) -> Evidence:
    """The nodes of a matrix may be called x and y. An empty corner settles it."""
    matrix = matrix_in(table)
    if matrix is None or not matrix.names:
        return by_titles
    return Evidence((*by_titles.fits, "matrix") if table.titles[0] else ("matrix",))


def _lists(table: Table, is_networkx: bool) -> Evidence:
    """NetworkX gives each node a line of its own. Where one has none, names were cut apart."""
    rows = lists_in(table)
    nodes = {row.cells[0] for row in rows}
    for row in rows:
        if DATA in row.cells or (is_networkx and not nodes.issuperset(row.cells)):
            allowed = "a line for each node, and a delimiter that is in no name; or --format adjlist"
            return Evidence(
                (), _doubt(table, row, allowed, "ambiguous: neighbours or parts of names", "adjlist")
            )
    return Evidence(("adjlist",))


def _moves(table: Table) -> bool:
    """Whether some node has places at several times."""
    if not table.has("time", "id"):
        return False
    return len({table.cells(row)["id"] for row in table.rows}) < len(table.rows)


def _by_shape(table: Table, is_edge_list: bool) -> Evidence:
    found: list[str] = []
    matrix = matrix_in(table)
    if matrix is not None and not is_edge_list:
        size, is_plain = len(matrix.entries), matrix.is_symmetric or matrix.is_binary
        if matrix.names or (
            size > 2 and is_plain and (size > 3 or matrix.has_empty_diagonal or matrix.is_binary)
        ):
            return Evidence(("matrix",))
        if size > 2 and (matrix.has_empty_diagonal or is_plain):
            found.append("matrix")
    if table.titles:
        return _with_other_titles(table)
    if _are_lists(table) and not is_edge_list:
        found.append("adjlist")
        if len({len(row.cells) for row in table.rows}) > 2:
            return Evidence(tuple(found))
    doubt = _odd_row(table)
    if doubt is None and begins_with_counts(table):
        allowed = "the file without this line if it counts the nodes and links; else --format edgelist"
        doubt = _doubt(table, table.rows[0], allowed, "ambiguous: counts or a link", "edgelist")
        return Evidence((), doubt)
    start = first_end(table)
    if doubt is None and is_edge_list:
        return _links(table, start, start + 1)
    are_places, are_links = places_or_links(table)
    if doubt is None and are_links:
        doubt = _odd_words(table) or odd_end(table, (start, start + 1))
        found[:0] = [] if doubt else ["edgelist"]
    elif doubt is None:
        allowed = f"{_TITLES}; or --format or --columns"
        doubt = _doubt(
            table, table.rows[0], allowed, "these numbers may mean several things", "edgelist", "csv"
        )
    return Evidence((*found, *(["csv"] if are_places else [])), doubt)


def _doubt(table: Table, row: Row, allowed: str, problem: str, *candidates: str) -> UnclearFormat:
    return UnclearFormat(table.where(row), " ".join(row.cells)[:60], allowed, problem, candidates)


def _with_other_titles(table: Table) -> Evidence:
    """Under titles that mean nothing to us, two columns are links if they have the same nodes."""
    start, titles = first_end(table), ", ".join(table.titles)[:60]
    if _is_tree(table):
        return _links(table, 0, 1)
    if table.columns.get("id") == 0 and "target" not in table.columns:
        allowed = "the file with the links, or columns with x and y in metres, or latitude and longitude"
        allowed += "; or --columns source,target"
        return Evidence(
            (), UnclearFormat(table.name, titles, allowed, "a table of nodes without links or positions")
        )
    pairs = [row.cells[start : start + 2] for row in table.rows if len(row.cells) > start + 1]
    ids = table.ids(cell for pair in pairs for cell in pair)
    ends = [{ids[pair[k]] for pair in pairs} for k in (0, 1)]
    are_ids = all(is_name(node) and (node.isdigit() or number_in(node) is None) for node in ids.values())
    has_loops = any(ids[a] == ids[b] for a, b in pairs)
    is_matrix = len(table.titles) > start + 2 and ends[0] | ends[1] <= {"0", "1"}
    if (
        are_ids
        and not has_loops
        and not is_matrix
        and 3 * len(ends[0] & ends[1]) >= max(1, min(map(len, ends)))
    ):
        return _links(table, start, start + 1)
    allowed = f"{_TITLES} or id, latitude, longitude; or --columns"
    return Evidence(
        (), UnclearFormat(table.name, titles, allowed, "unknown column names", ("edgelist", "csv"))
    )


def _is_tree(table: Table) -> bool:
    """Whether the columns are nodes and their parents, and each parent has a row: a root's 0 or -1 has none."""
    if table.columns.get("id") != 0 or table.title(1).lower() != "parent":
        return False
    parents = {cell for row in table.rows for cell in row.cells[1:2] if cell and cell.lower() not in NO_VALUE}
    is_complete = all(len(row.cells) == len(table.titles) for row in table.rows)
    return is_complete and bool(parents) and parents <= {row.cells[0] for row in table.rows}


def _are_lists(table: Table) -> bool:
    """Each node has one line, and its neighbours have theirs; or lines of whole numbers differ in length."""
    rows = [row.cells for row in lists_in(table)]
    nodes, widths = {row[0] for row in rows}, {len(row) for row in rows}
    has_colons = all(re.search(r":( |$)", " ".join(row.cells[:2])) for row in table.rows)
    if len(nodes) < len(rows) or len(rows) < 2 or max(widths) < (2 if has_colons else 3):
        return False
    if not all(is_name(cell) and len(set(row)) == len(row) for row in rows for cell in row[:50]):
        return False
    if all(cell in nodes for row in rows for cell in row):
        return True
    is_ragged = len(widths - {1}) > 1 or (has_colons and max(widths) > 2)
    return is_ragged and all(cell.isdigit() for row in rows for cell in row)


def _odd_row(table: Table) -> UnclearFormat | None:
    """The first row that is not two ids and perhaps one or two numbers, or what NetworkX writes in braces."""
    start = first_end(table)
    names = _names(table, start)
    for row in table.rows:
        ends, more = row.cells[start : start + 2], [cell for cell in row.cells[start + 2 :] if cell]
        are_ids = all(end in names for end in ends if end) and (all(ends[1:]) or not more) and bool(ends[0])
        is_caption = not any(ends[1:]) and BLANK in ends[0] and table.divider != BLANK
        are_weights = more == [DATA] or (len(more) <= 2 and all(number_in(cell) is not None for cell in more))
        if not are_ids or is_caption or not are_weights or ends[1:] == [DATA]:
            allowed = f"two ids, then perhaps a weight; or a first line with {_TITLES}; or --format"
            return _doubt(table, row, allowed, "no network format recognised: not a line of an edge list")
    return None


def _names(table: Table, start: int) -> set[str]:
    """The cells that may be ids. A few odd ones, such as `gw(1)`, count if they are linked to nodes that recur."""
    pairs = [row.cells[start : start + 2] for row in table.rows]
    counts = Counter(cell for pair in pairs for cell in pair if cell)
    names = set(filter(is_name, counts))
    odd = counts.keys() - names
    if not odd or 4 * len(odd) > len(counts):
        return names
    linked = {
        cell for pair in pairs if any(other in names and counts[other] > 1 for other in pair) for cell in pair
    }
    return names | {cell for cell in odd & linked if re.fullmatch(r"\w[^\s]*[^\s:;]", cell)}


def _odd_words(table: Table) -> UnclearFormat | None:
    """Why rows of two words each may be no links: they are a program, a log or prose, or the first is titles."""
    start = first_end(table)
    rows = [row for row in table.rows if any(row.cells[1:])]
    pairs = [row.cells[start : start + 2] for row in rows]
    cells = [cell for pair in pairs for cell in pair]
    allowed = f"a first line with {_TITLES}; or --format edgelist"
    are_words = any(all(map(_WORD.fullmatch, cells[k::2])) for k in (0, 1))
    is_code = 2 * sum(_KEYWORDS.fullmatch(pair[0]) is not None for pair in pairs) > len(pairs)
    is_loose = len(set(cells)) == len(cells) and len(table.rows) > 1 and table.divider != "->"
    if (
        is_code
        or ["127.0.0.1", "localhost"] in pairs
        or _has_keyword([row.cells[start:] for row in rows])
        or (are_words and is_loose and all(len(row.cells) <= 2 for row in rows))
    ):
        return _doubt(
            table, rows[0], allowed, "no network format recognised: words, perhaps not links", "edgelist"
        )
    if _may_be_titles(pairs, rows[0].cells[start + 2 :], table.divider):
        return _doubt(
            table, rows[0], f"{allowed}, if it is a link", "ambiguous: a header or a link", "edgelist"
        )
    return None


def _may_be_titles(pairs: list[list[str]], rest_of_first: list[str], divider: str) -> bool:
    """Whether the first row has words that never recur. Without a spreadsheet's separator some others must be no words."""
    first, others = pairs[0], {cell for pair in pairs[1:] for cell in pair}
    if not others or not others.isdisjoint(first) or divider == "->":
        return False
    if first == ["0", "1"]:  # pandas counts its columns
        counts_on = rest_of_first[:1] in ([], ["2"])
        return counts_on and divider != BLANK and len(pairs) > 2 and len(others) <= len(pairs)
    is_unlike = not all(_WORD.fullmatch(cell) for cell in others)
    return all(map(_WORD.fullmatch, first)) and (divider != BLANK or is_unlike)


def _has_keyword(rows: list[list[str]]) -> bool:
    """Whether one word stands in all rows and the third column is no weight: `link 1 2`, `1 to 2`, `Gateway Sensor 1`."""
    if len(rows) < 2 or not all(len(row) > 2 and row[2].isdigit() for row in rows):
        return False
    first, second, third = ({row[k] for row in rows} for k in range(3))
    is_word = [len(cells) == 1 and next(iter(cells)).isalpha() for cells in (first, second)]
    if all(is_word):
        return len(third) > 1
    others = second if is_word[0] else first
    return any(is_word) and 2 * len(others & third) >= len(others) and len(third) > 1

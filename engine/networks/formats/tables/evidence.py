"""Holds the rules that judge, from the values of a table without a header, whether its rows are links."""

import re
from collections import Counter
from collections.abc import Iterable

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import FAILED, MOMENT, is_name, number_in, quantity_in
from engine.networks.formats.parsed_table import DATA, Table
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.tables.ends import Ends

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


def first_end(table: Table) -> int:
    """Return the column of the first id if no header names it: 1 after an index, as pandas writes it, otherwise 0.

    >>> first_end(table("0,a,b", "1,b,c"))
    1
    """
    # An index is possible only if every row has at least three columns.
    if not 0 < len(table.rows) == len(table.column(2)):
        return 0
    if table.titles:
        return int(not table.titles[0] and any(table.titles[1:2]))
    # Without a header, the first column must count the rows, and the third must hold names instead of weights.
    are_names = (quantity_in(cell) is None and cell not in ("", DATA) for cell in table.column(2))
    return int(all(are_names) and table.is_counted(0))


def are_ends_later(ends: Ends, later: Ends) -> bool:
    """Return whether the nodes of an edge list may be in its second and third columns (`later`).

    `ends` are the first two columns, of which the first would then be a time, a row number or a keyword.

    >>> lines = "0.5 1 2", "0.7 2 3"
    >>> are_ends_later(ends(*lines), ends(*lines, at=(1, 2)))
    True
    """
    if not (later.are_ids and later.are_numbers) or len(later.right) < 2:
        return False
    # If the first two columns form a graph too, only row numbers in the first column speak against them.
    if ends.is_graph:
        return later.overlap and _begins_with_row_numbers(ends, later)
    # The first two columns form no graph, and include measurements or words.
    if ends.are_values or not ends.are_numbers:
        return later.overlap
    return _begins_with_whole_times(ends, later)


def _begins_with_row_numbers(ends: Ends, later: Ends) -> bool:
    """Return whether the first column numbers the rows. A tree that lists each node's parent counts its rows, too.

    In such a tree, no parent lies far ahead of its child. An index of pandas begins at 0.

    >>> lines = "0 1 2", "1 2 3", "2 1 3"
    >>> _begins_with_row_numbers(ends(*lines), ends(*lines, at=(1, 2)))
    True
    """
    if not ends.table.is_counted(0):
        return False
    if "0" in ends.left and (ends.table.column(3) or all(int(a) < int(b) for a, b in later.pairs)):
        return True
    return any(int(b) > int(a) + 1 for a, b in ends.pairs)


def _begins_with_whole_times(ends: Ends, later: Ends) -> bool:
    """Return whether whole numbers in the first column may be times, because the later columns are a better graph.

    >>> lines = "100 1 2", "120 2 3"
    >>> _begins_with_whole_times(ends(*lines), ends(*lines, at=(1, 2)))
    True
    """
    # Times must vary. They must also repeat, unless the later columns could connect all their nodes.
    may_recur = len(ends.left) > 1 and (later.is_tight or not ends.table.is_key(0))
    # The later columns must share ids, unless the first two neither share ids nor count from 0 or 1.
    return may_recur and (later.overlap or not (ends.is_dense or ends.overlap))


def odd_row(table: Table, start: int) -> ScenarioError | None:
    """Return an error for the first row that cannot be a line of an edge list whose ids begin in column `start`.

    >>> odd_row(table("a b 0.5", "b c is broken"), 0).path
    'example, line 2'
    """
    pairs = [row.cells[start : start + 2] for row in table.rows]
    # A spreadsheet's error values pass here, because the reader has a better message for them.
    valid_ids = _names_among(pairs) | set(FAILED)
    for row, pair in zip(table.rows, pairs, strict=True):
        extra_cells = list(filter(None, row.cells[start + 2 :]))
        if not _is_link_or_node(pair, extra_cells, valid_ids) or _is_lone_phrase(pair, table.divider):
            allowed = f"two ids, then perhaps a weight; or a first line with {NAMES}; or --format"
            return table.error(row, allowed, "no network format recognised: not a line of an edge list")
    return None


def _names_among(pairs: list[list[str]]) -> set[str]:
    """Return the cells that may be ids. An unusual id counts if it recurs, or if the other end of its link recurs.

    >>> sorted(_names_among([["gw(1)", "a"], ["a", "b"], ["f(x)", "c"]]))
    ['a', 'b', 'c', 'gw(1)']
    """
    counts = Counter(cell for pair in pairs for cell in pair)
    linked = {cell for pair in pairs if max(map(counts.__getitem__, pair)) > 1 for cell in pair}
    return {c for c in counts if is_name(c) or (c in linked and re.fullmatch(r"\w[^\s=]*[^\s:;=]", c))}


def _is_link_or_node(pair: list[str], more: list[str], names: set[str]) -> bool:
    """Return whether a row is one id, or two ids followed by at most two numbers or by NetworkX's braces.

    >>> _is_link_or_node(["a", "b"], ["0.5"], {"a", "b"}), _is_link_or_node(["a", ""], ["0.5"], {"a"})
    (True, False)
    """
    if not pair[0] or not names.issuperset(filter(None, pair)):
        return False
    if more and not all(pair[1:]):
        return False
    return more == [DATA] or (len(more) <= 2 and None not in map(number_in, more))


def _is_lone_phrase(pair: list[str], divider: str) -> bool:
    """Return whether the row has only one cell of several words, such as `Second floor`, which is a caption."""
    return not any(pair[1:]) and BLANK in pair[0] and divider != BLANK


def are_words(table: Table, ends: Ends) -> bool:
    """Return whether a supposed edge list may be other text: a program, a log, a sparse matrix, phrases or settings."""
    if _is_program_or_log(ends) or _is_sparse_matrix(ends):
        return True
    if thirds := set(table.column(ends.at[1] + 1)):
        return _has_keyword_between_ids(ends, thirds)
    return table.divider != "->" and (_are_phrases(ends) or _are_settings(ends))


def _have_no_digits(cells: set[str]) -> bool:
    return all(map(_WORD.fullmatch, cells))


def _is_program_or_log(ends: Ends) -> bool:
    """Return whether at least half of the rows begin with a keyword, or any cell is a date or a time of day.

    >>> _is_program_or_log(ends("import os", "import sys"))
    True
    """
    keywords = sum(_KEYWORD.fullmatch(a) is not None for a, _ in ends.pairs)
    return 2 * keywords >= max(len(ends.pairs), 2) or any(map(MOMENT.fullmatch, ends.nodes))


def _is_sparse_matrix(ends: Ends) -> bool:
    """Return whether the rows are the entries of a sparse matrix, as MATLAB prints them.

    >>> _is_sparse_matrix(ends("(1,2) 1", "(2,3) 1"))
    True
    """
    return ends.right == {"1"} and all(node.startswith("(") for node in ends.left)


def _has_keyword_between_ids(ends: Ends, thirds: set[str]) -> bool:
    """Return whether the second column is always the same word, and the third column looks like the other end.

    >>> _has_keyword_between_ids(ends("1 to 2", "2 to 3"), {"2", "3"})
    True
    """
    if len(ends.right) != 1 or not _have_no_digits(ends.right):
        return False
    if len(thirds) <= 1 or not "".join(thirds).isdigit():
        return False
    # The first column must be constant, or have ids with digits of which some recur in the third column.
    return len(ends.left) == 1 or (not _have_no_digits(ends.left) and not thirds.isdisjoint(ends.left))


def _are_phrases(ends: Ends) -> bool:
    """Return whether a column has only words, and no cell occurs twice, so that no two links would meet.

    >>> _are_phrases(ends("good morning", "kind regards"))
    True
    """
    has_words = _have_no_digits(ends.left) or _have_no_digits(ends.right)
    return has_words and len(ends.nodes) == 2 * len(ends.pairs) and len(ends.table.rows) > 1


def _are_settings(ends: Ends) -> bool:
    """Return whether each row is a different word followed by a whole number.

    >>> _are_settings(ends("range 30", "seed 7"))
    True
    """
    are_keys = _have_no_digits(ends.left) and len(ends.left) == len(ends.pairs)
    return are_keys and len(ends.right) > 1 and "".join(ends.right).isdigit()


def odd_end(table: Table, ends: Ends) -> ScenarioError | None:
    """Return an error for the last row if it shares no node with the other rows and reads like a remark.

    >>> links = ends("a,b", "b,c", "Exported by Ann,2024-03-01")
    >>> odd_end(links.table, links).problem
    'ambiguous: a remark or a link'
    """
    earlier_nodes = {node for pair in ends.pairs[:-1] for node in pair}
    last_pair = ends.pairs[-1] if ends.pairs[2:] else ()
    if earlier_nodes.isdisjoint(last_pair) and _has_remark(last_pair) and not _has_remark(earlier_nodes):
        return table.error(table.rows[-1], "the table without this line", "ambiguous: a remark or a link")
    return None


def _has_remark(cells: Iterable[str]) -> bool:
    return any(_REMARK.search(cell) or MOMENT.fullmatch(cell) for cell in cells)

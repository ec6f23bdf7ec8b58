"""Decides whether the first row of a table without an evident header may be a header after all."""

import re

from engine.networks.formats.cells import number_in
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.tables.column_names import has_number
from engine.networks.formats.tables.delimiters import BLANK

_TITLE = re.compile(r"\D+(\d{1,2}\D*)?")


def may_be_header(table: Table) -> bool:
    """Return whether the first row has two names that never recur, and that are not formed like the ids below.

    >>> may_be_header(table("here,there", "n1,n2", "n2,n3"))
    True
    """
    first_row, ids = table.rows[0].cells, {*table.column(0)[1:], *table.column(1)[1:]}
    if len(first_row) < 2 or not ids or table.divider == "->":
        return False
    # pandas names its columns 0, 1, …, which looks like a link.
    if counts_columns(table):
        return _stands_out(table, ids)
    if not _are_unused_words(first_row, ids):
        return False
    # Single letters all have the same form, so they need another test.
    if all(len(cell) == 1 for cell in (*first_row[:2], *ids)):
        return _are_other_letters("".join(first_row[:2]), "".join(ids))
    return _have_another_form(first_row[:2], ids)


def _are_unused_words(first: list[str], ids: set[str]) -> bool:
    """Return whether the first two cells are not among the ids, and the row has no number that looks like a weight.

    >>> _are_unused_words(["here", "there", "0.5"], {"a", "b"})
    False
    """
    # Numbers after the first two cells are ignored if the ids are numbers too, or if there is only a 0, which is
    # pandas' name for an unnamed column.
    names = first[:2] if first[2:] == ["0"] or all(map(str.isdigit, ids)) else first
    return ids.isdisjoint(first[:2]) and not has_number(names)


def _are_other_letters(names: str, ids: str) -> bool:
    """Return whether two letters are usual names for the ends of a link, or differ in case from the ids.

    >>> _are_other_letters("uv", "abc"), _are_other_letters("AB", "cde"), _are_other_letters("ab", "cde")
    (True, True, False)
    """
    is_other_case = (names.islower() and ids.isupper()) or (names.isupper() and ids.islower())
    return is_other_case or names.lower() in ("uv", "ij", "st", "vw")


def _have_another_form(names: list[str], ids: set[str]) -> bool:
    """Return whether the names differ from every id in more than their digits.

    >>> _have_another_form(["n8", "n9"], {"n1", "n2"})
    False
    """
    forms = {re.sub(r"\d+", "0", cell) for cell in ids}
    return all(_TITLE.fullmatch(name) and re.sub(r"\d+", "0", name) not in forms for name in names)


def counts_columns(table: Table) -> bool:
    """Return whether the first row is `0, 1, …`, as pandas names columns, and no other row links 0 and 1 anyway.

    >>> counts_columns(table("0,1", "7,8"))
    True
    """
    first, *rows = (row.cells for row in table.rows)
    return first == [*map(str, range(max(2, len(first))))] and {"0", "1"} not in ({*row[:2]} for row in rows)


def _stands_out(table: Table, ids: set[str]) -> bool:
    """Return whether a first row `0, 1, …` differs from the rows below. Among ids from 0 or 1 on, it is just a link.

    >>> _stands_out(table("0,1", "a,b"), {"a", "b"}), _stands_out(table("0,1", "1,2"), {"1", "2"})
    (True, False)
    """
    width = len(table.rows[0].cells)
    # If 0 or 1 is also an id further down, only the columns after the two nodes can give evidence.
    columns = range(0 if ids.isdisjoint("01") else 2, width)[:20]
    if not all(any(map(str.isdigit, table.column(k)[1:] or "0")) for k in columns):
        return True  # a column has no other whole number
    if "0" in ids or table.divider == BLANK:
        return False
    return width > 2 or _are_far_from_zero(ids, len(table.rows))


def _are_far_from_zero(ids: set[str], row_count: int) -> bool:
    """Return whether a first row `0, 1` seems foreign to the node `ids` below it, and so may be a pandas header.

    The other rows must be enough to connect the ids, and the ids must lack 0 and 1, or have large gaps.

    >>> _are_far_from_zero({"100", "101", "102"}, row_count=3)
    True
    """
    has_gaps = max(number_in(node) or 0 for node in ids) > 1.5 * len(ids) + 0.5
    return 2 < len(ids) <= row_count and (ids.isdisjoint("01") or has_gaps)

"""Cells that stand where the ends of links do, yet may be no nodes: lists, words for nothing, a remark at the end."""

import re

from engine.networks.formats.cells import NO_VALUE
from engine.networks.formats.format import UnclearFormat
from engine.networks.formats.tables.table import Table

_NOTHING = ("na", "nan", "null", "none", "nil", "unknown", "undefined", "tbd")
_LIST = re.compile(r"\[.*\]|\{.*[,'].*\}|[^(].*[;|].+|[^(,]+,\S.*|\w[;|].+")
_KINDS = tuple(map(re.compile, (r"\d+", r"\d+([-./])\d\d?\1\d+(?:[T ].*)?", r".* .*", r"\D{3,}")))
"""Numbers, dates, several words, and words without digits."""


def odd_end(table: Table, columns: tuple[int, int]) -> UnclearFormat | None:
    """The first reason to doubt that all cells in these two columns are nodes."""
    pairs = [
        [cell for k in columns for cell in row.cells[k : k + 1] if cell and cell.lower() not in NO_VALUE]
        for row in table.rows
    ]
    cells = {cell for pair in pairs for cell in pair}
    odd = {cell: why for cell in cells if (why := _why_odd(cell, cells))}
    for row, pair in zip(table.rows, pairs if odd else (), strict=False):
        for cell in filter(odd.__contains__, pair):
            problem, advice = odd[cell]
            allowed = f"{advice}; or --format edgelist if this is the id of one node"
            return UnclearFormat(table.where(row), cell[:60], allowed, problem, ["edgelist"])
    if _ends_with_remark(pairs):
        row, allowed = table.rows[-1], "the table without this line; or --format edgelist if it is a link"
        return UnclearFormat(
            table.where(row), " ".join(row.cells)[:60], allowed, "ambiguous: a remark or a link", ["edgelist"]
        )
    return None


def _why_odd(cell: str, cells: set[str]) -> tuple[str, str] | None:
    """The problem and the advice."""
    if cell.lower() in _NOTHING:
        return "ambiguous: a node or a missing value", "an empty cell"
    words, parts = cell.split(), cell.split(", ")
    has_nodes = (len(words) > 1 and cells.issuperset(words)) or (
        len(parts) > 1 and not cells.isdisjoint(parts)
    )
    return (
        ("ambiguous: a node or a list of nodes", "a row for each link")
        if has_nodes or _LIST.fullmatch(cell[:200])
        else None
    )


def _ends_with_remark(pairs: list[list[str]]) -> bool:
    """Whether the last row shares no node with the others, and has a kind of cell that they lack."""
    if len(pairs) < 3 or len(pairs[-1]) < 2:
        return False
    above = {cell for pair in pairs[:-1] for cell in pair}
    return above.isdisjoint(pairs[-1]) and any(
        any(map(kind.fullmatch, pairs[-1])) and not any(map(kind.fullmatch, above)) for kind in _KINDS
    )

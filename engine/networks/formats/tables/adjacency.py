"""Reads adjacency lists: a node and its neighbours on each line, or NetworkX's form with a line for each neighbour."""

import re
from dataclasses import replace

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import is_name, lists_among
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import DATA, Row, Table
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.tables.edges import add_edges, networkx_edges
from engine.networks.formats.tables.table import table_of

_MARKS = ("", ":", "->")


def lists_in(table: Table) -> list[Row]:
    """Return each row as a node followed by its neighbours. Below a header, one cell may list several neighbours.

    >>> [row.cells for row in lists_in(table("a: b, c", "b: c, d"))]
    [['a', 'b', 'c'], ['b', 'c', 'd']]
    """
    node_column = int(table.columns.get("id") == 1 and table.titles[:1] == [""])  # after the index of pandas
    rows, ids_by_cell = (
        [],
        lists_among(table.column(node_column + 1) if table.titles else [], set(table.column(node_column))),
    )
    for row in table.rows:
        first, *neighbours = row.cells[node_column:] or row.cells
        neighbours = ids_by_cell.get(neighbours[0], neighbours) if len(neighbours) == 1 else neighbours
        # The first cell may include a neighbour, as in `a: b` or `a -> b`. Empty cells and bare separators are dropped.
        cells = [
            c for c in (*re.split(r"(?::| ->)(?: |$)", first, maxsplit=1), *neighbours) if c not in _MARKS
        ]
        rows.append(Row(row.line, cells or [first]))
    return rows


def are_lists(table: Table) -> bool:
    """Return whether the table is an adjacency list: each node has one row, and so has each of its neighbours.

    >>> are_lists(table("a b c", "b c", "c"))
    True
    """
    if not table.is_key(0):
        return False
    rows = [row.cells for row in lists_in(table)]
    nodes = {row[0] for row in rows}
    if len(nodes) < len(rows) or len(rows) < 2:
        return False
    has_colons = _has_colons(table)
    least_width = 2 if has_colons else 3  # otherwise the table is an edge list
    if max(map(len, rows)) < least_width or not all(map(_are_distinct_names, rows)):
        return False
    return all(map(nodes.issuperset, rows)) or _are_ragged_numbers(rows, has_colons)


def _has_colons(table: Table) -> bool:
    """Return whether a colon follows the first id of every row, as in `a: b c`."""
    return all(re.search(r":( |$)", " ".join(row.cells[:2])) for row in table.rows)


def _are_distinct_names(cells: list[str]) -> bool:
    return len(set(cells)) == len(cells) and all(map(is_name, cells[:50]))


def _are_ragged_numbers(rows: list[list[str]], has_colons: bool) -> bool:
    """Return whether the rows are whole numbers and differ in length. The neighbours then need no rows of their own.

    >>> _are_ragged_numbers([["1", "2", "3"], ["2", "4"]], has_colons=False)
    True
    """
    widths = set(map(len, rows))
    is_ragged = len(widths - {1}) > 1 or (has_colons and max(widths) > 2)
    return is_ragged and all("".join(row).isdigit() for row in rows)


def blocks_in(table: Table) -> list[Row] | None:
    """Return the nodes and neighbours of a multiline adjacency list, or None if its numbers do not count its lines.

    >>> blocks_in(table("a 2", "b {}", "c {}"))[0].cells
    ['a', 'b', 'c']
    """
    rows, index, lines = [], 0, _with_whole_names(table)
    while index < len(lines):
        # A block begins with a node and its degree. Each neighbour then has a line, perhaps with attributes (DATA).
        line, cells, _ = lines[index]
        if len(cells) != 2 or not re.fullmatch(r"[0-9]{1,6}", cells[1]):
            return None
        degree = int(cells[1])
        block = [row.cells for row in lines[index + 1 : index + 1 + degree]]
        if len(block) < degree or any(row[1:] not in ([], [DATA]) for row in block):
            return None
        rows.append(Row(line, [cells[0], *(row[0] for row in block)]))
        index += 1 + degree
    return rows


def _with_whole_names(table: Table) -> list[Row]:
    """Return the rows, joining the words of names such as `Lab 2` where NetworkX's braces show where a name ends."""
    if table.divider != BLANK or not any(row.cells[-1] == DATA for row in table.rows):
        return table.rows
    return [Row(line, [BLANK.join(c[:-1]), c[-1]] if c[1:] else c) for line, c, _ in table.rows]


def read_lists(content: Content) -> NetworkFile:
    """Read an adjacency list that has one line for each node."""
    table = table_of(content)
    rows = lists_in(table)
    draft, ids = _with_nodes(table, rows)
    for row in rows:
        for cell in row.cells[1:]:
            draft.link(ids[row.cells[0]], ids[cell], table.where(row))
    return _network(draft, table, "adjlist")


def read_blocks(content: Content) -> NetworkFile:
    """Read a multiline adjacency list: a line with a node and its degree, then a line for each neighbour."""
    table = table_of(content)
    rows = blocks_in(table)
    if rows is None:
        allowed = "a node and the number of its neighbours, then a line for each of them"
        raise ScenarioError(content.name, content.text[:40], allowed, "not a multiline adjacency list")
    draft, ids = _with_nodes(table, rows)
    starts = {row.line for row in rows}
    lines = (row.line for row in table.rows if row.line not in starts)
    pairs = ((ids[row.cells[0]], ids[cell]) for row in rows for cell in row.cells[1:])
    add_edges(draft, networkx_edges(content, list(zip(lines, pairs, strict=True))))
    return _network(draft, table, "multiline-adjlist")


def _with_nodes(table: Table, rows: list[Row]) -> tuple[Draft, dict[str, str]]:
    """Return a draft with the nodes of rows that each hold a node and its neighbours, and the id for each cell.

    The rows' own nodes are added first, so that the nodes keep the order of the rows.
    """
    draft = Draft(notes=list(table.notes))
    ids = table.ids((cell for row in rows for cell in row.cells), draft.notes)
    for row in rows:
        draft.named(ids[row.cells[0]], table.where(row))
    for row in rows:
        for cell in row.cells[1:]:
            draft.named(ids[cell], table.where(row))
    return draft, ids


def _network(draft: Draft, table: Table, kind: str) -> NetworkFile:
    return replace(draft.finish(kind, table.name), read_as=table.read_as("an adjacency list", {}))

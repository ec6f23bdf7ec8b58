"""Edge lists: two node ids a line, then perhaps weights, which are left out. One id alone is a node without links.

Titles such as Source and Target say which columns have the two ids.
"""

import re

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import NO_VALUE, as_field, number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.tables.rows import DATA, OUR_EDGE_LIST
from engine.networks.formats.tables.table import Table, table_of
from engine.networks.network import Network


def first_end(table: Table) -> int:
    """The column where the two ids begin if no title says so: 1 after an index, as pandas writes it, else 0."""
    if not table.rows or any(len(row.cells) < 3 for row in table.rows):
        return 0
    if table.titles:
        return 0 if table.titles[0] else 1
    is_counted = all(row.cells[0] == str(k) for k, row in enumerate(table.rows))
    has_names = all(number_in(row.cells[2]) is None and row.cells[2] not in ("", DATA) for row in table.rows)
    return 1 if is_counted and has_names and table.divider in ",;\t" else 0


def read_links(content: Content) -> NetworkFile:
    """The nodes are the ids that appear, in order of appearance."""
    table = table_of(content)
    draft = Draft(notes=list(table.notes))
    if table.has("source", "target"):
        at = {end: table.columns[end] for end in ("source", "target")}
        ends = [
            [row.cells[0]] if len(row.cells) == 1 else [*table.cells(row, at).values()] for row in table.rows
        ]
        draft.notes += table.left_out(at.values())
    elif content.columns:
        raise ScenarioError("columns", ",".join(content.columns), "source and target", "no ends of links")
    else:
        start = first_end(table)
        ends = [row.cells[start : start + 2] for row in table.rows]
        draft.notes += _untitled_notes(table, start)
    if not table.is_ours and (
        marks := {cell for cells in ends for cell in cells if cell.lower() in NO_VALUE}
    ):
        ends = [[cell for cell in cells if cell not in marks] for cells in ends]
        draft.notes.append(f"read as empty cells: {' '.join(sorted(marks))}")
    ids = table.ids(cell for cells in ends for cell in cells)
    for row, cells in zip(table.rows, ends, strict=True):
        where = table.where(row)
        nodes = [draft.named(ids[cell], where) for cell in cells if cell]
        if len(nodes) == 2:
            draft.link(nodes[0], nodes[1], where)
        elif table.columns and table.has("source"):
            draft.without_end += 1
    return draft.finish("edgelist", content.name)


def _untitled_notes(table: Table, start: int) -> list[str]:
    if table.titles or start:
        read = f"{table.title(start)} and {table.title(start + 1)} were read as the ends of links"
        return [read, *table.left_out((start, start + 1))]
    notes = []
    if extra := sum(any(row.cells[2:]) for row in table.rows):
        notes.append(f"weights were left out ({extra:,} lines)")
    if begins_with_counts(table):
        notes.append(f"line {table.rows[0].line} was read as ids; delete it if it counts the nodes and links")
    return notes


def begins_with_counts(table: Table) -> bool:
    """Whether the first row may say how many nodes and links follow. Some of the nodes may have no link."""
    if len(table.rows) < 3 or table.is_ours or table.titles:
        return False
    first, *others = (row.cells for row in table.rows)
    if len(first) > 2 or not all(re.fullmatch(r"[0-9]{1,9}", cell) for cell in first):
        return False
    nodes = {cell for row in others for cell in row[:2]}
    if len(first) == 1:
        return int(first[0]) in (len(nodes), len(others)) and all(len(row) > 1 for row in others)
    largest = max((number_in(node) or 0 for node in nodes), default=0)
    return int(first[1]) == len(others) and (
        int(first[0]) == len(nodes) or int(first[0]) >= max(len(nodes), largest)
    )


def write_links(network: Network) -> str:
    """Two ids a line; one id alone where a node has no link, or would lose its place in the order."""
    cells = [as_field(node) for node in network.ids]
    lines = [f"{OUR_EDGE_LIST}: two node ids a line"]
    seen = 0
    for i, j in network.links:
        # Nodes are numbered by first appearance: the next ones must come next.
        fits = j < seen or (j == seen and i < seen) or (i == seen and j == seen + 1)
        if not fits:
            lines += cells[seen:j]
            seen = j
        seen = max(seen, j + 1)
        lines.append(f"{cells[i]} {cells[j]}")
    return "\n".join([*lines, *cells[seen:], ""])

"""Finds what an edge list says about its edges outside columns of numbers: arrows, Gephi's types, NetworkX's braces."""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from engine.networks.formats.attributes import Unused
from engine.networks.formats.draft import Draft
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import DATA, Table
from engine.networks.formats.tables.arrows import directions_in
from engine.networks.formats.tables.rows import attributes_in, lines_of

_TYPES = {"directed": 1, "undirected": 0, "mutual": 0}


class Edge(NamedTuple):
    """An edge as a row gives it. `direction` is 1 from the first end to the second, -1 for the reverse, and 0 for both."""

    where: str
    ends: Sequence[str]
    direction: int
    attributes: dict[str, Any]


def _type_column(table: Table) -> list[int]:
    """Return the column `Type` in which Gephi says whether each edge is directed, if the table has that column."""
    columns = [k for k, title in enumerate(table.titles) if title.lower() == "type"][:1]
    return [k for k in columns if {row.at(k).lower() for row in table.rows} <= _TYPES.keys()]


def columns_of_edges(table: Table) -> list[int]:
    """Return the columns that `edges_in` reads. After arrows, the cell DATA stands for a weight, which is not read."""
    if columns := _type_column(table):
        return columns
    cells = {(k, cell == DATA) for row in table.rows for k, cell in enumerate(row.cells) if cell}
    return [k for k, is_data in cells if is_data and (k, False) not in cells and table.divider != "->"]


def edges_in(content: Content, table: Table, ends: Sequence[Sequence[str]]) -> list[Edge]:
    """Return an edge for each row, whose node ids are in `ends`, or nothing if the table is a plain edge list."""
    rows = list(zip(table.rows, ends, strict=True))
    if columns := _type_column(table):
        return [Edge(table.where(row), pair, _TYPES[row.at(columns[0]).lower()], {}) for row, pair in rows]
    if table.divider == "->":
        lines = lines_of(content.text)
        # A line with a chain of arrows has one row for each arrow.
        arrows = {line: iter(directions_in(lines[line - 1])) for line in {row.line for row in table.rows}}
        return [Edge(table.where(row), pair, next(arrows[row.line], 0), {}) for row, pair in rows]
    if any(row.cells[-1] == DATA for row in table.rows):
        return networkx_edges(content, [(row.line, pair) for row, pair in rows])
    return []


def networkx_edges(content: Content, rows: Sequence[tuple[int, Sequence[str]]]) -> list[Edge]:
    """Return the edges with the attributes in braces. `rows` has the line and the ends of each edge.

    NetworkX lists an undirected edge once, so a pair that is listed in both orders shows that the graph is directed.
    """
    lines, pairs = lines_of(content.text), {tuple(ends) for _, ends in rows}
    is_directed = any(pair[::-1] in pairs and pair[::-1] != pair for pair in pairs)
    return [
        Edge(f"{content.name}, line {line}", ends, int(is_directed), attributes_in(lines[line - 1]))
        for line, ends in rows
    ]


def add_edges(draft: Draft, edges: Iterable[Edge]) -> None:
    """Add the edges that have two ends to the draft, with notes on unused attributes. Raises ScenarioError."""
    unused = Unused()
    for where, ends, direction, attributes in edges:
        if len(ends) == 2:
            a, b = ends[:: direction or 1]
            draft.edge(a, b, attributes, where, is_directed=bool(direction))
            unused.link(attributes, is_measured=True)
    draft.notes += unused.notes()

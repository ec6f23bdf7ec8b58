"""Finds the ids in a table that have several spellings, or that may not be nodes at all."""

import re
from collections.abc import Iterable

from engine.networks.formats.cells import SEPARATOR, listed_in, number_in, spelling_of

_NO_NODE = re.compile(
    r"(?i)-[12]|n/?an?|null|none|nil|unknown|undefined|tbd|broadcast|(0x)?(ff:?){2,}|65535|\[.*\]|[\"”〃]|ditto"
)


def whole_numbers(cells: list[str]) -> dict[str, str]:
    """Map each cell such as `2.0` to its spelling as an integer, `2`. The result is empty if any cell has a fraction.

    >>> whole_numbers(["2.0", "a"]), whole_numbers(["2.0", "2.1"])
    ({'2.0': '2'}, {})
    """
    numbers = {c: n for c in cells if ("." in c or "," in c) and (n := number_in(c)) is not None}
    # A float holds only about 15 digits exactly, so longer numbers could not be restored.
    if all(abs(n) < 1e15 and n % 1 == 0 for n in numbers.values()):
        return {cell: str(int(n)) for cell, n in numbers.items()}
    return {}


def notes_on_similar_ids(ids: Iterable[str]) -> list[str]:
    """Return a note on the first two ids that differ only in case, spaces or invisible characters."""
    seen: dict[str, str] = {}
    for node in ids:
        first = seen.setdefault(spelling_of(node), node)
        if first != node:
            return [f"ids that look alike are different nodes, such as {first!a} and {node!a}"]
    return []


def placeholders(names: list[str], left: set[str], right: set[str]) -> set[str]:
    """Return the cells of an edge list that may mean "no node", such as `none`, or 0 in a column of parents.

    `names` are the column names, and `left` and `right` the cells of the two node columns. A cell that occurs in both
    columns is a real node, unless it is `NULL`.

    >>> placeholders(["node", "parent"], {"1", "2"}, {"0", "1"})
    {'0'}
    """
    has_parents = any("parent" in name.lower() for name in names)
    # The symmetric difference has the cells that occur in only one of the two columns.
    suspects = (left ^ right) | ({"NULL"} & left)
    return {cell for cell in suspects if _NO_NODE.fullmatch(cell) or (has_parents and cell == "0")}


def lists_of_nodes(left: set[str], right: set[str]) -> set[str]:
    """Return the cells of an edge list that seem to list several nodes. `left` and `right` are its two node columns.

    Such a cell consists of other ids, or has a comma or a semicolon although no cell of the first column does.

    >>> lists_of_nodes({"a", "b"}, {"b;c"})
    {'b;c'}
    """
    nodes = left | right
    list_cells = {node for node in nodes if len(ids := listed_in(node)) > 1 and nodes.issuperset(ids)}
    if not any(map(SEPARATOR.search, left)):
        list_cells |= {cell for cell in right if SEPARATOR.search(cell) and number_in(cell) is None}
    return list_cells

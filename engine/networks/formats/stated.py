"""What a table states beside its nodes: the state of its links, and its caption."""

from collections.abc import Sequence
from typing import Any, Protocol

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import MISSING, STATES, number_in
from engine.networks.formats.titles import is_neighbour, is_percent


class Row(Protocol):
    """The cells of a line."""

    @property
    def line(self) -> int: ...
    @property
    def cells(self) -> list[str]: ...


class Table(Protocol):
    """What this module needs of `tables.table.Table`, whose readers import it."""

    name: str
    unit: str
    titles: list[str]
    columns: dict[str, int]
    notes: list[str]

    @property
    def rows(self) -> Sequence[Row]: ...
    @property
    def above(self) -> Sequence[Row]: ...
    def title(self, column: int) -> str: ...
    def is_numeric(self, k: int) -> bool: ...
    def column(self, k: int) -> list[str]: ...
    def error(self, row: Any, allowed: str, problem: str) -> ScenarioError: ...


def shares_in(table: Table, role: str, k: int) -> list[float]:
    """The share of frames that arrive in each row, according to a column with the role `state`, `loss` or `pdr`.

    An unknown word means the opposite of the known values. If no value is known, the first word means yes.
    """
    cells = cells_of(table, k)
    levels = {cell: level_in(cell) for cell in cells}
    known = {bool(level) for level in levels.values() if level is not None}
    words = [cell for cell, level in levels.items() if level is None and cell not in MISSING]
    levels |= {word: float(False in known if known else word == words[0]) for word in words}
    if role == "state":
        return [float(bool(levels[cell])) for cell in cells]
    in_percent = is_percent(table.title(k)) or any("%" in c or (n or 0) >= 2 for c, n in levels.items())
    shares = [(levels[cell] or 0) / (100 if in_percent else 1) for cell in cells]
    return [round(1 - share if role == "loss" else share, 12) for share in shares]


def has_neighbours(table: Table, k: int) -> bool:
    """Whether the column is named as the parent or the neighbours of a node, and is not just their number."""
    is_count = table.title(k).lower().endswith("s") and "".join(table.column(k)).isdigit()
    return is_neighbour(table.title(k)) and not is_count


def caption_of(table: Table) -> str:
    """The beginning of the text above the table, in lower case."""
    return "\n".join(" ".join(row.cells[:50])[:200] for row in table.above[:50]).lower()


def cells_of(table: Table, k: int) -> list[str]:
    """The cell of each row in lower case, which is empty if the row is too short."""
    return [row.cells[k].lower() if len(row.cells) > k else "" for row in table.rows]


def level_in(cell: str) -> float | None:
    """The number in a cell, or the value of a word such as `up` or `no`."""
    return STATES.get(cell, number_in(cell.rstrip(" %")))

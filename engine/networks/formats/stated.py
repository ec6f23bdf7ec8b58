"""What a table states beside its nodes: which rows are no links, and the unit of its positions."""

import re
from collections.abc import Collection, Sequence
from typing import Any, Protocol

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import MISSING, STATES, number_in
from engine.networks.formats.titles import is_delivery_ratio, is_loss, is_percent, meaning_of

_STATED = re.compile(  # `coordinates are in cm`, `unit: km`, `x and y [ft]`, `# in mm`
    r"(?m)(?:\b(?:coord|koord|pos|locat|dist|dimension|measure|unit|einheit|values|all\b|y\b)\w*+|^\W*+in)"
    r"[^\w\n]++(?:(?:are|is|given|in|of|the|nodes?)\W+)*+(?=(\w+))"
)


class Row(Protocol):
    """The cells of a line."""

    @property
    def line(self) -> int: ...
    @property
    def cells(self) -> list[str]: ...


class Table(Protocol):
    """What this module needs of `tables.table.Table`, whose readers import it."""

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
    def error(self, row: None, allowed: str, problem: str) -> ScenarioError: ...


def shares_in(table: Table, role: str, k: int) -> list[float]:
    """The share of frames that arrive in each row, according to a column with the role `state` or `loss`.

    An unknown word means the opposite of the known values. If no value is known, the first word means yes.
    """
    cells = cells_of(table, k)
    levels = {cell: level_in(cell) for cell in cells}
    known = {bool(level) for level in levels.values() if level is not None}
    words = [cell for cell, level in levels.items() if level is None and cell not in MISSING]
    levels |= {word: float(False in known if known else word == words[0]) for word in words}
    if role == "state":
        return [float(bool(levels[cell])) for cell in cells]
    in_percent = is_percent(table.title(k)) or any("%" in c or (n or 0) > 1 for c, n in levels.items())
    return [round(1 - (levels[cell] or 0) / (100 if in_percent else 1), 12) for cell in cells]


def lines_without_link(table: Table, used: dict[str, int], notes: list[str]) -> set[int]:
    """The lines that are no links, by their state, their loss or a delivery ratio of 0. Other zeros get a note."""
    absent: set[int] = set()
    for role, k in ((role, used[role]) for role in ("state", "loss") if role in used):
        lines = {row.line for row, s in zip(table.rows, shares_in(table, role, k), strict=True) if s <= 0}
        notes.append(f"rows that give no link according to {table.title(k)}: {len(lines):,}")
        absent |= lines
    for k, title in enumerate(table.titles[:40] or ["weight"] * 3):
        is_weight = meaning_of(title) == "quality" or "weight" in title.lower()
        if k in used.values() or not is_weight or is_loss(title):
            continue
        zeros = {
            row.line for row in table.rows if row.cells[k:] and level_in(row.cells[k].lower()) == 0
        } - absent
        rows = f"rows in which {table.title(k)} is 0"
        if zeros and is_delivery_ratio(title):
            notes.append(f"{rows} give no link: {len(zeros):,}")
            absent |= zeros
        elif zeros:
            roles = {column: role for role, column in (used | {"state": k}).items()}
            columns = ",".join(roles.get(column, "-") for column in range(max(roles) + 1))
            notes.append(
                f"{rows} are links nevertheless: {len(zeros):,}; --columns={columns} leaves them out"
            )
    return absent


def caption_of(table: Table) -> str:
    """The beginning of the text above the table, in lower case."""
    return "\n".join(" ".join(row.cells[:50])[:200] for row in table.above[:50]).lower()


def stated_unit(table: Table, lengths: Collection[str]) -> dict[str, Any]:
    """The fields of the table that change if a column or the caption gives x and y a unit. Raises ScenarioError."""
    if "latitude" in table.columns and "x" not in table.columns:
        return {}
    used = table.columns.values()
    for k, unit in enumerate(table.rows[0].cells[:40] if table.titles and table.rows else ()):
        if unit not in lengths or k in used or not set(table.column(k)).issubset(lengths):
            continue
        if k == 0 or k - 1 in used or not table.is_numeric(k - 1):  # `height,unit` says nothing about x
            if len(set(table.column(k))) > 1:
                raise table.error(None, "the same unit in all rows, or values such as 5 cm", "several units")
            notes = [*table.notes, f"positions were read in {unit}, as {table.title(k)} says"]
            return {"unit": unit, "columns": table.columns | {"unit": k}, "notes": notes}
    stated = set(_STATED.findall(caption_of(table))).intersection(lengths) - {"in"}
    notes = [f"positions were read in {unit}, as the text above the table says" for unit in stated]
    return {"unit": stated.pop(), "notes": table.notes + notes} if len(stated) == 1 else {}


def cells_of(table: Table, k: int) -> list[str]:
    """The cell of each row in lower case, which is empty if the row is too short."""
    return [row.cells[k].lower() if len(row.cells) > k else "" for row in table.rows]


def level_in(cell: str) -> float | None:
    """The number in a cell, or the value of a word such as `up` or `no`."""
    return STATES.get(cell, number_in(cell.rstrip(" %")))

"""The units of the positions in a table, according to the names of its columns, a column of units or its caption."""

import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import number_in
from engine.networks.formats.parsed_table import Table, caption_of
from engine.networks.formats.unit_names import LENGTHS, unit_of_axis

_STATED = re.compile(  # `coordinates are in cm`, `unit: km`, `x and y [ft]`, `# in mm`
    r"(?m)(?:\b(?:coord|koord|pos|locat|dist|dimension|measure|unit|einheit|values|angabe|werte|all\b|y\b)\w*+|^\W*+in)"
    r"[^\w\n]++(?:(?:are|is|given|in|of|the|nodes?)\W+)*+(?=(\w+))"
)


def scales_of(table: Table, axes: dict[str, int], units: dict[str, float]) -> dict[str, float]:
    """The metres or degrees in the unit of each axis. Raises ScenarioError if a unit is unknown, or may be missing."""
    named = {
        k: unit_of_axis(table.title(k)) or (table.unit if units is LENGTHS else "") for k in axes.values()
    }
    written = {k: unit or _unit_in_cells(table.column(k)) for k, unit in named.items()}
    other = next((unit for unit in [*written.values()][:2] if units.get(unit, 1) != 1), "")
    for k, unit in named.items():
        if other and not written[k] and any(map(number_in, table.column(k))):
            allowed = f"a unit in each column name, such as {table.title(k)} ({other})"
            raise ScenarioError(table.name, table.title(k), allowed, "ambiguous: only some axes have a unit")
        if unit and unit not in units:
            known = "m, km, cm, mm, in, ft, yd or mi" if units is LENGTHS else "deg or rad"
            raise ScenarioError(
                table.name, table.title(k), f"a column name with {known}, or with no unit", "unknown unit"
            )
    return {axis: units.get(named[k], 1.0) for axis, k in axes.items()}


def _unit_in_cells(cells: list[str]) -> str:
    """`cm` if the first value is `5 cm`."""
    found = re.search(r"(?<=[\d ])[a-z]+$", cells[0][:60]) if cells else None
    return found[0] if found else ""


def stated_unit(table: Table) -> dict[str, Any]:
    """The fields of the table that change if a column or the caption gives x and y a unit. Raises ScenarioError."""
    if "latitude" in table.columns and "x" not in table.columns:
        return {}
    used = table.columns.values()
    for k, unit in enumerate(table.rows[0].cells[:40] if table.titles and table.rows else ()):
        if unit not in LENGTHS or k in used or not set(table.column(k)).issubset(LENGTHS):
            continue
        if k == 0 or k - 1 in used or not table.is_numeric(k - 1):  # `height,unit` says nothing about x
            if len(set(table.column(k))) > 1:
                raise table.error(None, "the same unit in all rows, or values such as 5 cm", "several units")
            notes = [*table.notes, f"positions were read in {unit}, as {table.title(k)} says"]
            return {"unit": unit, "columns": table.columns | {"unit": k}, "notes": notes}
    stated = set(_STATED.findall(caption_of(table))).intersection(LENGTHS) - {"in"}
    notes = [f"positions were read in {unit}, as the text above the table says" for unit in stated]
    return {"unit": stated.pop(), "notes": table.notes + notes} if len(stated) == 1 else {}

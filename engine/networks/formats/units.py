"""The units of the positions in a table, according to the names of its columns, a column of units or its caption."""

import math
import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import METRES, number_in
from engine.networks.formats.parsed_table import Table, caption_of
from engine.networks.formats.titles import word_and_unit

_PREFIXES = {"": 1.0, "kilo": 1000.0, "centi": 0.01, "milli": 0.001}
_METRE_WORDS = ("meter", "meters", "metre", "metres")
LENGTHS = {
    **METRES,
    **{prefix + word: metres for prefix, metres in _PREFIXES.items() for word in _METRE_WORDS},
    **dict.fromkeys(("in", "inch", "inches"), 0.0254),
    **dict.fromkeys(("yd", "yds", "yard", "yards"), 0.9144),
    **dict.fromkeys(("mi", "mile", "miles"), 1609.344),
} | {"dm": 0.1, "foot": 0.3048, "nmi": 1852.0}
ANGLES = {
    **dict.fromkeys(("deg", "degree", "degrees", "°", "º", "dd", "dms", "grad", "dezimalgrad"), 1.0),
    **dict.fromkeys(("rad", "radian", "radians"), 180 / math.pi),
}
_REMARKS = re.compile(
    r"\b(?:decimal|dec|wgs ?84|gps|utm(?: ?\d\d?[a-z]?)?|local|north|east|up|asl|[nexyz])\b"
)
"""What titles say in brackets beside a unit, and what changes no number."""
_STATED = re.compile(  # `coordinates are in cm`, `unit: km`, `x and y [ft]`, `# in mm`
    r"(?m)(?:\b(?:coord|koord|pos|locat|dist|dimension|measure|unit|einheit|values|angabe|werte|all\b|y\b)\w*+|^\W*+in)"
    r"[^\w\n]++(?:(?:are|is|given|in|of|the|nodes?)\W+)*+(?=(\w+))"
)


def unit_of_axis(title: str) -> str:
    """`yd` for `x (yd)` and `x_yd`; empty where the title names no unit."""
    if unit := word_and_unit(title)[1]:
        return _REMARKS.sub("", unit.replace("_", " ")).strip(" ,;.")
    *before, last = re.split(r"[\s_./-]+", title.lower())
    return last if before and last in LENGTHS | ANGLES else ""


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

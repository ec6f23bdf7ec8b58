"""Reads the sheets of an Excel workbook and the values of their cells with openpyxl.

The sheets are opened read-only, which needs a fraction of the memory, and creates no cells for a merged range.
`ExcelReader` is what `openpyxl.load_workbook` runs. It also tells which sheets it has skipped, and where their XML is.
"""

import io
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any

from openpyxl.cell.read_only import EMPTY_CELL
from openpyxl.reader.excel import ExcelReader
from openpyxl.utils.cell import range_boundaries

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import UNCOMPUTED
from engine.networks.formats.number_formats import Formatted, NumberFormat, as_shown

LONGEST_FORMAT = 255
"""Characters of a number format, as in Excel."""

_MERGE = re.compile(rb"""<(?:\w++:)?mergeCell\s++ref=["']([$\w:]++)""")
_FORMULA = re.compile(rb"<(?:\w++:)?f[\s/>]")
_number_format = lru_cache(maxsize=256)(NumberFormat.of)


@dataclass
class Sheet:
    """A sheet of cells, and the part of the zip file that holds them."""

    title: str
    is_visible: bool
    path: str


@dataclass
class Cells:
    """The cells of a sheet. Rows count from 1, and columns from 0.

    rows: the values by row and column. merges: by row, the first column and last row of the ranges that begin there.
    """

    rows: dict[int, dict[int, object]] = field(default_factory=dict)
    merges: dict[int, list[tuple[int, int]]] = field(default_factory=dict)


class TooManyCells(Exception):
    """A sheet has more cells than the caller allows, counting empty rows and the gaps in its rows."""


class Workbook:
    """The sheets of the workbook `name`. Raises ScenarioError or other errors if it is damaged."""

    def __init__(self, archive: io.BytesIO, name: str) -> None:
        self._archive = archive
        self._values = self._load(data_only=True)
        self.sheets: list[Sheet] = []
        for entry in self._values.parser.sheets:
            relation, is_visible = self._values.parser.rels[entry.id], entry.state == "visible"
            if not relation.Type.endswith("/worksheet"):
                continue
            if relation.target in self._values.valid_files:
                self.sheets.append(Sheet(entry.name, is_visible, relation.target))
            elif is_visible:
                problem = "a damaged Excel workbook: the content of this sheet is missing"
                raise ScenarioError(name, entry.name[:40], "an intact copy of the file", problem)

    def _load(self, *, data_only: bool) -> Any:
        reader = ExcelReader(self._archive, read_only=True, data_only=data_only, keep_links=False)
        reader.read()
        return reader

    @cached_property
    def _formulas(self) -> Any:
        """The workbook with formulas instead of their values. openpyxl gives only one of the two at a time."""
        return self._load(data_only=False)

    def cells(self, sheet: Sheet, most: int) -> Cells:
        """Return the cells of a sheet, with UNCOMPUTED for a formula without a stored value. Raises TooManyCells."""
        xml, cells = self._values.archive.read(sheet.path), Cells()
        if b"sheetData" not in xml:
            raise ValueError("the part of a sheet holds something else")
        blanks = set()
        for row, column, cell in _stored_cells(self._values.wb[sheet.title], most):
            cells.rows.setdefault(row, {})[column] = _value(cell)
            if (
                cell.value is None and cell.data_type != "str"
            ):  # the type of a formula that gave an empty text
                blanks.add((row, column))
        if blanks and _FORMULA.search(xml):
            for row, column, cell in _stored_cells(self._formulas.wb[sheet.title], most):
                if cell.data_type == "f" and (row, column) in blanks:
                    cells.rows[row][column] = UNCOMPUTED
        # A read-only sheet does not list its merged ranges.
        for merge in _MERGE.finditer(xml):
            left, top, _, bottom = range_boundaries(merge[1].decode())
            if left and top and bottom:
                cells.merges.setdefault(top, []).append((left - 1, bottom))
        as_shown(cells.rows, self._values.shared_strings)
        return cells


def _stored_cells(worksheet: Any, most: int) -> Iterator[tuple[int, int, Any]]:
    """Yield the row, the column and openpyxl's cell for each cell that the file has. Raises TooManyCells."""
    worksheet.reset_dimensions()  # some programs declare a wrong size, and openpyxl would skip the rest
    for number, row in enumerate(worksheet.iter_rows(), 1):
        most -= len(row) or 1
        if most < 0:
            raise TooManyCells
        yield from ((number, column, cell) for column, cell in enumerate(row) if cell is not EMPTY_CELL)


def _value(cell: Any) -> object:
    """Return the value of a cell, as a `Formatted` if it is a number with a format."""
    value = cell.value
    if (
        type(value) in (int, float)
        and cell.has_style
        and abs(value) < 1e15
        and cell.number_format != "General"
    ):
        return Formatted(value, _number_format(cell.number_format[:LONGEST_FORMAT]))
    return value

"""Reads the sheets of an Excel workbook and the values of their cells with openpyxl.

`ExcelReader` is what `openpyxl.load_workbook` runs. It also tells which sheets it has skipped, and where their XML is.
`WorkSheetParser` yields the stored cells. openpyxl's sheets would either create every cell of a merged range or, if
read-only, drop the rows and cells that a file lists out of order.
"""

import io
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

from openpyxl.cell.read_only import ReadOnlyCell
from openpyxl.reader.excel import ExcelReader
from openpyxl.utils.datetime import from_excel, to_excel
from openpyxl.worksheet._reader import WorkSheetParser

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import UNCOMPUTED
from engine.networks.formats.number_formats import Formatted, NumberFormat, as_shown

LONGEST_FORMAT = 255
"""Characters of a number format, as in Excel."""

_LONGEST_DURATION = timedelta(days=1_000)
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


class Workbook:
    """The sheets of the workbook `name`. Raises ScenarioError or other errors if it is damaged."""

    def __init__(self, archive: io.BytesIO, name: str) -> None:
        self._reader: Any = ExcelReader(archive, read_only=True, keep_links=False)
        self._reader.read()
        self.sheets: list[Sheet] = []
        for entry in self._reader.parser.sheets:
            relation, is_visible = self._reader.parser.rels[entry.id], entry.state == "visible"
            if not relation.Type.endswith("/worksheet"):
                continue
            if relation.target in self._reader.valid_files:
                self.sheets.append(Sheet(entry.name, is_visible, relation.target))
            elif is_visible:
                problem = "a damaged Excel workbook: the content of this sheet is missing"
                raise ScenarioError(name, entry.name[:40], "an intact copy of the file", problem)

    def cells(self, sheet: Sheet) -> Cells:
        """Return the cells of a sheet, with UNCOMPUTED for a formula without a stored value."""
        xml, cells, blanks = self._reader.archive.read(sheet.path), Cells(), set()
        if b"sheetData" not in xml:
            raise ValueError("the part of a sheet holds something else")
        worksheet, parser = self._reader.wb[sheet.title], self._parser(xml, data_only=True)
        for cell in _stored_cells(parser, worksheet):
            cells.rows.setdefault(cell.row, {})[cell.column - 1] = _value(cell, self._reader.wb.epoch)
            # A formula that gave an empty text has the type "str".
            if cell.value is None and cell.data_type != "str":
                blanks.add((cell.row, cell.column))
        # openpyxl gives either the formulas or their values.
        if blanks and _FORMULA.search(xml):
            for cell in _stored_cells(self._parser(xml, data_only=False), worksheet):
                if cell.data_type == "f" and (cell.row, cell.column) in blanks:
                    cells.rows[cell.row][cell.column - 1] = UNCOMPUTED
        for merge in parser.merged_cells.mergeCell if parser.merged_cells else ():
            cells.merges.setdefault(merge.min_row, []).append((merge.min_col - 1, merge.max_row))
        as_shown(cells.rows, self._reader.shared_strings)
        return cells

    def _parser(self, xml: bytes, *, data_only: bool) -> Any:
        book, strings = self._reader.wb, self._reader.shared_strings
        return WorkSheetParser(
            io.BytesIO(xml), strings, data_only, book.epoch, book._date_formats, book._timedelta_formats
        )


def _stored_cells(parser: Any, worksheet: Any) -> Iterator[Any]:
    """Yield openpyxl's cell for each cell that the file has."""
    return (ReadOnlyCell(worksheet, **cell) for _, row in parser.parse() for cell in row)


def _value(cell: Any, epoch: datetime) -> object:
    """Return the value of a cell, as a `Formatted` if it is a number with a format. `epoch` is the workbook's day 0."""
    value = cell.value
    # openpyxl makes a date of a time that counts on past midnight, although its format shows no year.
    if isinstance(value, datetime) and cell.has_style and timedelta() < value - epoch < _LONGEST_DURATION:
        with suppress(IndexError):
            if ":" in cell.number_format and "yy" not in cell.number_format.lower():
                days = to_excel(value, epoch)  # type: ignore[no-untyped-call]
                return from_excel(days, timedelta=True)
    if type(value) in (int, float) and cell.has_style and abs(value) < 1e15:
        with suppress(IndexError):  # the workbook lacks the cell's style
            if cell.number_format != "General":
                return Formatted(value, _number_format(cell.number_format[:LONGEST_FORMAT]))
    return value

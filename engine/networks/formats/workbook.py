"""Converts each sheet of an Excel workbook (.xlsx) to tab-separated text, which the reader for tables then parses.

A workbook may have 20 sheets, 40 MB of uncompressed data, 5 million characters and 3 million XML elements.
These limits do not bound openpyxl's time, so a server reads uploads in a process that it can end.
"""

import csv
import io
import warnings
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.networks.formats import cells as cell_texts
from engine.networks.formats.cells import TOTAL
from engine.networks.formats.titles import columns_of
from engine.networks.formats.workbook_archive import WAY_OUT, unpacked

if TYPE_CHECKING:
    from engine.networks.formats.workbook_cells import Cells, Sheet, Workbook

MOST_SHEETS = 20
MOST_ROWS_ABOVE = 50

ERRORS = frozenset(cell_texts.ERRORS)


class Sheets(dict[str, str]):
    """The text of each sheet by its title. A failed formula is an error only in the sheet that is read."""

    def __init__(self) -> None:
        super().__init__()
        self.failed: dict[str, ScenarioError] = {}

    def title(self, wanted: str, name: str) -> str:
        """The title of the sheet that the user named, by default the first. Raises ScenarioError for an unknown title."""
        titles = [title for title, text in self.items() if text]
        if not wanted or wanted in titles:
            return wanted or next(iter(titles), "")
        if not titles:
            raise ScenarioError("sheet", wanted, "no sheet, or an Excel workbook", f"{name} has no sheets")
        raise ScenarioError("sheet", wanted, one_of(wanted, titles), "unknown, empty or hidden sheet")

    def check(self, title: str | None = None) -> None:
        """Raises ScenarioError if this sheet (by default the first) has an error value in a column that is read."""
        if error := self.failed.get(next(iter(self), "") if title is None else title):
            raise error


def is_workbook(data: bytes) -> bool:
    """Whether it is a zip file with the parts of a workbook."""
    return data.startswith(b"PK\x03\x04") and b"xl/workbook.xml" in data


def sheets_in(data: bytes, name: str, max_size: int) -> Sheets:
    """The text of each sheet that has some, by its title; together at most `max_size` characters.

    Hidden sheets come last and without text, so that notes name them as left out.

    Raises: ScenarioError for a workbook that is damaged, empty or too big inside.
    """
    from engine.networks.formats.workbook_cells import Workbook  # openpyxl is slow to import

    try:
        # openpyxl warns about what it would lose if it saved the workbook.
        with warnings.catch_warnings(action="ignore", category=UserWarning):
            book = Workbook(unpacked(data, name, max_size), name)
            sheets = _texts(book, name, max_size)
    except ScenarioError, MemoryError:
        raise
    except Exception as error:  # whatever zipfile, zlib, the XML parser or openpyxl raises
        raise ScenarioError(name, type(error).__name__, WAY_OUT, "a damaged Excel workbook") from None
    hidden = {f"{_title(sheet)} (hidden)": "" for sheet in book.sheets if not sheet.is_visible}
    if not sheets:
        raise ScenarioError(name, ", ".join(hidden)[:60], "a visible sheet with content", "empty")
    # With several sheets, a failed formula is reported only when its sheet is read.
    if len(sheets) == 1:
        sheets.check()
    sheets.update({title: "" for title in hidden if title not in sheets})
    return sheets


def _texts(book: Workbook, name: str, max_size: int) -> Sheets:
    """Return each visible sheet as tab-separated text, with one line for each row so that errors name the right row.

    Raises ScenarioError for too many sheets, too much text or a formula without a stored value. An error value such as
    `#REF!` is only recorded in the result's `failed`, because its sheet may never be read.
    """
    if len(book.sheets) > MOST_SHEETS:
        allowed = f"at most {MOST_SHEETS} sheets; or {WAY_OUT}"
        raise ScenarioError(name, f"{len(book.sheets):,} sheets", allowed, "too many sheets")
    texts = Sheets()
    size = 0
    for sheet in (sheet for sheet in book.sheets if sheet.is_visible):
        out = io.StringIO()
        writer = csv.writer(out, delimiter="\t", lineterminator="\n")
        sheet_cells = book.cells(sheet)
        last_row = max(sheet_cells.rows, default=0)
        size += last_row - len(sheet_cells.rows)  # an empty row counts as one character
        _check_size(size, name, max_size)  # a tiny file can name a huge row number
        rows: list[Sequence[str]] = [()] * last_row
        for row_number, row in _rows(sheet_cells):
            cells = []
            for value in row:
                text = "" if value is None else str(value)
                size += len(text) + 1
                _check_size(size, name, max_size)
                cells.append(" ".join(text.split()))
            if any(cells):
                rows[row_number - 1] = [*cells, ""]  # a tab in every row: spaces then divide nothing
        where = f"{name}, sheet {_title(sheet)}"
        if error := _unusable_cell(rows, where, frozenset([cell_texts.UNCOMPUTED])):
            raise error
        if error := _unusable_cell(rows, where, ERRORS):
            texts.failed[_title(sheet)] = error
        writer.writerows(rows)
        if out.getvalue().strip():
            texts[_title(sheet)] = out.getvalue()
    return texts


def _check_size(size: int, name: str, max_size: int) -> None:
    if size > max_size:
        allowed = f"at most {max_size:,} characters in all sheets"
        raise ScenarioError(name, f"more than {max_size:,} characters", allowed, "too big")


def _title(sheet: Sheet) -> str:
    return "".join(c for c in sheet.title[:40] if c.isprintable())


def _rows(cells: Cells) -> Iterator[tuple[int, list[object]]]:
    """Yield the number and the values of each row. A merged cell repeats in each of its rows that has other content."""
    merged: dict[int, tuple[int, object]] = {}  # by column: the last row and the value
    for number, values in sorted(cells.rows.items()):
        row = [values.get(column) for column in range(max(values) + 1)]
        # Drop the merged ranges that ended above this row, and copy the values of the others into it.
        if merged and any(value is not None for value in row):
            merged = {column: pair for column, pair in merged.items() if pair[0] >= number}
            row += [None] * (max(merged, default=-1) + 1 - len(row))
            for column, (_, value) in merged.items():
                row[column] = value
        # Remember the merged ranges that begin in this row.
        for column, last_row in cells.merges.get(number, ()):
            if column < len(row) and row[column] is not None:
                merged[column] = last_row, row[column]
        yield number, row


def _unusable_cell(
    rows: Sequence[Sequence[str]], where: str, unusable: frozenset[str]
) -> ScenarioError | None:
    """Return an error for the first cell whose text is `unusable`, such as `#REF!`, or None.

    Only columns with known names are checked, and rows of totals are skipped. `where` names the sheet.
    """
    if all(map(unusable.isdisjoint, rows)):
        return None
    # The header is taken to be the first row that has at least two known column names.
    known_columns = next((roles for row in rows[:MOST_ROWS_ABOVE] if len(roles := columns_of(row)) > 1), {})
    for number, row in enumerate(rows, 1):
        for column in known_columns.values():
            if column < len(row) and row[column] in unusable and not TOTAL.fullmatch(next(filter(None, row))):
                if row[column] in ERRORS:
                    allowed, problem = (
                        "a value; correct the formula",
                        f"the cell shows the error {row[column]}",
                    )
                else:
                    allowed = f"the workbook opened and saved in a spreadsheet program, which stores values; or {WAY_OUT}"
                    problem = f"a {cell_texts.UNCOMPUTED[1:]}"
                return ScenarioError(f"{where}, row {number}", f"column {column + 1}", allowed, problem)
    return None

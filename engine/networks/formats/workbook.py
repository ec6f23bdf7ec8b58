"""Excel workbooks (.xlsx): each sheet becomes text with tabs, which the reader for tables takes from there."""

import csv
import io
import warnings
import zipfile
from collections.abc import Iterator, Sequence
from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import TOTAL
from engine.networks.formats.titles import columns_of

MOST_PARTS = 1_000
MOST_SHEETS = 20
MOST_ROWS_ABOVE = 50
XML_PER_BYTE = 8
"""A sheet's XML is about so much longer than its text."""

NO_VALUE = "=formula without a stored value"
"""The text of such a cell: neither a number nor a name. Programs other than spreadsheets write formulas so."""

_WAY_OUT = "the sheet saved as CSV"


def is_workbook(data: bytes) -> bool:
    """Whether it is a zip file with the parts of a workbook."""
    return data.startswith(b"PK\x03\x04") and b"xl/workbook.xml" in data


def sheets_in(data: bytes, name: str, max_size: int) -> dict[str, str]:
    """The text of each sheet that has some, by its title; together at most `max_size` characters.

    Hidden sheets come last and without text, so that notes name them as left out.

    Raises: ScenarioError for a workbook that is damaged, empty or too big inside, and where openpyxl is missing.
    """
    try:
        import openpyxl  # slow to import, and the page without a server lacks it
    except ImportError:
        allowed = f"{_WAY_OUT}; or Ringcast installed on your computer, which reads workbooks"
        raise ScenarioError(
            name, "xlsx", allowed, "this is an Excel workbook, which is not read here"
        ) from None
    try:
        _check_parts(data, name, max_size)
        with warnings.catch_warnings(action="ignore"):  # about styles and extensions
            book = openpyxl.load_workbook(io.BytesIO(data), read_only=True, data_only=True, keep_links=False)
            sheets = _texts(book.worksheets, name, max_size)
    except ScenarioError:
        raise
    except Exception as error:  # openpyxl passes on whatever zipfile, zlib and its XML parser raise
        raise ScenarioError(name, type(error).__name__, _WAY_OUT, "a damaged Excel workbook") from None
    hidden = {f"{_title(sheet)} (hidden)": "" for sheet in book.worksheets if sheet.sheet_state != "visible"}
    if not sheets:
        raise ScenarioError(name, ", ".join(hidden)[:60], "a visible sheet with content", "empty")
    return sheets | {title: "" for title in hidden if title not in sheets}


def _check_parts(data: bytes, name: str, max_size: int) -> None:
    """zipfile unpacks no more than a part declares."""
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        parts = archive.infolist()
    size, most = sum(part.file_size for part in parts), XML_PER_BYTE * max_size
    if size > most or len(parts) > MOST_PARTS:
        allowed = f"at most {most:,} bytes in {MOST_PARTS:,} parts when unpacked; or {_WAY_OUT}"
        raise ScenarioError(name, f"{size:,} bytes in {len(parts):,} parts", allowed, "too big")


def _texts(sheets: list[Any], name: str, max_size: int) -> dict[str, str]:
    if len(sheets) > MOST_SHEETS:
        allowed = f"at most {MOST_SHEETS} sheets; or {_WAY_OUT}"
        raise ScenarioError(name, f"{len(sheets):,} sheets", allowed, "too many sheets")
    texts, size = {}, 0
    for sheet in sheets:
        if sheet.sheet_state != "visible":
            continue
        out = io.StringIO()
        writer = csv.writer(out, delimiter="\t", lineterminator="\n")
        rows = []
        for row in _rows(sheet):
            cells = []
            for value in row or (None,):
                cells.append("" if value is None else " ".join(str(value).split()))
                size += len(cells[-1]) + 1
                if size > max_size:
                    allowed = f"at most {max_size:,} characters in all sheets"
                    raise ScenarioError(name, f"more than {max_size:,} characters", allowed, "too big")
            rows.append([*cells, ""] if any(cells) else ())  # a tab in every row: blanks divide nothing
        _check_formulas(rows, f"{name}, sheet {_title(sheet)}")
        writer.writerows(rows)
        if out.getvalue().strip():
            texts[_title(sheet)] = out.getvalue()
    return texts


def _title(sheet: Any) -> str:
    return "".join(c for c in sheet.title[:40] if c.isprintable())


def _rows(sheet: Any) -> Iterator[list[object]]:
    """The values as a person sees them: a merged cell counts in each of its rows that says something else."""
    merges, formulas = _merges_and_formulas(sheet)
    sheet.reset_dimensions()  # some programs declare wrong ones
    merged: dict[int, tuple[int, object]] = {}  # by column: the last row and the value
    for number, values in enumerate(sheet.iter_rows(values_only=True), 1):
        row = list(values)
        for column in formulas.get(number, ()):
            if column < len(row):
                row[column] = NO_VALUE
        if merged and any(value is not None for value in row):
            merged = {column: pair for column, pair in merged.items() if pair[0] >= number}
            row += [None] * (max(merged, default=-1) + 1 - len(row))
            for column, (_, value) in merged.items():
                row[column] = value
        for column, last in merges.get(number, ()):
            if column < len(row) and row[column] is not None:
                merged[column] = last, row[column]
        yield row


def _merges_and_formulas(sheet: Any) -> tuple[dict[int, list[tuple[int, int]]], dict[int, list[int]]]:
    """By row: first column and last row of the merged cells that begin there, and the columns of formulas without a value.

    openpyxl tells these only where it makes an object for each merged cell, which knows no limit.
    """
    from openpyxl.utils.cell import coordinate_to_tuple, range_boundaries
    from openpyxl.xml.functions import iterparse

    merges: dict[int, list[tuple[int, int]]] = {}
    formulas: dict[int, list[int]] = {}
    number = 0
    with sheet._get_source() as source:
        for _, element in iterparse(source):
            tag = element.tag.rpartition("}")[2]
            if tag == "mergeCell":
                left, top, _, bottom = range_boundaries(element.get("ref"))
                if left and top and bottom:
                    merges.setdefault(top, []).append((left - 1, bottom))
            elif tag == "row":
                number, column = int(float(element.get("r", number + 1))), 0
                for cell in element:
                    column = coordinate_to_tuple(cell.get("r"))[1] if cell.get("r") else column + 1
                    parts = {part.tag.rpartition("}")[2]: part.text for part in cell}
                    is_stored = parts.get("v") or "is" in parts or ("v" in parts and cell.get("t") == "str")
                    if "f" in parts and not is_stored:
                        formulas.setdefault(number, []).append(column - 1)
                element.clear()
    return merges, formulas


def _check_formulas(rows: Sequence[Sequence[str]], where: str) -> None:
    """Raises ScenarioError for a formula without a value in a column that is read. Totals may have some."""
    if not any(NO_VALUE in row for row in rows):
        return
    read = next((found for row in rows[:MOST_ROWS_ABOVE] if len(found := columns_of(row)) > 1), {})
    for number, row in enumerate(rows, 1):
        for column in read.values():
            if column < len(row) and row[column] == NO_VALUE and not TOTAL.fullmatch(next(filter(None, row))):
                allowed = f"the workbook opened and saved in a spreadsheet program, which stores the values; or {_WAY_OUT}"
                raise ScenarioError(
                    f"{where}, row {number}", f"column {column + 1}", allowed, f"a {NO_VALUE[1:]}"
                )

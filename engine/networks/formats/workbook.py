"""Excel workbooks (.xlsx): each sheet becomes text with tabs, which the reader for tables takes from there."""

import csv
import io
import warnings
import zipfile
from typing import Any

from engine.core.errors import ScenarioError

MOST_PARTS = 1_000
MOST_SHEETS = 20
XML_PER_BYTE = 8
"""A sheet's XML is about so much longer than its text."""

_WAY_OUT = "the sheet saved as CSV"


def is_workbook(data: bytes) -> bool:
    """Whether it is a zip file with the parts of a workbook."""
    return data.startswith(b"PK\x03\x04") and b"xl/workbook.xml" in data


def sheets_in(data: bytes, name: str, max_size: int) -> dict[str, str]:
    """The text of each sheet that has some, by its title; together at most `max_size` characters.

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
    if not sheets:
        raise ScenarioError(name, "", "a sheet with content", "empty")
    return sheets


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
        sheet.reset_dimensions()  # some programs declare wrong ones
        out = io.StringIO()
        writer = csv.writer(out, delimiter="\t", lineterminator="\n")
        for row in sheet.iter_rows(values_only=True):
            cells = []
            for value in row or (None,):
                cells.append("" if value is None else " ".join(str(value).split()))
                size += len(cells[-1]) + 1
                if size > max_size:
                    allowed = f"at most {max_size:,} characters in all sheets"
                    raise ScenarioError(name, f"more than {max_size:,} characters", allowed, "too big")
            writer.writerow([*cells, ""] if any(cells) else ())  # a tab in every row: blanks divide nothing
        if out.getvalue().strip():
            texts["".join(c for c in sheet.title[:40] if c.isprintable())] = out.getvalue()
    return texts

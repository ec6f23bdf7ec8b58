"""Refuses the files of office programs that are not read, and packed files, with advice on how to save them."""

import io
import zipfile

from engine.core.errors import ScenarioError

GZIP, ZIP = b"\x1f\x8b", b"PK\x03\x04"
SHEET = "the sheet saved as CSV or xlsx"
_TABLE = "the table copied into a spreadsheet, and saved as CSV or xlsx"
_UNPACKED = "the file inside, unpacked"
_BY_START = {
    b"\xd0\xcf\x11\xe0": ("xls", SHEET, "an old or encrypted Excel workbook"),
    b"%PDF-": ("pdf", _TABLE, "a PDF document"),
    b"{\\rtf": ("rtf", _TABLE, "a text document in RTF"),
    **{
        start: (packer, _UNPACKED, "a packed file")
        for start, packer in (
            (ZIP, "zip"),
            (b"BZh", "bzip2"),
            (b"\xfd7zXZ", "xz"),
            (b"\x28\xb5\x2f\xfd", "zstd"),
            (GZIP, "gzip in gzip"),
        )
    },
}
"""The value, the remedy and the problem of the error, by the first bytes of a file."""
_BY_PART = {
    "xl/workbook.bin": ("xlsb", SHEET, "a binary Excel workbook"),
    "word/document.xml": ("docx", _TABLE, "a Word document"),
    "ppt/presentation.xml": ("pptx", _TABLE, "a PowerPoint presentation"),
    "Index/Document.iwa": ("iWork", SHEET, "a document of Apple's Numbers or Pages"),
    "content.xml": ("OpenDocument", _TABLE, "an OpenDocument file"),
}
"""The same for zip files, by the name of a part."""
_ODS = b"application/vnd.oasis.opendocument.spreadsheet"


def refuse_unreadable(data: bytes, name: str) -> None:
    """Raise ScenarioError for a packed file, or an office file that `sheets_in` has not converted to text."""
    if data.startswith(ZIP):
        # OpenDocument begins with its media type, uncompressed.
        if _ODS in data[:200]:
            raise ScenarioError(name, "ods", SHEET, "an OpenDocument spreadsheet")
        for part in _parts(data):
            if part in _BY_PART:
                raise ScenarioError(name, *_BY_PART[part])
        if name.lower().endswith(".xlsx"):
            raise ScenarioError(name, "xlsx", "an intact copy of the file", "a damaged Excel workbook")
    for start, refusal in _BY_START.items():
        if data.startswith(start):
            raise ScenarioError(name, *refusal)


def _parts(data: bytes) -> list[str]:
    """Return the names in a zip file, or none if it is damaged."""
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            return archive.namelist()
    except zipfile.BadZipFile, NotImplementedError, ValueError:
        return []

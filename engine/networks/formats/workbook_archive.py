"""Unpacks an Excel workbook within limits, and leaves out what holds no values before openpyxl reads the rest.

openpyxl unpacks without a limit. It also refuses a whole workbook for a font, a filter or a print area that it does not
expect, and does not know the namespaces of the format "Strict Open XML".
"""

import io
import re
import zipfile

from engine.core.errors import ScenarioError

MOST_PARTS = 1_000
XML_PER_BYTE = 8
"""The approximate factor by which a sheet's XML is longer than its text."""
MOST_ELEMENTS = 3_000_000
"""A sheet of 40 MB, as Excel writes it, has about 2.7 million."""
WAY_OUT = "the sheet saved as CSV"

_UNREAD_PARTS = ("docProps/", "xl/chartsheets/")
_UNREAD_ELEMENTS = re.compile(
    rb"<((?:\w++:)?(?:fonts|fills|borders|dxfs|cellStyleXfs|cellStyles|colors|tableStyles|definedNames|bookViews|calcPr"
    rb"|sheetPr|sheetViews|sheetFormatPr|cols|autoFilter|conditionalFormatting|dataValidations|hyperlinks|pageSetup"
    rb"|pageMargins|printOptions|headerFooter|alignment|extLst))\b[^<>]*+(?:(?<=/)>|.*?(?:</\1>|\Z))",
    re.DOTALL,
)
_STRICT = re.compile(rb"http://purl\.oclc\.org/ooxml/(spreadsheetml|officeDocument)/")
_UNSTORED_TEXT = re.compile(rb' t="str"(?=[^<>]*+><f[^<]*+(?:</f>)?</c>)')
"""The type of a formula without a stored value, which openpyxl would not tell from a formula that gave an empty text."""


def unpacked(data: bytes, name: str, max_size: int) -> io.BytesIO:
    """Return the workbook as an uncompressed zip file. `max_size` is the most characters that its text may have.

    Raises ScenarioError if it is too big, and other errors if it is damaged.
    """
    out, elements = io.BytesIO(), 0
    with zipfile.ZipFile(io.BytesIO(data)) as archive, zipfile.ZipFile(out, "w") as copy:
        parts, most_bytes = archive.infolist(), XML_PER_BYTE * max_size
        size = sum(part.file_size for part in parts)
        if size > most_bytes or len(parts) > MOST_PARTS:
            allowed = f"at most {most_bytes:,} bytes in {MOST_PARTS:,} parts when unpacked; or {WAY_OUT}"
            raise ScenarioError(name, f"{size:,} bytes in {len(parts):,} parts", allowed, "too big")
        for part in parts:
            if part.filename.endswith((".xml", ".rels")) and not part.filename.startswith(_UNREAD_PARTS):
                xml = _read(archive, part)
                elements += xml.count(b"<") - xml.count(b"</")
                if elements > MOST_ELEMENTS:
                    found = f"more than {MOST_ELEMENTS:,} XML elements"
                    raise ScenarioError(name, found, f"at most {MOST_ELEMENTS:,}; or {WAY_OUT}", "too big")
                xml = _STRICT.sub(rb"http://schemas.openxmlformats.org/\1/2006/", xml)
                copy.writestr(part.filename, _UNSTORED_TEXT.sub(b"", _UNREAD_ELEMENTS.sub(b"", xml)))
    return out


def _read(archive: zipfile.ZipFile, part: zipfile.ZipInfo) -> bytes:
    """Return no more bytes of a part than it declares."""
    if part.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise ValueError("zipfile would unpack this method of compression without limit")
    with archive.open(part) as source:
        return source.read(part.file_size)  # without a size, zipfile unpacks more than the part declares

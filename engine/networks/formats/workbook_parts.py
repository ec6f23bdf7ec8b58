"""Reads the XML files (parts) inside an Excel workbook, within limits that hold for all of them together.

A small zip file can unpack to millions of elements, and can name the same part many times. So every reading of a part
counts, and most limits are checked on the bytes before they are parsed.
"""

import io
import re
import zipfile
from collections.abc import Iterator
from xml.parsers import expat

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH

MOST_PARTS = 1_000
XML_PER_BYTE = 8
"""The approximate factor by which a sheet's XML is longer than its text."""
MOST_ELEMENTS = 3_000_000
"""A sheet of 40 MB, as Excel writes it, has about 2.7 million."""
MOST_OTHER_ELEMENTS = 500_000
"""The elements that hold no cell data, such as styles, names and merged ranges."""
MOST_ROWS = 2**20
"""The most rows of a sheet, as in Excel. The same limit applies to the shared strings."""
LONGEST_TAG = 1_000_000
"""Bytes of a tag and the text after it. Excel allows 32,767 characters in a cell."""
CHUNK_BYTES = 500_000
WAY_OUT = "the sheet saved as CSV"

_CELL_DATA = frozenset(("row", "c", "v", "f", "is", "si", "t"))
_LONG_TAG = re.compile(b"<[^<]{%d}" % LONGEST_TAG)

Element = tuple[str, str, dict[str, str], str]
"""The tag of its parent, its own tag (both without a prefix), its attributes, and its text if it has no children."""


class Parts:
    """The parts of the workbook `name`, whose text may have `max_size` characters. Raises ScenarioError."""

    def __init__(self, data: bytes, name: str, max_size: int) -> None:
        self.name, self._most_bytes = name, XML_PER_BYTE * max_size
        self._archive = zipfile.ZipFile(io.BytesIO(data))
        self._bytes = self._elements = self._others = 0
        parts = self._archive.infolist()
        self.paths = {part.filename for part in parts}
        size = sum(part.file_size for part in parts)
        if size > self._most_bytes or len(parts) > MOST_PARTS:
            allowed = (
                f"at most {self._most_bytes:,} bytes in {MOST_PARTS:,} parts when unpacked; or {WAY_OUT}"
            )
            raise ScenarioError(name, f"{size:,} bytes in {len(parts):,} parts", allowed, "too big")

    def elements(self, path: str) -> Iterator[Element]:
        """Yield (parent's tag, tag, attributes, text) for each element of the XML file `path`, at its end tag.

        Raises ScenarioError if a limit is exceeded, and other errors if the file is damaged.
        """
        xml = self._read(path)
        finished: list[Element] = []
        text: list[str] = []
        open_elements: list[tuple[str, dict[str, str]]] = [("", {})]

        def start(tag: str, attributes: dict[str, str]) -> None:
            """Handle a start tag: push it without its prefix, and count it if it holds no cell data."""
            if tag not in _CELL_DATA and (tag := tag.rpartition(":")[2]) not in _CELL_DATA:
                self._others += 1
            open_elements.append((tag, attributes))
            text.clear()

        def end(_: str) -> None:
            """Handle an end tag: record the finished element with its parent's tag, its attributes and its text."""
            tag, attributes = open_elements.pop()
            finished.append((open_elements[-1][0], tag, attributes, "".join(text)))
            text.clear()

        def doctype(*_: object) -> None:
            raise ValueError("a workbook has no DTD, whose entities could expand without limit")

        # Namespaces are not resolved, because that would copy a name of any length into every element.
        parser = expat.ParserCreate(intern=None)
        parser.buffer_text = True
        parser.StartElementHandler, parser.EndElementHandler = start, end
        parser.CharacterDataHandler, parser.StartDoctypeDeclHandler = text.append, doctype
        # Parsing in chunks lets the limits stop a huge file early. The second argument marks the last chunk.
        for offset in range(0, len(xml) + 1, CHUNK_BYTES):
            parser.Parse(xml[offset : offset + CHUNK_BYTES], offset + CHUNK_BYTES > len(xml))
            self._check(path, len(open_elements) - 1, MAX_DEPTH, "levels of nested elements")
            self._check(path, self._others, MOST_OTHER_ELEMENTS, "styles and other elements besides cells")
            yield from finished
            finished.clear()

    def _read(self, path: str) -> bytes:
        """Return the unpacked bytes of a part, after checking the limits that need no parsing."""
        part = self._archive.getinfo(path)
        if part.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
            raise ValueError("zipfile would unpack this method of compression without limit")
        self._bytes += part.file_size
        self._check(path, self._bytes, self._most_bytes, "bytes when unpacked")
        with self._archive.open(part) as source:
            xml = source.read(part.file_size)  # without a size, zipfile unpacks more than the part declares
        # Counting the start tags in the bytes estimates the number of elements without parsing.
        self._elements += xml.count(b"<") - xml.count(b"</")
        self._check(path, self._elements, MOST_ELEMENTS, "XML elements")
        self._check(path, xml.count(b"<row") + xml.count(b"<si"), MOST_ROWS, "rows or strings")
        if long := _LONG_TAG.search(xml):
            self._check(path, len(long[0]), LONGEST_TAG, "bytes in one XML element")
        return xml

    def _check(self, path: str, count: int, most: int, what: str) -> None:
        """Raise ScenarioError if the count exceeds its limit."""
        if count > most:
            where = f"{self.name}, part {ascii(path)[1:-1][:60]}"
            raise ScenarioError(
                where, f"more than {most:,} {what}", f"at most {most:,}; or {WAY_OUT}", "too big"
            )

"""Reads the rows of a damaged SQLite file from its pages, as described in https://www.sqlite.org/fileformat2.html.

SQLite finds a row only through an intact header, schema and tree of pages. But a leaf page describes itself, so this module
looks at every page that is not listed as free. It cannot tell which table a row belongs to; the types of its values do.
"""

import struct
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

MAGIC = b"SQLite format 3\0"
PAGE_SIZES = {2**power for power in range(9, 17)}
USUAL_PAGE_SIZE = 4_096
HEADER_BYTES = 100
TABLE_LEAF = b"\x0d"
LOST = object()
"""Stands for a value that cannot be read."""

_FIXED_SIZES = (0, 1, 2, 3, 4, 6, 8, 8, 0, 0)
"""Bytes of a value by its serial type: NULL, six sizes of integers, a float, and the constants 0 and 1."""
_DAMAGE = (IndexError, ValueError, struct.error)


def readable_rows(path: Path) -> Iterator[list[object]]:
    """Yield the readable rows of all tables of an SQLite file and its write-ahead log, in the order of row ids.

    Rows on free pages and rows that cannot be decoded are skipped. Raises OSError.
    """
    with path.open("rb") as file:
        pages = _Pages(file, path.with_name(f"{path.name}-wal"))
        free_pages = pages.free()
        # A cell locates one row, as (row id, page number, offset in the page, size in bytes).
        cells = [
            cell
            for page_number in range(1, pages.count + 1)
            if page_number not in free_pages
            for cell in pages.cells(page_number)
        ]
        for _, page_number, start, size in sorted(cells):
            try:
                yield _values(pages.payload(page_number, start, size), size)
            except _DAMAGE:
                continue


class _Pages:
    """Reads the latest committed version of each page of a database file. Page numbers start at 1."""

    def __init__(self, file: BinaryIO, log: Path) -> None:
        self._file, header = file, file.read(HEADER_BYTES)
        # Bytes 16 and 17 of an intact header hold the page size.
        declared = int.from_bytes(header[16:18]) if header.startswith(MAGIC) else 0
        self.size = declared if declared in PAGE_SIZES else USUAL_PAGE_SIZE
        self._logged = _committed(log.read_bytes(), self.size) if log.exists() else {}
        # The page count is the file's length in pages, rounded up, unless the write-ahead log has later pages.
        self.count = max([-(-file.seek(0, 2) // self.size), *self._logged])

    def read(self, number: int) -> bytes:
        """Return the bytes of a page, which are incomplete or empty if the file was truncated."""
        if number in self._logged:
            return self._logged[number]
        self._file.seek(max(0, number - 1) * self.size)
        return self._file.read(self.size) if number else b""

    def free(self) -> set[int]:
        """Return the numbers of the pages on the free list, as far as it is intact. They may still hold deleted rows."""
        header, free = self.read(1), set[int]()
        with suppress(struct.error):
            # At offset 28, the header has the file's page count and the first trunk page of the free list.
            page_count, trunk = struct.unpack_from(">II", header, 28) if header.startswith(MAGIC) else (0, 0)
            while trunk and trunk not in free:
                # A trunk page has the number of the next trunk page, a count, and that many numbers of free pages.
                next_trunk, leaf_count = struct.unpack_from(">II", page := self.read(trunk))
                leaves = struct.unpack_from(f">{leaf_count}I", page, 8)
                # A page number beyond the end of the file means that the list is damaged from here on.
                if max((next_trunk, *leaves)) > page_count:
                    break
                free.update((trunk, *leaves))
                trunk = next_trunk
        return free

    def cells(self, number: int) -> Iterator[tuple[int, int, int, int]]:
        """Yield the row id, page number, payload offset and payload size of each row, if this is a table's leaf page."""
        page = self.read(number)
        # On page 1, the page's header follows the header of the file.
        header_at = HEADER_BYTES if number == 1 else 0
        # A leaf's header has the number of rows at offset 3, and is followed by a two-byte pointer to each row.
        row_count = (
            int.from_bytes(page[header_at + 3 : header_at + 5])
            if page[header_at : header_at + 1] == TABLE_LEAF
            else 0
        )
        for pointer in range(header_at + 8, min(header_at + 8 + 2 * row_count, len(page)), 2):
            # A row begins with its payload size and its id. A damaged pointer may lead beyond the page.
            with suppress(IndexError):
                size, start = _varint(page, int.from_bytes(page[pointer : pointer + 2]))
                row_id, start = _varint(page, start)
                yield row_id, number, start, size

    def payload(self, number: int, start: int, size: int) -> bytes:
        """Return a row's bytes from its leaf page and its chain of overflow pages, up to where that chain breaks.

        The row has `size` bytes, and begins at offset `start` of page `number`.
        """
        # These are the format's upper and lower limits for the bytes of a long row that stay on its leaf page.
        max_local, min_local = self.size - 35, (self.size - 12) * 32 // 255 - 23  # section 1.6 of the format
        # The leaf page holds the first bytes of a row, followed by the number of its first overflow page.
        local_bytes = size if size <= max_local else min_local + (size - min_local) % (self.size - 4)
        end = start + (local_bytes if local_bytes <= max_local else min_local)
        page = self.read(number)
        data, link, seen = bytearray(page[start:end]), page[end : end + 4], {number}
        # An overflow page begins with the number of the next overflow page. A truncated page or a cycle ends the chain.
        while len(data) < size and len(page) == self.size and (next_page := int.from_bytes(link)) not in seen:
            seen.add(next_page)
            page = self.read(next_page)
            link = page[:4]
            data += page[4:]
        return bytes(data[:size])


def _committed(log: bytes, page_size: int) -> dict[int, bytes]:
    """Return the pages of a write-ahead log by number, up to the last commit whose checksums are correct."""
    pages: dict[int, bytes] = {}
    uncommitted: dict[int, bytes] = {}
    if len(log) < 32:
        return pages
    # The last bit of the magic number gives the byte order of the checksums.
    order = ">" if log[3] & 1 else "<"
    checksum = _checksum(log[:24], order, (0, 0))
    # After the header of 32 bytes, each frame has a header of 24 bytes and one page.
    for offset in range(32, len(log) - 24 - page_size + 1, 24 + page_size):
        # A frame's header has the page number, a value that is non-zero at a commit, the log's salt and a checksum.
        number, is_commit, salt, *expected = struct.unpack_from(">II8sII", log, offset)
        page = log[offset + 24 : offset + 24 + page_size]
        checksum = _checksum(log[offset : offset + 8] + page, order, checksum)
        # A frame with another salt is left over from an earlier use of the log. A wrong checksum means damage.
        if salt != log[16:24] or list(checksum) != expected:
            break
        uncommitted[number] = page
        if is_commit:
            pages |= uncommitted
            uncommitted.clear()
    return pages


def _checksum(data: bytes, order: str, before: tuple[int, int]) -> tuple[int, int]:
    """Continue the write-ahead log's checksum `before` over `data`, which is read in the byte order `order`."""
    a, b = before
    for x, y in struct.iter_unpack(f"{order}II", data):
        a = (a + x + b) & 0xFFFFFFFF
        b = (b + y + a) & 0xFFFFFFFF
    return a, b


def _varint(data: bytes, at: int) -> tuple[int, int]:
    """Decode SQLite's variable-length integer at offset `at`, and return it with the offset after it.

    Each of the first eight bytes contributes seven bits, and has its top bit set if another byte follows. A ninth byte
    contributes all eight bits.
    """
    value = 0
    for end in range(at, at + 8):
        value = value << 7 | data[end] & 0x7F
        if data[end] < 0x80:
            return value, end + 1
    return value << 8 | data[at + 8], at + 9


def _values(payload: bytes, size: int) -> list[object]:
    """Decode a record of `size` bytes, of which `payload` is the beginning. Values beyond `payload` are `LOST`."""
    # A record has the size of its header, then a type code (serial type) for each value, and then the values.
    header_size, type_offset = _varint(payload, 0)
    values, start = list[object](), header_size
    while type_offset < header_size:
        serial_type, type_offset = _varint(payload, type_offset)
        # From 12 on, a serial type stands for a blob or a text, and encodes its length.
        end = start + (_FIXED_SIZES[serial_type] if serial_type < 12 else (serial_type - 12) // 2)
        values.append(
            _value(serial_type, payload[start:end]) if end <= len(payload) or end == start else LOST
        )
        start = end
    if start != size:
        raise ValueError("the values do not fill their record")
    return values


def _value(kind: int, data: bytes) -> object:
    """Decode one value of an SQLite record by its type code (serial type) `kind`. Text that is not UTF-8 is `LOST`.

    Code 0 is NULL, 1 to 6 are integers, 7 is a float, and 8 and 9 are the constants 0 and 1. From 12 on, even codes
    are blobs and odd codes are text.
    """
    if kind >= 12:
        try:
            return data.decode() if kind % 2 else data
        except UnicodeDecodeError:
            return LOST
    if kind == 7:
        return struct.unpack(">d", data)[0]
    return {0: None, 8: 0, 9: 1}.get(kind, int.from_bytes(data, signed=True))

"""Detects the encoding of an input file, and decodes it to text.

A byte order mark decides. Without one, zero bytes in a regular pattern mean UTF-16 or UTF-32. Anything else is UTF-8 if it
can be, and Windows-1252 if not. The last is a guess, so it comes with a note.
"""

import codecs
import re

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT

_MARKS = (  # The mark of UTF-32 LE begins with that of UTF-16 LE, so it comes first.
    (codecs.BOM_UTF32_LE, "UTF-32-LE"),
    (codecs.BOM_UTF32_BE, "UTF-32-BE"),
    (codecs.BOM_UTF16_LE, "UTF-16-LE"),
    (codecs.BOM_UTF16_BE, "UTF-16-BE"),
    (codecs.BOM_UTF8, "UTF-8"),
)
_CONTROL = re.compile("[\0-\x08\x0e-\x1f]")
_LINE_END = re.compile("\r\r\n|\r\n?")  # Python's csv module can write the first form on Windows.
_END_OF_FILE = "\x1a"
"""What DOS programs and `copy a+b` append."""
_SAMPLE = 4_096
_SAVE = "text; save the file as UTF-8"


def decoded(data: bytes | str, what: str, max_size: int = MAX_DOCUMENT) -> tuple[str, str]:
    """Return the text, with line feeds and no byte order mark, and a note if the encoding was guessed (else "").

    Raises: ScenarioError if the data is too big, empty, binary or broken.
    """
    if len(data) > max_size:
        raise ScenarioError(what, f"{len(data):,} bytes", f"at most {max_size:,} bytes", "too big")
    text, note = (data, "") if isinstance(data, str) else _decode(data, what)
    text = _LINE_END.sub("\n", text.lstrip("\ufeff").removesuffix(_END_OF_FILE))
    text = text.replace("\n\ufeff", "\n")  # Files that were joined keep their marks.
    if not text.strip():
        raise ScenarioError(what, "", "a document with content", "empty")
    if "\0" in text:
        raise ScenarioError(what, "a NUL character", "a text document", "binary data")
    return text, note


def _decode(data: bytes, what: str) -> tuple[str, str]:
    """Detect the encoding, and return the decoded text and a note about any guess. Raises ScenarioError."""
    bom_encoding = next((name for mark, name in _MARKS if data.startswith(mark)), None)
    # Without a byte order mark, accept UTF-16 or UTF-32 only if it decodes without errors or control characters.
    if bom_encoding is None and (wide_encoding := _wide_encoding(data)) is not None:
        text = data.decode(wide_encoding, "replace")
        if "\ufffd" not in text and not _has_controls(text):
            return text, f"read as {wide_encoding[:6]}"
    try:
        return data.decode(bom_encoding or "UTF-8"), ""
    except UnicodeDecodeError as e:
        place, bad_byte = f"{what}, byte {e.start}", f"0x{data[e.start]:02x}"
    if bom_encoding is not None:
        raise ScenarioError(
            place, bad_byte, _SAVE, f"begins as {bom_encoding} but does not continue in that encoding"
        )
    # The data is not UTF-8. Fall back to Windows-1252, unless it looks like binary data or like damaged UTF-8.
    text = data.decode("cp1252", "replace")
    if _has_controls(text):
        raise ScenarioError(place, bad_byte, _SAVE, "binary data")
    if "\ufffd" in text or _is_mostly_utf8(data):
        raise ScenarioError(place, bad_byte, _SAVE, "not UTF-8")
    return text, "read as Windows-1252; if letters look wrong, save the file as UTF-8"


def _has_controls(text: str) -> bool:
    return _CONTROL.search(text.removesuffix(_END_OF_FILE)) is not None


def _wide_encoding(data: bytes) -> str | None:
    """Detect UTF-16 or UTF-32 from the offsets of the zero bytes, which digits, spaces and line ends always produce."""
    sample = data[:_SAMPLE]
    if b"\0" not in sample:
        return None
    if len(data) % 4 == 0:
        # Code points end at 0x10FFFF, so in UTF-32 the top byte of each four is 0, and the byte next to it is at most 0x10.
        for name, top_byte in (("UTF-32-LE", 3), ("UTF-32-BE", 0)):
            if not any(sample[top_byte::4]) and max(sample[2 if top_byte else 1 :: 4]) <= 0x10:
                return name
    even_zeros, odd_zeros = sample[0::2].count(0), sample[1::2].count(0)
    # UTF-16 needs at least two zero bytes at one parity, a tenth of the sample, and twice as many as at the other parity.
    if max(even_zeros, odd_zeros) < max(2, len(sample) / 10, 2 * min(even_zeros, odd_zeros)):
        return None
    return "UTF-16-LE" if odd_zeros > even_zeros else "UTF-16-BE"


def _is_mostly_utf8(data: bytes) -> bool:
    """Whether it is UTF-8 with a few broken bytes. Windows-1252 would garble the letters that are right."""
    valid_text = data.decode("utf-8", "ignore")
    non_ascii_characters = len(valid_text) - len(valid_text.encode("ascii", "ignore"))
    # The right-hand side is the number of bytes that are not valid UTF-8.
    return non_ascii_characters >= len(data) - len(valid_text.encode())

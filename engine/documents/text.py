"""Decodes an input file to text. charset_normalizer finds the encoding of a file that is not in UTF-8.

Valid UTF-8 is never left to a guess, because the library takes some names with emoji or symbols for Windows-1252.
"""

import re
from math import inf

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT

_CONTROL = re.compile("[\0-\x08\x0e-\x1f]")
_LINE_END = re.compile("\r\r\n|\r\n?")  # Python's csv module can write the first form on Windows.
_END_OF_FILE = "\x1a"
"""What DOS programs and `copy a+b` append."""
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
    """Return the decoded text and a note about any guess. Raises ScenarioError."""
    # Almost any bytes are valid UTF-16, so text without a byte order mark needs many zero bytes to count as that.
    is_wide, place, found = data.count(0) > max(1, len(data) // 10), what, "zero bytes"
    try:
        text = data.decode()
        if not is_wide:
            return text, ""
    except UnicodeDecodeError as error:
        place, found = f"{what}, byte {error.start}", f"0x{data[error.start]:02x}"
    from charset_normalizer import from_bytes  # few files need it

    order = "le" if data[1::2].count(0) > data[::2].count(0) else "be"
    unmarked = [f"utf_16_{order}", f"utf_32_{order}"] if is_wide else ["cp1252"]
    # The default threshold expects prose, and rejects tables with short names or degree signs.
    match = from_bytes(data, cp_isolation=["utf_16", "utf_32", *unmarked], threshold=inf).best()
    if match is None or (not match.bom and _CONTROL.search(str(match).removesuffix(_END_OF_FILE))):
        raise ScenarioError(place, found, _SAVE, "binary data, or text in an unknown encoding")
    if match.encoding != "cp1252":
        return str(match), "" if match.bom else f"read as UTF-{match.encoding[4:6]}"
    if _is_mostly_utf8(data):
        raise ScenarioError(place, found, _SAVE, "not UTF-8")
    return str(match), "read as Windows-1252; if letters look wrong, save the file as UTF-8"


def _is_mostly_utf8(data: bytes) -> bool:
    """Whether it is UTF-8 with a few broken bytes. Windows-1252 would garble the letters that are right."""
    valid = data.decode(errors="ignore")
    broken_bytes = len(data) - len(valid.encode())
    return valid.startswith("\ufeff") or len(valid) - len(valid.encode("ascii", "ignore")) >= broken_bytes

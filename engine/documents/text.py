"""Decodes an input file to text with charset_normalizer.

The library lists the encodings that fit the bytes. Its ranking and its threshold expect prose: they take `Дом,📡` in UTF-8
for Windows-1252, and reject `ÄÖÜ,a` in Windows-1252. So the order of `_ENCODINGS` decides among its matches.
"""

import re
from math import inf
from typing import TYPE_CHECKING

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT

if TYPE_CHECKING:
    from charset_normalizer import CharsetMatch

_ENCODINGS = ["utf_8", "utf_16", "utf_32", "cp1252", "utf_32_le", "utf_32_be", "utf_16_le", "utf_16_be"]
"""The last four have no byte order mark."""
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
    from charset_normalizer import from_bytes  # slow to import, and many commands read no file

    matches = from_bytes(data, cp_isolation=_ENCODINGS, threshold=inf, preemptive_behaviour=False)
    match = min(filter(_is_text, matches), key=lambda m: _ENCODINGS.index(m.encoding), default=None)
    if match is None:
        raise _refusal(data, what, "binary data, or text in an unknown encoding")
    if match.bom or match.encoding == "utf_8":
        return str(match), ""
    if match.encoding != "cp1252":
        return str(match), f"read as UTF-{match.encoding[4:6]}"
    if _is_mostly_utf8(data):
        raise _refusal(data, what, "not UTF-8")
    return str(match), "read as Windows-1252; if letters look wrong, save the file as UTF-8"


def _is_text(match: "CharsetMatch") -> bool:
    """Whether a match is more than bytes that happen to be valid, as almost any are in Windows-1252 and UTF-16."""
    text = str(match).removesuffix(_END_OF_FILE)
    if match.bom or match.encoding == "utf_8":
        return "\0" not in text
    start = text[:2_048]
    has_ascii = len(start.encode("ascii", "ignore")) >= max(2, len(start) / 5)  # digits, spaces and line ends
    return (has_ascii or match.encoding == "cp1252") and not _CONTROL.search(text)


def _refusal(data: bytes, what: str, problem: str) -> ScenarioError:
    """Return an error that names the first byte that is not UTF-8, or else the NUL characters."""
    try:
        data.decode()
    except UnicodeDecodeError as error:
        return ScenarioError(f"{what}, byte {error.start}", f"0x{data[error.start]:02x}", _SAVE, problem)
    return ScenarioError(what, "a NUL character", _SAVE, problem)


def _is_mostly_utf8(data: bytes) -> bool:
    """Whether it is UTF-8 with a few broken bytes. Windows-1252 would garble the letters that are right."""
    valid = data.decode(errors="ignore")
    broken_bytes = len(data) - len(valid.encode())
    return valid.startswith("\ufeff") or len(valid) - len(valid.encode("ascii", "ignore")) >= broken_bytes

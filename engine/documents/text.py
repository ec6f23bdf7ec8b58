"""Decodes an input file to text, in the encoding that chardet detects."""

import re

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT

_UNAMBIGUOUS = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-32")
"""The last three have a byte order mark."""
_GUESSED = {
    "utf-16-le": "UTF-16",
    "utf-16-be": "UTF-16",
    "utf-32-le": "UTF-32",
    "utf-32-be": "UTF-32",
    "cp1252": "Windows-1252",
}
"""The names that a note gives them.

A table has too few words to tell legacy encodings apart. With cp1250, cp1251, cp932, gb18030 or cp949 as a further
candidate, some tables in cp1252 are garbled.
"""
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
    import chardet  # slow to import, and many commands read no file

    encoding = chardet.detect(
        data, max_bytes=len(data) + 1, include_encodings=(*_UNAMBIGUOUS, *_GUESSED), compat_names=False
    )["encoding"]
    if encoding is None:
        raise ScenarioError(
            what, f"{len(data):,} bytes", _SAVE, "binary data, or text in an unknown encoding"
        )
    name = _GUESSED.get(encoding)
    note = f"read as {name}; if letters look wrong, save the file as UTF-8" if name else ""
    try:
        return data.decode(encoding), note
    except UnicodeDecodeError as error:
        # The decoder of utf-8-sig counts from the end of the mark.
        at = error.start + len(data) - len(error.object)
    # This is outside the handler, so that the error keeps no reference to the data, which may have secrets.
    problem = f"not {name or encoding.removesuffix('-sig').upper()}"
    raise ScenarioError(f"{what}, byte {at}", f"0x{data[at]:02x}", _SAVE, problem)

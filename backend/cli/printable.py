"""Keeps the control characters in users' files and file names from reaching a terminal, which would obey them."""

from typing import TextIO


def for_stream(text: str, stream: TextIO) -> str:
    """Return a line without control characters if the stream is a terminal. Pipes and files get the line as it is."""
    if text.isprintable() or not stream.isatty():
        return text
    from engine.documents.field_types import as_printable  # `--help` does not load pydantic

    return as_printable(text)

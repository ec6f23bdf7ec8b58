"""Keeps the control characters in users' text from reaching a terminal, which would obey them.

This module is in the engine because the backend and the batch jobs share only the engine. `--help` loads it too.
"""

import json
import re
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from typing import Any, TextIO, cast

CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]")
"""C0 and C1 controls, line and paragraph separators, controls that reorder text, and code points that are no text."""
_BESIDES_LAYOUT = re.compile(rf"(?![\t\n]|\r\n){CONTROL.pattern}")


def escaped(text: str, *, keeps_layout: bool = False) -> str:
    r"""Return the text with escapes such as `\u001b` for its control characters, so that JSON keeps its meaning.

    `keeps_layout`: leave tabs and line breaks as they are.
    """
    return (_BESIDES_LAYOUT if keeps_layout else CONTROL).sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def write_json(document: Any, stream: TextIO) -> None:
    """Write a document as indented JSON that is safe to show on a terminal, even by way of a pipe or file."""
    chunks = json.JSONEncoder(indent=2, ensure_ascii=False).iterencode(document)
    stream.writelines(escaped(chunk, keeps_layout=True) for chunk in chunks)
    stream.write("\n")


class _Terminal:
    """A text stream that escapes all that is written to it."""

    def __init__(self, stream: TextIO) -> None:
        self.stream = stream

    def write(self, text: str) -> int:
        self.stream.write(escaped(text, keeps_layout=True))
        return len(text)

    def writelines(self, lines: Iterable[str]) -> None:
        for line in lines:
            self.write(line)

    def __getattr__(self, name: str) -> Any:
        return getattr(self.stream, name)


def guarded(stream: TextIO) -> TextIO:
    """Return a stream that escapes control characters if it leads to a terminal. Pipes and files get the text as it is."""
    # Python has no standard streams if they were closed before its start.
    is_terminal = bool(stream) and stream.isatty()
    return cast(TextIO, _Terminal(stream)) if is_terminal else stream


def unguarded(stream: TextIO) -> TextIO:
    """Return the terminal behind a guarded stream, for a progress bar, which must move the cursor."""
    while isinstance(stream, _Terminal):
        stream = stream.stream
    return stream


@contextmanager
def guarded_output() -> Iterator[None]:
    """Guard standard output and standard error within the block. Each command runs in such a block."""
    with redirect_stdout(guarded(sys.stdout)), redirect_stderr(guarded(sys.stderr)):
        yield

"""Files that commands read and write. `-` is standard input or output."""

import os
import sys
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TextIO

from engine.core.errors import ScenarioError


def read_file(name: str, max_bytes: int) -> bytes:
    """The content of a file. Reads one byte more than `max_bytes`, so that callers notice larger files.

    Raises: ScenarioError
    """
    if name == "-":
        return sys.stdin.buffer.read(max_bytes + 1)
    try:
        with open(name, "rb") as file:
            return file.read(max_bytes + 1)
    except OSError as error:
        raise _unusable(name, error, "a file that can be read, or - for standard input") from None
    except ValueError:
        raise ScenarioError(
            "file", name, "the name of a file, or - for standard input", "not a file name"
        ) from None


@contextmanager
def open_output(name: str) -> Iterator[TextIO]:
    """Open a text file or standard output for writing. Raises: ScenarioError

    The text goes to a temporary file, which is renamed at the end: an interrupted command leaves no partial file.
    Pipes and devices are written directly. A file has the same bytes on every system.
    """
    if name == "-":
        yield sys.stdout
        return
    allowed = "a file that can be written, or - for standard output"
    try:
        target = Path(name).resolve()  # writes through a symbolic link instead of replacing it
    except (OSError, ValueError):
        raise ScenarioError("file", name, allowed, "not a file name") from None
    try:
        if target.exists() and not target.is_file():
            with target.open("w", encoding="utf-8", newline="") as file:
                yield file
            return
        part = target.with_name(f".ringcast-{uuid.uuid4().hex}.part")
        try:
            with part.open("w", encoding="utf-8", newline="") as file:
                yield file
            part.replace(target)
        finally:
            with suppress(OSError):
                part.unlink(missing_ok=True)
    except OSError as error:
        raise _unusable(name, error, allowed) from None


def _unusable(name: str, error: OSError, allowed: str) -> ScenarioError:
    return ScenarioError("file", name, allowed, os.strerror(error.errno or 0).lower())

"""Reads and writes the files of commands. The name `-` means standard input or output."""

import os
import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryFile
from typing import TextIO

from backend.system.outputs import FILE, is_stream, refusing, replacing
from engine.control_characters import guarded
from engine.core.errors import ScenarioError


def read_file(name: str, max_bytes: int) -> bytes:
    """Return the content of a file, up to one byte more than `max_bytes`, so that callers notice larger files.

    Raises: ScenarioError
    """
    if name == "-":
        return sys.stdin.buffer.read(max_bytes + 1)
    try:
        with refusing(name, "a file that can be read, or - for standard input"), open(name, "rb") as file:
            return file.read(max_bytes + 1)
    except ValueError:
        # `open` raises ValueError for a name that no file can have, such as a name with a null character.
        raise ScenarioError(
            "file", name, "the name of a file, or - for standard input", "not a file name"
        ) from None


def write_new(path: Path, text: str) -> Path:
    """Write a file whose name the user has not chosen, and return its path. Raises: ScenarioError

    If the name is taken, it gets the first free number, as in `name-2.json`.
    """
    free, number = path, 1
    with refusing(str(path), "a current folder that can be written, or --out"):
        while True:
            with suppress(FileExistsError), free.open("x", encoding="utf-8", newline="") as file:
                file.write(text)
                return free
            number += 1
            free = path.with_stem(f"{path.stem}-{number}")


@contextmanager
def open_output(name: str) -> Iterator[TextIO]:
    """Open a text file or standard output for writing. Raises: ScenarioError

    The text goes to a temporary file without a name, so even a killed command leaves no partial file. At the end, a copy
    replaces the file in one step. Pipes and devices are written directly. A file has the same bytes on every system.
    """
    if name == "-":
        yield sys.stdout
        return
    with refusing(name, FILE):
        if is_stream(Path(name)):
            with open(name, "w", encoding="utf-8", newline="") as stream:
                yield guarded(stream)
            return
        target = Path(os.path.realpath(name))  # writes through a symbolic link instead of replacing it
        with TemporaryFile(dir=target.parent) as unnamed:
            with open(unnamed.fileno(), "w", encoding="utf-8", newline="", closefd=False) as text:
                yield text
            unnamed.seek(0)
            # The caller has written everything. A copy in the target's folder can be renamed atomically.
            with replacing(target) as part, part.open("wb") as file:
                shutil.copyfileobj(unnamed, file)

"""Examines the files and folders that a command will write, so that a wrong path does not cost the work.

Every option that names an output has `output_file` or `output_folder` as its `type`. The examination leaves nothing behind.
"""

import errno
import os
from argparse import ArgumentTypeError
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryFile

from engine.core.errors import ScenarioError
from engine.documents.locations import local_name

FILE = "a file that can be written, or - for standard output"
FOLDER = "a folder that can be written"


def output_file(text: str) -> str:
    """The `type` of an option that names a file for `backend.cli.files.open_output`."""
    with _as_argument():
        name = local_name(text, "")
        if name not in ("", "-"):  # an empty name asks for no file
            with refusing(name, FILE):
                if name.endswith(("/", os.sep)):
                    raise OSError(errno.EISDIR, "")
                _examine_file(Path(name))
        return name


def output_folder(text: str, *files: str) -> Path:
    """The `type` of an option that names a folder; see `examine_folder`."""
    with _as_argument():
        folder = Path(local_name(text, ""))
        examine_folder(folder, *files)
        return folder


def examine_folder(folder: Path, *files: str) -> None:
    """Raises ScenarioError unless the folder can be written or made, and these files in it can be overwritten."""
    with refusing(str(folder), FOLDER):
        nearest = next(path for path in (folder, *folder.parents) if _exists(path))
        if nearest == folder and folder.is_file():
            raise ScenarioError("file", str(folder), FOLDER, "this is a file")
        _examine_directory(nearest)
    for path in (folder / name for name in files):
        with refusing(str(path), "a file that can be written"):
            if _exists(path):
                _examine_existing(path)


def is_stream(path: Path) -> bool:
    """Whether this is something like a pipe or a device, which is written directly instead of being replaced."""
    return path.exists() and not path.is_file()


@contextmanager
def refusing(name: str, allowed: str) -> Iterator[None]:
    """Turn the system's errors about this path into a ScenarioError."""
    try:
        yield
    except OSError as error:
        raise ScenarioError("file", name, allowed, os.strerror(error.errno or 0).lower()) from None


def _examine_file(path: Path) -> None:
    if _exists(path) and is_stream(path):
        _examine_existing(path)
    else:
        _examine_directory(Path(os.path.realpath(path)).parent)


def _examine_existing(path: Path) -> None:
    """The path is not opened, because closing a named pipe would end its reader."""
    if path.is_dir():
        raise OSError(errno.EISDIR, "")
    if not os.access(path, os.W_OK):
        raise OSError(errno.EACCES, "")


def _examine_directory(path: Path) -> None:
    """Only an attempt tells: permissions show neither a read-only disk nor what a file server allows."""
    if path.exists() and not os.access(path, os.W_OK):  # on Windows, `tempfile` would try for a long time
        raise OSError(errno.EACCES, "")
    TemporaryFile(dir=path).close()


def _exists(path: Path) -> bool:
    """Unlike `Path.exists`, this counts a broken link, and raises OSError for a path that could never exist."""
    try:
        path.lstat()
    except FileNotFoundError:
        return False
    return True


@contextmanager
def _as_argument() -> Iterator[None]:
    try:
        yield
    except ScenarioError as error:
        raise ArgumentTypeError(str(error).partition(": ")[2]) from None

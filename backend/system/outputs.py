"""Checks that a command's output files and folders can be written before it starts, so that no work is lost.

Every option that names an output has `output_file` or `output_folder` as its `type`. The examination leaves nothing behind.
"""

import errno
import os
import uuid
from argparse import ArgumentTypeError
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryFile

from engine.core.errors import ScenarioError
from engine.documents.locations import local_name

FILE = "a file that can be written, or - for standard output"
FOLDER = "a folder that can be written"


def output_file(text: str) -> str:
    """Parse an option that names a file for `ringcast.inputs.files.open_output`, and check that it can be written."""
    with _as_argument():
        name = local_name(text, "")
        if name not in ("", "-"):  # an empty name asks for no file
            with refusing(name, FILE):
                # A trailing slash names a folder, and `Path` would drop that slash.
                if name.endswith(("/", os.sep)):
                    raise OSError(errno.EISDIR, "")
                _examine_file(Path(name))
        return name


def output_folder(text: str, *files: str) -> Path:
    """Parse an option that names an output folder, and check it with `examine_folder`."""
    with _as_argument():
        folder = Path(local_name(text, ""))
        examine_folder(folder, *files)
        return folder


def examine_folder(folder: Path, *files: str) -> None:
    """Raise ScenarioError unless the folder can be written or created, and these files in it can be overwritten."""
    with refusing(str(folder), FOLDER):
        # A missing folder would be created inside its nearest existing ancestor, so that ancestor is tested.
        nearest = next(path for path in (folder, *folder.parents) if _exists(path))
        if nearest == folder and folder.is_file():
            raise ScenarioError("file", str(folder), FOLDER, "this is a file")
        _examine_directory(nearest)
    for path in (folder / name for name in files):
        with refusing(str(path), "a file that can be written"):
            if _exists(path):
                _examine_existing(path)


def is_stream(path: Path) -> bool:
    """Return whether the path exists and is not a regular file. A pipe or device is written directly, not replaced."""
    return path.exists() and not path.is_file()


@contextmanager
def refusing(name: str, allowed: str) -> Iterator[None]:
    """Turn an OSError within the block into a ScenarioError about the file `name`."""
    try:
        yield
    except OSError as error:
        raise ScenarioError("file", name, allowed, os.strerror(error.errno or 0).lower()) from None


@contextmanager
def replacing(target: Path) -> Iterator[Path]:
    """Yield a temporary path, whose file replaces `target` in one step unless the block fails."""
    part = target.with_name(f".ringcast-{uuid.uuid4().hex}.part")
    try:
        yield part
        part.replace(target)
    finally:
        with suppress(OSError):
            part.unlink(missing_ok=True)


def is_disk_full(error: BaseException | None) -> bool:
    """Whether a write to a full disk has raised this error, or an error that this error replaces."""
    if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
        return True
    return error is not None and is_disk_full(error.__context__)


def _examine_file(path: Path) -> None:
    """Raise OSError unless a file can be written at this path."""
    # A pipe or device is written directly. A regular file is created or replaced, which needs a writable folder.
    if _exists(path) and is_stream(path):
        _examine_existing(path)
    else:
        _examine_directory(Path(os.path.realpath(path)).parent)


def _examine_existing(path: Path) -> None:
    """Raise OSError if an existing path is a folder or is not writable.

    The path is not opened, because closing a named pipe would end its reader.
    """
    if path.is_dir():
        raise OSError(errno.EISDIR, "")
    if not os.access(path, os.W_OK):
        raise OSError(errno.EACCES, "")


def _examine_directory(path: Path) -> None:
    """Raise OSError unless a temporary file can be created in this folder.

    Permissions alone show neither a read-only disk nor what a file server allows.
    """
    if path.exists() and not os.access(path, os.W_OK):  # on Windows, `tempfile` would try for a long time
        raise OSError(errno.EACCES, "")
    TemporaryFile(dir=path).close()


def _exists(path: Path) -> bool:
    """Return whether the path exists, counting a broken link. Raises OSError for a path that could never exist."""
    try:
        path.lstat()
    except FileNotFoundError:
        return False
    return True


@contextmanager
def _as_argument() -> Iterator[None]:
    """Turn a ScenarioError within the block into argparse's ArgumentTypeError."""
    try:
        yield
    except ScenarioError as error:
        raise ArgumentTypeError(str(error).partition(": ")[2]) from None

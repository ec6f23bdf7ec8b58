"""Claims the data folder for one server, and closes it to the other users of the machine."""

import contextlib
import logging
import os
import stat
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

lazy from filelock import lock_descriptor  # slow to import, and only `serve` needs it

from backend.settings import NODE_KEY, default_data
from engine.core.errors import ScenarioError
from engine.documents.private_files import make_private

log = logging.getLogger("ringcast")

NAME = "server.lock"
CERTIFICATE = "https.pem"
OWN = (NAME, f"{CERTIFICATE}*", "ringcast.sqlite3*", "cookie.key", NODE_KEY, "page", "prepared", "sweeps")
"""The patterns of all names that Ringcast creates in a data folder."""
NOTE_AT = 1 if sys.platform == "win32" else 0
"""The offset of the server's URL and key in the lock file. On Windows the lock makes the first byte unreadable."""


@contextlib.contextmanager
def claimed(folder: Path) -> Iterator[Callable[[str, str], None]]:
    """Lock the data folder during a `with` block, and make its data private.

    Two servers would overwrite each other's data. The system releases the lock if the process dies.
    Yields a function that writes the server's URL and operator key into the lock file, where `noted` reads them.
    Raises ScenarioError if the folder cannot be written or another server uses it.
    """
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        lock = os.open(folder / NAME, os.O_CREAT | os.O_RDWR, 0o600)
    except OSError as error:
        allowed = "a folder this user can write to"
        raise ScenarioError("RINGCAST_DATA", str(folder), allowed, os.strerror(error.errno or 0)) from None
    with os.fdopen(lock, "r+b", buffering=0) as file:
        if not lock_descriptor(lock, blocking=False):
            raise _taken(folder, noted(folder)[0])
        _close_to_others(folder)

        def note(address: str, key: str) -> None:
            """Write the server's URL and operator key into the lock file."""
            with contextlib.suppress(OSError):  # a full disk
                file.seek(NOTE_AT)
                file.truncate()
                file.write(f"{address} {key}".encode())

        yield note


def _close_to_others(folder: Path) -> None:
    """Make Ringcast's entries in the folder private, and also the folder itself unless it has other uses.

    The user may have named a folder such as the home folder or /tmp, whose other files must stay accessible. For the
    same reason, the target of a symbolic link keeps its permissions.
    """
    own = {path for pattern in OWN for path in folder.glob(pattern)}
    is_shared = folder.stat().st_mode & stat.S_ISVTX or not own.issuperset(folder.glob("*"))
    paths = [path for path in own if not path.is_symlink()]
    if folder == default_data() or not is_shared:
        paths.append(folder)
    for path in paths:
        try:
            make_private(path)
        except OSError as error:  # it belongs to another user, or its file system has no permissions
            log.warning(
                "other users may read %s, whose permissions cannot be changed: %s", path, error.strerror
            )


def noted(folder: Path) -> tuple[str, str]:
    """Return the URL and operator key of the latest server that used this folder; both are empty if there was none."""
    try:
        with (folder / NAME).open("rb") as file:
            file.seek(NOTE_AT)
            address, _, key = file.read().decode("utf-8", "replace").partition(" ")
    except FileNotFoundError:
        return "", ""
    return address, key


def _taken(folder: Path, address: str) -> ScenarioError:
    """Return the error for a data folder that another server uses."""
    other = f"a server at {address}" if address else "another server"
    allowed = "the running server, or a second server with another folder in RINGCAST_DATA"
    return ScenarioError("RINGCAST_DATA", str(folder), allowed, f"{other} uses this folder")

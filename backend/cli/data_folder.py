"""Keeps two servers from using one data folder: each would overwrite what the other one saves."""

import contextlib
import os
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

from engine.core.errors import ScenarioError

if sys.platform != "win32":
    import fcntl

NAME = "server.lock"
CERTIFICATE = "https.pem"


@contextlib.contextmanager
def claimed(folder: Path) -> Iterator[Callable[[str, str], None]]:
    """Hold the folder for the time of a with block; the system lets go when the process dies.

    Yields a function that notes the server's address and its operator's key: see `noted`. Raises ScenarioError.
    """
    try:
        folder.mkdir(parents=True, exist_ok=True)
        lock = os.open(folder / NAME, os.O_CREAT | os.O_RDWR, 0o600)
    except OSError as error:
        allowed = "a folder this user can write to"
        raise ScenarioError("RINGCAST_DATA", str(folder), allowed, os.strerror(error.errno or 0)) from None
    with os.fdopen(lock, "r+b", buffering=0) as file:
        if sys.platform != "win32":
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise _taken(folder, noted(folder)[0]) from None

        def note(address: str, key: str) -> None:
            with contextlib.suppress(OSError):  # a full disk
                file.seek(0)
                file.truncate()
                file.write(f"{address} {key}".encode())

        yield note


def noted(folder: Path) -> tuple[str, str]:
    """The address of the latest server on this folder, and its operator's key; both empty if there was none."""
    try:
        address, _, key = (folder / NAME).read_text("utf-8", "replace").partition(" ")
    except FileNotFoundError:
        return "", ""
    return address, key


def _taken(folder: Path, address: str) -> ScenarioError:
    other = f"a server at {address}" if address else "another server"
    allowed = "that server, or RINGCAST_DATA with another folder for a second one"
    return ScenarioError("RINGCAST_DATA", str(folder), allowed, f"{other} uses this folder")

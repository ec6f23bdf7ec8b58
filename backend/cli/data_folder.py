"""Keeps two servers from using one data folder: each would overwrite what the other one saves."""

import contextlib
import os
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

from engine.core.errors import ScenarioError

NAME = "server.lock"
CERTIFICATE = "https.pem"
NOTE_AT = 1 if sys.platform == "win32" else 0
"""Where the note begins in the file. On Windows the lock keeps others from reading the first byte."""


@contextlib.contextmanager
def claimed(folder: Path) -> Iterator[Callable[[str, str], None]]:
    """Hold the folder for the time of a with block; the system lets go when the process dies.

    Yields a function that notes the server's address and its operator's key: see `noted`. Raises ScenarioError.
    """
    from filelock import lock_descriptor  # slow to import, and only `serve` needs it

    try:
        folder.mkdir(parents=True, exist_ok=True)
        lock = os.open(folder / NAME, os.O_CREAT | os.O_RDWR, 0o600)
    except OSError as error:
        allowed = "a folder this user can write to"
        raise ScenarioError("RINGCAST_DATA", str(folder), allowed, os.strerror(error.errno or 0)) from None
    with os.fdopen(lock, "r+b", buffering=0) as file:
        if not lock_descriptor(lock, blocking=False):
            raise _taken(folder, noted(folder)[0])

        def note(address: str, key: str) -> None:
            with contextlib.suppress(OSError):  # a full disk
                file.seek(NOTE_AT)
                file.truncate()
                file.write(f"{address} {key}".encode())

        yield note


def noted(folder: Path) -> tuple[str, str]:
    """The address of the latest server on this folder, and its operator's key; both empty if there was none."""
    try:
        with (folder / NAME).open("rb") as file:
            file.seek(NOTE_AT)
            address, _, key = file.read().decode("utf-8", "replace").partition(" ")
    except FileNotFoundError:
        return "", ""
    return address, key


def _taken(folder: Path, address: str) -> ScenarioError:
    other = f"a server at {address}" if address else "another server"
    allowed = "the running server, or a second server with another folder in RINGCAST_DATA"
    return ScenarioError("RINGCAST_DATA", str(folder), allowed, f"{other} uses this folder")

"""Admits one writer at a time to a result folder. Readers need no permission.

A local folder is guarded by a file lock, which the operating system releases when its process dies. An S3 store, and a
file system without locks, get a lease instead: see `spark_batch.lease`.
"""

import errno
import os
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Literal, Protocol

from filelock import lock_descriptor, unlock_descriptor

from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from spark_batch.lease import FolderInUse, Lease

LOCK = ".ringcast-lock"
NO_LOCKS = (errno.ENOSYS, errno.ENOLCK, errno.EOPNOTSUPP)
Role = Literal["claim", "job"]


class Ownership(Protocol):
    """The right to write into a folder."""

    def check(self) -> None:
        """Call this before a write. Raises: ScenarioError if the right has been lost, or was never granted."""

    def release(self) -> None:
        """Give up the right."""


class _FileLock:
    """A lock on a file that exists only while it is held, or after its holder was killed.

    `filelock.FileLock` would leave the file behind among the results.
    """

    def __init__(self, folder: Folder) -> None:
        self._folder, self._path = folder, folder.path / LOCK
        while True:
            self._descriptor = _open(self._path)
            try:
                if not lock_descriptor(self._descriptor, blocking=False):
                    raise FolderInUse(folder)
                if self._is_in_place():  # otherwise the last holder removed it between our two steps
                    return
            except BaseException:
                os.close(self._descriptor)
                raise
            os.close(self._descriptor)

    def _is_in_place(self) -> bool:
        try:
            return os.path.samestat(os.fstat(self._descriptor), self._path.stat())
        except FileNotFoundError:
            return False

    def check(self) -> None:
        if not self._is_in_place():
            allowed = "starting the sweep again, and leaving its folder alone while it runs"
            raise ScenarioError("out", str(self._folder), allowed, f"the folder or its {LOCK} was removed")

    def release(self) -> None:
        with suppress(OSError):
            if sys.platform != "win32" and self._is_in_place():
                self._path.unlink()
        with suppress(OSError):
            unlock_descriptor(self._descriptor)  # a forked child may share the descriptor
        os.close(self._descriptor)
        if sys.platform == "win32":  # it deletes only files that nobody has open
            with suppress(OSError):
                self._path.unlink()


def _open(path: Path) -> int:
    try:
        return os.open(path, os.O_CREAT | os.O_RDWR, 0o666)
    except PermissionError:
        if not path.exists():
            raise
        return os.open(path, os.O_RDONLY)  # another user's file, in a shared folder


class _ReadOnly:
    """A complete sweep can be used without the permission to write, as long as it needs no repair."""

    def __init__(self, error: ScenarioError) -> None:
        self._error = error

    def check(self) -> None:
        raise self._error

    def release(self) -> None:
        """Nothing is held."""


_guard = threading.Lock()
_held: dict[Folder, tuple[Ownership, set[Role]]] = {}


@contextmanager
def owned(folder: Folder, role: Role) -> Iterator[Ownership]:
    """Own the folder. A claim, which makes the folder, shares its ownership with one job on the same `Folder` object.

    Raises: FolderInUse, and ScenarioError if the folder cannot be written.
    """
    with _guard:
        if (held := _held.get(folder)) is not None:
            if role in held[1]:
                raise FolderInUse(folder)
            held[1].add(role)
    if held is None:
        held = _held[folder] = _acquire(folder, create=role == "claim"), {role}
    ownership, roles = held
    try:
        yield ownership
    finally:
        with _guard:
            roles.remove(role)
            if last := not roles:
                _held.pop(folder, None)
        if last:
            ownership.release()


def _acquire(folder: Folder, *, create: bool) -> Ownership:
    try:
        if create:
            folder.files.create()
        return _lock(folder) if folder.local else Lease(folder)
    except FolderInUse:
        raise
    except ScenarioError as error:
        refusal = error
    except OSError as error:
        allowed = "a folder that can be written"
        refusal = ScenarioError("out", str(folder), allowed, error.strerror or str(error))
    with suppress(OSError):
        if folder.done:
            return _ReadOnly(refusal)
    raise refusal


def _lock(folder: Folder) -> Ownership:
    try:
        return _FileLock(folder)
    except OSError as error:
        if error.errno not in NO_LOCKS:
            raise
    folder.remove(LOCK)
    return Lease(folder)

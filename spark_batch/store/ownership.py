"""Admits one writer at a time to a result folder. Readers need no permission.

A local folder is guarded by a file lock, which the operating system releases when its process dies. An S3 store, and a
file system without locks, get a lease instead: see `spark_batch.store.lease`.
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
from spark_batch.store.lease import FolderInUse, Lease

LOCK = ".ringcast-lock"
NO_LOCKS = (errno.ENOSYS, errno.ENOLCK, errno.EOPNOTSUPP)
Role = Literal["claim", "job"]


class Ownership(Protocol):
    """The right to write into a folder."""

    def check(self) -> None:
        """Raise ScenarioError if the right to write has been lost, or was never granted. Call this before each write."""

    def release(self) -> None:
        """Give up the right to write."""


class _FileLock:
    """A lock on a file that exists only while it is held, or after its holder was killed.

    `filelock.FileLock` would leave the file behind among the results.
    """

    def __init__(self, folder: Folder) -> None:
        """Lock the folder's lock file without waiting. Raises: FolderInUse if another writer holds the lock."""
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
        """Whether the lock's path still refers to the file that this object has open."""
        try:
            return os.path.samestat(os.fstat(self._descriptor), self._path.stat())
        except FileNotFoundError:
            return False

    def check(self) -> None:
        if not self._is_in_place():
            allowed = "starting the sweep again, and leaving its folder alone while it runs"
            raise ScenarioError("out", str(self._folder), allowed, f"the folder or its {LOCK} was removed")

    def release(self) -> None:
        """Delete the lock file, unlock it and close it."""
        with suppress(OSError):
            # Delete the file while it is still locked; afterwards it could be another writer's lock.
            if sys.platform != "win32" and self._is_in_place():
                self._path.unlink()
        with suppress(OSError):
            unlock_descriptor(self._descriptor)  # a forked child may share the descriptor
        os.close(self._descriptor)
        if sys.platform == "win32":  # Windows deletes only files that nobody has open
            with suppress(OSError):
                self._path.unlink()


def _open(path: Path) -> int:
    """Open or create the lock file, and return its descriptor."""
    try:
        return os.open(path, os.O_CREAT | os.O_RDWR, 0o666)
    except PermissionError:
        if not path.exists():
            raise
        return os.open(path, os.O_RDONLY)  # another user's file, in a shared folder


class _ReadOnly:
    """Stands in for ownership of a complete sweep's folder that cannot be written; `check` always raises.

    Such a sweep can be used as long as it needs no repair.
    """

    def __init__(self, error: ScenarioError) -> None:
        self._error = error

    def check(self) -> None:
        raise self._error

    def release(self) -> None:
        """Do nothing, because no lock is held."""


_guard = threading.Lock()
_held: dict[Folder, tuple[Ownership, set[Role]]] = {}


@contextmanager
def owned(folder: Folder, role: Role) -> Iterator[Ownership]:
    """Hold the exclusive right to write into the folder while the `with` block runs.

    The role "claim", which creates the folder, shares this right with one "job" on the same `Folder` object.

    Raises: FolderInUse, and ScenarioError if the folder cannot be written.
    """
    with _guard:
        # An entry is a pair of the folder's lock and the set of roles that share it.
        if (entry := _held.get(folder)) is not None:
            if role in entry[1]:
                raise FolderInUse(folder)
            entry[1].add(role)
    # The first role takes the lock, and the last role to leave releases it.
    if entry is None:
        entry = _held[folder] = _acquire(folder, create=role == "claim"), {role}
    ownership, roles = entry
    try:
        yield ownership
    finally:
        with _guard:
            roles.remove(role)
            if is_last_role := not roles:
                _held.pop(folder, None)
        if is_last_role:
            ownership.release()


def _acquire(folder: Folder, *, create: bool) -> Ownership:
    """Lock the folder or take a lease on it. If it cannot be written but its sweep is complete, grant read-only access."""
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
    """Lock a local folder with a file lock, or with a lease if its file system has no locks."""
    try:
        return _FileLock(folder)
    except OSError as error:
        if error.errno not in NO_LOCKS:
            raise
    folder.remove(LOCK)
    return Lease(folder)

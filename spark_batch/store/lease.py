"""Locks a result folder with a lease where there are no file locks, as in an S3 store.

Theory of operation. pyarrow has no conditional write. So each contender writes a file of its own, the lease, and then lists
the folder. It owns the folder if it finds no other lease. Of two contenders, at least one sees the other, provided that the
store lists what has been written; AWS S3 and MinIO do.

A contender that finds another lease withdraws its own and watches the other. The owner changes its lease every RENEW_S,
so a change means that the folder is in use. A lease that stays the same for EXPIRY_S, or whose process on this machine has
ended, is deleted. No clocks of different machines are compared.

An owner that was suspended for EXPIRY_S may have lost the folder. It finds that out before its next write. A write that was
already under way cannot be stopped; the checks of `spark_batch.driver.repair` and of the final summary catch its effects.
"""

import json
import os
import random
import socket
import sys
import threading
import time
from contextlib import suppress
from uuid import uuid4

import psutil

from engine.core.errors import ScenarioError
from engine.sweeps import Folder

PREFIX = ".ringcast-writer-"
RENEW_S = 3.0
EXPIRY_S = 30.0
POLL_S = 0.25


class FolderInUse(ScenarioError):
    """Another writer owns the folder."""

    def __init__(self, folder: Folder, problem: str = "another sweep is running in this folder") -> None:
        allowed = "another folder, or the same sweep again after the other one has ended"
        super().__init__("out", str(folder), allowed, problem)


class Lease:
    """Holds a folder from its construction until `release`. Raises: FolderInUse, and the errors of the folder's files."""

    def __init__(self, folder: Folder) -> None:
        self._folder, self._name = folder, f"{PREFIX}{uuid4().hex}"
        self._writer = {"machine": _machine(), "pid": os.getpid()}
        self._lock, self._released = threading.Lock(), threading.Event()
        self._renewals, self._renewed_at, self._lost = 0, 0.0, False
        # Write our lease file, and look for those of other writers. If there are any, withdraw, wait until they are
        # gone, and try again after a random pause, so that two contenders do not collide for ever.
        try:
            while others := self._contend():
                folder.remove(self._name)
                self._outlast(others)
                time.sleep(random.uniform(0, POLL_S))
        except BaseException:
            self.release()
            raise
        threading.Thread(target=self._keep, name="lease", daemon=True).start()

    def _contend(self) -> list[str]:
        """Write our lease, and return the names of the other leases."""
        self._write()
        return [
            name for name in self._folder.files.entries() if name.startswith(PREFIX) and name != self._name
        ]

    def _write(self) -> None:
        """Write our lease file with an increased count of renewals, so that other writers see a change."""
        began_at = time.time()  # the monotonic clock stops while a laptop sleeps
        self._renewals += 1
        self._folder.write(self._name, json.dumps(self._writer | {"renewals": self._renewals}).encode())
        self._renewed_at = began_at

    def _read(self, name: str) -> bytes | None:
        """Return the content of a lease file, or None if it does not exist."""
        try:
            return self._folder.read(name)
        except FileNotFoundError:
            return None

    def _outlast(self, names: list[str]) -> None:
        """Wait until the lease files of other writers are gone, and delete those whose writer has died or timed out.

        Raises: FolderInUse if a file changes, because its writer is then alive and renewing it.
        """
        first_contents = {name: content for name in names if (content := self._read(name)) is not None}
        began_at, announced = time.monotonic(), False
        while first_contents:
            waited_s = time.monotonic() - began_at
            for name, first_content in list(first_contents.items()):
                if (content := self._read(name)) is None:
                    del first_contents[name]
                elif content != first_content:
                    raise FolderInUse(self._folder)
                elif waited_s > EXPIRY_S or _has_ended(content):
                    self._folder.remove(name)
                    del first_contents[name]
            if first_contents and waited_s > 2 * RENEW_S and not announced:
                announced = True
                sys.stderr.write(
                    f"waiting up to {EXPIRY_S:g} s for the last writer of {self._folder} to time out\n"
                )
            time.sleep(POLL_S if first_contents else 0)

    def _keep(self) -> None:
        """Renew the lease every RENEW_S until it is released."""
        while not self._released.wait(RENEW_S):
            with self._lock, suppress(OSError, ScenarioError):  # `check` reports errors that persist
                self._renew()

    def _renew(self) -> None:
        """Write the lease again, or mark it as lost if another writer has deleted it or may have taken over."""
        if self._lost or self._released.is_set():
            return
        previous_renewal_at = self._renewed_at
        if self._read(self._name) is None:
            self._lost = True
            return
        self._write()
        # A contender may have deleted the lease just before this write.
        if time.time() - previous_renewal_at > EXPIRY_S / 2:
            self._lost = True
            # The line above leaves the lease marked as lost if this search for other writers raises.
            self._lost = bool(self._contend())

    def check(self) -> None:
        """Raise FolderInUse if the lease was lost or released. Errors in accessing the folder's files are raised too."""
        # While a late renewal looks for other leases, `_lost` is only provisional.
        if self._lost or time.time() - self._renewed_at > EXPIRY_S / 2:
            with self._lock:
                self._renew()
        if self._lost or self._released.is_set():
            raise FolderInUse(
                self._folder, "this sweep has lost the folder, which another sweep may be using"
            )

    def release(self) -> None:
        """Withdraw the lease. If the store does not answer, the lease expires."""
        self._released.set()
        with self._lock, suppress(OSError, ScenarioError):
            self._folder.remove(self._name)


def _machine() -> str:
    """Return an id that is equal only for processes that see the same process ids. Containers may share a host name."""
    namespace = ""
    with suppress(OSError):
        namespace = os.readlink("/proc/self/ns/pid")
    return f"{socket.gethostname()} {psutil.boot_time():.0f} {namespace}"


def _has_ended(lease: bytes) -> bool:
    """Whether the writer of a lease is known to have ended."""
    with suppress(ValueError, LookupError, TypeError):
        writer = json.loads(lease)
        return bool(writer["machine"] == _machine() and not psutil.pid_exists(writer["pid"]))
    return False

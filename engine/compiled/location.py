"""Finds the folder of the compile cache. This module does not import numba, which takes a third of a second."""

import os
import stat
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from platformdirs import user_cache_path

from engine.documents.locations import local_path


def home() -> Path:
    """Return the cache's folder: RINGCAST_CACHE or the user's cache folder, or a temporary folder if that is read-only."""
    named = os.environ.get("RINGCAST_CACHE")
    base = local_path(named, "RINGCAST_CACHE") if named else user_cache_path("ringcast", appauthor=False)
    try:
        base.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryFile(dir=base):
            return base
    except OSError:
        with suppress(OSError):
            return _temporary()
        return base  # nothing is writable, but what is there may still be readable


def _temporary() -> Path:
    """Return a temporary folder that no other user can write to, because its content is executed."""
    if sys.platform != "win32":
        base = Path(tempfile.gettempdir()) / f"ringcast-{os.getuid()}"
        with suppress(OSError):
            base.mkdir(mode=0o700, exist_ok=True)
            status = base.lstat()
            # Reuse the folder only if it is not a symbolic link, belongs to this user, and group and others cannot write.
            if stat.S_ISDIR(status.st_mode) and status.st_uid == os.getuid() and not status.st_mode & 0o022:
                return base
    return Path(tempfile.mkdtemp(prefix="ringcast-"))

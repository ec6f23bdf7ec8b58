"""Creates folders and secret files that other users of the machine cannot read.

Windows has access lists instead of permission bits. There, Python gives a new private folder a list that admits only its
owner and the administrators, files inherit the list of their folder, and existing folders keep their lists.
"""

import errno
import os
import stat
import sys
from contextlib import suppress
from pathlib import Path
from tempfile import mkstemp

OTHERS = stat.S_IRWXG | stat.S_IRWXO
"""The permission bits of everybody but the owner."""


def make_private(path: Path) -> None:
    """Remove the permissions of other users from an existing file or folder. Raises OSError."""
    if sys.platform != "win32" and (mode := stat.S_IMODE(path.stat().st_mode)) & OTHERS:
        path.chmod(mode & ~OTHERS)


def private_folder(folder: Path) -> None:
    """Create a private folder, or make an existing folder private. Raises OSError.

    The folder must be Ringcast's own. A folder that the user has named may hold files that others need.
    """
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    make_private(folder)


def stored_secret(file: Path, new: bytes) -> bytes:
    """Return the content of a private file, which is created with the content `new` if it is missing.

    Processes that call this at the same time all get the same content. Raises OSError, also for another user's file.
    """
    if not file.exists():
        handle, temporary = mkstemp(prefix=f"{file.name}.", dir=file.parent)
        try:
            with open(handle, "wb") as out:
                out.write(new)
                out.flush()
                os.fsync(handle)
            # Unlike a rename, a link never replaces the file of a faster process.
            with suppress(FileExistsError):
                os.link(temporary, file)
        finally:
            os.unlink(temporary)
    if sys.platform != "win32" and file.stat().st_uid != os.geteuid():
        raise PermissionError(errno.EACCES, "the file belongs to another user", str(file))
    make_private(file)
    return file.read_bytes()

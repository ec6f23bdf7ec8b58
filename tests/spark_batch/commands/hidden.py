"""`python hidden.py FOLDER COMMAND…` runs a command that cannot reach FOLDER, as root or as any other user.

It uses Landlock, or where the kernel has none, a mount namespace. Under Landlock the command also cannot make files
directly in the folders above FOLDER.
"""

import ctypes
import os
import struct
import sys
from pathlib import Path

CREATE_RULESET, ADD_RULE, RESTRICT_SELF, NO_NEW_PRIVS = 444, 445, 446, 38
ALL_RIGHTS, FILE_RIGHTS = (1 << 14) - 1, 0b111
libc = ctypes.CDLL(None, use_errno=True)


def landlock(hidden):
    """Deny this process access to the folder `hidden`, by allowing all other paths. Return False without Landlock."""
    ruleset = libc.syscall(CREATE_RULESET, struct.pack("Q", ALL_RIGHTS), ctypes.c_size_t(8), 0)
    if ruleset < 0:
        return False
    for step in (hidden, *hidden.parents[:-1]):
        for path in step.parent.iterdir():
            if path == step or path.is_symlink():
                continue
            try:
                file = os.open(path, os.O_PATH)
            except OSError:  # it has gone, or is another user's
                continue
            libc.syscall(
                ADD_RULE,
                ruleset,
                1,
                struct.pack("=Qi", ALL_RIGHTS if path.is_dir() else FILE_RIGHTS, file),
                0,
            )
            os.close(file)
    return libc.prctl(NO_NEW_PRIVS, 1, 0, 0, 0) == 0 and libc.syscall(RESTRICT_SELF, ruleset, 0) == 0


if __name__ == "__main__":
    folder, *command = sys.argv[1:]
    if not landlock(Path(folder).resolve()):
        cover = 'mount -t tmpfs -o ro none "$0" && exec "$@"'
        command = ["unshare", "--map-root-user", "--mount", "sh", "-c", cover, folder, *command]
    os.execvp(command[0], command)

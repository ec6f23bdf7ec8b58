"""Chooses a suitable Python for ./run and ./test. This file runs first, so it must parse on every Python version."""

import os
import subprocess
import sys

NEEDED = (3, 15)

if sys.version_info < NEEDED:
    # A suitable Python often lies beside an older default. Some are only shims that fail, so each is tried.
    folders = os.environ.get("PATH", "").split(os.pathsep)
    minors = range(NEEDED[1], NEEDED[1] + 5)
    for other in [os.path.join(folder, "python3.%d" % minor) for minor in minors for folder in folders]:
        probe = ["/bin/sh", "-c", '"$0" -c "" >/dev/null 2>&1', other]
        if os.access(other, os.X_OK) and subprocess.call(probe) == 0:
            os.execv(other, [other, "-E", "-m", "tools.boot"] + sys.argv[1:])
    message = "error: Python {0}.{1} or newer is needed, but this is {2}.{3}; choose another: PYTHON=python{0}.{1} ./run\n"
    sys.stderr.write(message.format(*(NEEDED + sys.version_info[:2])))
    sys.exit(2)

from tools.commands import main  # noqa: E402

sys.exit(main(sys.argv[1:]))

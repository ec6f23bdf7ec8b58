"""Chooses a suitable Python for ./run and ./test. This file runs first, so it must parse on every Python version."""

import os
import platform
import subprocess
import sys

NEEDED = (3, 11)
# The minor versions to look for, best first. From 3.15 on, Spark runs with a pandas that it does not fully support.
PREFERRED = [14, 13, 12, 11, 15, 16, 17, 18, 19, 20]
LAST_ON_INTEL_MAC = (3, 13)  # see requirements.in

is_intel_mac = sys.platform == "darwin" and platform.machine() == "x86_64"
last = LAST_ON_INTEL_MAC if is_intel_mac else (99, 0)

if not NEEDED <= sys.version_info[:2] <= last:
    # A suitable Python often lies beside an unsuitable default. Some are only shims that fail, so each is tried.
    folders = os.environ.get("PATH", "").split(os.pathsep)
    minors = [minor for minor in PREFERRED if NEEDED <= (3, minor) <= last]
    for other in [os.path.join(folder, "python3.%d" % minor) for minor in minors for folder in folders]:
        probe = ["/bin/sh", "-c", '"$0" -c "" >/dev/null 2>&1', other]
        if os.access(other, os.X_OK) and subprocess.call(probe) == 0:
            os.execv(other, [other, "-E", "-m", "tools.boot"] + sys.argv[1:])
    if sys.version_info < NEEDED:
        problem = "Python {}.{} or newer is needed".format(*NEEDED)
    else:
        problem = "on a Mac with an Intel processor, numba has wheels only up to Python {}.{}".format(
            *LAST_ON_INTEL_MAC
        )
    message = "error: {}, but this is {}.{}; choose another: PYTHON=python3.12 ./run\n"
    sys.stderr.write(message.format(problem, *sys.version_info[:2]))
    sys.exit(2)

from tools.commands import main  # noqa: E402

sys.exit(main(sys.argv[1:]))

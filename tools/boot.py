"""Refuses an old Python, and then runs a command. This file runs first, so it must parse on every Python version."""

import sys

NEEDED = (3, 15)

if sys.version_info < NEEDED:
    message = "error: Python {0}.{1} or newer is needed, but this is {2}.{3}; choose another: PYTHON=python{0}.{1} ./run\n"
    sys.stderr.write(message.format(*(NEEDED + sys.version_info[:2])))
    sys.exit(2)

from tools.commands import main  # noqa: E402

sys.exit(main(sys.argv[1:]))

"""Runs the command `ringcast` as `python -m ringcast`."""

import sys

from ringcast._packages import check_packages

check_packages("backend")  # `python -m` searches the working folder first

from ringcast.cli import main  # noqa: E402

sys.exit(main())

"""Runs the command `ringcast` as `python -m ringcast`."""

import sys

from ringcast.cli import main

sys.exit(main())

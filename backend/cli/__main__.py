"""Runs the command `ringcast` as `python -m backend.cli`."""

import sys

from backend.cli import main

sys.exit(main())

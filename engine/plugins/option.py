"""Defines the command-line option `--plugin`, which is the same for every command."""

from argparse import ArgumentParser
from pathlib import Path


def add_option(parser: ArgumentParser) -> None:
    """Add the flag. The command then registers each file of `args.plugin`."""
    parser.add_argument(
        "--plugin",
        action="append",
        default=[],
        type=Path,
        metavar="FILE.py",
        help="run this file, and offer the protocols that it defines; can be repeated",
    )

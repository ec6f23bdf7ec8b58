"""Defines the command-line option `--plugin`, which is the same for every command, and its name in Python."""

from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from engine.core.errors import ScenarioError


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


@contextmanager
def python_advice() -> Iterator[None]:
    """Reword a ScenarioError from the `with` block so that it advises `ringcast.register` instead of the option."""
    try:
        yield
    except ScenarioError as error:
        if "--plugin FILE.py" in error.allowed:
            error.allowed = error.allowed.replace("--plugin FILE.py", 'ringcast.register("FILE.py")')
            error.args = (str(error),)
        raise

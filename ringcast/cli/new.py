"""Implements `ringcast new`, which writes a working protocol as a template for the user's own."""

import argparse
import sys
from pathlib import Path
from typing import Any

from engine.core.errors import ScenarioError
from engine.plugins.declaration import NAME, NAME_RULE
from engine.plugins.starting_point import plain_template, template
from engine.registry import protocols
from ringcast.cli.commands import add_command

PACKAGES = (
    "ringcast",
    "engine",
    "backend",
    "spark_batch",
)  # a file of such a name would hide them from Python


def add_to(commands: Any) -> None:
    """Add the command `new` and its options to the subparsers."""
    command = add_command(commands, "new")
    command.add_argument("name", metavar="NAME", help="the name of the protocol, such as my-flood")
    command.add_argument(
        "--plain",
        action="store_true",
        help="write a class in ordinary Python instead of declared arrays and rules",
    )
    command.set_defaults(run=_new)


def _new(args: argparse.Namespace) -> int:
    """Write the template to NAME.py. Raises ScenarioError if the name is invalid or taken, or the file exists."""
    name = args.name.removesuffix(".py")
    if not NAME.fullmatch(name):
        raise ScenarioError("NAME", name, NAME_RULE, "not a valid protocol name")
    if name in (*protocols(), *PACKAGES, *sys.stdlib_module_names):
        raise ScenarioError("NAME", name, f"another name, such as my-{name}", "this name is taken")
    file = Path(f"{name}.py")
    try:
        with file.open("x", encoding="utf-8") as out:
            out.write((plain_template if args.plain else template)(name).text)
    except FileExistsError:
        raise ScenarioError("NAME", name, "another name", f"{file} exists already") from None
    print(f"Wrote {file}. Test it, or watch it in the web UI:")
    print(f"  ringcast check {name} --plugin {file}")
    print(f"  ringcast serve --plugin {file}")
    return 0

"""Implements `ringcast page`, which writes the web UI for a static host and as a standalone HTML file."""

import argparse
from typing import Any
from urllib.parse import urlsplit

from backend.http.static_page import docs, publish
from backend.settings import Settings
from backend.system.outputs import output_folder
from engine.core.errors import ScenarioError
from ringcast.cli.commands import add_command


def add_to(commands: Any) -> None:
    """Add the command `page` and its options to the subparsers."""
    page = add_command(commands, "page")
    page.add_argument("--out", type=output_folder, required=True, metavar="DIR", help="the folder")
    page.add_argument(
        "--address",
        type=_address,
        default="",
        help="the URL at which the folder will be published; share links begin with this URL",
    )
    page.set_defaults(run=_page)


def _address(text: str) -> str:
    """Parse the value of --address, which must be empty or an HTTP or HTTPS URL."""
    if not text or urlsplit(text).scheme in ("http", "https"):
        return text
    raise argparse.ArgumentTypeError(f"{text!r} is not a valid URL; it must begin with https://")


def _page(args: argparse.Namespace) -> int:
    """Run `ringcast page`: write the folder for a static host. Raises ScenarioError if the web UI is not built."""
    file = Settings.from_env().page_file
    if not file.is_file():
        raise ScenarioError(
            "page", str(file), "the built web UI; in a clone, `make page` builds it", "it is missing"
        )
    publish(file, args.out, args.address, docs())
    print(
        f"{args.out / 'index.html'} is for a static host; {args.out / 'ringcast.html'} opens with a double click"
    )
    return 0

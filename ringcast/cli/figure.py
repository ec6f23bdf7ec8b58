"""Implements `ringcast figure`, which repeats the experiment of a paper's figure."""

import argparse
import json
from contextlib import nullcontext
from typing import Any

from backend.system.extras import require
from backend.system.outputs import output_folder
from backend.system.terminal import clear_progress, show_share
from ringcast.cli.commands import add_command
from ringcast.research.figures import FIGURES, SCALES, make
lazy from ringcast.research.figures import parallel


def add_to(commands: Any) -> None:
    """Add the command `figure` and its options to the subparsers."""
    command = add_command(commands, "figure")
    command.add_argument("name", choices=FIGURES, metavar="ID", help=f"one of: {', '.join(FIGURES)}")
    command.add_argument(
        "--out", required=True, type=output_folder, metavar="DIR", help="folder for the files"
    )
    command.add_argument(
        "--scale",
        choices=SCALES,
        default="quick",
        help="quick (default): takes less than a minute; full: as many runs as in the paper",
    )
    command.add_argument(
        "--master", metavar="URL", help="compute on Spark: local[*], spark://…; the results are the same"
    )
    command.set_defaults(run=_figure)


def _figure(args: argparse.Namespace) -> int:
    """Write the figure's files, and print the verdict on each of its claims."""
    require("research", "figure")
    if args.master is not None:
        require("spark", "figure --master")
    with nullcontext() if args.master is None else parallel.on_spark(args.master):
        files = make(args.name, args.scale, args.out, lambda share: show_share(args.name, share))
    clear_progress()
    # The last file lists the claims, each with its verdict.
    for verdict in json.loads(files[-1].read_text(encoding="utf-8")):
        print(f"{verdict['verdict']:<12} {verdict['claim']}")
        print(f"{'':<12} {'our own claim' if verdict['whose'] == 'own' else 'source'}: {verdict['source']}")
        print(f"{'':<12} measured: {verdict['measured']}")
        if "cause" in verdict:
            print(f"{'':<12} cause: {verdict['cause']}")
    print("\n".join(map(str, files)))
    return 0

"""Implements `ringcast worst`, which searches for a corrupted state from which a protocol takes long to stabilise."""

import argparse
import os
import sys
from typing import Any

from backend.system.outputs import output_file
from backend.system.terminal import clear_progress, count, seed, show_share
from engine.control_characters import write_json
from engine.documents.json_reader import parse_json
from engine.documents.limits import MAX_DOCUMENT
from engine.run.worst_start import worst
from ringcast.cli.commands import add_command
from ringcast.inputs.files import open_output, read_file


def add_to(commands: Any) -> None:
    """Add the command `worst` and its options to the subparsers."""
    command = add_command(commands, "worst")
    command.add_argument(
        "file", help="a scenario document (- for standard input); its state is corrupted after the last fault"
    )
    command.add_argument(
        "--tries", type=count, default=300, help="number of states to try (default: %(default)s)"
    )
    command.add_argument("--seed", type=seed, default=1, help="seed of the search (default: %(default)s)")
    command.add_argument("--layer", help="measure only this layer (default: all layers)")
    command.add_argument(
        "--threads", type=count, default=os.cpu_count() or 1, help="number of threads (default: one per core)"
    )
    command.add_argument(
        "--out",
        type=output_file,
        metavar="F",
        default="-",
        help="file for the scenario with that state (default: standard output)",
    )
    command.set_defaults(run=_worst)


def _worst(args: argparse.Namespace) -> int:
    """Run the search, write the scenario with the worst state found, and print how long it takes to stabilise."""
    name = "standard input" if args.file == "-" else args.file
    result = worst(
        parse_json(read_file(args.file, MAX_DOCUMENT), name),
        tries=args.tries,
        seed=args.seed,
        layer=args.layer,
        threads=args.threads,
        on_progress=lambda done, rounds: show_share("worst", done / args.tries, f"{_text(rounds)} so far"),
    )
    clear_progress()
    with open_output(args.out) as out:
        write_json(result.document, out)
    seconds = "" if result.seconds is None else f" ({result.seconds:.1f} s)"
    print(
        f"{_text(result.rounds)}{seconds} after {result.tries} tries; "
        f"the worst random start: {_text(result.at_random)}",
        file=sys.stderr,
    )
    return 0


def _text(rounds: int | None) -> str:
    """Format the number of rounds until stabilisation; None means that the protocol did not stabilise."""
    return "not stable before the end" if rounds is None else f"{rounds} rounds"

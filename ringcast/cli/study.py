"""Implements `ringcast study`, which tests a claim on many random cases."""

import argparse
import json
import os
import sys
from typing import Any

from backend.system.outputs import output_folder
from backend.system.terminal import clear_progress, count, seed, show_share
from ringcast.cli.commands import add_command
from ringcast.research.studies import CASES, STUDIES
from ringcast.research.studies.common import Document

MAX_PRINTED = 3  # scenarios of failed cases, without --out


def add_to(commands: Any) -> None:
    """Add the command `study` and its options to the subparsers."""
    command = add_command(commands, "study")
    command.add_argument("name", choices=STUDIES, metavar="NAME", help=f"one of: {', '.join(STUDIES)}")
    defaults = ", ".join(f"{name} {cases:,}" for name, cases in CASES.items())
    command.add_argument("--cases", type=count, help=f"cases for each protocol (default: {defaults})")
    command.add_argument("--seed", type=seed, default=1, help="seed of the cases (default: %(default)s)")
    command.add_argument(
        "--protocol", action="append", default=[], metavar="NAME", help="only this protocol; may be repeated"
    )
    command.add_argument(
        "--threads", type=count, default=os.cpu_count() or 1, help="number of threads (default: one per core)"
    )
    command.add_argument(
        "--out", type=output_folder, metavar="DIR", help="folder for the scenarios of failed cases"
    )
    command.set_defaults(run=_study)


def _study(args: argparse.Namespace) -> int:
    """Run the study, print its results, and write or print the failed scenarios. Return 1 if a case failed."""
    failed: list[Document] = []
    cases = args.cases or CASES[args.name]
    study = STUDIES[args.name]
    for outcome in study(
        cases, args.seed, args.threads, args.protocol, lambda share: show_share(args.name, share)
    ):
        clear_progress()
        print("\n".join(outcome.lines), flush=True)
        failed += outcome.failed
    if args.out is not None:
        args.out.mkdir(parents=True, exist_ok=True)
        for k, document in enumerate(failed):
            path = args.out / f"{args.name}-{k + 1}.json"
            path.write_text(json.dumps(document, indent=2) + "\n", encoding="utf-8")
    else:
        for document in failed[:MAX_PRINTED]:
            print(json.dumps(document), file=sys.stderr)
    return 1 if failed else 0

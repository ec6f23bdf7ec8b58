"""Implements `ringcast study`, which tests a claim on many random cases, or repeats a measurement of the manual."""

import argparse
import json
import sys
import textwrap
from pathlib import Path
from typing import Any

from backend.system.extras import require
from backend.system.outputs import examine_folder, output_folder
from backend.system.terminal import clear_progress, count, seed, show_share
from engine.core.errors import ScenarioError
from ringcast.cli.commands import add_command
from ringcast.research.catalogue import ARGUMENTS, STUDIES, Request, usage
lazy from ringcast.research.studies.common import Document, Outcome

MAX_PRINTED = 3  # scenarios of failed cases, without --out


def add_to(commands: Any) -> None:
    """Add the command `study` and its options to the subparsers."""
    command = add_command(commands, "study", formatter_class=argparse.RawDescriptionHelpFormatter)
    command.add_argument("name", choices=STUDIES, metavar="NAME", help=f"one of: {', '.join(STUDIES)}")
    command.add_argument("file", nargs="?", metavar="INPUT", help="the file or folder that the study reads")
    command.add_argument("--cases", type=count, metavar="N", help="random cases for each protocol")
    command.add_argument("--seed", type=seed, help="seed of the cases (default: 1)")
    command.add_argument(
        "--protocol", action="append", metavar="NAME", help="only this protocol; may be repeated"
    )
    command.add_argument(
        "--threads", type=count, metavar="N", help="number of threads (default: one per core)"
    )
    command.add_argument(
        "--out",
        type=output_folder,
        metavar="DIR",
        help="folder for the study's data, or for the scenarios of failed cases",
    )
    command.add_argument("--master", metavar="URL", help="the Spark master of a study's sweeps")
    indented = textwrap.TextWrapper(76, initial_indent="    ", subsequent_indent="    ")
    listed = "\n".join(f"{usage(name)}\n{indented.fill(study.about)}" for name, study in STUDIES.items())
    command.add_argument_group("studies", listed)
    command.set_defaults(run=_study)


def _study(args: argparse.Namespace) -> int:
    """Run the study, print its results, and write or print the failed scenarios. Return 1 if a case failed."""
    failed: list[Document] = []
    for result in STUDIES[args.name].run(_request(args)):
        clear_progress()
        if isinstance(result, Outcome):
            print("\n".join(result.lines), flush=True)
            failed += result.failed
        else:
            print(result, flush=True)
    _keep(failed, args.name, args.out)
    return 1 if failed else 0


def _request(args: argparse.Namespace) -> Request:
    """Check that the study can run with these arguments. Raises: ScenarioError, MissingExtra"""
    study, allowed = STUDIES[args.name], f"ringcast study {usage(args.name)}"
    given = {field: value for field in ARGUMENTS if (value := getattr(args, field)) is not None}
    for field, spelling in ARGUMENTS.items():
        argument = spelling.split()[0]
        if field in study.needs and field not in given:
            raise ScenarioError(argument, "nothing", allowed, "this study needs it")
        if field in given and field not in study.needs + study.takes:
            # A Spark master's URL may contain a token, so the value is not repeated.
            raise ScenarioError(f"study {args.name}", argument, allowed, "not an argument of this study")
    for extra in study.extras:
        require(extra, f"study {args.name}")
    if "out" in study.needs:
        examine_folder(args.out, f"{args.name}.csv")
    return Request(args.name, lambda share: show_share(args.name, share), **given)


def _keep(failed: list[Document], name: str, folder: Path | None) -> None:
    """Write the scenarios of failed cases into the folder, or print the first scenarios without a folder."""
    if folder is None:
        for document in failed[:MAX_PRINTED]:
            print(json.dumps(document), file=sys.stderr)
        return
    folder.mkdir(parents=True, exist_ok=True)
    for k, document in enumerate(failed):
        (folder / f"{name}-{k + 1}.json").write_text(json.dumps(document, indent=2) + "\n", encoding="utf-8")

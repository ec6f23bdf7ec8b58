"""`ringcast check`: search for a small network on which a protocol breaks a promise."""

from __future__ import annotations

import argparse
import json
from typing import TYPE_CHECKING, Any

from backend.cli.files import open_output
from backend.terminal import clear_progress, count, seed, show_progress, show_share
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.locations import output_path

if TYPE_CHECKING:
    from engine.check.search import Checker

PAGE = "http://127.0.0.1:8000/"


def add_to(commands: Any) -> None:
    """Add the command."""
    text = (
        "test a protocol's promises, and shrink a failure to a smallest network; exit code 1 if there is one"
    )
    command = commands.add_parser("check", help=text, description=text)
    command.add_argument("protocol", metavar="PROTOCOL", help="a name that `ringcast protocols` lists")
    command.add_argument(
        "--cases", type=count, default=100, metavar="N", help="number of scenarios (default: %(default)s)"
    )
    command.add_argument(
        "--seed", type=seed, default=1, metavar="S", help="their seed (default: %(default)s)"
    )
    command.add_argument(
        "--out",
        type=output_path,
        default=".",
        metavar="DIR",
        help="folder for counterexample.json (default: this one)",
    )
    command.add_argument(
        "--promise",
        action="append",
        choices=[promise.value for promise in Promise],
        metavar="P",
        help=f"test only this promise, whether it is made or not; can be repeated: {', '.join(Promise)}",
    )
    command.add_argument(
        "--param",
        action="append",
        type=_parameter,
        metavar="NAME=VALUE",
        help="a parameter of the protocol, instead of its default; can be repeated",
    )
    command.set_defaults(run=_check)


def _parameter(text: str) -> tuple[str, Any]:
    name, equals, value = text.partition("=")
    if not (name and equals):
        raise argparse.ArgumentTypeError(f"{text!r}; allowed is NAME=VALUE, such as rule=as-printed")
    try:
        return name, json.loads(value)
    except ValueError:
        return name, value


def _check(args: argparse.Namespace) -> int:
    from engine.check.search import Checker  # no other command needs to load it

    if args.out.exists() and not args.out.is_dir():
        raise ScenarioError("--out", str(args.out), "a folder", "this is a file")
    checker = Checker(args.protocol, list(map(Promise, args.promise or ())), dict(args.param or ()))
    found = checker.search(range(args.cases), args.seed, lambda done: show_share("check", done / args.cases))
    clear_progress()
    file = args.out / "counterexample.json"
    if found is None:
        _print_promises(checker)
        if file.exists():
            print(f"{file} is from an earlier check.")
        return 0
    print(f"{checker.spec.title} fails case {checker.passed.total() + 1:,}: {found.failure.kind}", flush=True)
    show_progress("shrinking it")
    found = checker.shrink(found)
    clear_progress()
    print(found.sentence())
    print(f"link      {PAGE}#{found.link()}")
    args.out.mkdir(parents=True, exist_ok=True)
    with open_output(str(file)) as out:
        out.write(json.dumps(found.document(), indent=2) + "\n")
    print(f"scenario  {file}")
    return 1


def _print_promises(checker: Checker) -> None:
    weaknesses = checker.spec.promised.weaknesses
    for promise in Promise:
        if cases := checker.passed[promise]:
            print(f"{promise:<13} ok  cases {cases:<5,} deliveries {checker.deliveries[promise]:,}")
        elif promise in weaknesses:
            print(f"{promise:<13} not promised. {weaknesses[promise]}")
        else:
            print(f"{promise:<13} not tested")
    print(f"{checker.spec.title} passes {checker.passed.total():,} of {checker.passed.total():,} cases.")

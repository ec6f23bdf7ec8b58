"""`ringcast check`: search for a small network on which a protocol breaks a promise."""

from __future__ import annotations

import argparse
import json
import sys
from contextlib import nullcontext, redirect_stdout
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from backend.cli.files import open_output, read_file
from backend.terminal import clear_progress, count, seconds, seed, show_progress, show_share
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.locations import output_path

if TYPE_CHECKING:
    from engine.check.report import CheckProgress, CheckReport
    from engine.check.task import Task

PAGE = "http://127.0.0.1:8000/"
TIMEOUT_S = 300


def add_to(commands: Any) -> None:
    """Add the command."""
    text = (
        "test a protocol's promises (its delivery guarantees), and shrink a failure to a minimal "
        "network; exits with code 1 on a failure"
    )
    command = commands.add_parser("check", help=text, description=text)
    command.add_argument(
        "protocol",
        nargs="?",
        metavar="PROTOCOL",
        help="a name that `ringcast protocols` lists (default: that of the plug-in)",
    )
    command.add_argument(
        "--cases", type=count, metavar="N", help="number of scenarios (default: 100, or the exercise's)"
    )
    command.add_argument("--seed", type=seed, metavar="S", help="random seed of the scenarios (default: 1)")
    command.add_argument(
        "--out",
        type=output_path,
        default=".",
        metavar="DIR",
        help="folder for counterexample.json (default: the current folder)",
    )
    command.add_argument(
        "--promise",
        action="append",
        choices=[promise.value for promise in Promise],
        metavar="P",
        help=f"test only this promise, even if the protocol does not make it; can be repeated: {', '.join(Promise)}",
    )
    command.add_argument(
        "--param",
        action="append",
        type=_parameter,
        metavar="NAME=VALUE",
        help="a parameter of the protocol, instead of its default; can be repeated",
    )
    command.add_argument(
        "--exercise",
        metavar="E",
        help="grade the protocol as the web UI grades this exercise: a name (also from "
        "RINGCAST_LESSONS), or a FILE.md",
    )
    command.add_argument("--report", metavar="FILE", help="write the result as JSON; - is standard output")
    command.add_argument(
        "--timeout",
        type=seconds,
        metavar="SECONDS",
        help=f"stop a plug-in's check after this time (default with --report or --exercise: {TIMEOUT_S})",
    )
    command.set_defaults(run=_check, loads_plugins=True)


def _parameter(text: str) -> tuple[str, Any]:
    name, equals, value = text.partition("=")
    if not (name and equals):
        raise argparse.ArgumentTypeError(f"{text!r}; allowed is NAME=VALUE, such as rule=as-printed")
    try:
        return name, json.loads(value)
    except ValueError:
        return name, value


def _task(args: argparse.Namespace) -> Task:
    """Raises ScenarioError, Refusal."""
    from engine.check.task import Task

    if args.exercise is None:
        task = Task(tuple(map(Promise, args.promise or ())), params=dict(args.param or ()))
    elif args.promise or args.param:
        flag = "--promise" if args.promise else "--param"
        raise ScenarioError(
            flag, args.exercise, f"{flag} or --exercise", "the exercise sets this option itself"
        )
    else:
        from backend import lessons
        from backend.lessons.exercise_file import ExerciseFile
        from backend.settings import Settings

        if args.exercise.endswith(".md"):
            file = ExerciseFile(Path(args.exercise).name, read_file(args.exercise, MAX_DOCUMENT))
        else:
            file = lessons.exercise(args.exercise, Settings.from_env().lessons)
        if file.warning:
            print(f"ringcast: {file.file}: {file.warning}", file=sys.stderr)
        task = file.task
    return replace(task, cases=args.cases or task.cases, seed=task.seed if args.seed is None else args.seed)


def _check(args: argparse.Namespace) -> int:
    # No other command needs to load these.
    from backend.cli.checking_process import check_apart, chosen
    from engine.check.report import check, finished

    if args.out.exists() and not args.out.is_dir():
        raise ScenarioError("--out", str(args.out), "a folder", "this is a file")
    if args.protocol is None and not args.plugin:
        raise ScenarioError("PROTOCOL", "", "a name, or --plugin FILE.py", "there is nothing to check")
    if args.timeout and not args.plugin:
        raise ScenarioError(
            "--timeout",
            args.timeout,
            "--timeout with --plugin",
            "only the check of a plug-in can have a timeout",
        )
    task = _task(args)
    with open_output(args.report) if args.report else nullcontext() as out:
        if args.plugin and (args.report or args.exercise or args.timeout):
            report = check_apart(args.protocol, args.plugin, task, args.timeout or TIMEOUT_S, _show)
        else:
            report = finished(check(chosen(args.protocol, args.plugin), task), _show)
        clear_progress()
        if out is not None:
            out.write(report.model_dump_json(indent=2) + "\n")
    if report.outcome == "error":
        print(f"ringcast: {' '.join(report.sentence.split())}", file=sys.stderr)
        return 2
    with redirect_stdout(sys.stderr if args.report == "-" else sys.stdout):
        _print(report, args.out / "counterexample.json")
    return 0 if report.outcome == "passed" else 1


def _show(progress: CheckProgress) -> None:
    if progress.stage == "shrinking":
        show_progress("shrinking a case that fails")
    else:
        show_share("check", progress.done / progress.total)


def _print(report: CheckReport, file: Path) -> None:
    if (failure := report.failure) is not None:
        number = sum(promise.cases for promise in report.promises) + 1
        print(f"{report.title} fails case {number:,}: {failure.kind}\n{report.sentence}")
        print(f"link      {PAGE}#{failure.link}")
        file.parent.mkdir(parents=True, exist_ok=True)
        with open_output(str(file)) as out:
            out.write(json.dumps(failure.scenario, indent=2) + "\n")
        print(f"scenario  {file}")
        return
    for one in report.promises if report.outcome != "timeout" else ():
        if one.state == "ok":
            print(f"{one.promise:<13} ok  cases {one.cases:<5,} deliveries {one.deliveries:,}")
        elif report.exercise is None:
            print(f"{one.promise:<13} {one.state}{one.reason and '. ' + one.reason}")
    if report.messages is not None:
        print(f"{'messages':<13} {report.messages.sent:,} of at most {report.messages.budget:,}")
    print(report.sentence)
    if file.exists():
        print(f"{file} is from an earlier check.")

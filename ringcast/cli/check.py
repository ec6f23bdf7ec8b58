"""Implements `ringcast check`, which searches for a small network on which a protocol breaks a promise."""

import argparse
import json
import sys
from contextlib import redirect_stdout
from pathlib import Path
from textwrap import fill
from typing import Any

from backend.settings import PAGE, Settings
from backend.system.outputs import output_file, output_folder
from backend.system.terminal import clear_progress, count, seconds, seed, show_progress, show_share
from engine.control_characters import escaped
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.limits import MAX_DOCUMENT
from ringcast.cli.commands import add_command
from ringcast.inputs.files import open_output, read_file, write_new
lazy from backend import lessons
lazy from backend.lessons.exercise_file import ExerciseFile
lazy from engine.check.exhaustive import MOST_NODES
lazy from engine.check.goals import FailingRun
lazy from engine.check.report import CheckProgress, CheckReport, SearchResult, check, finished
lazy from engine.check.task import Task
lazy from ringcast.cli.checking_process import check_apart, chosen
lazy from ringcast.headless.check_pool import Pool

TIMEOUT_S = 300
EXHAUSTIVE_TIMEOUT_S = 3600
WIDTH = 100
COUNTEREXAMPLE = "counterexample.json"


def add_to(commands: Any) -> None:
    """Add the command `check` and its options to the subparsers."""
    command = add_command(commands, "check")
    command.add_argument(
        "protocol",
        nargs="?",
        metavar="PROTOCOL",
        help="a name that `ringcast protocols` lists (default: that of the plug-in)",
    )
    command.add_argument(
        "--cases",
        type=count,
        metavar="N",
        help="number of random scenarios (default: 100, or the exercise's; none with --exhaustive)",
    )
    command.add_argument(
        "--exhaustive",
        action="store_true",
        help="search all schedules on the smallest networks, and all networks up to a size",
    )
    command.add_argument(
        "--nodes",
        type=_nodes,
        metavar="N",
        help="with --exhaustive, the size of the largest networks (default: 5)",
    )
    command.add_argument("--seed", type=seed, metavar="S", help="random seed of the scenarios (default: 1)")
    command.add_argument(
        "--out",
        type=lambda text: output_folder(text, COUNTEREXAMPLE),
        metavar="DIR",
        help="folder for counterexample.json, which is replaced (default: a new file in the current folder)",
    )
    command.add_argument(
        "--promise",
        action="append",
        choices=[promise.value for promise in Promise],
        metavar="P",
        help="test only this promise, which includes quiet, even if the protocol does not make it; "
        f"can be repeated: {', '.join(Promise)}",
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
    command.add_argument(
        "--report", type=output_file, metavar="FILE", help="write the result as JSON; - is standard output"
    )
    command.add_argument(
        "--timeout",
        type=seconds,
        metavar="SECONDS",
        help="stop a plug-in's check or an exhaustive check after this time (default for a plug-in with "
        f"--report or --exercise: {TIMEOUT_S}, or {EXHAUSTIVE_TIMEOUT_S} with --exhaustive)",
    )
    command.add_argument(
        "--processes",
        type=count,
        metavar="N",
        help="number of processes, which has no effect on the result "
        "(default: RINGCAST_CHECK_PROCESSES, or one for each core)",
    )
    command.set_defaults(run=_check, loads_plugins=True)


def _nodes(text: str) -> int:
    """Parse the value of --nodes; raise ArgumentTypeError if it is out of range."""
    if text not in map(str, range(2, MOST_NODES + 1)):
        raise argparse.ArgumentTypeError(f"{text!r}; use a whole number from 2 to {MOST_NODES}")
    return int(text)


def _parameter(text: str) -> tuple[str, Any]:
    """Parse `--param NAME=VALUE`. The value is read as JSON if possible, and as text otherwise."""
    name, equals, value = text.partition("=")
    if not (name and equals):
        raise argparse.ArgumentTypeError(f"{text!r}; allowed is NAME=VALUE, such as rule=as-printed")
    try:
        return name, json.loads(value)
    except ValueError:
        return name, value


def _task(args: argparse.Namespace) -> Task:
    """Return the checker's task from the options or from the named exercise. Raises ScenarioError, Refusal."""
    if args.exercise is None:
        task = Task(tuple(map(Promise, args.promise or ())), params=dict(args.param or ()))
    elif args.promise or args.param:
        flag = "--promise" if args.promise else "--param"
        raise ScenarioError(
            flag, args.exercise, f"{flag} or --exercise", "the exercise sets this option itself"
        )
    else:
        if args.exercise.endswith(".md"):
            file = ExerciseFile(Path(args.exercise).name, read_file(args.exercise, MAX_DOCUMENT))
        else:
            file = lessons.exercise(args.exercise, Settings.from_env().lessons)
        if file.warning:
            print(f"ringcast: {file.file}: {file.warning}", file=sys.stderr)
        task = file.task
    return task.with_options(args.cases, args.seed, exhaustive=args.exhaustive, nodes=args.nodes)


def _check(args: argparse.Namespace) -> int:
    """Run `ringcast check`. Return 0 if the protocol passes, 1 for a failure or a timeout, and 2 for an error."""
    if args.protocol is None and not args.plugin:
        raise ScenarioError("PROTOCOL", "", "a name, or --plugin FILE.py", "there is nothing to check")
    if args.nodes and not args.exhaustive:  # implying it would silently drop the random cases
        problem = "only an exhaustive check has a number of nodes"
        raise ScenarioError("--nodes", args.nodes, "--nodes with --exhaustive", problem)
    if args.timeout and not (args.plugin or args.exhaustive):
        raise ScenarioError(
            "--timeout",
            args.timeout,
            "--timeout with --plugin or --exhaustive",
            "only the check of a plug-in and an exhaustive check can have a timeout",
        )
    task, pool = _task(args), Pool(args.processes)
    # A child process can be stopped at a timeout, and there is a report even if a plug-in hangs or crashes.
    if args.timeout or (args.plugin and (args.report or args.exercise)):
        timeout_s = args.timeout or (EXHAUSTIVE_TIMEOUT_S if task.exhaustive else TIMEOUT_S)
        report = check_apart(args.protocol, args.plugin, task, timeout_s, _show, pool)
    else:
        report = finished(check(chosen(args.protocol, args.plugin), task, pool), _show)
    clear_progress()
    if args.report:
        with open_output(args.report) as out:
            out.write(escaped(report.model_dump_json(indent=2), keeps_layout=True) + "\n")
    if report.outcome == "error":
        print(f"ringcast: {' '.join(report.sentence.split())}", file=sys.stderr)
        return 2
    # If the JSON report goes to standard output, the readable result must not be mixed into it.
    with redirect_stdout(sys.stderr if args.report == "-" else sys.stdout):
        _print(report, args.out)
    return 0 if report.outcome == "passed" else 1


def _show(progress: CheckProgress) -> None:
    """Show the check's progress on the terminal."""
    if progress.stage == "shrinking":
        show_progress("shrinking a case that fails")
    elif progress.stage == "search":
        note = f"{progress.done:,} of {progress.total:,} parts, {progress.states:,} states"
        show_share("search", progress.done / progress.total, note)
    else:
        show_share("check", progress.done / progress.total)


def _print(report: CheckReport, out: Path | None) -> None:
    """Print the result of a check, and the state of each goal if it graded an exercise."""
    _print_result(report, out)
    for goal in report.goals if report.exercise is not None and report.outcome != "timeout" else ():
        print(f"{goal.state:<13} {goal.title} {goal.sentence}".rstrip())


def _write_counterexample(scenario: dict[str, Any], out: Path | None) -> Path:
    """Write the scenario into the folder of --out, or else into a new file, and return its path. Raises ScenarioError."""
    text = json.dumps(scenario, indent=2) + "\n"
    if out is None:
        return write_new(Path(COUNTEREXAMPLE), text)
    out.mkdir(parents=True, exist_ok=True)
    with open_output(str(out / COUNTEREXAMPLE)) as file:
        file.write(text)
    return out / COUNTEREXAMPLE


def _print_result(report: CheckReport, out: Path | None) -> None:
    """Print the failure and write its counterexample, or else print what was tested for each promise."""
    if report.failure is not None:
        _print_failure(report, report.failure, out)
        return
    if report.outcome != "timeout":
        _print_promises(report)
    if report.short_cases:
        print(f"{'short cases':<13} ok  cases {report.short_cases:,}")
    for name, reason in report.assumptions.items() if report.exercise is None else ():
        print(f"{'assumes':<13} {name}. {reason}")
    for search in report.searches:
        _print_search(search, in_full=report.exhaustive)
    if report.messages is not None:
        print(f"{'messages':<13} {report.messages.sent:,} of at most {report.messages.budget:,}")
    print(report.sentence)
    # This check has written no counterexample, so the user must not take an old file for its result.
    if (file := (out or Path()) / COUNTEREXAMPLE).exists():
        print(f"{file} is from an earlier check.")


def _print_failure(report: CheckReport, failure: FailingRun, out: Path | None) -> None:
    """Print which case has failed and why, and write its counterexample."""
    # The failing case follows all the cases that have passed.
    case_number = sum(promise.cases for promise in report.promises) + 1
    search = next((search for search in report.searches if search.family == failure.search), None)
    case = f"case {case_number:,}" if case_number <= report.cases else "an additional case"
    where = f"the search of {search.title.lower()}" if search else case
    print(f"{report.title} fails {where}: {failure.kind}\n{report.sentence}")
    print(f"link      {PAGE}#{failure.link}")
    print(f"scenario  {_write_counterexample(failure.scenario, out)}")
    if failure.advice:
        print(failure.advice)


def _print_promises(report: CheckReport) -> None:
    """Print what was tested for each promise. An exercise lists only those that passed."""
    for result in report.promises:
        if result.state == "ok":
            print(f"{result.promise:<13} ok  cases {result.cases:<5,} deliveries {result.deliveries:,}")
            _print_detail("excused", result.reason)
        elif report.exercise is None and (report.cases or result.state == "not promised"):
            origin = " This weakness comes from Ringcast's reconstruction." if result.reconstructed else ""
            print(f"{result.promise:<13} {result.state}{result.reason and '. ' + result.reason}{origin}")


def _print_search(search: SearchResult, *, in_full: bool) -> None:
    """Print the result of one search, and with `in_full` also what it covered and what it held fixed."""
    bounds = search.bounds if in_full else f"short search: {search.bounds}"
    if search.state == "complete" and not search.cases:
        print(f"{search.family:<13} nothing to test ({bounds})")
        return
    state = "ok" if search.state == "complete" else search.state
    print(f"{search.family:<13} {state}  cases {search.cases:<5,} states {search.states:,} ({bounds})")
    details = {"covered": search.covered, "held fixed": search.fixed, "note": search.note} if in_full else {}
    for label, text in details.items():
        _print_detail(label, text)


def _print_detail(label: str, text: str) -> None:
    """Print an indented label with its text wrapped beside it, or nothing if the text is empty."""
    if text:
        print(fill(text, WIDTH, initial_indent=f"  {label:<12}", subsequent_indent=" " * 14))

"""Chooses between the summary and the JSON report of `ringcast run`, and says how to get more than the summary."""

import os
import shlex
import subprocess
import sys
from argparse import Namespace

from engine.core.errors import ScenarioError
from ringcast.cli.summary import Row
from ringcast.inputs.links import is_link

_WEB_UI = "http://127.0.0.1:8000/#"


def wants_summary(args: Namespace) -> bool:
    """Return whether the summary goes to standard output. Raises ScenarioError if `--summary` would mix it with JSON."""
    outputs = {"--report": args.report, "--trace": args.trace}
    taken = [option for option, name in outputs.items() if _is_standard_output(name)]
    if args.summary and taken:
        problem = "the summary goes to standard output already"
        raise ScenarioError(taken[0], outputs[taken[0]], "a file, or no --summary", problem)
    if args.summary or args.json:
        return bool(args.summary)
    # `--trace -` without `--report` is an error in any case, which the caller reports.
    return not taken and sys.stdout is not None and sys.stdout.isatty()


def _is_standard_output(name: str | None) -> bool:
    """Return whether the name is `-`, or another name of standard output such as /dev/stdout."""
    if not name or name == "-":
        return name == "-"
    try:
        file = os.stat(name)
        # Windows gives all devices the number 0.
        return bool(file.st_ino) and os.path.samestat(file, os.fstat(sys.stdout.fileno()))
    except OSError, ValueError, AttributeError:  # a new file, or standard output is no file
        return False


def next_steps(args: Namespace) -> list[Row]:
    """Return the rows that say how to get the full report, and how to open the run in a browser."""
    report = (
        f"written to {args.report}" if args.report else "add --report FILE, or --json, for the full report"
    )
    plugins = [word for file in args.plugin for word in ("--plugin", _as_argument(str(file)))]
    start = f"start `{_command('serve', *plugins)}`, and open {_WEB_UI}"
    serve = f"{start} followed by the output of this command:"
    # `link` takes only a scenario, so it cannot repeat a run whose parts came from options or from standard input.
    if args.file in (None, "-") or any((args.topology, args.mobility, args.protocol, args.radio)):
        file, serve = "FILE", f'save the report\'s "scenario" as FILE, {serve}'
    elif is_link(args.file) and not args.until:
        return [Row("Report", report), Row("Browser", f"{start} followed by the part of the link after #")]
    else:
        file = _as_argument(args.file)
    until = ["--until", str(args.until).removesuffix(".0")] if args.until else []
    return [
        Row("Report", report),
        Row("Browser", serve),
        Row("", _command("link", file, *until, *plugins), is_command=True),
    ]


def _as_argument(file: str) -> str:
    """Return a file's name so that it is not taken for a flag."""
    return os.path.join(".", file) if file.startswith("-") else file


def _command(*words: str) -> str:
    """Return a `ringcast` command, quoted for this system's shell."""
    return "ringcast " + (subprocess.list2cmdline(words) if sys.platform == "win32" else shlex.join(words))

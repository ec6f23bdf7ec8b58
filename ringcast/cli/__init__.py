"""This package implements the command `ringcast`.

The exit code is 0 for success. It is 2 for an error of the user, which one line on standard error explains: what is
wrong, where, and what is allowed. It is 1 for an internal error, and when `check` finds a failure.
The file name `-` means standard input or output.
"""

import argparse
import atexit
import errno
import gc
import os
import signal
import sys
from collections.abc import Callable, Collection, Sequence
from contextlib import redirect_stdout
from importlib import import_module
from typing import NoReturn

from backend.system.platforms import spark_problem, use_utf8_output
from engine import ENGINE_VERSION
from engine.argument_parser import Parser
from engine.control_characters import escaped, guarded_output
from engine.core.errors import OutsideSubset, PluginError, ScenarioError
from ringcast.cli.commands import COMMANDS
from ringcast.cli.help import overview
lazy from backend.errors import Refusal
lazy from backend.examples import SWEEPS_FOLDER
lazy from backend.system.extras import MissingExtra, require
lazy from engine.plugins.option import add_option
lazy from engine.registry import plugin_mistake, register
lazy from ringcast.research.bench import main as bench

WITH_PLUGINS = ("serve", "run", "link", "check", "protocols", "compile", "node", "testbed")
"""The commands that take --plugin. `sweep` does too, but spark_batch parses its arguments."""
SPARK_COMMANDS = {name: COMMANDS[name].help for name in ("sweep", "cluster")}


def parser(names: Collection[str] | None = None) -> argparse.ArgumentParser:
    """Build the parser of all commands. With `names`, the other commands are listed but do not know their arguments."""
    top = Parser(
        prog="ringcast",
        usage="%(prog)s [-h] [--version] COMMAND ...",
        description=overview(),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    top.add_argument("--version", action="version", version=f"ringcast {ENGINE_VERSION}")
    # argparse cannot group commands, so the description lists them instead.
    commands = top.add_subparsers(
        prog="ringcast", dest="command", metavar="COMMAND", required=True, help=argparse.SUPPRESS
    )

    wanted = COMMANDS.values() if names is None else [COMMANDS[name] for name in names if name in COMMANDS]
    modules = {command.module for command in wanted if command.module}
    for name, command in COMMANDS.items():
        if command.module not in modules:
            commands.add_parser(name, help=command.help, add_help=False)
            continue
        # A module adds all of its commands at once, so it may have added this command already.
        if name not in commands.choices:
            import_module(f"{__name__}.{command.module}").add_to(commands)
        if name in WITH_PLUGINS:
            add_option(commands.choices[name])
    return top


def _start_spark_command(argv: Sequence[str]) -> NoReturn:
    """Replace this process by `python -m spark_batch`. Raises MissingExtra if Spark is not available."""
    if problem := spark_problem():
        raise MissingExtra(f"{argv[0]} {problem}")
    require("spark", argv[0])
    if argv[0] == "sweep":
        argv = ["sweep", f"--examples={SWEEPS_FOLDER}", *argv[1:]]
    sys.stdout.flush()
    os.execv(sys.executable, [sys.executable, "-P", "-m", "spark_batch", *argv])


def _configure_process(argv: Sequence[str]) -> None:
    """Change the settings of the whole process, which only the `ringcast` command may do."""
    # Runs hold many objects for long, so frequent collections only cost time.
    gc.set_threshold(100_000, 20, 20)
    if argv[:1] == ["serve"]:
        gc.set_threshold(50_000, 2, 2)  # a server lives long, so its garbage must not pile up
    if argv[:1] in (["run"], ["link"]):
        gc.set_threshold(500_000)  # not before the program is loaded
        os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # no engine needs its threads
    atexit.register(gc.freeze)  # the last collections would take a sixth of a short command's time
    # Child processes must not import a user's engine.py from the working folder.
    os.environ["PYTHONSAFEPATH"] = "1"
    if hasattr(signal, "SIGPIPE") and argv[:1] != ["serve"]:
        # `ringcast run … | head` ends silently. A server must survive viewers that disconnect.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)


def main(argv: Sequence[str] | None = None) -> int:
    """Run one command and return its exit code. Without `argv`, this process is the `ringcast` command."""
    if argv is None:
        argv = sys.argv[1:]
        _configure_process(argv)
    argv = list(argv)
    use_utf8_output()
    with guarded_output():
        return _exit_code(argv)


def _exit_code(argv: list[str]) -> int:
    """Run one command, report any exception in one line, and return the exit code."""
    try:
        return _run(argv)
    except KeyboardInterrupt:
        _say("stopped")
        # Shells report a process that Ctrl-C has ended as 128 + SIGINT.
        return 130
    except Exception as error:
        if (mistake := _as_mistake(error)) is None:
            return _bug(error)
        return _user_mistake(mistake)


def _run(argv: list[str]) -> int:
    """Parse the arguments, load the plug-ins, run the command, and return its exit code."""
    if argv[:1] == ["bench"]:
        require("research", "bench")
        return bench(argv[1:])
    if argv[:1] and argv[0] in SPARK_COMMANDS:
        _start_spark_command(argv)
    # The first word that is no option names the command, and only that command's module is imported.
    args = parser([word for word in argv if not word.startswith("-")][:1]).parse_args(argv)
    # A command that sets `loads_plugins` loads the files itself.
    for file in () if "loads_plugins" in args else getattr(args, "plugin", ()):
        with redirect_stdout(sys.stderr):  # what a plug-in prints is no part of the command's result
            register(file)
    run: Callable[[argparse.Namespace], int] = args.run
    code = run(args)
    sys.stdout.flush()
    return code


def _as_mistake(error: Exception) -> str | None:
    """Return the message for an error that the user can fix, or None for a bug in Ringcast or in a plug-in."""
    if isinstance(error, MemoryError):  # first, because imports need memory
        return "out of memory; try a smaller network or a shorter run"
    if isinstance(error, OSError):
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            return "the disk is full"
        return None if error.filename is None else f"{error.filename}: {os.strerror(error.errno or 0)}"
    if isinstance(error, ScenarioError):
        return None if isinstance(error, PluginError) else str(error)
    if isinstance(error, OutsideSubset):  # in a command that needs the compiled engine
        return str(error)
    if isinstance(error, Refusal):
        e = error.error
        return f"{e.path}: {e.message} (found {e.value}); allowed: {e.allowed}"
    return str(error) if isinstance(error, MissingExtra) else None


def _say(line: str) -> None:
    """Clear the progress line, and print a line on standard error."""
    if terminal := sys.modules.get("backend.system.terminal"):  # without it, there is no progress line
        terminal.clear_progress()
    print(escaped(line), file=sys.stderr)


def _user_mistake(message: str) -> int:
    """Print an error of the user in one line, and return the exit code 2."""
    _say("ringcast: " + " ".join(message.split()))
    return 2


def _bug(error: Exception) -> int:
    """Report an unexpected exception, and return the exit code: 2 if a plug-in caused it, and otherwise 1."""
    if os.environ.get("RINGCAST_TRACEBACK"):
        raise error
    if mistake := plugin_mistake(error):
        return _user_mistake(str(mistake))
    text = " ".join(f"{type(error).__name__}: {error}".split())
    _say(f"ringcast: internal error, {text}; set RINGCAST_TRACEBACK=1 to see the traceback")
    return 1

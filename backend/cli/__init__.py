"""The command `ringcast`.

Exit codes: 0; 2 for the user's mistakes, in one line on standard error that says what, where and what is allowed; 1 for
our own, and when `check` finds a failure. `-` is standard input or output.
"""

import argparse
import errno
import gc
import os
import signal
import sys
from collections.abc import Callable, Sequence
from contextlib import redirect_stdout
from typing import NoReturn

from backend.address import add_address
from backend.cli import check, documents, figure, lesson, new, operator, page, play, study, worst
from backend.cli import compile as compiling
from backend.errors import Refusal
from backend.extras import MissingExtra, require
from backend.http.players import fork_server
from backend.platforms import spark_problem, use_utf8_output
from backend.terminal import clear_progress
from engine import ENGINE_VERSION
from engine.core.errors import PluginError, ScenarioError
from engine.plugins import found, option
from engine.registry import plugin_mistake, protocols, register

SERVE_HELP = "start the web server; Ctrl-C stops it"
BENCH_HELP = "measure the speed of the engines, and compare it with other programs"
WITH_PLUGINS = ("serve", "run", "link", "check", "protocols", "compile")  # and `sweep`, in spark_batch
SPARK_COMMANDS = {
    "sweep": "simulate a scenario with many parameter values and seeds, on this machine or on a Spark cluster",
    "cluster": "start or stop a small Spark cluster on this machine, for tests",
}


class Parser(argparse.ArgumentParser):
    """Prints mistakes in one line."""

    def error(self, message: str) -> NoReturn:
        self.exit(2, f"{self.prog}: {message}; see {self.prog} --help\n")


def parser() -> argparse.ArgumentParser:
    """The parser of all commands."""
    top = Parser(
        prog="ringcast", description="See, break and measure publish/subscribe protocols for ad-hoc networks."
    )
    top.add_argument("--version", action="version", version=f"ringcast {ENGINE_VERSION}")
    commands = top.add_subparsers(dest="command", metavar="COMMAND", required=True)

    serve = commands.add_parser("serve", help=SERVE_HELP, description=SERVE_HELP)
    add_address(serve)
    serve.add_argument(
        "--sweep-key-file",
        dest="sweep_key",
        type=_key_in,
        metavar="FILE",
        help="require the key in this file for running sweeps (default: RINGCAST_SWEEP_KEY, or no key)",
    )
    serve.add_argument(
        "--lessons",
        metavar="DIR",
        help="also offer the lessons and exercises in this folder (default: RINGCAST_LESSONS)",
    )
    serve.set_defaults(run=_serve)

    operator.add_to(commands)
    play.add_to(commands)
    check.add_to(commands)
    new.add_to(commands)
    documents.add_to(commands)
    lesson.add_to(commands)
    figure.add_to(commands)
    worst.add_to(commands)
    study.add_to(commands)
    compiling.add_to(commands)
    page.add_to(commands)
    for name in WITH_PLUGINS:
        option.add_option(commands.choices[name])
    # These parse their own arguments.
    commands.add_parser("bench", help=BENCH_HELP, add_help=False)
    for name, text in SPARK_COMMANDS.items():
        commands.add_parser(name, help=text, add_help=False)
    return top


def _key_in(path: str) -> str:
    """A key comes in a file, since every user of a machine can read a command line."""
    try:
        with open(path, encoding="utf-8-sig", errors="replace") as file:
            key = file.read(1_000).strip()
    except OSError as error:
        raise argparse.ArgumentTypeError(f"the file cannot be read: {error.strerror}") from None
    if not key or "\0" in key:
        raise argparse.ArgumentTypeError("the file holds no key")
    return key


def _serve(args: argparse.Namespace) -> int:
    if args.plugin:
        found.hand_down(protocols().values())
    if args.sweep_key is not None:
        os.environ["RINGCAST_SWEEP_KEY"] = args.sweep_key
    if args.lessons is not None:
        os.environ["RINGCAST_LESSONS"] = args.lessons
    if args.root_path is not None:
        os.environ["RINGCAST_ROOT_PATH"] = args.root_path
    if args.proxies is not None:
        os.environ["RINGCAST_PROXIES"] = args.proxies or "none"
    if os.environ.get("RINGCAST_PROCESSES", "1") == "1":
        fork_server.start()
    from backend.cli.serve import serve  # imports the web server, which no other command needs

    return serve(args.host, args.port, args.https)


def _start_spark_command(argv: Sequence[str]) -> NoReturn:
    """Replace this process by one for Spark. Raises: MissingExtra"""
    if problem := spark_problem():
        raise MissingExtra(f"{argv[0]} {problem}")
    require("spark", argv[0])
    sys.stdout.flush()
    os.execv(sys.executable, [sys.executable, "-P", "-m", "spark_batch", *argv])


def _configure_process(argv: Sequence[str]) -> None:
    """Change the settings of the whole process, which only the `ringcast` command may do."""
    # Runs hold many objects for long, so frequent collections only cost time.
    gc.set_threshold(100_000, 20, 20)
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
    try:
        if argv[:1] == ["bench"]:
            require("research", "bench")
            from backend.research.bench import main as bench

            return bench(argv[1:])
        if argv[:1] and argv[0] in SPARK_COMMANDS:
            _start_spark_command(argv)
        args = parser().parse_args(argv)
        with redirect_stdout(sys.stderr):  # what a plug-in prints is no part of the command's result
            for file in () if "loads_plugins" in args else getattr(args, "plugin", ()):
                register(file)
        run: Callable[[argparse.Namespace], int] = args.run
        code = run(args)
        sys.stdout.flush()
        return code
    except PluginError as error:
        return _bug(error)  # which names the plug-in, or shows the traceback
    except (ScenarioError, MissingExtra) as error:
        return _user_mistake(str(error))
    except Refusal as refusal:
        e = refusal.error
        return _user_mistake(f"{e.path}: {e.message} (found {e.value}); allowed: {e.allowed}")
    except MemoryError:
        return _user_mistake("out of memory; try a smaller network or a shorter run")
    except KeyboardInterrupt:
        clear_progress()
        print("stopped", file=sys.stderr)
        return 130
    except OSError as error:
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            return _user_mistake("the disk is full")
        if error.filename is not None:
            return _user_mistake(f"{error.filename}: {os.strerror(error.errno or 0)}")
        return _bug(error)
    except Exception as error:
        return _bug(error)


def _user_mistake(message: str) -> int:
    clear_progress()
    print("ringcast: " + " ".join(message.split()), file=sys.stderr)
    return 2


def _bug(error: Exception) -> int:
    if os.environ.get("RINGCAST_TRACEBACK"):
        raise error
    if mistake := plugin_mistake(error):
        return _user_mistake(str(mistake))
    clear_progress()
    text = " ".join(f"{type(error).__name__}: {error}".split())
    print(f"ringcast: internal error, {text}; set RINGCAST_TRACEBACK=1 to see the traceback", file=sys.stderr)
    return 1

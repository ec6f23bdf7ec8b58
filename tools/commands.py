"""Implements the command lines of ./run and ./test."""

import argparse
import errno
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Sequence
from subprocess import DEVNULL

from backend.server.address import add_address
from backend.system.lifeline import end_with_stdin
from engine.argument_parser import Parser
from tools import docs, install, locks, runner, static_page, suites, wheel
from tools.console import ROOT, Stop, say, show
from tools.steps import PYTHON, environment

RUN = "Install what is missing, build the web UI, and start the server. Ctrl-C stops it."
TEST = """\
Install what is missing, run the test suites, and print how many tests passed.

suites:
{suites}

Without a name, the fast tests run, which should take at most 5 minutes.
`./test ci` adds the slow tests that CI selects, and `./test all` adds all slow tests.
The suite long runs only if you name it.
A failure does not stop the other checks. A check that has passed is not repeated until its inputs change.
A named suite runs with its slow tests, and arguments after `--` are passed to its tool: ./test python -- -k tree"""
LOCK = (
    "Write requirements*.lock and package-lock.json from pyproject.toml, requirements*.in and package.json."
)
SETUP = "Install everything and build the web UI."
WHEEL = "Build the wheel for `pip install`, including the built web UI."
DOCS = "Build the documentation in build/docs, and the standalone HTML file that simulates its runs."
PAGE = "Build the standalone HTML file build/ringcast.html, and build/page for a static host."


def main(argv: Sequence[str]) -> int:  # noqa: C901
    """Run a command and return its exit code: 2 for an error that the user can fix, and 1 for an error in Ringcast."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # end what was started, as Ctrl-C does
    try:
        match argv:
            case ["run", *rest]:
                return _run(rest)
            case ["test", *rest]:
                return _test(rest)
            case ["setup", *rest]:
                Parser(prog="make setup", description=SETUP).parse_args(rest)
                install.install(tools=True)
                install.build()
                return 0
            case ["page", *rest]:
                parser = Parser(prog="make page", description=PAGE)
                parser.add_argument("--address", default="", help="where the folder will be published")
                static_page.make(parser.parse_args(rest).address)
                return 0
            case ["docs", *rest]:
                Parser(prog="make docs", description=DOCS).parse_args(rest)
                install.install(tools=True, spark=False)
                docs.build()
                static_page.build()
                say("build/docs/index.html opens with a double click; ./run serves it at /docs/")
                return 0
            case ["wheel", *rest]:
                Parser(prog="make wheel", description=WHEEL).parse_args(rest)
                wheel.make()
                return 0
            case ["background"]:
                end_with_stdin()
                return _background()
            case ["lock", *rest]:
                parser = Parser(prog="tools/lock", description=LOCK)
                parser.add_argument(
                    "--upgrade", action="store_true", help="use the newest versions that are allowed"
                )
                locks.lock(upgrade=parser.parse_args(rest).upgrade)
                return 0
        raise Stop("expected one of: run, test, setup, page, docs, wheel, lock")
    except Stop as stop:
        print(f"error: {stop}", file=sys.stderr)
        return stop.code
    except OSError as error:
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            print(f"error: the disk is full while writing in {ROOT}", file=sys.stderr)
        elif error.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
            print(f"error: no permission to write: {error}", file=sys.stderr)
        else:
            raise
        return 2
    except KeyboardInterrupt:
        show("stopped")
        return 130


def _run(rest: Sequence[str]) -> int:
    """Install and build what is missing, and then replace this process with the server."""
    parser = Parser(prog="./run", description=RUN)
    add_address(parser)
    args = parser.parse_args(rest)
    _check_port(args.host, args.port)  # before anything that takes long
    install.install(tools=False, spark=False)
    install.build()
    if args.host != parser.get_default("host"):
        _build_for_class()
    # The rest is built while the web UI is in use. The build ends when its standard input closes. The server
    # inherits the other end of that pipe, and does not pass it on to its own child processes.
    lifeline, server_end = os.pipe()
    os.set_inheritable(server_end, True)
    subprocess.Popen(
        [sys.executable, "-E", "-m", "tools.boot", "background"],
        cwd=ROOT,
        stdin=lifeline,
        stdout=DEVNULL,
    )
    serve = [str(PYTHON), "-m", "ringcast", "serve", *rest]
    sys.stdout.flush()
    env = {"RINGCAST_COMPILE_AHEAD": "1"} | environment()  # compiles the protocols in the background
    os.execve(serve[0], serve, env)


def _background() -> int:
    """Build what the server can start without. A step that fails says so, and the others are still done."""
    os.nice(19)
    code = 0
    # The standalone HTML file comes first: the editor needs its Python.
    for build in (static_page.build, docs.build, install.prepare_spark):
        try:
            build()
        except Stop as stop:
            print(f"warning: {stop}", file=sys.stderr)
            code = stop.code
    return code


def _build_for_class() -> None:
    """Build the standalone HTML file for the students' browsers. If that fails, only print a warning."""
    try:
        static_page.build()
    except Stop as stop:
        show(
            f"{stop}\nWithout the standalone HTML file, students' copies of a run are simulated on this computer."
        )


def _check_port(host: str, port: int) -> None:
    """Bind as the server will. Raises Stop, with the reason, if that fails."""
    try:
        found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)
        family, kind, _, _, address = found[0]
        with socket.socket(family, kind) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind(address)
            probe.listen()
    except socket.gaierror:
        raise Stop(f"--host {host} is not the name or address of a machine") from None
    except OSError as error:
        match error.errno:
            case errno.EADDRINUSE:
                other = f"./run --port {port % 65535 + 1}"
                raise Stop(
                    f"port {port} is taken; stop the program that uses it, or choose another port: {other}"
                ) from None
            case errno.EACCES:
                raise Stop(f"you may not use port {port}; choose one above 1023: ./run --port 8000") from None
            case errno.EADDRNOTAVAIL:
                raise Stop(
                    f"--host {host} is not an address of this machine; use one of its addresses, such as 127.0.0.1"
                ) from None
        raise


def _test(rest: Sequence[str]) -> int:
    """Install what is missing, run the selected test suites, and return the exit code."""
    listing = "\n".join(f"  {name:8} {suite.about}" for name, suite in suites.SUITES.items())
    parser = Parser(
        prog="./test",
        description=TEST.format(suites=listing),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("suite", nargs="*", help="suites to run, `ci` or `all`")
    repeat = parser.add_mutually_exclusive_group()
    repeat.add_argument("--failed", action="store_true", help="repeat only the tests that failed last time")
    repeat.add_argument("--again", action="store_true", help="also repeat checks whose inputs are unchanged")
    # argparse would take `--` away and with it the border between the two kinds of arguments.
    border = rest.index("--") if "--" in rest else len(rest)
    args, extra = parser.parse_args(rest[:border]), list(rest[border + 1 :])
    everything = ["all", *suites.SUITES] if args.failed else []
    selected = suites.select(args.suite or everything)
    install.install(tools=True, spark=False)
    say("Running the tests")
    return runner.run(selected, extra, again=args.again, only_failed=args.failed)

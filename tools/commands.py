"""Implements ./run, and dispatches the commands behind ./test, tools/lock and the Makefile."""

import errno
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Callable, Sequence
from subprocess import DEVNULL

from backend.server.address import add_address
from backend.system.lifeline import end_with_stdin
from engine.argument_parser import Parser
from tools import docs, install, locking, static_page, testing
from tools.console import ROOT, Stop, say
from tools.steps import PYTHON, environment

RUN = "Install what is missing, build the web UI, and start the server. Ctrl-C stops it."


def main(argv: Sequence[str]) -> int:
    """Run a command and return its exit code: 2 for an error that the user can fix, and 1 for an error in Ringcast."""
    commands: dict[str, Callable[..., int | None]] = {
        "run": _run,
        "background": _background,
        "test": testing.main,
        "lock": locking.main,
        "packages": lambda: install.install(tools=True),
        "setup": testing.set_up,
        "page": static_page.make,
        "docs": _docs,
    }
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # end what was started, as Ctrl-C does
    try:
        return commands[argv[0]](*argv[1:]) or 0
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
        print("stopped")
        return 130


def _docs() -> None:
    """Build the documentation, and the standalone HTML file that simulates its runs."""
    install.install(tools=True)
    docs.build()
    static_page.build()
    say("build/docs/index.html opens with a double click; ./run serves it at /docs/")


def _run(*rest: str) -> int:
    """Install and build what is missing, and then replace this process with the server."""
    parser = Parser(prog="./run", description=RUN)
    add_address(parser)
    args = parser.parse_args(rest)
    _check_port(args.host, args.port)  # before anything that takes long
    install.install(tools=False)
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
    end_with_stdin()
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
        print(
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

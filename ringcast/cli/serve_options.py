"""Defines the options of `ringcast serve`. This module imports little, so that the fork server starts early."""

import argparse
import os
from contextlib import ExitStack
from typing import Any

from backend.http.session_processes import fork_server
from backend.server.address import add_address
from ringcast.cli.commands import add_command
lazy from engine.plugins import found
lazy from engine.registry import protocols
lazy from ringcast.cli.serve import (  # imports the web server, which no other command needs
    serve,
    shown_folder,
)


def add_to(commands: Any) -> None:
    """Add the command `serve` and its options to the subparsers."""
    serve = add_command(commands, "serve")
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
    serve.add_argument(
        "--results",
        metavar="FOLDER",
        help="show the results of a sweep, without changing its folder; such a server keeps no data when it stops",
    )
    serve.set_defaults(run=_serve)


def _key_in(path: str) -> str:
    """Read the sweep key from a file. It is not an argument, since every user of a machine can read a command line."""
    try:
        with open(path, encoding="utf-8-sig", errors="replace") as file:
            key = file.read(1_000).strip()
    except OSError as error:
        raise argparse.ArgumentTypeError(f"the file cannot be read: {error.strerror}") from None
    if not key or "\0" in key:
        raise argparse.ArgumentTypeError("the file holds no key")
    return key


def _serve(args: argparse.Namespace) -> int:
    """Run `ringcast serve`: put the options into the environment, and start the fork server and the web server."""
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
    # Child processes inherit the mask, so the files of sessions, sweeps and Spark are private too, wherever they are.
    with ExitStack() as cleanup:
        cleanup.callback(os.umask, os.umask(0o077))
        results = None if args.results is None else shown_folder(args.results, cleanup)
        if os.environ.get("RINGCAST_PROCESSES", "1") == "1":
            fork_server.start()
        return serve(args.host, args.port, args.https, results)

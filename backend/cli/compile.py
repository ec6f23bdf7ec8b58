"""Implements `ringcast compile`, which compiles protocols in advance so that no run has to wait."""

import argparse
import os
import time
from typing import Any

from backend.cli.commands import add_command
from backend.system.lifeline import STDIN_IS_LIFELINE, end_with_stdin
from backend.system.priority import lower_priority
from engine.registry import protocol, protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario


def add_to(commands: Any) -> None:
    """Add the command `compile` and its options to the subparsers."""
    command = add_command(commands, "compile")
    command.add_argument(
        "protocol", nargs="*", metavar="PROTOCOL", help="only these protocols (default: all)"
    )
    command.add_argument("--idle", action="store_true", help="run with the lowest priority")
    command.set_defaults(run=_compile)


def _compile(args: argparse.Namespace) -> int:
    """Compile each protocol by setting up a two-node run, and print how long that took."""
    if os.environ.pop(STDIN_IS_LIFELINE, None):
        end_with_stdin()
    if args.idle:
        lower_priority()
    specs = [protocol(name) for name in args.protocol or protocols()]
    for spec in specs:
        if not spec.compiled:
            print(f"{spec.name}: always interpreted")
            continue
        # `Run` calls `compiling` only if it has to compile, so this list stays empty if the code is in the cache.
        compiled: list[str] = []
        start = time.perf_counter()
        network = {"kind": "gnp", "n": 2, "mean_degree": 1}
        document = {"version": 1, "topology": network, "protocol": {"name": spec.name}, "duration_s": 1.0}
        Run(load_scenario(document), trace="none", engine="compiled", compiling=compiled.append, drawn=False)
        seconds = time.perf_counter() - start
        print(
            f"{spec.name}: {f'compiled in {seconds:.0f} s' if compiled else 'already compiled'}", flush=True
        )
    return 0

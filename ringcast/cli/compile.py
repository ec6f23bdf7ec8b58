"""Implements `ringcast compile`, which compiles protocols in advance so that no run has to wait.

numba never frees what it needed for compiling, some hundred megabytes for each protocol. Several protocols are therefore
handed to a child process, which ends as soon as it has compiled one of them. The next child takes the rest.
"""

import argparse
import os
import subprocess
import sys
import time
from collections.abc import Sequence
from contextlib import redirect_stdout
from pathlib import Path
from typing import Any

from backend.system.lifeline import STDIN_IS_LIFELINE, end_with_stdin
from backend.system.priority import lower_priority, lower_session_priority
from engine.compiled.permission import compiling_is
from engine.core.declare import ProtocolSpec
from engine.registry import check_used, protocol, protocols
from ringcast.cli.commands import add_command
from ringcast.headless.child import ringcast_process
lazy from engine.run.run import Run  # only the process that compiles needs the engine
lazy from engine.scenario.scenario import load_scenario

IS_CHILD = "_RINGCAST_COMPILE_ONE"
"""The environment variable that tells the command to end after the first protocol that it has to compile."""


def add_to(commands: Any) -> None:
    """Add the command `compile` and its options to the subparsers."""
    command = add_command(commands, "compile")
    command.add_argument(
        "protocol", nargs="*", metavar="PROTOCOL", help="only these protocols (default: all)"
    )
    command.add_argument("--idle", action="store_true", help="run with the lowest priority")
    command.set_defaults(run=_compile)


def _compile(args: argparse.Namespace) -> int:
    """Compile the protocols, and print a line for each of them."""
    if os.environ.pop(STDIN_IS_LIFELINE, None):
        end_with_stdin()
    if args.idle:
        lower_priority()
        lower_session_priority()
    specs = [protocol(name) for name in args.protocol or protocols()]
    if not (is_child := os.environ.pop(IS_CHILD, None)):
        check_used(args.plugin, (spec.name for spec in specs), "{} among the protocols")
    if len(specs) > 1 and not is_child:
        return _in_children([spec.name for spec in specs], args.plugin, idle=args.idle)
    with compiling_is("background" if args.idle else "granted"):
        for spec in specs:
            start = time.perf_counter()
            if not spec.compiled:
                print(f"{spec.name}: always interpreted", flush=True)
            elif _had_to_compile(spec):
                print(f"{spec.name}: compiled in {time.perf_counter() - start:.0f} s", flush=True)
                break
            else:
                print(f"{spec.name}: already compiled", flush=True)
    return 0


def _in_children(names: list[str], plugins: Sequence[Path], *, idle: bool) -> int:
    """Start one child after the other until all protocols are done, and return the exit code."""
    options = [*(f"--plugin={file}" for file in plugins), *["--idle"] * idle]
    variables = {IS_CHILD: "1", STDIN_IS_LIFELINE: "1"}
    while names:
        words = ["compile", *options, "--", *names]
        with ringcast_process(words, variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as child:
            assert child.stdout is not None
            for line in child.stdout:  # one for each protocol that is done
                print(line.decode().rstrip(), flush=True)
                names = names[1:]
            code = child.wait()  # before the lifeline closes
        if code < 0:
            print(
                f"ringcast: the compiler was ended by signal {-code}, perhaps for lack of memory",
                file=sys.stderr,
            )
        if code:
            return max(code, 1)
    return 0


def _had_to_compile(spec: ProtocolSpec) -> bool:
    """Set up a two-node run on the compiled engine, and return whether the cache lacked the protocol's code."""
    compiled: list[str] = []
    network = {"kind": "gnp", "n": 2, "mean_degree": 1}
    document = {"version": 1, "topology": network, "protocol": {"name": spec.name}, "duration_s": 1.0}
    with redirect_stdout(sys.stderr):  # a plug-in's rules may print
        Run(load_scenario(document), trace="none", engine="compiled", compiling=compiled.append, drawn=False)
    return bool(compiled)

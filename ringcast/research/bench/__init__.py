"""This package implements `ringcast bench`, which measures the speed of Ringcast and compares it with other programs.

Each benchmark is a module with the functions `add_options` and `measure`. In the first line of its docstring, the text
after the colon is the description for --help. A contender is an engine or program whose speed is compared.
"""

import argparse
from importlib import import_module
from types import ModuleType

from engine.argument_parser import Parser

PARTS = (
    "engine",
    "classroom",
    "growth",
    "kernels",
    "live",
    "moving",
    "node",
    "ns3",
    "plugins",
    "protocols",
    "radio",
    "scale",
    "spark",
    "steps",
    "summary",
    "sweeps",
    "tables",
    "waits",
)
"""The names of the benchmarks. The first is the default."""


def _module(part: str | None) -> ModuleType:
    """Import the module of the benchmark `part`, or of the default benchmark for None."""
    return import_module(f"ringcast.research.bench.{part or PARTS[0]}")


def parser(part: str | None) -> argparse.ArgumentParser:
    """Return the argument parser of the benchmark `part`, or of the default benchmark for None."""
    module = _module(part)
    others = ", ".join(f"ringcast bench {other}" for other in PARTS[1:])
    options = Parser(
        prog=f"ringcast bench {part}" if part else "ringcast bench",
        # The description is the text after the colon in the first line of the module's docstring.
        description=(module.__doc__ or "").splitlines()[0].partition(": ")[2],
        epilog="" if part else f"Other benchmarks, each with its own --help: {others}.",
    )
    module.add_options(options)
    return options


def main(argv: list[str]) -> int:
    """Run the benchmark that the first argument names, or else the default benchmark, and return its exit code."""
    part = argv[0] if argv and argv[0] in PARTS else None
    args = parser(part).parse_args(argv[1:] if part else argv)
    code: int = _module(part).measure(args)
    return code
